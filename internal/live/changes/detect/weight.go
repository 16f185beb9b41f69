package detect

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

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
