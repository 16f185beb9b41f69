package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// chainPlaces is the table of a chain. Each of places.rows is the track of one kind, and its cache is a column.
type chainPlaces struct {
	tableArea  rect    // for the rows, below the names of the columns
	aisle      float64 // at the left of each column, for the objects on their way to a row
	trackPitch float64
}

// placeChain puts the tracks above the caches, which stand side by side.
func (p *places) placeChain(v View) {
	p.desk, p.watchX = p.source, p.server.Right()
	p.aisle, p.trackPitch = 9, 9
	firstY, inset := p.informer.Y+p.title+p.pad+10, 3.0
	switch p.arrangement {
	case wide:
		p.aisle, p.trackPitch = 13, diagram.SmallToken+2
		firstY, inset = p.source.Y-p.trackPitch, 8
	case tall: // the API server's box has the legend
		p.informer = between(gutter, p.informer.Y, v.W-gutter, p.informer.Bottom())
		p.watchX = gutter / 2
		p.desk = pt(p.watchX, p.server.Bottom())
		firstY = p.informer.Y + p.title + p.pad + 10
	}
	lastY := firstY + float64(p.informers-1)*p.trackPitch
	table := between(p.informer.X+inset, lastY+p.trackPitch/2+5, p.informer.Right()-inset, p.informer.Bottom()-inset)
	p.tableArea = table.Inset(layout.Insets{Top: p.label + 6, Bottom: 2})
	for i, column := range columnsOf(table, p.informers, p.aisle+largestDot+p.keyW.oneLine+countW, v.Selected != "") {
		p.rows = append(p.rows, rowPlaces{
			name: pt(column.X+p.aisle, column.Y+p.label+1), y: firstY + float64(i)*p.trackPitch,
			branchX: column.X + math.Ceil(p.aisle/2), cache: column,
		})
	}
	p.placeChainHandlers(v)
}

// countW is the room for the counts of a top owner, such as "10/12", px.
const countW = 30

// columnsOf shares the width of a table. The names of the top owners come first, and then the last kind, which
// usually has the most objects. A selected family needs a name in every column.
func columnsOf(table rect, n int, namesW float64, isSelected bool) (columns []rect) {
	const gap, widestNames, narrowest, widestMiddle = 2, 320, 42, 260
	const roomyTable = 600
	others, middles := float64(n-1), float64(n-2)
	first := min(max(table.W*(0.5-0.1*others), namesW), widestNames, table.W*0.56)
	spare := (table.W - 440) * (0.22 + 0.44*middles) // for all columns in the middle
	middle := min(max(narrowest, spare/max(1, middles)), widestMiddle, (table.W-first)/others)
	if isSelected {
		first = table.W / (float64(n) + 0.7)
		middle = first
		if table.W < roomyTable { // only the top owner has its whole name
			first = table.W / (float64(n) + 0.4)
			middle = first * 0.8
		}
	}
	x := table.X
	for i := range n {
		right := x + middle
		if i == 0 {
			right = x + first
		} else if i == n-1 {
			right = table.Right()
		}
		columns = append(columns, between(x, table.Y, right, table.Bottom()))
		x = right + gap
	}
	return columns
}

// placeChainHandlers puts the handlers behind the last branch. Tracks that are close together share one box.
func (p *places) placeChainHandlers(v View) {
	const handlerW, narrowW, addRoom = 100, 80, 110
	first, last := p.rows[0], p.rows[len(p.rows)-1]
	right := p.tableArea.Right()
	p.handlersX = math.Round((p.informer.Right() + p.workqueue.X) / 2)
	if p.arrangement == tall {
		p.handlersX = v.W - gutter/2
	}
	if p.arrangement == wide { // an Add needs room for its name before the gate
		right = min(right-p.pad, max(right-addRoom, last.branchX+handlerW+50))
		p.handlersX = right + p.pad + 4
	}
	for i := range p.rows {
		row := &p.rows[i]
		row.handler = between(right-handlerW, row.y-11, right, row.y+11)
		if p.arrangement != wide {
			row.handler = between(max(right-narrowW, last.branchX+p.rail), first.y-6, right, last.y+6)
		}
	}
}
