package scene

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// workersInRows reports whether the workers are listed in rows. Three or more columns are too
// narrow for long names.
func (c *canvas) workersInRows(g *cross) bool {
	n := len(c.s.Workers)
	return c.nameW > 0 && n > spokenOf && n <= MaxLanes && g.rows[0].w() > 0 && len(c.s.Broken) == 0
}

// workerRows lists each worker with its key. Workers whose keys are dirty go on the upper floor.
func (c *canvas) workerRows(g *cross) {
	var floors [2][]state.Worker
	for _, w := range c.s.Workers {
		floor := int(b2f(w.Busy && c.keyOf(w).Bits&trace.Dirty != 0))
		floors[floor] = append(floors[floor], w)
	}
	for floor, workers := range floors {
		const minPitch, maxPitch = 19, 34
		room := g.rows[floor]
		rows, cols := min(len(c.s.Workers), int(room.h()/minPitch)), 1
		if len(workers) > rows {
			workers = slices.DeleteFunc(workers, func(w state.Worker) bool { return !w.Busy })
		}
		if len(workers) > rows && room.w() >= 2*readable {
			cols = 2
		}
		width, pitch := room.w()/float64(cols), min(maxPitch, room.h()/float64(rows))
		for i, w := range workers {
			x, y := room.x0+float64(i/rows)*width, room.y0+float64(i%rows)*pitch
			if rest := len(workers) - i; i == rows*cols-1 && rest > 1 {
				if i == 0 { // a single row has both a key and the count
					c.workerRow(rect4{x, y, x + width - 28, y + pitch - 3}, w)
					x, rest = x+width-26, rest-1
				}
				c.Plate(x+6, y+pitch/2+3, nameSize, 0, draw.Start, draw.ProcTint, draw.Bold(c.Msg("stage.more.items", "n", draw.Number(rest))))
				break
			}
			c.workerRow(rect4{x, y, x + width - 2, y + pitch - 3}, w)
		}
	}
}

// workerRow draws a worker's name, its key and, if there is room, how long it has held the key.
func (c *canvas) workerRow(r rect4, w state.Worker) {
	const labelW, timeW = 27, 48
	x, baseline := r.x0+labelW, r.cy()+4
	c.As("base:"+w.Name, func() {
		c.Box(r.x0, r.y0, labelW, r.h(), 3, draw.ProcTint, draw.None, 0)
		c.Fitted(r.x0, baseline, nameSize, labelW, draw.Start, draw.Text, draw.Bold(w.Name))
	})
	if !w.Busy {
		c.Fitted(x+4, baseline, 13, r.x1-x-4, draw.Start, draw.Text2, draw.Regular(c.Msg(c.away(w))))
		return
	}
	id, width := c.keyID(w.Key), min(c.nameW, r.x1-x)
	c.As(id, func() {
		c.token(x+width/2, r.cy(), r.h(), c.name(w.Key),
			tok{bits: c.keyOf(w).Bits & (trace.Dirty | trace.Processing), w: width, size: nameSize, focus: c.v.Focus == id, gap: 3})
	})
	if x+width+timeW <= r.x1 {
		c.Plate(x+width+9, baseline, nameSize, timeW-9, draw.Start, draw.ProcTint, draw.Inked(draw.Elapsed(c.v.Now-w.Since), draw.Text2))
	}
}
