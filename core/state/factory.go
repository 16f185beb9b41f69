package state

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// SimulatedType is the default of State.Kind.
const SimulatedType = "Pod"

// FactoryEntry is one informer of a SharedInformerFactory.
type FactoryEntry struct {
	Type    string
	Callers []uint16 // the actors that got it from InformerFor
	Started bool
	Resync  int64 // its default period, ns; 0 is never
	Custom  bool  // WithCustomResyncConfig has set that period
}

func (s *State) factory(e *trace.Event) {
	name := s.Text(e.Val)
	i := slices.IndexFunc(s.Factory, func(entry FactoryEntry) bool { return entry.Type == name })
	if i < 0 {
		i = len(s.Factory)
		s.Factory = append(s.Factory, FactoryEntry{Type: name})
	}
	entry := &s.Factory[i]
	switch {
	case e.Op == trace.FactoryStart:
		entry.Started = true
	case e.Op == trace.FactoryResync:
		entry.Resync, entry.Custom = e.Period(), e.After != 0
	case !slices.Contains(entry.Callers, e.Actor):
		entry.Callers = append(slices.Clip(entry.Callers), e.Actor) // clones share the old array
	}
}

func (s *State) factoryView() string {
	var out []string
	for _, entry := range s.Factory {
		var callers []string
		for _, actor := range entry.Callers {
			callers = append(callers, s.rec.ActorName(actor))
		}
		out = append(out, entry.Type+":"+list(callers))
	}
	return set(out)
}

func (s *State) startedView() string {
	var out []string
	for _, entry := range s.Factory {
		if entry.Started {
			out = append(out, entry.Type)
		}
	}
	return set(out)
}

func (r restater) factory() {
	for _, entry := range r.s.Factory {
		for i, actor := range entry.Callers {
			r.note(r.s.At, trace.Event{Op: trace.FactoryInformer, Actor: actor, After: bit(i > 0)}, entry.Type)
		}
		if entry.Resync != 0 || entry.Custom {
			r.note(r.s.At, trace.Event{Op: trace.FactoryResync, B: entry.Resync, After: bit(entry.Custom)}, entry.Type)
		}
		if entry.Started {
			r.note(r.s.At, trace.Event{Op: trace.FactoryStart}, entry.Type)
		}
	}
}
