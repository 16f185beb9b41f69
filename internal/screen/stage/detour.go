package stage

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
)

// Detour is an action of "Your turn" whose result is shown. [Stage.Head] then plays the action's branch.
type Detour struct {
	Action corepath.Action
	Lesson *Playhead   // at the step that offers the action
	Before []*Playhead // for calls instead of an action: the playhead before each press
}

// InTurn reports whether the result of an action is shown.
func (st *Stage) InTurn() bool { return st.Hash.Turn != "" && st.Detour.Lesson != nil }

// LessonStep returns the playhead's step in the lesson itself.
func (st *Stage) LessonStep() int {
	if st.InTurn() {
		return st.Detour.Lesson.Step
	}
	return st.Head().Step
}

// EndTurn returns to the lesson, and reports whether the result of an action was shown.
func (st *Stage) EndTurn() bool {
	was := st.InTurn()
	if was {
		st.Stop()
		if h := st.Head(); h != nil { // a file that could not be opened leaves none
			st.Detour.Lesson.Speed = h.Speed
		}
		st.SetHead(st.Detour.Lesson)
	}
	st.Hash.Turn = ""
	st.Detour = Detour{}
	return was
}

// turnAsBranch returns the action as the playground's parameter if.
func (st *Stage) turnAsBranch() string {
	if st.IsPressed() {
		return strings.ReplaceAll(st.Hash.Turn, "\n", "; ")
	}
	return strconv.Itoa(st.Detour.Lesson.Step) + ":" + st.Detour.Action.Commands
}

func (st *Stage) IsPressed() bool { return st.InTurn() && st.Detour.Before != nil }

func (st *Stage) LessonHead() *Playhead { return cmp.Or(st.Detour.Lesson, st.Head()) }

// UndoCall takes the last press back, and reports whether there was one.
func (st *Stage) UndoCall() bool {
	last := len(st.Detour.Before) - 1
	if last <= 0 {
		return st.LeaveCalls()
	}
	st.Stop()
	st.SetHead(st.Detour.Before[last])
	st.Detour.Before = st.Detour.Before[:last]
	st.Hash.Turn = st.Hash.Turn[:strings.LastIndexByte(st.Hash.Turn, '\n')]
	return true
}

// LeaveCalls takes all presses back, and reports whether there were any.
func (st *Stage) LeaveCalls() bool { return st.IsPressed() && st.EndTurn() }

// PlayTurn animates the way to the result that is shown.
func (st *Stage) PlayTurn() {
	st.Loop.Sync() // the branch starts without the open pipeline
	st.Walked = Walk{What: "step", From: st.Head().Before, Events: st.Head().Events()}
}

// WhatIf continues a lesson in the playground, from the current step.
type WhatIf struct{}

func (WhatIf) do(st *Stage) {
	if to, ok := st.WhatIf(); ok {
		st.Visit(to)
	}
}

// WhatIf pauses the lesson, and returns the link to its playground.
func (st *Stage) WhatIf() (to route.Hash, ok bool) {
	h := st.Head()
	if !st.isGuidedLesson() || st.Hash.Frame.ReadOnly {
		return to, false
	}
	h.Playing = false
	st.Left = st.Hash
	to = st.Hash
	to.Page = "play"
	to.Lesson = h.Lesson.ID
	to.Engine = h.Engine
	to.Step = h.Step
	to.Token = ""
	if st.InTurn() {
		to.Turn = ""
		to.If = st.turnAsBranch()
		to.Step = route.Newest
	}
	if len(h.Lesson.Queues) > 1 {
		to.Queue = h.Queue()
	}
	if !st.Comparison.TwoQueues() {
		to.Compare = "" // a playground runs on one engine
	}
	return to, true
}

// OpenDetour asks the lesson to show the detour in a link's parameter turn, without motion.
type OpenDetour struct{ Turn string }
