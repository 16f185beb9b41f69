package detect

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// steadyRule notes the most telling field of an object if it changed three times, spread over at least 30 seconds.
// Otherwise a report would call a cluster quiet while it is not. The note has the kind of the closest rule.
var steadyRule = rule{ofRecord: findSteadyField}

// VariantSteady is a series in which no rule sees a pattern.
const VariantSteady = "steady"

const (
	minSteadySpan = 30 * time.Second
	minSlowSteady = 8 // changes, if they come less often than maxRepeatPace
)

func findSteadyField(_ *history.Store, o *history.Record) []candidate {
	path := TellingField(o)
	r := o.Changes.Of(path)
	if len(r) < 2 || o.Created > 1 { // each new object is set up again
		return nil
	}
	c := describeFields(KindLoop, r)
	// The first event of an object has nothing to compare with, so it counts if it fits the rhythm.
	first, gap := o.Changes[0], c.rhythm.Longest
	if first.Op == history.FirstSeen && (c.First.Sub(first.At)-gap).Abs() < gap/2 {
		c.rhythm = append(history.Run{first}, r...).Rhythm()
	}
	if !isSteady(c.rhythm) {
		return nil
	}
	all := o.SamplesOf(path)
	c.Level = Note
	c.Paths = []string{path}
	c.Example = all.Example()
	alike := r.Where(func(change *history.Change) bool { return change.Lead == path && change.Pattern == r[0].Pattern })
	switch t := countTurns(path, all); {
	case t.undone > 1 && t.removals == 0 && len(t.taken) > 1:
		c.Kind = KindFight
		c.Variant = VariantOverwrite
		c.Writers = t.sides()
	case len(alike) == len(r) && r[0].Pattern != history.Progress: // the variant is their pattern
	case all.Undone() > 1:
		c.Variant = history.Cycle.String()
	default:
		c.Variant = VariantSteady
	}
	return []candidate{c}
}

// isSteady reports whether a series is spread over some time.
func isSteady(r history.Rhythm) bool {
	spread := r.Span >= minSteadySpan && r.Longest <= r.Span*3/5
	return spread && (r.Longest <= maxRepeatPace || len(r.Times) >= minSlowSteady)
}

// isOverdue reports whether the series has missed two changes.
func isOverdue(c *candidate) bool { return c.store.Now().Sub(c.Last) > 2*c.rhythm.Longest+maxInsisting }

func isRoutine(c *candidate) bool { return weigh(c.record, c.Path()) == routine }

func isMeasurement(c *candidate) bool { return weigh(c.record, c.Path()) == measured }

// weight says how much the repeated changes of a field can tell about a problem.
type weight int

const (
	routine     weight = iota // Kubernetes responds, an autoscaler scales, a pipeline deploys, or a status has a heartbeat
	measured                  // numbers in a status
	alternating               // a number, or a field of Kubernetes, that only goes back and forth
	stamped                   // a timestamp outside the status
	reported                  // any other status
	written
)

// TellingField returns the field whose repeated changes tell most about an object, or "".
func TellingField(o *history.Record) (best string) {
	var most []int
	for _, path := range o.Paths(2) {
		f := o.Fields[path]
		rank := []int{int(weigh(o, path)), -wordiness(path), f.Samples.Undone(), f.Count}
		if slices.Compare(rank, most) > 0 {
			best = path
			most = rank
		}
	}
	return best
}

func weigh(o *history.Record, path string) weight {
	all := o.SamplesOf(path)
	alternates := all.Undone() >= max(history.MinRounds, len(all)-2)
	responds := all.Every(func(s history.Sample) bool { return !history.IsProgram(s.Writer) || s.Scales })
	opposed := o.IsRemovedByUnknown(path) && o.State.Managers() != nil
	if !responds || opposed {
		return weighValues(path, all, alternates)
	}
	matters := !history.IsStatus(path) || strings.HasSuffix(path, "[type=Ready].status")
	if alternates && matters && !o.Ref.IsEndpoints() {
		return alternating
	}
	return routine
}

var containerImage = regexp.MustCompile(`\.(containers|initContainers)\[[^]]*]\.image$`)

// weighValues returns the weight of a field that a program writes.
func weighValues(path string, all history.Samples, alternates bool) weight {
	letters := numbers.ReplaceAllString(all[0].Value, "")
	onlyNumbers := letters != all[0].Value && all.Every(func(s history.Sample) bool { return numbers.ReplaceAllString(s.Value, "") == letters })
	stamps := onlyNumbers && history.HasTimestamp(all[0].Value)
	gauge := onlyNumbers || all.Every(func(s history.Sample) bool { return s.Value == "" || reading.MatchString(s.Value) })
	switch {
	case containerImage.MatchString(path) && 3*all.Undone() < len(all): // releases, and perhaps a rollback
		return routine
	case !history.IsStatus(path) && stamps:
		return stamped
	case !history.IsStatus(path):
		return written
	case strings.HasSuffix(path, ".lastTransitionTime"): // no heartbeat, but less telling than the condition's status
		return alternating
	case stamps:
		return routine
	case !gauge:
		return reported
	case alternates:
		return alternating
	}
	return measured
}
