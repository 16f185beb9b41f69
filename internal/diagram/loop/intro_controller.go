package loop

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// "Start here" has not introduced the processing set. Its one worker holds its key in Reconcile, and a key that must
// run again waits below the lane.

// introHeldH returns the height of the place for that key, with its label.
func (m *metrics) introHeldH() float64 { return m.token + 2 + m.lineH }

func (l *places) introReconcileH() float64 {
	if l.vertical { // its track passes below the queue
		return l.sectionH(queueDemand{}, 0, 0) + l.trackInset()
	}
	return 2*l.gutter + 2*l.lineH + 2*l.pad - 4 + 2.5*l.air
}

// placeIntro leads the track from the lane straight into Reconcile.
func (l *places) placeIntro() {
	q := &l.queueParts[0]
	q.Dirty.H += l.introHeldH()
	l.returnX = q.GetX()
	if l.vertical && l.skipsQueue {
		l.returnX = l.addX
	}
	if !l.vertical {
		l.workerY = l.reconcile.Y + 1.5*l.gutter + 4 + 1.5*l.air
		q.Dirty.H = max(q.Dirty.H, l.queue.Bottom()-l.pad-q.Dirty.Y)
	}
}

// introHeld returns the place of the key that must run again.
func (l *places) introHeld() point {
	lane := l.queueParts[0].Lane
	return pt(lane.Centre().X, lane.Bottom()+lanePad+2+l.token/2)
}

func (p controllerPainter) paintIntroQueue(c *controller, q *queuePlaces) {
	if p.view.Intro.NoWatch {
		return
	}
	ready, start := p.readyTokens(c), q.Gate()
	if p.skipsQueue {
		start = pt(p.returnX, p.railY(p.informers))
	}
	p.track(start, pt(p.returnX, start.Y), pt(p.returnX, p.workerY), p.introSeat())
	if !p.vertical {
		p.sign(pt(p.returnX, p.reconcile.Y+p.token/2), downwards)
	}
	if p.skipsQueue {
		p.stop(ready.place, pt(p.returnX, (start.Y+p.workerY)/2))
		return
	}
	p.paintQueueTitle(0, q)
	q.PaintSets(&p.back)
	p.paintLane(ready, q)
	diagram.PaintGate(&p.stations, q.Gate(), rightwards, p.token)
	heading, _, _ := q.Headings()
	if !p.vertical { // the set has no line for a heading, so the count follows the title
		heading = between(p.queue.X+p.queueTitleW+3*p.pad, p.queue.Y, p.queue.Right()-p.pad, p.queue.Y+p.titleH)
	}
	p.paintHeading(heading, ready.place, p.keyCount(ready.total+c.heldCount()), nil)
	held, top := p.introHeld(), q.BehindGate()
	p.branch(held, pt(top.X, held.Y), top)
	p.tracks.LayOneWay(p.introSeat(), pt(p.returnX, p.workerY), pt(p.returnX, held.Y), held)
	diagram.PaintTrack(&p.rails, p.trackWidth()/2, pt(p.returnX, held.Y), held)
	p.stop(placeOf(heldPlace, c.id), held)
}

// introRooms returns the room for the worker with its label, and that for the write.
func (l *places) introRooms() (worker, write rect) {
	r := l.reconcile.Inset(layout.Even(l.pad, 0))
	if l.vertical {
		bottom := l.workerY - l.gutter/2 - 2
		worker = between(r.X, bottom-2*l.lineH, r.Right(), bottom)
		return worker, between(r.X, worker.Y-l.lineH-l.pad, r.Right(), worker.Y)
	}
	write = l.below(r.X+l.pad, r.X+0.44*r.W, l.workerY, r.Bottom())
	return between(write.Right(), write.Y, r.Right(), r.Bottom()), write
}

// introSeat returns the place of the worker's key, which stays clear of the track's corner.
func (l *places) introSeat() point {
	room, _ := l.introRooms()
	if l.vertical {
		return pt(room.Right()-l.token, l.workerY)
	}
	return pt(room.Right()-2*l.token, l.workerY)
}

