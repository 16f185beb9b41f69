package diagram

import "github.com/informerscope/informerscope/wasm/draw"

// Cut returns the stretch of a Schedule's moves between two times. A token that is on its way at either time
// starts or stops there.
func Cut(moves []Move, from, to float64) (cut []Move) {
	for _, m := range moves {
		start, end := max(m.StartMs, from), min(m.StartMs+m.DurMs, to)
		if end <= start {
			continue
		}
		if route := routeOf(&m); route != nil && end-start < m.DurMs-rounding {
			const corners = 24
			first, last := progress(&m, start), progress(&m, end)
			var pen draw.Pen
			pen.Move(route.At(first))
			for i := 1.0; i <= corners; i++ {
				pen.To(route.At(first + (last-first)*i/corners))
			}
			m.Shapes = passing(&m, route, start).appendTo(nil)
			m.Path = pen.Segs
		}
		m.StartMs, m.DurMs = start-from, end-start
		cut = append(cut, m)
	}
	return cut
}
