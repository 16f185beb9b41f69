package detect

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// recreateRule warns of a succession with four short lives, one every three minutes or faster. A replacement is an
// object that is created within a minute of a deletion. It has a short life if it is deleted within two minutes, and
// replaced in turn. The first deletion of each member does not count, so that a drain or a rolling restart is no loop.
// If the series runs against a deletion, the warning is about the deleted owner.
//
// It is set aside if:
//   - a Job or a CronJob creates the objects (isBatch)
//   - most are Pods that ran to completion (hasCompleted)
//   - most deleted Pods were evicted from cordoned Nodes (isDrain)
//
// It is only a note if:
//   - the names differ, and the owner's kind is not watched (isUnwatched)
//   - most deleted Pods were evicted, which evictRule judges (isEvicted)
//   - they are Jobs that have different names, come from kubectl or are over 25 seconds apart (isRerun)
//   - kubectl creates the objects, over ten seconds apart (isByHand)
//   - most are custom resources that reach the phase Succeeded or Completed (namesCompletion)
var recreateRule = rule{ofFamily: findRecreations, keptAt: changes}

// The variants of the recreate rule.
const (
	VariantName   = "name"
	VariantPrefix = "prefix"
)

// CauseFinished says that a Job finishes before it is deleted.
const CauseFinished = "finished"

const (
	minRecreations = 5 // the first replacement, and one for each short life
	maxLifetime    = 2 * time.Minute
)

func findRecreations(s *history.Store, f *history.Family) []candidate {
	r := recreations(f.Changes)
	if !f.Succession || len(r) < minRecreations {
		return nil
	}
	c := describeFamily(KindRecreate, VariantName, f, r)
	if !c.rhythm.ComesEvery(maxLifetime + time.Minute) {
		return nil
	}
	c.Example = f.Changes[:slices.Index(f.Changes, r.Last())+1].Example("")
	if c.Subject.IsGroup() { // the owner may have been scaled
		c.Variant = VariantPrefix
		c.Unwatched = unwatchedOwner(s, f)
	}
	if c.Object.IsJob() && c.mostly(func(l *history.Life) bool { return l.Succeeded || l.Failed }) {
		c.Cause = CauseFinished
	}
	return []candidate{duringDeletion(s, c)}
}

// recreations returns the creations that follow a short life, and the one that began the first such life.
func recreations(all history.Run) (r history.Run) {
	vacant := false
	for _, c := range all {
		if c.Op == history.Deleted {
			shortLived := c.Life.Replacement && c.At.Sub(c.Life.Born) <= maxLifetime
			vacant = vacant || shortLived
			continue
		}
		if vacant && c.Life.Replacement {
			r = append(r, c)
		} else if len(r) <= 1 {
			r = history.Run{c}
		}
		vacant = false
	}
	return r
}

func succeeded(l *history.Life) bool { return l.Succeeded }

// hasCompleted reports whether the objects are Pods that ran to completion.
func hasCompleted(c *candidate) bool { return c.Object.IsPod() && c.mostly(succeeded) }

// namesCompletion reports whether custom resources reach a phase such as Completed.
func namesCompletion(c *candidate) bool { return !c.Object.IsJob() && c.mostly(succeeded) }

// isRerun reports whether the objects are Jobs that can each be asked for: they have different names, come from
// kubectl, or are slow enough to be the hook of one release each.
func isRerun(c *candidate) bool {
	requested := c.Subject.IsGroup() || isByKubectl(c) || !c.rhythm.ComesEvery(maxFlapPace)
	return c.Object.IsJob() && requested
}
