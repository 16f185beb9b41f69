package detect

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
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
