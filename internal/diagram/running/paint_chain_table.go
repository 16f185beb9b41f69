package running

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// paintTable draws one row for each family that has room, or only the selected family.
func (p *painter) paintTable(c *draw.Canvas) {
	p.table.cells, p.table.texts = map[string]rowCell{}, nil
	for i := range p.rows {
		p.paintColumnName(c, i)
	}
	if p.view.Selected != "" {
		p.paintSelected(c)
		return
	}
	rows := p.placeFamilies(c)
	for _, row := range rows {
		if row.hasWordsBelow { // no edge of a column may cross them
			paintRect(c, between(row.box.X+1, row.box.Bottom()-textLineH-1, row.box.Right()-1, row.box.Bottom()), 0, draw.Plate, draw.None)
		}
		p.paintBand(c, row.box, row.condition).ID = flow.RowPrefix + row.key
		p.paintFamily(c, row)
	}
	if len(rows) < len(p.g.chain.byKey) {
		line := around(pt(p.tableArea.Centre().X, p.table.foldY), p.tableArea.W, p.table.pitch)
		line.H = max(line.H, p.tableArea.Bottom()+1-line.Y) // no column ends in a stub below it
		p.paintLink(c, line, p.foldWords(c), "", " ›", flow.FoldID)
	}
}

// paintBand draws the background of a row, which is tinted if the row is marked.
func (p *painter) paintBand(c *draw.Canvas, box rect, marked condition) *draw.Shape {
	c.Line(box.X+2, box.Y, box.Right()-2, box.Y, draw.Line, 1).StrokeAlpha = 0.5
	ink := [...]draw.Ink{changing: draw.Proc, stuck: draw.Dirty, failing: draw.Err}[marked]
	band := paintRect(c, box, 5, ink, draw.None)
	band.FillAlpha = [...]float64{changing: 0.08, stuck: 0.2, failing: 0.13}[marked]
	if marked == failing { // without colour, a dark theme's red is fainter than the other bands
		band.Stroke, band.StrokeWidth = ink, 1
	}
	return band
}

// paintLink draws a line across all columns. The signs show that it can be selected, so a clip has none.
func (p *painter) paintLink(c *draw.Canvas, line rect, words, before, after, id string) {
	if !p.view.IsClip {
		words = before + words + after
	}
	paintRect(c, line.Inset(layout.Even(1, 0)), 5, draw.Plate, draw.None)
	p.paintBand(c, line, quiet).ID = id
	p.paintAcross(c, pt(p.rows[0].name.X, line.Y+p.table.pitch/2), fitRuns([]draw.Run{draw.Inked(words, draw.Text2)}, line.W-p.aisle-2))
}

// paintAcross writes a text that objects pass behind on their way to a row, from its left middle.
func (p *painter) paintAcross(c *draw.Canvas, at point, runs []draw.Run) {
	words := c.Words(at.X, at.Y+4.5, diagram.LabelSize, draw.Start, draw.Text, runs...)
	p.table.texts = append(p.table.texts, diagram.Bounds(words))
}

func (p *painter) paintFamily(c *draw.Canvas, row *familyRow) {
	y := row.box.Y + p.table.pitch/2
	last := len(p.rows) - 1
	p.paintTop(c, row, y)
	for column := 1; column <= last; column++ {
		area := p.cellArea(column, row.box.Y)
		hasWords := column == last && len(row.words) > 0 && !row.hasWordsBelow
		if hasWords {
			area.W -= textWidth(diagram.LabelSize, row.words...) + wordsInset
		}
		row.ends[column] = p.paintCells(c, row.members[column], p.rowStyles(column, row.key), area)
		if hasWords {
			x := min(row.ends[column].X, area.Right()) + wordsInset
			if hasTwoLines := row.ends[column].Y > y+1; hasTwoLines {
				x = area.Right() + wordsInset
			} else if len(row.members[column]) == 0 {
				x = area.X
			}
			p.paintAcross(c, pt(x, y), row.words)
		}
	}
	if row.hasWordsBelow {
		p.paintAcross(c, pt(p.nameX(), y+textLineH*float64(len(row.names))), row.words)
	}
}

