package detect

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// loopRule finds an object that one writer changes five times in a row without progress: only timestamps, order,
// hashes, a copy of its resourceVersion or content that is not read differ.
var loopRule = rule{ofRecord: findLoops, keptAt: changes}

// VariantCertificate is a slow loop that issues a certificate again and again.
const VariantCertificate = "certificate"

const (
	minLoop = 5 // changes

	// A fast series has minFast changes, and minRate of them per second, with no gap above maxFastGap. It lasts for
	// minSpan, or has minBurst changes.
	minFast    = 10
	minRate    = 0.8
	minSpan    = 5 * time.Second
	minBurst   = 50
	maxFastGap = 5 * time.Second

	maxRepeatPace = 90 * time.Second // too fast for a rotation or a schedule
	minReadings   = 2                // new values among the timestamps of a measurement
)

func findLoops(_ *history.Store, o *history.Record) (found []candidate) {
	for _, r := range runsUpTo(o, history.Hidden, minLoop) {
		c := describeFields(KindLoop, r)
		renews := r.Mostly(func(change *history.Change) bool { return change.Certificate })
		if renews && !c.isFast() && c.rhythm.ComesEvery(maxRepeatPace) {
			c.Variant = VariantCertificate
		}
		found = append(found, c)
	}
	return found
}

// source is a writer and the subresource that it writes.
type source struct{ writer, subresource string }

func sourceOf(c *history.Change) source { return source{c.Writer, c.Subresource} }

// runsUpTo returns the series of at least n consecutive changes from one source that make no more progress than a
// pattern. The fast parts of a series come before the whole, so that slow changes cannot hide them.
func runsUpTo(o *history.Record, most history.Pattern, n int) (all []history.Run) {
	if len(o.Changes) < n {
		return nil
	}
	var seen []source
	for _, c := range o.Changes {
		if slices.Contains(seen, sourceOf(c)) {
			continue
		}
		seen = append(seen, sourceOf(c))
		for _, r := range runsOf(o.Changes, sourceOf(c), most) {
			parts := slices.DeleteFunc(r.Split(maxFastGap), func(part history.Run) bool { return len(part) == len(r) })
			all = append(append(all, parts...), r)
		}
	}
	return slices.DeleteFunc(all, func(r history.Run) bool { return len(r) < n })
}

func runsOf(all history.Run, s source, most history.Pattern) (runs []history.Run) {
	var r history.Run
	for _, c := range all {
		own := sourceOf(c) == s && len(c.Fields) > 0
		// A status is expected to follow a spec that someone else changes.
		newSpec := c.Spec && len(r) > 0 && history.IsStatus(r[0].Lead)
		switch {
		case own && c.Pattern <= most:
			r = append(r, c)
		case own, newSpec:
			runs = append(runs, r)
			r = nil
		}
	}
	return append(runs, r)
}

// isFast reports whether a series is too fast for polling, and too long for a controller that settles.
func (c *candidate) isFast() bool {
	lasts := c.rhythm.Span >= minSpan || len(c.run) >= minBurst
	unbroken := c.IsFast() && c.rhythm.Longest <= maxFastGap
	return unbroken && lasts && len(c.run) >= minFast
}

// isResponse reports whether Kubernetes' own controllers make the changes. They only respond to other changes, unless
// they write fast and without progress. An unknown writer is taken for one of them if the object has no others.
func isResponse(c *candidate) bool {
	if c.rule == &loopRule && c.isFast() {
		return false
	}
	writers := c.Writers
	if writers[0] == "" {
		writers = slices.Collect(maps.Keys(c.record.Writers))
	}
	return slices.ContainsFunc(writers, history.IsBuiltIn) && !slices.ContainsFunc(writers, history.IsProgram)
}

// isSampling reports whether the series is a short time in which a measurement stayed the same: its writer keeps
// writing new values between such changes.
func isSampling(c *candidate) bool {
	readings, idle := 0, false
	for _, change := range c.record.Changes {
		if sourceOf(change) != sourceOf(c.run[0]) {
			continue
		}
		if idle && change.Pattern > history.Hidden {
			readings++
		}
		idle = change.Lead == c.run[0].Lead
	}
	return readings >= minReadings && len(c.run) < minBurst
}

// canBePolling reports whether the series is slow. Polling does not explain a new order, a copy of a
// resourceVersion or a new certificate. A cycle needs twice as many changes, because values also repeat by chance.
func canBePolling(c *candidate) bool {
	switch c.Variant {
	case history.Order.String(), history.Version.String(), VariantCertificate:
		return !c.rhythm.ComesEvery(maxRepeatPace)
	case history.Cycle.String():
		return !c.isFast() || len(c.run) < 2*minFast
	}
	return !c.isFast()
}

// isUnread reports whether only the metadata is known, so the changes can be progress. A Secret rarely holds progress.
func isUnread(c *candidate) bool { return c.Variant == history.Hidden.String() && !c.Object.IsSecret() }

// namesImage reports whether the hash is probably the tag of a new image.
func namesImage(c *candidate) bool { return strings.HasSuffix(c.Path(), ".image") }
