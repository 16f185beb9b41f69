package diagram

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
)

// Frame is a picture in two layers, so that a painter can keep the lower one. A Frame that has only Shapes
// is a still.
type Frame struct {
	Shapes  []draw.Shape // the whole picture
	Passing []Passing    // the upper layer, which is also the end of Shapes

	origin  any // the Playback or the Stack that made it
	version int
	sources []*draw.Shape // of the resting shapes; empty if a move has changed them
}

// Passing is a token in transit. Its Shapes are never modified, so their address identifies their look.
type Passing struct {
	Shapes []draw.Shape
	DX, DY float64 // how far they have moved
	ID     int     // in continuous time, the same in every frame that shows the same thing
}

// ShapesID identifies the shapes of a Passing, so that a renderer can reuse what it made of them for an earlier frame.
type ShapesID struct {
	first *draw.Shape
	count int
}

// ShapesID returns the identity of p.Shapes, which must not be empty.
func (p Passing) ShapesID() ShapesID { return ShapesID{&p.Shapes[0], len(p.Shapes)} }

// Resting returns the lower layer.
func (f *Frame) Resting() []draw.Shape {
	n := len(f.Shapes)
	for i := range f.Passing {
		n -= len(f.Passing[i].Shapes)
	}
	return f.Shapes[:n]
}

// Source returns the shape of which resting shape i is a copy, or nil if that is unknown. A source is never
// modified, so its address identifies its look.
func (f *Frame) Source(i int) *draw.Shape {
	if i < len(f.sources) {
		return f.sources[i]
	}
	return nil
}

// RestsLike reports whether two frames are known to have the same lower layer. It compares no shapes.
func (f *Frame) RestsLike(other Frame) bool {
	return f.origin != nil && f.origin == other.origin && f.version == other.version
}

// Playback makes the same frames as At, in any order. It keeps the resting shapes until they change.
type Playback struct {
	still  []draw.Shape
	moves  []Move
	total  float64
	routes []*outline.Route // by move, measured on first use
	active []bool           // by move: it affects the resting shapes of frame
	frame  Frame
	spare  []*draw.Shape // for the next frame's sources

	hides    map[string][]int // the Hide moves of each ID
	hold     int              // the move whose state is shown, or -1 for the still
	hiddenBy [][]int          // the Hide moves of each shape of that state
}

// NewPlayback returns the playback of the moves that lead to a still. Neither may change afterwards.
func NewPlayback(still []draw.Shape, moves []Move) *Playback {
	p := &Playback{still: still, moves: moves, total: Total(moves)}
	p.routes = make([]*outline.Route, len(moves))
	p.active = make([]bool, len(moves))
	p.frame.origin = p
	p.hides = map[string][]int{}
	for i := range moves {
		if m := &moves[i]; m.Kind == Hide {
			p.hides[m.ID] = append(p.hides[m.ID], i)
		}
	}
	return p
}

// At returns the frame at a time. The next call overwrites it.
func (p *Playback) At(ms float64) Frame {
	if ms >= p.total-rounding {
		return Frame{Shapes: p.still}
	}
	ms = max(ms, 0)
	f := &p.frame
	f.Shapes = f.Resting()
	f.Passing = f.Passing[:0]
	if stale, changing := p.advance(ms); stale || changing {
		p.rest()
		if changing {
			f.Shapes = changed(f.Shapes, p.moves, ms)
			f.sources = f.sources[:0]
		}
	}
	for i := range p.moves {
		m := &p.moves[i]
		if !isPassing(m, ms) {
			continue
		}
		if p.routes[i] == nil {
			p.routes[i] = routeOf(m)
		}
		token := passing(m, p.routes[i], ms)
		f.Passing = append(f.Passing, token)
		f.Shapes = token.appendTo(f.Shapes)
	}
	return *f
}

// advance notes which moves affect the resting shapes at a time. It reports whether they differ from those of
// the previous frame, and whether one of them changes shapes continuously.
func (p *Playback) advance(ms float64) (stale, changing bool) {
	stale = p.frame.version == 0
	for i := range p.moves {
		m := &p.moves[i]
		active := false
		if m.Kind == Hold || m.Kind == Hide {
			active = Runs(m, ms)
		} else if isChanging(m, ms) {
			active, changing = true, true
		}
		stale = stale || active != p.active[i]
		p.active[i] = active
	}
	return stale, changing
}

// state returns the shapes of the active Hold, or the still, and brings hiddenBy up to date.
func (p *Playback) state() []draw.Shape {
	shapes, hold := p.still, -1
	for i, active := range p.active {
		if active && p.moves[i].Kind == Hold {
			shapes, hold = p.moves[i].Shapes, i
		}
	}
	if p.frame.version == 0 || hold != p.hold {
		p.hold, p.hiddenBy = hold, p.hiddenBy[:0]
		for i := range shapes {
			p.hiddenBy = append(p.hiddenBy, p.hides[shapes[i].ID])
		}
	}
	return shapes
}

// rest sets the frame's shapes to the resting shapes. It copies only those that are not in place.
func (p *Playback) rest() {
	f, state, sources := &p.frame, p.state(), p.spare[:0]
	isActive := func(move int) bool { return p.active[move] }
	for i := range state {
		if !slices.ContainsFunc(p.hiddenBy[i], isActive) {
			sources = append(sources, &state[i])
		}
	}
	f.Shapes = slices.Grow(f.Shapes, max(0, len(sources)-len(f.Shapes)))[:len(sources)]
	for i, s := range sources {
		if s != f.Source(i) {
			f.Shapes[i] = *s
		}
	}
	f.sources, p.spare = sources, f.sources
	f.version++
}
