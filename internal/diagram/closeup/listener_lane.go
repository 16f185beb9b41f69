package closeup

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// paintLane draws one listener. Its channels have no buffer, so they are only tracks.
func (c *listeners) paintLane(s *sheet, at lane, l *state.Listener) {
	frame := s.frame(at.Rect, flow.InformerBox)
	frame.Part = "handler " + l.Name
	tokenW := c.tokenRoom(s, at)
	growth := tokenW - TokenSize
	pop := layout.Rect{X: at.X + at.W*0.345, Y: at.Bottom() - goroutineH - 5 - at.spare/3, W: 76 + growth, H: goroutineH}
	run := pop
	run.W = min(at.W*0.35+growth, at.Right()-pop.Right()-56)
	if at.isNarrow {
		pop.X, pop.W = at.X+48, 66+growth
		if at.hasRing && !at.hasElbow { // its labels need room on the left
			pop.X += 46
		}
		run.W = at.Right() - pop.Right() - 56
	}
	run.X = at.Right() - 6 - run.W
	y, below := pop.Y+17, pop.Bottom()-9
	fork, held, called := point(pop.X+18, y), point(pop.Right()-6-tokenW/2, y), point(run.X+6+tokenW/2, y)
	from := s.places["distribute"]
	if l.Gone {
		frame.Dash = [2]float64{6, 4}
		s.track(point(at.X, y), called)
	} else {
		s.track(from, point(at.X-15, from.Y), point(at.X-15, y), fork, called)
	}
	for i, name := range []string{"addCh", "nextCh"} {
		x := []float64{at.X + pop.X, pop.Right() + run.X}[i] / 2
		s.chevron(point(x, y), draw.Right)
		s.label(point(x, below), draw.Middle, at.W, draw.Inked(name, draw.Text2))
		s.frame([]layout.Rect{pop, run}[i], flow.Box{Fill: draw.Plate, Edge: draw.Line})
	}
	s.label(point(pop.Centre().X, below-1), draw.Middle, pop.W, draw.Bold("pop"))
	s.label(point(run.X+19, below-1), draw.Middle, run.W, draw.Bold("run"))
	if len(l.Pending) > 0 {
		s.token("pop:"+l.Name, fit(c.token(s, l.Pending[0]), tokenW), held)
	}
	c.paintCall(s, run, called, tokenW, l)
	s.places["ring:"+l.Name] = fork

	_, size := l.RingPosition()
	count := s.say("listener.slots", "n", draw.Number(len(l.Ring())), "size", draw.Number(size))
	if before := listenerNamed(s.step.Prev.Listeners, l.Name); l.Gone && before != nil && len(before.Pending) > 0 {
		count = s.say("listener.dropped", "n", draw.Number(len(before.Pending)))
	} else if l.Gone {
		count = s.say("stage.handler.removed")
	}
	heading, room := point(at.X+pad, at.Y+11+at.spare/6), at.W-2*pad
	buffer := draw.Bold("pendingNotifications")
	hub := point(fork.X, pop.Y-54-at.spare/3)
	elbow := point(fork.X, pop.Y-elbowH/2-2)
	if at.hasElbow {
		hub = point(at.Centre().X, hub.Y-elbowH)
	}
	switch {
	case !at.hasRing:
		if !l.Gone {
			count = s.say("listener.ring", "n", draw.Number(len(l.Ring())))
		}
		s.label(point(at.Right()-pad, heading.Y), draw.End, room, count...)
		room -= s.width(count...) + pad
	case at.isNarrow:
		s.label(point(heading.X, heading.Y+16), draw.Start, room, append([]draw.Run{buffer, draw.Regular(" ")}, count...)...)
	default:
		room = hub.X - growth - 82 - heading.X
		x := hub.X + growth + 116
		for i, line := range [][]draw.Run{{buffer}, count, s.say("listener.doubles"), s.say("listener.goroutines")} {
			s.label(point(x, hub.Y-24+float64(i)*lineH), draw.Start, at.Right()-x-4, line...)
		}
	}
	name := s.say("listener.name", "name", draw.Plain(l.Name))
	if at.hasRing && !at.isNarrow && s.width(name...) > room { // a long name stands to the right of the ring
		heading.X = hub.X + growth + 116
		room = at.Right() - pad - heading.X
	}
	s.label(heading, draw.Start, room, name...)
	if !at.hasRing {
		return
	}
	if at.hasElbow {
		s.track(fork, elbow, point(hub.X, elbow.Y), hub)
	} else {
		s.track(fork, hub)
	}
	c.paintRing(s, at, hub, l)
}

