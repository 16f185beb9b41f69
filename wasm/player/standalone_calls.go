package player

import (
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/screen/lesson/calls"
	"github.com/informerscope/informerscope/internal/ui/standalone"
)

// recorders are the players of a file's layouts. The first one also gives the caption.
type recorders struct{ wide, narrow, tall *Player }

// state returns the calls at the recorders' playhead, where they drew a step. Each call takes the app's own way.
func (r recorders) state(step *standalone.Step) *standalone.State {
	p := r.wide
	head, turn, link := *p.Head, p.turn, p.Hash.Turn
	isTall := step.Tall.Shapes != nil
	lesson := lessonHead(p)
	s := &standalone.State{Key: fmt.Sprintf("%p", lesson.Line.Sizer(lesson.Step)) + callsFigure(p).Fingerprint()}
	add := func(label, commands string) {
		s.Calls = append(s.Calls, standalone.Call{Label: label, Commands: commands, Press: func() (standalone.Result, bool) {
			p.Head, p.turn, p.Hash.Turn = &head, turn, link
			if !pressCall(p, commands) {
				return standalone.Result{}, false
			}
			return r.result(isTall), true
		}})
	}
	for _, c := range offeredCalls(p) {
		add(c.Label, c.Commands)
	}
	for _, v := range slices.Concat(step.Wide.Values, step.Narrow.Values, step.Tall.Values) {
		if !slices.ContainsFunc(s.Calls, func(c standalone.Call) bool { return c.Commands == v.Commands }) {
			add("", v.Commands)
		}
	}
	return s
}

// result draws the press that the wide recorder has made.
func (r recorders) result(isTall bool) (result standalone.Result) {
	draw := func(p *Player) standalone.Figure {
		p.Head, p.turn, p.Hash.Turn = r.wide.Head, r.wide.turn, r.wide.Hash.Turn
		p.playTurn()
		return recordedFigure(p)
	}
	result.Wide, result.Narrow = draw(r.wide), draw(r.narrow)
	if isTall {
		result.Tall = draw(r.tall)
	}
	result.Caption, result.Tone = standalone.Spans(r.wide.tale()), r.wide.Tone()
	result.Then, result.Events = r.state(&result.Step), int(r.wide.Head.Run.Recorder.Len())
	return result
}

// recordedValues returns the index values of a figure that a reader can select.
func recordedValues(p *Player, f standalone.Figure) (values []standalone.Value) {
	if !TakesLookups(p) {
		return nil
	}
	for _, v := range calls.Values(f.Shapes) {
		values = append(values, standalone.Value{Commands: calls.Lookup(v.ID).Commands, X0: v.X0, Y0: v.Y0, X1: v.X1, Y1: v.Y1})
	}
	return values
}
