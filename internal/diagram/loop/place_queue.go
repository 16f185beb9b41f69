package loop

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// queuePlaces says where the parts of one controller's workqueue are.
type queuePlaces struct {
	workqueue.Places
	section rect    // of the Workqueue box
	heapY   float64 // of the heap's first row, and of its tracks
}

const (
	lanePad      = 3  // around a token in a frame, px
	tokenGap     = 4  // between objects, px
	timeW        = 46 // of the time beside a delayed key, px
	longName     = 80 // from this width on, tokens get more rows instead of becoming dots, px
	tallestCard  = 36 // of a worker, px
	headingReach = 3  // of the title "processing" into the padding at each side, px
	dotsW        = 26 // the least room for the dots of a crowd, px
)

// spec returns the sizes of a controller's workqueue.
func (l *places) spec(d queueDemand) workqueue.Spec {
	s := workqueue.Spec{Token: l.token, KeyW: max(l.keyW, l.token), CardH: 26 + l.air/2, IsBare: l.isBare}
	if l.forIntro && !l.vertical { // "Start here" has not introduced the sets, and must fit a phone that is held sideways
		s.IsBare = true
	}
	s.Approach = l.token/2 + lanePad - s.Entry()/2 // an Add on the track stays outside the dirty set
	if d.holdsDirty && !l.forIntro {
		s.BothW = l.bothW
	}
	return s
}

// queueInsets returns the distance from a section of the Workqueue box to its parts.
func (l *places) queueInsets() layout.Insets {
	return layout.Insets{Left: l.air / 2, Top: l.titleH - l.air/2 - 1, Right: l.pad - 1, Bottom: l.pad - 1}
}

// queueWidths returns the widths of the Workqueue box with one key in a row of its lane, and with several.
func (l *places) queueWidths() (floor, whole float64) {
	const headingEm, mostAbreast, longestLane = 6.8, 4, 190 // the last in px
	around := l.queueInsets().Left + l.queueInsets().Right
	for _, d := range l.workqueues[:max(l.queues, 1)] {
		s := l.spec(d)
		least := max(s.Width(1), s.Entry()+headingEm*minText, l.queueTitleW+s.Entry()+l.pad)
		if d.keys > 1 && s.KeyW < longName { // the others can be dots
			least = max(least, s.Entry()+s.LanePad().Left+diagram.LaneW(l.token, s.KeyW, 1)+dotsW+s.LanePad().Right)
		}
		if d.delayed > 1 {
			least = max(least, s.Entry()+s.KeyW+2*(flow.RingGap+lanePad)+timeW)
		}
		if !l.isSqueezed {
			least = max(least, s.Entry()+s.Leg()+s.RowsPad().Left+math.Ceil(l.processingW)+s.RowsPad().Right-2*headingReach+1)
		}
		abreast := min(max(d.keys, 2), mostAbreast, max(1, int(longestLane/s.KeyW)))
		floor, whole = max(floor, least+around), max(whole, s.Width(abreast)+around)
	}
	return floor, whole
}

// heapRowH returns the height of a row of delayed keys with their rings.
func (m *metrics) heapRowH() float64 { return m.token + 2*flow.RingGap }

// queueSize gives the parts of a workqueue what they need, and then as much of a section as they can use.
func (l *places) queueSize(d queueDemand, section rect) workqueue.Size {
	const forcedRows = 3 // more workers are counted if there is no height for them
	s, room := l.spec(d), section.Inset(l.queueInsets())
	if l.forIntro {
		return workqueue.Size{LaneRows: 1}
	}
	lane := diagram.LaneRows(s.Place(room, workqueue.Size{}).Lane, l.token)
	least, all := l.tokenRows(d.keys, s.KeyW, lane.W, lane.Gap)
	size := workqueue.Size{LaneRows: least, Rows: max(1, min(d.workers, forcedRows))}
	if d.delayed > 0 {
		size.HeapH = l.lineH + 1 + l.heapRowH()
	}
	if d.delayed > 1 { // for the times below the keys
		size.HeapH += l.lineH - 2
	}
	grow := func(isWanted bool, by workqueue.Size) {
		more := workqueue.Size{LaneRows: size.LaneRows + by.LaneRows, Rows: size.Rows + by.Rows, HeapH: size.HeapH + by.HeapH}
		if isWanted && s.Height(more) <= room.H {
			size = more
		}
	}
	for n := 1; n < max(all, d.workers, d.delayed); n++ {
		grow(size.LaneRows < all, workqueue.Size{LaneRows: 1})
		grow(size.Rows < d.workers, workqueue.Size{Rows: 1})
		grow(n < d.delayed, workqueue.Size{HeapH: l.lineH + 1 + float64(n+1)*l.heapRowH() - size.HeapH})
	}
	return size
}

