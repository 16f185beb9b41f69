package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// A call such as Add is a request, and no member of a set. Its hollow token never enters a set that has its key.

// planCall turns the trip of a call into its request, and into what the call does to the key's own token.
func (t *planner) planCall(tr *trip, before, after *Diagram) {
	h := tr.hop
	tr.Token.Request = true
	if h.to == ChannelPart || h.to == HeapPart {
		t.keepOutOfSets(&tr.Trip, h, before)
		if h.merges && len(tr.Way) > 1 {
			tr.request = tr.Trip
			tr.request.ID = ""
		}
		tr.pulses = tr.Mark != nil && (h.merges || len(tr.Way) < 2)
		return
	}

	if bypass, exists := after.stops[bypassPlace]; exists && h.from != HeapPart {
		tr.source.Stop = bypass
	}
	gate := after.stops[gatePlace]
	tr.request = diagram.Trip{Token: tr.Token, From: h.from, To: gatePlace, Way: route(before, after, tr.source.Stop, gate)}
	t.keepOutOfSets(&tr.request, h, before)
	if h.from == HeapPart || h.from == ChannelPart || strings.HasPrefix(h.from, "handler ") {
		tr.origin = tr.source
	}
	tr.source = flow.Item{}
	tr.From, tr.Way = gatePlace, route(before, after, gate, tr.target.Stop)
	tr.Token.Request, tr.Token.Failed = false, false
	switch {
	case h.to == gatePlace:
		tr.Way = nil
	case h.to == BothPart:
		own, isDrawn := before.find(ProcessingPart, tr.Token.Key, tr.target.Which, true)
		tr.Mark, tr.Way = tr.Way, route(before, after, own.Stop, tr.target.Stop)
		tr.source = own
		if rises := isDrawn && len(tr.Way) == 2; rises {
			tr.From = ProcessingPart
		} else {
			tr.pulses = true
		}
	case h.merges:
		tr.Mark, tr.pulses = tr.request.Mark, true
	case tr.request.Way != nil && tr.Way != nil:
		tr.Mark = slices.Clone(tr.Way)
		tr.Way[0] = tr.request.Way[len(tr.request.Way)-1]
	}
}

// keepOutOfSets shortens the way of a request to its last stretch outside the sets. Its whole track still lights up.
func (t *planner) keepOutOfSets(tr *diagram.Trip, h hop, d *Diagram) {
	if tr.Mark = tr.Way; len(tr.Way) < 2 {
		tr.Way = nil
		return
	}
	isFromWorker := h.from == ProcessingPart || h.from == BothPart
	if heap := d.Parts[HeapPart]; isFromWorker && h.to == HeapPart { // no track is drawn inside the heap
		tr.Mark = diagram.Until(tr.Way, diagram.Token{}.Clearance(tr.Way, 1, []layout.Rect{heap})+t.Token/4)
	}
	if gate := d.stops[gatePlace]; !isFromWorker && (tr.To == gatePlace || d.queue.Dirty.W > 0) {
		t.keepBeforeGate(tr, gate.At, d)
	}
	t.keepInside(tr, d)
	var sets []layout.Rect
	reach := layout.Even(1-tr.Token.Width(t.Token)/2, 1-t.Token/2)
	if isFromWorker {
		sets = append(sets, d.Parts[ProcessingPart].Inset(reach))
	}
	if h.isDelayed && h.from != HeapPart {
		sets = append(sets, d.Parts[HeapPart].Inset(reach))
	}
	if sets != nil {
		tr.Way = diagram.LastStretchOutside(tr.Way, sets)
	}
}

// keepBeforeGate moves the corners of a request's way so that its token stays at the left of the sets. If its name
// has no room there, it travels without.
func (t *planner) keepBeforeGate(tr *diagram.Trip, gate layout.Point, d *Diagram) {
	const margin = 4 // px, around every picture
	if gate.X-diagram.GateGap-tr.Token.Width(t.Token) < -margin {
		tr.Token = tr.Token.WithLabel("")
	}
	last := gate.X - diagram.GateGap - tr.Token.Width(t.Token)/2
	if d.queue.Dirty.W == 0 { // only the gate is drawn
		tr.Way = diagram.Until(tr.Way, diagram.Length(tr.Way)-min(gate.X-last, diagram.Length(tr.Way[len(tr.Way)-2:])))
		return
	}
	tr.Way = slices.Clone(tr.Way)
	for i := range tr.Way {
		if at := &tr.Way[i]; at.X <= gate.X && at.Y > d.Parts[QueueBox].Y-turnRoom {
			at.X = min(at.X, last)
		}
	}
}

// recount shows the latest state from a time on with the counts that the next state has for a part. A count
// then changes when a token enters or leaves, and not when its trip ends.
func (t *planner) recount(part string, after *Diagram, at float64) {
	isCount := func(s *draw.Shape) bool {
		isInHeading := part == QueuePart && (s.Zone == QueuePart || s.Zone == dirtyBox || s.ID == queueStatusID)
		isCounter := part == QueuePart && strings.HasPrefix(s.Part, "counter ") && s.Part != "counter store"
		return s.Kind == draw.Words && (isInHeading || isCounter || s.ID == flow.MorePrefix+part)
	}
	counts := func(shapes []draw.Shape) (all []draw.Shape) {
		for i := range shapes {
			if isCount(&shapes[i]) {
				all = append(all, shapes[i])
			}
		}
		return all
	}
	next := counts(after.Shapes)
	hasScale := func(s draw.Shape) bool { return s.ID == flow.MorePrefix+part && len(s.Runs) > 1 }
	if slices.ContainsFunc(t.held, hasScale) { // its dots stay, and need it
		return
	}
	if slices.EqualFunc(counts(t.held), next, func(a, b draw.Shape) bool { return slices.Equal(a.Runs, b.Runs) }) {
		return
	}
	isReplaced := func(s draw.Shape) bool { // a count can take the line of a note
		covers := func(count draw.Shape) bool {
			return diagram.Bounds(&count).Overlaps(diagram.Bounds(&s).Inset(layout.Even(1, 1)))
		}
		return isCount(&s) || s.Kind == draw.Words && s.Key == "" && slices.ContainsFunc(next, covers)
	}
	t.held = append(slices.DeleteFunc(slices.Clone(t.held), isReplaced), next...)
	t.Show(t.held, max(at, t.Shown()))
}

// laneCrossing returns the share of a trip's time after which its token enters or leaves the queue's lane.
func (t *planner) laneCrossing(tr *trip, d *Diagram) (share float64, crosses bool) {
	if tr.From != QueuePart && tr.To != QueuePart {
		return 0, false
	}
	obstacle, length := []layout.Rect{d.lane()}, diagram.Length(tr.Way)
	px := diagram.Token{}.Clearance(tr.Way, 1, obstacle)
	if tr.From == QueuePart {
		drawn := Diagram{Shapes: t.held, stops: t.shown.stops} // the lane can have grown for the next state
		px = length - diagram.Token{}.Clearance(diagram.Reversed(tr.Way), 1, []layout.Rect{drawn.lane()})
	}
	return diagram.TimeAt(px / length), true
}

// lane returns the frame of the queue's lane, or the zero value.
func (d *Diagram) lane() layout.Rect {
	for i := range d.Shapes {
		s := &d.Shapes[i]
		if s.Part == diagram.TrackMark && s.Stroke == draw.Dirty && diagram.Bounds(s).Contains(d.stops[QueuePart].At) {
			return diagram.Bounds(s)
		}
	}
	return layout.Rect{}
}
