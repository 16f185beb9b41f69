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

// Distances in the queue, px.
const (
	laneInset = 5.0
	laneGapX  = 7.0 // leaves room for a badge
	laneGapY  = 7.0
)

// paintReadyQueue draws the dirty set with its lane, and the track from the array to its gate.
func paintReadyQueue(s *sheet, r layout.Rect, plan *heapPlan) {
	lane := layout.Rect{X: r.X + laneInset, Y: r.Y + laneInset, W: r.W - 2*laneInset, H: r.H - 24}
	exit, gate := s.places[arrayEnd], point(r.X+pad+s.tokenW/2, r.Y)
	stop := point(gate.X, gate.Y-diagram.GateGap-s.tokenH/2)
	s.places[queueGate] = stop
	if plan.isStacked {
		s.track(exit, point(exit.X, stop.Y), stop, gate)
	} else {
		s.track(exit, gate)
	}
	for row := range plan.laneRows {
		tail := point(gate.X, s.laneY(lane, row))
		s.tracks.Lay(gate, tail, point(lane.Right(), tail.Y))
		s.tracks.Lay(tail, point(lane.X, tail.Y)) // a full lane reaches back past the gate
	}
	diagram.PaintSets(&s.frames, r, layout.Rect{})
	diagram.PaintLane(&s.frames, lane).ID = "zone:queue"
	diagram.PaintGate(&s.Canvas, gate, draw.Down, usualTokenH)
	hidden := len(s.state.Queue) - s.fillLane(lane, plan.laneRows)

	y := r.Bottom() - 10
	title := s.say(diagram.LaneTitle)
	if busy := len(s.state.Totals().Processing); busy > 0 && hidden == 0 {
		title = s.say("closeup.heap.queue.busy", "n", draw.Number(busy))
	}
	s.label(point(r.Right()-pad, y), draw.End, title...).Zone = "queue"
	if hidden > 0 {
		s.note(point(r.X+pad, y), draw.Start, s.Msg("closeup.delay.more", "n", draw.Number(hidden))).ID = flow.MorePrefix + "queue"
	} else if room := r.W - pad - 4 - s.width(title...); s.width(s.headline(room, diagram.DirtyTitle)...) <= room {
		s.title(point(r.X+pad, y), room-pad, diagram.DirtyTitle)
	}
}

func (s *sheet) laneY(lane layout.Rect, row int) float64 {
	return lane.Y + 2 + s.tokenH/2 + float64(row)*(s.tokenH+laneGapY)
}

// fillLane draws the queue's keys from the head, which is at the top right, and returns how many fit.
func (s *sheet) fillLane(lane layout.Rect, mostRows int) int {
	rows := diagram.Rows{W: lane.W - 2*laneGapX, Gap: laneGapX}
	for i, key := range s.state.Queue {
		k, _ := s.state.Key(key)
		token := s.step.Key(key)
		token.Count = k.Merged + 1
		w := s.widthOf(token)
		if !rows.Fits(w, mostRows) {
			return i
		}
		row, offset := rows.Add(w)
		s.token(s.queueID("key", key), token, point(lane.Right()-laneGapX-offset-w/2, s.laneY(lane, row)))
	}
	return len(s.state.Queue)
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
