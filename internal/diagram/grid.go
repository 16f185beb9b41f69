package diagram

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Grid is equal cells, row by row.
type Grid struct {
	Area    layout.Rect
	Pitch   float64
	Columns int
	Cells   int
}

// GridOf returns the cells of a pitch that fit in an area. There is at least one.
func GridOf(area layout.Rect, pitch float64) Grid {
	columns := max(1, int(area.W/pitch))
	return Grid{area, pitch, columns, columns * max(1, int(area.H/pitch))}
}

// FitGrid returns the grid with the largest pitch that has n cells, or else the one with the smallest pitch.
func FitGrid(area layout.Rect, n int, largest, smallest float64) Grid {
	for pitch := largest; pitch > smallest; pitch-- {
		if g := GridOf(area, pitch); g.Cells >= n && pitch <= area.H {
			return g
		}
	}
	return GridOf(area, smallest)
}

// At returns the centre of a cell.
func (g Grid) At(i int) layout.Point {
	i = min(i, g.Cells-1)
	return layout.Point{X: g.Area.X + (float64(i%g.Columns)+0.5)*g.Pitch, Y: g.Area.Y + (float64(i/g.Columns)+0.5)*g.Pitch}
}

// TokenSize returns the size of a token in a cell.
func (g Grid) TokenSize(largest float64) float64 {
	size := min(largest, g.Pitch-max(1, math.Floor(g.Pitch/6)))
	if g.Pitch >= SmallToken {
		return max(size, SmallToken)
	}
	return size
}

// ScaleFor returns how many of n items each cell stands for, rounded up to one significant digit.
func (g Grid) ScaleFor(n int) int {
	scale, power := max(1, (n+g.Cells-1)/g.Cells), 1
	for scale > 10*power {
		power *= 10
	}
	return (scale + power - 1) / power * power
}
