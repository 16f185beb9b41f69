package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// growthRule notes a population that grows in a steady series of creations. That shows a leak before it is large enough
// for pileRule. It warns if most of the objects are Jobs with a container that cannot start. Those need no rhythm, only
// 30 seconds.
//
// It is set aside if:
//   - a Job or a CronJob creates the objects, unless most are failed Pods or unfinished Jobs (isBatch)
//   - the objects are Nodes, their dependents, a DaemonSet's Pods or Endpoints (isPerNode)
//   - most deleted Pods were evicted from cordoned Nodes (isDrain)
//   - a built-in workload asks for that many (isWanted)
//   - it is a note, and the series has missed two changes (isOverdue)
//
// It is only a note if:
//   - the objects are the Pods of a built-in workload whose replicas are unknown (canBeScaleUp)
var growthRule = rule{ofFamily: findGrowth}

func findGrowth(s *history.Store, f *history.Family) []candidate {
	creations, isSteady := steadyCreations(f)
	if !grows(f, creations.First) {
		return nil
	}
	cannotStart := creations.mostly(func(l *history.Life) bool { return l.CannotStart })
	isBlocked := cannotStart && !f.Succession && creations.rhythm.Span >= minSteadySpan
	if !isSteady && !isBlocked {
		return nil
	}
	c := describePile(s, f, creations.run)
	c.Count = f.Growth
	if !isBlocked {
		c.Level = Note
	}
	return []candidate{c}
}

// grows reports whether a family keeps most of the objects that it has got since a time.
func grows(f *history.Family, since time.Time) bool {
	mostStay := f.Growth > countShortLived(f, since)
	stillRises := f.SincePeak < minLevelled || countPassedOver(f) >= history.MinRounds
	return f.Growth >= history.MinRounds && mostStay && stillRises
}
