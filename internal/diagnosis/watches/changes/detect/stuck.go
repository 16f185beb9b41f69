package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// stuckRule warns of an object that has waited for its finalizers for five minutes after its grace period.
//
// kubectl's output may not show how long an object has waited. That is a note, unless the object can still be in
// its grace period.
var stuckRule = rule{ofStore: findStuckDeletions}

// MinStuck is how long a deletion can take.
const MinStuck = 5 * time.Minute

func findStuckDeletions(s *history.Store) (found []candidate) {
	for ref, d := range s.Deleting {
		o := Observation{Kind: KindStuck, Subject: ref, Object: ref, Paths: d.Finalizers, Count: 1, First: d.Due}
		o.Example = []history.Sample{{At: d.Due, Op: history.Deleted, Value: ref.Name}}
		waited := s.Now().Sub(d.Due)
		inGracePeriod := d.Graceful && waited < 0
		switch {
		case waited >= MinStuck:
			o.Variant = "finalizer"
			o.Level = Warning
			o.Last = d.Due.Add(waited.Truncate(time.Minute)) // so that a summary changes only once a minute
		case s.Timed || inGracePeriod:
			continue
		default:
			o.Variant = "undated"
			o.Level = Note
		}
		found = append(found, candidate{Observation: o})
	}
	return found
}
