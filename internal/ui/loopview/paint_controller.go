package loopview

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// anchors are where the handlers' arrow enters a controller and where its write arrow leaves.
type anchors struct{ entry, exit point }

// tall is the height from which a controller has room for its workers below their keys.
const tall = 170

// paintController draws the dirty and processing sets. They overlap, because a key can be in both.
func (p *painter) paintController(c *controller, area rect) {
	share := .42
	if area.w < 400 || p.rec.Components()[c.id].Workers > 1 {
		share = .5
	}
	dirty := rect{area.x, area.y, area.w - min(area.w*.04, 20), area.h * .5}
	processing := area.inset(area.w*(1-share), area.h*.09, 0, 0)
	radius, size, pad := p.size(12, 7), p.size(14, minText), p.size(12, 5)
	p.box(dirty, radius, draw.DirtyTint, draw.None, 0)
	p.box(processing, radius, draw.ProcTint, draw.None, 0)
	hatch := p.box(dirty, radius, draw.None, draw.Dirty, 2)
	hatch.Hatch, hatch.HatchPitch, hatch.HatchWidth, hatch.HatchAlpha = draw.Dirty, 12, 1, .25
	p.box(processing, radius, draw.None, draw.Proc, 2)

	top := min(dirty.h*.34, 32)
	queue := rect{dirty.x + pad, dirty.y + top, processing.x - dirty.x - 2*pad, min(dirty.h-top-p.size(5, 3), 54)}
	title := []draw.Run{draw.Bold("dirty"), draw.Inked("  "+p.say("dirty.means"), draw.Text2)}
	if draw.Width(title, size) > queue.w-24 {
		title = title[:1]
	}
	baseline := queue.y - p.size(7, 4)
	p.Box(queue.x, baseline-size+2, draw.Width(title, size), size+1, 2, draw.DirtyTint, draw.None, 0) // hides the hatch
	p.text(queue.x, baseline, size, queue.w, draw.Text, title...)
	p.paintQueue(c, queue)
	delayed := rect{queue.x, dirty.bottom() + p.size(6, 2), queue.w, area.h - dirty.h - p.size(6, 2)}
	p.paintDelayed(c, delayed)
	a := p.paintWorkers(c, dirty, processing, area.h >= tall)
	if a.entry == (point{}) {
		a.entry = point{queue.right() - 14, queue.y - 1}
	}
	if end := area.x + draw.TextWidth(label(p.rec, c.id)+p.controllerStatus(c), size, true, false) + 16; end > a.entry.x { // make room for the name
		a.entry = point{min(end, dirty.right()-radius), dirty.y - 1}
	}
	p.anchors = append(p.anchors, a)
	p.legs = append(p.legs,
		leg{op: trace.HeapAdd, component: c.id, badge: point{delayed.right() - 8, delayed.y + p.size(12, 8)}},
		leg{op: trace.QueueAdd, component: c.id, badge: point{processing.x - 3, processing.bottom() - 3}})

	name := []draw.Run{draw.Bold(label(p.rec, c.id)), draw.Inked(" "+p.say("controller")+" ›", draw.Text2)}
	y, room := area.y-p.size(7, 5), a.entry.x-area.x-6
	if status := p.controllerStatus(c); status != "" {
		name[1] = draw.Run{Text: " " + status, Ink: draw.Err, Bold: true}
	} else if draw.Width(name, size) > room {
		name[1].Text = " ›"
	}
	p.As(Hit{Kind: "open", Component: c.id}.ID(), func() { p.text(area.x, y, size, room, draw.Text, name...) })
	if c.added.Op != trace.None && len(p.controllers) == 1 && area.right()-a.entry.x > 90 {
		call := c.added.Verb() + "(" + clean(c.Name(c.added.Key)) + ")"
		p.text(a.entry.x+8, y, p.size(13, minText), area.right()-a.entry.x-28, draw.Text, draw.Run{Text: call, Mono: !p.small})
	}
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
		p.box(at, 4, draw.Plate, draw.None, 0)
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
			outline.StrokeWidth = 2.5
		}
		name, face := draw.Bold(clean(c.Name(key))), at.inset(left, 0, right, 0)
		if note != "" && at.h >= 32 && draw.Width([]draw.Run{name}, minText) <= face.w {
			p.centred(face.inset(0, face.h-17, 0, 2), minText, draw.Text2, draw.Regular(note))
			face.h -= 13
		}
		p.centred(face, min(max(face.h*.48, minText), 19), draw.Text, name)
	})
}

