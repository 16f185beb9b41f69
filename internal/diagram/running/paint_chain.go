package running

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/health"
	"github.com/informerscope/informerscope/wasm/draw"
)

// paintChain draws the track, the handler and the empty cache of each kind.
func (p *painter) paintChain(c *draw.Canvas) {
	if p.arrangement != tall {
		p.paintTitle(c, p.chainTitle(), "running.informers")
	}
	for i, row := range p.rows {
		diagram.PaintTrack(c, p.rail, append(p.toRow(row), row.handler.Centre())...)
		diagram.PaintTrack(c, p.rail, pt(row.branchX, row.y), pt(row.branchX, row.cache.Y))
		diagram.PaintTrack(c, p.rail, p.fromRow(row)...)
		if p.watchX == p.source.X {
			paintSeat(c, pt(p.watchX, row.y), p.token)
		}
		sign := pt(p.informer.X+p.pad+4, row.y)
		if p.key.troubles[i] != "" {
			paintCross(c, sign, 7)
		} else {
			paintChevron(c, sign, draw.Right)
		}
		paintRect(c, row.cache, 8, draw.Plate, draw.Line)
		paintRect(c, row.handler, 8, draw.Plate, draw.Line)
		handler := "running.handler.owner"
		if i == 0 {
			handler = "running.handler.own"
		} else if i > 1 {
			handler = "running.handler.top"
		}
		c.Words(row.handler.Centre().X, row.y+4.5, diagram.TagSize, draw.Middle, draw.Text, draw.Regular(c.Msg(handler)))
	}
}

func (p *painter) chainTitle() point {
	return pt(p.informer.X+p.pad+2, p.titleLine(p.informer).Y-2)
}

// showChain draws the caches, and explains their states.
func (p *painter) showChain() {
	ch, now := p.g.chain, p.g.cacheClock()
	ch.relink(p.g.objects, now)
	isQuiet := now >= ch.changedAt+scaleNoteTime || ch.changedAt == 0
	var focus []*family
	for i := range p.rows {
		// The families in focus, and the notes of an owner, depend on the other rows.
		version := [4]int{ch.rows[i].version, int(ch.changedAt), ch.rows[min(i+1, len(p.rows)-1)].version}
		if isQuiet {
			version[3] = 1
		}
		if ch.states.areReported() {
			version[3] += 2
		}
		p.update(&p.rowLayers[i].layer, version, func(c *draw.Canvas) {
			if focus == nil {
				focus = focusOf(ch.families)
			}
			p.paintChainRow(c, i, focus, isQuiet)
		})
	}
	p.update(&p.ownerLayer, [4]int{ch.states.present()}, func(c *draw.Canvas) {
		if p.arrangement == tall {
			p.paintStateLegend(c, &ch.states, p.sourceEnd, pt(p.server.Right()-p.pad, p.titleLine(p.server).Y))
			return
		}
		title := p.chainTitle()
		left := title.X + diagram.TextWidth(p.title, draw.Bold(c.Msg("running.informers")))
		p.paintStateLegend(c, &ch.states, left, pt(p.informer.Right()-p.pad, title.Y))
	})
}

// mostInFocus is the number of families that keep their names in a crowd.
const mostInFocus = 4

// focusOf returns the families that have changed last, then those that fail, and then the first.
func focusOf(all []*family) (best []*family) {
	for _, f := range all {
		at := slices.IndexFunc(best, func(other *family) bool {
			isWorse := f.isFailing && !other.isFailing
			return other.changedAt < f.changedAt || other.changedAt == f.changedAt && isWorse
		})
		if at < 0 {
			at = len(best)
		}
		if at < mostInFocus && (f.key != "" || len(all) == 1) {
			best = slices.Insert(best[:min(len(best), mostInFocus-1)], at, f)
		}
	}
	return best
}

