package loop

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// controllerPainter paints the queues and the workers, with their reads and writes.
type controllerPainter struct{ *painter }

// paintQueues draws the Workqueue box, with a section for each controller.
func (p controllerPainter) paintQueues() {
	isSubject := p.about(queuePart, "")
	if !p.view.Intro.NoQueue {
		flow.QueueBox.Paint(&p.back, p.queue)
	}
	p.emphasise(isSubject, part{what: queuePart}, func() {
		p.outlineIf(isSubject, p.queue, boxRadius)
		for i := range p.controllers {
			p.paintQueue(i)
		}
	})
	if p.hasChannel() {
		p.paintChannel()
	}
}

// paintQueue draws the sets, the tracks and the lane of a workqueue, and its heap if the run uses it.
func (p controllerPainter) paintQueue(i int) {
	c, q := &p.controllers[i], &p.queueParts[i]
	if p.isIntro() {
		p.paintIntroQueue(c, q)
		return
	}
	p.paintQueueTitle(i, q)
	q.PaintSets(&p.back)
	q.PaintTracks(&p.rails, q.heapY, p.returnX)
	p.tracks.LayOneWay(q.Gate(), pt(q.GetX(), q.Gate().Y), pt(q.GetX(), q.RowY(q.Rows-1)))
	for row := range q.Rows {
		p.tracks.Lay(pt(q.Processing.X, q.RowY(row)), pt(p.returnX, q.RowY(row)))
		if top := q.BehindGate(); q.BothW > 0 {
			p.tracks.Lay(pt(q.Processing.X, q.RowY(row)), pt(top.X, q.RowY(row)), top)
		}
	}
	p.legs = append(p.legs, leg{op: trace.QueueAdd, component: c.id, badge: pt(q.GetX(), q.Dirty.Bottom())})
	ready := p.readyTokens(c)
	per := p.paintLane(ready, q)
	if !q.IsBare {
		p.paintHeadings(c, q, ready, per)
	}
	if q.Heap.H > 0 {
		p.paintHeap(c, q)
	}
}

// paintHeadings names the sets, and counts the dirty keys. A dot in the lane stands for per keys.
func (p controllerPainter) paintHeadings(c *controller, q *queuePlaces, ready tokenList, per int) {
	dirty, both, processing := q.Headings()
	rest := p.paintHeading(dirty, ready.place, p.dirtySummary(c, ready, per), p.partName(diagram.DirtyTitle))
	p.write(rest, draw.End, p.laneTitle(ready, rest.W))
	if p.Detail.NoProcessing {
		return
	}
	processing = p.centred(processing).Inset(layout.Even(-headingReach, 0))
	if title := p.partName(diagram.ProcessingTitle); fits(processing.W, title...) {
		p.write(p.centred(both), draw.Middle, line(grey(p.partName(diagram.BothTitle)[0].Text)))
		p.write(processing, draw.Start, title)
	} else { // the set's name matters more than the overlap's
		w := draw.Width(title, minText)
		words := rect{X: processing.Right() - w, Y: processing.Y, W: w, H: processing.H}
		box(&p.stations, words.Inset(layout.Even(-1, 0)), 4, draw.Plate, draw.None) // hides the edge of the overlap
		p.write(words, draw.End, title)
	}
}

// centred returns the line of text in the middle of r's height.
func (m *metrics) centred(r rect) rect { return layout.Around(r.Centre(), r.W, m.lineH) }

// dirtySummary returns the ways to count the dirty keys, longest first.
func (f *frame) dirtySummary(c *controller, ready tokenList, per int) [][]draw.Run {
	held := c.heldCount()
	switch counts := f.keyCount(ready.total + held); {
	case per > 1:
		return slices.Insert(counts, 0, line(counts[0][0], grey("  "), f.scale(per)[0]))
	case held > 0 && ready.total <= 2*maxLabelled: // a number would seem to count only the lane
		return nil
	default:
		return counts
	}
}

// laneTitle names the lane, or else gives the priority of the key that matters most.
func (f *frame) laneTitle(ready tokenList, width float64) []draw.Run {
	if ready.total == 0 {
		return f.partName(diagram.LaneTitle)
	}
	c := ready.card(max(ready.pinned, 0))
	if c.notes == nil {
		return f.partName(diagram.LaneTitle)
	}
	name, short := grey(f.label(c.key)+": "), grey(lastWords(c.notes[0]))
	if ready.total == 1 {
		name.Text = ""
	}
	return firstFitting(width, line(name, grey(c.notes[0])), line(name, short), f.partName(diagram.LaneTitle))
}

