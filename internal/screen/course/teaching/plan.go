package teaching

import (
	"slices"

	"github.com/informerscope/informerscope/scenarios"
)

// Stops returns the stops of the plan with that id. Without such a plan, it returns the lesson as the only stop,
// or nil if there is no such lesson either.
func Stops(planID, lessonID string) []scenarios.Stop {
	if plan := scenarios.PathNamed(planID); plan != nil {
		return plan.Stops
	}
	if l := scenarios.Find(lessonID); l != nil {
		return []scenarios.Stop{{Lesson: l, Span: scenarios.Span{Minutes: l.Minutes()}}}
	}
	return nil
}

// StopIndex returns the position in a plan of an exercise, or else of a lesson on any of its queues, or -1.
func StopIndex(plan *scenarios.Path, l *scenarios.Lesson, x *scenarios.Exercise) int {
	return slices.IndexFunc(plan.Stops, func(s scenarios.Stop) bool {
		if x != nil || s.Exercise != nil {
			return s.Exercise == x
		}
		return l != nil && s.Lesson == l.On(l.Queues[0])
	})
}
