package loopview

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// anchors are where the handlers' arrow enters a controller and where its write arrow leaves.
type anchors struct{ entry, exit point }

// tall is the height from which the processing set has room for its workers below their keys.
const tall = 154

// entryOf returns the back of the queue in a controller's area. Keys move from right to left.
func (p *painter) entryOf(area rect) point { return point{area.right() - p.size(13, 8), area.y - 1} }

// paintController draws the queue in full if the step is about it, and else in brief.
func (p *painter) paintController(c *controller, area rect) {
	full := p.about(queuePart, "") || p.asked || len(p.rows) == 0
	share := .44
	if area.w < 400 || p.rec.Components()[c.id].Workers > 1 {
		share = .5
	}
	processing := rect{area.x, area.y, area.w * share, min(area.h, p.size(104, 68))}
	if full {
		processing = rect{area.x, area.y + area.h*.09, area.w * share, area.h * .91}
	}
	a := anchors{entry: p.entryOf(area)}
	nameX := p.paintControllerName(c, area)
	c.readLabelled = p.paintRead(c, area, point{area.x + p.size(14, 9), processing.y - 1}, nameX-6)
	restarted := p.about(managerPart, "")
	if full {
		p.emphasise(p.about(queuePart, ""), part{what: queuePart}, func() { a.exit = p.paintSets(c, area, processing) })
	} else {
		p.emphasise(restarted, part{what: managerPart}, func() {
			p.emphasise(p.about(workerPart, ""), part{what: workerPart}, func() {
				if box := p.box(processing, p.size(12, 7), draw.ProcTint, draw.Proc, 2); p.about(workerPart, "") || restarted {
					p.outline(box)
				}
				a.exit = p.paintWorkers(c, processing, rect{})
			})
			p.paintBriefQueue(c, area.inset(processing.w+min(area.w*.06, 40), 0, 0, 0), processing)
		})
	}
	if p.components[c.id].hasChannel {
		p.paintChannel(c, area)
	}
	p.anchors = append(p.anchors, a)
}

// paintChannel draws a source.Channel below the queue, with the number of events that it sent in this step.
func (p *painter) paintChannel(c *controller, area rect) {
	subject, size := p.about(channelPart, ""), p.size(15, minText)
	name := draw.Run{Text: "source.Channel", Bold: subject}
	if c.received > 1 {
		name.Text += " ×" + draw.Number(c.received)
	}
	w, h := draw.Width([]draw.Run{name}, size)+p.size(20, 4), p.size(32, 17)
	at := rect{area.right() - w, area.bottom() - h, w, h}
	tip := point{at.right() - p.size(24, 12), c.queueBottom + 2}
	p.emphasise(subject, part{what: channelPart}, func() {
		if box := p.box(at, 5, draw.Panel, draw.Neutral, 1); subject {
			box.Fill = draw.Lit
			p.outline(box)
		}
		p.centred(at, size, draw.Text, name)
		if tip.y < at.y-4 {
			p.arrow(route{{tip.x, at.y}, tip}, p.inkIf(subject, draw.Neutral))
		}
	})
}

// paintControllerName writes the link to the detailed view above the queue, and returns its left edge.
func (p *painter) paintControllerName(c *controller, area rect) (left float64) {
	size, right := p.size(14, minText), p.entryOf(area).x-p.size(14, 10)
	name := []draw.Run{draw.Bold(label(p.rec, c.id)), draw.Inked(" "+p.say("controller")+" ›", draw.Text2)}
	status := p.controllerStatus(c)
	if status != "" {
		name[1] = draw.Run{Text: " " + status, Ink: draw.Err, Bold: true}
	} else if draw.Width(name, size) > area.w*.4 {
		name[1].Text = " ›"
	}
	p.As(Hit{Kind: "open", Component: c.id}.ID(), func() {
		left, _, _, _ = p.Fitted(right, area.y-p.size(7, 5), size, right-area.x-p.size(22, 14), draw.End, draw.Text, name...).Bounds()
	})
	if status != "" {
		p.keepLoud(len(p.Out) - 1)
	}
	return left
}

