package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
)

// The widths of tokens, px.
const (
	shortNameW    = 68  // enough for the generated suffix of a Pod's name
	shortestNameW = 52  // with less room, a long name is a dot
	liveNameW     = 124 // what a real cluster's graph makes room for, since its boxes must not move
	largestDot    = 18
	cellGap       = 3
)

// maxNamed is the most objects that a part tries to draw with their names.
const maxNamed = 96

// cells is a grid whose cells can be wider than high.
type cells struct {
	diagram.Grid
	pitchX float64
}

func squareCells(g diagram.Grid) cells { return cells{g, g.Pitch} }

// namedCells returns n cells that show as much as possible of a name of some width. It returns the zero value if
// that would be less than leastW.
func namedCells(area rect, n int, largestPitch, nameW, leastW float64) (best cells) {
	bestW := min(nameW, leastW) - 1
	for pitch := min(largestPitch, area.H); pitch >= diagram.SmallToken+2; pitch-- {
		rows := int(area.H / pitch)
		wanted := max(pitch, nameW+2*cellGap)
		columns := max(1, (n+rows-1)/rows, int(area.W/wanted))
		c := cells{diagram.Grid{Area: area, Pitch: pitch, Columns: columns, Cells: columns * rows}, math.Floor(area.W / float64(columns))}
		if w := min(nameW, c.room()); w > bestW {
			best, bestW = c, w
		}
	}
	return best
}

// At returns the centre of a cell.
func (c cells) At(i int) point {
	column := min(i, c.Cells-1) % c.Columns
	return pt(c.Area.X+(float64(column)+0.5)*c.pitchX, c.Grid.At(i).Y)
}

// room returns the width of the widest token.
func (c cells) room() float64 { return c.pitchX - cellGap }
