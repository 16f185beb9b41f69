package lesson

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// Turns lets the user act within a lesson, with an action of "Your turn" or with calls.
type Turns struct {
	*stage.Stage
	offer offer
}

// TakeTurn shows the result of one of the actions that Turn returns.
type TakeTurn struct{ ID string }

// Update handles an action or a call, and reports whether msg is one.
func (tn *Turns) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case calls.Call:
		if tn.takesCalls() && tn.PressCall(m.Commands) {
			tn.Hash.Line = ""
			tn.PlayTurn()
		}
	case calls.Undo:
		tn.UndoCall()
	case TakeTurn:
		if tn.begin(m.ID) {
			tn.PlayTurn()
		}
	case stage.OpenDetour:
		tn.begin(m.Turn)
	case calls.Leave:
		tn.LeaveCalls()
	default:
		return false
	}
	return true
}

// turnCaption names the action while it plays, and then describes its result.
func (tn *Turns) turnCaption() string {
	if tn.IsPressed() {
		return tn.CallsFigure().Caption(tn.Teller(), tn.Here())
	}
	if tn.Motion.Long {
		return "**" + tn.Detour.Action.LabelIn(tn.Lang()) + "…**"
	}
	return tn.Detour.Action.CaptionIn(tn.Lang())
}

// actions returns all actions of the open lesson.
func (tn *Turns) actions() []corepath.Action {
	isLesson := tn.Has().Guided && tn.Head() != nil
	if !isLesson || tn.Hash.File || tn.Comparison.Names() != nil {
		return nil
	}
	return corepath.Actions(tn.Head().Lesson)
}

// Turn returns the actions that the reader can take now, and the next step that offers some, or 0.
func (tn *Turns) Turn() (now []corepath.Action, later int) {
	for _, a := range tn.actions() {
		switch at := a.Step(); {
		case at == tn.LessonStep():
			now = append(now, a)
		case at > tn.LessonStep() && later == 0:
			later = at
		}
	}
	return now, later
}

// begin moves to the result of an action, or says that the lesson has no such action.
func (tn *Turns) begin(id string) bool {
	tn.EndTurn()
	if step, presses, areCalls := strings.Cut(id, ":"); areCalls {
		return tn.replayCalls(step, presses)
	}
	all := tn.actions()
	i := slices.IndexFunc(all, func(a corepath.Action) bool { return a.ID == id })
	if i < 0 {
		var known []string
		for _, a := range all {
			known = append(known, a.ID)
		}
		tn.ReportLink([]tell.Problem{{Key: "link.other", Name: "turn", Value: route.Short(id), Want: tell.OrDash(strings.Join(known, ", "))}})
		return false
	}
	action := all[i]
	lesson := tn.Head()
	branch, err := action.Branch(tn.T("turn.title"))
	var head *stage.Playhead
	if err == nil {
		head, err = stage.NewLesson(branch, lesson.Engine, action.Step()+1)
	}
	if err != nil {
		tn.Say(screen.Refusal(err), true)
		return false
	}
	tn.Stop()
	lesson.Playing = false
	tn.Ask.Open = false
	lesson.Seek(action.Step())
	head.Lesson = lesson.Lesson
	head.Speed = lesson.Speed
	tn.SetHead(head)
	tn.Hash.Turn = id
	tn.Detour = stage.Detour{Action: action, Lesson: lesson}
	return true
}
