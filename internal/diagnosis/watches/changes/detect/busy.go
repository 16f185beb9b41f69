package detect

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// busyRule examines each fast series of one writer's changes to an object, whatever the values. It warns only of a
// counter that grows by one with each write, ten times a second, at least 200 times. A series that ends can have been
// finite work, so its warning becomes a note, and its note is set aside.
//
// It is set aside if:
//   - Kubernetes' own controllers make the changes (isResponse)
//   - the writer uses the scale subresource (isScaling)
//   - a quarter of the changes follow a new spec of the owner, or a status follows two new specs (followsSpec)
//   - there are fewer than 30 changes (isBrief)
//
// It is only a note if:
//   - it is anything but such a counter (canBeProgress)
//   - the field's name ends in replicas (namesReplicas)
var busyRule = rule{ofRecord: findBusy, keptAt: changes}

// VariantCounter is a number that grows by one with each write, too fast for a report of progress.
const VariantCounter = "attempts"

const (
	minBusy        = 30 // changes
	minCounted     = 200
	minCounterRate = 10 // changes per second
)

func findBusy(_ *history.Store, o *history.Record) (found []candidate) {
	for _, r := range runsUpTo(o, history.Progress, minFast) {
		c := describeFields(KindLoop, r)
		c.Variant = history.Progress.String()
		if c.Rate >= minCounterRate && countsWrites(o.SamplesOf(c.Path())) {
			c.Variant = VariantCounter
		}
		if c.isFast() {
			found = append(found, c)
		}
	}
	return found
}

// countsWrites reports whether each value is the previous one plus one.
func countsWrites(all history.Samples) bool {
	values := numbersIn(all)
	for i := range values {
		if values[i] != values[0]+i {
			return false
		}
	}
	return values != nil
}

// numbersIn returns the values of a field, or nil unless all of them are whole numbers.
func numbersIn(all history.Samples) (values []int) {
	for _, s := range all {
		n, err := strconv.Atoi(strings.Trim(s.Value, `"`))
		if err != nil {
			return nil
		}
		values = append(values, n)
	}
	return values
}

// isBrief reports whether there are too few changes to tell the series from one piece of work.
func isBrief(c *candidate) bool { return c.Count < minBusy }

// canBeProgress is true unless a counter has counted hundreds of its own writes.
func canBeProgress(c *candidate) bool { return c.Variant != VariantCounter || c.Count < minCounted }
