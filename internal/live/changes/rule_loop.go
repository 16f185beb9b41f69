package changes

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/sorting"
)

// loopRule finds an object that one writer keeps changing without progress: only timestamps, order,
// hashes or attempt counters change, or a field cycles through a few values. About once a second or
// faster is a warning. A slower loop is a note, because a watch cannot tell it from polling. So is a
// fast series of other changes, which can be progress.
var loopRule = Rule{Kind: KindLoop, Lesson: "status-loop@6", ofObject: findLoops}

// KindLoop is the kind of a finding about an object that keeps changing.
const KindLoop = "hot-loop"

const (
	// A fast loop has minFast changes at minRate per second for at least minSpan, or minBurst changes.
	// A cycle needs twice as many changes, because a few values also repeat by chance.
	minFast  = 10
	minRate  = 0.8
	minSpan  = 5 * time.Second
	minBurst = 50
	maxPause = 5 * time.Second // inside a fast loop
	minSlow  = 5               // changes for a note
	minBusy  = 30              // changes that can be progress
	// A client's rate limit slows each object's loop down if there are many, so this total rate is also fast.
	// If each object waits longer than maxRound, the writer is as likely to poll a large cluster.
	minTotalRate = 10
	maxRound     = 9 * time.Second
)

func findLoops(t *Tracker, o *object, found []Finding) (loops []Finding) {
	type source struct{ writer, subresource string }
	var sources []source
	for _, c := range o.changes {
		if s := (source{c.Writer, c.Subresource}); len(c.Fields) > 0 && !slices.Contains(sources, s) {
			sources = append(sources, s)
		}
	}
	sorting.Stable(sources, func(a, b source) int { return min(len(b.writer), 1) - min(len(a.writer), 1) }) // unknown writers last
	for _, s := range sources {
		own := func(c *Change) bool { return len(c.Fields) > 0 && source{c.Writer, c.Subresource} == s }
		f, ok := t.loopOf(o, own)
		explained := func(other Finding) bool {
			return slices.Contains(other.Paths, f.Paths[0]) && (other.Kind == KindFight || s.writer == "")
		}
		if ok && !slices.ContainsFunc(found, explained) && !slices.ContainsFunc(loops, explained) {
			loops = append(loops, f)
		}
	}
	return loops
}

// loopOf returns the most serious loop among the changes that own selects.
func (t *Tracker) loopOf(o *object, own func(*Change) bool) (f Finding, ok bool) {
	idle := func(c *Change) bool { return c.pattern < progress }
	for _, run := range slices.Backward(runs(o.changes, own, idle, maxPause)) {
		if f = describeLoop(o, run); isFast(run, f) && !t.isFollowing(o, run, f) {
			if f.Variant != patternNames[hidden] || o.ref.Kind == "Secret" { // other hidden content can be progress
				f.Severity = evidence.Warning
			}
			return f, true
		}
	}
	for _, run := range slices.Backward(runs(o.changes, own, idle, 0)) {
		if f = describeLoop(o, run); len(run) >= needed(minSlow, f) && !t.isFollowing(o, run, f) {
			return f, true
		}
	}
	for _, run := range slices.Backward(runs(o.changes, own, func(*Change) bool { return true }, maxPause)) {
		f = describeLoop(o, run)
		f.Variant = patternNames[progress]
		if len(run) >= minBusy && isFast(run, f) && !t.isFollowing(o, run, f) {
			return f, true
		}
	}
	return f, false
}

// runs returns the series of consecutive own changes that all satisfy ok. A series also ends at a pause,
// unless that is 0, and when someone else changes the spec, which a status is expected to follow.
func runs(changes []Change, own, ok func(*Change) bool, pause time.Duration) (all [][]*Change) {
	var run []*Change
	end := func() {
		if len(run) >= minSlow {
			all = append(all, run)
		}
		run = nil
	}
	for i := range changes {
		c := &changes[i]
		switch {
		case !own(c):
			if c.spec && len(run) > 0 && isStatus(run[0].lead) {
				end()
			}
		case !ok(c):
			end()
		default:
			if pause > 0 && len(run) > 0 && c.At.Sub(run[len(run)-1].At) > pause {
				end()
			}
			run = append(run, c)
		}
	}
	end()
	return all
}

// describeLoop returns a note about a run. Its first path is the field that most often led a change.
func describeLoop(o *object, run []*Change) Finding {
	first, last := run[0], run[len(run)-1]
	leads, counts, best, timed := map[string]int{}, map[string]int{}, first, 0
	for _, c := range run {
		if leads[c.lead]++; leads[c.lead] > leads[best.lead] || c.lead == best.lead {
			best = c
		}
		if !c.Untimed {
			timed++
		}
	}
	f := Finding{Variant: patternNames[best.pattern], Severity: evidence.Note, Paths: []string{best.lead}, Writers: []string{first.Writer},
		Count: len(run), First: first.At, Last: last.At}
	for _, c := range run {
		for _, changed := range c.Fields {
			counts[changed.Path]++
			if counts[changed.Path] == len(run)/2 && changed.Path != best.lead && len(f.Paths) < maxPaths {
				f.Paths = append(f.Paths, changed.Path)
			}
			if changed.Path == best.lead {
				f.Example = append(f.Example, c.sample(changed.New))
			}
		}
	}
	f.Example = lastSamples(f.Example)
	if 2*timed > len(run) {
		f.Rate = rate(len(run), first.At, last.At)
		if f.Rate == 0 { // a file has times to the second
			f.Rate = float64(len(run))
		}
	}
	if history := o.fields[best.lead]; history != nil && history.count > f.Count && o.total > len(o.changes) {
		f.Count, f.First = history.count, history.since // the run can have started before the kept changes
	}
	return f
}

func needed(n int, f Finding) int {
	if f.Variant == patternNames[cycle] {
		return 2 * n
	}
	return n
}

func isFast(run []*Change, f Finding) bool {
	span := run[len(run)-1].At.Sub(run[0].At)
	return f.Rate >= minRate && (len(run) >= minBurst || len(run) >= needed(minFast, f) && span >= minSpan)
}

// isFollowing reports whether a run that repeats values or makes progress only follows something else:
// the load, for an autoscaler; Pods, for replica counts and Kubernetes' own controllers; or the spec of
// the object's owner.
func (t *Tracker) isFollowing(o *object, run []*Change, f Finding) bool {
	if f.Variant != patternNames[cycle] && f.Variant != patternNames[progress] {
		return false
	}
	first, owner := run[0], t.find(o.owner)
	countsReplicas := isStatus(f.Paths[0]) && strings.HasSuffix(strings.ToLower(f.Paths[0]), "replicas")
	return first.Subresource == "scale" || isBuiltIn(first.Writer) || countsReplicas ||
		owner != nil && owner.specChangesSince(first.At) > 1
}

// escalateLoop makes a slow loop over many objects a warning if its total rate is high.
func escalateLoop(f *Finding) {
	certain := f.Variant != patternNames[progress] && f.Variant != patternNames[hidden]
	fast := f.Rate >= minTotalRate && f.Rate*maxRound.Seconds() >= float64(f.ObjectCount)
	if f.Kind == KindLoop && certain && fast && f.ObjectCount >= minTotalRate && f.Last.Sub(f.First) >= minSpan {
		f.Severity = evidence.Warning
	}
}
