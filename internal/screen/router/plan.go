package router

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// planKey returns the message for a remote's key that leaves the open stop of a plan, or nil.
func (r *Router) planKey(k screen.Key, name string) screen.Msg {
	isForward, isBack := name == "PageDown" || name == "ArrowRight", name == "PageUp" || name == "ArrowLeft"
	if !isForward && !isBack || k.Shift {
		return nil
	}
	if r.Hash.Embed || r.Class.IsAttendee() || r.Course.PlanPlace().Plan == nil {
		return nil
	}
	link := ""
	switch pace := r.Course.Pace(); {
	case isForward && pace.IsOver:
		link, _ = r.Course.Onward()
	case isBack && pace.Step <= 0 && !pace.CanGoBack:
		link = r.Course.Backward()
	}
	switch {
	case link == "":
		return nil
	case k.Repeat: // a key that is held down would rush through the stops that have one step
		return screen.Nothing{}
	}
	return follow{link}
}

type follow struct{ link string }

func (m follow) do(r *Router) { r.Follow(m.link) }

// maxShownProblems limits the mistakes of a plan in a notice. The page for teachers has all.
const maxShownProblems = 3

// choosePlan reads a plan that was dropped on the app. During its class, it is a new version of that plan.
func (r *Router) choosePlan(m files.PlanChosen) {
	r.Say(nil, false)
	p, err := plan.Read(plan.Source{Name: m.Name, Text: m.Text, Lang: r.Lang()})
	if err != nil {
		r.Course.SetPlanProblem(err.Error())
		lines := strings.Split(err.Error(), "\n")
		for i, line := range lines {
			lines[i] = text.Visible(line)
		}
		// On a projector, the class would read the mistakes, and they can quote the answers.
		notice := tell.Verbatim(strings.Join(lines[:min(len(lines), maxShownProblems)], " · "))
		if r.InRoom() {
			notice = tell.Message("plan.refused")
		}
		r.Say(notice, true)
		return
	}
	at := r.Course.PlanPlace()
	isNewVersion := at.ID == route.OwnPlan && at.Plan.File == p.File
	if !isNewVersion {
		r.Hash.Stop = 0
	}
	r.Course.TakePlan(p)
	switch first := (course.Place{Plan: p, ID: route.OwnPlan, N: 1}); {
	case isNewVersion:
	case r.InRoom(): // the notes are not for the projector
		r.Follow(r.Href(first.Hash()))
	default:
		r.Follow(r.Href(route.Hash{Page: "teach", Of: route.OwnPlan}))
	}
}
