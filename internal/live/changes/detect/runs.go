package detect

import (
	"slices"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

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
