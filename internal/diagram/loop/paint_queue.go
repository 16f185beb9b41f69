package loop

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/wasm/draw"
)

// entry is a key as it is drawn.
type entry struct {
	key     trace.ID
	note    string
	held    bool // by a worker
	delayed bool
	blocked bool // dirty, but held back until its reconcile ends
}

// queueOf returns the part of the Queue box that belongs to controller i.
func (p *painter) queueOf(i int) rect { return p.queue.band(i, len(p.controllers), 0) }

// paintQueue draws the Queue box, with a section for each controller, and the arrow to Reconcile.
func (p *painter) paintQueue() {
	subject, x := p.about(queuePart, ""), p.queue.centre().x
	p.emphasise(subject, part{what: queuePart}, func() {
		p.partBox(p.queue, flow.QueueBox, subject)
		for i := range p.controllers {
			c, section := &p.controllers[i], p.queueOf(i)
			name := []draw.Run{draw.Bold(p.say("part.queue"))}
			if len(p.controllers) > 1 {
				name = append(name, draw.Run{Text: " " + label(p.rec, c.id), Ink: draw.Text2, Size: minText})
				if draw.Width(name, p.size(20, 15)) > section.w-12 {
					name = []draw.Run{{Text: label(p.rec, c.id), Bold: true, Size: p.size(16, minText)}}
				}
			}
			if i > 0 {
				p.Line(section.x, section.y, section.right(), section.y, draw.Dirty, 1)
			}
			var body rect
			p.opens(c.id, func(link string) { body = p.title(section, subject, link, name...) })
			p.paintEntries(c, body)
			p.legs = append(p.legs,
				leg{op: trace.HeapAdd, component: c.id, badge: point{section.right() - 7, section.bottom() - 7}},
				leg{op: trace.QueueAdd, component: c.id, badge: point{x - 16, (p.queue.bottom() + p.reconcile.y) / 2}})
		}
	})
	p.arrow(route{{x, p.queue.bottom()}, {x, p.reconcile.y - 2}}, draw.Neutral)
	if p.channel.h > 0 {
		p.paintChannel()
	}
}

// paintChannel draws a source.Channel, with the number of events that it sent in this step.
func (p *painter) paintChannel() {
	subject, y, received := p.about(channelPart, ""), p.channel.centre().y, 0
	for _, c := range p.controllers {
		received += c.received
	}
	name := draw.Bold("source.Channel")
	if received > 1 {
		name.Text += " ×" + draw.Number(received)
	}
	p.emphasise(subject, part{what: channelPart}, func() {
		p.partBox(p.channel, plainBox, subject)
		p.centred(p.channel, p.size(17, minText), draw.Text, name)
		p.arrow(route{{p.channel.right(), y}, {p.queue.x - 2, y}}, p.inkIf(subject, draw.Neutral))
	})
}

// entries returns at most n of a queue's keys, and their total: the queued keys in order, those that wait for
// their own reconcile to end, and the delayed keys. The explained key stays among them if it is the last queued.
func (p *painter) entries(c *controller, n int) (shown []entry, total int) {
	add := func(e entry) {
		if total++; len(shown) < n {
			shown = append(shown, e)
		} else if e.key == p.why.Key && total == len(c.Queue) && n > 0 {
			shown[n-1] = e
		}
	}
	for _, key := range c.Queue {
		add(entry{key: key})
	}
	for i := range c.Keys {
		if k := &c.Keys[i]; k.Bits&trace.Processing != 0 && k.Bits&(trace.Dirty|trace.Queued) != 0 {
			add(entry{key: k.ID, note: "dirty", blocked: true})
		}
	}
	for _, wait := range c.Sorted() {
		e := entry{key: wait.Key, delayed: true}
		if len(shown) < n {
			e.note = p.say("key.in", "t", draw.Due(wait.Due-p.Now))
		}
		add(e)
	}
	for i, e := range shown {
		if k, _ := c.Key(e.key); k.Priority != 0 && e.note == "" {
			shown[i].note = p.say("key.priority", "n", draw.Int(k.Priority))
		}
	}
	return shown, total
}

