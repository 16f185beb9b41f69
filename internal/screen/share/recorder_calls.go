package share

import (
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// recorders are the players of a file's layouts. The first one also gives the caption.
type recorders struct{ wide, narrow *Recorder }

// state returns the calls at the recorders' playhead, where they drew a step. Each call takes the app's own way.
func (r recorders) state(step *standalone.Step) *standalone.State {
	p := r.wide
	head, turn, link := *p.Head(), p.Detour, p.Hash.Turn
	lesson := p.LessonHead()
	s := &standalone.State{Key: fmt.Sprintf("%p", lesson.Line.Sizer(lesson.Step)) + p.Lesson.Turns.CallsFigure().Fingerprint()}
	if step.Wide.IsSequence { // it also shows the calls that have led to the state
		s.Key += fmt.Sprint(lesson.Step, " ", link)
	}
	add := func(label, commands string, isExtra bool) {
		s.Calls = append(s.Calls, standalone.Call{Label: label, Commands: commands, IsExtra: isExtra, Press: func() (standalone.Result, bool) {
			p.SetHead(&head)
			p.Detour = turn
			p.Hash.Turn = link
			if !p.Lesson.Turns.PressCall(commands) {
				return standalone.Result{}, false
			}
			return r.result(), true
		}})
	}
	for _, c := range p.Lesson.Turns.OfferedCalls() {
		add(c.Label, c.Commands, c.IsExtra)
	}
	for _, v := range slices.Concat(step.Wide.Values, step.Narrow.Values) {
		if !slices.ContainsFunc(s.Calls, func(c standalone.Call) bool { return c.Commands == v.Commands }) {
			add("", v.Commands, false)
		}
	}
	return s
}

// result draws the press that the wide recorder has made.
func (r recorders) result() (result standalone.Result) {
	draw := func(p *Recorder) standalone.Figure {
		p.SetHead(r.wide.Head())
		p.Detour = r.wide.Detour
		p.Hash.Turn = r.wide.Hash.Turn
		p.PlayTurn()
		return p.recordedFigure()
	}
	result.Wide, result.Narrow = draw(r.wide), draw(r.narrow)
	result.Caption, result.Tone = standalone.Spans(r.wide.Lesson.Tale()), r.wide.Canvas.Tone()
	result.Then, result.Events = r.state(&result.Step), int(r.wide.Head().Run.Recorder.Len())
	return result
}

// recordedValues returns the index values of a figure that a reader can select.
func (rc *Recorder) recordedValues(f standalone.Figure) (values []standalone.Value) {
	if !rc.Mode().TakesLookups() {
		return nil
	}
	for _, v := range calls.Values(f.Shapes) {
		values = append(values, standalone.Value{Commands: calls.Lookup(v.ID).Commands, X0: v.X0, Y0: v.Y0, X1: v.X1, Y1: v.Y1})
	}
	return values
}
