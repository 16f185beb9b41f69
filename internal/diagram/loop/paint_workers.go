package loop

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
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

// paintReconcile draws the Reconcile box, with a column for each controller.
func (p *painter) paintReconcile() {
	restarted, busy := p.about(managerPart, ""), p.about(workerPart, "")
	p.emphasise(restarted, part{what: managerPart}, func() {
		p.emphasise(busy, part{what: workerPart}, func() {
			p.partBox(p.reconcile, flow.ReconcileBox, restarted || busy)
			for i := range p.controllers {
				c, column := &p.controllers[i], p.reconcile.column(i, len(p.controllers), 0)
				workers, more := p.workers(c, max(int(column.w/p.size(112, 84)), 1))
				name, note := []draw.Run{draw.Bold("Reconcile")}, ""
				if status := p.controllerStatus(c); status != "" {
					name = append(name, draw.Run{Text: "  " + status, Ink: draw.Err, Bold: true, Size: p.size(16, minText)})
				}
				if len(p.controllers) > 1 {
					name[0].Text = label(p.rec, c.id)
					note = "Reconcile"
				} else if !p.simulated {
					note = label(p.rec, c.id)
				}
				if more > 0 {
					note = p.count("more.workers", more)
				} else if omitted := p.omitted(); omitted != "" && i == 0 {
					line := p.writeLine()
					p.Fitted(line.right(), line.bottom()-4, minText, line.w, draw.End, draw.Text2, draw.Regular(omitted))
				}
				floor := p.title(column, restarted || busy, note, name...)
				p.keepLoud(len(p.Out) - 1)
				floor.h = p.writeLine().y - 3 - floor.y
				for j, w := range workers {
					p.paintWorker(c, w, floor.column(j, len(workers), 4))
				}
			}
		})
	})
}

// paintWorker draws a worker with its key, and what it is doing or has returned.
func (p *painter) paintWorker(c *controller, w state.Worker, slot rect) {
	radius := min(slot.h/2, p.size(17, 14))
	disc, rest := point{slot.x + radius, slot.centre().y}, slot.inset(2*radius+p.size(8, 4), 0, 0, 0)
	ink := draw.Neutral
	if w.Busy {
		ink = draw.Proc
		token := rect{rest.x, rest.y, min(rest.w, p.tokenWidth(c, w.Key)+p.size(16, 8)), min(rest.h, 44)}
		token.y = disc.y - token.h/2
		p.Line(disc.x, disc.y, token.x, disc.y, ink, 2.5)
		p.paintToken(c, entry{key: w.Key, held: true}, token)
		p.paintActivity(c, w.Key, rest.inset(token.w+p.size(12, 6), 0, 0, 0))
	} else if !p.paintResult(c, w, rest) && rest.w > 40 && !p.hasShutDown(c) {
		p.text(rest.x, disc.y+5, p.size(16, minText), rest.w, draw.Text3, draw.Regular(p.say("key.idle")))
	}
	p.Disc(disc.x, disc.y, radius, draw.Plate, ink, p.size(2.5, thin))
	if w.Name != "" {
		p.Fitted(disc.x, disc.y+4.5, p.size(14, minText), 2*radius+4, draw.Middle, draw.Text, draw.Bold(clean(w.Name)))
	}
}

// paintStopped draws a manager that has stopped.
func (p *painter) paintStopped() {
	subject, at := p.about(managerPart, ""), p.manager.centre()
	p.emphasise(subject, part{what: managerPart}, func() {
		p.partBox(p.manager, flow.Box{Fill: draw.Bg, Edge: draw.Neutral}, subject).Dash = [2]float64{8, 6}
		p.Fitted(at.x, at.y-4, p.size(26, 19), p.manager.w-12, draw.Middle, p.inkIf(subject, draw.Err), draw.Bold(p.say("stopped")))
		p.Fitted(at.x, at.y+p.size(26, 18), p.size(17, 14), p.manager.w-12, draw.Middle, draw.Text2, draw.Regular(p.say("stopped.means")))
	})
}

// paintResult writes what a worker returned in this step, and reports whether it did. It omits the result
// beside another reconcile's write, which would look like its cause.
func (p *painter) paintResult(c *controller, w state.Worker, at rect) bool {
	e := &c.returned
	if e.Op == trace.None || e.Actor != w.Actor {
		return false
	}
	writer := &p.Analysis.Reconciles[p.Analysis.Writes[p.write].Reconcile]
	if p.about(writePart, "") && writer.Start != p.reconcileOf(c.id, e.Key).Start {
		return false
	}
	result, subject := draw.Inked(resultText(e), draw.Text2), p.about(workerPart, "")
	if e.After&trace.ResultError != 0 {
		result.Ink, result.Bold = draw.Err, true
	}
	if subject {
		result.Ink, result.Bold = p.tone, true
	}
	size := min(p.size(18, 14), at.w/draw.Width([]draw.Run{result}, 1))
	if size >= minText {
		p.Words(at.x, at.centre().y+size*.34, size, draw.Start, draw.Text, result)
	}
	return size >= minText
}

// paintActivity says which reconcile of its key a worker runs, and what it is doing, as far as that fits.
func (p *painter) paintActivity(c *controller, key trace.ID, at rect) {
	size := p.size(16, minText)
	runs := []draw.Run{draw.Regular(p.say("reconcile", "n", strconv.Itoa(int(p.reconcileOf(c.id, key).Number))))}
	note, blocked := p.activity(c, key)
	if blocked {
		runs = []draw.Run{{Text: note, Ink: draw.Err, Bold: true}}
	} else if note != "" && !(c.readLabelled && scopeOf(p.rec, c.lastRead.Seq).Key == key) { // else the arrow says it
		runs = append(runs, draw.Regular(" · "+note))
	}
	if draw.Width(runs, size) > at.w {
		runs, size = runs[:1], minText
	}
	if draw.Width(runs, size) <= at.w {
		p.Words(at.x, at.centre().y+size*.34, size, draw.Start, draw.Text2, runs...)
	}
}
