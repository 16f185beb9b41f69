package analysis

import "cmp"

const (
	// DefaultStuckAfter is the default of Analysis.StuckAfter.
	DefaultStuckAfter = 10 * second
	doneGrace         = 2 * second // from a reconcile's return to Done
	minUsual          = 3          // finished reconciles that make a long duration usual

	minBypasses   = 5          // in one series of failures
	longWait      = 2 * second // for a worker
	longFirstWait = 5 * second // the same for a warning about the initial list
	minLongWaits  = 5
)

// retries finds backoff that events cut short, and failure counts that survive a success.
func (f *findings) retries() {
	type history struct {
		previous, example, kept ReconcileID
		bypassed, successes     int
		delay                   int64
	}
	keys := make([]history, len(f.Keys))
	endSeries := func(h *history) {
		if h.bypassed >= minBypasses {
			l, r := f.Link(f.eventCause(h.example)), &f.Reconciles[h.example]
			failed := &f.Reconciles[f.Keys[r.Key].Reconciles[r.Number-2]]
			n := Finding{Kind: BackoffBypassed, Variant: "events", Severity: warnIf(h.delay >= second), Lesson: "the-bypass", Count: h.bypassed,
				Duration: h.delay, Reconcile: h.example, Change: l.Change, Paths: f.Paths(l.Change), Error: failed.Error}
			if l.Call == 0 {
				n.Site = f.Causes[f.eventCause(h.example)].Site
			} else if f.Reconciles[l.From].Key == r.Key {
				n.Variant, n.Write, n.Confidence = "own", l.Write, l.Confidence
			}
			f.report(n)
		}
		h.bypassed, h.delay = 0, 0
	}
	for id := ReconcileID(1); int(id) < len(f.Reconciles); id++ {
		r := &f.Reconciles[id]
		h := &keys[r.Key]
		switch previous := &f.Reconciles[h.previous]; {
		case previous.retryAt == 0:
			endSeries(h)
		case previous.Outcome == Requeued, f.Writes[f.lastWrite(h.previous, Rejected)].Code == statusConflict:
			// The event is what the reconcile was waiting for.
		case f.At(r.Start) < previous.retryAt && f.eventCause(id) != 0:
			h.bypassed++
			h.example, h.delay = id, max(h.delay, previous.retryAt-f.At(previous.End))
		}
		// Without a recorded Result, a rejected write or a delayed retry can mean that it failed.
		if r.failures > 0 && r.End != 0 && r.succeeded() && (r.Reported || r.Outcome == Succeeded && f.lastWrite(id, Rejected) == 0) &&
			!f.endedAtShutdown(r) {
			h.successes++
			h.kept = id
		}
		h.previous = id
	}
	for k := range keys {
		h := &keys[k]
		if endSeries(h); h.successes > 0 {
			n := Finding{Kind: NeverForgotten, Variant: "success", Severity: Warning, Lesson: "never-forgotten", Count: h.successes, Reconcile: h.kept}
			if !f.Reconciles[h.kept].Reported {
				n.Confidence = Probable
			}
			for _, id := range f.Keys[k].Causes {
				if f.Causes[id].Backoff {
					n.Site = f.Causes[id].Site
				}
			}
			f.report(n)
		}
	}
}

func (a *Analysis) endedAtShutdown(r *Reconcile) bool {
	shut := a.Controllers[a.Keys[r.Key].Controller].shut
	return shut != 0 && shut < r.End
}

// eventCause returns a cause of a reconcile that was neither delayed nor rate limited, or 0.
func (a *Analysis) eventCause(r ReconcileID) CauseID {
	id := a.Reconciles[r].cause
	for id != 0 && (a.Causes[id].Kind == ByUnknown || a.Causes[id].Due != 0 || a.Causes[id].Backoff) {
		id = a.Causes[id].next
	}
	return id
}

