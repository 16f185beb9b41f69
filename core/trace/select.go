package trace

import "iter"

// Select returns an unbounded trace with the same components and the given events, which use the IDs of
// r. An event whose Seq is not 0 keeps its site, and its cause if that is among the events.
func (r *Recorder) Select(events iter.Seq[Event]) *Recorder {
	same := func(_, text string) string { return text }
	w := rewriter{from: r, to: New(0), replace: same, texts: map[string]map[ID]ID{}, objects: map[ID]ID{0: 0}, diffs: map[ID]ID{0: 0}}
	w.tables()
	copies := map[uint64]uint64{}
	for e := range events {
		seq := w.to.Append(w.event(e))
		if e.Seq != 0 {
			copies[e.Seq] = seq
			w.to.Link(seq, copies[r.CauseOf(e.Seq)], r.SiteOf(e.Seq))
		}
	}
	return w.to
}
