package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// roster is a crowd of objects as dots, in one row for each owner. A row starts with the owner's whole name.
type roster struct {
	rows   []rosterRow
	at     map[*object]point
	dot    float64 // the size of an object
	bottom float64
}

type rosterRow struct {
	name    string
	members []*object
	nameBox rect // the room for the name
}

// The least distances in a roster, px.
const (
	smallestRosterPitch = 11 // between two dots
	rosterLineH         = 14
)

// byOwner splits sorted objects into rows.
func byOwner(all []*object) (rows []rosterRow, longest int) {
	for start, end := 0, 0; start < len(all); start = end {
		for end < len(all) && all[end].owner == all[start].owner {
			end++
		}
		rows = append(rows, rosterRow{members: all[start:end]})
		longest = max(longest, end-start)
	}
	return rows, longest
}

// rosterOf returns the roster with the largest dots, or nil if the names do not fit. largest limits the pitch.
func (p *painter) rosterOf(c *draw.Canvas, all []*object, area rect, largest float64) *roster {
	const gap = 6
	if len(all) > largeCache {
		return nil
	}
	rows, longest := byOwner(all)
	nameW := 0.0
	for i := range rows {
		row := &rows[i]
		row.name = p.ownerName(c, row.members[0].owner)
		if len(row.members) == 1 && p.pods > 0 { // the author has named this Pod
			row.name = p.labelOf(row.members[0])
		}
		nameW = max(nameW, smallWidth(row.name)+gap)
	}
	var best struct {
		cell    rect
		lines   int
		pitch   float64
		isBelow bool // the dots are below their name
	}
	for columns := 1; float64(columns)*(nameW-gap) <= area.W && columns <= len(rows); columns++ {
		lines := (len(rows) + columns - 1) / columns
		w, h := math.Floor((area.W+gap)/float64(columns))-gap, math.Floor(area.H/float64(lines))
		beside := math.Floor(min(largest, h, (w-nameW)/float64(longest)))
		below := math.Floor(min(largest, h-rosterLineH, w/float64(longest)))
		if beside > best.pitch && h >= rosterLineH {
			best.cell, best.lines, best.pitch, best.isBelow = rect{W: w, H: min(h, largest+4)}, lines, beside, false
		}
		if below > best.pitch && best.pitch < smallestRosterPitch && nameW-gap <= w {
			best.cell, best.lines, best.pitch, best.isBelow = rect{W: w, H: below + rosterLineH}, lines, below, true
		}
	}
	if best.pitch < smallestRosterPitch {
		return nil
	}
	r := &roster{rows: rows, at: make(map[*object]point, len(all)), bottom: area.Y + float64(best.lines)*best.cell.H}
	r.dot = min(best.pitch-math.Ceil(best.pitch/7), diagram.SmallToken-2)
	dotsX := min(nameW+largest, best.cell.W-float64(longest)*best.pitch)
	for i := range rows {
		cell := best.cell
		cell.X, cell.Y = area.X+float64(i/best.lines)*(cell.W+gap), area.Y+float64(i%best.lines)*cell.H
		rows[i].nameBox = rect{X: cell.X, Y: cell.Centre().Y - rosterLineH/2, W: dotsX - 2, H: rosterLineH}
		first := pt(cell.X+dotsX+best.pitch/2, cell.Centre().Y)
		if best.isBelow {
			rows[i].nameBox = rect{X: cell.X, Y: cell.Y, W: cell.W, H: rosterLineH}
			first = pt(cell.X+best.pitch/2, cell.Bottom()-best.pitch/2)
		}
		for j, o := range rows[i].members {
			r.at[o] = pt(first.X+float64(j)*best.pitch, first.Y)
		}
	}
	return r
}

func (row rosterRow) paintName(c *draw.Canvas, name draw.Run) {
	c.Words(row.nameBox.X, row.nameBox.Centre().Y+4.3, diagram.LabelSize, draw.Start, draw.Text, name)
}

func (r *roster) paintNames(c *draw.Canvas) {
	for _, row := range r.rows {
		row.paintName(c, draw.Regular(row.name))
	}
}
