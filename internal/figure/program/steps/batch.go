package steps

import "github.com/informerscope/informerscope/core/trace"

// appliedWrite is a write that an informer's store applies.
type appliedWrite struct {
	replaces   int64 // the resourceVersion that the store had, or 0
	overwrites bool  // its batch has an earlier write of the same key
}

// appliedWrites returns the writes that an informer's store applies, by their events.
//
// A recording has a write for each delta, because handlers get every version. But if a batch holds a key several
// times, the store applies only the last write of that key.
func (r *run) appliedWrites(s *structure) map[uint64]appliedWrite {
	applied, stored := map[uint64]appliedWrite{}, map[trace.ID]int64{}
	pending := map[trace.ID]trace.Event{} // the last write of each key
	isRepeated := map[trace.ID]bool{}
	apply := func() {
		for key, e := range pending {
			old, exists := stored[key]
			switch {
			case e.Op == trace.StorePut:
				applied[e.Seq], stored[key] = appliedWrite{old, isRepeated[key]}, e.RV()
			case exists: // otherwise the same batch has added the object
				applied[e.Seq] = appliedWrite{old, isRepeated[key]}
				delete(stored, key)
			}
		}
		clear(pending)
		clear(isRepeated)
	}
	isInBatch := false
	for e := range r.Trace.Range(1, r.Trace.Len()) {
		if r.Trace.ComponentOf(e.Part) != s.component() {
			continue
		}
		switch e.Op {
		case trace.FIFOBegin:
			isInBatch = r.Trace.Parts()[e.Part].Kind != "fifo classic" // a DeltaFIFO's deltas are applied one by one
		case trace.FIFOEnd:
			isInBatch = false
		case trace.StorePut, trace.StoreDel:
			_, isRepeated[e.Key] = pending[e.Key]
			pending[e.Key] = e
		}
		if !isInBatch {
			apply()
		}
	}
	apply()
	return applied
}

// overwrittenKeys returns the keys for which some events have the last of several writes in a batch.
func (r *run) overwrittenKeys(s *structure, events []trace.Event) (keys []string) {
	for _, e := range events {
		if s.applied[e.Seq].overwrites {
			keys = append(keys, r.Trace.Text(e.Key))
		}
	}
	return keys
}
