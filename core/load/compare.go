package load

import "time"

// Effect says what a fix did to the time until the change is finished, and to the backlog.
type Effect string

// The effects.
const (
	Helps    Effect = "helps"
	Mixed    Effect = "mixed" // one is shorter and the other is longer
	NoEffect Effect = "none"
	Unknown  Effect = "unknown" // a run ended too early
	Chance   Effect = "chance"  // the result depends on where in a backoff the outage ends
	Hurts    Effect = "hurts"
)

// Measure is a measured time. If IsLowerBound is true, the run ended first.
type Measure struct {
	Time         time.Duration
	IsLowerBound bool
}

// Wait returns the longest wait of a change.
func (r *Result) Wait() Measure {
	missesChanges := r.IsCut && r.Changes < r.Settings.Changes
	return Measure{r.Change.Wait, r.Unseen > 0 || missesChanges}
}

// FirstRound returns the time from the start, or from the end of the outage, until each object has succeeded once.
func (r *Result) FirstRound() Measure {
	return Measure{max(r.Drain-r.Settings.Outage, 0), r.Unfinished > 0}
}

// LongestBacklog returns the first round, or a longer time for which keys waited. See also IsEndless.
func (r *Result) LongestBacklog() Measure {
	first := r.FirstRound()
	if r.Backlog > first.Time {
		return Measure{r.Backlog, r.IsGrowing}
	}
	return first
}

// Two times differ only if they are noticeable apart, and by a significant factor.
const (
	noticeable  = time.Second
	significant = 1.2
)

// Short is a time that users do not complain about, so it needs no fix.
const Short = 2 * time.Second

// KeepsUp reports whether the change and every backlog were finished within a Short time.
func (r *Result) KeepsUp() bool {
	backlog := r.LongestBacklog()
	isOpen := r.IsEndless || r.Finish.IsLowerBound || backlog.IsLowerBound
	return !isOpen && max(r.Finish.Time, backlog.Time) <= Short
}

// gain returns how many times shorter after is than before. It is 1 if they do not differ, or if nobody can tell.
func gain(before, after Measure) (factor float64, isKnown bool) {
	factor = float64(max(before.Time, noticeable)) / float64(max(after.Time, noticeable))
	isShorter := factor >= significant && !after.IsLowerBound
	isLonger := factor <= 1/significant && !before.IsLowerBound
	isNoticeable := (before.Time - after.Time).Abs() >= noticeable
	if isNoticeable && (isShorter || isLonger) {
		return factor, true
	}
	return 1, !before.IsLowerBound && !after.IsLowerBound
}

func backlogGain(before, after *Result) (factor float64, isKnown bool) {
	endless := Measure{Time: 10 * MaxDuration}
	measure := func(r *Result) Measure {
		switch {
		case r.IsStarving:
			return endless
		case before.IsEndless && after.IsEndless:
			return r.FirstRound()
		case r.IsEndless:
			return endless
		}
		return r.LongestBacklog()
	}
	factor, isKnown = gain(measure(before), measure(after))
	if factor > 1 && keepsWaiting(before, after) {
		return gain(before.FirstRound(), after.FirstRound())
	}
	return factor, isKnown
}

// keepsWaiting reports whether later rounds wait about as long after a fix. Its backlog can still look shorter,
// because the queue is empty for a moment, or because the keys wait for the bucket in the delay heap.
func keepsWaiting(before, after *Result) bool {
	from, to := &before.Settings, &after.Settings
	isSameStrain := from.round() == to.round() && from.roundsPerSecond() == to.roundsPerSecond()
	if before.IsEndless && !before.IsStarving && to.IsMarginal() && isSameStrain {
		return true // near capacity, a run can end in a lucky gap
	}
	hasLaterRounds := before.Unfinished == 0 && (after.isHeldBack || !after.Settings.isLight())
	return hasLaterRounds && significant*after.steady.mean() > before.steady.mean()
}

// FinishesLate reports whether the change is finished much later than its reconcile starts.
func (r *Result) FinishesLate() bool {
	factor, _ := gain(r.Finish, r.Wait())
	return factor > 1
}

// finishGain compares when the change is finished. Its wait in the queue would favour a fix that lets the change
// wait in a worker instead.
func finishGain(before, after *Result) (factor float64, isKnown bool) {
	isMoved := before.Settings.ChangeAt != after.Settings.ChangeAt
	if isMoved && before.MissesResync() != after.MissesResync() {
		return 1, false
	}
	return gain(before.Finish, after.Finish)
}

// gains has the result of [gain] for each time that rates a fix.
type gains struct {
	finish, backlog, firstRound float64
	isKnown                     bool
	isByChance                  bool // a factor was left out because it depends on retry timing
}

func gainsOf(before, after *Result) gains {
	finish, knowsFinish := finishGain(before, after)
	backlog, knowsBacklog := backlogGain(before, after)
	firstRound, _ := gain(before.FirstRound(), after.FirstRound())
	return gains{finish: finish, backlog: backlog, firstRound: firstRound, isKnown: knowsFinish && knowsBacklog}
}

// compare returns the effect of a fix, and a score that is higher for a better one.
func compare(before, after *Result) (effect Effect, score float64) {
	g := reliableGains(before, after)
	isBetter := max(g.finish, g.backlog) > 1 && !before.KeepsUp()
	isWorse := min(g.finish, g.backlog, g.firstRound) < 1
	switch {
	case isBetter && isWorse:
		effect = Mixed
	case isBetter:
		effect = Helps
	case isWorse:
		effect = Hurts
	case g.isKnown && g.isByChance:
		effect = Chance
	case g.isKnown:
		effect = NoEffect
	default:
		effect = Unknown
	}
	return effect, g.finish * g.backlog
}
