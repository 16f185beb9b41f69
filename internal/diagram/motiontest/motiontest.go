// Package motiontest checks that the tokens of a graph keep to their tracks. It is for tests only.
package motiontest

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Motion is a step as a renderer gets it. Its checks read the painted shapes, not the planner's tracks.
type Motion struct {
	Still []draw.Shape
	Moves []diagram.Move
}

func point(x, y float64) layout.Point { return layout.Point{X: x, Y: y} }

// Trips returns the moves from one place to another.
func (m Motion) Trips() (trips []diagram.Move) {
	for _, move := range m.Moves {
		if move.From != "" {
			trips = append(trips, move)
		}
	}
	return trips
}

// Itinerary lists the trips as "key from>to".
func (m Motion) Itinerary() string {
	var all []string
	for _, trip := range m.Trips() {
		all = append(all, trip.Shapes[0].Key+" "+trip.From+">"+trip.To)
	}
	return strings.Join(all, ", ")
}

// Held returns the whole state that is shown at a time.
func (m Motion) Held(ms float64) []draw.Shape {
	for i := range m.Moves {
		if move := &m.Moves[i]; move.Kind == diagram.Hold && diagram.Runs(move, ms) {
			return move.Shapes
		}
	}
	return m.Still
}

// isOnTrack reports whether a place lies on a grey track or in a lane. A token cuts a junction by a few px.
func isOnTrack(at layout.Rect, shapes []draw.Shape) bool {
	near := at.Inset(layout.Even(-4.5, -4.5))
	for i := range shapes {
		s := &shapes[i]
		if s.Part != diagram.TrackMark || s.Stroke.IsToken() {
			continue
		}
		if s.Kind != draw.Path && diagram.Bounds(s).Overlaps(near) {
			return true
		}
		for j := 1; j < len(s.Segs); j++ {
			a, b := s.Segs[j-1], s.Segs[j]
			if layout.Square(point(a.X, a.Y), 1).Union(layout.Square(point(b.X, b.Y), 1)).Overlaps(near) {
				return true
			}
		}
	}
	return false
}

// nextState returns the state that a trip brings about. In a train, the token waits for it.
func (m Motion) nextState(trip *diagram.Move) []draw.Shape {
	end := trip.StartMs + trip.DurMs
	for _, wait := range m.Moves {
		waitsThere := len(wait.Path) == 1 && wait.ID == trip.ID
		if waitsThere && wait.ID != "" && math.Abs(wait.StartMs-end) < 1e-3 {
			return m.Held(wait.StartMs + wait.DurMs)
		}
	}
	return m.Held(end)
}

// wayFault follows one token, and returns where it leaves the tracks or misses its place.
func (m Motion) wayFault(move *diagram.Move) string {
	const samples = 24
	body, next := move.Shapes[0], m.nextState(move)
	for i := range samples {
		ms := move.StartMs + move.DurMs*(float64(i)+0.5)/samples
		at, shapes := point(diagram.Position(move, ms)), m.Held(ms)
		// A wide token can ride on a track with one of its ends.
		token := layout.Around(at, max(0, body.W-body.H), 0)
		isRestingDot := body.H < diagram.SmallToken
		hasTrack := isOnTrack(token, shapes) || isOnTrack(token, next) || isOnTrack(token, m.Held(move.StartMs))
		if !isRestingDot && !hasTrack {
			return fmt.Sprintf("leaves the tracks at %.0f", at)
		}
	}
	end := move.Path[len(move.Path)-1]
	standsThere := func(s draw.Shape) bool {
		isBody := s.Kind == draw.Rect && s.Key == body.Key && s.ID == move.ID
		if isDot := s.H < body.H; isBody && isDot {
			return math.Abs(s.X+s.W/2-end.X) < body.W/2
		}
		return isBody && math.Hypot(s.X+s.W/2-end.X, s.Y+s.H/2-end.Y) < 0.5
	}
	if move.ID != "" && !slices.ContainsFunc(next, standsThere) {
		found := slices.DeleteFunc(slices.Clone(next), func(s draw.Shape) bool { return s.ID != move.ID || !diagram.IsBody(&s) })
		return fmt.Sprintf("ends as %.0f×%.0f at %.0f, %.0f, but the next state has %v", body.W, body.H, end.X, end.Y, found)
	}
	return ""
}

// GeometryFaults checks every token in transit, and the labels of every state on the way.
func (m Motion) GeometryFaults() (faults []string) {
	if total := diagram.Total(m.Moves); total > diagram.MaxStepMs+1 {
		faults = append(faults, fmt.Sprintf("it takes %.0f ms", total))
	}
	arrived := 0.0
	for i := range m.Moves {
		switch move := &m.Moves[i]; move.Kind {
		case diagram.Travel:
			if fault := m.wayFault(move); fault != "" {
				faults = append(faults, fmt.Sprintf("%s %s>%s %s", move.Shapes[0].Key, move.From, move.To, fault))
			}
			if end := move.StartMs + move.DurMs; move.From != "" && end <= arrived {
				faults = append(faults, move.ID+" arrives before its cause")
			} else if move.From != "" {
				arrived = end
			}
		case diagram.Hold:
			faults = append(faults, overprinted(move.Shapes)...)
		}
	}
	return faults
}

func overprinted(shapes []draw.Shape) (faults []string) {
	var labels []layout.Rect
	for i := range shapes {
		if s := &shapes[i]; s.Kind == draw.Words && s.Key == "" {
			if slices.ContainsFunc(labels, diagram.Bounds(s).Inset(layout.Even(1, 2)).Overlaps) {
				faults = append(faults, fmt.Sprintf("on the way, %v overlaps a label", s))
			}
			labels = append(labels, diagram.Bounds(s))
		}
	}
	return faults
}

// LooseEnds returns the ends of grey tracks that touch neither a box nor another track.
func LooseEnds(shapes []draw.Shape) (ends []layout.Point) {
	for i, track := range shapes {
		if track.Part != diagram.TrackMark || track.Stroke.IsToken() || len(track.Segs) == 0 {
			continue
		}
		others := slices.Concat(shapes[:i], shapes[i+1:])
		for _, seg := range []outline.Seg{track.Segs[0], track.Segs[len(track.Segs)-1]} {
			end := point(seg.X, seg.Y)
			touches := func(s draw.Shape) bool {
				isBox := s.Kind == draw.Rect && s.Stroke != draw.None || s.Part == diagram.BentBoxMark
				return isBox && diagram.Bounds(&s).Overlaps(layout.Square(end, track.StrokeWidth+2))
			}
			if !slices.ContainsFunc(others, touches) && !isOnTrack(layout.Square(end, 0), others) {
				ends = append(ends, end)
			}
		}
	}
	return ends
}
