package detect

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// turnoverRule finds a population with a steady series of creations that is too short or too slow for another
// rule. That is a note, except for an endless rollout: a program replaces the new dependents of an owner, whose
// status keeps reporting more replicas than its spec asks for.
var turnoverRule = rule{ofFamily: findTurnover}

// VariantReplaced says that a program keeps replacing the dependents of an owner.
const VariantReplaced = "replaced"

func findTurnover(s *history.Store, f *history.Family) []candidate {
	creations := f.Changes.With(history.Created)
	if creations == nil {
		return nil
	}
	c := describeFamily(KindRecreate, VariantSteady, f, creations)
	if !isRightFamily(f, &c) || !isSteady(c.rhythm) {
		return nil
	}
	c.Level = Note
	c.Example = nil
	shortLived := countShortLived(f, c.First)
	byProgram := history.IsProgram(c.Writers[0])
	dependents := c.Subject.IsGroup() && f.Owner.Name != "" && !f.Rewritten
	switch {
	case f.Growth >= history.MinRounds && f.Growth > shortLived && f.SincePeak < minLevelled:
		c = describePile(s, f, creations)
		c.Level = Note
		c.Count = f.Growth
		return []candidate{c}
	case byProgram && dependents && !c.mostly(func(l *history.Life) bool { return l.RunsOnce }):
		c.Variant = VariantReplaced
		c.Unwatched = unwatchedOwner(s, f)
		if shortLived > 1 && surges(s.Find(f.Owner), c.First) >= history.MinRounds {
			c.Level = Warning
		}
	}
	return []candidate{duringDeletion(s, c)}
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

// isRightFamily reports whether a family is the one in which its creations are examined. That is the succession of
// a fixed name that returns, and otherwise the population.
func isRightFamily(f *history.Family, c *candidate) bool {
	if f.Succession {
		return !c.Subject.IsGroup()
	}
	returning := c.mostly(func(l *history.Life) bool {
		hasOwnSuccession := f.Owner.Name == "" || !strings.Contains(l.Name, "-")
		return hasOwnSuccession && l.Replacement
	})
	return c.Subject.IsGroup() && !returning
}

// countShortLived returns how many objects were created and deleted since a time.
func countShortLived(f *history.Family, since time.Time) int {
	return len(f.Changes.With(history.Deleted).Where(func(c *history.Change) bool { return !c.Life.Born.Before(since) }))
}

// isReplacedOnce reports whether Kubernetes only replaces objects that were there before.
func isReplacedOnce(c *candidate) bool {
	return c.Kind == KindRecreate && !history.IsProgram(c.Writers[0]) && countShortLived(c.family, c.First) < 2
}

// followsOwner reports whether dependents are replaced after changes of the owner's spec, and not without end.
func followsOwner(c *candidate) bool {
	asked := c.family.Rewritten || c.family.Asked && c.Variant == VariantReplaced
	return asked && c.Kind == KindRecreate && c.Level == Note
}
