package running

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// The distance between the smallest dots, px.
const (
	smallestPitch = 6
	sparsePitch   = 10
)

func (p *painter) dotPitch() float64 {
	if p.g.plan.motion == Sparse {
		return sparsePitch
	}
	return smallestPitch
}

// headingH returns the height of a heading in the Indexer.
func (p *painter) headingH() float64 { return p.label + p.pad - 1 }

// slides moves the objects of a small cache to their new cells.
type slides struct {
	version  int // of the cache
	since    time.Duration
	from, to map[*object]point
}

const maxSliding = 120

func (p *painter) showCache() {
	store := &p.g.cache
	if p.cacheScale == 0 || p.slides.version != store.version {
		p.placeCache()
	}
	if p.progress(p.g.now-p.slides.since) == 1 {
		p.slides.from = nil
	}
	p.update(&p.cacheLayer, [3]int{store.version, len(p.slides.from)}, p.paintCache)
	if len(p.slides.from) > 0 {
		for _, o := range store.objects.sorted() {
			if _, slides := p.slides.from[o]; slides {
				p.passToken(p.cachedLook(o), o.serial, p.cell(o))
			}
		}
	}
	for _, m := range store.marks {
		p.pass(look{role: roleMark, n: int(m.kind), size: p.cachedSize()}, m.serial, p.cell(m.object), func(c *draw.Canvas) {
			paintMark(c, m.kind, p.cachedSize())
		})
	}
	if store.lists > 0 && p.g.cacheClock() < store.listedAt+markTime {
		p.passLabel(listMark, 0, point{}, func(c *draw.Canvas) { paintRect(c, p.indexer, 8, draw.None, draw.Text).StrokeWidth = 3 })
	}
}

// placeCache chooses the size of the cells. It keeps the size while it can, because a new one moves every object.
func (p *painter) placeCache() {
	all := p.g.cache.objects.sorted()
	area := p.cacheArea.Inset(layout.Insets{Top: p.headingH() + 1})
	if len(all) > gridOf(area, p.dotPitch()).cells {
		area.H -= lineH // for the scale
	}
	largest := p.token + math.Floor(p.pad*0.45)
	withRoom := fitGrid(area, len(all)*3/2, largest, p.dotPitch())
	if tagged := fitGrid(area, len(all), diagram.SmallToken+2, p.dotPitch()); tagged.pitch > max(diagram.SmallToken, withRoom.pitch) {
		withRoom = tagged
	}
	old := p.cacheGrid
	isTooFine := fitGrid(area, len(all)*2, largest, p.dotPitch()).pitch > old.pitch
	if old.area != area || old.cells < len(all) || isTooFine {
		p.cacheGrid = withRoom
	}
	p.cacheScale = p.cacheGrid.scaleFor(len(all))

	next := slides{version: p.g.cache.version, since: p.g.now, from: map[*object]point{}, to: map[*object]point{}}
	if len(all) <= maxSliding && p.cacheScale == 1 {
		for i, o := range all {
			to := p.cacheGrid.at(i)
			next.to[o] = to
			if _, wasDrawn := p.slides.to[o]; wasDrawn && p.cell(o).Y == to.Y && p.cell(o) != to {
				next.from[o] = p.cell(o)
				p.g.movesUntil(p.g.now + slideTime)
			}
		}
	}
	p.slides = next
}

// cell returns where an object is drawn in the cache, or where it will be.
func (p *painter) cell(o *object) point {
	to, known := p.slides.to[o]
	if !known {
		return p.cacheGrid.at(p.g.cache.objects.position(o) / p.cacheScale)
	}
	if from, slides := p.slides.from[o]; slides {
		return mix(from, to, p.progress(p.g.now-p.slides.since))
	}
	return to
}

func (p *painter) cachedSize() float64 { return p.cacheGrid.tokenSize(p.token) }

func (p *painter) cachedLook(o *object) look {
	l := look{role: roleCached, object: o, size: p.cachedSize()}
	if !o.cached {
		l.style = asGone
	}
	return l
}

func (p *painter) paintCache(c *draw.Canvas) {
	area, all := p.cacheArea, p.g.cache.objects.sorted()
	at := pt(area.X+2, area.Y+p.label)
	if p.view.Live {
		end := p.heading(c, at, 0, pipeline.StorePart, c.Msg("running.indexer")) + 6
		p.paintCount(c, pt(end, at.Y), area.Right()-end-p.pad, pipeline.StorePart, "diagram.objects", p.g.cache.count)
	} else {
		p.heading(c, at, area.W, pipeline.StorePart, c.Msg("running.indexer"))
	}
	for i := 0; i < len(all); i += p.cacheScale {
		if _, slides := p.slides.from[all[i]]; !slides {
			c.ID = "obj:" + pipeline.StorePart + ":" + all[i].key
			p.paintToken(c, p.cachedLook(all[i]), p.cacheGrid.at(i/p.cacheScale))
		}
	}
	c.ID = ""
	if p.cacheScale > 1 {
		paintSmall(c, pt(at.X, area.Bottom()-4), draw.Start, c.Msg("diagram.scale", "n", draw.Number(p.cacheScale)))
		if o := p.g.objects.byKey[p.view.Followed]; o != nil && o.cached {
			p.paintToken(c, p.cachedLook(o), p.cell(o))
		}
	}
}

// paintMark draws a ring for an update, a plus for a new object and a cross for a deleted one.
func paintMark(c *draw.Canvas, kind int64, size float64) {
	radius := max(4.5, min(6, size/4))
	x, y, arm := size/2-1, -size/2, radius/2
	switch {
	case kind == trace.DeltaUpdated:
		paintRing(c, point{}, size, size/6, draw.Text)
	case kind == trace.DeltaAdded:
		c.Disc(x, y, radius, draw.Text, draw.Bg, 1)
		c.Path(draw.From(x-arm, y).H(x+arm).Move(x, y-arm).V(y+arm), draw.Bg, 1.4)
	case size < diagram.SmallToken: // a larger token has its own cross
		paintCross(c, point{}, radius+0.5)
	}
}

func paintCross(c *draw.Canvas, at point, radius float64) {
	r := layout.Square(at, radius*0.8)
	c.Disc(at.X, at.Y, radius, draw.Err, draw.Bg, 1)
	c.Path(draw.From(r.X, r.Y).To(r.Right(), r.Bottom()).Move(r.X, r.Bottom()).To(r.Right(), r.Y), draw.Bg, radius/4)
}
