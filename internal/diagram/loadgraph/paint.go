package loadgraph

import (
	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// View says how to draw a graph.
type View struct {
	W, H   float64
	Lang   string
	Text   load.Text
	Sparse bool    // fewer dots, for SVG and for an export
	X, Y   float64 // of the top left corner
	Prefix string  // of the shapes' IDs
}

// Frame returns one picture of one or more graphs, each in its view. A dot stands for the same number of keys in
// all of them. The next call overwrites the frame.
func Frame(graphs []*Graph, views []View) diagram.Frame {
	keys, scale := 1, 1
	for _, g := range graphs {
		keys = max(keys, g.mostKeys())
	}
	for i := range graphs {
		scale = max(scale, scaleFor(views[i], keys))
	}
	var layers [][]draw.Shape
	var passing []diagram.Passing
	for i, g := range graphs {
		p := g.painterFor(views[i], dotsFor(keys, scale), scale)
		p.show()
		layers = append(layers, p.layers...)
		passing = append(passing, p.passing...)
	}
	return graphs[0].stack.Frame(passing, layers...)
}

func (g *Graph) mostObjects() int { return min(g.settings.Keys(), g.settings.Objects+g.result.Changes) }

// mostKeys returns a limit for the keys in the queue, and for those in the heap.
func (g *Graph) mostKeys() int {
	s := g.settings
	if s.Poll > 0 || s.CanFail() || s.Handler == load.LimitedAdd {
		return g.mostObjects()
	}
	return g.result.PeakDepth
}

// painter keeps what was drawn for one view.
type painter struct {
	places
	g      *Graph
	view   View
	key    viewKey
	counts census

	laneGrid, heapGrid, cacheGrid, workerGrid diagram.Grid
	crew                                      rect // around the workers
	cacheScale                                int
	hasCards, isBlurred                       bool

	pieces  []piece
	used    int // pieces in this frame
	layers  [][]draw.Shape
	passing []diagram.Passing
}

// viewKey is everything that all pieces depend on.
type viewKey struct {
	area         rect
	lang, prefix string
	sample       string // a translation can arrive late
	dots, scale  int
	isSparse     bool
}

func (g *Graph) painterFor(v View, dots, scale int) *painter {
	key := viewKey{rect{X: v.X, Y: v.Y, W: v.W, H: v.H}, v.Lang, v.Prefix, v.Text("loadgraph.head"), dots, scale, v.Sparse}
	if g.painter == nil || g.painter.key != key {
		const largest = 30
		p := &painter{places: place(v), g: g, view: v, key: key}
		p.laneGrid = centredGrid(p.laneArea(), dots, largest)
		p.heapGrid = centredGrid(p.heapArea(), dots, p.laneGrid.Pitch)
		squares := diagram.Grid{Cells: min(diagram.GridOf(p.cacheArea, 7).Cells, maxDots(v)/3)}
		p.cacheScale = squares.ScaleFor(g.mostObjects())
		p.cacheGrid = diagram.FitGrid(p.cacheArea, dotsFor(g.mostObjects(), p.cacheScale), largest, 1)
		p.placeWorkers()
		g.painter = p
	}
	return g.painter
}

func (p *painter) show() {
	p.counts = p.g.census()
	p.isBlurred = p.g.isBlurred()
	p.used = 0
	p.layers = p.layers[:0]
	p.passing = p.passing[:0]
	p.showScenery()
	if p.hasInformer() {
		p.showInformer()
	}
	p.showQueue()
	p.showHeap()
	p.showWorkers()
	p.showLegend()
	p.showTrips()
	p.showChange()
}

// piece is some shapes that change together. Each frame asks for the same pieces in the same order.
type piece struct {
	look   string // everything in the run that the shapes depend on
	shapes []draw.Shape
}

// piece returns the shapes of the next piece, and paints them only if their look has changed. An empty look has no
// shapes.
func (p *painter) piece(id, look string, paint func(*draw.Canvas)) []draw.Shape {
	if p.used == len(p.pieces) {
		p.pieces = append(p.pieces, piece{})
	}
	kept := &p.pieces[p.used]
	p.used++
	if look == "" {
		return nil
	}
	if kept.look != look {
		c := &draw.Canvas{Text: p.view.Text, ID: p.view.Prefix + id, Out: make([]draw.Shape, 0, len(kept.shapes))}
		paint(c)
		*kept = piece{look, c.Out}
	}
	return kept.shapes
}

// pass adds the next piece to the upper layer, moved by an offset.
func (p *painter) pass(id, look string, by point, paint func(*draw.Canvas)) {
	if shapes := p.piece(id, look, paint); len(shapes) > 0 {
		serial := int(p.view.X+p.view.Y)<<10 + p.used // the views of one frame differ in their corner
		p.passing = append(p.passing, diagram.Passing{Shapes: shapes, DX: by.X, DY: by.Y, ID: serial})
	}
}

func paintRect(c *draw.Canvas, r rect, radius float64, fill, edge draw.Ink) *draw.Shape {
	return c.Box(r.X, r.Y, r.W, r.H, radius, fill, edge, 1)
}
