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
		p.update(&p.rowLayers[i].layer, stamp{r.rowVersions[r.Informers[i].ID]}, func(c *draw.Canvas) { p.paintRowCache(c, i) })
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
		cells = append(cells, rowCell{dot(roleResting, shown[i], dots.TokenSize(p.token)), at})
	}
	p.rowLayers[index].cells = make(map[string]rowCell, len(cells))
	for _, cell := range cells {
		p.rowLayers[index].cells[cell.object.key] = cell
		p.paintToken(c, cell.look, cell.at)
	}
}

// inLines places tokens with their labels like words. It returns nil if they do not fit.
func (p *painter) inLines(all []*object, area rect) []rowCell {
	const size = diagram.SmallToken
	lines := max(1, math.Floor(area.H/(size+2)))
	pitch := min(math.Floor(area.H/lines), 2*size)
	rows, cells := diagram.Rows{W: area.W, Gap: cellGap + 1}, make([]rowCell, len(all))
	for i, o := range all {
		l := p.labelled(roleResting, o, size)
		if !rows.Fits(l.width, int(lines)) {
			return nil
		}
		line, offset := rows.Add(l.width)
		cells[i] = rowCell{l, pt(area.X+offset+l.width/2, math.Round(area.Centre().Y+(float64(line)+0.5-lines/2)*pitch))}
	}
	return cells
}
