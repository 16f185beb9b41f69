package running

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// The width of a sample of the legend with the space behind it, and the space between two entries, px.
const swatchW, legendGap = 15, 12

// paintLegend names the colours. If there is no room for all owners, it names those that have changed.
func (p *painter) paintLegend(c *draw.Canvas) {
	const mostOwners = 12
	all := p.g.cache.owners
	p.named = nil
	switch area := p.legendArea; {
	case p.part != 0:
		return
	case !p.view.Live: // the API server's box names the owners
		if area.H > 0 {
			p.paintShapeLegend(c, area.X, pt(area.Right(), area.Bottom()-4))
		}
		return
	}
	for named := mostTelling(all, mostOwners); len(named) > 0 && p.cacheRoster == nil; named = named[:len(named)-1] {
		if !p.paintOwners(c, sortedGroups(named)) {
			c.Out = c.Out[:0]
			continue
		}
		p.named = setNamed(all, named)
		break
	}
	if p.isReal() {
		p.paintLiveLegend(c)
	}
}

// paintLiveLegend explains the states of the objects, and then the marks and the shapes, as far as they fit.
func (p *painter) paintLiveLegend(c *draw.Canvas) {
	title := p.titleLine(p.informer)
	left, end := title.X+4*p.title, pt(p.informer.Right()-p.titleInset, title.Y)
	if p.arrangement == tall {
		left, end = p.sourceEnd, pt(p.server.Right()-p.pad, p.titleLine(p.server).Y)
	} else if p.key.isCut { // that notice needs the room
		left = title.X + 140
	}
	end.X = p.paintStateLegend(c, &p.g.cache.states, left, end)
	if p.arrangement != tall && !p.key.isCut {
		end.X = p.paintMarkLegend(c, left, end)
	}
	p.paintShapeLegend(c, left, end)
}

// paintMarkLegend explains the marks of the cache up to the end of a line, and returns the x that is still free.
func (p *painter) paintMarkLegend(c *draw.Canvas, left float64, end point) float64 {
	explain := func(paint func(*draw.Canvas, point, float64), words string) {
		if end.X-smallWidth(words)-swatchW < left {
			return
		}
		paintSmall(c, end, draw.End, words)
		end.X -= smallWidth(words) + swatchW
		paint(c, pt(end.X+6, end.Y-4.5), 6)
		end.X -= legendGap
	}
	if p.g.cache.states.counts[health.Deleting] == 0 { // that state has the same badge
		explain(p.paintGone, c.Msg("running.deleted"))
	}
	explain(paintPlus, c.Msg("running.added"))
	if p.arrangement == wide {
		explain(func(c *draw.Canvas, at point, r float64) { diagram.Token{}.PaintOutline(c, at, r, 2, draw.Text) }, c.Msg("running.updated"))
	}
	return end.X
}

// paintOwners writes owners in lines, and reports whether they fit.
func (p *painter) paintOwners(c *draw.Canvas, named []*group) (fits bool) {
	area, all := p.legendArea, p.g.cache.owners
	end, fits := pt(area.X+2, area.Y+lineH-4), true
	advance := func(w float64) point {
		fits = fits && w <= area.W
		if end.X+w > area.Right() && end.X > area.X+2 {
			end = pt(area.X+2, end.Y+lineH)
		}
		at := end
		end.X += w + legendGap
		return at
	}
	more := ""
	if len(named) < len(all) {
		more = "+" + draw.Number(len(all)-len(named))
	}
	// A reader must not take another owner's Pod for one of those that are named.
	if more != "" && p.isLive && len(all) > draw.TokenColours && (area.H > lineH || !p.hasPaleOwners()) {
		more = c.Msg("running.owners.sharing", "count", draw.Number(len(all)-len(named)))
	}
	for _, owned := range named {
		name, count := draw.Inked(p.ownerName(c, owned.owner), draw.Text2), draw.Bold(": "+draw.Number(owned.count))
		at := advance(swatchW + textWidth(diagram.LabelSize, name, count))
		c.Box(at.X, at.Y-10, 11, 11, 3, owned.owner.ink(), draw.None, 0)
		c.Words(at.X+swatchW, at.Y, diagram.LabelSize, draw.Start, draw.Text, name, count)
	}
	if more != "" {
		paintSmall(c, advance(smallWidth(more)), draw.Start, more)
	}
	return fits && end.Y <= area.Bottom()
}

// ownerName returns the name of an owner, with its namespace if another one has the same name.
func (p *painter) ownerName(c *draw.Canvas, o *owner) string {
	name := cmp.Or(o.name, c.Msg("running.unowned"))
	if p.g.cache.ownerNames[o.name] > 1 {
		name = o.namespace + name
	}
	return p.name(name)
}

