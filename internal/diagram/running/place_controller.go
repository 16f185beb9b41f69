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

// gutter is the room for the track of the writes beside a tall graph, px.
const gutter = 14

// placeWrites lays the track of the writes through the strip of the Reconcile box.
func (p *places) placeWrites() {
	p.writeY = p.strip.Bottom() - p.token/2 - math.Floor(p.pad/3)
	p.desk = p.source
	if p.arrangement != tall {
		p.desk.Y = p.writeY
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
func (p *places) fromRow(r rowPlaces) []point { return p.fromHandler(r.handler.Centre(), p.handlersX) }

// toServer returns the track of the writes, from the card of a worker.
func (p *places) toServer(worker int) []point {
	card, x := p.workerCard(worker), p.desk.X
	if p.arrangement == tall {
		x = gutter/2 - 1
	}
	from := pt(math.Round(card.Centre().X), card.Bottom())
	return []point{from, pt(from.X, p.writeY), pt(x, p.writeY), pt(x, p.desk.Y), p.desk}
}