// paintIntroWorker draws the Reconcile box, and its one worker.
func (p controllerPainter) paintIntroWorker(c *controller, isSubject bool) {
	flow.ReconcileBox.Paint(&p.back, p.reconcile).FillAlpha = 0.5 // the track must stand out
	p.outlineIf(isSubject, p.reconcile, boxRadius)
	p.title(p.reconcile.Inset(layout.Even(p.pad+2, 2)), line(draw.Bold(p.view.Intro.Title)))
	var worker state.Worker
	for _, w := range c.Workers {
		worker.Key, worker.Busy = w.Key, w.Busy
	}
	room, write := p.introRooms()
	p.write(write, draw.Start, line(draw.Bold(p.view.Intro.Write)))
	result := p.introResult().Worker
	if worker.Busy && result == p.sayIntro("state.idle") { // it has the key, and has not read yet
		result = ""
	}
	face := diagram.WorkerCard{Rect: rect{X: p.introSeat().X - 0.8*p.token, Y: room.Y + 2, W: 1.6 * p.token, H: p.lineH - 3}}
	words := room
	if p.vertical { // the label stands above the card
		face.Y += p.lineH
	} else {
		words.W = face.X - lanePad - words.X
	}
	p.write(words, draw.End, line(draw.Bold(result)))
	seat := flow.Stop{Place: placeOf(workerPlace, c.id), At: p.introSeat()}
	p.stop(seat.Place, seat.At)
	p.stop(placeOf(cardPlace, c.id), seat.At)
	p.stations.Line(seat.At.X, seat.At.Y, seat.At.X, face.Centre().Y, draw.Soft, 1.5)
	p.stations.Disc(seat.At.X, seat.At.Y, p.token/5, draw.Plate, draw.Soft, 1.25)
	face.Paint(&p.Canvas)
	if !worker.Busy {
		return
	}
	key, isDirty := p.workerKey(c, worker)
	diagram.PaintProgress(&p.Canvas, face.Bar(), key.Token.Ink, diagram.UnknownProgress)
	if !isDirty || p.skipsQueue || p.view.Intro.NoWatch {
		key.Token.Count = 0
		p.put(&key, seat.Place, seat.At)
		return
	}
	// A line ties the key in the queue to the worker that still holds it.
	held, dirty := p.introHeld(), p.queueParts[0].Dirty
	p.stations.Path(diagram.Rounded(seat.At, pt(p.returnX, p.workerY), pt(p.returnX, held.Y), held), key.Token.Ink, 1.5).Dash = dashed
	p.stations.Disc(seat.At.X, seat.At.Y, p.token/5, draw.Plate, key.Token.Ink, 2)
	p.put(&key, placeOf(heldPlace, c.id), held)
	p.write(between(dirty.X, held.Y+p.token/2+1, p.returnX-2, dirty.Bottom()), draw.Middle, line(grey(p.sayIntro("part.again"))))
}

// introReadRoom returns where a read ends, and the room for its label.
func (l *places) introReadRoom() (at point, words rect) {
	at = pt(l.readX, l.workerY-l.gutter-1-l.air/2)
	left, right := at.X+l.gutter/2+l.pad, l.returnX-l.gutter/2
	if l.vertical {
		at = pt(l.reconcile.Right()-l.pad-l.token/2, l.reconcile.Y+l.titleH+l.token/2+2)
		left, right = l.reconcile.X+2, at.X-l.gutter/2-3
	}
	return at, between(left, at.Y-l.lineH/2, right, at.Y+l.lineH/2)
}

// paintIntroRead draws the latest list of Pods at the end of the track of the reads.
func (p controllerPainter) paintIntroRead(at point, words rect) {
	if p.view.Intro.NoInformer {
		y := p.reconcile.Y - p.gutter*0.7
		p.branch(pt(p.writeX, y), pt(at.X, y), at)
		p.sign(pt((p.reconcile.X+at.X)/2, y), rightwards)
	}
	if e := p.shownRead(); isList(p.rec, e) {
		words = p.paintReadResult(e, at, words)
	} else {
		p.Arrow(at.X, at.Y+2, downwards, draw.Neutral, p.token/5)
	}
	label := draw.Regular(p.introResult().Read)
	if p.vertical && !fits(words.W, label) {
		words = between(p.reconcile.X+2, at.Y+p.token/2, p.reconcile.Right()-2, p.workerY)
	}
	p.write(words, facing(at, words), line(label))
}