// paintShapeLegend explains squares and circles, if that fits between left and the end of a line.
func (p *painter) paintShapeLegend(c *draw.Canvas, left float64, end point) (fits bool) {
	object, key := c.Msg("diagram.legend.object"), c.Msg("diagram.legend.key")
	keyX := end.X - smallWidth(key) - swatchW
	objectX := keyX - legendGap - smallWidth(object) - swatchW
	if objectX < left+legendGap {
		return false
	}
	c.Box(objectX, end.Y-10, 11, 11, 3, draw.Neutral, draw.None, 0)
	paintSmall(c, pt(objectX+swatchW, end.Y), draw.Start, object)
	c.Box(keyX, end.Y-10, 11, 11, 5.5, draw.Neutral, draw.None, 0)
	paintSmall(c, pt(keyX+swatchW, end.Y), draw.Start, key)
	return true
}

// paintKeyLegend explains the badges, and as many states of a token as fit, to the left of the origin.
func (p *painter) paintKeyLegend(c *draw.Canvas) {
	x := 0.0
	explain := func(badge string, ink draw.Ink, words string) {
		w := max(14, textWidth(diagram.LabelSize, draw.Bold(badge))+6)
		x -= smallWidth(words)
		paintSmall(c, pt(x, 0), draw.Start, words)
		x -= w + 4
		c.Box(x, -11, w, 14, 7, ink, draw.None, 0)
		c.Words(x+w/2, 0.3, diagram.LabelSize, draw.Middle, draw.Bg, draw.Bold(badge))
		x -= p.pad
	}
	const longWordsW, shortWordsW = 240, 130 // px
	isRoomy := p.arrangement == wide && p.noteRoom() >= longWordsW
	if p.isReal() {
		words := c.Msg("running.retry")
		if isRoomy {
			words = c.Msg("running.retry.long")
		}
		x -= smallWidth(words)
		paintSmall(c, pt(x, 0), draw.Start, words)
		diagram.PaintRetry(c, pt(x-11, -4.5))
		x -= 18 + p.pad
	} else if p.part == 0 || p.part >= HeapPart {
		explain("!", draw.Err, c.Msg("diagram.failed"))
	}
	switch {
	case !p.has(DirtyPart) && !p.hasOverlap: // the tour has shown no merged Add yet
	case p.noteRoom() < shortWordsW:
	case isRoomy:
		explain("×2", draw.Text, c.Msg("running.merged"))
	default:
		explain("×2", draw.Text, c.Msg("running.merged.short"))
	}
	sample := func(words string, paint func(at point)) {
		if x -= smallWidth(words) + swatchW; -x <= p.noteRoom() {
			paint(pt(x+5.5, -4.5))
			paintSmall(c, pt(x+swatchW, 0), draw.Start, words)
		}
		x -= p.pad
	}
	dot := func(at point, r float64, fill, edge draw.Ink, edgeW float64) *draw.Shape {
		return c.Box(at.X-r, at.Y-r, 2*r, 2*r, r, fill, edge, edgeW)
	}
	sample("Add", func(at point) { dot(at, 5.5, draw.Plate, draw.Neutral, 2) })
	sample(c.Msg("diagram.done"), func(at point) { dot(at, 5.5, draw.Neutral, draw.None, 0).Alpha = paleAlpha })
	if !p.view.Live { // the cache's legend explains that there
		sample(c.Msg("running.updated"), func(at point) { dot(at, 4.5, draw.Neutral, draw.Neutral, 6).StrokeAlpha = paleAlpha })
	}
}

// noteRoom returns the width that is free beside the workqueue's title.
func (p *painter) noteRoom() float64 {
	const titleEms = 5.4 // the width of "Workqueue"
	return p.workqueue.W - p.titleInset - titleEms*p.title - 2*p.pad
}

// paintSampleNote says that some events have no token, to the left of the origin.
func (p *painter) paintSampleNote(c *draw.Canvas) {
	paintSmall(c, point{}, draw.End, firstThatFits(p.noteRoom(), c.Msg("diagram.sample"), c.Msg("running.sample.short")))
}

// paintMarkedNote names the marked key to the left of the origin, because the graph shows it only as a dot.
func (p *painter) paintMarkedNote(c *draw.Canvas, o *object) {
	name := p.labelOf(o)
	c.Words(0, 0, diagram.LabelSize, draw.End, draw.Text, draw.Regular(name))
	sample := pt(-smallWidth(name)-9, -4.5)
	c.Disc(sample.X, sample.Y, 6, draw.None, draw.Text, 1.5)
	c.Disc(sample.X, sample.Y, 3.5, o.owner.ink(), draw.None, 0)
}
