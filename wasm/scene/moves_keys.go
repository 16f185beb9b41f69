package scene

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// keyCalls is what a step did with one key.
type keyCalls struct {
	last               int // the index of its last call to the queue
	added, due, merged bool
	taken              bool
	received           bool // it came from waitingForAddCh and skipped the heap
}

// keys moves each key once, at its last call.
func (t *transition) keys(events []trace.Event) {
	calls := map[trace.ID]keyCalls{}
	for i, e := range events {
		c := calls[e.Key]
		switch e.Op {
		case trace.HeapDue, trace.QueueFetch:
			c.due = true
		case trace.HeapReceive:
			if e.Case() != trace.CaseReady {
				continue
			}
			c.received = true
		case trace.QueueAdd:
			raised := i > 0 && events[i-1].Op == trace.QueueRaise
			c.added = true
			c.merged = c.merged || e.Case() == trace.CaseMerged && !raised
		case trace.QueueGet:
			c.taken = true
		case trace.QueueDone, trace.QueueStray:
		default:
			continue
		}
		c.last = i
		calls[e.Key] = c
	}
	for i, e := range events {
		switch c, called := calls[e.Key]; {
		case called && c.last == i:
			t.key(KeyID(t.state, e.Key), c)
		case e.Op == trace.HeapAdd:
			t.delay(KeyID(t.state, e.Key))
		case e.Op == trace.Broken:
			t.add(Move{ID: KeyID(t.state, e.Key), Kind: Shake, DurMs: shakeMs})
			fallthrough
		case e.Op == trace.QueueSkip:
			t.add(Move{ID: KeyID(t.state, e.Key) + "+", Kind: Shake, DurMs: shakeMs})
		}
	}
	const mostTrails = 4 // more dotted lines than this are a tangle
	for i := 0; len(calls) > mostTrails && i < len(t.moves); i++ {
	}
}

func partOf(d *pipeline.Diagram, id string) string {
	item, _ := find(d, func(item pipeline.Item) bool { return item.ID == id })
	return item.Part
}

func ticketOf(keyID string) string { return "ticket:" + strings.TrimPrefix(keyID, "key:") }

// key moves the cards of a key. A key that is both queued and processing has a second card.
func (t *transition) key(id string, calls keyCalls) {
	moves := len(t.moves)
	second := id + "+"
	was := partOf(t.from, id)
	if t.before[second] != nil && t.after[second] == nil { // the worker's card leaves, and the second takes its ID
		if t.before[id] != nil {
			t.rename(id, id+"-")
			t.fadeOut(id + "-")
		}
		t.rename(second, id)
		was = partOf(t.from, second)
	}
	t.card(id, was, calls)
	t.card(second, partOf(t.from, second), calls)
	if at := cmp.Or(t.after[second], t.after[id]); calls.merged && at != nil {
		t.merged(id, at)
	}
	for i := moves; calls.received && i < len(t.moves); i++ {
	}
	if len(t.moves) > moves {
		t.next()
	}
}

// card moves one card of a key from the part in which it was.
func (t *transition) card(id, was string, calls keyCalls) {
	from := t.before[id]
	to := t.after[id]
	is := partOf(t.to, id)
	get := t.to.Route(pipeline.QueuePart, pipeline.ProcessingPart)
	wholeReconcile := was == pipeline.QueuePart && calls.taken && to == nil
	switch {
	case from == nil && to != nil:
		via := t.entrance(id, calls)
		if is != pipeline.QueuePart && calls.taken {
			via = slices.Concat(via, get)
		}
		if via != nil {
			t.slide(id, via)
		}
	case from == nil || was == is:
	case wholeReconcile && get != nil:
		t.leave(id, append(slices.Clip(get), t.to.Parts[pipeline.ProcessingPart].Centre()), slideMs)
	case to == nil:
		t.leave(id, []layout.Point{{X: from.x, Y: from.y + 20}}, slideMs)
	case was == pipeline.QueuePart:
		t.slide(id, get)
	case is == pipeline.QueuePart:
		t.slide(id, t.to.Route(pipeline.BothPart, pipeline.QueuePart))
	default:
		t.slide(id, nil)
	}
}

// entrance returns the way by which a key entered the queue, or nil if it was there already.
func (t *transition) entrance(id string, calls keyCalls) []layout.Point {
	if calls.received {
		return t.to.Route(pipeline.ChannelPart, pipeline.LoopPart)
	}
	if !calls.due && calls.added {
		return t.to.Route(pipeline.HandlersPart, pipeline.QueuePart)
	}
	if !calls.due {
		return nil
	}
	via := t.to.Route(pipeline.HeapPart, pipeline.QueuePart)
	if ticket := t.before[ticketOf(id)]; ticket != nil {
		return slices.Concat([]layout.Point{ticket.point()}, via)
	}
	return via
}

// merged shows an Add that changes nothing: a label "+0" touches the key and dissolves.
func (t *transition) merged(id string, at *anchor) {
	top := at.shapes[0].Y
	var c draw.Canvas
	c.Box(at.x-18, top-34, 36, 22, 4, draw.Plate, draw.Neutral, 1.5).Dash = [2]float64{4, 4}
	c.Words(at.x, top-18, 15, draw.Middle, draw.Text, draw.Bold("+0"))
	t.add(Move{ID: id, Kind: Drop, Path: draw.From(at.x, top-23).V(top - 8).Segs, DurMs: dropMs, Shapes: c.Out})
}

// delay moves a new entry of the delay heap from its key.
func (t *transition) delay(keyID string) {
	id := ticketOf(keyID)
	key := t.before[keyID]
	isNew := t.after[id] != nil && t.before[id] == nil
	if isNew && key != nil && !t.done[id] {
		t.slide(id, []layout.Point{key.point()})
		t.next()
	}
}

// heapSwaps moves the entries of the heap's tree and array, one swap after another.
func (t *transition) heapSwaps(before *state.State, events []trace.Event) {
	const swapMs = 250
	for _, kind := range []string{"ticket:", "slot:"} {
		id := func(key trace.ID) string { return kind + pipeline.UniqueName(t.state, key) }
		place := func(i int) *anchor {
			if i < len(t.state.Heap) {
				return t.after[id(t.state.Heap[i].Key)]
			} else if i < len(before.Heap) {
				return t.before[id(before.Heap[i].Key)]
			}
			return nil
		}
		last := map[string]*anchor{}
		for n, swap := range pipeline.HeapSwaps(before, events) {
			for _, hop := range swap {
				entry := id(hop.Key)
				from := cmp.Or(last[entry], t.before[entry], place(hop.From))
				to := place(hop.To)
				if from == nil || to == nil || t.after[entry] == nil {
					continue
				}
				last[entry] = to
				t.done[entry] = true
				t.add(Move{ID: entry, Kind: Slide, Path: through(from.point(), to.point()), StartMs: fillMs + float64(n)*swapMs, DurMs: swapMs})
			}
		}
	}
}
