package codepath

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Status is the part of an object's status that is recorded without field values.
type Status struct {
	ObservedGeneration int64 // 0 if it is absent
	Phase              string
	Conditions         []Condition
}

// Condition is an item of status.conditions.
type Condition struct {
	Type, Status       string
	ObservedGeneration int64
}

// StatusOf returns the status of an object version in a cache, such as Val of a store.put. Known is false
// if the recorder was too old to record it. The object in the response to a write has no status.
func StatusOf(rec *trace.Recorder, object trace.ID) (s Status, known bool) {
	for i, word := range strings.Split(rec.Text(rec.Meta(object).Status), ",") {
		switch i {
		case 0:
			s.ObservedGeneration = trace.Number(word)
		case 1:
			s.Phase = word
		default:
			word, generation, _ := strings.Cut(word, "@")
			name, status, _ := strings.Cut(word, "=")
			s.Conditions = append(s.Conditions, Condition{name, status, trace.Number(generation)})
		}
	}
	return s, rec.Process.Hooks >= 3
}