// paintTop draws the first column of a row: the top owner, its whole name, and its counts if they fit.
func (p *painter) paintTop(c *draw.Canvas, row *familyRow, y float64) {
	column := p.rows[0]
	row.ends[0] = pt(column.name.X, y)
	if row.key == Unowned {
		room := column.cache.Right() - column.name.X - 2
		forms := [][]draw.Run{{draw.Regular(p.unownedWords(c))}, {draw.Regular(c.Msg("running.row.others"))}}
		c.Words(column.name.X, y+4.5, diagram.LabelSize, draw.Start, draw.Text2, longestIn(room, diagram.LabelSize, forms...)...)
		return
	}
	for i, line := range row.names {
		c.Words(p.nameX(), y+4.5+textLineH*float64(i), diagram.LabelSize, draw.Start, draw.Text, line)
	}
	top := row.top()
	if top == nil {
		return
	}
	p.paintCell(c, top, p.table.marker(), pt(column.name.X+p.table.marker()/2, y))
	count, lastLine := countOf(c, top.facts), len(row.names)-1
	end := pt(column.cache.Right()-4, y+4.5+textLineH*float64(lastLine))
	free := end.X - p.nameX() - textWidth(diagram.LabelSize, row.names[lastLine]) - countGap
	if count != "" && top.cached && smallWidth(count) <= free {
		paintSmall(c, end, draw.End, count)
	}
}

// paintSelected draws the selected family in the whole table, with a name for each object.
func (p *painter) paintSelected(c *draw.Canvas) {
	ch, area := p.g.chain, p.tableArea
	p.table.pitch = min(24, max(19, area.H/8))
	line := rect{X: area.X, Y: area.Y, W: area.W, H: p.table.pitch}
	p.table.foldY, p.table.rows = line.Centre().Y, map[string]*familyRow{}
	f, others := ch.byKey[p.view.Selected], len(ch.families)
	if f != nil && f.key != Unowned {
		others--
	}
	back := c.Msg("running.selected.back", "count", draw.Number(others))
	if p.view.IsClip {
		back = c.Msg("running.fold", "count", draw.Number(others))
	}
	p.paintLink(c, line, back, "‹ ", "", flow.RowPrefix)

	room := area.W - p.aisle - 4
	if marked, words := p.selectedWords(c, f, room); len(words) > 0 {
		start, wordsW := p.rows[0].name.X, textWidth(diagram.LabelSize, words...)
		if fitsBeside := smallWidth(back)+wordsW+3*legendGap <= room; fitsBeside {
			start = area.Right() - wordsW - 6
			line.X, line.W = start-6, wordsW+12
		} else {
			line.Y += line.H
		}
		paintRect(c, line.Inset(layout.Even(1, 0)), 5, draw.Plate, draw.None)
		p.paintBand(c, line, marked)
		p.paintAcross(c, pt(start, line.Centre().Y), words)
	}
	if f == nil {
		return
	}
	row := &familyRow{family: f, box: between(area.X, line.Bottom(), area.Right(), area.Bottom())}
	p.table.rows[f.key] = row
	p.paintBand(c, row.box, quiet).ID = flow.SelectedRowPrefix + f.key
	for column := range p.rows {
		cells := p.cellArea(column, row.box.Y+2)
		cells.H = row.box.H - 2
		row.ends[column] = p.paintCells(c, f.members[column], p.selectedStyles(), cells)
	}
}

// selectedWords returns the state of the selected family, which can be nil.
func (p *painter) selectedWords(c *draw.Canvas, f *family, room float64) (condition, []draw.Run) {
	say := func(words string) []draw.Run { return fitRuns([]draw.Run{draw.Inked(words, draw.Text2)}, room) }
	switch {
	case p.view.Selected == Unowned:
		return quiet, say(p.unownedWords(c))
	case f == nil:
		return quiet, say(c.Msg("running.selected.absent", "name", draw.Plain(p.view.Selected)))
	}
	if forms := p.reasonsOf(c, f); len(forms) > 0 {
		return f.condition, fitRuns(longestIn(room, diagram.LabelSize, forms...), room)
	}
	if top := f.top(); top != nil && top.facts.State != "" {
		return quiet, say(c.Msg("running.state." + StateName(top.facts.State)))
	}
	return quiet, nil
}
