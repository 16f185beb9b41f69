package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// painter keeps what was drawn for one view.
type painter struct {
	*places
	g      *Graph
	view   View
	key    viewKey
	legend *diagram.Legend

	scenery, cacheLayer, indexLayer, backlog, ownerLayer layer

	cacheGrid  diagram.Grid
	cacheScale int
	named      []*group // the owners in the legend
	seats      seats

	looks   map[look][]draw.Shape
	passing []diagram.Passing
	stack   diagram.Stack
}

// viewKey is everything that all layers depend on.
type viewKey struct {
	w, h                   float64
	lang, source, followed string
	sample                 string // a translation can arrive late
	isLive, isCut          bool
	columns                int
	motion                 Motion
}

// Frame returns the picture at the time of the last Advance. The next call overwrites it.
func (g *Graph) Frame(v View) diagram.Frame {
	p := g.painterFor(v)
	p.passing = p.passing[:0]
	p.update(&p.scenery, [3]int{g.server.version, g.queue.size, g.plan.workers}, p.paintScenery)
	p.update(&p.indexLayer, [3]int{g.cache.indexVersion}, p.paintIndexes)
	p.update(&p.ownerLayer, [3]int{g.cache.version}, p.paintLegend)
	p.showCache()
	scale := p.showQueue()
	p.showWorkers()
	p.showHeap()
	tripPainter{p}.showChanges()
	arriving := tripPainter{p}.showTrips()
	p.showQueueLabels(scale, arriving)
	return p.stack.Frame(p.passing, p.scenery.shapes, p.cacheLayer.shapes, p.indexLayer.shapes, p.ownerLayer.shapes, p.backlog.shapes)
}

func (g *Graph) painterFor(v View) *painter {
	key := viewKey{
		w: v.W, h: v.H, lang: v.Lang, source: v.Source, followed: v.Followed, sample: v.Text("diagram.both"),
		isLive: v.Live, isCut: v.Cut || g.server.isCut(g.now), columns: max(g.plan.workers, g.queue.size), motion: g.plan.motion,
	}
	for i, w := range g.queue.workers {
		if w.key != nil {
			key.columns = max(key.columns, i+1)
		}
	}
	if g.painter == nil {
		g.painter = &painter{legend: g.Legend()}
	}
	if old := g.painter; old.key != key {
		g.painter = &painter{
			places: place(v, key.columns), g: g, view: v, key: key,
			legend: old.legend, cacheGrid: old.cacheGrid, seats: old.seats,
		}
	}
	return g.painter
}

// layer is resting shapes, with the version of what they show.
type layer struct {
	shapes  []draw.Shape
	version [3]int
}

func (p *painter) update(l *layer, version [3]int, paint func(*draw.Canvas)) {
	if l.shapes == nil || l.version != version {
		*l = layer{p.paint(len(l.shapes)+8, paint), version}
	}
}

func (p *painter) paint(capacity int, paint func(*draw.Canvas)) []draw.Shape {
	c := &draw.Canvas{Text: p.view.Text, MinText: diagram.TagSize, Out: make([]draw.Shape, 0, capacity)}
	paint(c)
	return c.Out
}

// role says what a passing shape shows. With a serial number, it makes a diagram.Passing.ID.
type role int

const (
	roleLabel role = iota
	roleMark
	roleQueued
	roleHeld
	roleProgress
	roleDelayed
	roleDial
	roleRing
	roleDue
	roleEdge
	roleEvent
	roleStoring
	roleTrip
	roles
)

// look identifies the shapes of something that passes.
type look struct {
	role   role
	object *object
	n      int
	size   float64
	style  style
}

// maxLooks limits painter.looks.
const maxLooks = 2048

// pass adds shapes to the upper layer. paint draws them around the origin, unless their look is known.
func (p *painter) pass(l look, serial int, at point, paint func(*draw.Canvas)) {
	shapes, known := p.looks[l]
	if !known {
		if p.looks == nil || len(p.looks) == maxLooks {
			p.looks = map[look][]draw.Shape{}
		}
		shapes = p.paint(2, paint)
		p.looks[l] = shapes
	}
	if len(shapes) > 0 {
		p.passing = append(p.passing, diagram.Passing{Shapes: shapes, DX: at.X, DY: at.Y, ID: serial*int(roles) + int(l.role)})
	}
}

// style is the state that a token shows.
type style uint8

const (
	asKey style = 1 << iota
	asDeletion
	asGone
	asFailed
	asDone
	asPale
	asAwaited // the place of a key whose token is on its way
)

func (p *painter) passToken(l look, serial int, at point) {
	p.pass(l, serial, at, func(c *draw.Canvas) { p.paintToken(c, l, point{}) })
}

// paintToken draws an object or its key. l.n is the count on its badge.
func (p *painter) paintToken(c *draw.Canvas, l look, at point) {
	const pale = 0.28
	has := func(s style) bool { return l.style&s != 0 }
	t := diagram.Token{
		Key: l.object.key, Ink: l.object.owner.ink(), Count: l.n, IsKey: has(asKey),
		Crossed: has(asDeletion | asGone), Hollow: has(asGone | asAwaited), Failed: has(asFailed), Done: has(asDone),
	}
	if l.size >= diagram.SmallToken && !has(asAwaited) {
		t.Tag = p.legend.Tag(t.Key)
	}
	first := len(c.Out)
	t.Paint(c, at, l.size)
	isInTransit := l.role == roleEvent || l.role == roleStoring || l.role == roleTrip
	if isInTransit && t.Tag != "" && c.Out[first].Stroke == draw.None {
		setApart(&c.Out[first])
	}
	body := c.Out[first]
	if badge := first + 2; badge < len(c.Out) {
		setApart(&c.Out[badge])
	}
	isUnfollowed := p.view.Followed != "" && t.Key != p.view.Followed
	switch {
	case has(asPale) || isUnfollowed:
		c.Out[first].Alpha = pale
		if t.Tag != "" {
			c.Out[first+1].Fill = draw.Text2
			body.Fill = draw.Plate // so that no track shows through
			body.Stroke = draw.None
			c.Out = slices.Insert(c.Out, first, body)
		}
	case t.Key == p.view.Followed && !has(asAwaited):
		paintRing(c, at, l.size, body.R, draw.Text)
	}
}

// setApart gives a shape an edge, so that it does not blend with a token below it.
func setApart(s *draw.Shape) {
	s.Stroke = draw.Bg
	s.StrokeWidth = 1
}

// paintRing outlines a token.
func paintRing(c *draw.Canvas, at point, size, radius float64, ink draw.Ink) {
	const away = 2
	paintRect(c, layout.Square(at, size+2*away), radius+away, draw.None, ink).StrokeWidth = 2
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
