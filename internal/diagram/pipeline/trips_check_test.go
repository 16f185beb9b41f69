package pipeline

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
)

// motion is a step as a renderer gets it.
type motion struct {
	step   Step
	events []trace.Event
	still  *Diagram
	motiontest.Motion
}

func motionOf(step Step, v View) motion {
	m := motion{step: step, still: Draw(step, v)}
	for seq := step.Prev.Seq + 1; seq <= step.State.Seq; seq++ {
		m.events = append(m.events, step.State.Recorder().Event(seq))
	}
	m.Still = m.still.Shapes
	m.Moves = Trips(step, m.events, v)
	return m
}

// isSample reports whether the step is too long to show every trip.
func (m motion) isSample() bool {
	beats := readBeats(m.step.Prev, m.events)
	return len(beats) > maxBeats || slices.ContainsFunc(beats, func(b beat) bool { return len(b.hops) > maxHops })
}

// startsWithATrip reports whether only the step's marker comes before the events of its first trip.
func (m motion) startsWithATrip() bool {
	trips := m.Trips()
	if trips == nil || m.isSample() {
		return false
	}
	opening := readBeats(m.step.Prev, m.events)[0]
	isChange := func(e trace.Event) bool { return e.Op != trace.Step }
	isFirstTrip := func(h hop) bool { return h.from == trips[0].From && (h.to == trips[0].To || trips[0].To == gatePlace) }
	return !slices.ContainsFunc(m.events[:opening.first], isChange) && slices.ContainsFunc(opening.hops, isFirstTrip)
}

// startFault returns a token that the first frame has in another part than the previous still. Within its part, a
// token can make room for the labels of the new step.
func (m motion) startFault(previous *Diagram) string {
	for _, was := range previous.Items {
		part, isOpen := m.still.Parts[was.Place]
		if was.Place == BothPart {
			part, isOpen = m.still.Parts[ProcessingPart]
		}
		if was.ID == "" || !isOpen {
			continue
		}
		isElsewhere := func(s draw.Shape) bool {
			return s.ID == was.ID && diagram.IsBody(&s) && !part.Overlaps(diagram.Bounds(&s))
		}
		if slices.ContainsFunc(m.Held(0), isElsewhere) {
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
	trips := m.Trips()
	for _, e := range m.events {
		name := visit(e)
		part, open := m.still.Parts[name]
		if name == BothPart {
			part, open = m.still.Parts[ProcessingPart]
		}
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
			return fmt.Sprintf("%v does not bring %s to %s: %s", e.Op, key, name, m.Itinerary())
		}
		trips = trips[i+1:]
	}
	return ""
}
