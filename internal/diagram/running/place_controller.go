package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// controllerCast is what the boxes of a recorded controller make room for.
type controllerCast struct {
	isRecorded    bool
	hasSlots      bool // the page puts its own controls into the graph
	hasWrites     bool
	hasRows       bool
	isChain       bool
	hasPriorities bool
	hasCrowd      bool // the last column stands for several workers
	informers     int
}

// controllerPlaces are the rows of the informers, and the track of the writes.
type controllerPlaces struct {
	rows      []rowPlaces
	others    rowPlaces // the track of the informers without a row; its y is 0 if there are none
	watchX    float64   // of the track from which the rows branch off
	handlersX float64   // of the track that joins the handlers
	writeY    float64
	desk      point // where a write arrives
}

type rowPlaces struct {
	name           point
	y, branchX     float64
	handler, cache rect
}

// maxRows is the most informers that get a row.
const maxRows = 4

// A few real workers always have a card each. For more, each card needs some width of the whole graph.
const fewWorkers, pxPerColumn = 3, 310

// gutter is the room for the track of the writes beside a tall graph, px.
const gutter = 14

// placeController moves the boxes apart for the tracks of a whole controller.
func (p *places) placeController(v View) {
	switch p.arrangement {
	case compact:
		const reconcileH = 50
		p.placeRow(v, 78, 14, 0.44, v.H-reconcileH-5)
		p.reconcile = between(p.informer.X, v.H-reconcileH, v.W-1, v.H-1)
		p.source.X = p.server.Centre().X
	case tall:
		const gap, reconcileH = 14, 72
		p.reconcile = between(gutter, v.H-reconcileH, v.W-1, v.H-1)
		p.workqueue = between(gutter, p.reconcile.Y-5-p.workqueue.H, v.W-1, p.reconcile.Y-5)
		p.informer = between(gutter, p.informer.Y, v.W-1, p.workqueue.Y-gap)
		p.source.X += gutter - 1
	}
	p.writeY = p.reconcile.Bottom() - p.token/2 - math.Ceil(p.pad*0.7)
	if p.arrangement == tall {
		p.writeY -= lineH + 2 // for the label
	}
	p.desk = p.source
	if p.arrangement != tall {
		p.desk.Y = p.writeY
	}
	if p.hasRows {
		p.placeRows()
	}
}

func (p *places) placeRows() {
	p.watchX, p.handlersX = p.source.X, math.Round((p.informer.Right()+p.workqueue.X)/2)
	if p.arrangement == tall {
		p.watchX, p.handlersX = 2*gutter-7, p.informer.Right()-5
		p.informer = p.informer.Inset(layout.Insets{Left: gutter, Right: gutter - 2})
	}
	area := p.informer.Inset(layout.Insets{Left: p.pad + 2, Right: p.pad, Top: p.title + p.pad - 2, Bottom: 3})
	trackH := p.label + 2 + p.token // a name, and the track below it
	leastH := trackH + 3 + tight.token + 6
	if p.arrangement != tall { // the first row leads straight to the gate
		area = area.Inset(layout.Insets{Top: p.source.Y + p.token/2 - trackH - area.Y})
	}
	n := min(p.informers, maxRows, max(1, int(area.H/leastH)))
	if n < p.informers {
		area.H -= trackH + 2
		n = min(n, max(1, int(area.H/leastH)))
		p.others = p.rowAt(between(area.X, area.Bottom(), area.Right(), area.Bottom()+trackH), trackH)
	}
	rowH := math.Floor(area.H / float64(max(1, n)))
	for i := range n {
		p.rows = append(p.rows, p.rowAt(rect{X: area.X, Y: area.Y + float64(i)*rowH, W: area.W, H: rowH}, trackH))
	}
}

func (p *places) rowAt(r rect, trackH float64) rowPlaces {
	y := math.Round(r.Y + trackH - p.token/2)
	spare := min(p.pad/2, max(0, r.H-trackH-tight.token-9)/3)
	return rowPlaces{
		name: pt(r.X, r.Y+p.label-1), y: y, branchX: math.Round(r.X + r.W*0.3),
		handler: between(r.Right()-min(140, r.W*0.37), y-p.token/2, r.Right(), y+p.token/2),
		cache:   between(r.X, r.Y+trackH+3+spare, r.Right(), r.Bottom()-1-spare),
	}
}

// toRow returns the track from the place where writes arrive to the start of a row.
func (p *places) toRow(r rowPlaces) []point {
	if p.isChain && p.arrangement != tall {
		return []point{pt(p.watchX, r.y)}
	}
	return []point{p.desk, pt(p.watchX, p.desk.Y), pt(p.watchX, r.y)}
}

// fromRow returns the track from a row's handler to the junction before the gate.
func (p *places) fromRow(r rowPlaces) []point {
	y := p.laneY
	if p.arrangement == tall {
		y = math.Round((p.informer.Bottom() + p.workqueue.Y) / 2)
	}
	return []point{r.handler.Centre(), pt(p.handlersX, r.y), pt(p.handlersX, y), pt(p.retryX, y), pt(p.retryX, p.laneY)}
}

// toServer returns the track of the writes, from some x in the Reconcile box.
func (p *places) toServer(from float64) []point {
	x := p.desk.X
	if p.arrangement == tall {
		x = gutter/2 - 1
	}
	return []point{pt(from, p.writeY), pt(x, p.writeY), pt(x, p.desk.Y), p.desk}
}
