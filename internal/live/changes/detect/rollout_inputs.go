package detect

import (
	"regexp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// input is an object that a workload depends on.
type input struct {
	*history.Record
	writes history.Run // that can affect the workload
	// blindUntil is the time before which the changes of a used object were dropped.
	blindUntil time.Time
}

func inputsOf(s *history.Store, o *history.Record) (all []input) {
	if o.Rollouts == nil {
		return nil
	}
	for _, u := range o.Uses {
		if used := s.Find(u.Target); used != nil {
			all = append(all, input{used, used.Changes, used.KnownSince()})
		}
	}
	if owner := s.Find(o.Owner); owner != nil {
		all = append(all, input{Record: owner, writes: owner.Changes.Where(func(c *history.Change) bool { return c.Spec })})
	}
	return all
}

// isExplained reports whether an input really changed between two rollouts, or may have.
func isExplained(previous, at time.Time, inputs []input) bool {
	isReal := func(c *history.Change) bool { return c.Pattern == history.Progress || c.Op == history.FirstSeen }
	return slices.ContainsFunc(inputs, func(in input) bool {
		between := in.writes.Between(previous.Add(history.MaxSkew), at.Add(history.MaxSkew))
		return in.blindUntil.After(at) || slices.ContainsFunc(between, isReal)
	})
}

var numbers = regexp.MustCompile(`\d+`)

// copiesVersion reports whether a value contains a resourceVersion of an input.
func copiesVersion(value string, inputs []input) bool {
	copied := numbers.FindAllString(value, -1)
	isCopied := func(c *history.Change) bool { return len(c.To) >= history.MinVersion && slices.Contains(copied, c.To) }
	return slices.ContainsFunc(inputs, func(in input) bool { return slices.ContainsFunc(in.Changes, isCopied) })
}

// rewrites returns the changes of the first input that changed about as often as a workload was rolled out, or nil.
func rewrites(s *history.Store, o *history.Record, c *candidate) history.Run {
	for _, in := range inputsOf(s, o) {
		writes := in.writes.Between(c.First.Add(-c.rhythm.Pace/2), c.Last.Add(history.MaxSkew))
		if 4*len(writes) >= 3*len(c.run) {
			return writes
		}
	}
	return nil
}
