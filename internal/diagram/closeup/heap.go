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
	queued   int   // the most keys in the queue
	chapter  []*sheet

	plan *heapPlan // nil until the first paint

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

// The numbers of entries in a tree of two, three and four levels.
const tinyTree, smallTree, largeTree = 3, 7, 15

// exists is false for a priority queue, which keeps no array, and with waitingForAddCh, which only the pipeline draws.
func (*delayHeap) exists(s *state.State) bool { return !s.Priorities() && !s.Channels.On }

func (h *delayHeap) measure(chapter []*sheet) (w, height float64) {
	first := chapter[0]
	h.chapter, h.from = chapter, first.now
	for _, s := range chapter {
		from, to := s.step.timeSpan()
		h.from, h.to = min(h.from, from), max(h.to, to)
		h.fullest = max(h.fullest, s.step.mostDelayed())
		h.queued = max(h.queued, len(s.state.Queue))
	}
	w = 630
	if h.fullest > smallTree {
		w = 720
	}
	first.needWidth(first.tokenW + outlineIndent + outlineLabelsW + 2*pad)
	return w + 4*first.growth(), h.plans(first, h.fullest)[0].height(first, true)
}

// mostDelayed returns the most entries that the heap has during a step.
func (s Step) mostDelayed() int {
	n := len(s.Prev.Heap)
	most := max(n, len(s.State.Heap))
	for _, e := range s.Events {
		switch e.Op {
		case trace.HeapAdd:
			n++
			most = max(most, n)
		case trace.HeapDue:
			n--
		}
	}
	return most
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
	if fullest := max(h.fullest, len(pose.array)); h.plan == nil || h.plan.fullest != fullest {
		h.plan = h.choose(s, fullest)
	}
	at := h.plan.place(s)
	diagram.PaintHeapBox(&s.frames, at.box)
	titleW := max(heapTitleW, (at.tree.W-s.tokenW)/2-40)
	if h.plan.rootDrop > 0 { // a count can follow it
		titleW = heapTitleW
	}
	s.title(point(pad, 16), titleW, diagram.HeapTitle).Zone = "heap"
	pose.paintTree(s, at.tree, h.plan)
	if !h.plan.lacksLog {
		pose.paintLog(s, at.log)
	}
	pose.paintArray(s, at.array, h.plan)
	paintReadyQueue(s, at.queue, h.plan)
	h.paintClock(s, at.clock, pose.array)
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
		addAfter := leg{token: m.step.Key(e.Key), from: heapEntrance, to: arrayEnd}
		addAfter.token.Request = true
		m.hold(paint(heapPose{array: m.state.Heap}), 0)
		switch e.Op {
		case trace.HeapAdd:
			arrived := paint(heapPose{array: call.start})
			addAfter.to = arrived.slotOf(e.Key)
			m.bring(arrived, addAfter)
		case trace.HeapEarlier, trace.HeapIgnored: // the call ends outside the array, which has the key
			m.request(addAfter)
			m.hold(paint(heapPose{array: call.start}), 0)
			m.pulse(m.shown.queueID("ticket", e.Key))
		}
		for n, move := range call.moves {
			pose := heapPose{array: call.after(n), told: n + 1, current: &move}
			m.hold(paint(pose), readMs)
			if move.swaps() {
				pose.isMoving = true
				m.hold(paint(pose), 0)
				m.exchange(move.a.Key, move.b.Key, h.plan.isOutline)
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
func (m *motion) exchange(a, b trace.ID, isOutline bool) {
	var trips []diagram.Trip
	s := m.shown
	for _, pair := range [][2]trace.ID{{b, a}, {a, b}} {
		id := s.queueID("ticket", pair[0])
		from, hasFrom := s.places[id]
		to, hasTo := s.places[s.queueID("ticket", pair[1])]
		if hasFrom && hasTo {
			token := s.painted(id)
			if isOutline { // its tokens are aligned at the left
				to.X += (s.widthOf(token) - s.widthOf(s.painted(s.queueID("ticket", pair[1])))) / 2
			}
			trips = append(trips, diagram.Trip{ID: id, Token: token, Way: []layout.Point{from, to}})
		}
	}
	m.End += diagram.SettleMs
	m.Slide(trips, m.End)
}
