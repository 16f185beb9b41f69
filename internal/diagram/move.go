package diagram

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
)

// MoveKind says what a move does.
type MoveKind uint8

// The first kind changes the shapes of the final still. The last three play the states on the way to it.
const (
	Slide MoveKind = iota // the shapes of ID follow Path, which ends where the still has them

	Hold   // Shapes, which show an earlier state, are drawn instead of the still
	Hide   // the resting shapes of ID are not drawn, because their token is in transit
	Travel // Shapes, which are a token, follow Path on top of everything else
)

// Move is one motion within a step.
type Move struct {
	ID             string
	Kind           MoveKind
	Path           []outline.Seg // of the centre, absolute
	StartMs, DurMs float64

	// Shapes are drawn only while the move runs. They stand at the beginning of Path.
	Shapes []draw.Shape

	// From and To name the parts that a trip joins. They are empty if a token only waits or closes a gap.
	From, To string
	// Mark is the track that lights up, if that is not Path. An Add has effects beyond the gate at which it ends.
	Mark []outline.Seg
}

// rounding keeps one move from overlapping the next after their times were scaled, ms.
const rounding = 1e-6

// Runs reports whether a move has started at a time, and has not ended.
func Runs(m *Move, ms float64) bool {
	return m.StartMs-rounding <= ms && ms < m.StartMs+m.DurMs-rounding
}

// marked returns the track that a trip lights up.
func (m *Move) marked() []outline.Seg {
	if m.Mark != nil {
		return m.Mark
	}
	return m.Path
}

// Total returns how long moves take, ms.
func Total(moves []Move) (ms float64) {
	for i := range moves {
		ms = max(ms, moves[i].StartMs+moves[i].DurMs)
	}
	return ms
}

// Within speeds moves up in place so that they take at most ms, and returns them.
func Within(moves []Move, ms float64) []Move { return Stretch(moves, min(ms, Total(moves))) }

// Stretch changes the pace of moves in place so that they take exactly ms, and returns them.
func Stretch(moves []Move, ms float64) []Move {
	total := Total(moves)
	for i := 0; total > 0 && i < len(moves); i++ {
		moves[i].StartMs *= ms / total
		moves[i].DurMs *= ms / total
	}
	return moves
}

// phase returns the part of a move that is over. It is negative before the move starts.
func phase(m *Move, ms float64) float64 {
	if m.DurMs <= 0 {
		return 1
	}
	return (ms - m.StartMs) / m.DurMs
}

// Position returns the point of a move's path at a time. A Travel eases in and out, exactly like the CSS
// function cubic-bezier(0.333, 0, 0.667, 1). A Slide eases out.
func Position(m *Move, ms float64) (x, y float64) { return Positions(m)(ms) }

// Positions is Position for many times. It measures the path only once.
func Positions(m *Move) func(ms float64) (x, y float64) {
	route := routeOf(m)
	return func(ms float64) (x, y float64) {
		if route == nil {
			return m.Path[0].X, m.Path[0].Y
		}
		return route.At(progress(m, ms))
	}
}

// progress returns the part of its path that a move has covered.
func progress(m *Move, ms float64) float64 {
	t := max(0, min(phase(m, ms), 1))
	if m.Kind == Travel {
		return t * t * (3 - 2*t)
	}
	return 1 - math.Pow(1-t, 3)
}
