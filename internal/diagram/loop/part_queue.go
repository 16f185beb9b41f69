package loop

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// queueOf returns the part of the Queue box that belongs to controller i.
func (l *places) queueOf(i int) rect { return band(l.queue, i, max(l.queues, 1)) }

// wayToQueue returns the corners of the way from the height y, at the right of the informers, into queue i.
func (l *places) wayToQueue(y float64, i int) []point {
	laneY := l.railY(l.queueOf(i))
	return []point{pt(l.addX, y), pt(l.addX, laneY), pt(l.queue.Centre().X, laneY)}
}

// controllerPainter paints the queues and the workers, with their reads and writes.
type controllerPainter struct{ *painter }

// paintQueues draws the Queue box, with a section for each controller.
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

// paintQueue draws the ready keys in a lane with its head at the exit, and the other keys on a side track.
func (p controllerPainter) paintQueue(i int) {
	c, section := &p.controllers[i], p.queueOf(i)
	y := p.railY(section)
	room := section.Inset(layout.Even(p.gutter-3, 0))
	ready, later := p.readyTokens(c), p.laterTokens(c)
	if p.view.Intro.NoWatch {
		return
	}
	p.track(pt(room.Centre().X, y), pt(p.getX, y), pt(p.getX, p.workerY), pt(p.getX-p.token, p.workerY))
	p.stop(ready.place, pt(room.Centre().X, y))
	if p.view.Intro.NoQueue {
		return
	}
	p.paintQueueTitle(i, section, section.Inset(layout.Even(p.gutter+1, 0)))
	spare := section.Bottom() - y - 1.5*p.gutter // for the labels of both rows
	laterY := math.Round(y + p.gutter + min(spare*0.47, 5*p.lineH))
	lane := between(room.X-p.pad, y-p.token/2-3, room.Right()+p.pad, y+p.token/2+3)
	p.station(lane, lane.H/2, draw.Soft)
	words := p.below(room.X+2, room.Right()-2, y+1, laterY-p.gutter/2)
	p.paintKeys(ready, lane.Inset(layout.Even(3, 3)), words)
	if ready.total+later.total == 0 {
		p.write(words, draw.Middle, line(draw.Inked(p.say("empty"), draw.Text3)))
	}

	p.branch(pt(p.getX-p.token, p.workerY), pt(p.getX, p.workerY), pt(p.getX, laterY), pt(p.addX, laterY), pt(p.addX, y), pt(room.Centre().X, y))
	p.stop(later.place, pt(room.Centre().X, laterY))
	unused := max(0, room.W-float64(later.total)*(p.token+4)+3.9) / 2
	p.paintKeys(later, between(room.X+unused, laterY-p.token/2, room.Right()-unused, laterY+p.token/2), p.below(room.X, room.Right(), laterY+3, section.Bottom()))
	p.legs = append(p.legs, leg{op: trace.HeapAdd, component: c.id, badge: pt(p.addX, laterY)},
		leg{op: trace.QueueAdd, component: c.id, badge: pt(p.getX, y+p.token)})
}

func (p controllerPainter) paintQueueTitle(i int, section, room rect) {
	c := &p.controllers[i]
	if i > 0 {
		p.back.Line(section.X, section.Y, section.Right(), section.Y, draw.Dirty, 1)
	} else if p.vertical {
		room = between(section.X+p.pad+2, room.Y, room.Right(), room.Bottom())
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

// paintKeys draws a row of keys. It labels all of them, or else counts them and labels the pinned one.
func (p controllerPainter) paintKeys(s tokenList, row, words rect) {
	if s.total == 0 {
		return
	}
	var up siding
	if y := row.Centre().Y; p.hasSecondRow(s, row, words) {
		up = func(at point) []point { return []point{pt(at.X, y)} }
		row.H += p.token + 4
		words = words.Inset(layout.Insets{Top: p.token + 4})
	}
	_, per := p.paintTokens(s, row, !p.vertical, up)
	free := p.linesIn(words.H)
	add := func(id string, lines ...[]draw.Run) {
		p.As(id, func() { p.write(words, draw.Middle, lines...) })
		words = words.Inset(layout.Insets{Top: float64(len(lines)) * p.lineH})
		free -= len(lines)
	}
	if s.total <= free {
		for i := range s.total {
			c := s.card(i)
			add(c.ID, p.keyLines(&c, words.W, free/(s.total-i))...)
		}
		return
	}
	add("", firstFitting(words.W, line(draw.Bold(p.shared("keys", s.total))), line(draw.Bold(draw.Number(s.total)))))
	c := s.card(max(s.pinned, 0))
	if per > 1 && free > 1 { // otherwise, the count gives the scale
		add("", firstFitting(words.W, p.scale(per), line(grey("1 : "+draw.Number(per)))))
	}
	if free > 0 {
		add(c.ID, p.keyLines(&c, words.W, free)...)
	}
}

// hasSecondRow reports whether the keys of a side track need two rows to stay tokens, and have room for them.
func (p controllerPainter) hasSecondRow(s tokenList, row, words rect) bool {
	columns := int((row.W + 4) / (p.token + 4))
	needsTwo := columns < s.total && s.total <= 2*columns
	return needsTwo && strings.HasPrefix(s.place, laterPlace) && p.linesIn(words.H-p.token-4) >= 3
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
		if p.hasRoomForBadges() {
			it.Token.Count = k.Merged + 1
		} else if k.Merged > 0 {
			it.Version = "×" + draw.Number(k.Merged+1)
		}
		if k.Priority != 0 && p.view.Intro.Kind == "" {
			it.notes = []string{p.say("key.priority", "n", draw.Int(k.Priority))}
		}
		return it
	})
}

// laterTokens returns the keys that wait for their own reconcile to end, and then the delayed keys.
func (f *frame) laterTokens(c *controller) tokenList {
	var keys []trace.ID
	for i := range c.Keys {
		if k := &c.Keys[i]; k.Bits&trace.Processing != 0 && k.Bits&(trace.Dirty|trace.Queued) != 0 {
			keys = append(keys, k.ID)
		}
	}
	dirty, waits := len(keys), c.Sorted()
	for _, wait := range waits {
		keys = append(keys, wait.Key)
	}
	return f.keyTokens(c, laterPlace, keys, func(i int) card {
		if i < dirty {
			it := f.keyCard(c, keys[i], "again:")
			if !f.isIntro() {
				it.notes = []string{"dirty"}
			}
			return it
		}
		wait, prefix := waits[i-dirty], ""
		if k, _ := c.Key(wait.Key); k.Bits != 0 {
			prefix = "delayed:"
		}
		it := f.keyCard(c, wait.Key, prefix)
		it.Delayed, it.Which = true, delayedKey
		it.Remaining = float64(max(wait.Due-f.Now, 0)) / float64(max(wait.Due-wait.Since, 1))
		it.notes = []string{f.say("key.in", "t", draw.Due(wait.Due-f.Now))}
		return it
	})
}

// delayedKey tells a key's delayed token from its dirty one; see flow.Card.Which.
const delayedKey = 1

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
	name := draw.Bold("source.Channel")
	if received > 1 {
		name.Text += " ×" + draw.Number(received)
	}
	plainBox.Paint(&p.back, frame)
	p.emphasise(isSubject, part{what: channelPart}, func() {
		p.outlineIf(isSubject, frame, boxRadius)
		p.write(between(frame.X, y-p.lineH/2, frame.Right(), frame.Bottom()), draw.Middle, line(name))
	})
}
