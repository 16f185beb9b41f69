package detect

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// steadyRule notes an object whose most telling field changes in a steady series, so that a report does not call a
// cluster quiet while it is not. It never warns, and skips objects that are recreated.
//
// From the most telling, the fields are: what a program writes outside the status, text in its status, a timestamp
// outside the status, a value that only alternates, a number in the status, and routine changes.
//
// It is set aside if:
//   - the field is a response of Kubernetes, a scale, a new image or a timestamp in the status (isRoutine)
//   - the field is a number in the status that does not only go back and forth (isMeasurement)
//   - the series has missed two changes (isOverdue)
var steadyRule = rule{ofRecord: findSteadyField}

// VariantSteady is a series in which no rule sees a pattern.
const VariantSteady = "steady"

func findSteadyField(_ *history.Store, o *history.Record) []candidate {
	path := TellingField(o)
	r := o.Changes.Of(path)
	if len(r) < 2 || o.Created > 1 { // each new object is set up again
		return nil
	}
	c := describeFields(KindLoop, r)
	// The first event of an object has nothing to compare with, so it counts if it fits the rhythm.
	first := o.Changes[0]
	gap := c.rhythm.Longest
	fitsRhythm := (c.First.Sub(first.At) - gap).Abs() < gap/2
	if first.Op == history.FirstSeen && fitsRhythm {
		c.rhythm = append(history.Run{first}, r...).Rhythm()
	}
	if !isSteady(c.rhythm) {
		return nil
	}
	c.Level = Note
	c.Paths = []string{path}
	c.Example = o.SamplesOf(path).Example()
	return []candidate{withClosestKind(c, o.SamplesOf(path))}
}

// withClosestKind words a note as the problem that its field's history resembles most.
func withClosestKind(c candidate, all history.Samples) candidate {
	t := countTurns(c.Path(), all)
	writersUndo := len(t.taken) > 1 && t.undone > 1 && t.removals == 0

	pattern := c.run[0].Pattern
	alike := c.run.Where(func(change *history.Change) bool { return change.Lead == c.Path() && change.Pattern == pattern })
	onePattern := len(alike) == len(c.run) && pattern != history.Progress

	switch {
	case writersUndo:
		c.Kind = KindFight
		c.Variant = VariantOverwrite
		c.Writers = t.sides()
	case onePattern:
		c.Variant = pattern.String()
	case all.Undone() > 1:
		c.Variant = history.Cycle.String()
	default:
		c.Variant = VariantSteady
	}
	return c
}

func isRoutine(c *candidate) bool { return weigh(c.record, c.Path()) == routine }

func isMeasurement(c *candidate) bool { return weigh(c.record, c.Path()) == measured }

// weight says how much the repeated changes of a field can tell about a problem.
type weight int

// The weights, from the lowest.
const (
	routine     weight = iota // Kubernetes responds, an autoscaler scales, a pipeline deploys, or a status has a heartbeat
	measured                  // numbers in a status
	alternating               // a number, or a field of Kubernetes, that only goes back and forth
	stamped                   // a timestamp outside the status
	reported                  // any other status
	written                   // any other field
)

// TellingField returns the field whose repeated changes tell most about an object, or "". That is the field with the
// highest weight. Among equals, it prefers a state to its message, then more undone changes, and then more changes.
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
	setByProgram := slices.ContainsFunc(all, func(s history.Sample) bool { return history.IsProgram(s.Writer) && !s.Scales })
	removedByProgram := o.IsRemovedByUnknown(path) && o.State.Managers() != nil
	if setByProgram || removedByProgram {
		return weighValues(path, all, alternates)
	}
	// The writer is Kubernetes or an autoscaler. Their counts and Endpoints go back and forth in every rollout.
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
