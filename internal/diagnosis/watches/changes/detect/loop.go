package detect

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// loopRule warns of an object that one writer keeps changing without progress: only timestamps, order, hashes, a copy
// of its resourceVersion or content that is not read differ. It examines each series of five such changes in a row.
//
// It is set aside if:
//   - Kubernetes' own controllers make the changes, and the series is not fast (isResponse)
//   - it has fewer than 50 changes, and the writer also keeps reporting new values (isSampling)
//
// It is only a note if:
//   - it is not fast; for a new order, resourceVersion or certificate, slower than every 90 seconds (canBePolling)
//   - only the metadata of an object other than a Secret is known (isUnread)
//   - kubectl makes the changes, over ten seconds apart (isByHand)
//   - the field is named image (namesImage)
var loopRule = rule{ofRecord: findLoops, keptAt: changes}

// VariantCertificate is a slow loop that issues a certificate again and again.
const VariantCertificate = "certificate"

const (
	minLoop     = 5 // changes
	minReadings = 2 // new values among the timestamps of a measurement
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
		idle = change.Lead == c.run[0].Lead && change.Pattern <= history.Hidden
	}
	return readings >= minReadings && len(c.run) < minBurst
}

// isUnread reports whether only the metadata is known, so the changes can be progress. A Secret rarely holds progress.
func isUnread(c *candidate) bool { return c.Variant == history.Hidden.String() && !c.Object.IsSecret() }

// namesImage reports whether the hash is probably the tag of a new image.
func namesImage(c *candidate) bool { return strings.HasSuffix(c.Path(), ".image") }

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

// runsOf cuts the changes of a source wherever it makes more progress than a pattern. Other sources' changes are
// skipped, except that a new spec ends a run in the status.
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