func (f *findings) stuckWorkers() {
	type tally struct {
		finished, slow int
		slowTime       int64
	}
	tallies := make([]tally, len(f.Controllers))
	var suspects []ReconcileID
	for id := ReconcileID(1); int(id) < len(f.Reconciles); id++ {
		r := &f.Reconciles[id]
		t, took := &tallies[f.Keys[r.Key].Controller], f.Until(r.End)-f.At(r.Start)
		if took > f.StuckAfter || r.End == 0 {
			suspects = append(suspects, id)
		}
		if r.End != 0 && r.Outcome != Lost {
			if t.finished++; took > f.StuckAfter/2 {
				t.slow, t.slowTime = t.slow+1, t.slowTime+took
			}
		}
	}
	for _, id := range suspects {
		r := &f.Reconciles[id]
		t := tallies[f.Keys[r.Key].Controller]
		n := Finding{Kind: StuckWorker, Variant: "slow", Severity: Warning, Lesson: "get-hangs", Count: 1, Reconcile: id,
			Duration: f.Until(r.End) - f.At(r.Start), Stack: r.Stack, Site: r.Stack}
		usual := t.slow >= minUsual && t.slow*2 > t.finished && n.Duration < 3*t.slowTime/int64(t.slow)
		switch {
		case r.returned != 0 && f.Until(r.End)-f.At(r.returned) > doneGrace && (r.Reported || r.End == 0 && (t.finished == 0 || n.Duration > f.StuckAfter)):
			if n.Variant, n.Lesson = "done", "forgotten-done"; !r.Reported {
				n.Confidence = Probable
			}
		case n.Duration <= f.StuckAfter:
			continue
		case r.waitsFor != 0:
			n.Variant, n.Informer = "cache", r.waitsFor
		case r.End == 0 || r.Outcome == Lost:
			n.Variant, n.Severity = "running", warnIf(!usual)
		default:
			n.Severity = warnIf(!usual)
		}
		f.report(n)
	}
}

// longWaiter is a key that waited long while workers were busy.
type longWaiter struct {
	key       KeyID
	reconcile ReconcileID // 0 if the key is still queued
	ready     Seq
	wait      int64
	starved   bool
}

func (f *findings) saturation() {
	type tally struct {
		waiters []longWaiter
		last    ReconcileID
		urgent  int // waits that the initial list or a resync does not excuse
	}
	tallies := make([]tally, len(f.Controllers))
	note := func(w longWaiter, priority int32, cause CauseID) {
		t := &tallies[f.Keys[w.key].Controller]
		if w.wait > longWait {
			last, kind := &f.Reconciles[t.last], f.Causes[cause].Kind
			w.starved = last.Priority > priority && last.Ready > w.ready
			if t.waiters = append(t.waiters, w); w.wait > longFirstWait || kind != ByInitialList && kind != ByResync {
				t.urgent++
			}
		}
		t.last = cmp.Or(w.reconcile, t.last)
	}
	for id := ReconcileID(1); int(id) < len(f.Reconciles); id++ {
		r := &f.Reconciles[id]
		note(longWaiter{key: r.Key, reconcile: id, ready: r.Ready, wait: r.blocked}, r.Priority, r.cause)
	}
	for k := range f.Keys {
		if key := &f.Keys[k]; key.dirty != 0 && key.open == 0 {
			wait := f.Controllers[key.Controller].busyAt(f.end) - key.busyBefore
			note(longWaiter{key: KeyID(k), ready: key.ready, wait: wait}, key.priority, key.dirty)
		}
	}
	for _, t := range tallies {
		var worst longWaiter
		starved := 0
		for _, w := range t.waiters {
			if w.wait > worst.wait {
				worst = w
			}
			if w.starved {
				starved++
			}
		}
		n := Finding{Kind: Saturated, Variant: "busy", Severity: warnIf(t.urgent >= minLongWaits), Lesson: "pipeline-under-load", Count: 1}
		if starved > 0 && (worst.starved || starved*2 >= len(t.waiters)) {
			n.Variant, n.Lesson, n.Severity = "starved", "starved", warnIf(t.urgent > 0)
		} else if len(t.waiters) < minLongWaits {
			continue
		}
		for _, w := range t.waiters {
			n.Key, n.Reconcile, n.Seq, n.Duration = w.key, w.reconcile, w.ready, w.wait
			f.report(n)
		}
	}
}