// paintEntries draws a queue's keys with the next one at the top, and counts those that do not fit.
func (p *painter) paintEntries(c *controller, area rect) {
	gap, lowest := p.size(6, 3), p.size(26, 21)
	room := max(int((area.h+gap)/(lowest+gap)), 1)
	shown, total := p.entries(c, room)
	if total == 0 {
		p.centred(area, p.size(17, 14), draw.Text3, draw.Regular(p.say("empty")))
		return
	}
	if total > room {
		more := area.band(room-1, room, gap)
		if room == 1 { // the count goes beside the only key
			more = area.inset(area.w*.66, 0, 0, 0)
			area.w *= .66
		} else {
			shown, _ = p.entries(c, room-1)
			area.h -= more.h + gap
		}
		p.centred(more, p.size(16, minText), draw.Text, draw.Regular("+"+draw.Number(total-len(shown))))
	}
	area.h = min(area.h, float64(len(shown))*(p.size(60, 42)+gap)-gap)
	for i, e := range shown {
		p.paintToken(c, e, area.band(i, len(shown), gap))
	}
}

// tokenWidth returns the width at which a key's name is whole.
func (p *painter) tokenWidth(c *controller, key trace.ID) float64 {
	return min(max(draw.TextWidth(clean(c.Name(key)), p.size(16, minText), true, false)+p.size(28, 16), p.size(64, 44)), 240)
}

// paintToken draws a key as the workqueue diagram does: a hatched left edge if it is dirty, and a solid
// right edge if a worker has it. The note goes below the name or beside it, if there is room.
func (p *painter) paintToken(c *controller, e entry, at rect) {
	k, _ := c.Key(e.key)
	id := Hit{"key", c.id, p.rec.Text(e.key)}.ID()
	if e.delayed && k.Bits != 0 { // a key can be drawn several times
		id = "delayed:" + id
	} else if !e.held && k.Bits&trace.Processing != 0 {
		id = "again:" + id
	}
	p.track(item{id: id, component: c.id, at: at.centre()}, func() {
		card := flow.Card{Processing: e.held, Dirty: !e.held && !e.delayed, Dashed: e.blocked}
		if e.delayed {
			card.Edge = draw.Wait
		} else if !e.held && p.about(queuePart, "") {
			card.Fill = draw.Lit
		}
		first := len(p.Out)
		face := p.card(card, at).inset(3, 0, 3, 0)
		if c.id == p.why.Controller && e.key == p.why.Key {
			p.Out[first].Stroke = cmp.Or(card.Edge, draw.Text)
			p.Out[first].StrokeWidth = 2.5
		}
		p.paintTokenText(draw.Bold(cardName(c.Name(e.key))), e.note, face)
	})
}

func (p *painter) paintTokenText(name draw.Run, note string, face rect) {
	fits := func(runs ...draw.Run) bool { return draw.Width(runs, minText) <= face.w }
	for _, note := range slices.Compact([]string{note, lastWords(note)}) {
		beside := []draw.Run{name, draw.Inked(" "+note, draw.Text2)}
		switch {
		case note == "":
		case face.h >= 33 && fits(name) && fits(draw.Regular(note)):
			p.centred(face.inset(0, face.h*.52, 0, 2), min(face.h*.3, 16), draw.Text2, draw.Regular(note))
			p.centred(face.inset(0, 2, 0, face.h*.44), min(face.h*.38, 20), draw.Text, name)
			return
		case fits(beside...):
			p.Fitted(face.centre().x, face.centre().y+5, p.size(15, minText), face.w, draw.Middle, draw.Text, beside...)
			return
		}
	}
	p.centredName(face, min(face.h*.55, 20), draw.Text, name.Text)
}
