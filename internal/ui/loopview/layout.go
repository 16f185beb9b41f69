package loopview

import (
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

type point struct{ x, y float64 }

type rect struct{ x, y, w, h float64 }

func (r rect) right() float64  { return r.x + r.w }
func (r rect) bottom() float64 { return r.y + r.h }
func (r rect) centre() point   { return point{r.x + r.w/2, r.y + r.h/2} }

func (r rect) inset(left, top, right, bottom float64) rect {
	return rect{r.x + left, r.y + top, r.w - left - right, r.h - top - bottom}
}

// column and band return slice i of n, side by side or stacked.
func (r rect) column(i, n int, gap float64) rect {
	w := (r.w+gap)/float64(n) - gap
	return rect{r.x + float64(i)*(w+gap), r.y, w, r.h}
}

func (r rect) band(i, n int, gap float64) rect {
	h := (r.h+gap)/float64(n) - gap
	return rect{r.x, r.y + float64(i)*(h+gap), r.w, h}
}

// route is a line through points.
type route []point

func (r route) pen() *draw.Pen {
	p := draw.From(r[0].x, r[0].y)
	for _, to := range r[1:] {
		p.To(to.x, to.y)
	}
	return p
}

// layout holds the outer rectangles. Each part arranges its own contents to suit its rectangle.
type layout struct {
	w, h     float64
	small    bool // an embed or a phone
	vertical bool // events flow down columns instead of along rows
	server   rect
	lanes    []lane // by row
	workArea rect   // of all controllers
	queues   []rect // by controller
}

type lane struct{ objects, informer, handlers rect }

// Size returns the size of the diagram in a layout. It equals that of the workqueue diagram, so a page
// needs the same room for both.
func Size(l scene.Layout) (w, h float64) { return scene.View{Layout: l, Plan: scene.Workqueue}.Size() }

func arrange(f *frame) layout {
	l := layout{vertical: f.view.Layout == scene.Phone}
	l.small = l.vertical || f.view.Layout == scene.Embed
	l.w, l.h = Size(f.view.Layout)
	area := rect{0, 24, l.w, l.h - 48}
	if len(f.rows) > 0 && l.vertical {
		area = l.inColumns(len(f.rows))
	} else if len(f.rows) > 0 {
		area = l.inRows(f.rows)
	}
	l.workArea = area
	for i := range f.controllers {
		if len(f.rows) == 0 && l.h > 300 {
			l.queues = append(l.queues, area.band(i, len(f.controllers), 36))
		} else {
			l.queues = append(l.queues, area.column(i, len(f.controllers), l.size(16, 8)))
		}
	}
	return l
}

// size chooses between a measure for the wide layout and one for the small layouts.
func (l *layout) size(wide, small float64) float64 {
	if l.small {
		return small
	}
	return wide
}

// inRows places the API server on the left and a row per informer beside it. It returns the room that
// is left for the controllers.
func (l *layout) inRows(rows []*row) rect {
	n := len(rows)
	weight := func(r *row) float64 { return min(max(1, float64(len(r.handlers))), l.size(2, 1.9)) }
	total := 0.0
	for _, r := range rows {
		total += weight(r)
	}
	height, gap := l.size(226, 112), l.size(12, 4)
	if total == 1 {
		height = l.size(150, 84)
	} else if n > 2 {
		height, gap = l.size(296, 124), l.size(8, 3)
	}
	l.server = rect{0, 0, l.size(164, 112), l.h}
	x, w := l.size(228, 164), l.size(312, 210)
	handlers := x + w + l.size(28, 16)
	objects := l.server.inset(l.size(10, 5), l.size(32, 20), l.size(10, 5), 6)
	y := 0.0
	for i, r := range rows {
		h := (height - gap*float64(n-1)) * weight(r) / total
		l.lanes = append(l.lanes, lane{objects.band(i, n, 4), rect{x, y, w, h}, rect{handlers, y, l.w - l.size(28, 20) - handlers, h}})
		y += h + gap
	}
	if n == 2 { // keep the second kind close to its watch, unless the first needs the room
		first := l.size(128, 84)
		if a, b := len(rows[0].server.Server.Objects.Items), len(rows[1].server.Server.Objects.Items); a > 2 {
			first = max(first, objects.h*min(float64(a)/float64(a+b), .74))
		}
		l.lanes[0].objects.h, l.lanes[1].objects = first, objects.inset(0, first+4, 0, 0)
	}
	top := height + l.size(40, 24)
	x = l.size(x, l.server.w+12)
	return rect{x, top, l.w - x, l.h - top - l.size(34, 22)}
}

// inColumns places the API server at the top and a column per informer below it.
func (l *layout) inColumns(n int) rect {
	l.server = rect{0, 0, l.w, 86}
	for i := range n {
		c := rect{18, 0, l.w - 18, 0}.column(i, n, 5)
		l.lanes = append(l.lanes, lane{rect{c.x, 19, c.w - 4, 63}, rect{c.x, 112, c.w, 92}, rect{c.x, 218, c.w, 72}})
	}
	return rect{18, 322, l.w - 18, 102}
}
