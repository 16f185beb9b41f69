package running

import (
	"cmp"
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/kube/health"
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

func (p *painter) showCache() {
	store := &p.g.cache
	isQuiet := p.g.cacheClock() >= store.changedAt+markTime
	version := stamp{store.version}
	if isQuiet {
		version[1] = 1
	}
	p.update(&p.cacheLayer, version, func(c *draw.Canvas) {
		p.placeCache(c, isQuiet)
		p.ownerLayer.shapes = p.paint(8, p.paintLegend) // it decides which dots are pale
		p.paintCache(c)
	})
	for _, m := range store.marks {
		l := p.lookInCache(roleMark, m.object)
		// A glow would be lost among the small dots of a cluster. Elsewhere, a ring means View.Marked.
		glows := l.size >= diagram.SmallToken || !p.view.Live
		if m.kind == trace.DeltaUpdated && glows {
			p.passPulse(roleWritten, l, m.serial, p.cell(m.object))
			continue
		}
		l.object, l.owner, l.n = nil, nil, int(m.kind)
		p.pass(l, m.serial, p.cell(m.object), func(c *draw.Canvas) { p.paintMark(c, m.kind, l.size, l.width) })
	}
	if store.lists > 0 && p.g.cacheClock() < store.listedAt+markTime {
		p.passLabel(listMark, 0, point{}, func(c *draw.Canvas) { paintRect(c, p.indexer, 8, draw.None, draw.Text).StrokeWidth = 3 })
	}
}

// placeCache chooses the size of the cells. It keeps the size while it can, because a new one moves every object.
// For the same reason, a small cache is sorted by owner only when it is quiet.
func (p *painter) placeCache(c *draw.Canvas, isQuiet bool) {
	all := p.g.cache.objects.sorted()
	area := p.cacheArea.Inset(layout.Insets{Top: p.headingH() + 1})
	whole := area
	if len(all) > diagram.GridOf(area, p.dotPitch()).Cells {
		area.H -= lineH // for the scale
	}
	old, withRoom := p.cacheGrid, p.namedCache(area, all)
	oldNoteW := p.noteW
	p.noteW = 0
	if annotated, noteW := p.annotatedCache(c, area, all); annotated.Cells > 0 {
		withRoom, p.noteW = annotated, noteW
	}
	isTooFine := isQuiet || p.noteW != oldNoteW
	p.cacheRoster = nil
	if p.noteW == 0 {
		p.cacheRoster = p.rosterInCache(c, all, whole, withRoom.Cells > 0)
	}
	if withRoom.Cells == 0 || p.cacheRoster != nil {
		withRoom = dotCells(diagram.FitGrid(area, len(all)*3/2, largestDot+cellGap, p.dotPitch()))
		isTooFine = oldNoteW > 0 || isQuiet && diagram.FitGrid(area, len(all)*2, largestDot+cellGap, p.dotPitch()).Pitch > old.Pitch
	}
	isTooNarrow := old.hasLabels() && old.room()-p.noteW < p.g.objects.widestOf(all).at(old.size)
	if old.Area != area || old.Cells < len(all) || p.cacheRoster != nil || isTooFine || isTooNarrow {
		p.cacheGrid = withRoom
	}
	p.cacheScale = p.cacheGrid.ScaleFor(len(all))
	if p.cacheRoster != nil {
		p.cacheScale = 1
	}
	isSmall := len(all) <= largeCache && p.cacheScale == 1
	if isQuiet || !isSmall || p.cacheGrid != old {
		p.seats = seats{}
	}
	if isSmall {
		p.seats.assign(all)
	}
}

// rosterInCache returns the objects as dots beside names, or nil. If tokens with labels fit, a roster replaces them
// only to add the counts of workloads.
func (p *painter) rosterInCache(c *draw.Canvas, all []*object, area rect, tokensFit bool) (r *roster) {
	const pitch = largestDot + cellGap
	const fewOwners = 2 // the legend names them, and their Pods keep their cells during a rollout
	area = area.Inset(layout.Insets{Left: 2})
	if p.view.Live { // the names replace the legend
		area.H += p.legendArea.H
	}
	if len(all) > 0 && all[0].facts.Counts != "" {
		r = p.rosterByObject(c, all, area, pitch, true)
	}
	if r == nil && !tokensFit && p.view.Live {
		r = p.rosterByObject(c, all, area, pitch, false)
	}
	if r == nil && !tokensFit && len(p.g.cache.owners) > fewOwners {
		r = p.rosterByOwner(c, all, area, pitch)
	}
	return r
}

// namedCache returns cells that show names, or the zero value in a crowd. A real cluster gets spare cells, because a
// rollout adds Pods before it deletes others.
func (p *painter) namedCache(area rect, all []*object) cells {
	if len(all) > maxNamed {
		return cells{}
	}
	air, keyW := math.Floor(p.pad*0.7), p.g.objects.widestOf(all)
	if p.part == IndexPart { // each object needs room for the mark of a visit
		air += p.pad
	}
	exact := namedCells(area, len(all), p.token, air, keyW, 0)
	if !p.view.Live {
		return exact
	}
	return cmp.Or(namedCells(area, len(all)*4/3, p.token, air, keyW, 0), exact)
}

// annotatedCache returns cells with room for the counts of owners or the note of a Node, and the width of that room.
// It returns the zero value if the objects have none, or their names would not fit.
func (p *painter) annotatedCache(c *draw.Canvas, area rect, all []*object) (grid cells, noteW float64) {
	const step = 16 // px; with steps, the cells rarely change
	for _, o := range all[:min(len(all), maxNamed)] {
		if o.facts.Counts != "" || o.facts.Cordoned {
			noteW = max(noteW, textWidth(diagram.LabelSize, p.noteOf(c, o, true)...)+noteGap(o))
		}
	}
	if noteW == 0 || len(all) > maxNamed {
		return cells{}, 0
	}
	noteW = step * math.Ceil(noteW/step)
	return namedCells(area, len(all), p.token, math.Floor(p.pad*0.7), p.g.objects.widestOf(all), noteW), noteW
}

func (p *painter) lookInCache(r role, o *object) look {
	return p.lookIn(r, o, p.cachedSize(), p.cacheGrid.room()-p.noteW)
}

// cell returns where an object is drawn in the cache, or where it will be.
func (p *painter) cell(o *object) point {
	if p.cacheRoster != nil {
		return cmp.Or(p.cacheRoster.at[o], p.door)
	}
	at := p.seatOf(o)
	return pt(at.X-p.noteW/2, at.Y)
}

func (p *painter) seatOf(o *object) point {
	if p.seats.of == nil {
		if o.positionOf != p.g.cache.version { // a search in every frame would cost as much as the rest of it
			o.position = p.g.cache.objects.position(o)
			o.positionOf = p.g.cache.version
		}
		return p.cacheGrid.At(o.position / p.cacheScale)
	}
	if seat, isSeated := p.seats.of[o]; isSeated {
		return p.cacheGrid.At(seat)
	}
	return p.cacheGrid.At(p.seats.free)
}

func (p *painter) cachedSize() float64 {
	if p.cacheRoster != nil {
		return p.cacheRoster.dot
	}
	return p.cacheGrid.size
}

// hasPaleOwners reports whether so many owners share each colour that only the dots of those in the legend stand out.
func (p *painter) hasPaleOwners() bool {
	return len(p.g.cache.owners) > 2*draw.TokenColours && !p.cacheGrid.hasLabels()
}

// recedes reports whether an owner's dots are pale.
func (p *painter) recedes(o *owner) bool {
	return len(p.named) > 0 && p.hasPaleOwners() && !p.g.cache.owners[o].isNamed
}

// cachedSample returns the object that each cell shows. An owner in the legend gets a cell, however small it is.
func (p *painter) cachedSample() (sample []*object) {
	all := p.g.cache.objects.sorted()
	if p.cacheScale == 1 {
		return all
	}
	for i := 0; i < len(all); i += p.cacheScale {
		sample = append(sample, all[i])
	}
	cell := -1
	for _, owned := range p.named {
		first := p.g.cache.objects.position(&object{owner: owned.owner})
		cell = max(cell+1, first/p.cacheScale)
		if first < len(all) && cell < len(sample) {
			sample[cell] = all[first]
		}
	}
	for _, o := range p.g.cache.states.failing {
		sample[min(p.g.cache.objects.position(o)/p.cacheScale, len(sample)-1)] = o
	}
	return sample
}

func (p *painter) cachedLook(o *object) look {
	l := p.lookInCache(roleResting, o)
	p.addState(&l, o.facts)
	if !o.cached {
		l.style = asGone
	} else if o.facts.State != health.Failing && p.recedes(o.owner) {
		l.style = asPale
	}
	return l
}

func (p *painter) paintCache(c *draw.Canvas) {
	area := p.cacheArea
	at := pt(area.X+2, area.Y+p.label)
	if p.view.Live {
		end := p.heading(c, at, 0, pipeline.StorePart, c.Msg("running.indexer")) + 6
		p.paintCount(c, pt(end, at.Y), area.Right()-end-p.pad, pipeline.StorePart, "diagram.objects", p.g.cache.count)
	} else {
		p.heading(c, at, area.W, pipeline.StorePart, c.Msg("running.indexer"))
	}
	if p.cacheRoster != nil {
		p.cacheRoster.paintNames(c)
	}
	for i, o := range p.cachedSample() {
		at := p.cacheGrid.At(i)
		if p.seats.of != nil || p.cacheRoster != nil {
			at = p.cell(o)
		}
		c.ID = "obj:" + pipeline.StorePart + ":" + o.key
		l := p.cachedLook(o)
		p.paintToken(c, l, at)
		if c.ID = ""; p.noteW > 0 {
			p.paintCellNote(c, o, pt(at.X+l.width/2+noteGap(o), at.Y+4.5))
		}
	}
	if p.cacheScale > 1 {
		paintSmall(c, pt(at.X, area.Bottom()-4), draw.Start, c.Msg("diagram.scale", "n", draw.Number(p.cacheScale)))
		if o := p.g.objects.byKey[p.view.Followed]; o != nil && o.cached {
			p.paintToken(c, p.cachedLook(o), p.cell(o))
		}
	}
}

func (p *painter) paintCellNote(c *draw.Canvas, o *object, at point) {
	if runs := p.noteOf(c, o, true); len(runs) > 0 && textWidth(diagram.LabelSize, runs...) <= p.noteW {
		c.Words(at.X, at.Y, diagram.LabelSize, draw.Start, draw.Text2, runs...)
	}
}

// paintMark draws a ring for an updated dot, a plus for a new object and a cross for a deleted one.
func (p *painter) paintMark(c *draw.Canvas, kind int64, size, width float64) {
	radius := max(4.5, min(6, size/4))
	switch {
	case kind == trace.DeltaUpdated:
		diagram.Token{}.PaintOutline(c, point{}, size, 2, draw.Text)
	case kind == trace.DeltaAdded:
		paintPlus(c, pt(width/2-1, -size/2), radius)
	case size < diagram.SmallToken: // a larger token has its own cross
		p.paintGone(c, point{}, radius+0.5)
	}
}

func paintPlus(c *draw.Canvas, at point, radius float64) {
	r := layout.Square(at, radius)
	c.Disc(at.X, at.Y, radius, draw.Text, draw.Bg, 1)
	c.Path(draw.From(r.X, at.Y).H(r.Right()).Move(at.X, r.Y).V(r.Bottom()), draw.Bg, 1.4)
}

// paintGone marks a deleted object. On a real cluster, red is kept for failures.
func (p *painter) paintGone(c *draw.Canvas, at point, radius float64) {
	first := len(c.Out)
	paintCross(c, at, radius)
	if p.isReal() {
		c.Out[first].Fill = draw.Text
	}
}

func paintCross(c *draw.Canvas, at point, radius float64) {
	r := layout.Square(at, radius*0.8)
	c.Disc(at.X, at.Y, radius, draw.Err, draw.Bg, 1)
	c.Path(draw.From(r.X, r.Y).To(r.Right(), r.Bottom()).Move(r.X, r.Bottom()).To(r.Right(), r.Y), draw.Bg, radius/4)
}
