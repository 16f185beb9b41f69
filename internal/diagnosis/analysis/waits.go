package analysis

import "github.com/informerscope/informerscope/core/trace"

// writeWait is the time that a reconcile's reads waited for the controller's own writes to reach the cache.
type writeWait struct {
	reads        int   // that are waiting now
	since, total int64 // ns
}

// annotateQueue reads the recorder's remarks about why a queue's keys wait. A queue whose reconcile waits
// for its own write is not short of workers.
func (a *Analysis) annotateQueue(e *trace.Event) {
	if !a.Recorded() || e.Part == 0 {
		return
	}
	switch a.Rec.Text(e.Val) {
	case "AwaitWrite":
		a.awaitWrite(a.running(e), 1, e.At)
	case "SawWrite":
		a.awaitWrite(a.running(e), -1, e.At)
	}
}

// awaitWrite changes the number of a reconcile's reads that wait for a write.
func (a *Analysis) awaitWrite(id ReconcileID, reads int, now int64) {
	w := a.writeWaits[id]
	if id == 0 || w.reads+reads < 0 {
		return
	}
	c := &a.Controllers[a.Keys[a.Reconciles[id].Key].Controller]
	c.addRunning(0, now)
	if w.reads == 0 {
		w.since = now
		c.awaiting++
	}
	if w.reads += reads; w.reads == 0 {
		w.total += now - w.since
		c.awaiting--
	}
	if a.writeWaits == nil {
		a.writeWaits = map[ReconcileID]writeWait{}
	}
	a.writeWaits[id] = w
}

// WorkTime returns how long a reconcile ran, in ns, without the time that its reads waited for the
// controller's own writes. A wait that has not ended still counts, because it may never end.
func (a *Analysis) WorkTime(id ReconcileID) int64 {
	r := &a.Reconciles[id]
	return a.Until(r.End) - a.At(r.Start) - a.writeWaits[id].total
}
