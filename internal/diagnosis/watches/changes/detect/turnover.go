package detect

import "github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"

// turnoverRule notes a steady series of creations in a family that does not grow, such as a recreate loop that is still
// too short. It skips the series of replaceRule, in which a program replaces an owner's dependents under new names. It
// warns only if the series runs against a deletion.
//
// It is set aside if:
//   - the creator also changes the owner's spec (followsOwner)
//   - a Job or a CronJob creates the objects (isBatch)
//   - the objects are Nodes, their dependents or Endpoints (isPerNode)
//   - most deleted Pods were evicted from cordoned Nodes (isDrain)
//   - the creator is no program, and at most one of the new objects is deleted again (isReplacedOnce)
//   - it is a note, and the series has missed two changes (isOverdue)
//
// It is only a note if:
//   - most deleted Pods were evicted, which evictRule judges (isEvicted)
//   - most objects are tasks (isWork)
//   - kubectl creates the objects (isByKubectl)
//   - the owner has spec.schedule (namesSchedule)
//   - a custom kind has a name such as TaskRun (namesTask)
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
