package state

import "github.com/informerscope/informerscope/core/trace"

// Kind returns the kind of the objects that a scenario simulates, such as "Endpoints". It is known before the
// first event, and defaults to SimulatedType.
func (s *State) Kind() string {
	for _, p := range s.rec.Parts() {
		if p.Kind == trace.ObjectKind {
			return p.Name
		}
	}
	return SimulatedType
}
