// Package animation turns stills and the moves between them into layers: each distinct shape once, with the
// times at which it is visible. An animated SVG and the one-file player both play these layers.
package animation

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// FrameTime is how long a GIF or a WebM shows each frame of a motion. A token's hop gets about seven frames.
const FrameTime = 50 * time.Millisecond

// TypicalMotion is the mean length of a step's motion in the built-in lessons.
const TypicalMotion = 1200 * time.Millisecond

// Animation is a sequence of motions and rests. The zero Animation is empty.
type Animation struct {
	ms      int
	size    int
	resting stack
	passing []*layer // above the resting layers
}

// timing says when a group of shapes is visible, and how it moves.
type timing struct {
	visible []int // a start and an end for each interval, ms
	inStill bool  // the shapes are visible if nothing plays
	effects []*Effect
}

// layer is a shape with its timing.
type layer struct {
	timing
	shape draw.Shape
	depth int // its index in the stack
}

// Ms returns the length of the animation.
func (a *Animation) Ms() int { return a.ms }

// Size returns the number of intervals of all shapes, which a file's size is roughly proportional to.
func (a *Animation) Size() int { return a.size }

// Rest appends a picture that stays for some time.
func (a *Animation) Rest(shapes []draw.Shape, ms int) {
	a.show(a.resting.place(shapes, nil), a.ms, a.ms+ms)
	a.ms += ms
}

// SetStill sets the picture for viewers that do not play the animation. Call it once.
func (a *Animation) SetStill(shapes []draw.Shape) {
	for _, l := range a.resting.place(shapes, nil) {
		l.inStill = true
	}
}

// Play appends the frames that diagram.At returns for the moves that lead to a still.
func (a *Animation) Play(still []draw.Shape, moves []diagram.Move) {
	total := Round(diagram.Total(moves))
	moves = slices.Clone(moves)
	effects := make([]*Effect, len(moves))
	changes := []int{0, total}
	for i := range moves {
		m := &moves[i]
		start, end := Round(m.StartMs), Round(m.StartMs+m.DurMs)
		m.StartMs, m.DurMs = float64(start), float64(end-start)
		effects[i] = effectOf(m, a.ms)
		if m.Kind == diagram.Travel {
			a.pass(m.Shapes, effects[i], start, end)
		} else {
			changes = append(changes, start, end)
		}
	}
	listsort.Stable(changes, cmp.Compare)
	changes = slices.Compact(changes)
	var shapes []draw.Shape
	for i, end := range changes[1:] {
		start := changes[i]
		shapes = diagram.AppendResting(shapes[:0], still, moves, float64(start))
		a.show(a.resting.place(withEffects(shapes, moves, effects, float64(start))), a.ms+start, a.ms+end)
	}
	a.ms += total
}

// Round rounds a time to whole ms. Times that differ only by a floating-point error get the same result.
func Round(ms float64) int { return int(math.Round(ms + 1e-4)) }

// pass adds shapes that are drawn only for one move. The times count from the start of the motion.
func (a *Animation) pass(shapes []draw.Shape, effect *Effect, start, end int) {
	if start >= end {
		return
	}
	t := timing{visible: []int{a.ms + start, a.ms + end}}
	if effect != nil {
		t.effects = []*Effect{effect}
	}
	for _, s := range shapes {
		a.passing = append(a.passing, &layer{timing: t, shape: s})
	}
	a.size += len(shapes)
}

func (a *Animation) show(layers []*layer, start, end int) {
	for _, l := range layers {
		if n := len(l.visible); n > 0 && l.visible[n-1] == start {
			l.visible[n-1] = end
			continue
		}
		l.visible = append(l.visible, start, end)
		a.size++
	}
}