// paintQueue draws the queued keys with the next one on the right, and counts those that do not fit.
func (p *painter) paintQueue(c *controller, box rect) {
	p.box(box, 6, draw.Plate, draw.Neutral, 1.25)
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
	for i, key := range c.Queue {
		w, room := p.tokenWidth(c, key), free.w
		if i+1 < len(c.Queue) {
			room -= draw.TextWidth("+"+draw.Number(len(c.Queue)), minText, false, false) + 4
		}
		if w > room && i > 0 {
			p.centred(free, 14, draw.Text, draw.Regular("+"+draw.Number(len(c.Queue)-i)))
			return
		}
		w, note := min(w, room), ""
		if k, _ := c.Key(key); k.Priority != 0 {
			note = draw.Int(k.Priority)
		}
		p.paintToken(c, key, free.inset(free.w-w, 0, 0, 0), note)
		free.w -= w + 4
	}
	if free.w > 50 {
		p.centred(free, p.size(14, minText), draw.Text3, draw.Regular(rest))
	}
}

// paintDelayed draws the keys that wait for a ready time, earliest first.
func (p *painter) paintDelayed(c *controller, area rect) {
	count := p.say("empty")
	if len(c.Heap) > 0 {
		count = draw.Number(len(c.Heap))
	}
	size := p.size(14, minText)
	title := []draw.Run{draw.Bold(p.say("delayed")), draw.Inked("  "+count, draw.Text2)}
	if draw.Width(title, size) > area.w-16 && len(c.Heap) == 1 {
		title = title[:1]
	}
	p.text(area.x, area.y+size+1, size, area.w, draw.Text, title...)
	free := area.inset(0, size+p.size(10, 6), 0, 0)
	free.h = min(free.h, 30)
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
			p.box(at, 4, draw.WaitTint, draw.Wait, 1.5)
			p.Fitted(at.centre().x, at.centre().y+size*.34, size, at.w-4, draw.Middle, draw.Text, runs...)
		})
		free = free.inset(at.w+4, 0, 0, 0)
	}
}

// workers returns at most n workers, and the number of busy ones that it left out. It prefers the worker
// that has the explained key, and then other busy workers.
func (p *painter) workers(c *controller, n int) (shown []state.Worker, more int) {
	all := append([]state.Worker(nil), c.Workers...)
	for i := range c.Keys { // a traced queue does not always know its callers
		if k := &c.Keys[i]; k.Bits&trace.Processing != 0 && k.Actor == 0 {
			all = append(all, state.Worker{Key: k.ID, Busy: true})
		}
	}
	if len(all) <= n {
		return all, 0
	}
	for _, w := range all {
		switch {
		case !w.Busy:
		case len(shown) < n:
			shown = append(shown, w)
		case w.Key == p.why.Key:
			shown[n-1], more = w, more+1
		default:
			more++
		}
	}
	for _, w := range all {
		if !w.Busy && len(shown) < n {
			shown = append(shown, w)
		}
	}
	return shown, more
}

