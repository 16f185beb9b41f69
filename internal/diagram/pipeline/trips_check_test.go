package pipeline

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// motion is a step as a renderer gets it. Its checks read the painted shapes, not the planner's tracks.
type motion struct {
	step   Step
	events []trace.Event
	still  *Diagram
	moves  []diagram.Move
}

func motionOf(step Step, v View) motion {
	m := motion{step: step, still: Draw(step, v)}
	for seq := step.Prev.Seq + 1; seq <= step.State.Seq; seq++ {
		m.events = append(m.events, step.State.Recorder().Event(seq))
	}
	m.moves = Trips(step, m.events, v)
	return m
}

func (m motion) trips() (trips []diagram.Move) {
	for _, move := range m.moves {
		if move.From != "" {
			trips = append(trips, move)
		}
	}
	return trips
}

// itinerary lists the trips as "key from>to".
func (m motion) itinerary() string {
	var all []string
	for _, trip := range m.trips() {
		all = append(all, trip.Shapes[0].Key+" "+trip.From+">"+trip.To)
	}
	return strings.Join(all, ", ")
}

// held returns the whole state that is shown at a time.
func (m motion) held(ms float64) []draw.Shape {
	for i := range m.moves {
		if move := &m.moves[i]; move.Kind == diagram.Hold && diagram.Runs(move, ms) {
			return move.Shapes
		}
	}
	return m.still.Shapes
}

// isSample reports whether the step is too long to show every trip.
func (m motion) isSample() bool {
	beats := readBeats(m.step.Prev, m.events)
	return len(beats) > maxBeats || slices.ContainsFunc(beats, func(b beat) bool { return len(b.hops) > maxHops })
}

