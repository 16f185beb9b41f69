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
	lines   []string // of name
	members []*object
	nameBox rect // the room for the name's first line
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

// rosterByOwner returns a roster, or nil if the names do not fit. largest limits the distance between two dots.
func (p *painter) rosterByOwner(c *draw.Canvas, all []*object, area rect, largest float64) *roster {
	if len(all) > largeCache {
		return nil
	}
	rows, longest := byOwner(all)
	for i := range rows {
		row := &rows[i]
		row.name = p.ownerName(c, row.members[0].owner)
		if len(row.members) == 1 && p.pods > 0 { // the author has named this Pod
			row.name = p.labelOf(row.members[0])
		}
	}
	return rosterOf(rows, longest, area, largest)
}

// rosterByObject is rosterByOwner with a row for each object, which can also have the counts of a workload.
func (p *painter) rosterByObject(c *draw.Canvas, all []*object, area rect, largest float64, hasCounts bool) *roster {
	const mostRows = 24
	if len(all) > mostRows {
		return nil
	}
	rows := make([]rosterRow, len(all))
	for i, o := range all {
		rows[i] = rosterRow{name: p.labelOf(o), members: all[i : i+1]}
		if count := countOf(c, o.facts); hasCounts && count != "" {
			rows[i].name += " · " + count
		}
	}
	return rosterOf(rows, 1, area, largest)
}

func rosterOf(rows []rosterRow, longest int, area rect, largest float64) *roster {
	if len(rows) == 0 {
		return nil
	}
	r := &roster{rows: rows, at: map[*object]point{}}
	if r.placeBeside(area, float64(longest), largest) || r.placeBelow(area, float64(longest), largest) {
		return r
	}
	return nil
}

// placeBeside puts the dots beside their names, in as many columns as make them largest. It reports whether they fit.
func (r *roster) placeBeside(area rect, longest, largest float64) bool {
	const gap = 6
	nameW := 0.0
	for _, row := range r.rows {
		nameW = max(nameW, smallWidth(row.name)+gap)
	}
	var cell rect
	pitch, lines := 0.0, 0
	for columns := 1; float64(columns)*nameW < area.W && columns <= len(r.rows); columns++ {
		n := (len(r.rows) + columns - 1) / columns
		w, h := math.Floor((area.W+gap)/float64(columns))-gap, math.Floor(area.H/float64(n))
		if fitting := math.Floor(min(largest, h, (w-nameW)/longest)); fitting > pitch && h >= rosterLineH {
			cell, pitch, lines = rect{W: w, H: min(h, largest+4)}, fitting, n
		}
	}
	if pitch < smallestRosterPitch {
		return false
	}
	dotsX := min(nameW+largest, cell.W-longest*pitch) // the label of a Pod is longer than its owner's name
	for i := range r.rows {
		row := &r.rows[i]
		x, y := area.X+float64(i/lines)*(cell.W+gap), area.Y+(float64(i%lines)+0.5)*cell.H
		row.lines, row.nameBox = []string{row.name}, rect{X: x, Y: y - rosterLineH/2, W: dotsX - 2, H: rosterLineH}
		r.placeDots(row, pt(x+dotsX, y), pitch)
	}
	r.bottom = area.Y + float64(lines)*cell.H
	return true
}

// placeBelow puts the dots below their names, which can have several lines. It reports whether they fit.
func (r *roster) placeBelow(area rect, longest, largest float64) bool {
	free := area.H
	for i := range r.rows {
		r.rows[i].lines = draw.WrapName(draw.Regular(r.rows[i].name), diagram.LabelSize, area.W)
		free -= rosterLineH * float64(len(r.rows[i].lines))
	}
	pitch := math.Floor(min(largest, free/float64(len(r.rows)), area.W/longest))
	if pitch < smallestRosterPitch {
		return false
	}
	r.bottom = area.Y
	for i := range r.rows {
		row := &r.rows[i]
		row.nameBox = rect{X: area.X, Y: r.bottom, W: area.W, H: rosterLineH}
		r.bottom += rosterLineH*float64(len(row.lines)) + pitch
		r.placeDots(row, pt(area.X, r.bottom-pitch/2), pitch)
	}
	return true
}

func (r *roster) placeDots(row *rosterRow, start point, pitch float64) {
	r.dot = min(pitch-math.Ceil(pitch/7), diagram.SmallToken-2)
	for i, o := range row.members {
		r.at[o] = pt(start.X+(float64(i)+0.5)*pitch, start.Y)
	}
}

func (row rosterRow) paintLine(c *draw.Canvas, line int, words draw.Run) {
	c.Words(row.nameBox.X, row.nameBox.Centre().Y+4.3+float64(line)*rosterLineH, diagram.LabelSize, draw.Start, draw.Text, words)
}

func (r *roster) paintNames(c *draw.Canvas) {
	for _, row := range r.rows {
		for i, line := range row.lines {
			row.paintLine(c, i, draw.Regular(line))
		}
	}
}
