package loadgraph

import (
	"math"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

const flagHeight = 20.0

// showChange marks the user's change, and labels it in the row below the queue.
func (p *painter) showChange() {
	n := &p.counts
	if n.stage == unmarked {
		return
	}
	at, size := p.changeAt()
	stem, marker := "", ""
	if size > 0 {
		size = max(size, p.token+4)
		marker = string(n.stage)
	}
	if n.stage == queued {
		stem = marker
	}
	p.pass("stem", stem, pt(at.X, 0), func(c *draw.Canvas) {
		c.Line(0, p.lane.Y+1, 0, p.lane.Bottom()-1, draw.Plate, 4)
		c.Line(0, p.lane.Y, 0, p.flagRow.Centre().Y-flagHeight/2+2, draw.Text, 2)
	})
	p.pass("change", marker, at, func(c *draw.Canvas) { paintMarker(c, size) })
	p.showFlag(at.X)
}

// changeAt returns the place of the marker. Its size is 0 before the change and after its reconcile.
// Among small dots, the marker keeps to the middle of its column, because it would otherwise jump up and down.
func (p *painter) changeAt() (at point, size float64) {
	n := &p.counts
	switch {
	case n.stage == coming:
		return pt(p.flagRow.X, 0), 0
	case n.stage == seen:
		return pt(p.flagRow.Right(), 0), 0
	case n.stage == queued && p.hasLargeKeys():
		return p.laneAt(n.ahead), dotSize(p.laneGrid)
	case n.stage == queued:
		return pt(p.laneAt(0).X-p.lengthOf(p.laneGrid, n.ahead), p.laneY), p.token + 8
	case n.stage == delayed && p.hasLargeKeys():
		return p.heapAt(n.ahead), dotSize(p.heapGrid)
	case n.stage == delayed:
		return pt(p.heapAt(0).X+p.lengthOf(p.heapGrid, n.ahead), p.returnY), p.token
	}
	return p.seat(n.worker)
}

func (p *painter) showFlag(x float64) {
	const left, right, step = 22, 8, 8
	n, t, row := &p.counts, p.view.Text, p.flagRow
	message := t("loadgraph.flag."+string(n.stage), "n", load.Count(n.ahead), "time", load.Span(t, n.wait))
	form, w := fitting(message, row.W-left-right)
	w = min(math.Ceil((w+left+right)/step)*step, row.W)
	x = max(row.X, min(x-w/2, row.Right()-w))
	p.pass("flag", form, pt(x, row.Centre().Y), func(c *draw.Canvas) {
		fill, ink := draw.Text, draw.Bg
		if n.stage == coming {
			fill, ink = draw.Panel, draw.Text2
		}
		c.Box(0, -flagHeight/2, w, flagHeight, 6, fill, draw.None, 0)
		paintStar(c, pt(12, 0), 6, ink)
		runs := p.runs(form, ink)
		for i := range runs {
			runs[i].Ink = ink
		}
		c.Words(left, 4.5, textSize, draw.Start, ink, runs...)
	})
}

func paintMarker(c *draw.Canvas, size float64) {
	c.Disc(0, 0, size/2+2, draw.Plate, draw.None, 0)
	c.Disc(0, 0, size/2, draw.Text, draw.None, 0)
	paintStar(c, point{}, size*0.38, draw.Bg)
}

func paintStar(c *draw.Canvas, at point, radius float64, ink draw.Ink) {
	const corners = 10
	radii := [2]float64{radius, radius * 0.45}
	pen := draw.From(at.X, at.Y-radius)
	for i := 1; i < corners; i++ {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / corners)
		pen.To(at.X+sin*radii[i%2], at.Y-cos*radii[i%2])
	}
	c.Path(pen.Close(), draw.None, 0).Fill = ink
}
