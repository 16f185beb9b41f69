package running

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// paintIndexes draws each index as rows of keys. The values that have no row of their own share the last one.
func (p *painter) paintIndexes(c *draw.Canvas) {
	const narrowestColumn, gap = 280, 14 // px
	all, columns := p.g.cache.indexes, 1
	if p.isLive {
		columns = max(1, min(len(all), int(p.indexes.W/narrowestColumn)))
	}
	area := p.indexes
	area.W = math.Floor((area.W+gap)/float64(columns)) - gap
	for i := range columns {
		// The last index, by default that of the owners, has the most values, and so gets a column first.
		share := (len(all) + columns - i - 1) / (columns - i)
		p.paintIndexColumn(c, all[:share], area)
		all = all[share:]
		area.X += area.W + gap
	}
}

func (p *painter) paintIndexColumn(c *draw.Canvas, all []*index, area rect) {
	lines := int(area.H / lineH)
	if shown := indexesIn(lines, len(all)); shown < len(all) {
		p.paintCount(c, pt(area.X, area.Bottom()-4), area.W, pipeline.IndexPart, "running.indexes.more", len(all)-shown)
		all = all[:shown]
		area.H -= lineH
		lines--
	}
	rows, used := shareRows(all, lines-len(all))
	headingH := min(p.headingH(), (area.H-float64(used)*lineH)/float64(max(1, len(all))))
	rowH := math.Floor(min(p.token+2, (area.H-headingH*float64(len(all)))/float64(max(1, used))))
	for i, x := range all {
		message := c.Msg("running.index", "name", p.name(x.name))
		isTooWide := textWidth(p.label, draw.Rich(message, draw.Text, p.label)...) > area.W
		if isTooWide && textWidth(p.label, draw.Bold(p.name(x.name))) <= area.W {
			message = "*" + p.name(x.name) + "*"
		}
		p.heading(c, pt(area.X, area.Y+min(p.label, headingH-3)), area.W, pipeline.IndexPart+"|"+x.name, message)
		p.paintIndex(c, x, rows[i], rect{X: area.X, Y: math.Round(area.Y + headingH), W: area.W, H: rowH})
		area.Y += headingH + rowH*float64(rows[i])
	}
}

// indexesIn returns how many of n indexes are drawn in some lines. If that is not all, one line counts the others.
func indexesIn(lines, n int) int {
	const perIndex = 3 // its name, a value and the other values
	if n*perIndex <= lines {
		return n
	}
	return min(n, max(1, (lines-1)/(perIndex+1)))
}

// shareRows deals rows to the indexes in turn, until each has one for every value.
func shareRows(all []*index, available int) (rows []int, used int) {
	rows = make([]int, len(all))
	for range available {
		for i, x := range all {
			if used < available && rows[i] < max(1, len(x.values)) {
				rows[i]++
				used++
			}
		}
	}
	return rows, used
}

func (p *painter) paintIndex(c *draw.Canvas, x *index, rows int, row rect) {
	if len(x.values) > rows && rows > 0 {
		rows--
	}
	nameOf := func(value *group) string { return p.name(cmp.Or(value.name, `""`)) }
	isTooWide := func(value *group) bool { return smallWidth(nameOf(value))+largestDot > row.W }
	named := setNamed(x.values, slices.DeleteFunc(mostTelling(x.values, rows), isTooWide))
	labelW, longest, others := 0.0, 1, x.colours
	baseline := func(i int) point { return pt(row.X, row.Y+(float64(i)+0.5)*row.H+4) }
	for i, value := range named {
		label := nameOf(value)
		paintSmall(c, baseline(i), draw.Start, label)
		labelW = max(labelW, smallWidth(label))
		longest = max(longest, value.count)
		for colour, n := range value.colours {
			others[colour] -= n
		}
	}
	keys := row.Inset(layout.Insets{Left: math.Ceil(labelW + p.pad/2)})
	hasLabels := p.labelsFit(named, keys)
	if p.part == IndexPart {
		p.valueRows = map[string]rect{}
		for i, value := range named {
			p.valueRows[value.name] = rect{X: row.X, Y: row.Y + float64(i)*row.H, W: row.W, H: row.H}
		}
	}
	for _, value := range named {
		if hasLabels {
			p.paintNames(c, value, keys)
		} else {
			p.paintValue(c, value, longest, keys)
		}
		keys.Y += row.H
	}
	if more := len(x.values) - len(named); more > 0 {
		message := "diagram.values.more"
		if len(named) == 0 {
			message = "diagram.values"
		}
		p.paintCount(c, baseline(len(named)), row.W, pipeline.IndexPart, message, more)
		left := max(keys.X, row.X+smallWidth(c.Out[len(c.Out)-1].Runs[0].Text)+6)
		paintBar(c, others, longest, between(left, keys.Y, keys.Right(), keys.Bottom()))
	}
}

// labelsFit reports whether the keys of some values have room for their labels in a row each.
func (p *painter) labelsFit(values []*group, row rect) bool {
	for _, value := range values {
		free := row.W + cellGap
		for _, o := range value.keys.sorted() {
			if free -= p.g.objects.widthsOf(o).oneLine + cellGap; free < 0 {
				return false
			}
		}
	}
	return row.H >= diagram.SmallToken
}

// paintNames draws the keys of an index value as tokens.
func (p *painter) paintNames(c *draw.Canvas, value *group, row rect) {
	for _, o := range value.keys.sorted() {
		l := p.labelled(roleResting, o, diagram.SmallToken)
		l.style = asKey
		p.paintToken(c, l, pt(row.X+l.width/2, row.Centre().Y))
		row.X += l.width + cellGap
	}
}

// paintValue draws the keys of an index value as dots, or as a bar if the longest row has too many.
func (p *painter) paintValue(c *draw.Canvas, value *group, longest int, area rect) {
	cells := diagram.FitGrid(area, longest, math.Floor(min(area.H, largestDot)), p.dotPitch()+1)
	if cells.Columns < longest { // the lines of one value are closer than those of two
		cells = diagram.FitGrid(area.Inset(layout.Insets{Bottom: area.H / 6}), longest, cells.Pitch, p.dotPitch()+1)
	}
	if cells.Cells < longest {
		paintBar(c, value.colours, longest, area)
		return
	}
	lines := (value.count + cells.Columns - 1) / cells.Columns
	cells.Area.Y += math.Floor((area.H - float64(lines)*cells.Pitch) / 2)
	for i, o := range value.keys.sorted() {
		p.paintToken(c, look{object: o, size: cells.TokenSize(p.token), style: asKey}, cells.At(i))
	}
}

// paintBar draws many keys as their number and a bar of their colours. A bar of longest keys fills the area.
func paintBar(c *draw.Canvas, keys colours, longest int, area rect) {
	const height = 9
	total := 0
	for _, n := range keys {
		total += n
	}
	longest = max(longest, total)
	room := area.W - smallWidth(draw.Number(longest)) - 5
	if room < 2*height {
		if room >= 0 {
			paintSmall(c, pt(area.Right(), area.Centre().Y+4), draw.End, draw.Number(total))
		}
		return
	}
	x, y := area.X, math.Round(area.Centre().Y)
	for colour, n := range keys {
		if w := room * float64(n) / float64(longest); n > 0 {
			c.Box(x, y-4, w, height, 0, draw.TokenInk(colour), draw.None, 0)
			x += w
		}
	}
	paintSmall(c, pt(x+4, y+5), draw.Start, draw.Number(total))
}
