package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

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
