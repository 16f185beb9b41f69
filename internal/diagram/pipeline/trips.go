package pipeline

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Trips returns the motion of a step: the states that its events lead through, and the tokens that travel
// between them. It ends in the diagram that Draw returns, and takes at most diagram.MaxStepMs.
func Trips(step Step, events []trace.Event, v View) []diagram.Move {
	if step.Prev == nil || len(events) == 0 {
		return nil
	}
	v, figure := v.resolve(step)
	if figure != nil {
		return closeUpTrips(figure, step, events, v)
	}
	t := v.plannerFor(step)
	t.still, t.events, t.s = Draw(step, v), events, step.Prev.Apart()
	t.Token = t.still.token
	all := keepHops(readBeats(step.Prev, events), t.shows)
	beats := sampleBeats(all, t.last.pinned)
	t.isSample = countTrips(beats) < countTrips(all)
	if hasGaps := step.State.Seq-step.Prev.Seq != uint64(len(events)); hasGaps && len(beats) > 0 {
		whole := beat{end: len(events)} // the states in between are unknown
		for _, b := range beats {
			whole.hops = append(whole.hops, b.hops...)
		}
		beats = keepHops([]beat{whole}, whole.isOnlyHopInQueue)
	}
	for _, b := range beats {
		t.play(b)
	}
	if t.shown != nil && t.shown != t.still {
		t.change(t.still)
	}
	return t.Moves()
}

// planner puts the beats of a step on a schedule.
type planner struct {
	diagram.Schedule
	last     *description // the end of the step
	root     *layout.Node // which every state shares
	within   *Whole       // or nil
	still    *Diagram
	isSample bool // some trips are left out

	events  []trace.Event
	s       *state.State // after the first applied events
	applied int

	shown    *Diagram     // the latest state on the schedule
	held     []draw.Shape // its shapes, with the latest counts
	previous hop          // the latest trip
	departed float64      // and its start, ms
}

// shows reports whether the diagram has a way for a hop.
func (t *planner) shows(h hop) bool {
	if strings.HasPrefix(h.to, IndexPart) {
		return t.root.Find(IndexPart) != nil
	}
	to := t.still.standIn(h.to)
	if to == "" {
		return t.still.standIn(h.from) == h.from && h.from == QueuePart // Get empties a closed Queue
	}
	if t.last.v.Plan == Store && to == FIFOPart { // it is only where the track starts
		return false
	}
	return to == h.to || to != t.still.standIn(h.from) && h.from != ""
}

// advance applies the events before end.
func (t *planner) advance(end int) {
	for ; t.applied < end; t.applied++ {
		t.s.Apply(t.events[t.applied])
	}
}

// draw paints a state of the step at a time.
func (t *planner) draw(s *state.State, now int64) *Diagram {
	step := t.last.Step
	step.State = s
	step.Now = now
	step.motion = t
	fresh := func() *Diagram { return paint(describe(step, t.last.v, t.last.namespace), t.root) }
	if t.within == nil || t.isSample { // the states of a sample have a note that others lack
		return fresh()
	}
	return t.within.diagramOf(s, now, fresh)
}

func (t *planner) show(d *Diagram, at float64) {
	t.Show(d.Shapes, at)
	t.shown, t.held = d, d.Shapes
}

// play adds a beat to the schedule.
func (t *planner) play(b beat) {
	now := t.events[b.first].At
	if t.shown == nil || t.applied < b.first {
		t.countDown(now, t.events[t.applied:b.first])
		t.advance(b.first)
		t.show(t.draw(t.s, now), t.End)
		t.previous = hop{}
	}
	t.advance(b.end)
	after := t.still
	if b.end < len(t.events) {
		after = t.draw(t.s, now)
	}
	t.travel(b.hops, after)
}

// countDown shows the rings and the progress bars while time passes between two beats.
func (t *planner) countDown(until int64, skipped []trace.Event) {
	const frames, frameMs = 3, 90
	hasClock := len(t.s.Heap) > 0 || len(t.s.Totals().Processing) > 0
	onlyTimePasses := len(skipped) > 0 && skipped[0].At == until && until > t.s.At
	if t.shown == nil || !hasClock || !onlyTimePasses || t.isSample {
		return
	}
	for i := int64(1); i < frames; i++ {
		t.End += frameMs
		t.show(t.draw(t.s, t.s.At+(until-t.s.At)/frames*i), t.End)
	}
	t.End += frameMs
}

// trip is a hop with its way.
type trip struct {
	diagram.Trip
	hop            hop
	source, target flow.Item
	stopsShort     bool // see diagram.Arrival
	pulses         bool // the target glows, and no token travels to it

	request diagram.Trip // of a call, before the trip itself; it has no way if there is none
	origin  flow.Item    // the item that turns into the request
}

