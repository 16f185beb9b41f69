package closeup

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// delayHeap draws the delay heap as a tree and an array, with the comparisons of its latest call, a clock and the
// queue.
type delayHeap struct {
	fullest  int   // the most entries in the chapter
	from, to int64 // the chapter's times and ready times, ns
	legendH  float64

	pose heapPose // of a posed sheet
}

// heapPose is a moment of a call.
type heapPose struct {
	array []state.Wait
	call  *heapCall // or nil
	told  int       // how many of its moves are listed

	current  *siftMove // the last of those, if it is about to happen
	isMoving bool      // its tokens are on their way
}

// The numbers of entries in a tree of three and of four levels.
const smallTree, largeTree = 7, 15

// Sizes, px.
const (
	clockH     = 53.0
	arrayH     = 52.0
	siftLogW   = 236.0
	siftLogH   = 6 * lineH // on a phone
	lowestTree = 116.0
)

// exists is false for a priority queue, which keeps no array, and with waitingForAddCh, which only the pipeline draws.
func (*delayHeap) exists(s *state.State) bool { return !s.Priorities() && !s.Channels.On }

func (h *delayHeap) measure(chapter []*sheet) (w, height float64) {
	h.from = chapter[0].now
	for _, s := range chapter {
		from, to := s.step.timeSpan()
		h.from, h.to = min(h.from, from), max(h.to, to)
		h.fullest = max(h.fullest, len(s.state.Heap), len(s.step.Prev.Heap))
	}
	w, height = 630, 170+arrayH+clockH
	if chapter[0].isNarrow() {
		height += siftLogH + clockH
	} else if h.fullest > smallTree {
		w, height = 720, height+40
	}
	h.legendH = queueLegendHeight(chapter, w)
	return w, height + h.legendH
}

// restingPose returns the state's array with the step's latest call.
func restingPose(s *sheet) heapPose {
	pose, events := heapPose{array: s.state.Heap}, s.happened()
	i := latest(events, heapOps)
	if i < 0 {
		return pose
	}
	before := s.step.Prev.Apart()
	for _, e := range events[:i] {
		before.Apply(e)
	}
	if pose.call = replayHeapCall(before.Heap, events[i]); pose.call != nil {
		pose.told = len(pose.call.moves)
	}
	return pose
}

func (h *delayHeap) paint(s *sheet) {
	pose := h.pose
	if s.phase != posed {
		pose = restingPose(s)
	}
	least := lowestTree + arrayH + clockH
	if s.isNarrow() {
		least += 3*lineH + clockH
	}
	r := s.aboveLegend(h.legendH, least)
	box := layout.Rect{W: r.W, H: r.H - clockH}
	tree := layout.Rect{X: pad, W: r.W - siftLogW - 2*pad, H: box.H - arrayH}
	log := layout.Rect{X: tree.Right() + pad/2, Y: 6, W: siftLogW, H: tree.H - 6}
	clock := layout.Rect{Y: box.H, W: r.W - 190, H: clockH}
	queue := layout.Rect{X: clock.W + pad, Y: box.H, W: r.W - clock.W - pad, H: clockH}
	slots := smallTree
	if s.isNarrow() {
		box.H -= clockH
		log = layout.Rect{X: pad, W: r.W - 2*pad, H: max(2*lineH, min(siftLogH, box.H-arrayH-lowestTree))}
		log.Y = box.H - arrayH - log.H
		tree.W, tree.H = log.W, log.Y
		queue.X, queue.Y, queue.W = 0, box.H, r.W
		clock.W = r.W
	} else if h.fullest > smallTree && tree.W >= 360 {
		slots = largeTree
		log.X, log.W = log.X+pad, log.W-pad+2 // the last time of the third level needs the room
	}
	s.frame(box, delayBox).ID = "zone:heap"
	s.title(point(pad, 16), tree.W/2-40, "closeup.heap").Zone = "heap"
	pose.paintTree(s, tree, slots)
	pose.paintLog(s, log)
	end := pose.paintArray(s, layout.Rect{X: pad, Y: box.H - arrayH, W: r.W - pad, H: arrayH}, slots)
	paintReadyQueue(s, queue, end.Y)
	h.paintClock(s, clock, pose.array)
}

func (h *delayHeap) play(m *motion) {
	const mostCalls, readMs = 8, 650
	m.eachCall(heapOps, mostCalls, func(i int) {
		m.advance(i)
		e := m.events[i]
		call := replayHeapCall(m.state.Heap, e)
		if call == nil {
			return
		}
		paint := func(pose heapPose) *sheet {
			h.pose = pose
			h.pose.call = call
			return m.paint(posed)
		}
		token := m.step.Key(e.Key)
		m.hold(paint(heapPose{array: m.state.Heap}), 0)
		if e.Op != trace.HeapDue {
			arrived := paint(heapPose{array: call.start})
			m.bring(arrived, leg{token: token, from: heapEntrance, to: arrived.slotOf(e.Key)})
		}
		for n, move := range call.moves {
			pose := heapPose{array: call.after(n), told: n + 1, current: &move}
			m.hold(paint(pose), readMs)
			if move.swaps() {
				pose.isMoving = true
				m.hold(paint(pose), 0)
				m.exchange(move.a.Key, move.b.Key)
			}
		}
		m.hold(paint(heapPose{array: call.after(len(call.moves)), told: len(call.moves)}), diagram.StopMs)
		m.advance(i + 1)
		if e.Op == trace.HeapDue {
			m.addDue(e.Key)
		}
	})
}

// exchange lets two entries of the tree change places.
func (m *motion) exchange(a, b trace.ID) {
	var trips []diagram.Trip
	s := m.shown
	for _, pair := range [][2]trace.ID{{b, a}, {a, b}} {
		id := s.queueID("ticket", pair[0])
		from, hasFrom := s.places[id]
		to, hasTo := s.places[s.queueID("ticket", pair[1])]
		if hasFrom && hasTo {
			trips = append(trips, diagram.Trip{ID: id, Token: s.step.Key(pair[0]), Way: []layout.Point{from, to}})
		}
	}
	m.End += diagram.SettleMs
	m.Slide(trips, m.End)
}

// addDue takes a popped key from the end of the array to the queue, if the next event adds it.
func (m *motion) addDue(key trace.ID) {
	if m.applied == len(m.events) || m.events[m.applied].Key != key {
		return
	}
	m.advance(m.applied + 1)
	after := m.paint(0)
	to := after.queueID("key", key)
	if _, isDrawn := after.places[to]; !isDrawn {
		to = queueTail
	}
	left, ticket := m.End, after.queueID("ticket", key)
	m.bring(after, leg{token: after.step.Key(key), from: m.shown.slotOf(key), to: to, leaves: true})
	m.Hide(ticket, left, m.Shown())
}
