package closeup

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// timeSpan returns the stretch of time that holds the step and all its ready times, ns.
func (s Step) timeSpan() (from, to int64) {
	to = s.Now
	for _, w := range slices.Concat(s.Prev.Heap, s.State.Heap) {
		to = max(to, w.Due)
	}
	return s.Began, to
}

// paintClock draws the time, and an axis on which it moves towards the ready times.
func (h *delayHeap) paintClock(s *sheet, r layout.Rect, entries []state.Wait) {
	const radius, mostZoom, dot = 15, 8, 14
	from, to := s.step.timeSpan()
	if to-from > (h.to-h.from)/mostZoom { // the steps share a scale, unless it crowds their keys
		from, to = min(from, h.from), max(to, h.to)
	}
	share := func(ns int64) float64 { return max(0, min(1, float64(ns-from)/float64(max(1, to-from)))) }
	face := point(r.X+radius+2, r.Y+26)
	sin, cos := math.Sincos(2 * math.Pi * share(s.now))
	s.Disc(face.X, face.Y, radius, draw.Plate, draw.Text, 2).Part = clockMark
	s.Path(draw.From(face.X+7, face.Y).To(face.X, face.Y).To(face.X+11*sin, face.Y-11*cos), draw.Text, 2).RoundCap = true
	s.note(point(face.X+radius+6, face.Y-8), draw.Start, s.Msg("stage.now"))
	s.label(point(face.X+radius+6, face.Y+8), draw.Start, draw.Bold(instant(s.now)))

	left, right, y := r.X+112, r.Right()-24, r.Y+21
	x := func(ns int64) float64 { return left + share(ns)*(right-left) }
	now := x(s.now)
	s.Line(left, y, right+16, y, draw.Soft, 2)
	s.Line(left-6, y, now, y, draw.Text, 4)
	s.Line(now, y-14, now, y+10, draw.Text, 2)
	s.Path(draw.From(now-5, y-17).H(now+5).To(now, y-10).Close(), draw.None, 0).Fill = draw.Text
	entries = slices.Clone(entries)
	listsort.Stable(entries, func(a, b state.Wait) int { return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Order, b.Order)) })
	var tickEnd, tokenEnd, labelEnd float64 // what would overlap is left out
	for _, w := range entries {
		at, due := x(w.Due), instant(w.Due)
		if at >= tickEnd {
			s.rails.Line(at, y-8, at, y+14, s.step.Key(w.Key).Ink, 2)
			tickEnd = at + 3
		}
		if at < tokenEnd {
			continue
		}
		if len(entries) <= largeTree {
			s.step.Key(w.Key).Paint(&s.Canvas, point(at, y), dot)
		}
		tokenEnd = at + dot
		half := s.width(draw.Regular(due)) / 2
		centre := min(at, r.Right()-half) // a long time at the axis's end would leave the picture
		if centre-half >= max(labelEnd, left-24) {
			s.note(point(centre, y+21), draw.Middle, due)
			labelEnd = centre + half + 2
		}
	}
}
