package course

import "github.com/informerscope/informerscope/scenarios"

// player.Player has released these methods, which know only the built-in plans.

// PlanStop returns the built-in plan that the screen is part of, or nil, and the screen's number in it.
func (co *Course) PlanStop() (plan *scenarios.Path, n int) {
	at := co.PlanPlace()
	if plan = scenarios.PathNamed(at.ID); plan == nil {
		return nil, 0
	}
	return plan, at.N
}

// Taught returns the lessons and exercises that the page for teachers shows: those of a built-in plan, or a single lesson.
func (co *Course) Taught() []scenarios.Stop {
	if co.Hash.Page != teachPage {
		return nil
	}
	if plan := scenarios.PathNamed(co.Hash.Of); plan != nil {
		return plan.Stops
	}
	if l := scenarios.Find(co.Hash.Lesson); l != nil {
		return []scenarios.Stop{{Lesson: l, Span: scenarios.Span{Minutes: l.Minutes()}}}
	}
	return nil
}