// paintCall draws the call that runs with its progress, or the last one if nothing is pending.
func (c *listeners) paintCall(s *sheet, box layout.Rect, at layout.Point, tokenW float64, l *state.Listener) {
	x := box.X + TokenSize + 13
	room, y := box.Right()-x-5, box.Bottom()-10
	idle := s.say("listener.idle")
	if l.Busy || l.Handled > 0 && len(l.Pending) == 0 {
		t := fit(c.token(s, l.Hand), tokenW)
		callX := at.X + tokenW/2 + 7
		callW := box.Right() - callX - 2
		t.Done, t.Busy = !l.Busy, l.Busy && !t.Crossed
		s.token("run:"+l.Name, t, at)
		version := "@" + draw.Int(l.Hand.RV)
		if l.Hand.Kind == trace.NoteUpdate {
			version = draw.Int(l.Hand.Old) + "→" + draw.Int(l.Hand.RV)
		}
		call := cardText(methodOf(s, l.Hand), version)
		if s.width(call...) > callW {
			call = call[:1]
		}
		if s.width(call...) <= callW {
			s.label(point(callX, at.Y-3), draw.Start, callW, call...)
		} else if method := draw.Regular(call[0].Text); s.width(method) <= room+pad/2 { // the token's badge says that it is done
			idle, room = []draw.Run{method}, room+pad/2
		}
	}
	began, takes := callTimes(s.state, l)
	switch {
	case takes == 0 && room < 30: // the token's badge has to do
	case !l.Busy:
		s.label(point(x, y), draw.Start, room, idle...)
	case takes == 0:
		s.label(point(x, y), draw.Start, room, s.say("listener.busy")...)
	default:
		share := min(1, float64(cmp.Or(s.state.CrashedAt, s.now)-began)/float64(takes))
		s.Box(x, y-3, room-4, 6, 3, draw.Line, draw.None, 0)
		s.Box(x, y-3, max(6, (room-4)*share), 6, 3, draw.Proc, draw.None, 0)
	}
}

// callTimes returns when a listener's running call began and how long it takes, ns. If the trace ends first, the
// duration is that of the call before, or else 0.
func callTimes(s *state.State, l *state.Listener) (began, takes int64) {
	if !l.Busy {
		return 0, 0
	}
	began = -1
	for e := range s.Recorder().Range(s.Seq-min(s.Seq, diagram.ScannedEvents), s.Seq+diagram.ScannedEvents) {
		switch {
		case e.Part != l.Part:
		case e.Op == trace.NoteTake && e.Seq > s.Seq:
			return began, takes
		case e.Op == trace.NoteTake:
			began = e.At
		case e.Op == trace.NoteDone && began >= 0:
			takes = e.At - began
		}
	}
	return began, takes
}

// Heights of a ring, px.
const (
	ringH        = 106.0
	wideRingLift = 11.0 // of the top slots, if the slots have names
)

// ringSlots are the slots that are drawn, clockwise around the hub. All others are in the gap at the bottom. Neighbours
// are at least 4 px apart.
var ringSlots = [...]layout.Point{{X: -32, Y: 37}, {X: -51, Y: 7}, {X: -46, Y: -23}, {X: -15, Y: -42}, {X: 15, Y: -42}, {X: 46, Y: -23}, {X: 51, Y: 7}, {X: 32, Y: 37}}

