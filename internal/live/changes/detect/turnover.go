package detect

import "github.com/informerscope/informerscope/internal/live/changes/history"

// turnoverRule finds a population with a steady series of creations that is too short or too slow for another
// rule. That is a note, except for an endless rollout: a program replaces the new dependents of an owner, whose
// status keeps reporting more replicas than its spec asks for.
var turnoverRule = rule{ofFamily: findTurnover}

func findTurnover(s *history.Store, f *history.Family) []candidate {
	c, ok := steadyCreations(f)
	if !ok || grows(f, c.First) || replacesDependents(f, &c) {
		return nil
	}
	return []candidate{duringDeletion(s, c)}
}

// isReplacedOnce reports whether Kubernetes only replaces objects that were there before.
func isReplacedOnce(c *candidate) bool {
	return !history.IsProgram(c.Writers[0]) && countShortLived(c.family, c.First) < 2
}

// followsOwner reports whether the creator also changes the spec of the owner, which is not being deleted.
func followsOwner(c *candidate) bool { return c.family.Rewritten && c.Variant != VariantDeleting }
