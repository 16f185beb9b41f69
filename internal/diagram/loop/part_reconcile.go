package loop

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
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

// paintWorkers draws a card for each worker, below its key. It returns the number of busy workers that it left out.
func (p controllerPainter) paintWorkers(c *controller, room rect) (hidden int) {
	workers, hidden := p.workers(c, max(1, int(room.W/(p.gutter*1.7))))
	if len(workers) == 0 {
		workers = []state.Worker{{}}
	}
	p.stop(placeOf(workerPlace, c.id), pt(math.Round(room.Centre().X), p.workerY))
	room.W /= float64(len(workers))
	for _, w := range workers {
		words, showsName := p.paintWorker(c, w, room)
		lines := [][]draw.Run{p.workerTask(c, w, showsName, words.W), p.workerState(c, w, words.W)}
		if lines[0] == nil {
			lines, words.Y = lines[1:], words.Y+p.lineH/2
		}
		p.write(words, draw.End, lines...)
		room.X += room.W
	}
	return hidden
}

// paintWorker draws a worker's card and its key. It returns the room for labels, and whether the key's name is there.
func (p controllerPainter) paintWorker(c *controller, w state.Worker, room rect) (words rect, showsName bool) {
	const leastWords, mostWords = 4, 10 // em
	name := p.flow.Style.Names.Fit(draw.Bold(clean(w.Name)), minText, min(room.W-2*tokenGap, 2*readableW))
	face := diagram.WorkerCard{Name: name, TextSize: min(p.size, minText+1)}
	face.W = max(draw.TextWidth(name, face.TextSize, true, false)+tokenGap, min(room.W/4, 2*p.token))
	face.X, face.Y, face.H = room.Centre().X-face.W/2, room.Y-1, min(2*p.lineH, room.H-1)
	if name == "" { // only the bar
		face.Y, face.H = room.Y+2, p.lineH-3
	}
	if rest := min(room.W-face.W, mostWords*p.size); rest >= leastWords*p.size {
		face.X += rest / 2
		words = between(room.X, room.Y, face.X-p.pad+2, room.Bottom())
	} else {
		face.Rect = layout.Around(face.Centre(), max(face.W, min(room.W-2*tokenGap, 2*p.token)), face.H)
	}
	seat := flow.Stop{Place: placeOf(workerPlace, c.id), At: pt(math.Round(face.Centre().X), p.workerY)}
	p.stations.Line(seat.At.X, seat.At.Y, seat.At.X, face.Y, draw.Soft, 1.5)
	p.stations.Disc(seat.At.X, seat.At.Y, p.token/5, draw.Plate, draw.Soft, 1.25)
	face.Paint(&p.Canvas)
	if !w.Busy {
		return words, false
	}
	held := p.keyCard(c, w.Key, "")
	held.Which = int64(w.Actor)
	p.dress(&held, room.W-2*tokenGap)
	diagram.PaintProgress(&p.Canvas, face.Bar(), held.Token.Ink, diagram.UnknownProgress)
	if p.isInOverlap(c, w.Key) { // its writes still start here
		p.flow.Items = append(p.flow.Items, flow.Item{Token: held.Token, Stop: seat})
		p.paintHold(seat.At, p.queueParts[p.controllerIndex(c.id)].held.Centre(), held.Token.Ink)
		return words, false
	}
	seat.At.X = min(seat.At.X, math.Floor(room.Right()-held.Token.Width(p.token)/2))
	p.put(&held, seat.Place, seat.At)
	return words, held.Token.IsWhole()
}

// paintHold ties a key in the dirty set to the worker that still holds it.
func (p controllerPainter) paintHold(seat, key point, ink draw.Ink) {
	p.stations.Path(diagram.Rounded(seat, pt(p.getX, seat.Y), pt(p.getX, key.Y), key), ink, 1.5).Dash = dashed
	p.stations.Disc(seat.X, seat.Y, p.token/5, draw.Plate, ink, 2)
}

// isInOverlap reports whether the one token of a worker's key is drawn in the dirty set.
func (p controllerPainter) isInOverlap(c *controller, key trace.ID) bool {
	k, _ := c.Key(key)
	return isHeldDirty(k.Bits) && p.find(placeOf(heldPlace, c.id), "", 0).Place != ""
}

// workerTask names a worker's controller if there are several, and its key unless a token does.
func (p controllerPainter) workerTask(c *controller, w state.Worker, showsName bool, width float64) (runs []draw.Run) {
	const readable = 70 // px of a shortened name
	add := func(name draw.Run) {
		if width >= readable || fits(width, name) {
			name.Text = p.flow.Style.Names.Fit(name, minText, width)
			width -= draw.Width(line(name, draw.Bold(" ")), minText)
			if runs != nil {
				name.Text = " " + name.Text
			}
			runs = append(runs, name)
		}
	}
	if len(p.controllers) > 1 {
		add(grey(label(p.rec, c.id)))
	}
	if w.Busy && !showsName {
		add(draw.Bold(cardName(c.Name(w.Key))))
	}
	return runs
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
