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
	source := c.before.source(cardOf(h.from), token.Key, 0)
	isDue := strings.HasPrefix(h.from, heapPlace)
	if isDue {
		c.left = append(c.left, timedItem{source, start})
		source.Stop = flow.Stop{Place: source.Place, At: pt(source.At.X, q.heapY)}
	}
	goal := flow.Stop{Place: placeOf(addPlace, h.holder.component), At: q.Gate()}
	if p.skipsQueue {
		goal.At = pt(p.returnX, p.railY(p.informers))
	}
	trip := diagram.Trip{From: h.from, To: goal.Place, Token: token}
	if strings.HasPrefix(h.to, heapPlace) {
		goal.At = pt(q.Heap.Right(), q.heapY)
	}
	trip.Mark = p.route(source.Stop, goal)
	sets := []rect{q.Dirty, q.Processing}
	if p.isIntro() {
		sets = []rect{q.Dirty, p.reconcile}
	} else if !isDue {
		sets = append(sets, q.Heap)
	}
	for i := range sets {
		sets[i] = sets[i].Inset(layout.Even(-p.token/2, 0))
	}
	if trip.Way = diagram.LastStretchOutside(trip.Mark, sets); len(trip.Way) < 2 {
		return goal.At, start
	}
	stop = trip.Way[len(trip.Way)-1]

	// Beside the sets, the token rides on the track with its right end. If its name has no room there, it has none.
	reach := (token.Width(p.token) - p.token) / 2
	isAtLeft := !strings.HasPrefix(h.from, workerPlace) && !strings.HasPrefix(h.to, heapPlace)
	if !isAtLeft || q.Junction().X-2*reach-p.token/2 < 0 {
		trip.Token = token.WithLabel("")
		return stop, c.Travel(trip, start)
	}
	for i := range trip.Way {
		if at := &trip.Way[i]; at.X <= q.Dirty.X && at.X > q.Junction().X-reach {
			at.X = q.Junction().X - reach
		} else if at.X+reach+p.token/2 > p.w {
			at.X -= reach
		}
	}
	return stop, c.Travel(trip, start)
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
	if len(trip.Way) < 2 { // it appears in its place
		return
	}
	if target.Rect.W < token.Width(p.token) { // it becomes a dot, and must not cover its neighbours
		trip.Token = token.WithLabel("")
	}
	trip.Way = p.riding(trip.Token, trip.Way, 0, p.w)
	if end := c.Travel(trip, start); target.ID != "" {
		c.arrived = append(c.arrived, timedItem{target, end})
	}
}
