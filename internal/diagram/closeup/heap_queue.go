package closeup

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// queueGate is the place at which an Add waits before the gate.
const queueGate = "gate"

// paintReadyQueue draws the dirty set with its lane, and the track from the array to its gate. addW is the width
// of the widest token on that track.
func paintReadyQueue(s *sheet, r layout.Rect, addW float64) {
	const inset = 5
	lane := layout.Rect{X: r.X + inset, Y: r.Y + inset, W: r.W - 2*inset, H: TokenSize + 4}
	exit, gate := s.places[arrayEnd], point(r.X+pad+addW/2, r.Y)
	stop := point(gate.X, gate.Y-diagram.GateGap-TokenSize/2)
	tail := point(gate.X, lane.Centre().Y)
	s.places[queueGate] = stop
	if s.isNarrow() {
		s.track(exit, point(exit.X, stop.Y), stop, gate)
	} else {
		s.track(exit, gate)
	}
	s.tracks.Lay(gate, tail, point(lane.Right(), tail.Y))
	s.tracks.Lay(tail, point(lane.X, tail.Y)) // a full lane reaches back past the gate
	diagram.PaintSets(&s.frames, r, layout.Rect{})
	diagram.PaintLane(&s.frames, lane).ID = "zone:queue"
	diagram.PaintGate(&s.Canvas, gate, draw.Down, TokenSize)
	hidden := len(s.state.Queue) - s.fillLane(lane)

	y := r.Bottom() - 10
	title := s.say(diagram.LaneTitle)
	if busy := len(s.state.Totals().Processing); busy > 0 && hidden == 0 {
		title = s.say("closeup.heap.queue.busy", "n", draw.Number(busy))
	}
	s.label(point(r.Right()-pad, y), draw.End, r.W, title...).Zone = "queue"
	if hidden > 0 {
		s.note(point(r.X+pad, y), draw.Start, s.Msg("closeup.delay.more", "n", draw.Number(hidden))).ID = flow.MorePrefix + "queue"
	} else {
		s.title(point(r.X+pad, y), r.W-2*pad-s.width(title...), diagram.DirtyTitle)
	}
}

// fillLane draws the queue's keys from the head, which is at the right, and returns how many fit.
func (s *sheet) fillLane(lane layout.Rect) int {
	const gap = 7 // leaves room for a badge
	keys := s.state.Queue[:min(len(s.state.Queue), int((lane.W-gap)/(TokenSize+gap)))]
	tokens := make([]diagram.Token, len(keys))
	for i, key := range keys {
		k, _ := s.state.Key(key)
		tokens[i] = s.step.Key(key)
		tokens[i].Count = k.Merged + 1
	}
	fitRow(tokens, lane.W-gap*float64(len(keys)+1))
	x := lane.Right()
	for i, t := range tokens {
		x -= gap + widthOf(t)
		s.token(s.queueID("key", keys[i]), t, point(x+widthOf(t)/2, lane.Centre().Y))
	}
	return len(keys)
}

// addDue takes the Add of a popped key to the gate, if that is the next event. The key enters the lane unless it is
// already there or in processing.
func (m *motion) addDue(key trace.ID) {
	if m.applied == len(m.events) || m.events[m.applied].Key != key {
		return
	}
	id, slot := m.shown.queueID("key", key), m.shown.slotOf(key)
	_, wasQueued := m.shown.places[id]
	add := leg{token: m.step.Key(key), from: slot, to: queueGate}
	add.token.Request = true
	popped := m.paint(0)
	popped.places[slot] = m.shown.places[slot]
	m.hold(popped, 0)
	m.request(add)
	m.advance(m.applied + 1)
	m.hold(m.paint(0), 0)
	if wasQueued {
		m.pulse(id)
	} else {
		m.follow(leg{token: m.step.Key(key), from: queueGate, to: id})
	}
}
