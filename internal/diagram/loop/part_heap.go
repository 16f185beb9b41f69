package loop

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// heapKeys is the number of delayed keys that are drawn with their times.
const heapKeys = 7

// delayedTokens returns the delayed keys in the order of the heap's array. The first is due next.
func (f *frame) delayedTokens(c *controller) tokenList {
	keys := make([]trace.ID, len(c.Heap))
	for i, wait := range c.Heap {
		keys[i] = wait.Key
	}
	return f.keyTokens(c, heapPlace, keys, func(i int) card {
		wait, prefix := c.Heap[i], ""
		if k, _ := c.Key(wait.Key); k.Bits != 0 {
			prefix = "delayed:"
		}
		it := f.keyCard(c, wait.Key, prefix)
		it.Delayed = true
		it.Remaining = float64(max(wait.Due-f.Now, 0)) / float64(max(wait.Due-wait.Since, 1))
		it.notes = []string{f.say("key.in", "t", draw.Due(wait.Due-f.Now))}
		return it
	})
}

// paintHeap draws the delay heap on its own track from the workers to the gate.
func (p controllerPainter) paintHeap(c *controller, q *queuePlaces) {
	s, y := p.delayedTokens(c), q.heapY
	p.branch(pt(p.getX-p.token, p.workerY), pt(p.getX, p.workerY), pt(p.getX, y), pt(p.addX, y), pt(p.addX, q.gate.Y), q.gate)
	diagram.PaintHeapBox(&p.stations, q.heap)
	p.stop(s.place, pt(q.heap.Centre().X, y))
	p.legs = append(p.legs, leg{op: trace.HeapAdd, component: c.id, badge: pt(p.addX, y)})

	room := between(q.words.X, y-p.token/2, q.words.Right(), q.heap.Bottom())
	words := room.Inset(layout.Insets{Top: p.token + flow.RingGap})
	var summary [][]draw.Run
	if s.total > 0 && !p.paintListedKeys(s, room) && !p.paintTimedKeys(s, room) {
		room.H = p.token
		crowd := s
		crowd.card = func(i int) card {
			c := s.card(i)
			c.Delayed = s.total == 1 // rings would touch each other
			return c
		}
		_, per := p.paintTokens(crowd, room, false, nil)
		p.labelKeys(s, words, per)
		summary = p.keyCount(s.total)
		if note := s.card(max(s.pinned, 0)).notes[0]; p.linesIn(words.H) == 0 && s.total <= maxLabelled {
			summary = [][]draw.Run{line(grey(note)), line(grey(lastWords(note)))}
		}
	}
	heading := rect{X: room.X, Y: q.heap.Y + 1, W: room.W, H: p.lineH}
	if p.vertical { // the track at its right is further away
		heading.W += 4
	}
	p.paintHeading(heading, s.place, summary, p.partName(diagram.HeapTitle), p.partName("diagram.heap.short"))
}

// heapRows returns how many rows of keys with their times fit in some room.
func (m *metrics) heapRows(room rect) int { return int((room.H + flow.RingGap + 1) / m.heapRowH()) }

// paintListedKeys draws each key beside its time, if a tree has no room for the names or the times and a list has.
func (p controllerPainter) paintListedKeys(s tokenList, room rect) bool {
	pitch, leaves := p.token+2, 1<<diagram.HeapLevel(s.total-1)
	suitsTree := s.total == 1 || float64(leaves)*(p.keyW+flow.RingGap) <= room.W
	if suitsTree && p.heapRows(room) > 0 || s.total > heapKeys || float64(s.total)*pitch > room.H {
		return false
	}
	for i := range s.total {
		if !fits(room.W-compactW, grey(lastWords(s.card(i).notes[0]))) {
			return false
		}
	}
	for i := range s.total {
		c := s.card(i)
		c.Delayed = s.total == 1 // rings would touch each other
		time := line(grey(lastWords(c.notes[0])))
		p.dress(&c, room.W-draw.Width(time, minText))
		width := c.Token.Width(p.token)
		at := pt(room.X+width/2, room.Y+p.token/2+float64(i)*pitch)
		p.put(&c, s.place, at)
		p.As(c.ID, func() { p.write(between(room.X+width, at.Y-p.lineH/2, room.Right(), room.Bottom()), draw.End, time) })
	}
	return true
}

// paintTimedKeys draws each key above its time, as a tree or else in a row. It returns false if neither fits.
func (p controllerPainter) paintTimedKeys(s tokenList, room rect) bool {
	const narrowest = 42 // px for a time
	rows, depth := p.heapRows(room), diagram.HeapLevel(s.total-1)
	isTree := depth < rows
	slot := func(i int) (point, float64) {
		if isTree {
			return diagram.HeapSlot(pt(room.Centre().X, room.Y+p.token/2), room.W, p.heapRowH(), i)
		}
		width := room.W / float64(s.total)
		return pt(room.X+(float64(i)+0.5)*width, room.Y+p.token/2), width
	}
	if _, width := slot(s.total - 1); s.total > heapKeys || rows == 0 || width < narrowest {
		return false
	}
	for i := range s.total {
		c := s.card(i)
		at, width := slot(i)
		if isTree && i > 0 {
			parent, _ := slot((i - 1) / 2)
			parent.Y += p.token/2 + flow.RingGap + p.lineH // below its time
			diagram.PaintHeapEdge(&p.stations, at, parent)
		}
		p.dress(&c, width-2*flow.RingGap)
		p.put(&c, s.place, at)
		time := line(grey(lastWords(c.notes[0])))
		if s.total == 1 {
			time = firstFitting(width, line(grey(c.notes[0])), time)
		}
		below := rect{X: at.X - width/2, Y: at.Y + p.token/2 + flow.RingGap, W: width, H: p.lineH}
		p.As(c.ID, func() { p.write(below, draw.Middle, time) })
	}
	return true
}
