package scene

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// The measures of an engine's table, px.
const (
	cellText    = 14.0
	widestFrame = 132.0
	nameLineH   = 13.0
	dotRowH     = 16.0 // of the dots and versions below a name
)

// rowNames says where an engine's table has the names of its rows.
type rowNames struct {
	areApart bool    // they do not fit in the cells, which have dots instead
	w        float64 // of their column to the left of the frames, or 0
	above    float64 // their height above the cells, or 0
	room     float64 // at which they wrap
	rows     int
	pitch    float64
}

// placeNames puts the names of some rows in the cells, or else beside them, or else above them. The table is w px
// wide, and has up to some frames of at least frameW px.
func (c *column) placeNames(keys []string, rows int, w, frameW float64, frames int) rowNames {
	const versionW = 22
	n := rowNames{rows: rows, pitch: c.framePitch(rows), room: w}
	inCell, widest := 0.0, 0.0
	for _, key := range keys[:rows] {
		inCell = max(inCell, c.keyWidth(key, tokenSize(n.pitch), c.MinText))
		widest = max(widest, draw.Width([]draw.Run{c.keyName(key)}, c.MinText))
	}
	cellW := min(widestFrame, w/float64(min(frames, max(2, int(w/frameW)))))
	if inCell+versionW <= cellW-tokenGap {
		return n
	}
	n.areApart = true
	// A column of names leaves room for three frames if they take two lines, and at least for two.
	lines := func(room float64) (most int) {
		for _, key := range keys[:rows] {
			most = max(most, len(draw.WrapName(c.keyName(key), c.MinText, room)))
		}
		return most
	}
	for _, kept := range []int{min(frames, 3), min(frames, 2)} {
		room := min(math.Ceil(widest), math.Floor(w-float64(kept)*frameW-tokenGap-1))
		if room > frameW/2 && lines(room) <= max(1, int(n.pitch/nameLineH)) {
			n.room, n.w = room, room+tokenGap
			return n
		}
	}
	n.above = nameLineH * float64(lines(w))
	h := n.pitch * float64(rows)
	n.pitch = n.above + dotRowH
	n.rows = min(rows, max(2, int(h/n.pitch)))
	return n
}

// writeNames writes the names that are not in the cells. The last row counts the keys that have none.
func (c *column) writeNames(n rowNames, keys []string, x, top float64) {
	named := n.rows
	if len(keys) > named {
		named--
	}
	for row := 0; row < named && n.areApart; row++ {
		name, y := c.keyName(keys[row]), top+float64(row)*n.pitch+nameLineH/2
		lines := draw.WrapName(name, c.MinText, n.room)
		if n.above == 0 {
			y += (n.pitch - nameLineH*float64(len(lines))) / 2
		}
		for i, line := range lines {
			name.Text = line
			c.Words(x+2, y+float64(i)*nameLineH+c.MinText*.34, c.MinText, draw.Start, draw.Text, name)
		}
	}
}
