package detect

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// flapRule warns of a field that goes back and forth under one writer's name: it alternates between two values for six
// changes, every 25 seconds or faster, for at least 30 seconds. They must be three quarters of the field's history.
// Without managedFields, it examines the fields that Kubernetes does not compute.
//
// It is set aside if:
//   - Kubernetes' own controllers make the changes (isResponse)
//   - the writer uses the scale subresource (isScaling)
//   - a quarter of the changes follow a new spec of the owner, or a status follows two new specs (followsSpec)
//
// It is only a note if:
//   - the field is in a status that also reports numbers (isGauge)
//   - the field only comes and goes, as a lock does, and no owners take turns in it (isMarker)
//   - kubectl makes the changes, over ten seconds apart (isByHand)
//   - a status has a name or a value such as Syncing (namesActivity)
//   - the field is named message or reason (namesMessage)
//   - the field's name ends in replicas, and its changes are over ten seconds apart (namesLoad)
var flapRule = rule{ofRecord: findFlaps, keptAt: samples}

// VariantFlap is a value that goes back and forth.
const VariantFlap = "flap"

const (
	minFlaps    = 6
	minFlapSpan = 30 * time.Second // longer than a controller needs to settle
)

func findFlaps(_ *history.Store, o *history.Record) (found []candidate) {
	paths := map[string][]string{} // by writer
	for _, path := range o.Paths(minFlaps) {
		series := flapsOf(o.SamplesOf(path))
		if series == nil {
			continue
		}
		c := describeFields(KindLoop, series.Run(path))
		c.Variant = VariantFlap
		writer := c.Writers[0]
		byProgram := hasOneWriter(series, writer) || isUnnamedProgram(o.Ref, path, series)
		if byProgram && c.rhythm.ComesEvery(maxFlapPace) && c.rhythm.Span >= minFlapSpan {
			found = append(found, c)
			paths[writer] = append(paths[writer], path)
		}
	}
	for i, c := range found {
		found[i].Paths = withOthers(c.Path(), paths[c.Writers[0]])
	}
	return found
}

// flapsOf returns the latest long series of changes that each undo the previous one.
func flapsOf(all history.Samples) (series history.Samples) {
	start := 0
	for i := 1; i < len(all); i++ {
		if all[i-1:i+1].Undone() == 0 || all[i].At.Sub(all[i-1].At) > history.MaxPause {
			start = i
		}
		// A gauge with a few values also alternates for a while, so the series must be most of the history.
		if n := i + 1 - start; n >= minFlaps && 4*n >= 3*len(all) {
			series = all[start : i+1]
		}
	}
	return series
}

// hasOneWriter reports whether a known writer made all changes, except for removals that name nobody.
func hasOneWriter(series history.Samples, writer string) bool {
	return series.Every(func(s history.Sample) bool {
		if s.Writer == "" {
			return s.IsRemoval()
		}
		return s.Writer == writer
	})
}

// reading matches a number with an optional unit.
var reading = regexp.MustCompile(`^"?-?[\d.]+ ?[A-Za-z%/]{0,4}"?$`)

// isGauge reports whether the field is in a status whose writer reports a number in half of its changes.
func isGauge(c *candidate) bool {
	readings := c.changes().Where(func(change *history.Change) bool {
		hasNumber := slices.ContainsFunc(change.Fields, func(f history.Field) bool { return reading.MatchString(f.New) })
		return hasNumber && change.Writer == c.Writers[0]
	})
	return history.IsStatus(c.Path()) && 2*len(readings) >= len(c.run)
}

// isMarker reports whether a field only comes and goes, as a lock, a request or a passing condition does. That
// does not explain the spec, a label or an element of another list in the status.
func isMarker(c *candidate) bool {
	path := c.Path()
	switch {
	case c.samples().Count(history.Sample.IsRemoval) < 2, c.isClaimedInTurn():
		return false
	case history.IsStatus(path):
		return !strings.HasSuffix(path, "]") || strings.HasPrefix(path, "status.conditions")
	}
	return !strings.HasPrefix(path, "metadata.labels") && !strings.HasPrefix(path, "spec.")
}

// isClaimedInTurn reports whether the field is an ownerReference, and several owners take the object from each other.
func (c *candidate) isClaimedInTurn() bool {
	return history.IsOwnership(c.Path()) && c.record.Rivals(c.First) != nil
}

var (
	activity = regexp.MustCompile(`(?i)ing\b|active|idle|busy|progress|unknown`)
	failure  = regexp.MustCompile(`(?i)fail|error|degraded`)
)

// namesActivity reports whether a status seems to say that work is in progress, as Syncing does.
func namesActivity(c *candidate) bool {
	values := c.Example[0].Value + c.Example[1].Value
	return history.IsStatus(c.Path()) && activity.MatchString(c.Path()+values) && !failure.MatchString(values)
}

// namesMessage reports whether the field seems to describe a state, rather than to be one.
func namesMessage(c *candidate) bool { return wordiness(c.Path()) > 0 }

// wordiness is above 0 for the message and the reason of a condition, whose status says more.
func wordiness(path string) int {
	if strings.HasSuffix(path, ".message") || strings.HasSuffix(path, ".reason") {
		return 1
	}
	return 0
}

// namesLoad reports whether the field seems to be a scale, and is slow enough to follow a load.
func namesLoad(c *candidate) bool {
	return namesReplicas(c) && !c.rhythm.ComesEvery(maxScripted)
}
