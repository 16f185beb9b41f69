package state

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// checkpointEvents is the least number of a component's events between two checkpoints. A large state
// widens the distance, so that checkpoints take about as much memory as the events.
const checkpointEvents = 4096

// System replays a trace with one State per component. It follows a recorder that is still growing, and
// replays only the components that you ask for. It is not safe for concurrent use.
//
// The first call for a moment replays the component up to it; later calls start from a checkpoint. If a
// bounded recorder drops events before they are replayed, they count as a gap.
type System struct {
	rec     *trace.Recorder
	owners  []trace.ComponentID // by part, as they were when the events were indexed
	tracks  []*track            // by component
	global  []uint64            // gaps, crashes and restarts that affect every component
	indexed uint64
	skipped uint64 // the last event that was dropped before it was indexed
	steps   bool   // the trace has Step events
}

// track is the history of one component.
type track struct {
	events      []uint64
	checkpoints []*replica
	cursor      *replica // where the last seek ended
}

// NewSystem returns the System of rec. A trace without components is all in component 0.
func NewSystem(rec *trace.Recorder) *System { return &System{rec: rec} }

// Recorder returns the trace.
func (y *System) Recorder() *trace.Recorder { return y.rec }

// index assigns the new events to their components.
func (y *System) index() {
	rec := y.rec
	for part, c := range y.owners {
		if rec.ComponentOf(uint16(part)) != c {
			*y = System{rec: rec}
			break
		}
	}
	for len(y.owners) < len(rec.Parts()) {
		y.owners = append(y.owners, rec.ComponentOf(uint16(len(y.owners))))
	}
	for len(y.tracks) < len(rec.Components()) {
		y.tracks = append(y.tracks, &track{})
	}
	if dropped := rec.Oldest() - 1; dropped > y.indexed {
		y.indexed, y.skipped = dropped, dropped
	}
	for seq := y.indexed + 1; seq <= rec.Len(); seq++ {
		e := rec.Event(seq)
		c := rec.ComponentOf(e.Part)
		switch e.Op {
		case trace.Step:
			y.steps, c = true, 0
		case trace.Gap, trace.Crash, trace.Restart:
			if c == 0 {
				y.global = append(y.global, seq)
				continue
			}
		case trace.CacheGet: // the read changes its worker, not the store
			scope := rec.CauseOf(seq)
			if scope == 0 || rec.Event(scope).Op == trace.NoteTake {
				continue
			}
			c = rec.ComponentOf(rec.Event(scope).Part)
		case trace.Snapshot, trace.ReconcileEnd, trace.ReflError:
		default:
			if e.Op >= trace.Gap {
				continue
			}
		}
		t := y.tracks[c]
		t.events = append(t.events, seq)
	}
	y.indexed = rec.Len()
}

// after returns the ascending events that come after seq.
func after(events []uint64, seq uint64) []uint64 {
	return events[sort.Search(len(events), func(i int) bool { return events[i] > seq }):]
}

// seek returns the component's cursor at seq. An unknown component is empty.
func (y *System) seek(c trace.ComponentID, seq uint64) *replica {
	if y.index(); int(c) >= len(y.tracks) {
		return y.newReplica(c)
	}
	t := y.tracks[c]
	seq = min(seq, y.indexed)
	if t.checkpoints == nil {
		t.checkpoints = []*replica{y.newReplica(c)}
	}
	nearest := t.checkpoints[sort.Search(len(t.checkpoints), func(i int) bool { return t.checkpoints[i].seq > seq })-1]
	if t.cursor == nil || t.cursor.seq > seq || t.cursor.seq < nearest.seq {
		t.cursor = nearest.clone()
	}
	r, oldest := t.cursor, y.rec.Oldest()
	if r.seq < y.skipped {
		r.lose()
	}
	for own, global := after(t.events, r.seq), after(y.global, r.seq); ; {
		next := &own
		if len(own) == 0 || len(global) > 0 && global[0] < own[0] {
			next = &global
		}
		if len(*next) == 0 || (*next)[0] > seq {
			break
		}
		if r.seq, *next = (*next)[0], (*next)[1:]; r.seq < oldest {
			r.lose()
			continue
		}
		r.apply(y.rec.Event(r.seq))
		if r.untilCheckpoint--; r.untilCheckpoint == 0 {
			r.untilCheckpoint = max(checkpointEvents, r.state.entries())
			if r.seq > t.checkpoints[len(t.checkpoints)-1].seq {
				t.checkpoints = append(t.checkpoints, r.clone())
			}
		}
	}
	if r.seq, r.state.Seq = seq, seq; seq >= oldest {
		r.state.At = y.rec.Event(seq).At
	}
	return r
}

// At returns a copy of the component's state after the event seq. Its Priorities and Engine methods
// still describe the whole trace: use System.Priorities and FIFO.Engine, or Project.
func (y *System) At(c trace.ComponentID, seq uint64) *State { return y.seek(c, seq).state.Clone() }

// Peek is like At, but returns no copy. The result is read only, and valid until the next call that concerns the
// component. Use it to play a trace forwards.
func (y *System) Peek(c trace.ComponentID, seq uint64) *State { return y.seek(c, seq).state }

// Complete reports whether At is exact. After a gap it is false until snapshots have restated the
// component's queue, delay heap and store.
func (y *System) Complete(c trace.ComponentID, seq uint64) bool {
	r := y.seek(c, seq)
	for part, p := range y.rec.Parts() {
		switch p.Kind {
		case "queue", trace.PriorityKind, "heap", "store":
			if y.owners[part] == c && r.stale(uint16(part)) {
				return false
			}
		}
	}
	return true
}

// Priorities reports whether the component has a priority queue.
func (y *System) Priorities(c trace.ComponentID) bool {
	for part, p := range y.rec.Parts() {
		if p.Kind == trace.PriorityKind && y.rec.ComponentOf(uint16(part)) == c {
			return true
		}
	}
	return false
}

// Metrics returns a reading of a controller's workqueue metrics after the event seq. Counters and
// histograms omit lost events.
func (y *System) Metrics(c trace.ComponentID, seq uint64) Metrics {
	r := y.seek(c, seq)
	m := *r.metrics
	m.Advance(r.state.At)
	return m.Reading()
}

// window returns the events of some components around seq, at most radius on each side, and the range
// of the trace that they cover: after base, up to last.
func (y *System) window(components []trace.ComponentID, seq uint64, radius int) (events []uint64, base, last uint64) {
	add := func(list []uint64) {
		list = after(list, y.rec.Oldest()-1)
		at := len(list) - len(after(list, seq))
		events = append(events, list[max(at-radius-1, 0):min(at+radius+1, len(list))]...)
	}
	add(y.global)
	for _, c := range components {
		add(y.tracks[c].events)
	}
	listsort.Stable(events, cmp.Compare) // a few sorted runs, which it only merges
	base, last = y.rec.Oldest()-1, y.indexed
	at := len(events) - len(after(events, seq))
	if end := at + radius; end < len(events) {
		events, last = events[:end], events[end]-1
	}
	if start := at - radius; start > 0 {
		events, base = events[start:], events[start-1]
	}
	return events, base, last
}
