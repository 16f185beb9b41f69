package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// rulerGauge shows resource versions in order, evenly spaced. A version of 0 is left out.
type rulerGauge struct {
	Writes    []int64 // the latest of them get a tick
	Latest    int64
	Reflector int64 // it has a pointer
	Compacted int64 // no watch can start from an earlier version, so those are hatched
}

// The IDs of a ruler's shapes.
const (
	PointerID   = "ruler:reflector"
	CompactedID = "ruler:compacted"
)

// named returns the versions that always have a tick, in the order in which they get labels.
func (u rulerGauge) named() []int64 {
	return slices.DeleteFunc([]int64{u.Reflector, u.Latest, u.Compacted}, func(rv int64) bool { return rv == 0 })
}

func (u rulerGauge) ticks() []int64 {
	const most = 6
	named := u.named()
	ticks := slices.Concat(u.Writes[max(0, len(u.Writes)-most):], named)
	listsort.Stable(ticks, cmp.Compare)
	ticks = slices.Compact(ticks)
	for len(ticks) > most {
		oldest := slices.IndexFunc(ticks, func(rv int64) bool { return !slices.Contains(named, rv) })
		ticks = slices.Delete(ticks, oldest, oldest+1)
	}
	return ticks
}

// Set places the ruler in its own line.
func (u rulerGauge) Set(f *flow.Flow) {
	const height = 50
	f.Figure(height, func(c *draw.Canvas, r layout.Rect) {
		ticks := u.ticks()
		pitch := r.W / float64(max(len(ticks), 1))
		x := func(rv int64) float64 { return r.X + (float64(slices.Index(ticks, rv))+0.5)*pitch }
		y := r.Bottom() - 18
		if u.Compacted > 0 {
			edge := x(u.Compacted) - min(pitch/4, 6)
			hatch := c.Box(r.X, y-9, edge-r.X, 9, 0, draw.None, draw.None, 0)
			hatch.ID = CompactedID
			hatch.Hatch, hatch.HatchPitch, hatch.HatchWidth, hatch.HatchAlpha = draw.Err, 5, 1.5, 0.7
		}
		c.Line(r.X, y, r.Right(), y, draw.Neutral, 2)
		for _, rv := range ticks {
			c.Line(x(rv), y-6, x(rv), y+3, draw.Neutral, 2)
		}
		numbers := newAxisLabels(c, r, y+16, f.Style.Size)
		for _, rv := range slices.Concat(u.named(), ticks) {
			numbers.Put(x(rv), draw.Run{Text: draw.Int(rv), Bold: rv == u.Reflector})
		}
		if u.Reflector == 0 {
			return
		}
		at := x(u.Reflector)
		newAxisLabels(c, r, y-18, f.Style.Size).Put(at, draw.Regular("Reflector"))
		pointer := c.Path(draw.From(at-5, y-14).H(at+5).To(at, y-6).To(at-5, y-14), draw.None, 0)
		pointer.ID = PointerID
		pointer.Fill = draw.Text
	})
}
