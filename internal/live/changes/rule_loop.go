package changes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// loopRule finds an object that one writer keeps changing without progress: only timestamps, order,
// hashes or attempt counters change, or a field cycles through a few values.
//
// About once a second or faster is a warning. A slower loop is a note, because a watch cannot tell it from
// polling (but see judgeSlowLoop and findFlap). So are values that return in no regular order, and a fast series of other changes, which can be
// progress. Measurements (isSampling) and changes that follow something else (isFollowing) are no loop.
var loopRule = Rule{Kind: KindLoop, Lesson: "status-loop@6", ofObject: findLoops}

// KindLoop is the kind of a finding about an object that keeps changing.
const KindLoop = "hot-loop"

const (
	// A fast loop has minRate changes per second. It lasts for minSpan, or has minBurst changes.
	minRate  = 0.8
	minSpan  = 5 * time.Second
	minBurst = 50
	maxPause = 5 * time.Second

	minFast = 10 // changes in a fast loop
	minSlow = 5  // changes in a slow loop
	minBusy = 30 // changes in a fast series that can be progress

	maxPeriod   = 8 // changes in one round of a cycle
	minReadings = 2 // new values among the timestamps of a measurement

	// A client's rate limit slows each object's loop down if there are many, so minTotalRate in
	// minLoopingObjects is also fast. If each object waits longer than maxRound, the writer is as likely to
	// poll a large cluster.
	minLoopingObjects = 10
	minTotalRate      = 10
	maxRound          = 9 * time.Second
)

// loopShape describes the runs of changes that make one sort of loop.
type loopShape struct {
	upTo    pattern // the most progress that a change may make
	changes int     // at least
	fast    bool
}

// loopShapes lists the most serious first. A cycle needs twice as many changes, because a few values also
// repeat by chance.
var loopShapes = []loopShape{
	{upTo: hidden, changes: minFast, fast: true},
	{upTo: cycle, changes: 2 * minFast, fast: true},
	{upTo: hidden, changes: minSlow},
	{upTo: cycle, changes: 2 * minSlow},
	{upTo: progress, changes: minBusy, fast: true},
}

// source is a writer and the subresource that it writes.
type source struct{ writer, subresource string }

func (c *Change) source() source { return source{c.Writer, c.Subresource} }

// run is a series of changes from one source.
type run []*Change

// findLoops returns at most one loop for each source.
func findLoops(t *Tracker, o *object, fights []Finding) (loops []Finding) {
	var sources []source
	for i := range o.changes {
		if s := o.changes[i].source(); !slices.Contains(sources, s) {
			sources = append(sources, s)
		}
	}
	slices.SortStableFunc(sources, func(a, b source) int { return knownFirst(a.writer, b.writer) })
	for _, s := range sources {
		f, found := t.loopOf(o, s)
		if !found {
			continue
		}
		hasField := func(other Finding) bool { return slices.Contains(other.Paths, f.Paths[0]) }
		inFight := slices.ContainsFunc(fights, hasField)
		// The unknown writer is probably the known one, whose removals leave no name.
		inKnownLoop := s.writer == "" && slices.ContainsFunc(loops, hasField)
		// The rollout rule knows more about a Pod template.
		judged := isEffect(s, sources) || o.rollouts != nil && strings.HasPrefix(f.Paths[0], "spec.template.")
		if !inFight && !inKnownLoop && (f.Severity == evidence.Warning || !judged) {
			loops = append(loops, f)
		}
	}
	warnings := slices.DeleteFunc(slices.Clone(loops), func(f Finding) bool { return f.Severity == evidence.Note })
	if flap, found := findFlap(o, append(warnings, fights...)); found {
		loops = slices.DeleteFunc(loops, func(f Finding) bool {
			return f.Severity == evidence.Note && (f.Writers[0] == flap.Writers[0] || slices.Contains(flap.Paths, f.Paths[0]))
		})
		loops = append(loops, flap)
	}
	return loops
}

// isEffect reports whether a source is one of Kubernetes' own controllers, which only respond to other changes.
// An unknown writer is taken for one if the object has no others.
func isEffect(s source, all []source) bool {
	if s.writer != "" {
		return isBuiltIn(s.writer)
	}
	return isBuiltIn(all[0].writer) && !slices.ContainsFunc(all, func(other source) bool { return other.writer != "" && !isBuiltIn(other.writer) })
}

// loopOf returns the latest of a source's most serious loops.
func (t *Tracker) loopOf(o *object, s source) (Finding, bool) {
	for _, shape := range loopShapes {
		runs := shape.runs(o.changes, s)
		for _, whole := range slices.Backward(runs) {
			r := shape.evidence(whole)
			if len(r) < shape.changes || shape.fast && !r.isFast() {
				continue
			}
			f := r.describe()
			switch shape.upTo {
			case hidden:
				if isSampling(o, r) {
					continue
				}
				// A Secret rarely holds progress. Other objects that are known only by their metadata can.
				f.futile = f.Variant != patternNames[hidden] || o.ref.Kind == "Secret"
			case cycle:
				f.futile = whole.isPeriodic()
			case progress:
				f.Variant = patternNames[progress]
			}
			if shape.upTo != hidden && r.isFollowing(f.Paths[0]) {
				continue
			}
			if shape.fast && f.futile {
				f.Severity = evidence.Warning
			}
			judgeSlowLoop(&f, o, r)
			t.addEarlierChanges(o, &f, r)
			return f, true
		}
	}
	return Finding{}, false
}