// paintChainRow names as many objects of a row as fit, and draws the others as dots.
func (p *painter) paintChainRow(c *draw.Canvas, index int, focus []*family, isQuiet bool) {
	row, layer, cached := p.rows[index], &p.rowLayers[index], &p.g.chain.rows[index]
	area := row.cache.Inset(layout.Even(math.Ceil(p.pad*0.6), 1))
	if isQuiet { // while objects come and go, the names only get shorter, so that the row does not flicker
		layer.detail = 0
	}
	var placed rowLayout
	for ; ; layer.detail++ {
		var fits bool
		if placed, fits = p.layOutRow(c, index, focus, rowDetails[layer.detail], area); fits || layer.detail == len(rowDetails)-1 {
			break
		}
	}
	layer.cells = make(map[string]rowCell, len(placed.cells))
	for _, cell := range placed.cells {
		layer.cells[cell.object.key] = cell
		first := len(c.Out)
		p.paintToken(c, cell.look, cell.at)
		if cell.object.owner.isNeutral {
			c.Out[first+slices.IndexFunc(c.Out[first:], func(s draw.Shape) bool { return s.Key != "" })].Part = diagram.UnownedMark
		}
	}
	for _, n := range placed.notes {
		c.Words(n.at.X, n.at.Y+4.5, diagram.TagSize, draw.Start, draw.Text2, n.runs...)
	}

	kind := draw.Bold(draw.Ellipsis(draw.Plain(cached.Kind), row.cache.W*0.5, p.label, true, false))
	beside := draw.Run{Text: "  " + p.rowSummary(c, cached, placed.scale > 1), Ink: draw.Text2, Size: p.note}
	if trouble := p.key.troubles[index]; trouble != "" {
		beside = draw.Run{Text: "  " + trouble, Ink: draw.Err, Size: p.note, Bold: true}
	}
	c.Words(row.name.X, row.name.Y, p.label, draw.Start, draw.Text, kind, beside)
	if placed.scale > 1 {
		paintSmall(c, pt(row.cache.Right(), row.name.Y-1), draw.End, c.Msg("diagram.scale", "n", draw.Number(placed.scale)))
	}
}

// rowSummary counts the objects of a row. It is brief if the scale of the dots needs the room.
func (p *painter) rowSummary(c *draw.Canvas, row *chainRow, hasScale bool) string {
	idle := 0
	for _, o := range row.objects {
		if o.cached && p.isIdle(o) {
			idle++
		}
	}
	count := draw.Number(row.count)
	switch {
	case idle > 0 && (p.arrangement == wide || !hasScale):
		return c.Msg("running.row.idle", "count", count, "idle", draw.Number(idle))
	case p.arrangement == tall:
		return c.Msg("running.row.informer", "count", count)
	}
	return count
}

// chainLook returns the look of a cached object.
func (p *painter) chainLook(o *object, size, room float64) look {
	l := p.fitted(roleResting, o, size, room)
	p.addState(&l, o.facts)
	switch {
	case !o.cached:
		l.style = asGone
	case p.isIdle(o):
		l.style, l.hasState = asPale, false
	}
	return l
}

// isIdle reports whether an object is an earlier revision without Pods, which an owner keeps for a rollback.
func (p *painter) isIdle(o *object) bool {
	isEmpty := o.facts.isScaledToZero() && o.facts.State == health.Ready
	return o.row > 0 && isEmpty && !p.hasNews(o)
}

// hasNews reports whether an owner has just been scaled, or has just finished a rollout.
func (p *painter) hasNews(o *object) bool {
	return o.notedAt > 0 && p.g.cacheClock() < o.notedAt+scaleNoteTime
}

// byRevision keeps the objects of a colour together, and otherwise in the order of their arrival.
func byRevision(all []*object) []*object {
	first := map[*owner]int{}
	for i, o := range slices.Backward(all) {
		first[o.owner] = i
	}
	sorted := slices.Clone(all)
	if len(all) > 0 && all[0].facts.Revision == "" { // a StatefulSet's Pods stay in their places
		slices.SortStableFunc(sorted, func(a, b *object) int { return cmp.Compare(first[a.owner], first[b.owner]) })
	}
	return sorted
}
