package detect

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// rolloutRule warns of a workload with three needless rollouts in a row: its Pod template gets a new order, hash,
// timestamp or resourceVersion, or returns to an earlier state. Two are enough for a new order.
//
// A needed rollout ends the series. A rollout is needed if an input has made progress since the previous one, or was
// first seen. The inputs are the owner's spec and the ConfigMaps and Secrets that the template uses. A Secret's values
// are not read, so a new value is no progress. kubectl rollout restart is needed too, unless it comes within ten
// seconds.
//
// The rollouts must come every 90 seconds or faster. The limit is two hours for a new order or resourceVersion. If a
// person or a pipeline can be deploying them, it is 35 seconds, or 25 for a return to an earlier state. If an input
// changes about as often as the template, the limit depends on how that input changes and who writes it.
//
// It is only a note if:
//   - a ConfigMap that could explain the rollouts is not watched (isUnwatched)
//   - the rollouts are slower than the limit above (isSlowRollout)
var rolloutRule = rule{ofRecord: findRollouts, keptAt: whole, readsOthers: true}

const (
	minReorders   = 2
	maxRolloutGap = 2 * time.Hour
	maxDeployPace = 35 * time.Second // too fast for a pipeline that deploys real changes
)

func findRollouts(s *history.Store, o *history.Record) (found []candidate) {
	for _, r := range needlessRollouts(s, o) {
		reorders := r.Where(func(c *history.Change) bool { return c.Pattern == history.Order })
		if len(r) >= history.MinRounds || len(reorders) >= minReorders {
			found = append(found, describeRollouts(s, o, r))
		}
	}
	return found
}

// needlessRollouts returns the series between the rollouts that were needed.
func needlessRollouts(s *history.Store, o *history.Record) (all []history.Run) {
	var series history.Run
	inputs := inputsOf(s, o)
	for i, c := range o.Rollouts {
		previous := previousRollout(o, i)
		if c.OnlyNumbers && copiesVersion(c.Fields[0].New, inputs) {
			copied := *c
			copied.Pattern = history.Version
			c = &copied
		}
		isRestart := history.IsKubectl(c.Writer) && strings.HasSuffix(c.Lead, "restartedAt]")
		requested := isRestart && c.At.Sub(previous) > maxScripted
		if c.Pattern == history.Progress || requested || isExplained(previous, c.At, inputs) {
			all = append(all, series.Split(maxRolloutGap)...)
			series = nil
		} else {
			series = append(series, c)
		}
	}
	return append(all, series.Split(maxRolloutGap)...)
}

// previousRollout returns the time since which a workload had the template that a rollout replaced.
func previousRollout(o *history.Record, i int) time.Time {
	switch {
	case i > 0:
		return o.Rollouts[i-1].At
	case o.Rollouts[0].At.Before(o.Since): // the events had a gap
		return time.Time{}
	}
	return o.Since
}

func describeRollouts(s *history.Store, o *history.Record, r history.Run) candidate {
	c := describeFields(KindRollout, r)
	c.Paths = c.Paths[:1]
	if c.Variant == history.Order.String() || rewrites(s, o, &c) != nil {
		return c
	}
	for _, u := range o.Uses {
		if !s.IsWatched(u.Target) && len(c.Unwatched) < history.MaxNamed {
			c.Unwatched = append(c.Unwatched, u.Target)
		}
	}
	return c
}

// isSlowRollout reports whether the rollouts are rare enough to stand for changes that a watch does not see. A new
// order or resourceVersion is never intended. A person or a pipeline can deploy more often than anything rotates.
func isSlowRollout(c *candidate) bool {
	origin := rewrites(c.store, c.record, c)
	if origin == nil {
		origin = c.run
	}
	_, pattern := origin.Lead()
	writers := origin.Writers()
	oneWriter := len(writers) == 1 && slices.Equal(writers, c.Writers)
	deployed := slices.ContainsFunc(writers, history.IsKubectl) || oneWriter && c.record.Owner.Name == ""
	limit := maxRepeatPace
	switch {
	case pattern == history.Order || pattern == history.Version:
		limit = maxRolloutGap
	case deployed && pattern == history.Cycle:
		limit = maxFlapPace
	case deployed:
		limit = maxDeployPace
	}
	return !c.rhythm.ComesEvery(limit)
}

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
