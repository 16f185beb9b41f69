package loop

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

type (
	point = layout.Point
	rect  = layout.Rect
)

func pt(x, y float64) point { return point{X: x, Y: y} }

// between returns the rectangle with those sides.
func between(left, top, right, bottom float64) rect {
	return rect{X: left, Y: top, W: right - left, H: bottom - top}
}

// band returns slice i of n, from top to bottom.
func band(r rect, i, n int) rect {
	r.H /= float64(n)
	r.Y += float64(i) * r.H
	return r
}

// metrics are the sizes that all parts share, px.
type metrics struct {
	token, gutter     float64 // a gutter is as wide as a passing token needs
	size, lineH       float64 // of a label
	titleSize, titleH float64
	pad               float64
	air               float64 // extra height around a track
	drop              float64 // from a track to the objects beside it; at 0, they lie on the track
}

var (
	largeMetrics  = metrics{token: diagram.LargeToken, gutter: 36, size: 16, lineH: 20, titleSize: 19, titleH: 36, pad: 10, air: 8, drop: 38}
	tallMetrics   = metrics{token: diagram.LargeToken, gutter: 34, size: 15, lineH: 19, titleSize: 18, titleH: 36, pad: 8, air: 8, drop: 36}
	mediumMetrics = metrics{token: diagram.LargeToken, gutter: 34, size: 14, lineH: 17, titleSize: 17, titleH: 26, pad: 8, air: 4, drop: 36}
	smallMetrics  = metrics{token: diagram.SmallToken, gutter: 26, size: minText, lineH: 15, titleSize: 14, titleH: 22, pad: 5, air: 4}
	tightMetrics  = metrics{token: diagram.SmallToken, gutter: 26, size: minText, lineH: 15, titleSize: 14, titleH: 21, pad: 5}
)

// hasRoomForBadges reports whether a count on a token stays clear of the title above it.
func (m *metrics) hasRoomForBadges() bool { return m.air > 0 }

// places says where the parts and the tracks are. The loop runs clockwise: up through the API server, right
// through an informer, down through the queue, and left through Reconcile. On a phone, the API server is at the
// top, and the queue is beside or above Reconcile. A part that is not drawn has the zero rectangle.
type places struct {
	metrics
	demand
	w, h float64
	arrangement

	server, outside rect // outside holds the kinds that stand for other systems
	manager         rect // all of the following
	informers       rect
	channelBox      rect
	queue           rect
	reconcile       rect               // its part with the reads and writes
	arm             rect               // its part with the workers, at the right of the queue
	lanes           [MaxInformers]lane // by row
	queueParts      [MaxControllers]queuePlaces

	// The vertical tracks. Except on a phone, writes and watches share one.
	writeX, watchX, readX, addX, returnX float64

	workerY float64 // of the track through Reconcile
}

// arrangement says how the layout has given way to the names.
type arrangement struct {
	isSqueezed bool // the small print gets no width of its own
	isBare     bool // the sets of the workqueues have no headings, and titles share their lines
	vertical   bool // the API server is above the informers
	isTower    bool // and Reconcile is below the queue
}

type lane struct{ objects, informer rect }

// railY returns where the track crosses a box, below its title.
func (m *metrics) railY(box rect) float64 { return math.Round(box.Y + m.titleH + m.air + m.token/2) }

// Size returns the default size of the diagram in a layout. It equals that of the workqueue diagram, so
// a page needs the same room for both.
func Size(l scene.Layout) (w, h float64) {
	return scene.View{Layout: l, Plan: pipeline.Workqueue}.Size()
}

func (v *View) size() (w, h float64) {
	if v.W > 0 && v.H > 0 {
		return v.W, v.H
	}
	return Size(v.Layout)
}

// maxInformers returns how many informers the view has height for.
func (v *View) maxInformers() int {
	const row, others, othersOnPhone = 52, 95, 260 // px
	_, h := v.size()
	if v.Layout == scene.Phone {
		h -= othersOnPhone - others
	}
	return max(2, min(int(h-others)/row, MaxInformers))
}

// arrange returns the layout of a view.
func arrange(v View, d *demand) *places {
	t := largestTree(v, d)
	if v.Crop > 0 && v.Crop != t.h {
		t = t.atHeight(v.Crop)
	}
	t.assign()
	return t.places
}

// atHeight returns a tree with the same metrics in another height. In a smaller one, each part asks for all that
// it can use, because no height is spare.
func (t *tree) atHeight(h float64) *tree {
	at := *t.places
	at.h = h
	other := &tree{places: &at, controls: t.controls, least: t.least, isCropped: h < t.h}
	other.build()
	return other
}

// contentH returns the height that the parts need. It exceeds the view's only if they do not fit at all.
func (t *tree) contentH() float64 {
	const unlimited = 1e4
	at := *t.places
	at.h = unlimited
	full := &tree{places: &at, controls: t.controls, least: t.least, isCropped: true}
	full.build()
	full.root.Shrink()
	return min(full.root.Rect.H, t.root.Rect.H)
}

