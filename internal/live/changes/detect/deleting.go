package detect

import "github.com/informerscope/informerscope/internal/live/changes/history"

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
