package detect

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// replaceRule notes that a program replaces an owner's dependents under new names, in a steady series, while their
// family does not grow. It skips Jobs and Pods that run once. It warns of an endless rollout: two of the new objects
// are deleted again, and the owner reports more replicas than it wants three times. It also warns if the series runs
// against a deletion.
//
// It is set aside if:
//   - it is a note, and the family has started again for a new spec of the owner (isOneRollout)
//   - a Job or a CronJob creates the objects (isBatch)
//   - the objects are Nodes, their dependents or Endpoints (isPerNode)
//   - most deleted Pods were evicted from cordoned Nodes (isDrain)
//   - it is a note, and the series has missed two changes (isOverdue)
//
// It is only a note if:
//   - most deleted Pods were evicted, which evictRule judges (isEvicted)
//   - most objects are tasks (isWork)
//   - kubectl creates the objects (isByKubectl)
//   - the owner has spec.schedule (namesSchedule)
//   - a custom kind has a name such as TaskRun (namesTask)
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
	runOnce := c.mostly(func(l *history.Life) bool { return l.RunsOnce })
	return history.IsProgram(c.Writers[0]) && dependents && !runOnce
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