// paintSets draws the dirty and processing sets, and returns where writes leave. The sets overlap,
// because a key can be in both.
func (p *painter) paintSets(c *controller, area, processing rect) point {
	dirty := area.inset(p.size(28, 18), 0, 0, area.h*.5)
	radius, size, pad := p.size(12, 7), p.size(14, minText), p.size(12, 5)
	p.box(dirty, radius, draw.DirtyTint, draw.None, 0)
	idle := !slices.ContainsFunc(c.Workers, func(w state.Worker) bool { return w.Busy })
	if s := p.box(processing, radius, draw.ProcTint, draw.None, 0); idle && p.about(queuePart, "") {
		s.Fill = draw.Panel // it holds nothing, so it must not outweigh the keys
	}
	hatch := p.box(dirty, radius, draw.None, draw.Dirty, 2)
	hatch.Hatch, hatch.HatchPitch, hatch.HatchWidth, hatch.HatchAlpha = draw.Dirty, 12, 1, .25
	if p.about(queuePart, "") { // the keys are the subject, and the sets are their background
		hatch.StrokeWidth, hatch.HatchAlpha = 1, .15
	}
	if s := p.box(processing, radius, draw.None, draw.Proc, 2); p.about(queuePart, "") && !p.about(workerPart, "") {
		s.StrokeWidth = 1 // it has the subject's colour
	}

	top := min(dirty.h*.34, 32)
	queue := rect{processing.right() + pad, dirty.y + top, dirty.right() - processing.right() - 2*pad, min(dirty.h-top-p.size(5, 3), 54)}
	title := []draw.Run{draw.Bold("dirty"), draw.Inked("  "+p.say("dirty.means"), draw.Text2)}
	if draw.Width(title, size) > queue.w-24 {
		title = title[:1]
	}
	baseline := queue.y - p.size(7, 4)
	p.Box(queue.x, baseline-size+2, draw.Width(title, size), size+1, 2, draw.DirtyTint, draw.None, 0) // hides the hatch
	p.text(queue.x, baseline, size, queue.w, draw.Text, title...)
	p.paintQueue(c, queue)
	c.queueBottom = dirty.bottom()
	delayed := rect{queue.x, dirty.bottom() + p.size(6, 2), queue.w, area.h - dirty.h - p.size(6, 2)}
	p.paintDelayed(c, delayed)
	p.legs = append(p.legs,
		leg{op: trace.HeapAdd, component: c.id, badge: point{delayed.right() - 8, delayed.y + p.size(12, 8)}},
		leg{op: trace.QueueAdd, component: c.id, badge: point{processing.right() + 3, processing.bottom() - 3}})
	var exit point
	p.emphasise(p.about(workerPart, ""), part{what: workerPart}, func() {
		exit = p.paintWorkers(c, processing, rect{dirty.x, processing.y, processing.right() - dirty.x, dirty.bottom() - processing.y})
	})
	return exit
}

// paintBriefQueue draws the queued keys, and only counts the dirty and the delayed keys.
func (p *painter) paintBriefQueue(c *controller, area, processing rect) {
	dirty := 0
	for i := range c.Keys {
		if c.Keys[i].Bits&trace.Dirty != 0 {
			dirty++
		}
	}
	pad, size := p.size(12, 4), p.size(14, minText)
	counts := []string{"dirty " + draw.Number(dirty), p.say("delayed") + " " + draw.Number(len(c.Heap))}
	if line := strings.Join(counts, " · "); draw.TextWidth(line, size, false, false) <= area.w-2*pad {
		counts = []string{line}
	}
	queue := rect{area.x + pad, area.y + pad, area.w - 2*pad, p.size(48, 32)}
	area.h = queue.bottom() - area.y + float64(len(counts))*(size+2) + p.size(16, 7)
	p.box(area, p.size(12, 7), draw.DirtyTint, draw.Dirty, 2)
	p.paintQueue(c, queue)
	c.queueBottom = area.bottom()
	for i, line := range counts {
		p.text(queue.x, queue.bottom()+p.size(5, 1)+float64(i+1)*(size+2), size, queue.w, draw.Text2, draw.Regular(line))
	}
	y := queue.centre().y
	p.arrow(route{{area.x - 1, y}, {processing.right() + 2, y}}, draw.Neutral)
}