// ringSlot returns the centre of a slot of some width. Wide slots need a row each.
func ringSlot(hub layout.Point, place int, w float64) layout.Point {
	offset := ringSlots[place]
	offset.X += math.Copysign((w-TokenSize)/2, offset.X)
	if isTop := offset.Y == ringSlots[len(ringSlots)/2].Y; isTop && w > TokenSize {
		offset.Y -= wideRingLift
	}
	return point(hub.X+offset.X, hub.Y+offset.Y)
}

// paintRing draws the slots from the read position to the write position, with a hand that points at each.
// If those are too many, one place counts the slots in the middle. In the phase that is the listener's Part,
// the ring has not turned for its newest notification yet.
func (c *listeners) paintRing(s *sheet, at lane, hub layout.Point, l *state.Listener) {
	const last, counter = len(ringSlots) - 1, len(ringSlots) - 3
	notes, w := l.Ring(), c.tokenRoom(s, at)
	read, size := l.RingPosition()
	span := len(notes)
	if s.phase == int(l.Part) {
		span--
	}
	first := min(read, max(0, last-span)) // the place of the read position
	s.places["hub:"+l.Name] = hub
	s.frames.Dotted(draw.From(hub.X-19, hub.Y+43).Q(hub.X, hub.Y+52, hub.X+19, hub.Y+43), draw.Neutral, 2)
	for place, offset := range ringSlots {
		centre := ringSlot(hub, place, w)
		if place > 0 {
			diagram.PaintTrack(&s.rails, trackW, ringSlot(hub, place-1, w), centre)
		}
		i := place - first
		if span > last && place > counter {
			i += span - last
		}
		if span > last && place == counter {
			s.Disc(centre.X, centre.Y, TokenSize/2, draw.Plate, draw.None, 0)
			s.label(point(centre.X-10, centre.Y), draw.Start, at.W, draw.Bold("+"+draw.Number(span-last+1)))
			continue
		}
		id := "slot:" + l.Name + ":" + draw.Number((read+i)%size)
		s.plate(layout.Around(centre, w-1, TokenSize-1), 4, plate{})
		s.places[id] = centre
		if 0 <= i && i < len(notes) {
			s.token(id, fit(c.token(s, notes[i]), w), centre)
		}
		var hands []string
		if i == 0 {
			hands = append(hands, "listener.read")
		}
		if i == len(notes) {
			hands = append(hands, "listener.write")
		}
		for n, hand := range hands {
			diagram.PaintTrack(&s.rails, trackW, hub, centre)
			y := centre.Y + float64(2*n+1-len(hands))*7
			away := (w-TokenSize)/2 + max(17, math.Abs(offset.Y)*0.65) // a token that turns with the ring passes it
			if isTop := offset.Y == ringSlots[last/2].Y; isTop && len(hands) > 1 {
				away += 17 // the lower label has to clear the next slot
			}
			if offset.X > 0 {
				s.label(point(centre.X+away, y), draw.Start, at.W, draw.Bold(s.Msg(hand)))
			} else {
				s.label(point(centre.X-away, y), draw.End, at.W, draw.Bold(s.Msg(hand)))
			}
		}
	}
}

// slotID returns the place of a slot, or the way into the ring if the slot is not drawn.
func slotID(s *sheet, handler string, slot int) string {
	return s.placeOr("slot:"+handler+":"+draw.Number(slot), "ring:"+handler)
}

// viaHub returns the way from a place to a slot of a handler's ring, or nil if the ring is not drawn.
func viaHub(s *sheet, handler, from, slot string) []layout.Point {
	hub, isDrawn := s.places["hub:"+handler]
	if !isDrawn {
		return nil
	}
	return slices.Concat(s.tracks.Route(s.places[from], hub), []layout.Point{s.places[slot]})
}
