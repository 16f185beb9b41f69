package load

import "time"

// backlog is the current stretch of time in which keys wait, in the queue or for the client limit. An outage does
// not count.
type backlog struct {
	isOpen    bool
	since     time.Duration
	successes int
	repeats   int // successes since an object last had its first
}

// minEvidence is the smallest number of reconciles after which a backlog counts as endless.
const minEvidence = 1000

func (r *Run) countSuccess(key int) {
	r.backlog.successes++
	r.backlog.repeats++
	o := &r.objects[key]
	if !o.HasSucceeded && key < r.settings.Objects {
		r.backlog.repeats = 0
		r.result.Unfinished--
		r.result.Drain = r.now
		r.result.steady = steadyWaits{}
	}
	o.HasSucceeded = true
	if o.isApplying {
		o.isApplying = false
		r.result.Finish.Time = max(r.result.Finish.Time, r.now-r.applying[key])
		delete(r.applying, key)
	}
}

// watchBacklog follows each instant. It ends a run of Auto duration soon after its answer is known.
func (r *Run) watchBacklog() {
	depth := r.queue.depth()
	r.result.PeakDepth = max(r.result.PeakDepth, depth)
	b := &r.backlog
	if b.isOpen {
		r.result.Backlog = max(r.result.Backlog, r.now-b.since)
	} else {
		*b = backlog{since: max(r.now, r.settings.Outage)}
	}
	if depth == 0 {
		r.emptyAt = r.now
		b.repeats = 0 // no key starves in an empty queue
	}
	b.isOpen = depth > 0 || r.now < r.throttledUntil
	if r.end == Forever && r.isSettled() {
		r.end = roundUp(max(r.now+r.now/10, time.Second))
	}
}

func (r *Run) isSettled() bool {
	s := &r.settings
	switch {
	case r.nextChange != Forever || r.result.Unseen > 0 || len(r.applying) > 0:
		return false
	case r.result.Unfinished > 0:
		return r.isStarving()
	case r.backlog.isOpen:
		return r.isEndless()
	}
	// The first round can use the client's burst, so frequent polls and resyncs need later rounds too.
	return s.isLight() || r.now >= r.result.Drain+2*s.period()+s.burstTime()
}

// isEndless reports whether polls or resyncs have kept the backlog from ending for two rounds of all objects.
func (r *Run) isEndless() bool {
	period := r.settings.period()
	isLong := r.backlog.successes >= r.evidence() && r.now-r.backlog.since >= 2*period
	return period > 0 && r.backlog.isOpen && isLong
}

// isStarving reports whether keys of a higher priority keep some objects from their first reconcile.
func (r *Run) isStarving() bool {
	isStuck := r.result.Unfinished > 0 && r.backlog.repeats >= r.evidence()
	return isStuck && r.settings.Queue == PriorityQueue && r.isEndless()
}

func (r *Run) evidence() int { return max(2*len(r.objects), minEvidence) }
