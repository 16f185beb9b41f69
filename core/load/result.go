package load

import "time"

// Change is one change of the user.
type Change struct {
	Key  int
	At   time.Duration
	Wait time.Duration // until its reconcile starts
}

// Result is what a run measured.
type Result struct {
	// Settings repeat the run exactly: they have no Auto.
	Settings Settings
	// IsCut is true if the run stopped at MaxSteps or MaxDuration.
	IsCut bool

	// Change is the change that waited longest. If Unseen is not 0, its wait is only a lower bound.
	Change  Change
	Changes int // that the user made
	Unseen  int // changed objects that still wait at the end
	// Finish is the longest time from a change to the end of the first successful reconcile that saw it.
	Finish Measure

	// Drain is when each of the first objects had succeeded once. If Unfinished is not 0, it is the end of the run.
	Drain      time.Duration
	Unfinished int
	// Backlog is the longest time for which keys waited in the queue or for the client limit, after any outage.
	Backlog    time.Duration
	IsGrowing  bool // that backlog has not ended
	IsEndless  bool // polls or resyncs keep the backlog from ending
	IsInClient bool // late in the last backlog, the queue was empty while workers waited for the client limit
	IsStarving bool // keys of a higher priority keep the unfinished objects waiting

	LongestWait      time.Duration // of any key in the queue, up to the end
	Depth, PeakDepth int           // at the end, and at most
	Reconciles       int
	Series           Series

	used       usage
	steady     steadyWaits
	isHeldBack bool // keys wait for the queue's bucket at the end
}

// Result returns the measurements of a run that has reached its end.
func (r *Run) Result() *Result {
	result := r.result
	result.Settings = r.settings
	result.Settings.Duration = r.now
	result.Depth = r.queue.depth()
	result.IsEndless = r.isEndless()
	result.IsStarving = r.isStarving()
	if result.Unfinished > 0 {
		result.Drain = r.now
	}
	if open := r.now - r.backlog.since; r.backlog.isOpen && open >= result.Backlog {
		result.Backlog = open
		result.IsGrowing = true
	}
	for key := range r.objects {
		result.noteWaits(key, &r.objects[key], r.now)
	}
	result.IsInClient = r.backlog.isOpen && r.emptyAt > r.now-(r.now-r.backlog.since)/2
	if r.settings.Queue == PriorityQueue && result.used.hasResynced {
		result.used.hasPolled = true // a poll that is not due yet still passes its priority on to a resync
	}
	result.isHeldBack = r.now < r.bucketEmptyUntil
	result.Finish.IsLowerBound = result.Wait().IsLowerBound || len(r.applying) > 0
	result.Finish.Time = max(result.Finish.Time, result.Change.Wait)
	for _, changedAt := range r.applying {
		result.Finish.Time = max(result.Finish.Time, r.now-changedAt)
	}
	return &result
}

// ThrottledShare returns the part of the workers' busy time in which they waited for the client limit, from 0 to 1.
func (r *Result) ThrottledShare() float64 {
	if r.used.throttled == 0 {
		return 0
	}
	return r.used.throttled / (r.used.throttled + r.used.working)
}

// MissesResync reports whether the run ended before its first resync.
func (r *Result) MissesResync() bool { return r.Settings.Resync > 0 && !r.used.hasResynced }

// noteWaits records how long a key and its change have waited.
func (r *Result) noteWaits(key int, o *Object, now time.Duration) {
	if o.IsDirty {
		r.LongestWait = max(r.LongestWait, now-o.dirtyAt)
	}
	if o.IsChanged && now-o.ChangedAt > r.Change.Wait {
		r.Change = Change{Key: key, At: o.ChangedAt, Wait: now - o.ChangedAt}
	}
}
