package loop

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// workers returns at most n workers, and the number of busy ones that it left out. It prefers the worker
// that has the explained key, and then other busy workers.
func (p controllerPainter) workers(c *controller, n int) (shown []state.Worker, more int) {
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

// workerRoom returns the room for the workers' labels, and writeRoom that for the write's. Both are below the track.
func (l *places) workerRoom() rect {
	r := l.below(l.writeRoom().Right()+l.pad, l.reconcile.Right()-l.pad, l.workerY, l.reconcile.Bottom())
	if l.vertical {
		r = between(l.reconcile.X+l.gutter, r.Y, r.Right(), r.Y+2*l.lineH)
	}
	return r
}

func (l *places) writeRoom() rect {
	const share = 0.44
	r := l.below(l.reconcile.X+l.pad, l.reconcile.Right()-l.pad, l.workerY, l.reconcile.Bottom())
	if l.vertical {
		r.Y += 2*l.lineH + 2
	} else {
		r.W *= share
	}
	r.H = 2 * l.lineH
	return r
}

// paintReconcile draws the Reconcile box, with the workers of each controller along its track.
func (p controllerPainter) paintReconcile() {
	restarted, busy := p.about(managerPart, ""), p.about(workerPart, "")
	flow.ReconcileBox.Paint(&p.back, p.reconcile).FillAlpha = 0.5 // the track must stand out
	p.emphasise(restarted, part{what: managerPart}, func() {
		p.emphasise(busy, part{what: workerPart}, func() {
			p.outlineIf(restarted || busy, p.reconcile, boxRadius)
			if p.isIntro() {
				p.paintIntroWorker(&p.controllers[0])
				return
			}
			room, hidden := p.workerRoom(), 0
			room.W /= float64(len(p.controllers))
			for i := range p.controllers {
				hidden += p.paintWorkers(&p.controllers[i], room)
				room.X += room.W
			}
			p.paintReconcileTitle(hidden)
		})
	})
}

func (p controllerPainter) paintReconcileTitle(hiddenWorkers int) {
	room := between(p.reconcile.X+p.pad+2, p.reconcile.Y+2, p.readX-p.token/2, 0)
	note := grey("")
	if hiddenWorkers > 0 {
		note.Text = p.count("more.workers", hiddenWorkers)
	} else if !p.simulated && len(p.controllers) == 1 {
		note.Text = label(p.rec, p.controllers[0].id)
	}
	for i := range p.controllers {
		if status := p.controllerStatus(&p.controllers[i]); status != "" {
			note = draw.Run{Text: status, Ink: draw.Err, Bold: true}
		}
	}
	name := line(draw.Bold("Reconcile"))
	if note.Text != "" {
		note.Text = "  " + note.Text
		name = append(name, note)
	}
	if matters := note.Bold || hiddenWorkers > 0; matters && !fits(room.W, name...) {
		name = name[1:]
	}
	p.title(room, name)
}

// paintWorkers draws a seat for each worker above its label. It returns the number of busy workers that it left out.
func (p controllerPainter) paintWorkers(c *controller, room rect) (hidden int) {
	workers, hidden := p.workers(c, max(1, int(room.W/(p.gutter*1.7))))
	if len(workers) == 0 {
		workers = []state.Worker{{}}
	}
	place := placeOf(workerPlace, c.id)
	p.stop(place, pt(math.Round(room.Centre().X), p.workerY))
	room.W /= float64(len(workers))
	for _, w := range workers {
		at := pt(math.Round(room.Centre().X), p.workerY)
		p.station(layout.Square(at, p.token+6), p.token/2+3, draw.Proc)
		id := ""
		if w.Busy {
			held := p.keyCard(c, w.Key, "")
			held.Which = int64(w.Actor)
			p.put(&held, place, at)
			id = held.ID
		}
		p.As(id, func() { p.write(room, draw.Middle, p.workerName(c, w, room.W)) })
		p.write(room, draw.Middle, nil, p.workerState(c, w, room.W))
		room.X += room.W
	}
	return hidden
}

// workerName names a worker and its key, and its controller if there are several.
func (p controllerPainter) workerName(c *controller, w state.Worker, width float64) []draw.Run {
	const readable = 70 // px of a shortened name
	name := grey(clean(w.Name))
	if len(p.controllers) > 1 {
		own := grey(label(p.rec, c.id))
		if rest := width - draw.Width(line(name, grey(" ")), minText); rest >= readable || fits(rest, own) {
			name.Text = p.flow.Style.Names.Fit(own, minText, rest) + " " + name.Text
		}
	}
	key := draw.Bold(cardName(c.Name(w.Key)))
	rest := width - draw.Width(line(name, draw.Bold(" ")), minText)
	if !w.Busy || rest < readable && !fits(rest, key) {
		return line(name)
	}
	return line(name, draw.Bold(" "+p.flow.Style.Names.Fit(key, minText, rest)))
}

// workerState says which reconcile of its key a worker runs, why it is blocked, or what it returned in this step.
func (p controllerPainter) workerState(c *controller, w state.Worker, width float64) []draw.Run {
	var result []draw.Run
	switch {
	case w.Busy:
		result = line(grey(p.say("reconcile", "n", strconv.Itoa(int(p.reconcileOf(c.id, w.Key).Number)))))
		if note, blocked := p.activity(c, w.Key); blocked {
			result = line(draw.Run{Text: note, Ink: draw.Err, Bold: fits(width, draw.Bold(note))})
		}
	case p.showsResult(c, w):
		result = line(draw.Run{Text: resultText(&c.returned), Ink: draw.Text2, Bold: p.about(workerPart, "")})
		if c.returned.After&trace.ResultError != 0 {
			result[0].Ink, result[0].Bold = draw.Err, true
		}
	case !p.hasShutDown(c):
		result = line(draw.Inked(p.say("key.idle"), draw.Text3))
	}
	return firstFitting(width, result, nil)
}

// showsResult reports whether a worker returned in this step. Beside another reconcile's write, its result is left
// out, because that write would look like its cause.
func (f *frame) showsResult(c *controller, w state.Worker) bool {
	e := &c.returned
	if e.Op == trace.None || e.Actor != w.Actor {
		return false
	}
	writer := &f.Analysis.Reconciles[f.Analysis.Writes[f.lastWrite].Reconcile]
	return !f.about(writePart, "") || writer.Start == f.reconcileOf(c.id, e.Key).Start
}

// paintStopped draws a manager that has stopped.
func (p controllerPainter) paintStopped() {
	title, means := p.say("stopped"), p.say("stopped.means")
	if p.isIntro() {
		title, means = p.sayIntro("state.stopped"), p.sayIntro("stopped.means")
	}
	isSubject, at := p.about(managerPart, ""), p.manager.Centre()
	flow.Box{Fill: draw.Bg, Edge: draw.Neutral}.Paint(&p.back, p.manager).Dash = [2]float64{8, 6}
	p.emphasise(isSubject, part{what: managerPart}, func() {
		p.outlineIf(isSubject, p.manager, boxRadius)
		p.Fitted(at.X, at.Y-4, p.titleSize*1.4, p.manager.W-12, draw.Middle, draw.Err, draw.Bold(title))
		p.Fitted(at.X, at.Y+p.lineH+4, p.size+1, p.manager.W-12, draw.Middle, draw.Text2, draw.Regular(means))
	})
}
