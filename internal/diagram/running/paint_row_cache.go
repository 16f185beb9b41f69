package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// rowLayer is the painted cache of a row.
type rowLayer struct {
	layer
	cells map[string]rowCell
}

type rowCell struct {
	look
	at point
}

func (p *painter) showRows() {
	r := p.g.recorded
	for i := range p.rows {
		p.update(&p.rowLayers[i].layer, [4]int{r.rowVersions[r.Informers[i].ID]}, func(c *draw.Canvas) { p.paintRowCache(c, i) })
	}
}

// paintRowCache draws the objects of a row in the order of their arrival, with their names if there is room.
func (p *painter) paintRowCache(c *draw.Canvas, index int) {
	const mostDots = 200
	r, row := p.g.recorded, p.rows[index]
	informer := r.Informers[index].ID
	items := r.State(informer, r.cacheSeq).Store.Items
	count := draw.Number(len(items))
	if p.arrangement == wide || len(items) == 0 {
		count = c.Msg("running.cached", "n", count)
	}
	paintSmall(c, pt(row.cache.Right()-p.pad/2-2, row.cache.Centre().Y+4.5), draw.End, count)
	area := row.cache.Inset(layout.Insets{Left: math.Ceil(p.pad / 2), Right: math.Ceil(smallWidth(count)) + p.pad + 2, Top: 1, Bottom: 1})
	dots := diagram.FitGrid(area, min(len(items), mostDots), largestDot, p.dotPitch())
	scale := dots.ScaleFor(len(items))
	if scale > 1 {
		paintSmall(c, pt(row.cache.Right(), row.name.Y), draw.End, c.Msg("diagram.scale", "n", draw.Number(scale)))
	}
	var shown []*object
	for i := 0; i < len(items); i += scale {
		shown = append(shown, p.g.meet(r.Object(informer, items[i].Key, items[i].Object)))
	}
	var cells []rowCell
	if len(items) <= maxNamed && scale == 1 {
		cells = p.inLines(shown, area)
	}
	for i := len(cells); i < len(shown); i++ {
		at := dots.At(i)
		at.Y += math.Floor(math.Mod(area.H, dots.Pitch) / 2)
		cells = append(cells, rowCell{p.fitted(roleResting, shown[i], dots.TokenSize(p.token), 0), at})
	}
	p.rowLayers[index].cells = make(map[string]rowCell, len(cells))
	for _, cell := range cells {
		p.rowLayers[index].cells[cell.object.key] = cell
		p.paintToken(c, cell.look, cell.at)
	}
}

// inLines places named tokens like words, and shortens the names until all fit. It returns nil if they do not.
func (p *painter) inLines(all []*object, area rect) []rowCell {
	const size, gap = diagram.SmallToken, cellGap + 1
	lines := max(1, math.Floor(area.H/(size+2)))
	pitch := min(math.Floor(area.H/lines), 2*size)
	for _, room := range [...]float64{diagram.MaxTokenW, 164, liveNameW, 92, shortNameW, shortestNameW} {
		cells, x, line := make([]rowCell, len(all)), area.X, 0.0
		for i, o := range all {
			l := p.fitted(roleResting, o, size, min(room, area.W))
			if x+l.width > area.Right() {
				x, line = area.X, line+1
			}
			cells[i] = rowCell{l, pt(x+l.width/2, math.Round(area.Centre().Y+(line+0.5-lines/2)*pitch))}
			x += l.width + gap
		}
		if line < lines {
			return cells
		}
	}
	return nil
}