// runs returns a source's series of consecutive changes that make no more progress than the shape allows.
func (shape loopShape) runs(changes []Change, s source) (all []run) {
	var r run
	end := func() { all, r = append(all, r), nil }
	for i := range changes {
		c := &changes[i]
		own := c.source() == s && len(c.Fields) > 0
		if len(r) > 0 {
			// A status is expected to follow a spec that someone else changes.
			newSpec := !own && c.spec && isStatus(r[0].lead)
			paused := shape.fast && c.At.Sub(r[len(r)-1].At) > maxPause
			if newSpec || paused {
				end()
			}
		}
		switch {
		case !own:
		case c.pattern > shape.upTo:
			end()
		default:
			r = append(r, c)
		}
	}
	end()
	return all
}

// evidence returns the changes that a finding counts. Those of a cycle can have timestamps between them.
func (shape loopShape) evidence(r run) run {
	if shape.upTo != cycle {
		return r
	}
	return slices.DeleteFunc(slices.Clone(r), func(c *Change) bool { return c.pattern != cycle })
}

func (r run) span() time.Duration { return r[len(r)-1].At.Sub(r[0].At) }

// rate returns the changes per second, or 0 if most have no time.
func (r run) rate() float64 {
	untimed := count(r, func(c *Change) bool { return c.Untimed })
	switch {
	case 2*untimed >= len(r):
		return 0
	case r.span() <= 0: // a file has times to the second
		return float64(len(r))
	}
	return rate(len(r), r[0].At, r[len(r)-1].At)
}

// isFast reports whether a run is too fast for polling, and too long for a controller that settles.
func (r run) isFast() bool {
	return r.rate() >= minRate && (r.span() >= minSpan || len(r) >= minBurst)
}

// isPeriodic reports whether nine in ten changes repeat the change of one round earlier. A loop does the
// same in each round. A gauge also returns to its values, but in any order.
func (r run) isPeriodic() bool {
	for period := 2; period <= maxPeriod; period++ {
		repeated := 0
		for i := period; i < len(r); i++ {
			if r[i].values == r[i-period].values {
				repeated++
			}
		}
		if 10*repeated >= 9*(len(r)-period) {
			return true
		}
	}
	return false
}

// isSampling reports whether a run is a short time in which a measurement stayed the same: its writer
// keeps writing new values between such changes.
func isSampling(o *object, r run) bool {
	readings, idle := 0, false
	for i := range o.changes {
		c := &o.changes[i]
		if c.source() != r[0].source() {
			continue
		}
		if idle && c.pattern > hidden {
			readings++
		}
		idle = c.lead == r[0].lead
	}
	return readings >= minReadings && len(r) < minBurst
}

// isFollowing reports whether a run that repeats values or makes progress only follows something else.
func (r run) isFollowing(path string) bool {
	load := r[0].Subresource == "scale"
	pods := isStatus(path) && strings.HasSuffix(strings.ToLower(path), "replicas")
	otherObjects := isBuiltIn(r[0].Writer) // Kubernetes' own controllers do not loop by themselves
	owner := count(r, func(c *Change) bool { return c.followsOwner }) > 1
	return load || pods || otherObjects || owner
}

// describe returns a note about a run. Its first path is the field that most often led a change, and the
// others changed in at least half of the run.
func (r run) describe() Finding {
	leads, best := map[string]int{}, r[0]
	for _, c := range r {
		leads[c.lead]++
		if leads[c.lead] >= leads[best.lead] {
			best = c
		}
	}
	last := r[len(r)-1]
	f := Finding{Kind: KindLoop, Variant: patternNames[cmp.Or(best.pattern, hidden)], Severity: evidence.Note, Paths: []string{cmp.Or(best.lead, HiddenPath)}, Writers: []string{last.Writer},
		Count: len(r), Rate: r.rate(), First: r[0].At, Last: last.At, lastChange: last.number}
	counts := map[string]int{}
	for _, c := range r {
		for _, changed := range c.Fields {
			counts[changed.Path]++
			if changed.Path == best.lead {
				f.Example = append(f.Example, c.sample(changed.New))
			} else if counts[changed.Path] == len(r)/2 {
				f.Paths = append(f.Paths, changed.Path)
			}
		}
	}
	f.Paths, f.Example = f.Paths[:min(len(f.Paths), maxPaths)], lastSamples(f.Example)
	return f
}

// addEarlierChanges extends a finding to the part of its run that the object's history no longer holds.
func (t *Tracker) addEarlierChanges(o *object, f *Finding, r run) {
	f.Object = o.ref
	old := t.hits[hitKey{f.ID(), o.ref}]
	if old == nil {
		return
	}
	i := slices.IndexFunc(r, func(c *Change) bool { return c.number == old.lastChange })
	if i >= 0 && old.Variant == f.Variant {
		f.Count, f.First = old.Count+len(r[i+1:]), old.First
	}
}

// escalateLoop makes a slow loop in many objects a warning if its total rate is high.
func escalateLoop(f *Finding) {
	many := f.ObjectCount >= minLoopingObjects
	fast := f.Rate >= minTotalRate && f.Last.Sub(f.First) >= minSpan
	polls := float64(f.ObjectCount) > f.Rate*maxRound.Seconds()
	// A tool that syncs many Secrets is not a loop, as far as their metadata shows.
	known := f.Variant != patternNames[hidden]
	if f.futile && known && many && fast && !polls {
		f.Severity = evidence.Warning
	}
}

func count(r run, matches func(*Change) bool) (n int) {
	for _, c := range r {
		if matches(c) {
			n++
		}
	}
	return n
}