// largestTree returns the parts with the largest tokens and labels that suit the room. If the names need more width,
// it drops small print, and then stacks the boxes.
func largestTree(v View, d *demand) (t *tree) {
	try := func(m metrics, a arrangement) {
		if d.twoLines {
			m.token = max(m.token, diagram.TwoLineToken(minText))
			m.gutter = max(m.gutter, m.token+2)
		}
		t = &tree{places: &places{metrics: m, demand: *d, arrangement: a}, controls: &v.Controls}
		if a.vertical && v.Layout != scene.Phone { // it grows taller anyway, so its objects keep some fields
			t.least = layout.TwoLines
		}
		t.w, t.h = v.size()
		t.build()
	}
	isPhone := v.Layout == scene.Phone
	if d.forIntro {
		try(introMetrics, arrangement{vertical: isPhone})
		return t
	}
	w, h := v.size()
	// The playground's slots exist only in the wide arrangement, which then grows wider.
	mayStack := !v.Controls.hasSlots()
	for _, m := range [...]metrics{largeMetrics, tallMetrics, mediumMetrics, smallMetrics, tightMetrics} {
		if try(m, arrangement{vertical: isPhone}); t.w <= w && t.suits() {
			return t
		}
	}
	if t.w > w {
		try(tightMetrics, arrangement{isSqueezed: true, vertical: isPhone})
	}
	if lacksHeight := t.root.Rect.H > h || t.fieldless() > 0; t.w <= w && lacksHeight {
		const mostOverflow = 1.1 // of the height; a stage scales that down to labels of 12 px
		headed, bare := t, t.arrangement
		bare.isBare = true
		try(tightMetrics, bare)
		// The headings go only if that makes the diagram nearly fit, or gives the objects a line for their fields.
		helps := headed.root.Rect.H > h || t.fieldless() < headed.fieldless()
		if t.w > w || t.root.Rect.H > mostOverflow*h || !helps {
			t = headed
		}
	}
	if t.w <= w || !mayStack {
		return t
	}
	wide := t
	if !isPhone {
		try(smallMetrics, arrangement{vertical: true})
	}
	if t.w > w {
		try(smallMetrics, arrangement{vertical: true, isTower: true})
	}
	// A stage scales down what does not fit, and a little more width can cost less than much more height.
	if v.Layout == scene.Wide && max(wide.w/w, wide.root.Rect.H/h) < max(t.w/w, t.root.Rect.H/h) {
		return wide
	}
	return t
}

// fieldless returns how many lists of objects have no line for their fields.
func (t *tree) fieldless() (count int) {
	for _, n := range slices.Concat(t.objects[:], t.caches[:]) {
		if n != nil && n.Level == layout.Count {
			count++
		}
	}
	return count
}

// cacheLevel returns the detail of the cache that has the least.
func (t *tree) cacheLevel() layout.Level {
	level := layout.Cards
	for _, n := range t.caches {
		if n != nil {
			level = min(level, n.Level)
		}
	}
	return level
}

// suits reports whether the parts have enough room at the tree's metrics. The largest must show everything.
func (t *tree) suits() bool {
	const leastW, leastH = 760, 330
	widths := t.root.Widths()
	hasRoom := t.w >= max(leastW, widths.Floor) && t.h >= max(leastH, t.root.Rect.H)
	isWhole, level := t.w >= widths.Whole, t.cacheLevel()
	switch t.titleSize {
	case largeMetrics.titleSize:
		return hasRoom && isWhole && level == layout.Cards
	case tallMetrics.titleSize:
		return hasRoom && level == layout.Cards
	case smallMetrics.titleSize:
		return t.h >= t.root.Rect.H && level == layout.Cards
	}
	return hasRoom && level >= layout.TwoLines
}

// assign copies the rectangles from the tree, and puts the tracks in their gutters.
func (t *tree) assign() {
	const outsideFrame = 5 // px; a token on a phone's outer track can use the margin
	half := t.gutter / 2
	t.h = t.root.Rect.H
	t.server = t.serverNode.Rect
	t.queue = t.queueNode.Inner()
	t.reconcile = t.reconcileNode.Inner()
	first, last := t.grid[0][0].Inner(), t.grid[len(t.grid)-1][1].Inner()
	t.informers = first.Union(last)
	t.manager = t.informers.Union(t.queueNode.Rect).Union(t.reconcile)
	if t.channel {
		t.channelBox = between(first.X, last.Y, first.Right()-t.gutter, last.Bottom())
	}
	for i := range t.lanes {
		if n := t.objects[i]; n != nil {
			t.lanes[i].objects = n.Rect
		}
		if n := t.caches[i]; n != nil {
			t.lanes[i].informer = between(first.X, n.Rect.Y, last.Right(), n.Rect.Bottom())
		}
	}
	if t.outsideNode != nil {
		t.outside = t.outsideNode.Inner()
	}
	t.readX = first.Right() - half
	t.writeX = t.server.Right() - half - t.air/2
	t.watchX = t.writeX
	t.workerY = t.reconcile.Bottom() - t.trackInset()
	if t.vertical {
		t.writeX = outsideFrame + 4
		t.watchX = t.writeX + diagram.SmallToken - 2
	}
	t.placeQueues()
	if t.forIntro {
		t.placeIntro()
	}
}
