// Package tryit answers the calls that a reader makes in an interactive figure. It imports no screen, so that the
// program behind "Try it" in a post stays small.
package tryit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Figure is a scenario as its author wrote it, with the options of its code block.
type Figure struct {
	Run  *scenarios.Run
	Line *timeline.Timeline
	From int // the figure's first step

	Lang, View                       string
	Informer, Controller, Key, Lanes string
}

// place is one of the author's steps, or the result of some presses after it.
type place struct {
	*Figure
	origin     int                // the author's step
	originLine *timeline.Timeline // line at that step
	presses    []string           // the commands of each press since then

	run  *scenarios.Run
	line *timeline.Timeline // of the open pipeline, if a control loop has one
	step int
}

func (f *Figure) at(step int) place {
	p := place{Figure: f, origin: step, run: f.Run, step: step}
	p.line = f.Line.Open(step, p.selection())
	p.originLine = p.line
	return p
}

// State returns the calls that a reader can make at one of the author's steps. drawn is that step in the figure.
func (f *Figure) State(step int, drawn *standalone.Step) *standalone.State {
	return f.at(step).state(drawn)
}

// press returns the place after more presses.
func (p place) press(presses ...string) (place, error) {
	run, err := calls.Press(p.run, p.step, presses...)
	if err != nil {
		return p, err
	}
	p.presses = slices.Concat(p.presses, presses)
	p.run, p.step = run, p.step+len(presses)
	p.line = p.Line.Source().Branch(p.origin, run).Open(p.step, p.selection())
	return p, nil
}

// awaitsAnswer reports whether a question comes next. A call could show its answer.
func (p place) awaitsAnswer() bool {
	return p.step < p.line.Last() && p.run.Steps[p.step+1].Gate != nil
}

func (p place) isSequence() bool { return p.Run.Lesson.ViewAt(p.origin, p.View) == viewname.Sequence }

// selection returns the part of a control loop that the figure shows.
func (p place) selection() loop.Selection {
	s := loop.Selection{Informer: p.Informer, Controller: p.Controller, Key: p.Key, Plan: viewname.GraphPart(p.View)}
	if p.isSequence() { // it has all pipelines
		s.Informer = ""
	}
	return s
}

// plan returns the part of the graph that the figure shows, or that its sequence replaces.
func (p place) plan() string {
	usual := cmp.Or(p.Run.Lesson.GraphView(), pipeline.Workqueue)
	return stepview.Plan(p.line, p.line.At(p.step), viewname.GraphPart(p.View), usual)
}

func (p place) offer() calls.Figure {
	view := p.line.Sizer(p.step).Drawn(p.plan())
	return calls.Figure{Lesson: p.Run, Run: p.run, Step: p.step, State: p.line.At(p.step), View: view, Say: text.For(p.Lang).Text}
}

// state returns the buttons at p, and the index values of its pictures.
func (p place) state(drawn *standalone.Step) *standalone.State {
	offer := p.offer()
	s := &standalone.State{Key: fmt.Sprintf("%p", p.originLine.Sizer(p.origin)) + offer.Fingerprint()}
	if drawn.Wide.IsSequence { // it also shows the calls that have led to the state
		s.Key += fmt.Sprint(p.origin, " ", strings.Join(p.presses, "\n"))
	}
	if p.awaitsAnswer() {
		return s
	}
	add := func(c calls.Call) {
		s.Calls = append(s.Calls, standalone.Call{Label: c.Label, Commands: c.Commands, IsExtra: c.IsExtra, Press: func() (standalone.Result, bool) {
			next, err := p.press(c.Commands)
			if err != nil {
				return standalone.Result{}, false
			}
			return next.result(), true
		}})
	}
	for _, c := range offer.Offer() {
		add(c)
	}
	for _, v := range slices.Concat(drawn.Wide.Values, drawn.Narrow.Values) {
		if !slices.ContainsFunc(s.Calls, func(c standalone.Call) bool { return c.Commands == v.Commands }) {
			add(calls.Call{Commands: v.Commands})
		}
	}
	return s
}