// paintStopped draws a manager that has stopped in place of its controllers.
func (p *painter) paintStopped() {
	area := p.workArea
	area.h = min(area.h, p.size(120, 68))
	for _, q := range p.queues {
		p.anchors = append(p.anchors, anchors{p.entryOf(q), point{q.x + 20, area.bottom()}})
	}
	subject := p.about(managerPart, "")
	p.emphasise(subject, part{what: managerPart}, func() {
		p.subjectPanel(area, false, subject)
		at := area.centre()
		p.Fitted(at.x, at.y-4, p.size(22, 16), area.w-12, draw.Middle, p.inkIf(subject, draw.Err), draw.Bold(p.say("stopped")))
		p.Fitted(at.x, at.y+p.size(20, 15), p.size(15, minText), area.w-12, draw.Middle, draw.Text2, draw.Regular(p.say("stopped.means")))
	})
}

// tokenWidth returns the width at which a key's name is whole.
func (p *painter) tokenWidth(c *controller, key trace.ID) float64 {
	return min(max(draw.TextWidth(clean(c.Name(key)), p.size(14, minText), true, false)+p.size(28, 16), p.size(64, 44)), 170)
}

// paintToken draws a key as the workqueue diagram does: a hatched left edge if it is dirty, and a solid
// right edge if it is being processed. A note goes below the name if there is room.
func (p *painter) paintToken(c *controller, key trace.ID, at rect, note string) {
	k, _ := c.Key(key)
	id := Hit{"key", c.id, p.rec.Text(key)}.ID()
	p.track(item{id: id, component: c.id, at: at.centre()}, func() {
		edge, left, right := p.size(10, 6), 2.0, 2.0
		if plate := p.box(at, 4, draw.Plate, draw.None, 0); p.about(queuePart, "") && k.Bits&trace.Dirty != 0 {
			plate.Fill = draw.Lit
		}
		if k.Bits&trace.Dirty != 0 {
			s := p.Box(at.x+1, at.y+1, edge, at.h-2, 2, draw.Plate, draw.Dirty, 1)
			s.Hatch, s.HatchPitch, s.HatchWidth = draw.Dirty, 5, 2.6
			left += edge
		}
		if k.Bits&trace.Processing != 0 {
			p.Box(at.right()-edge-1, at.y+1, edge, at.h-2, 2, draw.Proc, draw.None, 0)
			right += edge
		}
		outline := p.box(at, 4, draw.None, draw.Text, 1.25)
		if c.id == p.why.Controller && key == p.why.Key {
			if outline.StrokeWidth = 2.5; p.about(queuePart, "") {
				p.outline(outline)
			}
		}
		name, face := draw.Bold(clean(c.Name(key))), at.inset(left, 0, right, 0)
		if note != "" && at.h >= 32 && draw.Width([]draw.Run{name}, minText) <= face.w {
			p.centred(face.inset(0, face.h-17, 0, 2), minText, draw.Text2, draw.Regular(note))
			face.h -= 13
		}
		p.centred(face, min(max(face.h*.48, minText), 19), draw.Text, name)
	})
}

