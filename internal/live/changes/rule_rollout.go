package changes

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// rolloutRule finds a workload whose Pods are replaced again and again, although nothing real changes: its
// Pod template gets a new order, hash, timestamp or resourceVersion, or returns to an earlier state.
//
// A real change of a ConfigMap that the template uses, or of the owner's spec, explains a rollout (isExplained).
// So does kubectl rollout restart, unless a script runs it.
// A new order or resourceVersion is never intended. The others can stand for a change that a watch does not
// see, so they are a warning only if they come too often for that (limitOf).
var rolloutRule = Rule{Kind: KindRollout, Lesson: "status-loop@6"} // see Tracker.findRollouts

// KindRollout is the kind of a finding about needless rollouts.
const KindRollout = "rollout-loop"

const (
	minRollouts   = 3
	minReorders   = 2
	maxRolloutGap = 2 * time.Hour

	maxDeployPace = 35 * time.Second // too fast for a pipeline that deploys real changes
	maxRepeatPace = 90 * time.Second // too fast for a rotation or a schedule
)

// findRollouts returns the finding about a workload's latest series of needless rollouts. It depends on other
// objects, so it is not cached.
func (t *Tracker) findRollouts(o *object) []Finding {
	if len(o.rollouts) < minReorders {
		return nil
	}
	inputs := t.inputs(o)
	var series, latest []rollout
	previous := o.since
	if o.rollouts[0].At.Before(previous) { // the events had a gap
		previous = time.Time{}
	}
	for _, r := range o.rollouts {
		if r.pattern == progress && r.numbers && copiesVersion(r.Value, inputs) {
			r.pattern = version
		}
		if r.At.Sub(previous) > maxRolloutGap {
			series = nil
		}
		series = append(series, r)
		requested := isKubectl(r.Writer) && strings.HasSuffix(r.path, "restartedAt]") && r.At.Sub(previous) > maxScripted
		if r.pattern == progress || requested || isExplained(previous, r.At, inputs) {
			series = nil
		}
		if len(series) >= minRollouts || len(series) == minReorders && series[0].pattern == order && r.pattern == order {
			latest = series
		}
		previous = r.At
	}
	if latest == nil {
		return nil
	}
	return []Finding{t.describeRollouts(o, latest)}
}

// isExplained reports whether an input really changed between two rollouts, or may have.
func isExplained(previous, at time.Time, inputs []input) bool {
	for _, in := range inputs {
		if forgotten := in.total > len(in.changes); forgotten && in.relation == RelationUses && in.changes[0].At.After(at) {
			return true
		}
		for i := range in.changes {
			c := &in.changes[i]
			progressed := in.counts(c) && c.pattern == progress || c.Op == FirstSeen && in.relation == RelationUses
			if progressed && c.At.After(previous.Add(maxSkew)) && !c.At.After(at.Add(maxSkew)) {
				return true
			}
		}
	}
	return false
}

func copiesVersion(value string, inputs []input) bool {
	copied := numbers.FindAllString(value, -1)
	return slices.ContainsFunc(inputs, func(in input) bool {
		return slices.ContainsFunc(in.changes, func(c Change) bool { return len(c.To) >= minVersion && slices.Contains(copied, c.To) })
	})
}

// describeRollouts returns a finding about the first cause of a series, with the links from there to the workload.
func (t *Tracker) describeRollouts(o *object, series []rollout) Finding {
	var writes run
	for _, r := range series {
		writes = append(writes, &Change{At: r.At, Untimed: r.Untimed, Op: Updated, Writer: r.Writer, To: r.Version, lead: r.path, pattern: r.pattern,
			Fields: []Field{{Path: r.path, New: r.Value}}})
	}
	steps := t.causes(step{input{object: o}, writes})
	root := steps[0].writes.describe()
	if root.Example == nil { // the object is created each time
		root.Example = []Sample{steps[0].writes[len(steps[0].writes)-1].sample("")}
	}
	f := Finding{Kind: KindRollout, Variant: root.Variant, Severity: evidence.Note, Object: steps[0].ref, Harmed: o.ref, anchor: o.ref,
		Paths: root.Paths[:1], Writers: steps[0].writes.writers(), Example: root.Example,
		Count: len(writes), First: writes[0].At, Last: writes[len(writes)-1].At, Rate: writes.rate(), steps: steps}
	blind := false
	for _, u := range o.uses {
		if len(steps) == 1 && f.Variant != patternNames[order] && !t.watched[u.ref.kind()] && len(f.Unwatched) < maxPaths {
			f.Unwatched = append(f.Unwatched, u.ref)
			blind = blind || !u.ref.isSecret() // to watch a Secret would not tell whether its change is real
		}
	}
	if !blind && f.Rate > 0 && pace(writes.times()) <= limitOf(&f, o, writes) {
		f.Severity = evidence.Warning
	}
	return f
}

// limitOf returns the longest usual time between rollouts that makes them a warning.
func limitOf(f *Finding, o *object, rollouts run) time.Duration {
	oneWriter := len(f.Writers) == 1 && slices.Equal(f.Writers, rollouts.writers())
	byHand := slices.ContainsFunc(f.Writers, isKubectl)
	deployed := byHand || o.owner.Name == "" && oneWriter
	switch {
	case f.Variant == patternNames[order] || f.Variant == patternNames[version]:
		return maxRolloutGap
	case deployed && f.Variant == patternNames[cycle]:
		return maxFlapPace
	case deployed:
		return maxDeployPace
	}
	return maxRepeatPace
}
