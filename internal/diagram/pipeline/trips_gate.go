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
		tr.Way[0] = tr.request.Way[len(tr.request.Way)-1]
	}
}

// keepOutOfSets shortens the way of a request to its last stretch outside the sets. Its whole track still lights up.
func (t *planner) keepOutOfSets(tr *diagram.Trip, h hop, d *Diagram) {
	if tr.Mark = tr.Way; len(tr.Way) < 2 {
		tr.Way = nil
		return
	}
	sets := []layout.Rect{d.Parts[ProcessingPart], d.Parts[BothPart]}
	if h.isDelayed && h.from != HeapPart {
		sets = append(sets, d.Parts[HeapPart])
	}
	if way := lastStretchOutside(tr.Way, t.Token, sets); way != nil {
		tr.Token = tr.Token.FitWay(way, t.Token, d.W, diagram.Labels(d.Shapes, "ticket:"+tr.Token.Key))
	}
	if n := len(tr.Way); tr.To == gatePlace {
		approach := diagram.Length(tr.Way[n-2:]) - diagram.GateGap
		tr.Token = tr.Token.Fit(t.Token, min(tr.Token.Width(t.Token), 2*approach))
		tr.Way = diagram.Until(tr.Way, diagram.Length(tr.Way)-diagram.GateGap-tr.Token.Width(t.Token)/2)
	}
	tr.Way = lastStretchOutside(tr.Way, tr.Token.Width(t.Token), sets)
}

// lastStretchOutside returns the last part of a way on which a token of some width is beside all areas, or nil.
func lastStretchOutside(way []layout.Point, width float64, areas []layout.Rect) []layout.Point {
	widened := make([]layout.Rect, len(areas))
	for i, area := range areas {
		widened[i] = area.Inset(layout.Even(1-width/2, 0))
	}
	if len(way) == 1 && !slices.ContainsFunc(widened, layout.Square(way[0], 1).Overlaps) { // it starts at the gate
		return way
	}
	return diagram.LastStretchOutside(way, widened)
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
	if slices.EqualFunc(counts(t.held), next, func(a, b draw.Shape) bool { return slices.Equal(a.Runs, b.Runs) }) {
		return
	}
	t.held = slices.DeleteFunc(slices.Clone(t.held), func(s draw.Shape) bool { return isCount(&s) })
	labels := diagram.Labels(t.held)
	for i := range next {
		if !slices.ContainsFunc(labels, diagram.Bounds(&next[i]).Overlaps) {
			t.held = append(t.held, next[i])
		}
	}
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
		px = length - diagram.Token{}.Clearance(diagram.Reversed(tr.Way), 1, obstacle)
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
