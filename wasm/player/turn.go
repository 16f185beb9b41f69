package player

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/wasm/tell"
)

// turn is an action of "Your turn" whose result is shown. Player.Head then plays the action's branch.
type turn struct {
	action corepath.Action
	lesson *Playhead   // at the step that offers the action
	before []*Playhead // for calls instead of an action: the playhead before each press
}

// TakeTurn shows the result of one of the actions that Turn returns.
type TakeTurn struct{ ID string }

func (m TakeTurn) do(p *Player) {
	if p.beginTurn(m.ID) {
		p.playTurn()
	}
}

// playTurn animates the way to the result that is shown.
func (p *Player) playTurn() {
	p.followSelection() // the branch starts without the open pipeline
	p.walked = walk{what: "step", from: p.Head.Before, events: p.Head.Events()}
}

// turnCaption names the action while it plays, and then describes its result.
func (p *Player) turnCaption() string {
	if isPressed(p) {
		return pressCaption(p)
	}
	if p.motion.long {
		return "**" + p.turn.action.LabelIn(p.Lang()) + "…**"
	}
	return p.turn.action.CaptionIn(p.Lang())
}

// InTurn reports whether the result of an action is shown.
func (p *Player) InTurn() bool { return p.Hash.Turn != "" && p.turn.lesson != nil }

// actions returns all actions of the open lesson.
func (p *Player) actions() []corepath.Action {
	if p.Hash.Page != "lesson" || p.Head == nil || p.Hash.File || p.Compared() != nil {
		return nil
	}
	return corepath.Actions(p.Head.Lesson)
}

// Turn returns the actions that the reader can take now, and the next step that offers some, or 0.
// The type is internal to this module, and its API can change.
func (p *Player) Turn() (now []corepath.Action, later int) {
	for _, a := range p.actions() {
		switch at := a.Step(); {
		case at == p.lessonStep():
			now = append(now, a)
		case at > p.lessonStep() && later == 0:
			later = at
		}
	}
	return now, later
}

// lessonStep returns the playhead's step in the lesson itself.
func (p *Player) lessonStep() int {
	if p.InTurn() {
		return p.turn.lesson.Step
	}
	return p.Head.Step
}

// beginTurn moves to the result of an action, or says that the lesson has no such action.
func (p *Player) beginTurn(id string) bool {
	p.endTurn()
	if step, presses, areCalls := strings.Cut(id, ":"); areCalls {
		return replayCalls(p, step, presses)
	}
	all := p.actions()
	i := slices.IndexFunc(all, func(a corepath.Action) bool { return a.ID == id })
	if i < 0 {
		var known []string
		for _, a := range all {
			known = append(known, a.ID)
		}
		p.reportLink([]tell.Problem{{Key: "link.other", Name: "turn", Value: short(id), Want: tell.OrDash(strings.Join(known, ", "))}})
		return false
	}
	action, lesson := all[i], p.Head
	branch, err := action.Branch(p.T("turn.title"))
	var head *Playhead
	if err == nil {
		head, err = NewLesson(branch, lesson.Engine, action.Step()+1)
	}
	if err != nil {
		p.say(refusal(err), true)
		return false
	}
	p.stop()
	lesson.Playing, p.Ask.Open = false, false
	lesson.Seek(action.Step())
	head.Lesson, head.Speed = lesson.Lesson, lesson.Speed
	p.Head, p.Hash.Turn, p.turn = head, id, turn{action: action, lesson: lesson}
	return true
}

// endTurn returns to the lesson, and reports whether the result of an action was shown.
func (p *Player) endTurn() bool {
	was := p.InTurn()
	if was {
		p.stop()
		p.turn.lesson.Speed = p.Head.Speed
		p.Head = p.turn.lesson
	}
	p.Hash.Turn, p.turn = "", turn{}
	return was
}

// turnAsBranch returns the action as the playground's parameter if.
func (p *Player) turnAsBranch() string {
	if isPressed(p) {
		return strings.ReplaceAll(p.Hash.Turn, "\n", "; ")
	}
	return strconv.Itoa(p.turn.lesson.Step) + ":" + p.turn.action.Commands
}
