package state

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// replica is one component, replayed up to the event seq.
type replica struct {
	seq             uint64
	state           *State
	metrics         *Metrics
	untilCheckpoint int
	// restated is nil until events are lost. Then it holds the parts that have had a snapshot since: true
	// while that snapshot is the part's latest, because later ones are redundant.
	restated map[uint16]bool
	// readFrom is the store part that each worker last read.
	readFrom map[uint16]uint16
}

func (y *System) newReplica(c trace.ComponentID) *replica {
	r := &replica{state: New(y.rec), metrics: NewMetrics(), untilCheckpoint: checkpointEvents, readFrom: map[uint16]uint16{}}
	if y.Priorities(c) {
		r.metrics = NewPriorityMetrics()
	}
	return r
}

func (r *replica) clone() *replica {
	c, m := *r, *r.metrics
	m.added, m.taken, m.priority, m.Depths = maps.Clone(m.added), maps.Clone(m.taken), maps.Clone(m.priority), slices.Clone(m.Depths)
	m.labels = labelsOf(m.Depths)
	c.state, c.metrics, c.restated, c.readFrom = r.state.Clone(), &m, maps.Clone(r.restated), maps.Clone(r.readFrom)
	return &c
}

// labelsOf returns labels that have seen the priorities of depths.
func labelsOf(depths []Depth) (labels machine.PriorityLabels) {
	for _, d := range depths {
		// The overflow label is not a number. Any unseen priority produces it.
		priority, _ := strconv.Atoi(d.Priority)
		for labels.Of(priority) != d.Priority {
			priority++
		}
	}
	return labels
}

// lose notes that events are missing.
func (r *replica) lose() {
	r.restated = map[uint16]bool{}
	r.state.Apply(trace.Event{Op: trace.Gap, Seq: r.seq, At: r.state.At})
}

// stale reports whether events of the part may have been lost since its last snapshot.
func (r *replica) stale(part uint16) bool {
	_, ok := r.restated[part]
	return r.restated != nil && !ok
}

// restores reports whether e, the next event, belongs to a snapshot that is needed.
func (r *replica) restores(e *trace.Event) bool {
	if e.Op == trace.Snapshot {
		return r.stale(e.Part)
	}
	return e.Flag&trace.Restated != 0 && r.restated[e.Part]
}

func (r *replica) apply(e trace.Event) {
	switch {
	case e.Op == trace.Gap:
		r.lose()
	case e.Op == trace.Snapshot:
		if r.restated == nil {
			return
		}
		if r.restated[e.Part] = r.stale(e.Part); r.restated[e.Part] {
			r.empty(e.Part)
		}
	case e.Flag&trace.Restated != 0:
		if r.restated[e.Part] {
			r.restore(e)
		}
	default:
		if e.Op == trace.CacheGet {
			r.readFrom[e.Actor] = e.Part
		}
		if e.Op >= trace.Gap {
			e = pipelineEvent(e, r.state.rec)
		}
		r.state.Apply(e)
		r.metrics.Apply(e)
	}
}

// restore applies an event of a snapshot without counting it as a call.
func (r *replica) restore(e trace.Event) {
	before, _ := r.state.Key(e.Key)
	r.state.Apply(e)
	if k := r.state.Look(e.Key); k != nil {
		r.state.setAdds(k, before.Adds)
		k.Passes, k.Merged = before.Passes, 0
	}
	m := r.metrics
	if e.Op == trace.QueueGet {
		m.taken[e.Key] = e.At
		delete(m.priority, e.Key)
		return
	}
	adds, retries := m.Adds, m.Retries
	m.Apply(e)
	m.Adds, m.Retries = adds, retries
}

// empty removes what a part holds, before a snapshot rebuilds it.
func (r *replica) empty(part uint16) {
	s, m := r.state, r.metrics
	switch kind := s.rec.Parts()[part].Kind; {
	case kind == "queue", kind == trace.PriorityKind:
		if s.Queue = nil; kind == trace.PriorityKind {
			s.Heap = nil
		}
		for i := range s.Keys {
			k := &s.Keys[i]
			s.setBits(k, 0)
			k.Actor, k.Priority, k.due = 0, 0, false
		}
		for i, w := range s.Workers {
			s.Workers[i] = Worker{Actor: w.Actor, Name: w.Name, Passes: w.Passes}
		}
		m.Depth, m.Depths, m.labels = 0, nil, machine.PriorityLabels{}
		clear(m.added)
		clear(m.taken)
		clear(m.priority)
	case kind == "heap":
		s.Heap = nil
	case kind == "limiter":
		for i := range s.Keys {
			s.setFailures(&s.Keys[i], 0, 0)
		}
	case kind == "store":
		s.Store, s.Index, s.postings = Shelf{}, nil, positions[string]{}
	case kind == "listener":
		for i := range s.Listeners {
			if l := &s.Listeners[i]; l.Part == part {
				l.Pending, l.Busy, l.Outstanding = nil, false, 0
			}
		}
	case kind == "reflector":
		s.Refl = Reflector{}
	case kind == "server":
		s.Server.Objects = Shelf{}
	case strings.HasPrefix(kind, fifoPart):
		s.FIFO = FIFO{Kind: s.FIFO.Kind, Synced: s.FIFO.Synced, Populated: s.FIFO.Populated}
	}
}

// pipelineEvent returns the format 1 event that means the same as e to a State, or e if there is none.
func pipelineEvent(e trace.Event, rec *trace.Recorder) trace.Event {
	switch e.Op {
	case trace.CacheGet:
		e.Op, e.B = trace.WorkerRead, 0
	case trace.ReconcileEnd:
		result := "ok"
		if e.After&trace.ResultError != 0 {
			result = "failed"
		}
		e.Op, e.Val, e.Before, e.After, e.A, e.B = trace.WorkerEnd, rec.Intern(result), 0, 0, 0, 0
	case trace.ReflError:
		e.Op, e.Before, e.After, e.A = trace.ReflClosed, uint8(e.A>>8), uint8(e.A), 0
	}
	return e
}

// entries returns about how many items Clone copies.
func (s *State) entries() int {
	n := len(s.Keys) + len(s.Queue) + len(s.Heap) + len(s.Workers) + len(s.Broken) + len(s.FIFO.Tape) + len(s.FIFO.Out) +
		len(s.Store.Items) + len(s.Server.Objects.Items) + len(s.Refl.Collected.Items)
	for i := range s.FIFO.Trays {
		n += len(s.FIFO.Trays[i].Deltas)
	}
	for i := range s.Listeners {
		n += 1 + len(s.Listeners[i].Pending)
	}
	for i := range s.Index {
		n += len(s.Index[i].Keys)
	}
	return n
}
