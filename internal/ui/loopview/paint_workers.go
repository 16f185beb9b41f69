package loopview

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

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

// paintWorkers draws each worker with its key, and returns where writes leave. A key that is added again
// rises into overlap, the part that is also in the dirty set. overlap is empty in the brief form.
func (p *painter) paintWorkers(c *controller, processing, overlap rect) (exit point) {
	size, roomy := p.size(14, minText), overlap.h > 0 && processing.h >= tall
	floor := processing.inset(4, overlap.h+2, 4, size+4)
	if roomy {
		floor = floor.inset(overlap.x-processing.x, 0, 0, 0)
	} else if !p.small {
		floor = floor.inset(8, 0, 0, 0)
	}
	workers, more := p.workers(c, max(int(floor.w/p.size(88, 72)), 1))
	title := "processing"
	if more > 0 {
		title += " +" + draw.Number(more)
	}
	baseline := processing.bottom() - p.size(7, 5)
	p.Fitted(processing.right()-p.size(10, 5), baseline, size, processing.w-2, draw.End, draw.Text, draw.Run{Text: title, Bold: more == 0})
	exit = point{floor.x + 12, processing.bottom()}
	for i, w := range workers {
		slot := floor.column(i, len(workers), 4)
		radius := min(slot.h/2-1, p.size(15, 12))
		disc, token := point{slot.x + radius + 1, slot.centre().y}, slot.inset(2*radius+6, 0, 0, 0)
		token.w, token.h = min(token.w, p.tokenWidth(c, w.Key)+16), min(slot.h-3, 36)
		token.y = disc.y - token.h/2
		var notes rect
		switch beside := slot.right() - token.right() - 8; {
		case roomy:
			token.w = min(slot.w, p.tokenWidth(c, w.Key)+24)
			disc = point{slot.x + max(slot.w*.3, token.w/2), slot.bottom() - radius - 2}
			token.x, token.y = disc.x-token.w/2, slot.y+5
			notes = rect{disc.x + radius + 6, disc.y - 2, slot.right() - disc.x - radius, 14}
		case beside >= 90 && slot.h >= 36:
			notes = rect{token.right() + 8, disc.y - 3, beside, 14}
		case len(workers) == 1:
			notes = rect{floor.x + 2, baseline, floor.w - draw.TextWidth(title, size, true, false) - 8, 0}
		}
		if i == 0 || w.Actor == p.Analysis.Reconciles[p.Analysis.Writes[p.write].Reconcile].Worker {
			exit.x = disc.x
		}
		ink := draw.Neutral
		if w.Busy {
			ink = draw.Proc
			if k, _ := c.Key(w.Key); k.Bits&trace.Dirty != 0 && overlap.h > 0 {
				token.y = overlap.centre().y - token.h/2
			}
			p.Path(draw.From(disc.x, disc.y).V(token.centre().y).H(token.centre().x), ink, 2.5)
			p.paintToken(c, w.Key, token, "")
			p.paintActivity(c, w.Key, notes)
		} else if c.returned.Op != trace.None && c.returned.Actor == w.Actor {
			p.paintResult(c, point{disc.x + radius + 4, disc.y + 4}, slot.right()+6)
		}
		p.Disc(disc.x, disc.y, radius, draw.Plate, ink, p.size(2.5, 1.5))
		if w.Name != "" {
			p.Fitted(disc.x, disc.y+4.2, minText, 30, draw.Middle, draw.Text, draw.Bold(clean(w.Name)))
		}
	}
	return exit
}

// paintResult writes what the step's last reconcile returned, if it fits to the left of limit. It omits
// the result beside another reconcile's write, which would look like its cause.
func (p *painter) paintResult(c *controller, at point, limit float64) {
	e := &c.returned
	writer := &p.Analysis.Reconciles[p.Analysis.Writes[p.write].Reconcile]
	if p.about(writePart, "") && writer.Start != p.reconcileOf(c.id, e.Key).Start {
		return
	}
	result, size := draw.Inked(resultText(e), draw.Text2), float64(minText)
	if e.After&trace.ResultError != 0 {
		result.Ink, result.Bold = draw.Err, true
	}
	if large := p.size(18, 14); p.about(workerPart, "") && at.x+draw.TextWidth(result.Text, large, true, false) <= limit-8 {
		result.Ink, result.Bold, size = p.tone, true, large
	}
	if at.x+draw.Width([]draw.Run{result}, size) <= limit {
		p.Words(at.x, at.y, size, draw.Start, draw.Text, result)
	}
}

// paintActivity says what a worker is doing. at.y is the baseline, and at.h the distance to a second
// line, or 0 if there is room for only one.
func (p *painter) paintActivity(c *controller, key trace.ID, at rect) {
	if at.w < 64 {
		return
	}
	note, blocked := p.activity(c, key)
	if c.readLabelled && !blocked && scopeOf(p.rec, c.lastRead.Seq).Key == key {
		note = "" // the arrow says it
	}
	if note == "" || at.h > 0 {
		p.text(at.x, at.y, minText, at.w, draw.Text2, draw.Regular(p.say("reconcile", "n", strconv.Itoa(int(p.reconcileOf(c.id, key).Number)))))
	}
	if blocked {
		p.text(at.x, at.y+at.h, minText, at.w, draw.Err, draw.Bold(note))
	} else if note != "" {
		p.text(at.x, at.y+at.h, minText, at.w, draw.Text2, draw.Regular(note))
	}
}
