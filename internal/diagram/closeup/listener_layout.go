package closeup

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Sizes in a listener's lane, px.
const (
	channelW  = 48.0  // of a track with the name of its channel
	popInsets = 40.0  // beside the token in pop
	handW     = 52.0  // of "read" or "write" beside a slot
	ringTextW = 170.0 // of the text beside a ring
	elbowH    = 30.0  // of the track that leads from pop to a ring in the middle of its lane
	dropH     = 24.0  // between pop and a run below it
)

// lane is the place of one listener.
type lane struct {
	layout.Rect
	name              string
	hasRing, isNarrow bool
	spare             float64 // height beyond the usual, px

	pop, run     layout.Rect
	ring         ring
	hasTextAbove bool    // the lane is too narrow for text beside its ring
	hasElbow     bool    // its ring is too wide to stand above pop
	nameW        float64 // the room of the listener's name
	nameX        float64
}

func (f *Figure) goroutineH() float64 { return f.tokenH + 22 }

// leastLaneW returns the width of a lane with run below pop, and its ring in one column.
func leastLaneW(slotW float64) float64 { return channelW + popInsets + slotW + 6 }

// ring is the shape of a ring buffer.
type ring struct {
	hub      layout.Point
	slots    []layout.Point // from the hub, in the order in which they are written
	isColumn bool
}

// roundSlots are the slots of a ring for small square tokens, clockwise. All others are in the gap at the bottom.
// Neighbours are at least 4 px apart.
var roundSlots = []layout.Point{{X: -32, Y: 37}, {X: -51, Y: 7}, {X: -46, Y: -23}, {X: -15, Y: -42}, {X: 15, Y: -42}, {X: 46, Y: -23}, {X: 51, Y: 7}, {X: 32, Y: 37}}

// newRing returns the roundest ring whose slots and hands fit in a width. Wide slots need a row each. If two of
// them do not fit side by side, they stand in one column above the hub.
func (c *listeners) newRing(s *sheet, room float64) ring {
	w, pitch := c.slotW(s), s.tokenH+4
	if w == usualTokenH {
		return ring{slots: roundSlots}
	}
	const widestBulge = 36.0
	if free := room/2 - handW - w - 2; free >= 0 {
		var r ring
		for i, round := range roundSlots {
			level := float64(min(i, len(roundSlots)-1-i))
			bulge := (math.Abs(round.X) - 15) * min(1, free/widestBulge)
			r.slots = append(r.slots, point(math.Copysign(2+w/2+bulge, round.X), 37-level*pitch))
		}
		return r
	}
	r := ring{isColumn: true}
	for i := range max(4, min(len(roundSlots), c.fullest+1)) {
		r.slots = append(r.slots, point(0, -float64(i)*pitch-s.tokenH/2-6))
	}
	return r
}

// extent returns how far the centres of the slots are above and below the hub, and to its right.
func (r ring) extent() (above, below, beside float64) {
	for _, slot := range r.slots {
		above, below, beside = max(above, -slot.Y), max(below, slot.Y), max(beside, slot.X)
	}
	return above, below, beside
}

// arrangeLane sets the height of a lane, and places its parts from top to bottom.
func (c *listeners) arrangeLane(s *sheet, at *lane) {
	w := c.slotW(s)
	growth := w - usualTokenH
	name := s.say("listener.name", "name", s.nameLabel(at.name))
	at.nameX, at.nameW = at.X+pad, at.W-2*pad

	// The goroutines stand side by side if they can, with room to the left of pop for the ring above it.
	at.pop = layout.Rect{X: at.X + channelW, W: popInsets + w, H: s.goroutineH()}
	leastRunW := max(w+12, 60)
	free := at.Right() - 6 - at.pop.Right() - channelW - 2 - leastRunW
	switch {
	case free < 0:
	case !at.isNarrow:
		at.pop.W += min(free, pad)
		at.pop.X += max(0, min(free-pad-80, at.W*0.345-channelW))
	case at.hasRing && growth == 0: // the ring's labels need room on the left
		at.pop.X += 46
	}
	at.run = at.pop
	if free >= 0 {
		at.run.W = at.Right() - 6 - at.pop.Right() - channelW - 2
		if !at.isNarrow {
			at.run.W = min(at.run.W, at.W*0.35+growth)
		}
		at.run.X = at.Right() - 6 - at.run.W
	} else {
		at.run.X = at.pop.Right() - 12 - w
		at.run.W = at.Right() - 6 - at.run.X
	}

	y := at.Y + 22 + at.spare*2/3
	if at.hasRing {
		at.ring = c.newRing(s, at.W-4)
		above, below, beside := at.ring.extent()
		hub, reach := point(at.pop.X+18, 0), beside+w/2+handW
		standsOnPop := !at.ring.isColumn && (growth == 0 || hub.X-reach >= at.X-12)
		at.hasTextAbove = at.isNarrow || !standsOnPop || hub.X+reach+ringTextW > at.Right()+12
		y = at.Y + 8 + at.spare/3
		if left, right := hub.X-beside-w/2-18-at.nameX, at.Right()-pad-hub.X-reach; at.hasTextAbove || s.width(name...) > max(left, right) {
			at.hasTextAbove = true
			y += 31 + s.wrappedH(at.nameW, name...)
		} else if s.width(name...) > left { // a long name stands to the right of the ring
			at.nameX = hub.X + reach
		}
		hub.Y = y + above + s.tokenH/2 - 2
		y = hub.Y + below + s.tokenH/2 + 4 + at.spare/3
		if at.hasElbow = !standsOnPop; at.hasElbow {
			hub.X = at.Centre().X
			y += elbowH
		}
		if at.ring.isColumn {
			hub.X = min(hub.X, at.Right()-handW-w/2)
			y -= s.tokenH/2 + pad
		}
		at.ring.hub = hub
	} else {
		count := s.say("listener.ring", "n", draw.Number(max(10, c.fullest)))
		at.hasTextAbove = s.width(name...)+pad+s.width(count...) > at.nameW
		if at.hasTextAbove {
			y += 16 + s.wrappedH(at.nameW, name...)
		}
	}
	at.pop.Y, at.run.Y = y, y
	if free < 0 {
		at.run.Y = at.pop.Bottom() + dropH
	}
	at.H = at.run.Bottom() + 5 + at.spare/3 - at.Y
}
