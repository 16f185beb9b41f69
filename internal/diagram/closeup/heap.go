package closeup

import (
	"math"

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

// The numbers of entries in a tree of two, three and four levels.
const tinyTree, smallTree, largeTree = 3, 7, 15

// Sizes, px.
const (
	clockH     = 59.0
	arrayH     = 52.0
	siftLogW   = 236.0
	siftLogH   = 6 * lineH // on a phone
	turnH      = 30.0      // on a phone, of the track from the array's end back to the gate
	lowestTree = 116.0
)

// exists is false for a priority queue, which keeps no array, and with waitingForAddCh, which only the pipeline draws.
func (*delayHeap) exists(s *state.State) bool { return !s.Priorities() && !s.Channels.On }

func (h *delayHeap) measure(chapter []*sheet) (w, height float64) {
	h.from = chapter[0].now
	for _, s := range chapter {
		from, to := s.step.timeSpan()
		h.from, h.to = min(h.from, from), max(h.to, to)
		h.fullest = max(h.fullest, s.step.mostDelayed())
	}
	w, height = 630, 170+arrayH+clockH
	if chapter[0].isNarrow() {
		height += siftLogH + clockH + turnH
	} else if h.fullest > smallTree {
		w, height = 720, height+40
	}
	w += 3 * chapter[0].growth()
	h.legendH = chapter[0].legendHeight(w)
	return w, height + h.legendH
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
	const narrowestQueue, entranceW, queueGap = 196, 112, 5
	pose := h.pose
	if s.phase != posed {
		pose = restingPose(s)
	}
	least := lowestTree + arrayH + clockH
	if s.isNarrow() {
		least += 3*lineH + clockH + turnH
	}
	r := s.aboveLegend(h.legendH, least)
	box := layout.Rect{W: r.W, H: r.H - clockH}
	fullest := max(h.fullest, len(pose.array))
	slots, logW := smallTree, siftLogW
	if fullest <= tinyTree {
		slots = tinyTree
	}
	if fullest <= smallTree {
		logW = max(logW, min(logW+2*s.growth(), 0.38*r.W))
	}
	tree := layout.Rect{X: pad, W: r.W - logW - 2*pad, H: box.H - arrayH}
	log := layout.Rect{X: tree.Right() + pad/2, Y: 6, W: logW, H: tree.H - 6}
	arrayW := max(0.55*r.W, pad+float64(fullest)*(s.tokenW+cellMargins))
	arrayW = math.Floor(min(arrayW, r.W-narrowestQueue))
	clock := layout.Rect{Y: box.H + 3, W: arrayW - pad, H: clockH}
	queue := layout.Rect{X: arrayW, Y: box.H + queueGap, W: r.W - arrayW, H: clockH - queueGap}
	if s.isNarrow() {
		box.H -= clockH + turnH
		log = layout.Rect{X: pad, W: r.W - 2*pad, H: max(2*lineH, min(siftLogH, box.H-arrayH-lowestTree))}
		log.Y = box.H - arrayH - log.H
		tree.W, tree.H = log.W, log.Y
		queue.X, queue.Y, queue.W = 0, box.H+turnH+queueGap, r.W
		clock.W, arrayW = r.W, r.W-entranceW
	} else if fullest > smallTree && tree.W >= 360 {
		slots = largeTree
		log.X, log.W = log.X+pad, log.W-pad+2 // the last time of the third level needs the room
	}
	diagram.PaintHeapBox(&s.frames, box)
	s.title(point(pad, 16), max(heapTitleW, (tree.W-s.tokenW)/2-40), diagram.HeapTitle).Zone = "heap"
	pose.paintTree(s, tree, slots)
	pose.paintLog(s, log)
	array := layout.Rect{X: pad, Y: box.H - arrayH, W: arrayW - pad, H: arrayH}
	addW := s.tokenRoom(r.W - arrayW - 46) // leaves room for the call's name
	pose.paintArray(s, array, slots, fullest)
	pose.paintCall(s, array, addW)
	paintReadyQueue(s, queue, addW)
	h.paintClock(s, clock, pose.array)
	s.legendBelow(r.H)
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

// subdivided returns a straight way in short pieces, whose bounds follow a diagonal closely.
func subdivided(from, to layout.Point) (way []layout.Point) {
	const pieces = 12
	for i := 0.0; i <= pieces; i++ {
		way = append(way, point(from.X+(to.X-from.X)*i/pieces, from.Y+(to.Y-from.Y)*i/pieces))
	}
	return way
}

// exchange lets two entries of the tree change places.
func (m *motion) exchange(a, b trace.ID) {
	var trips []diagram.Trip
	s := m.shown
	labels := diagram.Labels(s.Out, s.queueID("ticket", a), s.queueID("ticket", b))
	for _, pair := range [][2]trace.ID{{b, a}, {a, b}} {
		id := s.queueID("ticket", pair[0])
		from, hasFrom := s.places[id]
		to, hasTo := s.places[s.queueID("ticket", pair[1])]
		if hasFrom && hasTo {
			way := []layout.Point{from, to}
			w := min(widthOf(s.painted(id)), widthOf(s.step.Key(pair[0]).FitWay(subdivided(from, to), TokenSize, s.W, labels)))
			trips = append(trips, diagram.Trip{ID: id, Token: fit(s.painted(id), w), Way: way})
		}
	}
	m.End += diagram.SettleMs
	m.Slide(trips, m.End)
}