// isOnTrack reports whether a point lies on a grey track or in a lane. A token cuts a junction by a few px.
func isOnTrack(at layout.Point, shapes []draw.Shape) bool {
	near := layout.Square(at, 9)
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
func (m motion) nextState(trip *diagram.Move) []draw.Shape {
	end := trip.StartMs + trip.DurMs
	for _, wait := range m.moves {
		waitsThere := len(wait.Path) == 1 && wait.ID == trip.ID
		if waitsThere && wait.ID != "" && math.Abs(wait.StartMs-end) < 1e-3 {
			return m.held(wait.StartMs + wait.DurMs)
		}
	}
	return m.held(end)
}

// wayFault follows one token, and returns where it leaves the tracks, covers a label or misses its place.
func (m motion) wayFault(move *diagram.Move) string {
	const samples, blankAroundLetters = 24, 2
	body, next := move.Shapes[0], m.nextState(move)
	for i := range samples {
		ms := move.StartMs + move.DurMs*(float64(i)+0.5)/samples
		at, shapes := point(diagram.Position(move, ms)), m.held(ms)
		isRestingDot := body.W < diagram.SmallToken
		if !isRestingDot && !isOnTrack(at, shapes) && !isOnTrack(at, next) && !isOnTrack(at, m.held(move.StartMs)) {
			return fmt.Sprintf("leaves the tracks at %.0f", at)
		}
		token := layout.Square(at, body.W-2*blankAroundLetters)
		for j := range shapes {
			s := &shapes[j]
			if s.Kind != draw.Words || s.Key != "" || math.Abs(s.Y-at.Y) > 2*body.W || !token.Overlaps(diagram.Bounds(s)) {
				continue
			}
			hides := func(other diagram.Move) bool {
				return other.Kind == diagram.Hide && other.ID == s.ID && diagram.Runs(&other, ms)
			}
			if !slices.ContainsFunc(m.moves, hides) {
				return fmt.Sprintf("covers %v at %.0f", s, at)
			}
		}
	}
	end := move.Path[len(move.Path)-1]
	standsThere := func(s draw.Shape) bool {
		isBody := s.Kind == draw.Rect && s.Key == body.Key && s.ID == move.ID
		if isDot := s.W < body.W; isBody && isDot {
			return math.Abs(s.X+s.W/2-end.X) < body.W/2
		}
		return isBody && math.Hypot(s.X+s.W/2-end.X, s.Y+s.H/2-end.Y) < 0.5
	}
	if move.ID != "" && !slices.ContainsFunc(next, standsThere) {
		return "does not end where the next state has it"
	}
	return ""
}

// startsWithATrip reports whether only the step's marker comes before the events of its first trip.
func (m motion) startsWithATrip() bool {
	trips := m.trips()
	if trips == nil || m.isSample() {
		return false
	}
	opening := readBeats(m.step.Prev, m.events)[0]
	isChange := func(e trace.Event) bool { return e.Op != trace.Step }
	isFirstTrip := func(h hop) bool { return h.from == trips[0].From && h.to == trips[0].To }
	return !slices.ContainsFunc(m.events[:opening.first], isChange) && slices.ContainsFunc(opening.hops, isFirstTrip)
}

// startFault returns a token that the first frame has in another part than the previous still. Within its part, a
// token can make room for the labels of the new step.
func (m motion) startFault(previous *Diagram) string {
	for _, was := range previous.Items {
		part, isOpen := m.still.Parts[was.Place]
		if was.ID == "" || !isOpen {
			continue
		}
		isElsewhere := func(s draw.Shape) bool {
			return s.ID == was.ID && diagram.IsBody(&s) && !part.Overlaps(diagram.Bounds(&s))
		}
		if slices.ContainsFunc(m.held(0), isElsewhere) {
			return was.ID + " has left " + was.Place + " before the motion starts"
		}
	}
	return ""
}

// visit returns the part to which an event brings its key, or "".
func visit(e trace.Event) string {
	isHeld := e.After&trace.Processing != 0 && e.After&trace.Queued == 0
	switch e.Op {
	case trace.ReflEvent:
		return ReflectorPart
	case trace.FIFOPush:
		if e.Unknown() { // it can be made from a delta that is already there
			return ""
		}
		return FIFOPart
	case trace.StorePut:
		return StorePart
	case trace.NotePush:
		return HandlersPart
	case trace.QueueGet:
		return ProcessingPart
	case trace.HeapAdd, trace.HeapEarlier:
		return HeapPart
	case trace.HeapSend:
		return ChannelPart
	case trace.QueueAdd:
		if isHeld {
			return BothPart
		}
		return QueuePart
	case trace.QueueDone, trace.QueueStray:
		if e.Pushed() {
			return QueuePart
		}
	}
	return ""
}

// orderFault returns the first event whose key does not arrive in its part after those of the events before it.
func (m motion) orderFault() string {
	trips := m.trips()
	for _, e := range m.events {
		name := visit(e)
		part, open := m.still.Parts[name]
		if !open || e.Key == 0 {
			continue
		}
		key := UniqueName(m.step.State, e.Key)
		i := slices.IndexFunc(trips, func(trip diagram.Move) bool {
			end := trip.Path[len(trip.Path)-1]
			return trip.Shapes[0].Key == key && part.Overlaps(layout.Square(point(end.X, end.Y), 1))
		})
		addsOwnKey := name == BothPart && e.Before == e.After && strings.HasPrefix(m.step.State.Recorder().ActorName(e.Actor), "W")
		if i < 0 && !addsOwnKey {
			return fmt.Sprintf("%v does not bring %s to %s: %s", e.Op, key, name, m.itinerary())
		}
		trips = trips[i+1:]
	}
	return ""
}

// geometryFaults checks every token in transit, and the labels of every state on the way.
func (m motion) geometryFaults() (faults []string) {
	if total := diagram.Total(m.moves); total > diagram.MaxStepMs+1 {
		faults = append(faults, fmt.Sprintf("it takes %.0f ms", total))
	}
	arrived := 0.0
	for i := range m.moves {
		switch move := &m.moves[i]; move.Kind {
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
