package lesson

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// The user's calls form a turn. The playhead plays their branch, and Hash.Turn holds the lesson's step, a colon,
// and a line of commands for each press.

// offer caches the result of OfferedCalls.
type offer struct {
	key   offerKey
	calls []calls.Call
}

type offerKey struct {
	run        *scenarios.Run
	step       int
	view, lang string
}

// IsPlayable reports whether the page is a lesson that takes calls, at this step or at another.
func (tn *Turns) IsPlayable() bool {
	f := tn.Hash.Frame
	isLesson := tn.Has().Guided && tn.Head() != nil && tn.Comparison.Names() == nil
	isAllowed := f.HasAllControls() && !f.ReadOnly && !tn.Exporting
	return isLesson && isAllowed && calls.Playable(tn.LessonHead().Run)
}

// takesCalls reports whether the reader can make a call now. Before a question, a call could show the answer.
func (tn *Turns) takesCalls() bool {
	if !tn.IsPlayable() {
		return false
	}
	if tn.InTurn() {
		return tn.IsPressed() && len(tn.Detour.Before) < calls.MaxPresses
	}
	return !tn.questionIsDue() && !tn.QuestionOpen()
}

// questionIsDue reports whether the user must be asked a question before the next step.
func (tn *Turns) questionIsDue() bool {
	skipsQuestions := tn.Hash.Predict == "0" || tn.Layout() == "embed" && !tn.AsksInFrame()
	return tn.Gate() != nil && !skipsQuestions && tn.Ask.Answered[tn.Head().Step+1] == 0
}

// hasCallRow reports whether the page has buttons for calls. A lesson of the course has them only in an embed,
// because its own page has "Your turn" and the playground.
func (tn *Turns) hasCallRow() bool {
	if !tn.IsPlayable() || tn.Hash.Present {
		return false
	}
	return tn.Hash.Embed || !tn.Head().Lesson.Ours()
}

// CallRow returns the buttons of a figure, or nil.
func (tn *Turns) CallRow() *calls.Row {
	if !tn.hasCallRow() {
		return nil
	}
	row := &calls.Row{Pressed: tn.IsPressed()}
	for _, call := range tn.OfferedCalls() {
		if !call.IsExtra { // the row has a fixed height
			row.Calls = append(row.Calls, call)
		}
	}
	return row
}

func (tn *Turns) OfferedCalls() []calls.Call {
	if !tn.takesCalls() {
		return nil
	}
	key := offerKey{tn.Head().Run, tn.Head().Step, tn.Canvas.DrawnPlan(), tn.Lang()}
	if key != tn.offer.key {
		tn.offer = offer{key, tn.CallsFigure().Offer()}
	}
	return tn.offer.calls
}

func (tn *Turns) CallsFigure() calls.Figure {
	h := tn.Head()
	return calls.Figure{Lesson: tn.LessonHead().Run, Run: h.Run, Step: h.Step, State: h.Whole, View: tn.Canvas.DrawnPlan(), Say: tn.PlainT}
}

// PressCall adds a step with the commands of each press, or says why it cannot. Undo takes them back together.
func (tn *Turns) PressCall(presses ...string) bool {
	commands := strings.Join(presses, "\n")
	from := tn.Head()
	lesson := tn.LessonHead()
	run, err := calls.Press(from.Run, from.Step, presses...)
	if err != nil {
		tn.Say(screen.Unable(err), true)
		return false
	}
	tn.Stop()
	from.Playing = false
	from.SeekPart(0)
	if tn.IsPressed() {
		tn.Hash.Turn += "\n" + commands
	} else {
		tn.Hash.Turn = strconv.Itoa(lesson.Step) + ":" + commands
	}
	tn.Detour = stage.Detour{Lesson: lesson, Before: append(slices.Clip(tn.Detour.Before), from)}
	tn.SetHead(&stage.Playhead{Lesson: lesson.Lesson, Run: run, Engine: run.Engine, World: run.World, Speed: from.Speed})
	tn.Head().Line = lesson.Line.Source().Branch(lesson.Step, run)
	tn.Head().Seek(from.Step + len(presses))
	return true
}

// replayCalls repeats the presses of a link, and reports whether all of them worked.
func (tn *Turns) replayCalls(step, presses string) bool {
	h := tn.Head()
	if !calls.Playable(h.Run) || tn.Comparison.Names() != nil {
		return false
	}
	n, err := strconv.Atoi(step)
	if err != nil || n < 0 || n > h.Line.Last() {
		tn.ReportLink([]tell.Problem{{Key: "link.other", Name: "turn", Value: route.Short(step), Want: "0 … " + strconv.Itoa(h.Line.Last())}})
		return false
	}
	h.Seek(n)
	for i, commands := range strings.Split(presses, "\n") {
		if i == calls.MaxPresses {
			tn.Say(tell.Message("play.long", "n", strconv.Itoa(i)), true)
			return false
		}
		if !tn.PressCall(commands) {
			return false
		}
	}
	return true
}

// View returns the buttons of a figure. If the render removes the call, answer or action with the focus, Step gets it.
func (tn *Turns) View() *dom.Node {
	row := tn.CallRow()
	if tn.Shell.Mounted() {
		focused := browser.Window().Get("document").Call("querySelector", ":is(#"+calls.RowID+", .ask, .turn) :focus, :is(.ask, .skip-question):focus")
		tn.Shell.Later(func() {
			if focused.Truthy() && !focused.Get("offsetParent").Truthy() {
				browser.FocusOn(browser.Element(stage.StepID))
			}
		})
	}
	return row.View(tn.T)
}
