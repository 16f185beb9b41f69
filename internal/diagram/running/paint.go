package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// painter keeps what was drawn for one view.
type painter struct {
	*places
	g    *Graph
	view View
	key  viewKey

	scenery, cacheLayer, indexLayer, backlog, ownerLayer layer
	crowd                                                layer
	loner                                                *object // the key of the crowd, if it has only one
	rowLayers                                            [maxRows]rowLayer
	table                                                table

	serverGrid   cells
	serverRoster *roster // replaces serverGrid
	cacheRoster  *roster // replaces cacheGrid
	sourceEnd    float64 // the x behind the name of the API server
	cacheGrid    cells
	cacheScale   int
	noteW        float64  // of each cell, beside its token
	named        []*group // the owners in the legend
	seats        seats

	valueRows map[string]rect // of the index values, in the tour
	said      remark
	saidWords string

	line        line
	namesMarked bool      // this frame has the label of View.Marked
	glowing     []*object // in the table, in this frame

	looks   map[look][]draw.Shape
	passing []diagram.Passing
	layers  [][]draw.Shape
	stack   diagram.Stack
}

// viewKey is everything that all layers depend on.
type viewKey struct {
	w, h                   float64
	lang, source, followed string
	selected               string
	sample                 string // a translation can arrive late
	isLive, isCut          bool
	cast                   cast
	motion                 Motion
	version                int // of a recording
	troubles               [MaxChain]string
}

// Frame returns the picture at the time of the last Advance. The next call overwrites it.
func (g *Graph) Frame(v View) diagram.Frame {
	p := g.painterFor(v)
	p.view.Marked, p.view.Notice, p.view.Now = v.Marked, v.Notice, v.Now
	p.passing, p.namesMarked = p.passing[:0], false
	if g.tour != nil {
		return p.tourFrame()
	}
	p.update(&p.scenery, stamp{g.server.version, g.queue.size, g.plan.workers, len(v.Notice)}, p.paintScenery)
	if p.isChain {
		p.showChain()
	} else if p.hasRows {
		p.showRows()
	} else {
		p.update(&p.indexLayer, stamp{g.cache.indexVersion}, p.paintIndexes)
		p.showCache()
	}
	p.showMarked()
	if p.hasQueue() {
		p.showLitTracks()
		p.placeLine()
		p.showWorkers()
		p.showQueue()
		p.showHeap()
	}
	tripPainter{p}.showChanges()
	if p.hasQueue() {
		tripPainter{p}.showTrips()
		p.showQueueLabels()
	}
	layers := append(p.layers[:0], p.scenery.shapes, p.cacheLayer.shapes, p.indexLayer.shapes, p.ownerLayer.shapes, p.table.shapes)
	for i := range p.rows {
		layers = append(layers, p.rowLayers[i].shapes)
	}
	p.layers = append(layers, p.backlog.shapes, p.crowd.shapes)
	return p.stack.Frame(p.passing, p.layers...)
}

func (p *painter) hasQueue() bool { return !p.isRecorded || !p.g.recorded.HasNoQueue }

func (g *Graph) painterFor(v View) *painter {
	key := viewKey{
		w: v.W, h: v.H, lang: v.Lang, source: v.Source, followed: v.Followed, selected: v.Selected, sample: v.Text("diagram.both"),
		isLive: v.Live, isCut: v.Cut || g.server.isCut(g.now), motion: g.plan.motion,
	}
	if g.painter == nil {
		g.painter = &painter{}
	}
	if g.chain != nil { // a name that turns out to be ambiguous gets wider
		g.chain.relink(g.objects)
	}
	key.cast = g.castOf(v)
	if r := g.recorded; r != nil {
		key.version = r.version
		key.isCut = r.IsOpened && slices.Contains(r.cut, r.Opened)
	}
	if g.chain != nil {
		key.isCut, key.troubles = false, g.troublesOf(v)
	}
	if old := g.painter; old.key != key {
		g.painter = &painter{
			places: place(v, key.cast), g: g, view: v, key: key,
			cacheGrid: old.cacheGrid, noteW: old.noteW, seats: old.seats, table: table{rows: old.table.rows},
		}
	}
	return g.painter
}

func (g *Graph) troublesOf(v View) [MaxChain]string {
	for i, row := range g.chain.rows {
		if g.recorded != nil && slices.Contains(g.recorded.cut, row.ID) {
			v.Troubles[i] = v.Text("running.watch.cut")
		}
	}
	return v.Troubles
}

