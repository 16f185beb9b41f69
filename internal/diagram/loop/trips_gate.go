package loop

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// A call such as Add is a request, and no member of a set. Its hollow token ends at the gate, or before the heap.

// callPlanner puts the calls of one beat on the schedule.
type callPlanner struct {
	*planner
	before, after *painter

	left    []timedItem // the tokens of the state before that have set out
	arrived []timedItem // those of the state after that wait for it
}

type timedItem struct {
	flow.Item
	ms float64
}

// bringCalls plays some calls, and returns when the state after them must be shown.
func (t *planner) bringCalls(hops []hop, before, after *painter) (changed float64) {
	c := callPlanner{planner: t, before: before, after: after}
	start := t.End
	for i := range hops {
		h := &hops[i]
		if n := after.controllerIndex(h.holder.component); n >= 0 {
			q := &after.queueParts[n]
			stop, ms := c.request(h, q, start)
			c.answer(h, stop, ms)
			start = ms
		}
	}
	changed = max(t.Arrived(), start)
	t.End = max(t.End, changed+diagram.StopMs)
	for _, it := range c.left {
		t.Hide(it.ID, it.ms, changed)
	}
	for _, it := range c.arrived {
		t.Wait(diagram.Trip{ID: it.ID, Token: it.Token}, it.Rect, it.ms, changed)
	}
	return changed
}

// request sends the hollow token of a call, and returns where and when it stops.
func (c *callPlanner) request(h *hop, q *queuePlaces, start float64) (stop point, ms float64) {
	p, token := c.after, c.after.traveller(h)
	token.Request = true
	source := c.before.source(h.from, token.Key, 0)
	isDue := strings.HasPrefix(h.from, heapPlace)
	if isDue {
		c.left = append(c.left, timedItem{source, start})
		if source.At.Y != q.heapY {
			source.At = pt(q.heap.Centre().X, q.heapY)
		}
	}
	goal := flow.Stop{Place: placeOf(addPlace, h.holder.component), At: q.gate}
	if strings.HasPrefix(h.to, heapPlace) {
		goal.At = pt(q.heap.Centre().X, q.heapY)
	}
	_, entry, exit := p.queueMargins()
	sets := []rect{p.reconcile.Inset(layout.Even(-2, -2)), q.dirty.Inset(layout.Even(-2, 0)), layout.Around(q.gate, 2*entry-1, 1)}
	if !isDue {
		sets = append(sets, q.heap.Inset(layout.Even(1-exit, 0)))
	}
	trip := diagram.Trip{From: h.from, To: goal.Place, Mark: p.route(source.Stop, goal)}
	if trip.Way = diagram.LastStretchOutside(trip.Mark, sets); len(trip.Way) < 2 {
		return goal.At, start
	}
	trip.Token = fitWay(token, trip.Way, c.before, p)
	return trip.Way[len(trip.Way)-1], c.Travel(trip, start)
}

// answer shows what a call does to the key's own token: it enters a set, moves from its worker, or pulses.
func (c *callPlanner) answer(h *hop, stop point, start float64) {
	p, token := c.after, c.after.traveller(h)
	token.Failed = false
	target := p.find(h.to, token.Key, 0)
	trip := diagram.Trip{ID: target.ID, Token: token, From: placeOf(addPlace, h.holder.component), To: h.to}
	if h.merges {
		if waiting := c.before.find(h.to, token.Key, 0); waiting.ID != "" {
			c.Pulse(trip, waiting.Rect, start)
		}
		return
	}
	trip.Way = p.route(flow.Stop{Place: trip.From, At: stop}, target.Stop)
	if strings.HasPrefix(h.to, heldPlace) {
		trip.From = placeOf(workerPlace, h.holder.component)
		own := c.before.find(trip.From, token.Key, 0)
		c.left = append(c.left, timedItem{own, start})
		trip.Mark, trip.Way = trip.Way, p.route(own.Stop, target.Stop)
	}
	joinsOthers := strings.HasPrefix(h.to, heapPlace) && len(p.controllers[p.controllerIndex(h.holder.component)].Heap) > 1
	if len(trip.Way) < 2 || joinsOthers { // it appears in its place
		return
	}
	trip.Token = fitWay(token, trip.Way, c.before, p)
	if w := target.Rect.W; w > 0 && w < trip.Token.Width(p.token) { // it must not cover its new neighbour
		trip.Token = p.fitted(token, w)
	}
	if end := c.Travel(trip, start); target.ID != "" {
		c.arrived = append(c.arrived, timedItem{target, end})
	}
}