// paintQueue draws the queued keys with the next one on the left, and counts those that do not fit. The
// explained key stays visible if it is the last.
func (p *painter) paintQueue(c *controller, box rect) {
	busy := slices.ContainsFunc(c.Workers, func(w state.Worker) bool { return w.Busy })
	if s := p.box(box, 6, draw.Plate, draw.Neutral, 1.25); p.about(queuePart, "") && (len(c.Queue) > 0 || len(c.Heap) == 0 && !busy) {
		p.outline(s)
	}
	free := box.inset(3, max(box.h/2-20, 2), 3, max(box.h/2-20, 2))
	rest := p.say("queue")
	if len(c.Queue) == 0 && free.w > 80 {
		rest = p.say("queue.empty")
		for i := range c.Keys {
			// The priority queue keeps such a key queued, but Get skips it.
			if bits := c.Keys[i].Bits; bits&trace.Processing != 0 && bits&(trace.Dirty|trace.Queued) != 0 {
				rest = p.say("queue.locked")
			}
		}
	}
	keys, countW := c.Queue, draw.TextWidth("+"+draw.Number(len(c.Queue)), minText, false, false)+4
	needed := 0.0
	for i := 0; i < len(keys) && needed <= free.w; i++ {
		needed += p.tokenWidth(c, keys[i]) + 4
	}
	last := len(keys) - 1
	pinned := last > 0 && keys[last] == p.why.Key && needed > free.w
	if pinned {
		w := min(p.tokenWidth(c, keys[last]), free.w-countW)
		p.paintQueued(c, keys[last], free.inset(free.w-w, 0, 0, 0))
		keys, free.w = keys[:last], free.w-w-2
	}
	for i, key := range keys {
		w, room := p.tokenWidth(c, key), free.w
		if i+1 < len(keys) {
			room -= countW
		}
		if w > room && (i > 0 || pinned) {
			p.centred(free, 14, draw.Text, draw.Regular("+"+draw.Number(len(keys)-i)))
			return
		}
		w = min(w, room)
		p.paintQueued(c, key, rect{free.x, free.y, w, free.h})
		free = free.inset(w+4, 0, 0, 0)
	}
	if free.w > 50 {
		p.centred(free, p.size(14, minText), draw.Text3, draw.Regular(rest))
	}
}

// paintQueued draws a queued key with its priority, unless that is 0.
func (p *painter) paintQueued(c *controller, key trace.ID, at rect) {
	note := ""
	if k, _ := c.Key(key); k.Priority != 0 {
		note = draw.Int(k.Priority)
	}
	p.paintToken(c, key, at, note)
}

// paintDelayed draws the keys that wait for a ready time, earliest first.
func (p *painter) paintDelayed(c *controller, area rect) {
	count := p.say("empty")
	if len(c.Heap) > 0 {
		count = draw.Number(len(c.Heap))
	}
	size := p.size(14, minText)
	title := []draw.Run{draw.Bold(p.say("delayed")), draw.Inked("  "+count, draw.Text2)}
	if len(c.Heap) == 0 && draw.Width(title, size) > area.w {
		title[1].Text = "  0"
	}
	if draw.Width(title, size) > area.w-16 && len(c.Heap) == 1 {
		title = title[:1]
	}
	p.text(area.x, area.y+size+1, size, area.w, draw.Text, title...)
	free := area.inset(0, size+p.size(10, 6), 0, 0)
	if free.h = min(free.h, 30); p.about(queuePart, "") && len(c.Heap) == 1 && !p.small {
		free.h, size = min(area.h-26, 42), 20
	}
	for i, wait := range c.Sorted() {
		runs := []draw.Run{draw.Bold(clean(c.Name(wait.Key))), draw.Regular(" " + draw.Due(wait.Due-p.Now))}
		at := rect{free.x, free.y, draw.Width(runs, size) + 10, free.h}
		if at.w > free.w && i > 0 {
			break
		}
		at.w = min(at.w, free.w)
		id := Hit{"key", c.id, p.rec.Text(wait.Key)}.ID()
		if k, _ := c.Key(wait.Key); k.Bits != 0 { // the key also has a token
			id = "delayed:" + id
		}
		p.track(item{id: id, component: c.id, at: at.centre()}, func() {
			if box := p.box(at, 4, draw.WaitTint, draw.Wait, 1.5); p.about(queuePart, "") {
				box.Fill = draw.Lit
				p.outline(box)
			}
			p.Fitted(at.centre().x, at.centre().y+size*.34, size, at.w-4, draw.Middle, draw.Text, runs...)
		})
		free = free.inset(at.w+4, 0, 0, 0)
	}
}
