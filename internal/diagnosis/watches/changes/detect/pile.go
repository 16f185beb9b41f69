package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// pileRule warns of a population that gets eight more objects over at least 30 seconds, with a new one every five
// minutes or faster. It must reach a new peak in five separate seconds, so that one batch is no pile.
//
// It is set aside if:
//   - a Job or a CronJob creates the objects, unless most are failed Pods or unfinished Jobs (isBatch)
//   - the objects are Nodes, their dependents, a DaemonSet's Pods or Endpoints (isPerNode)
//   - the last three creations brought no new peak, and fewer than eight objects far outlive the deleted ones (isBounded)
//   - a built-in workload asks for that many (isWanted)
//
// It is only a note if:
//   - the owner's kind is not watched (isUnwatched)
//   - the objects are the Pods of a built-in workload whose replicas are unknown (canBeScaleUp)
//   - on average, an object comes less often than every 90 seconds, or every 15 without an owner (isSlowPile)
//   - most objects are tasks, or they are Pods, Jobs, Namespaces, volumes or CSRs without an owner (isWork)
//   - the objects have no owner, and each serves a Pod (isUsed)
//   - most objects get an owner after their creation (isAdopted)
//   - several programs create the objects (hasSeveralCreators)
//   - kubectl creates the objects (isByKubectl)
//   - fields such as replicas or poolSize in the owner's spec add up to that many (namesAmount)
//   - the owner has spec.schedule (namesSchedule)
//   - a custom kind has a name such as TaskRun (namesTask)
//   - the names do not look generated (hasFixedNames)
var pileRule = rule{ofFamily: findPiles, keptAt: whole}

// The variants of the pile rule.
const (
	VariantOwned     = "owned"
	VariantOwnerless = "ownerless"
	VariantCollision = "collision" // the owner's CollisionPath grows too
	VariantRewritten = "rewritten" // the creator also changes the owner's spec
)

// CollisionPath counts how often a workload's controller found its latest revision changed by someone else.
const CollisionPath = "status.collisionCount"

const (
	minPile          = 8
	minRises         = 5 // a scale-up can arrive before its cause
	minPileSpan      = 30 * time.Second
	maxPilePace      = 5 * time.Minute
	maxOwnerlessPace = 15 * time.Second
	minLevelled      = 3 // creations without a new peak that show a bounded history
)

func findPiles(s *history.Store, f *history.Family) []candidate {
	grew := f.Peak >= minPile && f.Rises >= minRises
	creations := f.Changes.With(history.Created)
	if f.Succession || !grew || creations == nil {
		return nil
	}
	c := describePile(s, f, creations)
	if c.Last.Sub(c.First) < minPileSpan || !c.rhythm.ComesEvery(maxPilePace) {
		return nil
	}
	return []candidate{c}
}

func describePile(s *history.Store, f *history.Family, creations history.Run) candidate {
	c := describeFamily(KindPile, VariantOwned, f, creations)
	c.Count = f.Peak
	c.First = f.Since
	c.Unwatched = unwatchedOwner(s, f)
	switch owner := s.Find(f.Owner); {
	case f.Owner.Name == "":
		c.Variant = VariantOwnerless
	case owner != nil && len(owner.SamplesOf(CollisionPath)) > 1:
		c.Variant = VariantCollision
	case f.Rewritten:
		c.Variant = VariantRewritten
	}
	return c
}

// isBounded reports whether deletions keep up with the creations.
func isBounded(c *candidate) bool {
	return c.family.SincePeak >= minLevelled && countPassedOver(c.family) < minPile
}

// countPassedOver returns how many of a family's objects are over twice as old as any deleted one became. A bounded
// history deletes its oldest objects, but a cleanup that misses some cases leaves them behind.
func countPassedOver(f *history.Family) int {
	var longest time.Duration
	deleted := map[*history.Life]bool{}
	for _, c := range f.Changes.With(history.Deleted) {
		deleted[c.Life] = true
		longest = max(longest, c.At.Sub(c.Life.Born))
	}
	return len(f.Changes.Where(func(c *history.Change) bool {
		age := f.Changes.Last().At.Sub(c.Life.Born)
		return !deleted[c.Life] && age/2 > longest
	}))
}

// namesAmount reports whether the owner's spec seems to ask for at least as many objects, now or when they were created.
func namesAmount(c *candidate) bool {
	if c.Owner.Group == "apps" { // isWanted knows what its fields mean
		return false
	}
	return c.Count <= max(c.family.Demand.Amount, history.DemandOf(c.store.Find(c.Owner)).Amount)
}

// isSlowPile reports whether the objects come slowly enough for a schedule, or without an owner for a pipeline.
func isSlowPile(c *candidate) bool {
	limit := maxRepeatPace
	if c.Variant == VariantOwnerless {
		limit = maxOwnerlessPace
	}
	return c.Rate*limit.Seconds() < 1
}

// isUsed reports whether objects without an owner each serve a Pod, as the claim of a build does. That is assumed for
// claims if Pods are not watched.
func isUsed(c *candidate) bool {
	unknown := c.Object.IsClaim() && !c.store.IsWatched(history.Ref{Kind: "Pod"})
	used := c.mostly(func(l *history.Life) bool { return l.Used })
	return c.Variant == VariantOwnerless && (used || unknown)
}

func isAdopted(c *candidate) bool { return c.mostly(func(l *history.Life) bool { return l.Adopted }) }

func hasSeveralCreators(c *candidate) bool { return len(c.Writers) > 1 }

// hasFixedNames reports whether the names do not look generated, so the objects can be different things.
func hasFixedNames(c *candidate) bool { return usualPrefix(c.run) == "" }