// sectionH returns the height of a workqueue with its title, if it can use a room of w×h px.
func (l *places) sectionH(d queueDemand, w, h float64) float64 {
	height := l.spec(d).Height(l.queueSize(d, rect{W: w, H: h})) + l.queueInsets().Top + l.queueInsets().Bottom
	if l.forIntro {
		height += l.introHeldH()
	}
	return height
}

// queuesH returns the height of all workqueues, if each can use a room of w×h px.
func (l *places) queuesH(w, h float64) (sum float64) {
	for _, d := range l.workqueues[:max(l.queues, 1)] {
		sum += l.sectionH(d, w, h)
	}
	return sum
}

// armW returns the width of the part of Reconcile that holds the workers' cards.
func (l *places) armW() float64 {
	w := max(l.token, math.Ceil(l.workerW)+2*lanePad) + 2*lanePad + 2 + l.air/2
	if !l.vertical {
		w += l.air
	}
	return w
}

// trackInset returns the distance from the bottom of Reconcile to its track.
func (m *metrics) trackInset() float64 { return m.token/2 + 1 + m.air*3/4 }

// stripH returns the height of the part of Reconcile that passes below the queue.
func (l *places) stripH() float64 {
	h := l.trackInset() + l.trackWidth()/2 + 2 + l.air
	if !l.hasTallBlock() { // it has the line that says what the workers do
		h += l.lineH + 2
	}
	return h
}

// hasTallBlock reports whether Reconcile's reads and writes stand beside the whole height of the queue.
func (l *places) hasTallBlock() bool { return l.vertical && !l.isTower }

// stripY returns the top of that part.
func (l *places) stripY() float64 {
	if y := l.queue.Bottom() + l.armGap(); y > l.reconcile.Y {
		return y
	}
	return l.reconcile.Y
}

// placeQueues divides the Workqueue box among the controllers.
func (l *places) placeQueues() {
	const mostAir = 30 // px that a row can get from the spare height
	count, top := max(l.queues, 1), l.queue.Y
	if !l.forIntro && !l.vertical { // Reconcile gets the height that the queue cannot use
		usable := l.queuesH(l.queue.W, math.Inf(1)) + float64(count)*l.air
		if usable > l.informers.H { // the step in Reconcile's frame needs room for its corners
			usable = max(usable, l.reconcile.Y+2*boxRadius-l.queue.Y)
		}
		l.queue.H = min(l.queue.H, max(usable, l.informers.H))
	}
	spare := l.queue.H - l.queuesH(l.queue.W, 0)
	demands := l.workqueues[:count]
	for i, d := range demands {
		least, q := l.sectionH(d, l.queue.W, 0), &l.queueParts[i]
		q.section = rect{X: l.queue.X, Y: top, W: l.queue.W, H: math.Floor(least + spare/float64(count))}
		s, size, room := l.spec(d), l.queueSize(d, q.section), q.section.Inset(l.queueInsets())
		if size.Rows > 0 {
			air := (room.H - s.Height(size)) / float64(size.Rows+1)
			s.CardH = s.RowH() - 4 + max(0, min(mostAir, math.Floor(air)))
		}
		if size.HeapH > 0 {
			size.HeapH += max(0, room.H-s.Height(size))
		}
		q.Places = s.Place(room, size)
		q.heapY = math.Round(q.Heap.Y + l.lineH + 1 + l.heapRowH()/2)
		top = q.section.Bottom()
	}
	first := &l.queueParts[0]
	if l.addX = first.Junction().X; l.vertical {
		l.addX = l.informers.Right() + diagram.SmallToken/2 - 1
	}
	armTop := first.RowY(0) - min(first.CardH, tallestCard)/2 - l.pad
	l.arm = between(l.manager.Right()-l.armW(), armTop, l.manager.Right(), l.reconcile.Bottom())
	l.returnX = math.Round(l.arm.Centre().X)
}

// wayToQueue returns the corners of the way from the height y, at the right of the informers, to the gate of queue i.
func (l *places) wayToQueue(y float64, i int) []point {
	q := &l.queueParts[i]
	in := q.Junction()
	switch {
	case l.skipsQueue:
		return []point{pt(l.returnX, y)}
	case l.vertical: // the handlers are at the right, and the gate is at the left
		above := l.queue.Y - l.trackWidth()/2 - 1 - l.air/4
		return []point{pt(l.addX, y), pt(l.addX, above), pt(in.X, above), in, q.Gate()}
	}
	return []point{pt(in.X, y), in, q.Gate()}
}
