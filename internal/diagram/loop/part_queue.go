package loop

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// wayToQueue returns the corners of the way from the height y, at the right of the informers, to the gate of queue i.
func (l *places) wayToQueue(y float64, i int) []point {
	gate := l.queueParts[i].gate
	return []point{pt(l.addX, y), pt(l.addX, gate.Y), gate}
}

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

// paintQueue draws the dirty set with its gate and its lane, and the other parts that the run uses.
func (p controllerPainter) paintQueue(i int) {
	if p.view.Intro.NoWatch {
		return
	}
	c, q := &p.controllers[i], &p.queueParts[i]
	ready, held := p.readyTokens(c), p.heldTokens(c)
	head := pt(q.lane.Centre().X, q.headY)
	p.track(q.gate, pt(head.X, q.gate.Y), head, pt(p.getX, head.Y), pt(p.getX, p.workerY), pt(p.getX-p.token, p.workerY))
	p.stop(ready.place, head)
	if p.view.Intro.NoQueue {
		return
	}
	p.paintQueueTitle(i, q.section, between(q.words.X, q.section.Y, q.words.Right(), q.dirty.Y))
	p.legs = append(p.legs, leg{op: trace.QueueAdd, component: c.id, badge: pt(p.getX, head.Y+p.token*0.7)})
	var overlap rect
	if held.total > 0 {
		overlap = q.held
	}
	diagram.PaintSets(&p.back, q.dirty, overlap)
	diagram.PaintLane(&p.stations, q.lane)
	diagram.PaintGate(&p.stations, q.gate, rightwards, p.token)
	name := p.partName(diagram.DirtyTitle)
	if p.isIntro() {
		name = nil // the term comes later
	}
	p.paintHeading(q.heading.Inset(layout.Insets{Top: 1}), ready.place, p.keyCount(ready.total+held.total), name)
	per, words := p.paintLane(ready, q), q.words
	if q.held.H > 0 {
		p.paintHeld(held, q)
		if held.total > 0 {
			p.write(words, draw.Middle, p.heldLabel(c, held, words.W))
			words = words.Inset(layout.Insets{Top: p.lineH})
		}
	}
	p.labelKeys(ready, words, per)
	if q.heap.H > 0 {
		p.paintHeap(c, q)
	}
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

// paintHeading writes one of a set's names, and one of some summaries of its keys if that fits at the right.
func (p controllerPainter) paintHeading(r rect, place string, summaries [][]draw.Run, names ...[]draw.Run) {
	least := 0.0
	if summaries != nil {
		least = draw.Width(summaries[len(summaries)-1], minText)
	}
	name := firstFitting(r.W-least, names...)
	nameRoom := r
	nameRoom.W = min(r.W, max(draw.Width(name, minText), min(draw.Width(name, p.size), r.W-least)))
	p.write(nameRoom, draw.Start, name)
	rest := r.Inset(layout.Insets{Left: nameRoom.W - 1})
	p.As(countID(place), func() { p.write(rest, draw.End, firstFitting(rest.W, append(summaries, nil)...)) })
}

// paintLane draws the ready keys from the lane's head on, and returns how many keys a dot stands for.
func (p controllerPainter) paintLane(s tokenList, q *queuePlaces) (per int) {
	room, pitch := q.lane.Inset(layout.Even(lanePad, lanePad)), p.token+tokenGap
	isUpright := room.H > p.token
	if !isUpright {
		_, per = p.paintTokens(s, room, !p.vertical, nil)
		return per
	}
	rows := int((room.H + tokenGap) / pitch)
	toAisle := func(at point) []point { return []point{pt(room.Centre().X, at.Y)} }
	if s.total > rows*int((room.W+tokenGap)/pitch) {
		return p.paintDots(s, room, !p.vertical, toAisle)
	}
	columns := (s.total + rows - 1) / rows
	cell := (room.W + tokenGap) / float64(max(columns, 1))
	for row := rows - 1; row >= 0; row-- { // from the top, because a count reaches into the row above it
		for i := row * columns; i < min((row+1)*columns, s.total); i++ {
			c := s.card(i)
			p.dress(&c, cell-tokenGap)
			at := pt(room.Centre().X+(float64(columns-1)/2-float64(i%columns))*cell, q.headY-float64(row)*pitch)
			if columns == 1 {
				p.put(&c, s.place, at)
			} else {
				p.put(&c, s.place, at, toAisle(at)...)
			}
		}
	}
	return 1
}

// paintHeld draws the overlap of the dirty and processing sets, on the way back from the workers to the lane.
func (p controllerPainter) paintHeld(s tokenList, q *queuePlaces) {
	at, tail := q.held.Centre(), q.lane.X+p.token/2+lanePad
	if p.vertical {
		tail = q.lane.Right() - p.token/2 - lanePad
	}
	p.branch(at, pt(tail, at.Y), pt(tail, q.gate.Y))
	back := []point{pt(p.getX-p.token, p.workerY), pt(p.getX, p.workerY), pt(p.getX, at.Y), pt(tail, at.Y)}
	p.tracks.LayOneWay(back...)
	back[len(back)-1] = at
	diagram.PaintTrack(&p.rails, p.trackWidth()/2, back...)
	p.stop(s.place, at)
	room := layout.Around(at, q.held.W-2*(lanePad+tokenGap), p.token)
	if s.total != 1 {
		p.paintTokens(s, room, false, nil)
		return
	}
	c := s.card(0)
	p.dress(&c, room.W)
	p.put(&c, s.place, at)
}

// heldLabel names the overlap, or the worker that holds its key.
func (p controllerPainter) heldLabel(c *controller, s tokenList, width float64) []draw.Run {
	short := line(grey(p.say("held")))
	if p.isIntro() {
		return firstFitting(width, line(grey(p.sayIntro("part.again"))), nil)
	}
	for _, w := range c.Workers {
		if s.total == 1 && w.Busy && w.Key == s.key(0) {
			return firstFitting(width, line(draw.Regular(p.say("held.by", "actor", clean(w.Name)))), short, nil)
		}
	}
	return firstFitting(width, short, nil)
}

func (p controllerPainter) paintQueueTitle(i int, section, room rect) {
	c := &p.controllers[i]
	if i > 0 {
		p.back.Line(section.X, section.Y, section.Right(), section.Y, draw.Dirty, 1)
	} else if p.vertical {
		room = between(section.X+p.pad+2, room.Y, p.addX-compactW/2, room.Bottom())
	} else {
		room = section.Inset(layout.Even(p.pad+2, 0))
	}
	name := line(draw.Bold(p.say("part.queue")))
	if len(p.controllers) > 1 {
		own := label(p.rec, c.id)
		short := p.flow.Style.Names.Fit(draw.Bold(own), minText, room.W)
		name = firstFitting(room.W, append(name, grey(" "+own)), line(draw.Bold(short)))
	}
	p.linkedTitle(c.id, room, name)
}

// labelKeys writes what the painted tokens of some keys do not say: for all of them, or else for the pinned one.
func (p controllerPainter) labelKeys(s tokenList, words rect, per int) {
	free := p.linesIn(words.H)
	add := func(id string, lines ...[]draw.Run) {
		p.As(id, func() { p.write(words, draw.Middle, lines...) })
		words = words.Inset(layout.Insets{Top: float64(len(lines)) * p.lineH})
		free -= len(lines)
	}
	if per > 1 && free > 1 { // otherwise, the count gives the scale
		add("", firstFitting(words.W, p.scale(per), line(grey("1 : "+draw.Number(per)))))
	}
	first, end := 0, s.total
	if s.total > min(free, maxLabelled) {
		first = max(s.pinned, 0)
		end = first + 1
	}
	for i := first; i < end && free > 0; i++ {
		c := s.card(i)
		switch isNamed := p.showsName(&c); {
		case c.notes == nil && (isNamed || p.showsPartOfName(&c)): // a bare name would look like another key
		case isNamed && s.total == 1:
			add(c.ID, firstFitting(words.W, line(grey(c.notes[0])), line(grey(lastWords(c.notes[0])))))
		default:
			add(c.ID, p.keyLines(&c, words.W, free/(end-i))...)
		}
	}
}

// keyLines returns a key's label in at most n lines. In one line, a delay matters more than a name.
func (p controllerPainter) keyLines(c *card, width float64, n int) [][]draw.Run {
	if len(c.notes) > 0 && (n == 1 || !fits(width, grey(c.notes[0]))) {
		c.notes[0] = lastWords(c.notes[0])
	}
	if n == 1 && c.Delayed && !fits(width, draw.Bold(c.Name), grey("  "+c.notes[0])) {
		return [][]draw.Run{line(grey(c.notes[0]))}
	}
	return p.footnote(c, width, n)
}

// keyCard returns a key's card. The prefix sets its ID apart if the key is drawn several times.
func (f *frame) keyCard(c *controller, key trace.ID, prefix string) card {
	id := prefix + Hit{"key", c.id, f.rec.Text(key)}.ID()
	isExplained := f.asked && c.id == f.why.Controller && key == f.why.Key
	return card{Card: flow.Card{ID: id, Name: cardName(c.Name(key)), Focus: isExplained}, objectRef: objectRef{c.id, key}}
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

// heldKeys returns the keys that wait for their own reconcile to end.
func (c *controller) heldKeys() (keys []trace.ID) {
	for i := range c.Keys {
		if k := &c.Keys[i]; isHeldDirty(k.Bits) {
			keys = append(keys, k.ID)
		}
	}
	return keys
}

func (f *frame) heldTokens(c *controller) tokenList {
	keys := c.heldKeys()
	return f.keyTokens(c, heldPlace, keys, func(i int) card {
		k, _ := c.Key(keys[i])
		it := f.keyCard(c, k.ID, "")
		it.Token.Count = k.Merged // client-go's queue already counts the first Add as merged
		if k.Bits&trace.Queued != 0 {
			it.Token.Count++
		}
		return it
	})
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
