package detect

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// steadyCreations returns a note about the creations in a family, and whether they are a steady series.
func steadyCreations(f *history.Family) (candidate, bool) {
	creations := f.Changes.With(history.Created)
	if creations == nil {
		return candidate{}, false
	}
	c := describeFamily(KindRecreate, VariantSteady, f, creations)
	c.Level = Note
	c.Example = nil
	return c, isRightFamily(f, &c) && isSteady(c.rhythm)
}

// isRightFamily chooses one of an object's two families, so that its creation is reported once. A fixed name that
// returns is reported in its succession. Objects with different names are reported in their population.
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

// VariantDeleting says that a program recreates the dependents of an owner that is being deleted.
const VariantDeleting = "deleting"

// duringDeletion returns a warning about an owner if a program made the creations while that owner was being
// deleted, for at least their second half. The highest such owner counts. Otherwise it returns the candidate.
func duringDeletion(s *history.Store, c candidate) candidate {
	if !history.IsProgram(c.Writers[0]) {
		return c
	}
	middle := c.First.Add(c.Last.Sub(c.First) / 2)
	for _, owner := range s.Owners(c.Object) {
		for _, namespace := range []string{owner.Namespace, ""} { // the owner can be cluster-scoped
			owner.Namespace = namespace
			if d, waits := s.Deleting[owner]; waits && !d.Due.After(middle) {
				c.Variant = VariantDeleting
				c.Level = Warning
				c.Owner = owner
				c.Paths = d.Finalizers
				c.Unwatched = nil
			}
		}
	}
	return c
}
