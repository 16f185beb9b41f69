package class

import (
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file takes the plan of "serve --plan", which only the presenter gets.

func (mb *Member) takePlan(text string) {
	p := plan.Decode(text)
	if p == nil { // the server is of a later release than this page
		mb.Say(tell.Message("class.fault"), true)
		return
	}
	mb.hasSentPlan, mb.planProblem = true, ""
	mb.Course.TakePlan(p)
}

// serverPlan returns the name of the file that the server has sent, or "".
func (mb *Member) serverPlan() string {
	if !mb.hasSentPlan {
		return ""
	}
	return mb.Course.OwnPlan().File
}

// beginPlan opens the first stop of the server's plan.
func (mb *Member) beginPlan() {
	if mb.hasSentPlan {
		mb.Course.OpenNow(course.Place{Plan: mb.Course.OwnPlan(), ID: route.OwnPlan, N: 1}.Hash())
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
