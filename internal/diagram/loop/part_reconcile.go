package loop

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// workers returns a controller's workers. A traced queue does not always know its callers, so some have no name.
func (c *controller) workers() []state.Worker {
	all := slices.Clip(c.Workers)
	for i := range c.Keys {
		if k := &c.Keys[i]; k.Bits&trace.Processing != 0 && k.Actor == 0 {
			all = append(all, state.Worker{Key: k.ID, Busy: true})
		}
	}
	return all
}

// chooseWorkers returns n workers, and the number of busy ones that it left out. It prefers the worker
// that has the explained key, and then other busy workers.
func (f *frame) chooseWorkers(c *controller, n int) (shown []state.Worker, more int) {
	all := c.workers()
	if len(all) <= n {
		return append(all, make([]state.Worker, n-len(all))...), 0
	}
	for _, w := range all {
		switch {
		case !w.Busy:
		case len(shown) < n:
			shown = append(shown, w)
		case w.Key == f.why.Key:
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

// paintReconcileBox draws the frame of Reconcile, which reaches around the queue to the workers' rows.
func (p *painter) paintReconcileBox() (outline *draw.Pen) {
	r, stripY := p.reconcile, p.stripY()
	start := pt(r.X+2*boxRadius+4, r.Y)
	corners := []point{start, pt(r.Right(), r.Y), pt(r.Right(), stripY), pt(p.arm.X, stripY), pt(p.arm.X, p.arm.Y),
		pt(p.arm.Right(), p.arm.Y), pt(p.arm.Right(), r.Bottom()), pt(r.X, r.Bottom()), pt(r.X, r.Y), start}
	if stripY == r.Y {
		corners = slices.Delete(corners, 1, 3)
	}
	outline = diagram.Rounded(corners...)
	s := p.back.Path(outline, flow.ReconcileBox.Edge, 1.5)
	s.Fill, s.FillAlpha, s.Part = flow.ReconcileBox.Fill, 0.5, diagram.BentBoxMark // the track must stand out
	return outline
}

// paintReconcile draws the Reconcile box, with a card in each worker's row.
func (p controllerPainter) paintReconcile() {
	restarted, busy := p.about(managerPart, ""), p.about(workerPart, "")
	p.emphasise(restarted, part{what: managerPart}, func() {
		p.emphasise(busy, part{what: workerPart}, func() {
			if p.isIntro() {
				p.paintIntroWorker(&p.controllers[0], restarted || busy)
				return
			}
			if outline := p.paintReconcileBox(); restarted || busy {
				p.Path(outline, p.tone, max(2.5, p.token/10))
			}
			p.title(p.reconcile.Inset(layout.Even(p.pad+2, 2)), line(draw.Bold("Reconcile")))
			p.paintWorkers()
		})
	})
}

// paintWorkers draws the rows of all workers, and says what they do.
func (p controllerPainter) paintWorkers() {
	room := p.stateRoom()
	isAlone := len(p.controllers) == 1 && p.queueParts[0].Rows == 1
	var alarms, results, all []draw.Run
	hidden := 0
	for i := range p.controllers {
		c, q := &p.controllers[i], &p.queueParts[i]
		workers, more := p.chooseWorkers(c, q.Rows)
		hidden += more
		if status := p.controllerStatus(c); status != "" {
			alarms = line(draw.Run{Text: status, Ink: draw.Err, Bold: true})
		}
		p.stop(placeOf(workerPlace, c.id), q.Seat(0, p.token, false))
		p.stop(placeOf(cardPlace, c.id), pt(p.returnX, q.RowY(0)))
		for row, w := range workers {
			p.paintWorker(c, w, q, row)
			task, hasResult := p.workerState(c, w, room.W), p.showsResult(c, w)
			if task == nil || !isAlone && !w.Busy && !hasResult { // an empty row says enough
				continue
			}
			if !isAlone {
				task[0].Text = p.workerName(c, w, q.Rows) + ": " + task[0].Text
			}
			if all = joined(all, task); !w.Busy || task[0].Ink == draw.Err {
				results = task
			}
		}
	}
	if hidden > 0 {
		alarms = joined(alarms, line(grey(p.count("more.workers", hidden))))
	}
	if p.hasTallBlock() {
		p.write(room, draw.End, slices.DeleteFunc([][]draw.Run{alarms, firstFitting(room.W, all, results)}, func(l []draw.Run) bool { return l == nil })...)
		return
	}
	p.write(room, draw.End, firstFitting(room.W, joined(alarms, all), joined(alarms, results), alarms))
}

// stateRoom returns the room for what the workers do: below the read, or else above the track.
func (l *places) stateRoom() rect {
	r := l.reconcile
	if l.hasTallBlock() {
		// The track of an uncached read passes at its right.
		return rect{X: r.X + 2, Y: r.Y + l.readY(r.W) + l.token/2 + 3, W: r.W - 2 - 2*l.pad - l.token/2, H: 2 * l.lineH}
	}
	top := r.Bottom() - l.stripH() + 2 + l.air/2
	left := max(l.queue.X, r.X+l.widestObject()+2*l.pad) // a write can wait on the track
	return between(left, top, l.returnX-l.trackWidth()-2, top+l.lineH)
}

// joined returns two texts with a dot between them. Either can be nil.
func joined(a, b []draw.Run) []draw.Run {
	if a == nil || b == nil {
		return slices.Concat(a, b)
	}
	return slices.Concat(a, line(grey(" · ")), b)
}

// workerName returns what tells a worker from the others that are drawn.
func (f *frame) workerName(c *controller, w state.Worker, rows int) string {
	switch {
	case len(f.controllers) == 1:
		return f.name(w.Name)
	case rows == 1:
		return f.nameOf(c.id)
	}
	return f.nameOf(c.id) + " " + f.name(w.Name)
}

// paintWorker draws a worker's card, and its key in the processing set.
func (p controllerPainter) paintWorker(c *controller, w state.Worker, q *queuePlaces, row int) {
	face := diagram.WorkerCard{Name: p.name(w.Name), TextSize: minText}
	face.Rect = layout.Around(pt(p.returnX, q.RowY(row)), p.arm.W-2*lanePad-2-p.air/2, min(q.CardH, tallestCard))
	if !fits(face.W, draw.Bold(face.Name)) { // it exists only within this step, so it was not measured
		face.Name = ""
	}
	face.Paint(&p.Canvas)
	if !w.Busy {
		return
	}
	key, isDirty := p.workerKey(c, w)
	key.Token = p.within(key.Token, q.Processing.Inset(q.RowsPad()).W)
	diagram.PaintProgress(&p.Canvas, face.Bar(), key.Token.Ink, diagram.UnknownProgress)
	p.flow.Items = append(p.flow.Items, flow.Item{Token: key.Token, Stop: flow.Stop{Place: placeOf(cardPlace, c.id), At: face.Centre()}})
	place := workerPlace
	if isDirty {
		place = heldPlace
	}
	p.put(&key, placeOf(place, c.id), q.Seat(row, key.Token.Width(p.token), isDirty))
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
		room := between(p.manager.X+6, at.Y+6, p.manager.Right()-6, p.manager.Bottom())
		p.Words(at.X, at.Y-4, shrunk(line(draw.Bold(title)), p.titleSize*1.4, room.W), draw.Middle, draw.Err, draw.Bold(title))
		p.write(room, draw.Middle, broken(grey(means), room.W)...)
	})
}
