package loop

import (
	"slices"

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

// layout holds the outer rectangles, in the places that "Start here" gives them: the API server on the
// left (on a phone, at the top), informers and the queue beside it, and Reconcile below those two.
// A part that is not drawn has the zero rectangle.
type layout struct {
	w, h     float64
	small    bool // an embed or a phone
	vertical bool // a phone

	server, outside  rect // outside holds the kinds that stand for other systems
	manager          rect // all of the following
	informers        rect
	channel          rect
	queue, reconcile rect
	lanes            []lane // by row
}

type lane struct{ objects, informer, handlers rect }

// Size returns the default size of the diagram in a layout. It equals that of the workqueue diagram, so
// a page needs the same room for both.
func Size(l scene.Layout) (w, h float64) { return scene.View{Layout: l, Plan: scene.Workqueue}.Size() }

// size chooses between a measure for the wide layout and one for the small layouts.
func (l *layout) size(wide, small float64) float64 {
	if l.small {
		return small
	}
	return wide
}

// fourBoxes places the API server, the informers, the queue and Reconcile. It leaves room for handler
// boxes between the informers and the queue if handlers is true.
func fourBoxes(v View, w, h float64, handlers bool) layout {
	l := layout{w: w, h: h, vertical: v.Layout == scene.Phone, small: v.Layout == scene.Phone || v.Layout == scene.Embed}
	serverShare, watchShare, queueShare := .28, .115, .29
	if handlers {
		serverShare, watchShare, queueShare = .225, .1, .26
	}
	serverShare, watchShare = v.Controls.widen(serverShare, watchShare, w)
	l.server = rect{0, 0, w * serverShare, h}
	if v.Controls.hasSlots() { // the manager's buttons are below it
		h -= slotRow
	}
	l.manager = rect{0, 0, w, h}.inset(w*(serverShare+watchShare), 0, 0, 0)
	low, gap := l.size(max(h*.3, 112), 84), l.size(max(h*.17-26, 30), 24)
	if l.vertical {
		l.server, l.manager, low = rect{0, 0, w, 116}, rect{0, 146, w - 24, h - 146}, 96
	}
	l.reconcile = l.manager.inset(0, l.manager.h-low, 0, 0)
	top := l.manager.inset(0, 0, 0, low+gap)
	l.queue = top.inset(top.w*(1-queueShare), 0, 0, 0)
	between := l.size(60, 44)
	if handlers {
		between = top.w * .345
	}
	l.informers = top.inset(0, 0, l.queue.w+between, 0)
	return l
}

func arrange(f *frame) layout {
	w, h := Size(f.view.Layout)
	if f.view.W > 0 && f.view.H > 0 {
		w, h = f.view.W, f.view.H
	}
	l := fourBoxes(f.view, w, h, slices.ContainsFunc(f.rows, f.boxesHandlers))
	l.lanes = make([]lane, len(f.rows))
	if len(f.controllers) == 0 {
		l.informers = l.manager
	}
	if slices.ContainsFunc(f.controllers, func(c controller) bool { return f.components[c.id].hasChannel }) {
		l.channel = l.informers
		l.channel.h = l.size(40, 26)
		l.informers = l.informers.inset(0, l.channel.h+l.size(12, 6), 0, 0)
		if l.vertical { // the watch passes on the left
			l.channel = l.channel.inset(36, 0, 0, 0)
		}
	}
	l.placeInformers(f)
	l.placeKinds(f)
	return l
}

// shares divides an area in proportion to the weights. A weight of 0 gets the zero rectangle.
func shares(area rect, weights []float64, gap float64, sideBySide bool) []rect {
	total, room := 0.0, area.h+gap
	if sideBySide {
		room = area.w + gap
	}
	for _, weight := range weights {
		if total += weight; weight > 0 {
			room -= gap
		}
	}
	all := make([]rect, len(weights))
	for i, weight := range weights {
		switch length := room * weight / total; {
		case weight == 0:
		case sideBySide:
			all[i], area.x = rect{area.x, area.y, length, area.h}, area.x+length+gap
		default:
			all[i], area.y = rect{area.x, area.y, area.w, length}, area.y+length+gap
		}
	}
	return all
}

// placeInformers stacks the informers that exist. If there are none, the queue gets their room.
func (l *layout) placeInformers(f *frame) {
	weights, n := make([]float64, len(f.rows)), 0
	for i, r := range f.rows {
		if r.informer != 0 {
			weights[i], n = min(max(1, float64(len(r.handlers))), 2), n+1
		}
	}
	gap := l.size(10, 5)
	if n == 0 && l.channel.h == 0 {
		l.queue = l.queue.inset(l.manager.x-l.queue.x, 0, 0, 0)
	} else if n > 1 && l.vertical { // the lower watches pass on the left, and have their labels in the gaps
		l.informers, gap = l.informers.inset(10, 0, 0, 0), 36/float64(n)
	}
	for i, at := range shares(l.informers, weights, gap, false) {
		l.lanes[i].informer = at
		l.lanes[i].handlers = rect{at.right(), at.y, l.queue.x - at.right(), at.h}
	}
}

// placeKinds divides the API server among its kinds, by how much they hold. A kind without objects
// appears only if it is watched or is the subject.
func (l *layout) placeKinds(f *frame) {
	inside, outside := make([]float64, len(f.rows)), make([]float64, len(f.rows))
	for i, r := range f.rows {
		weight, n := 0.0, len(r.server.Server.Objects.Items)+len(f.removed(r))
		subject := slices.ContainsFunc(f.parts, func(s part) bool { return s.what == objectPart && s.kind == r.kind })
		switch {
		case n > 0:
			weight = .6 + .4*float64(min(n, 4))
		case r.informer != 0 || subject || r.external:
			weight = .6
		}
		if weight > 0 && f.view.Controls.hasSlots() {
			weight += slotsWeight
		}
		if r.external {
			outside[i] = weight
		} else {
			inside[i] = weight
		}
	}
	if slices.ContainsFunc(f.rows, func(r *row) bool { return r.external }) {
		both := shares(l.server, []float64{1.15, 1}, l.size(14, 8), l.vertical)
		l.server, l.outside = both[0], both[1]
	}
	pad := l.size(12, 7)
	for box, weights := range map[*rect][]float64{&l.server: inside, &l.outside: outside} {
		for i, at := range shares(box.inset(pad, l.size(40, 25), pad, pad), weights, pad, l.vertical) {
			if weights[i] > 0 {
				l.lanes[i].objects = at
			}
		}
	}
}

// home returns the box that holds a row's objects.
func (l *layout) home(r *row) rect {
	if r.external {
		return l.outside
	}
	return l.server
}

// toSource returns the route from Reconcile, at height y, to the API server or the outside box.
// Routes with different offsets do not overlap.
func (l *layout) toSource(box rect, y, offset float64) route {
	if l.vertical {
		x, turn := l.w-7-offset, box.bottom()+10+offset/2
		end := min(max(x, box.x), box.right()-7-offset)
		return route{{l.reconcile.right(), y}, {x, y}, {x, turn}, {end, turn}, {end, box.bottom() + 2}}
	}
	x, end := box.right()+12+offset/2, min(max(y, box.y+14+offset), box.bottom()-14-offset)
	return route{{l.reconcile.x, y}, {x, y}, {x, end}, {box.right() + 2, end}}
}