// partName returns a name that all graphs share, without its explanation.
func (f *frame) partName(message string) []draw.Run {
	name, _, _ := strings.Cut(text.In(f.view.Lang, message), "  ")
	return line(draw.Bold(strings.Trim(name, "*")))
}

// keyCount returns the ways to say how many keys a set has, longest first. One key needs no count.
func (f *frame) keyCount(n int) [][]draw.Run {
	switch n {
	case 0:
		return [][]draw.Run{line(grey(f.say("empty")))}
	case 1:
		return nil
	case 2, 3, 4: // the tokens show what is counted
		return [][]draw.Run{line(grey(draw.Number(n)))}
	}
	return [][]draw.Run{line(grey(f.shared("keys", n))), line(grey(draw.Number(n)))}
}

// paintHeading writes one of a set's names, and after it one of some summaries of its keys. It returns the free room.
func (p controllerPainter) paintHeading(r rect, place string, summaries [][]draw.Run, names ...[]draw.Run) rect {
	least := 0.0
	if summaries != nil {
		least = draw.Width(summaries[len(summaries)-1], minText) + p.pad
	}
	r = p.centred(r)
	next := func(runs []draw.Run, width float64) {
		if runs != nil && fits(r.W, runs...) {
			width = min(r.W, max(draw.Width(runs, minText), min(draw.Width(runs, p.size), width)))
			p.write(rect{X: r.X, Y: r.Y, W: width, H: r.H}, draw.Start, runs)
			r = r.Inset(layout.Insets{Left: width + p.pad})
		}
	}
	next(firstFitting(r.W-least, names...), r.W-least)
	p.As(countID(place), func() { next(firstFitting(r.W, append(summaries, nil)...), r.W) })
	return r
}

// paintLane draws the lane and the ready keys from its head on, and returns how many keys a dot stands for.
func (p controllerPainter) paintLane(s tokenList, q *queuePlaces) (per int) {
	diagram.PaintLane(&p.stations, q.Lane)
	pad, y := diagram.LanePad(p.token), q.Gate().Y
	room := q.Lane.Inset(layout.Even(pad, pad))
	p.stop(s.place, pt(room.Right()-p.token/2, y))
	first := len(p.flow.Items)
	rest, below := p.paintHead(s, room)
	_, per = p.paintTokens(rest, below, diagram.TokenGap, true, nil)
	for i := first; i < len(p.flow.Items); i++ {
		if it := &p.flow.Items[i]; it.At.Y != y { // it enters a later row from the left
			x := room.X + it.Rect.W/2
			it.Siding = []point{pt(x, it.At.Y), pt(x, y)}
		}
	}
	return per
}

// paintHead names the first keys of a lane that cannot name them all. It returns the others, with the last rows.
func (p controllerPainter) paintHead(s tokenList, room rect) (rest tokenList, below rect) {
	lastRow := layout.Insets{Bottom: p.token + diagram.TokenGap}
	above, head := room.Inset(lastRow), s
	if above.Inset(lastRow).H >= p.token {
		above = above.Inset(lastRow)
	}
	if above.H < p.token || p.seats(s, room, diagram.TokenGap) != nil {
		return s, room
	}
	for head.total = min(s.total, maxLabelled); head.total > 0 && p.seats(head, above, diagram.TokenGap) == nil; {
		head.total--
	}
	if head.total == 0 {
		return s, room
	}
	used, _ := p.paintTokens(head, above, diagram.TokenGap, true, nil)
	rest = s
	rest.total, rest.pinned = s.total-head.total, max(-1, s.pinned-head.total)
	rest.key = func(i int) trace.ID { return s.key(head.total + i) }
	rest.card = func(i int) card { return s.card(head.total + i) }
	return rest, room.Inset(layout.Insets{Top: used + diagram.TokenGap})
}

