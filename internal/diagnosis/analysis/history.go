package analysis

import (
	"iter"

	"github.com/informerscope/informerscope/core/trace"
)

// LatestCauses yields the requests that a reconcile served, newest first. Unlike CausesOf, it does not
// allocate.
func (a *Analysis) LatestCauses(r ReconcileID) iter.Seq[CauseID] {
	return func(yield func(CauseID) bool) {
		for id := a.Reconciles[r].cause; id != 0 && yield(id); id = a.Causes[id].next {
		}
	}
}

// LatestWrites yields a reconcile's writes, newest first.
func (a *Analysis) LatestWrites(r ReconcileID) iter.Seq[WriteID] {
	return func(yield func(WriteID) bool) {
		for id := a.Reconciles[r].write; id != 0 && yield(id); id = a.Writes[id].next {
		}
	}
}

// LatestReads yields a reconcile's reads, newest first.
func (a *Analysis) LatestReads(r ReconcileID) iter.Seq[ReadID] {
	return func(yield func(ReadID) bool) {
		for id := a.Reconciles[r].read; id != 0 && yield(id); id = a.Reads[id].next {
		}
	}
}

// LastWrite returns the last write of a reconcile that had the given effect, or 0.
func (a *Analysis) LastWrite(r ReconcileID, effect Effect) WriteID {
	for id := range a.LatestWrites(r) {
		if its, _ := a.Effect(id); its == effect {
			return id
		}
	}
	return 0
}

// Before returns the reconcile of the same key that came before r, or 0.
func (a *Analysis) Before(r ReconcileID) ReconcileID {
	if its := &a.Reconciles[r]; its.Number > 1 {
		return a.Keys[its.Key].Reconciles[its.Number-2]
	}
	return 0
}

// OK reports whether a reconcile ended without an error and without a rate-limited retry.
func (r *Reconcile) OK() bool { return r.Outcome == Succeeded || r.Outcome == RequeueAfter }

// Errored reports whether a reconcile returned an error or panicked.
func (r *Reconcile) Errored() bool {
	return r.Outcome == Failed || r.Outcome == Terminal || r.Outcome == Panicked
}

// Accepted reports whether the response says that the write changed an object. Analysis.Effect also
// considers later events.
func (w *Write) Accepted() bool { return w.effect == Changed }

// GeneratesName reports whether the write is a create with generateName.
func (w *Write) GeneratesName() bool { return w.flags&trace.WriteGenerateName != 0 }

// ShutDown returns the event that shut the controller's queue down, or 0.
func (c *Controller) ShutDown() Seq { return c.shut }

// Waiting describes a key that is ready for a worker.
type Waiting struct {
	Cause    CauseID // the newest request
	Ready    Seq
	Blocked  int64 // how long workers have been busy since Ready, in ns
	Priority int32
}

// Waiting reports whether a key is in the queue at the end of the trace.
func (a *Analysis) Waiting(k KeyID) (Waiting, bool) {
	key := &a.Keys[k]
	blocked := a.Controllers[key.Controller].busyAt(a.end) - key.busyBefore
	return Waiting{key.dirty, key.ready, blocked, key.priority}, key.dirty != 0 && key.open == 0
}

// Version is one resourceVersion of an object.
type Version struct {
	Write      WriteID // 0 if no write of this process claims it
	Confidence Confidence
	Seen       Seq      // when the trace first mentioned it
	Change     ChangeID // in one of the informers that saw it, or 0
}

// Histories yields the known versions of each object, oldest first. It reuses the slice.
func (a *Analysis) Histories() iter.Seq[[]Version] {
	return func(yield func([]Version) bool) {
		var versions []Version
		for i := range a.objects {
			versions = versions[:0]
			for _, v := range a.objects[i].versions {
				by := a.claimOf(v)
				versions = append(versions, Version{by.write, by.confidence, v.seen, v.change})
			}
			if !yield(versions) {
				return
			}
		}
	}
}

// FullestDiff chooses among the informers that saw a version, because some see only metadata.
func (a *Analysis) FullestDiff(v Version) (best ChangeID, diff trace.Diff) {
	for id := v.Change; id != 0; id = a.Changes[id].sibling {
		if d, _ := a.Diff(id); len(d.Changes) >= len(diff.Changes) {
			best, diff = id, d
		}
	}
	return best, diff
}

// Cached returns the last change of an object in an informer's cache, or 0.
func (a *Analysis) Cached(informer trace.ComponentID, object trace.ID) ChangeID {
	if inf := a.components[informer].informer; inf != nil {
		return inf.latest[object]
	}
	return 0
}

// InformerRun is one run of an informer. A restart or a gap begins another.
type InformerRun struct {
	Informer trace.ComponentID
	Lists    []Seq // the start of each attempt to list
	Synced   bool
	Stopped  Seq
	Failure  Seq // the last error
}

// InformerRuns returns the runs of all informers in the order in which they began.
func (a *Analysis) InformerRuns() (runs []InformerRun) {
	for _, inf := range a.informers {
		runs = append(runs, InformerRun{inf.id, inf.lists, inf.synced, inf.stopped, inf.failure})
	}
	return runs
}

// Backlog says how far an event handler fell behind.
type Backlog struct {
	Listener uint16
	Peak     int      // the most pending notifications
	Lag      int64    // the longest wait of a notification, in ns
	Slowest  Seq      // that notification
	EventLag int64    // Lag without the initial list and resyncs
	Stack    trace.ID // of a long call, if recorded
	Added    Seq      // when the handler was added; 0 if it has been removed
}

// Backlogs returns the backlog of each event handler, including notifications that are still pending.
func (a *Analysis) Backlogs() (list []Backlog) {
	for _, live := range a.listeners {
		l := *live
		a.clearBacklog(&l)
		list = append(list, Backlog{l.part, l.peak, l.lag, l.slowest, l.eventLag, l.stack, l.added})
	}
	return list
}

// Edge returns the edge from a listener to a controller, or to any controller for 0. It returns the zero
// Edge if there is none.
func (a *Analysis) Edge(listener uint16, to ControllerID) trace.Edge {
	for _, e := range a.Rec.Edges() {
		if e.Listener == listener && (to == 0 || a.ControllerOf(e.To) == to) {
			return e
		}
	}
	return trace.Edge{}
}
