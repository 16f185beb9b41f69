package class

import (
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// This file takes the plan of "serve --plan", which only the presenter gets.

// readPlan takes the server's plan. An earlier version of it stays in use until usePlan, so that a presenter first
// returns to the stored place, and then moves with that stop if the file was reordered while the server was down.
func (mb *Member) readPlan(text string) {
	mb.sentPlan, mb.planProblem = plan.Decode(text), ""
	if mb.sentPlan == nil { // the server is of a later release than this page
		mb.Say(tell.Message("class.fault"), true)
		return
	}
	if own := mb.Course.OwnPlan(); own == nil || own.File != mb.sentPlan.File {
		mb.usePlan()
	}
}

func (mb *Member) usePlan() {
	if mb.sentPlan != nil && mb.sentPlan != mb.Course.OwnPlan() {
		mb.Course.TakePlan(mb.sentPlan)
	}
}

// serverPlan returns the name of the file that the server has sent, or "".
func (mb *Member) serverPlan() string {
	if mb.sentPlan == nil {
		return ""
	}
	return mb.sentPlan.File
}

// beginPlan opens the first stop of the server's plan.
func (mb *Member) beginPlan() {
	if mb.sentPlan != nil {
		mb.usePlan()
		mb.Course.OpenNow(course.Place{Plan: mb.sentPlan, ID: route.OwnPlan, N: 1}.Hash())
	}
}

// tellPlanProblem passes a broken save on to the teacher's own screens. The presenter's may be on the projector, so it
// shows no notice.
func (mb *Member) tellPlanProblem() {
	if problem := mb.Model.View.PlanProblem; problem != mb.planProblem {
		mb.planProblem = problem
		mb.Course.SetPlanProblem(problem)
	}
}