func (p controllerPainter) paintQueueTitle(i int, q *queuePlaces) {
	c, room := &p.controllers[i], q.section.Inset(layout.Even(p.pad+2, 0))
	if i > 0 {
		p.back.Line(q.section.X, q.section.Y, q.section.Right(), q.section.Y, draw.Dirty, 1)
	}
	if i > 0 || p.vertical { // the track of the Adds passes the corner
		room = between(q.Junction().X+p.trackWidth()+2, room.Y, room.Right()+2, room.Bottom())
	}
	name, own := line(draw.Bold(p.say("part.queue"))), p.nameOf(c.id)
	if len(p.controllers) > 1 {
		name = firstFitting(room.W, append(name, grey(" "+own)), line(draw.Bold(own)))
	} else if !p.simulated {
		name = append(name, grey(" "+own))
	}
	p.linkedTitle(c.id, room, name)
}

// keyCard returns a key's card. The prefix sets its ID apart if the key is drawn several times.
func (f *frame) keyCard(c *controller, key trace.ID, prefix string) card {
	id := prefix + Hit{"key", c.id, f.rec.Text(key)}.ID()
	isExplained := f.asked && c.id == f.why.Controller && key == f.why.Key
	return card{Card: flow.Card{ID: id, Focus: isExplained}, objectRef: objectRef{c.id, key}}
}

func (f *frame) keyTokens(c *controller, place string, keys []trace.ID, describe func(i int) card) tokenList {
	key := func(i int) trace.ID { return keys[i] }
	return tokenList{placeOf(place, c.id), c.id, len(keys), slices.Index(keys, f.why.Key), key, describe}
}

func (p controllerPainter) readyTokens(c *controller) tokenList {
	return p.keyTokens(c, queuePlace, c.Queue, func(i int) card {
		k, _ := c.Key(c.Queue[i])
		it := p.keyCard(c, k.ID, "")
		it.Token.Count = k.Merged + 1
		if p.Detail.showsPriority(k.Priority) && p.view.Intro.Kind == "" {
			it.notes = []string{p.say("key.priority", "n", draw.Int(k.Priority))}
		}
		return it
	})
}

// isDirty reports whether a key with those bits needs a reconcile.
func isDirty(bits uint8) bool { return bits&(trace.Dirty|trace.Queued) != 0 }

func isHeldDirty(bits uint8) bool { return bits&trace.Processing != 0 && isDirty(bits) }

// heldCount returns how many keys wait for their own reconcile to end.
func (c *controller) heldCount() (n int) {
	for i := range c.Keys {
		if isHeldDirty(c.Keys[i].Bits) {
			n++
		}
	}
	return n
}

// workerKey returns the card of a worker's key, and whether that key is dirty again.
func (f *frame) workerKey(c *controller, w state.Worker) (it card, isDirty bool) {
	k, _ := c.Key(w.Key)
	it = f.keyCard(c, w.Key, "")
	it.Which = int64(w.Actor)
	if isDirty = isHeldDirty(k.Bits); isDirty {
		it.Token.Count = k.Merged // client-go's queue already counts the first Add as merged
		if k.Bits&trace.Queued != 0 {
			it.Token.Count++
		}
	}
	f.dress(&it)
	return it, isDirty
}

func (f *frame) hasChannel() bool {
	return slices.ContainsFunc(f.controllers, func(c controller) bool { return f.components[c.id].hasChannel })
}

// paintChannel draws a source.Channel, with the number of events that it sent in this step.
func (p controllerPainter) paintChannel() {
	frame, isSubject, received := p.channelBox, p.about(channelPart, ""), 0
	y := math.Round(frame.Centre().Y)
	for i, c := range p.controllers {
		if p.components[c.id].hasChannel {
			p.track(append([]point{pt(frame.Right()+p.trackWidth()/2, y)}, p.wayToQueue(y, i)...)...)
		}
		received += c.received
	}
	p.stop(channelPlace, pt(p.readX+1, y))
	count := ""
	if received > 1 {
		count = " ×" + draw.Number(received)
	}
	name := firstFitting(frame.W, line(draw.Bold("source.Channel"+count)), line(draw.Bold("Channel"+count)))
	plainBox.Paint(&p.back, frame)
	p.emphasise(isSubject, part{what: channelPart}, func() {
		p.outlineIf(isSubject, frame, boxRadius)
		p.write(between(frame.X, y-p.lineH/2, frame.Right(), frame.Bottom()), draw.Middle, name)
	})
}
