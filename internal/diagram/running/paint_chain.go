package running

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// paintChain draws the track, the handler and the empty cache of each kind.
func (p *painter) paintChain(c *draw.Canvas) {
	p.paintTitle(c, p.chainTitle(), "running.informers")
	for _, row := range p.rows {
		diagram.PaintTrack(c, p.rail, append(p.toRow(row), pt(row.handler.X+p.rail, row.y))...)
		diagram.PaintTrack(c, p.rail, pt(row.branchX, row.y), pt(row.branchX, row.cache.Y+p.rail))
		diagram.PaintTrack(c, p.rail, p.fromRow(row)...)
	}
	for i, row := range p.rows {
		sign := pt((p.server.Right()+p.informer.X)/2, row.y)
		if p.arrangement != wide {
			sign.X = p.informer.X + 4*p.pad
		}
		if p.key.troubles[i] != "" {
			paintCross(c, sign, min(7, p.trackPitch/2+1))
		} else if p.arrangement == wide || i == 0 {
			paintChevron(c, sign, draw.Right)
		}
		paintRect(c, row.cache, 8, draw.Plate, draw.Line)
		if p.arrangement == wide {
			kind, end := p.kindLabel(i)
			paintSmall(c, end, draw.End, kind)
		}
		if p.arrangement == wide || i == 1 {
			p.paintChainHandler(c, i)
		}
	}
}

func (p *painter) paintChainHandler(c *draw.Canvas, index int) {
	box, message := p.rows[index].handler, "running.handler.owner"
	if index == 0 {
		message = "running.handler.own"
	} else if index > 1 {
		message = "running.handler.top"
	}
	paintRect(c, box, 8, draw.Plate, draw.Line)
	label := c.Msg(message)
	if smallWidth(label) > box.W-2 {
		label = c.Msg("running.handler.short")
	}
	c.Words(box.Centre().X, box.Centre().Y+4.5, diagram.LabelSize, draw.Middle, draw.Text, draw.Regular(label))
}

func (p *painter) chainTitle() point {
	return pt(p.informer.X+p.pad+2, p.titleLine(p.informer).Y-1)
}

// showChain draws the contents of the caches, and explains their states.
func (p *painter) showChain() {
	ch := p.g.chain
	p.update(&p.table.layer, stamp{p.g.Stamp(p.view.Now)}, p.paintTable)
	legend := stamp{ch.states.present()}
	if ch.hasOlder {
		legend[1] = 1
	}
	p.update(&p.ownerLayer, legend, p.paintChainLegend)
}

// paintChainLegend writes beside the title why informers get no events, or else what the markers mean.
func (p *painter) paintChainLegend(c *draw.Canvas) {
	title := p.chainTitle()
	left := title.X + textWidth(p.title, draw.Bold(c.Msg("running.informers")))
	end := pt(p.informer.Right()-p.pad, title.Y)
	if troubles := p.troubleWords(c); troubles != "" {
		c.Words(end.X, end.Y, diagram.LabelSize, draw.End, draw.Err, fitRuns([]draw.Run{draw.Bold(troubles)}, end.X-left-4)...)
		return
	}
	if p.g.chain.hasOlder {
		words := c.Msg("running.row.older")
		if p.arrangement != wide {
			words = c.Msg("running.row.older.short")
		}
		end.X -= smallWidth(words) + swatchW + 2
		paintRect(c, around(pt(end.X+6, end.Y-4.5), 12, 12), 2, draw.Neutral, draw.None).FillAlpha = olderAlpha
		paintSmall(c, pt(end.X+swatchW+2, end.Y), draw.Start, words)
		end.X -= legendGap
	}
	p.paintStateLegend(c, &p.g.chain.states, left, end)
}

// kindLabel returns the name of a row's kind in the API server's box, and the end of its baseline.
func (p *painter) kindLabel(row int) (string, layout.Point) {
	kind := p.g.chain.rows[row].Kind
	return firstThatFits(p.server.W-2*p.pad, p.name(kind), initialsOf(kind)), pt(p.watchX-p.pad, p.rows[row].y+4.5)
}

// reachesFirstKind reports whether some lines of small print would cover the first kind's name.
func (p *painter) reachesFirstKind(start layout.Point, lines []string) bool {
	kind, end := p.kindLabel(0)
	isLevel := start.Y+float64(len(lines)-1)*(lineH-2) > end.Y-diagram.LabelSize
	return isLevel && start.X+smallWidth(p.view.Source) > end.X-smallWidth(kind)
}

// troubleWords names the kinds that have each trouble, unless all have the same.
func (p *painter) troubleWords(c *draw.Canvas) string {
	troubles := p.key.troubles[:len(p.rows)]
	var parts []string
	for i, trouble := range troubles {
		if trouble == "" || slices.Index(troubles, trouble) < i {
			continue
		}
		var kinds []string
		for j, row := range p.g.chain.rows {
			if troubles[j] == trouble {
				kinds = append(kinds, draw.Plain(row.Kind))
			}
		}
		if len(kinds) == len(troubles) {
			return trouble
		}
		parts = append(parts, c.Msg("running.row.trouble", "kinds", strings.Join(kinds, c.Msg("join.list")), "trouble", trouble))
	}
	return strings.Join(parts, " · ")
}

// paintColumnName names a cache and counts its objects, in the longest form that fits.
func (p *painter) paintColumnName(c *draw.Canvas, index int) {
	row, cached := p.rows[index], p.g.chain.rows[index]
	kind, count, room := p.name(cached.Kind), draw.Number(cached.count), row.cache.Right()-row.name.X-2
	initials := initialsOf(cached.Kind)
	grey := func(words string) draw.Run { return draw.Inked(" "+words, draw.Text2) }
	runs := longestIn(room, p.note,
		[]draw.Run{draw.Bold(kind), grey(c.Msg("running.row.cache", "n", count))},
		[]draw.Run{draw.Bold(kind), grey(count)},
		[]draw.Run{draw.Bold(kind)},
		[]draw.Run{draw.Bold(initials), grey(count)},
		[]draw.Run{draw.Bold(initials)},
		nil)
	name := c.Words(row.name.X, row.name.Y, p.note, draw.Start, draw.Text, runs...)
	p.table.texts = append(p.table.texts, diagram.Bounds(name))
}

// longestIn returns the first form of a text that fits in some room, or else the last.
func longestIn(room, size float64, forms ...[]draw.Run) []draw.Run {
	for _, form := range forms {
		if textWidth(size, form...) <= room {
			return form
		}
	}
	return forms[len(forms)-1]
}
