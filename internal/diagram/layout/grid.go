package layout

import "math"

// columns returns the widths that each column of a grid asks for.
func (n *Node) columns() []Widths {
	if n.Cells == nil || n.columnWidths != nil {
		return n.columnWidths
	}
	columns := make([]Widths, len(n.Cells[0]))
	for _, row := range n.Cells {
		for i, cell := range row {
			columns[i] = columns[i].Max(cell.Widths())
		}
	}
	n.columnWidths = columns
	return columns
}

// Widths returns the widths that the node asks for, with its padding and gaps.
func (n *Node) Widths() Widths {
	var total Widths
	space := n.Pad.Left + n.Pad.Right
	if n.Content != nil {
		total = n.Content.Widths()
	}
	for i, column := range n.columns() {
		total = total.plus(column)
		if i > 0 {
			space += n.GapX
		}
	}
	return total.plus(Widths{space, space, space})
}

func (n *Node) setWidth(x, w float64, smallFirst bool) {
	n.Rect.X = x
	n.Rect.W = w
	columns := n.columns()
	widths := make([]float64, len(columns))
	spare := n.Inner().W - n.GapX*float64(len(columns)-1)
	spare = share(widths, spare, func(i int) float64 { return columns[i].Floor })
	if whole := func(i int) float64 { return columns[i].Whole }; smallFirst {
		spare = fill(widths, spare, whole)
	} else {
		spare = share(widths, spare, whole)
	}
	spare = share(widths, spare, func(i int) float64 { return columns[i].Want })
	stretch(widths, spare, func(i int) bool { return !n.Cells[0][i].Narrow })
	for _, row := range n.Cells {
		left := n.Inner().X
		for i, cell := range row {
			cell.setWidth(math.Round(left), math.Round(left+widths[i])-math.Round(left), smallFirst)
			left += widths[i] + n.GapX
		}
	}
}

// share moves every size the same fraction of the way to its goal, and returns what is left of spare.
func share(sizes []float64, spare float64, goal func(int) float64) float64 {
	missing := 0.0
	for i, size := range sizes {
		missing += max(0, goal(i)-size)
	}
	if missing == 0 || spare <= 0 {
		return spare
	}
	given := min(spare, missing)
	for i, size := range sizes {
		sizes[i] += max(0, goal(i)-size) * given / missing
	}
	return spare - given
}

// fill is like share, but the sizes that miss least reach their goals first. A label that lacks 1 px breaks as well.
func fill(sizes []float64, spare float64, goal func(int) float64) float64 {
	missing := make([]float64, 0, 8) // a constant capacity keeps it off the heap
	for i, size := range sizes {
		missing = append(missing, max(0, goal(i)-size))
	}
	most := fairShare(missing, max(0, spare))
	for i, size := range sizes {
		given := max(0, min(goal(i)-size, most))
		sizes[i] += given
		spare -= given
	}
	return spare
}

// stretch divides spare among the sizes that take it, in proportion. If none does, all of them get it.
func stretch(sizes []float64, spare float64, takes func(int) bool) {
	const far = 1e6 // a goal that is never reached
	spare = share(sizes, spare, func(i int) float64 {
		if takes(i) {
			return sizes[i] * far
		}
		return 0
	})
	share(sizes, spare, func(i int) float64 { return sizes[i] * far })
}

// height returns the height that the node needs at the current levels.
func (n *Node) height() float64 {
	total := n.Pad.Top + n.Pad.Bottom
	if n.Content != nil {
		if n.heights[n.Level] == 0 {
			n.heights[n.Level] = math.Ceil(n.Content.Height(n.Inner().W, n.Level))
		}
		return total + n.heights[n.Level]
	}
	for i, row := range n.Cells {
		total += rowHeight(row)
		if i > 0 {
			total += n.GapY
		}
	}
	return total
}

func rowHeight(row []*Node) (h float64) {
	for _, cell := range row {
		h = max(h, cell.height())
	}
	return h
}

func (n *Node) setHeight(y, h float64) {
	n.Rect.Y = y
	n.Rect.H = h
	heights := make([]float64, len(n.Cells))
	for i, row := range n.Cells {
		heights[i] = rowHeight(row)
	}
	stretch(heights, h-n.height(), func(i int) bool { return !n.Cells[i][0].Short })
	top := n.Inner().Y
	for i, row := range n.Cells {
		for _, cell := range row {
			cell.setHeight(math.Round(top), math.Round(top+heights[i])-math.Round(top))
		}
		top += heights[i] + n.GapY
	}
}
