package detect

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

var replaceRule = rule{ofFamily: findReplacements}

// VariantReplaced says that a program keeps replacing the dependents of an owner.
const VariantReplaced = "replaced"

func findReplacements(s *history.Store, f *history.Family) []candidate {
	c, ok := steadyCreations(f)
	if !ok || grows(f, c.First) || !replacesDependents(f, &c) {
		return nil
	}
	c.Variant = VariantReplaced
	c.Unwatched = unwatchedOwner(s, f)
	replacesNewOnes := countShortLived(f, c.First) > 1
	if replacesNewOnes && surges(s.Find(f.Owner), c.First) >= history.MinRounds {
		c.Level = Warning
	}
	return []candidate{duringDeletion(s, c)}
}

// replacesDependents reports whether a program creates lasting objects under new names for an owner, and leaves the
// owner's spec alone.
func replacesDependents(f *history.Family, c *candidate) bool {
	dependents := c.Subject.IsGroup() && f.Owner.Name != "" && !f.Rewritten
	tasks := c.mostly(func(l *history.Life) bool { return l.RunsOnce })
	return history.IsProgram(c.Writers[0]) && dependents && !tasks
}

// surges returns how often an owner, which can be nil, has reported more replicas than it wants since a time. Both
// fields are those of the scale convention.
func surges(owner *history.Record, since time.Time) int {
	desired, err := strconv.Atoi(string(owner.Spec("replicas")))
	if err != nil {
		return 0
	}
	return owner.SamplesOf("status.replicas").Count(func(s history.Sample) bool {
		replicas, _ := strconv.Atoi(s.Value)
		return replicas > desired && !s.At.Before(since)
	})
}

// isOneRollout reports whether the replacements began with a change of the owner's spec, and are not endless.
func isOneRollout(c *candidate) bool { return c.family.Asked && c.Level == Note }