// plan finds the way of a hop from one diagram to another. The way is nil if the diagrams lack a place.
func (t *planner) plan(h hop, before, after *Diagram) trip {
	tokenOf := t.last.token
	if h.isKey && !strings.HasPrefix(h.to, IndexPart) {
		tokenOf = t.last.queueToken
	}
	token := tokenOf(h.key)
	token.IsKey = h.isKey
	token.Crossed = h.crossed
	token.Hollow = h.hollow
	token.Failed = h.failed
	if h.to == HeapPart && before.standIn(h.from) == "" {
		h.from = callerPlace
	}
	source, _ := before.find(h.from, token.Key, h.source, strings.HasPrefix(h.from, "handler "))
	target, _ := after.find(h.to, token.Key, h.target, true)
	if isUnnamed := target.Rect.H == t.Token && target.Label == ""; isUnnamed { // its place is too narrow for its name
		token = token.WithLabel("")
	}
	way := route(before, after, source.Stop, target.Stop)
	tr := trip{Trip: diagram.Trip{ID: target.ID, Token: token, From: h.from, To: h.to, Way: way}, hop: h, source: source, target: target}
	if h.isCall {
		t.planCall(&tr, before, after)
	}
	if tr.pulses || len(tr.Way) < 2 {
		tr.Way = nil
		return tr
	}
	t.keepToAisles(&tr, before, after)
	tr.pulses = tr.stopsShort && h.to == HeapPart // or else its arrival would be easy to miss
	becomesDot := tr.ID == "" && (h.to == QueuePart || h.to == HeapPart || h.to == ProcessingPart)
	tr.stopsShort = tr.stopsShort || becomesDot
	return tr
}

// travel plays the hops of a beat. The first ones bring the change. Those that continue from where they arrive,
// such as keys on their way to an index, follow it.
func (t *planner) travel(hops []hop, after *Diagram) {
	before := t.shown
	var causes, effects []trip
	reached := map[string]bool{}
	for _, h := range hops {
		list, from := &causes, before
		if isIndexing := h.from == StorePart && h.isKey; reached[h.from] || isIndexing {
			list, from = &effects, after
		}
		if tr := t.plan(h, from, after); tr.Way != nil || tr.request.Way != nil || tr.pulses {
			*list = append(*list, tr)
			reached[h.to] = h.to != h.from
		}
	}
	changed := t.cause(causes, after)
	start := t.End
	for _, effect := range effects {
		at := start
		start += diagram.TrainMs
		if effect.request.Way != nil {
			at = t.Travel(effect.request, at)
		}
		if effect.stopsShort {
			effect.ID = ""
		}
		if effect.Way != nil {
			t.Hide(effect.target.ID, changed, t.Travel(effect.Trip, at))
		}
	}
}

// cause sends the requests of some trips, and then their tokens. It returns when the next state is shown.
func (t *planner) cause(trips []trip, after *Diagram) (changed float64) {
	var train []trip
	var leaving []string
	starts, arrivals := make([]float64, len(trips)), make([]float64, len(trips))
	for i, tr := range trips {
		if tr.request.Way != nil {
			starts[i] = t.End
			arrivals[i] = t.Travel(tr.request, t.End)
			leaving = append(leaving, departing(tr.origin, after))
			if tr.origin.Place == HeapPart {
				t.recount(HeapPart, after, starts[i])
			}
		}
		if tr.Way != nil {
			train = append(train, tr)
		}
	}
	admitted := t.End
	if train == nil {
		changed = t.change(after, leaving...)
	} else {
		changed = t.bring(train, after, leaving)
	}
	for i, tr := range trips {
		if tr.pulses {
			t.Pulse(tr.Trip, cmp.Or(tr.target.Rect, layout.Square(tr.target.At, t.Token)), changed)
		}
		if way := tr.request.Way; way != nil {
			until := changed
			if enters := tr.Way != nil && tr.From == gatePlace; enters {
				until = admitted
			}
			t.Wait(tr.request, tr.request.Token.Rect(way[len(way)-1], t.Token), arrivals[i], until)
			t.Hide(departing(tr.origin, after), starts[i], changed)
		}
	}
	return changed
}

// departing returns the ID of an item if the next state no longer has it in its place, or else "".
func departing(item flow.Item, after *Diagram) string {
	if moved, stays := after.sameItem(item); stays && moved.Place == item.Place && !moved.Done {
		return ""
	}
	return item.ID
}

// change shows a state that no token brings, and returns when.
func (t *planner) change(after *Diagram, leaving ...string) float64 {
	at := t.End + diagram.SettleMs/2
	t.extendLanes(after, at-diagram.SettleMs)
	t.settle(after, leaving, at)
	t.show(after, at)
	t.End = at + diagram.SettleMs/2
	t.previous = hop{}
	return at
}

// bring sends a train of tokens, and returns when the next state is shown.
func (t *planner) bring(train []trip, after *Diagram, leaving []string) (changed float64) {
	first, start := train[0].hop, t.End
	followsLast := first.from == t.previous.from && first.to == t.previous.to
	if first.from == ServerPart && followsLast {
		start = t.departed + diagram.TrainMs
	}
	arrivals := make([]diagram.Arrival, len(train))
	for i, tr := range train {
		arrivals[i] = diagram.Arrival{Trip: tr.Trip, Leaves: departing(tr.source, after), Place: tr.target.Rect, StopsShort: tr.stopsShort}
		leaving = append(leaving, arrivals[i].Leaves)
		t.previous, t.departed = tr.hop, start+float64(i)*diagram.TrainMs
	}
	t.extendAisle(train, start)
	t.extendLanes(after, start)
	changed = t.Bring(arrivals, start)
	t.settle(after, leaving, changed)
	if share, crosses := t.laneCrossing(&train[0], after); crosses && len(train) == 1 {
		t.recount(QueuePart, after, min(changed, start+share*(t.Arrived()-start)))
	}
	t.show(after, changed)
	return changed
}
