package phases

import (
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
)

// pace limits an animation. After maxPhases it jumps to the result, because a hot loop has hundreds of phases.
type pace struct {
	phaseMs, maxMs float64
	maxPhases      int
}

var (
	actionPace = pace{phaseMs: 750, maxMs: 8000, maxPhases: 14}
	stepPace   = pace{phaseMs: 450, maxMs: 2800, maxPhases: 7}
)

// movingShare is the part of a phase in which items can move. They stand still for the rest.
const movingShare = 0.8

// Animation plays one step. Set the view of its diagram before you call Frame.
type Animation struct {
	Ms float64 // the duration at normal speed

	Loop      loop.View
	Selection loop.Selection // in Loop

	line    *model.Timeline
	step    int
	subject string // "" emphasises what each phase does
	phases  []phase

	drawn  int // the phase that shapes and moves belong to
	shapes []draw.Shape
	moves  []scene.Move
}

// OfAction returns the animation of step n, which the reader caused and no caption takes apart. It returns
// nil if the step has only one phase.
func OfAction(line *model.Timeline, n int) *Animation {
	return animate(line, n, "", cut(line, n), actionPace)
}

// OfStep returns a quicker animation, which keeps the emphasis on the subject of a lesson's step. It returns
// nil unless the step changes both the API server and a cache.
func OfStep(line *model.Timeline, n int) *Animation {
	if !changesServerAndCache(line.Events(n)) {
		return nil
	}
	return animate(line, n, line.Step(n).Subject, cut(line, n), stepPace)
}

func animate(line *model.Timeline, n int, subject string, all []phase, pace pace) *Animation {
	if len(all) < 2 {
		return nil
	}
	all = all[:min(len(all), pace.maxPhases)]
	total := 0.0
	for i := range all {
		all[i].ms = pace.phaseMs
		if all[i].stage == informer { // its event travels along several arrows
			all[i].ms *= 2
		}
		total += all[i].ms
	}
	a := &Animation{Ms: min(total, pace.maxMs), line: line, step: n, subject: subject, phases: all, drawn: -1}
	for i := range all {
		all[i].ms *= a.Ms / total
	}
	return a
}

// Frame returns the shapes at a time from 0 to Ms. It draws a phase when that phase is reached.
func (a *Animation) Frame(ms float64) []draw.Shape {
	i := 0
	for ; i < len(a.phases)-1 && ms >= a.phases[i].ms; i++ {
		ms -= a.phases[i].ms
	}
	if i != a.drawn {
		after := a.loopAfter(i)
		a.shapes, a.moves = after.Shapes, loop.Moves(a.loopAfter(i-1), after)
	}
	a.drawn = i
	speed := max(1, scene.Total(a.moves)/(a.phases[i].ms*movingShare))
	return scene.At(a.shapes, a.moves, ms*speed)
}

// loopAfter draws the control loop after phase i, or before the step if i is -1.
func (a *Animation) loopAfter(i int) *loop.Diagram {
	m := a.line.Loop(a.step-1, 0)
	if i >= 0 {
		p := a.phases[i]
		m.From, m.To, m.Subject = p.events[0].Seq-1, p.end(), a.subject
	}
	return loop.Build(m, a.Selection.Apply(m, a.Loop))
}
