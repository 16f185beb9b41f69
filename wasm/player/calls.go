package player

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/lesson/calls"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file connects package calls. The reader's presses are a turn: Player.Head plays their branch, and Hash.Turn
// is the lesson's step, a colon, and a line of commands for each press.

// offer is the calls that were chosen last.
type offer struct {
	key   offerKey
	calls []calls.Call
}

type offerKey struct {
	run        *scenarios.Run
	step       int
	view, lang string
}

func isPressed(p *Player) bool { return p.InTurn() && p.turn.before != nil }

func lessonHead(p *Player) *Playhead { return cmp.Or(p.turn.lesson, p.Head) }

func drawnPlan(p *Player) string { return p.Head.Line.Sizer(p.Head.Step).Drawn(p.Plan()) }

// isPlayable reports whether the page is a lesson that takes calls, at this step or at another.
func isPlayable(p *Player) bool {
	f := p.Hash.Frame
	isLesson := p.Hash.Page == "lesson" && p.Head != nil && p.Compared() == nil
	isAllowed := f.Controls == "" && !f.ReadOnly && !p.Tools.exporting
	return isLesson && isAllowed && calls.Playable(lessonHead(p).Run)
}

// takesCalls reports whether the reader can make a call now. Before a question, a call could show the answer.
func takesCalls(p *Player) bool {
	if !isPlayable(p) {
		return false
	}
	if p.InTurn() {
		return isPressed(p) && len(p.turn.before) < calls.MaxPresses
	}
	skipsQuestions := p.Hash.Predict == "0" || p.Layout() == "embed" && !p.AsksInFrame()
	isSettled := p.Gate() == nil || skipsQuestions || p.Ask.Answered[p.Head.Step+1] != 0
	return isSettled && !p.QuestionOpen()
}

// TakesLookups reports whether the reader can select an index value. Forward a calls.Call to do that.
func TakesLookups(p *Player) bool {
	if p.hasLoop() || p.Compared() != nil {
		return false
	}
	isAllowed := !p.Hash.Frame.ReadOnly && !p.Tools.exporting
	isPlaygroundCall := p.hasActions() && isAllowed && p.Offers(sim.Command{Verb: "ByIndex"})
	return isPlaygroundCall || takesCalls(p)
}

// hasCallRow reports whether the page has buttons for calls. A lesson of the course has them only in an embed,
// because its own page has "Your turn" and the playground.
func hasCallRow(p *Player) bool {
	if !isPlayable(p) || p.Hash.Present {
		return false
	}
	return p.Hash.Embed || !p.Head.Lesson.Ours()
}

// CallRow returns the buttons of a figure, or nil. The type is internal to this module, and its API can change.
func CallRow(p *Player) *calls.Row {
	if !hasCallRow(p) {
		return nil
	}
	return &calls.Row{Calls: offeredCalls(p), Pressed: isPressed(p)}
}

func offeredCalls(p *Player) []calls.Call {
	if !takesCalls(p) {
		return nil
	}
	if key := (offerKey{p.Head.Run, p.Head.Step, drawnPlan(p), p.Lang()}); key != p.offer.key {
		p.offer = offer{key, callsFigure(p).Offer()}
	}
	return p.offer.calls
}

func callsFigure(p *Player) calls.Figure {
	h := p.Head
	return calls.Figure{Lesson: lessonHead(p).Run, Run: h.Run, Step: h.Step, State: h.Whole, View: drawnPlan(p), Say: p.plainT}
}

// pressCaption describes the last press as briefly as on a phone, because a longer caption would move the diagram.
func pressCaption(p *Player) string {
	t, m := p.Teller(), p.Here()
	t.Narrow = true
	if ops := callsFigure(p).CaptionOps(p.Head.Events()); ops != nil {
		m.Only = &ops
	}
	t.Say = calls.Wording(t.Say)
	return t.Caption(m)
}

// forwardCalls handles a message of package calls, and reports whether msg is one.
func forwardCalls(p *Player, msg any) bool {
	switch m := msg.(type) {
	case calls.Call:
		if c, err := sim.ParseCommand(m.Commands); err == nil && p.hasActions() {
			p.press(c)
		} else if takesCalls(p) && pressCall(p, m.Commands) {
			p.Hash.Line = ""
			p.playTurn()
		}
	case calls.Undo:
		undoCall(p)
	case calls.Toggle:
		p.Share.togglesCalls = !p.Share.togglesCalls
	case calls.Leave:
		leaveCalls(p)
	default:
		return false
	}
	return true
}

// pressCall adds a step with some commands, or says why it cannot.
func pressCall(p *Player, commands string) bool {
	from, lesson := p.Head, lessonHead(p)
	run, err := calls.Press(from.Run, from.Step, commands)
	if err != nil {
		p.say(unable(err), true)
		return false
	}
	p.stop()
	from.Playing = false
	from.SeekPart(0)
	if isPressed(p) {
		p.Hash.Turn += "\n" + commands
	} else {
		p.Hash.Turn = strconv.Itoa(lesson.Step) + ":" + commands
	}
	p.turn = turn{lesson: lesson, before: append(slices.Clip(p.turn.before), from)}
	p.Head = &Playhead{Lesson: lesson.Lesson, Run: run, Engine: run.Engine, World: run.World, Speed: from.Speed}
	p.Head.Line = lesson.Line.Source().Branch(lesson.Step, run)
	p.Head.Seek(from.Step + 1)
	return true
}

// undoCall takes the last press back, and reports whether there was one.
func undoCall(p *Player) bool {
	last := len(p.turn.before) - 1
	if last <= 0 {
		return leaveCalls(p)
	}
	p.stop()
	p.Head, p.turn.before = p.turn.before[last], p.turn.before[:last]
	p.Hash.Turn = p.Hash.Turn[:strings.LastIndexByte(p.Hash.Turn, '\n')]
	return true
}

// leaveCalls takes all presses back, and reports whether there were any.
func leaveCalls(p *Player) bool { return isPressed(p) && p.endTurn() }

// replayCalls repeats the presses of a link, and reports whether all of them worked.
func replayCalls(p *Player, step, presses string) bool {
	h := p.Head
	if !calls.Playable(h.Run) || p.Compared() != nil {
		return false
	}
	n, err := strconv.Atoi(step)
	if err != nil || n < 0 || n > h.Line.Last() {
		p.reportLink([]tell.Problem{{Key: "link.other", Name: "turn", Value: short(step), Want: "0 … " + strconv.Itoa(h.Line.Last())}})
		return false
	}
	h.Seek(n)
	for i, commands := range strings.Split(presses, "\n") {
		if i == calls.MaxPresses {
			p.say(tell.Message("play.long", "n", strconv.Itoa(i)), true)
			return false
		}
		if !pressCall(p, commands) {
			return false
		}
	}
	return true
}
