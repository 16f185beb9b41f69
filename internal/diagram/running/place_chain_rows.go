package running

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// table is the painted contents of a chain's caches.
type table struct {
	layer
	rows  map[string]*familyRow // those that are not folded, by the key of the top owner
	cells map[string]rowCell    // by the name of the token
	texts []rect                // that lie in the way to a row
	foldY float64               // the middle of the line that stands for the other rows
	pitch float64               // the height of a row with one line
}

// familyRow is the place of a family.
type familyRow struct {
	*family
	box   rect
	names []draw.Run // one for each line
	words []draw.Run
	// hasWordsBelow is true if the words do not fit beside the objects of the last column.
	hasWordsBelow bool
	ends          [MaxChain]point // where the next object of each column will appear
}

// textLineH is what each further line adds to a row, px.
const textLineH = 16

// marker returns the size of an object in a row.
func (t *table) marker() float64 { return min(largestDot, t.pitch-6) }

// placeFamilies chooses the rows that are drawn, in the order of their names.
func (p *painter) placeFamilies(c *draw.Canvas) []*familyRow {
	const lowest, highest = 19, 28 // px
	ch, area := p.g.chain, p.tableArea
	p.table.pitch = min(max(math.Floor(area.H/float64(max(1, len(ch.byKey)))), lowest), highest)
	chosen := p.chooseRows(c, area.H)
	for len(chosen) < len(ch.byKey) && p.table.pitch > lowest { // some rows have several lines
		p.table.pitch--
		chosen = p.chooseRows(c, area.H)
	}
	if len(chosen) < len(ch.byKey) { // the last line counts the others
		chosen = p.chooseRows(c, area.H-p.table.pitch)
	}
	p.table.rows = chosen
	var rows []*familyRow
	for _, f := range append(slices.Clip(ch.families), ch.byKey[Unowned]) {
		if f != nil && chosen[f.key] != nil {
			row := chosen[f.key]
			row.box.Y = area.Y
			area.Y += row.box.H
			rows = append(rows, row)
		}
	}
	p.table.foldY = area.Y + p.table.pitch/2
	return rows
}

// chooseRows returns the rows that fit in a height. Among equals, a row that is drawn stays, so that none jumps.
func (p *painter) chooseRows(c *draw.Canvas, height float64) map[string]*familyRow {
	ch, chosen := p.g.chain, map[string]*familyRow{}
	take := func(f *family) (fits bool) {
		row := p.measureRow(c, f)
		if row.box.H > height && len(chosen) > 0 {
			return false
		}
		chosen[f.key] = row
		height -= row.box.H
		return true
	}
	for level := failing; level >= quiet; level-- {
		if others := ch.byKey[Unowned]; level == quiet && others != nil && !take(others) {
			return chosen
		}
		for _, wasDrawn := range [...]bool{true, false} {
			for _, f := range ch.families {
				isNext := f.condition == level && (p.table.rows[f.key] != nil) == wasDrawn
				if isNext && !take(f) {
					return chosen
				}
			}
		}
	}
	return chosen
}

// nameX returns where the name of a top owner starts.
func (p *painter) nameX() float64 { return p.rows[0].name.X + p.table.marker() + 5 }

// cellArea returns the room for the objects of one column in the first line of a row.
func (p *painter) cellArea(column int, top float64) rect {
	return between(p.rows[column].name.X, top, p.rows[column].cache.Right()-3, top+p.table.pitch)
}

// measureRow returns a row with its texts and its height.
func (p *painter) measureRow(c *draw.Canvas, f *family) *familyRow {
	row := &familyRow{family: f, box: p.tableArea}
	row.box.H = p.table.pitch
	if f.key == Unowned {
		return row
	}
	p.placeWords(c, row)
	row.names = p.namesOf(c, f, p.rows[0].cache.Right()-p.nameX()-2)
	if row.hasWordsBelow {
		row.box.H += textLineH
	}
	row.box.H += textLineH * float64(len(row.names)-1)
	return row
}

// namesOf returns the lines of a top owner's label. A marked row is bold, unless that would take the room of its counts.
func (p *painter) namesOf(c *draw.Canvas, f *family, room float64) (lines []draw.Run) {
	name, count := p.name(f.name), ""
	if f.hasNamesake {
		name = p.name(f.key)
	}
	if top := f.top(); top != nil {
		name, count = p.labelOf(top), countOf(c, top.facts)
	}
	texts, isBold := draw.WrapName(draw.Bold(name), diagram.LabelSize, room), f.condition != quiet
	last, free := texts[len(texts)-1], room-smallWidth(count)-countGap-2
	switch {
	case !isBold || count == "" || textWidth(diagram.LabelSize, draw.Bold(last)) <= free:
	case smallWidth(last) <= free:
		isBold = false
	case p.arrangement == wide: // elsewhere, another line would fold a row
		texts = draw.WrapName(draw.Bold(name), diagram.LabelSize, free)
	}
	for _, line := range texts {
		lines = append(lines, draw.Run{Text: line, Bold: isBold})
	}
	return lines
}

// countGap is the least distance between the name of a top owner and its counts, px.
const countGap = 4

// placeWords chooses the longest reason that leaves the last column's objects their room.
func (p *painter) placeWords(c *draw.Canvas, row *familyRow) {
	const leastForCells = 64 // px
	forms := p.reasonsOf(c, row.family)
	if len(forms) == 0 {
		return
	}
	last := len(p.rows) - 1
	room, cellsW := p.cellArea(last, 0).W-wordsInset, float64(len(row.members[last]))*(p.table.marker()+cellGap)
	row.words = longestIn(room-cellsW, diagram.LabelSize, forms...)
	if textWidth(diagram.LabelSize, row.words...) > room-min(cellsW, leastForCells) {
		row.hasWordsBelow = true
		row.words = fitRuns(longestIn(p.tableArea.Right()-p.nameX()-4, diagram.LabelSize, forms...), p.tableArea.Right()-p.nameX()-4)
	}
}

// wordsInset is the distance between the objects of a row and its words, px.
const wordsInset = 5

// fitRuns drops words from the end of a text until it fits.
func fitRuns(runs []draw.Run, room float64) []draw.Run {
	if runs = draw.FirstWords(runs, diagram.LabelSize, room); draw.Width(runs, diagram.LabelSize) > room {
		return nil
	}
	return runs
}