// paintWorkers draws each worker with its key, which rises into the dirty set if it is added again.
func (p *painter) paintWorkers(c *controller, dirty, processing rect, roomy bool) (a anchors) {
	size := p.size(14, minText)
	floor := rect{processing.x + 4, processing.y, dirty.right() - processing.x - 8, processing.h - size - 4}
	upper := rect{y: floor.y, h: dirty.bottom() - floor.y}
	lower := floor.inset(0, upper.h+2, 0, 0)
	workers, more := p.workers(c, max(int(floor.w/p.size(88, 72)), 1))
	title := "processing"
	if more > 0 {
		title += " +" + draw.Number(more)
	}
	baseline := processing.bottom() - p.size(7, 5)
	p.Fitted(processing.right()-p.size(10, 5), baseline, size, processing.w-2, draw.End, draw.Text, draw.Run{Text: title, Bold: more == 0})
	a.exit = point{floor.x + 12, processing.bottom()}
	for i, w := range workers {
		slot := lower.column(i, len(workers), 4)
		radius := min(slot.h/2-1, p.size(15, 12))
		disc, token := point{slot.x + radius + 1, slot.centre().y}, slot.inset(2*radius+6, 0, 0, 0)
		token.h = min(slot.h-3, 36)
		token.y = disc.y - token.h/2
		notes := rect{floor.x + 2, baseline, processing.w - draw.TextWidth(title, size, true, false) - 16, 0}
		if token.w = min(token.w, p.tokenWidth(c, w.Key)+16); roomy {
			token.w = min(slot.w, p.tokenWidth(c, w.Key)+24)
			disc = point{slot.x + max(slot.w*.36, token.w/2), slot.bottom() - radius - 2}
			token.x, token.y = disc.x-token.w/2, slot.y+5
			notes = rect{disc.x + radius + 6, disc.y - 2, slot.right() - disc.x - radius, 14}
		}
		if i == 0 || w.Actor == p.Analysis.Reconciles[p.Analysis.Writes[p.write].Reconcile].Worker {
			if a.exit.x = disc.x; roomy && len(workers) == 1 && floor.w > 200 {
				a.exit.y = disc.y + radius
			}
		}
		ink := draw.Neutral
		if w.Busy {
			ink = draw.Proc
			if k, _ := c.Key(w.Key); k.Bits&trace.Dirty != 0 {
				token.y = upper.centre().y - token.h/2
				if w.Key == c.added.Key || c.added.Key == 0 && w.Key == p.why.Key {
					a.entry = point{token.centre().x, token.y - 2}
				}
			}
			p.Path(draw.From(disc.x, disc.y).V(token.centre().y).H(token.centre().x), ink, 2.5)
			p.paintToken(c, w.Key, token, "")
			if roomy || len(workers) == 1 {
				p.paintActivity(c, w.Key, notes)
			}
		} else if e := &c.returned; e.Op != trace.None && e.Actor == w.Actor {
			result, x := draw.Inked(resultText(e), draw.Text2), disc.x+radius+4
			if e.After&trace.ResultError != 0 {
				result.Ink, result.Bold = draw.Err, true
			}
			if x+draw.Width([]draw.Run{result}, minText) <= slot.right()+6 {
				p.Words(x, disc.y+4, minText, draw.Start, draw.Text, result)
			}
		}
		p.Disc(disc.x, disc.y, radius, draw.Plate, ink, p.size(2.5, 1.5))
		if w.Name != "" {
			p.Fitted(disc.x, disc.y+4.2, minText, 30, draw.Middle, draw.Text, draw.Bold(clean(w.Name)))
		}
	}
	return a
}

// paintActivity says what a worker is doing. at.y is the baseline, and at.h the distance to a second
// line, or 0 if there is room for only one.
func (p *painter) paintActivity(c *controller, key trace.ID, at rect) {
	if at.w < 64 {
		return
	}
	note, blocked := p.activity(c, key)
	if note == "" || at.h > 0 {
		p.text(at.x, at.y, minText, at.w, draw.Text2, draw.Regular(p.say("reconcile", "n", strconv.Itoa(int(p.reconcileOf(c.id, key).Number)))))
	}
	if blocked {
		p.text(at.x, at.y+at.h, minText, at.w, draw.Err, draw.Bold(note))
	} else if note != "" {
		p.text(at.x, at.y+at.h, minText, at.w, draw.Text2, draw.Regular(note))
	}
}
