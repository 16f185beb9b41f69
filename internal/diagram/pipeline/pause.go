package pipeline

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Pause returns a time at which the first token of some moves has left its place and has not reached the next,
// and is inside exactly the given sets, trace.Dirty and trace.Processing. It returns 0 if no token travels, or if
// its track has no such place.
func Pause(shapes []draw.Shape, moves []diagram.Move, sets uint8) (ms float64) {
	for i := range moves {
		if trip := &moves[i]; trip.From != "" {
			if ms = pauseOf(shapes, trip, sets); ms > 0 || trip.To != gatePlace { // an Add continues behind the gate
				break
			}
		}
	}
	return ms
}

func pauseOf(shapes []draw.Shape, trip *diagram.Move, sets uint8) (ms float64) {
	const samples, enoughPx = 120, 24
	if trip.Shapes[0].Part == diagram.PulseMark {
		return 0
	}
	fromX, fromY := diagram.Position(trip, trip.StartMs)
	toX, toY := diagram.Position(trip, trip.StartMs+trip.DurMs)
	mustHold := map[*draw.Shape]bool{container(shapes, fromX, fromY): false, container(shapes, toX, toY): false}
	delete(mustHold, nil)
	for i := range shapes {
		if set := setOfZone(&shapes[i]); set != 0 {
			mustHold[&shapes[i]] = sets&set != 0
		}
	}
	best, position := math.Inf(-1), diagram.Positions(trip)
	for i := 1.0; i < samples; i++ {
		at := trip.StartMs + trip.DurMs*i/samples
		x, y := position(at)
		margin := min(enoughPx, math.Hypot(x-fromX, y-fromY), math.Hypot(x-toX, y-toY))
		for s, holds := range mustHold {
			clearance := insideBy(s, x, y)
			if !holds {
				clearance = -clearance
			}
			margin = min(margin, clearance)
			if clearance <= 0 && setOfZone(s) != 0 {
				margin = math.Inf(-1)
			}
		}
		if score := margin - math.Abs(i/samples-0.5); score > best { // of equals, the one in the middle
			best, ms = score, at
		}
	}
	return ms
}

// setOfZone returns the set that a shape outlines, or 0.
func setOfZone(s *draw.Shape) uint8 {
	switch {
	case s.Kind != draw.Rect:
	case s.ID == "zone:"+dirtyBox:
		return trace.Dirty
	case s.ID == "zone:"+ProcessingPart:
		return trace.Processing
	}
	return 0
}

// insideBy returns how far a point is inside a rectangle. It is negative outside.
func insideBy(r *draw.Shape, x, y float64) float64 {
	return min(x-r.X, r.X+r.W-x, y-r.Y, r.Y+r.H-y)
}

// container returns the smallest lane or zone around a point, or nil.
func container(shapes []draw.Shape, x, y float64) (smallest *draw.Shape) {
	for i := range shapes {
		s := &shapes[i]
		isPlace := s.ID == "" && s.Part != diagram.BoxMark || strings.HasPrefix(s.ID, "zone:")
		holds := s.Kind == draw.Rect && isPlace && insideBy(s, x, y) > 0
		if holds && (smallest == nil || s.W*s.H < smallest.W*smallest.H) {
			smallest = s
		}
	}
	return smallest
}