func (g *Graph) castOf(v View) cast {
	c := cast{workers: max(1, g.plan.workers, g.queue.size), keyW: g.objects.widest.inSteps()}
	for i, w := range g.queue.workers {
		if w.key != nil {
			c.workers = max(c.workers, i+1)
		}
	}
	if !v.Live {
		pods := g.server.objects.sorted()
		c.pods, c.keyW = len(pods), g.objects.widestOf(pods)
		c.owners, c.replicas = g.server.ownerCounts()
	}
	for _, x := range g.cache.indexes {
		if v.Live && len(x.values) > 0 {
			c.indexCount++
		}
	}
	c.hasSlots = v.Live
	if t := g.tour; t != nil {
		c.tourCast = tourCast{part: t.Part, isOff: t.IsOff, hasOverlap: t.hasOverlap && t.Part < ProcessingPart}
		c.hasShortInformer = t.Part > InformerPart && t.Part < IndexPart && v.W < roomyW
	}
	if r := g.recorded; r != nil {
		c.controllerCast = controllerCast{
			isRecorded: true, hasSlots: v.HasSlots, hasWrites: !r.IsSimulated, hasRows: !r.IsOpened,
			hasPriorities: r.Priorities, informers: len(r.Informers),
		}
	}
	if g.chain != nil {
		c.isChain, c.hasRows, c.informers = true, true, len(g.chain.rows)
	}
	if v.Live && !c.hasWrites {
		c.isLive = true
		c.hasSmallHeap = g.neverFails && len(g.queue.heap) == 0
	}
	return c
}

// stamp is the numbers that a layer depends on.
type stamp [5]int

// layer is resting shapes, with the version of what they show.
type layer struct {
	shapes  []draw.Shape
	version stamp
}

func (p *painter) update(l *layer, version stamp, paint func(*draw.Canvas)) {
	if l.shapes == nil || l.version != version {
		*l = layer{p.paint(len(l.shapes)+8, paint), version}
	}
}

func (p *painter) paint(capacity int, paint func(*draw.Canvas)) []draw.Shape {
	c := &draw.Canvas{Text: p.view.Text, MinText: diagram.LabelSize, Out: make([]draw.Shape, 0, capacity)}
	paint(c)
	return c.Out
}

// role says what a passing shape shows. With a serial number, it makes a diagram.Passing.ID.
type role int

const (
	roleResting role = iota // part of a layer
	roleLabel
	roleMark
	roleQueued
	roleHeld
	roleProgress
	roleDelayed
	roleRing
	roleDue
	roleEdge
	roleEvent
	roleStoring
	roleTrip
	roleLit
	rolePulse
	roleSent
	roleWritten
	roleFocus
	roleWrite
	roleVerdict
	roleCard
	roleNumber
	roleVisited
	roles
)

// look identifies the shapes of something that passes.
type look struct {
	role   role
	object *object
	n      int
	size   float64 // the height of a token
	width  float64 // and its width
	style  style
	text   string

	owner    *owner // its colour; nil is the object's
	hasState bool
	state    health.State
}

// maxLooks limits painter.looks.
const maxLooks = 2048

// pass adds shapes to the upper layer. paint draws them around the origin, unless their look is known.
func (p *painter) pass(l look, serial int, at point, paint func(*draw.Canvas)) {
	id := serial*int(roles) + int(l.role)
	if l.role == roleStoring { // it is a copy of the token on the main track
		l.role = roleEvent
	}
	shapes, known := p.looks[l]
	if !known {
		if p.looks == nil || len(p.looks) == maxLooks {
			p.looks = map[look][]draw.Shape{}
		}
		shapes = p.paint(2, paint)
		p.looks[l] = shapes
	}
	if len(shapes) > 0 {
		p.passing = append(p.passing, diagram.Passing{Shapes: shapes, DX: at.X, DY: at.Y, ID: id})
	}
}

func paintRect(c *draw.Canvas, r rect, radius float64, fill, edge draw.Ink) *draw.Shape {
	return c.Box(r.X, r.Y, r.W, r.H, radius, fill, edge, 1)
}

// progress returns how much of a slide is over, from 0 to 1, with a soft start and end.
func (p *painter) progress(elapsed time.Duration) float64 {
	if p.g.plan.motion == None {
		return 1
	}
	return ease(share(elapsed, slideTime))
}

func share(part, whole time.Duration) float64 {
	if part >= whole {
		return 1
	}
	return float64(max(part, 0)) / float64(max(whole, 1))
}

func ease(t float64) float64 { return t * t * (3 - 2*t) }

func mix(a, b point, t float64) point { return pt(a.X+(b.X-a.X)*t, a.Y+(b.Y-a.Y)*t) }
