package diagram

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Cut returns the stretch of a Schedule's moves between two times. A token that is on its way at either time
// starts or stops there.
func Cut(moves []Move, from, to float64) (cut []Move) {
	for _, m := range moves {
		start, end := max(m.StartMs, from), min(m.StartMs+m.DurMs, to)
		if end <= start {
			continue
		}
		if route := routeOf(&m); route != nil && end-start < m.DurMs-rounding {
			const corners = 24
			first, last := progress(&m, start), progress(&m, end)
			var pen draw.Pen
			pen.Move(route.At(first))
			for i := 1.0; i <= corners; i++ {
				pen.To(route.At(first + (last-first)*i/corners))
			}
			m.Shapes = passing(&m, route, start).appendTo(nil)
			m.Path = pen.Segs
		}
		m.StartMs, m.DurMs = start-from, end-start
		cut = append(cut, m)
	}
	return cut
}

// FirstTrip returns the first move that joins two parts, or nil.
func FirstTrip(moves []Move) *Move {
	if i := slices.IndexFunc(moves, func(m Move) bool { return m.From != "" }); i >= 0 {
		return &moves[i]
	}
	return nil
}

// TripAt returns the trip that is on its way at a time, or else the first trip.
func TripAt(moves []Move, ms float64) *Move {
	if i := slices.IndexFunc(moves, func(m Move) bool { return m.From != "" && Runs(&m, ms) }); i >= 0 {
		return &moves[i]
	}
	return FirstTrip(moves)
}

// Postpone changes moves in place so that nothing else starts or ends between the start of a trip and
// a time within it. Items that make room for a token then stay at rest while that token pauses.
func Postpone(moves []Move, until float64) {
	departure := TripAt(moves, until).StartMs
	later := func(ms float64) float64 {
		if ms > departure+rounding {
			return max(ms, until+1)
		}
		return ms
	}
	for i := range moves {
		m := &moves[i]
		end := later(m.StartMs + m.DurMs)
		m.StartMs = later(m.StartMs)
		m.DurMs = end - m.StartMs
	}
}

// Interpose returns moves that show another state from a time within their first trip until the next state. Items
// that slide to a place that this state has arrive by then.
func Interpose(moves []Move, shapes []draw.Shape, ms float64) []Move {
	const nearPx = 4
	trip := *FirstTrip(moves)
	settled := map[string]bool{}
	for _, m := range moves {
		i := slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.ID == m.ID && IsBody(&s) })
		if i >= 0 && m.From == "" && len(m.Path) > 1 {
			body := &shapes[i]
			x, y := Position(&m, m.StartMs+m.DurMs)
			settled[m.ID] = math.Hypot(body.X+body.W/2-x, body.Y+body.H/2-y) < nearPx
		}
	}
	var out []Move
	for _, m := range moves {
		if m.Kind == Hold && Runs(&m, ms) {
			out = append(out, Move{Kind: Hold, StartMs: m.StartMs, DurMs: ms - m.StartMs, Shapes: m.Shapes})
			m = Move{Kind: Hold, StartMs: ms, DurMs: m.StartMs + m.DurMs - ms, Shapes: marked(shapes, []Move{trip})}
		} else if settled[m.ID] && m.From == "" && m.StartMs >= trip.StartMs {
			m.StartMs, m.DurMs = trip.StartMs, ms-trip.StartMs
		}
		out = append(out, m)
	}
	return out
}
