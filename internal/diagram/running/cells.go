package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
)

// The sizes of objects, px.
const (
	shortNameW = 68 // a token up to this width is no wider than a station
	largestDot = 18
	cellGap    = 3
)

// maxNamed is the most objects that a part tries to draw with their names.
const maxNamed = 96

// cells is a grid whose cells can be wider than high.
type cells struct {
	diagram.Grid
	pitchX float64
	size   float64 // of a token
}

func dotCells(g diagram.Grid) cells {
	return cells{g, g.Pitch, min(largestDot, g.TokenSize(largestDot))}
}

// namedCells returns n cells for tokens with their labels, and with some more width beside each. It returns the zero
// value if they do not fit. Up to air px are left between two lines.
func namedCells(area rect, n int, token, air float64, keyW keyWidths, beside float64) cells {
	for _, size := range [...]float64{token, diagram.SmallToken, diagram.TwoLineToken(0)} {
		w := keyW.at(size) + beside + cellGap
		most := int(area.W / w)
		if most == 0 {
			continue
		}
		needed := max(1, (n+most-1)/most)
		if pitch := min(size+air, math.Floor(area.H/float64(needed))); pitch >= size+2 {
			rows := int(area.H / pitch)
			columns := max(1, (n+rows-1)/rows, int(area.W/(w+air)))
			grid := diagram.Grid{Area: area, Pitch: pitch, Columns: columns, Cells: columns * rows}
			return cells{grid, math.Floor(area.W / float64(columns)), size}
		}
	}
	return cells{}
}

func (c cells) hasLabels() bool { return c.size >= diagram.SmallToken }

// At returns the centre of a cell.
func (c cells) At(i int) point {
	column := min(i, c.Cells-1) % c.Columns
	return pt(c.Area.X+(float64(column)+0.5)*c.pitchX, c.Grid.At(i).Y)
}

// room returns the width of the widest token.
func (c cells) room() float64 { return c.pitchX - cellGap }
