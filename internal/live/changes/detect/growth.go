package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// growthRule notes a population that is too small or too slow for pileRule. Its creations are a steady series, it has
// grown by three, most new objects stay, and one of the last three creations brought a new peak. It never warns.
//
// It is set aside if:
//   - a Job or a CronJob creates the objects, unless most are failed Pods or unfinished Jobs (isBatch)
//   - the objects are Nodes, their dependents, a DaemonSet's Pods or Endpoints (isPerNode)
//   - most deleted Pods were evicted from cordoned Nodes (isDrain)
//   - a built-in workload asks for that many (isWanted)
//   - the series has missed two changes (isOverdue)
var growthRule = rule{ofFamily: findGrowth}

func findGrowth(s *history.Store, f *history.Family) []candidate {
	steady, ok := steadyCreations(f)
	if !ok || !grows(f, steady.First) {
		return nil
	}
	c := describePile(s, f, steady.run)
	c.Level = Note
	c.Count = f.Growth
	return []candidate{c}
}

// grows reports whether a family keeps most of the objects that it has got since a time.
func grows(f *history.Family, since time.Time) bool {
	mostStay := f.Growth > countShortLived(f, since)
	stillRises := f.SincePeak < minLevelled
	return f.Growth >= history.MinRounds && mostStay && stillRises
}
