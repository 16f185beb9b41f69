package loop

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// drawsKind reports whether a kind is drawn. One without objects appears only if it is watched or is the subject.
func (f *frame) drawsKind(r *row) bool {
	hasObjects := len(r.server.Server.Objects.Items)+len(f.removed(r)) > 0
	isSubject := slices.ContainsFunc(f.parts, func(s part) bool { return s.what == objectPart && s.kind == r.kind })
	isInUse := r.informer != 0 || r.external
	return hasObjects || isSubject || isInUse
}

// sourcePainter paints the way of an event: the API server, the watches, the informers and the handlers.
type sourcePainter struct{ *painter }

// paintSources draws the API server, and the box of the kinds that are outside the cluster.
func (p sourcePainter) paintSources() {
	if p.isIntro() {
		p.paintCluster()
		return
	}
	note := p.say("server.seen")
	if p.simulated {
		note = p.say("cluster")
	}
	if p.hasTitlesInLine() {
		note = ""
	}
	flow.ServerBox.Paint(&p.back, p.server)
	p.title(p.server.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold(p.say("server"))), note)
	if p.outside.H > 0 {
		plainBox.Paint(&p.back, p.outside)
		p.title(p.outside.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold(p.say("outside"))))
	}
	for i, r := range p.rows {
		if p.kinds[i].shown && p.drawsKind(r) {
			p.paintKind(r, i)
		}
	}
	p.paintOwners()
}

// junction returns the point of a box at which writes arrive and watches start.
func (l *places) junction(box rect) point {
	if l.hasTitlesInLine() {
		box.Y -= l.lineH
	}
	if l.vertical {
		return pt(l.writeX, l.railY(box)-l.air+l.lineH+ownerRoom/2+2)
	}
	return pt(l.writeX, l.railY(box)+l.token/2)
}

// paintKind draws the objects of row i. It outlines the kind if the subject is all of it, or an object that does
// not exist.
func (p sourcePainter) paintKind(r *row, i int) {
	s, area := p.serverTokens(r), p.lanes[i].objects
	var whole part
	for _, it := range p.parts {
		isOfKind := it.what == objectPart && it.kind == r.kind
		if isOfKind && (s.pinned < 0 || s.card(s.pinned).subject == part{}) {
			whole = it
		}
	}
	p.emphasise(whole != part{}, whole, func() {
		first := len(p.Out)
		p.paintObjects(r, s, p.kinds[i].server, p.paintKindTitle(r, area))
		if whole != (part{}) {
			p.outlineIf(true, between(area.X-2, area.Y, area.Right()-1, p.bottomFrom(first)+p.pad), boxRadius)
		}
	})
}

// bottomFrom returns how far down the tokens and labels reach, from the shape first on.
func (p sourcePainter) bottomFrom(first int) (y float64) {
	for i := first; i < len(p.Out); i++ {
		y = max(y, diagram.Bounds(&p.Out[i]).Bottom())
	}
	return y
}

// paintKindTitle returns the room for the objects.
func (p sourcePainter) paintKindTitle(r *row, area rect) rect {
	title := area.Inset(layout.Insets{Left: 2})
	if !p.vertical {
		area = area.Inset(layout.Insets{Left: ownerRoom})
		title = between(area.X, area.Y, min(area.Right(), p.writeX-p.gutter/2), area.Bottom())
	}
	title, top := p.kindSlots(r, title)
	kind := p.palette().kindOf(p.rec, cmp.Or(r.informer, r.resource))
	name := draw.Inked(p.name(r.kind), cmp.Or(p.palette().kindInk(kind), draw.Text2))
	count := grey("")
	if n := len(r.server.Server.Objects.Items); n > 1 {
		count.Text = " × " + draw.Number(n)
		if n <= maxLabelled && !fits(title.W, name, count) { // the reader can count them
			count.Text = ""
		}
	}
	p.write(title, draw.Start, line(name, count))
	return between(area.X, top, area.Right(), area.Bottom())
}

func (p sourcePainter) paintObjects(r *row, s tokenList, d listDemand, area rect) {
	home := p.server
	if r.external {
		home = p.outside
	}
	junction := p.junction(home)
	way := func(at point) []point {
		if joinY := junction.Y + 2*p.pad; at.Y < junction.Y+p.pad && joinY < p.workerY {
			return []point{pt(junction.X, at.Y), pt(junction.X, joinY)}
		}
		if at.Y < p.workerY-p.token/2 {
			return []point{pt(junction.X, at.Y), pt(junction.X, at.Y-p.pad)}
		}
		return []point{pt(junction.X, at.Y), pt(junction.X, p.workerY), pt(junction.X+p.token, p.workerY)}
	}
	entry := pt(junction.X, min(area.Y+p.token/2, p.workerY))
	tokenX := min(p.writeX-max(p.drop, p.token/2+p.trackWidth()), area.Right()-p.gutter/2-2)
	tokenX = max(tokenX, area.X+p.pad+d.tokenW-p.token/2)
	words := between(area.X, area.Y, tokenX-p.gutter/2, area.Bottom())
	if p.vertical {
		junction.Y = max(junction.Y, area.Y+ownerRoom/2+p.token/2) // the kinds can stand in several rows
		area = between(area.X, junction.Y-p.token/2, area.Right(), area.Bottom())
		way = func(at point) []point {
			return []point{pt(at.X, junction.Y), junction, pt(junction.X, junction.Y+p.token)}
		}
		entry = junction
		words = area.Inset(layout.Insets{Left: 2, Top: p.gutter})
	}
	if p.stopped || p.view.Intro.NoReconcile {
		way = func(point) []point { return nil }
	}
	badge := pt(p.writeX, area.Y-p.token/3)
	if p.hasTitlesInLine() { // the box's title is just above
		badge.Y = junction.Y
	}
	p.stop(s.place, entry)
	p.legs = append(p.legs, leg{op: trace.ServerPut, component: r.informer, badge: badge})
	switch {
	case s.total == 0 && p.simulated:
		p.write(words, draw.Start, line(draw.Inked(p.say("noObjects"), draw.Text3)))
	case s.total == 0:
		p.write(words, draw.Start, line(draw.Inked(p.say("noneSeen"), draw.Text3)))
	case area.H < p.token: // the title counts them
	case p.vertical && p.rowLines(s, d, area) > 0:
		p.paintRow(s, d, area, way)
	case p.vertical && s.total > 1 && p.columnLines(s, d, area.H) > 0:
		p.paintColumn(s, d, area, area.X+p.pad+p.token/2, way)
	case p.vertical:
		p.paintCrowd(s, area, way)
	case p.columnLines(s, d, area.H) > 0:
		area.W = tokenX + p.gutter/2 + 2 - area.X
		p.paintColumn(s, d, area, tokenX, way)
	default:
		area.W = min(p.writeX-p.gutter/2, area.Right()) - area.X
		first := len(p.Out)
		p.paintCrowd(s, area.Inset(layout.Insets{Left: 3, Top: 2}), way)
		area.H = min(area.H, p.bottomFrom(first)+3-area.Y)
		box(&p.back, area, plateRadius, draw.Plate, draw.Line)
	}
}
