package running

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

type (
	point = layout.Point
	rect  = layout.Rect
)

func pt(x, y float64) point { return point{X: x, Y: y} }

// between returns the rectangle with four sides, on whole pixels.
func between(left, top, right, bottom float64) rect {
	left = math.Round(left)
	top = math.Round(top)
	return rect{X: left, Y: top, W: max(0, math.Round(right)-left), H: max(0, math.Round(bottom)-top)}
}

func around(centre point, w, h float64) rect {
	return between(centre.X-w/2, centre.Y-h/2, centre.X+w/2, centre.Y+h/2)
}

// View is the size and the wording of a frame.
type View struct {
	W, H   float64
	Lang   string
	Text   func(key string, args ...string) string
	Source string // below the API server's title, such as "12 Pods"
	// Live is true for a real API server. The workers are then marked as simulated, and titles open their zones.
	Live     bool
	Cut      bool   // the cluster is unreachable, although the watch is open
	Followed string // a key that is ringed, while the others are pale
	Marked   string // a key that is ringed, because a sentence is about it
	// Selected is the key of the only top owner of a chain that is shown, or Unowned. If it is "", all have a row.
	Selected string
	// Now is the cluster's time at the moment that is drawn. If it is zero, no object is stuck or has an age.
	Now time.Time
	// Troubles says in a few words why each informer of a chain gets no events.
	Troubles [MaxChain]string

	// These are for a recording.
	Notice   string // says that events are missing, for example
	HasSlots bool   // it is shown in the Live view
	IsClip   bool   // nothing can be clicked
}

// arrangement is one way to place the four boxes.
type arrangement int

const (
	wide arrangement = iota
	compact
	tall
)

// metrics are the sizes of an arrangement, px.
type metrics struct {
	token, rail, pad   float64
	title, label, note float64 // of text
}

var (
	roomy = metrics{token: 30, rail: 9, pad: 12, title: 18, label: 15, note: 14}
	tight = metrics{token: diagram.SmallToken, rail: 6, pad: 5, title: 14, label: 13, note: 13}
)

// lineH is the height of a line of small text, px.
const lineH = 17

// cast is what the boxes make room for.
type cast struct {
	columns int     // workers
	pods    int     // in the API server's box
	nameW   float64 // the width of the widest token, px
	controllerCast
	tourCast
	liveCast
}

// places says where everything stands.
type places struct {
	arrangement
	metrics
	cast

	server, informer, workqueue, reconcile rect
	serverSlot, settingsSlot               rect

	source     point // the start of the main track
	serverArea rect  // for its objects
	titleInset float64
	transitW   float64 // of the widest token on the main track

	informerPlaces
	queuePlaces
	controllerPlaces
	tourPlaces
	chainPlaces
}

// Slots returns the room for the page's own controls in the API server's box and in the Reconcile box.
// Both are empty unless the view is wide.
func Slots(v View) (server, settings layout.Rect) {
	p := place(v, cast{controllerCast: controllerCast{hasSlots: v.Live}})
	return p.serverSlot, p.settingsSlot
}

func place(v View, c cast) *places {
	p := &places{cast: c}
	switch {
	case v.W < 600:
		p.placeTall(v)
	case v.W < 940 || v.H < 380:
		p.placeCompact(v)
	default:
		p.placeWide(v)
	}
	if p.part != 0 {
		p.placeTour(v)
		p.placeTourInformer()
		p.placeQueue()
		p.placeTourWords()
		return p
	}
	if p.hasWrites {
		p.placeController(v)
	} else if p.isLive {
		p.placeLive(v)
	}
	if p.isChain {
		p.placeChain(v)
	} else {
		p.placeInformer(v.Live)
	}
	p.placeQueue()
	if p.arrangement == wide {
		p.placeSlots(v.Live)
	}
	return p
}

// placeRow puts the informer and the workqueue beside the API server. share is the informer's part of their width.
func (p *places) placeRow(v View, serverW, gap, share, bottom float64) {
	p.server = between(1, 1, serverW, v.H-1)
	split := serverW + gap + (v.W-serverW-2*gap)*share
	p.informer = between(serverW+gap, 1, split, bottom)
	p.workqueue = between(split+gap*0.8, 1, v.W-1, bottom)
	p.titleInset = p.pad + 2
}

func (p *places) placeWide(v View) {
	const reconcileH, gap, trackY = 74, 40, 84
	p.arrangement = wide
	p.metrics = roomy
	serverW, share := 146.0, 0.465
	if p.hasSlots {
		serverW, share = 220, 0.51
	}
	if v.W < 1150 {
		p.token = 26
		p.pad = 8
		share = 0.49
	}
	p.placeRow(v, serverW, gap, share, v.H-reconcileH-12)
	p.reconcile = between(p.informer.X, v.H-reconcileH, v.W-1, v.H-1)
	p.source = pt(73, trackY)
	p.transitW = 108
	p.serverArea = between(8, trackY+36, serverW-7, p.informer.Bottom())
}

func (p *places) placeSlots(isLive bool) {
	s, r := p.server, p.reconcile
	right := p.workersFrom - p.pad
	if isLive {
		p.serverSlot = between(s.X+8, p.source.Y+24, s.Right()-8, s.Bottom()-8)
		if p.isChain { // the names of the tracks are above it
			p.serverSlot = between(s.X+8, p.rows[len(p.rows)-1].y+18, s.Right()-8, s.Bottom()-8)
		}
		p.settingsSlot = between(r.X+p.titleInset, r.Bottom()-36, right, r.Bottom()-8)
		if p.hasLowReconcile() {
			p.settingsSlot = between(max(right-settingsW, r.X+reconcileTitleW), r.Centre().Y-14, right, r.Centre().Y+14)
		}
		return
	}
	const titleW, sliders = 112, 520
	p.serverSlot = between(s.X+13, r.Y+13, s.Right()-13, r.Bottom()-11)
	spare := max(0, right-r.X-titleW-sliders) / 2
	p.settingsSlot = between(r.X+titleW+spare, r.Y+13, right-spare, r.Bottom()-11)
}

func (p *places) placeCompact(v View) {
	const trackY, podsInColumn = 59, 6
	serverW := 84.0
	if p.pods > podsInColumn || p.pods > 0 && p.nameW > serverW {
		serverW = 124
	}
	p.arrangement = compact
	p.metrics = tight
	reconcileH := min(44, v.H/7)
	p.placeRow(v, serverW, 10, 0.47, v.H-reconcileH-6)
	p.informer.H = p.server.H
	p.reconcile = between(p.workqueue.X, v.H-reconcileH, v.W-1, v.H-1)
	p.source = pt(serverW/2, trackY)
	p.transitW = 76
	p.serverArea = between(4, trackY+22, serverW-3, v.H-6)
}

func (p *places) placeTall(v View) {
	const trackX, gap, reconcileH = 32, 7, 36
	p.arrangement = tall
	p.metrics = tight
	p.titleInset = 2*trackX + 1
	p.transitW = 2*trackX - 4
	serverH, queueH := 80.0, 214+max(0, v.H-560)*0.4
	if float64(p.pods)*(p.nameW+cellGap) > v.W-12 {
		serverH += p.token // for a second row
	}
	p.source = pt(trackX, serverH-9)
	if v.Live {
		serverH = 30
		p.source.Y = serverH / 2
	}
	p.server = between(1, 1, v.W-1, serverH)
	p.reconcile = between(1, v.H-reconcileH, v.W-1, v.H-1)
	p.workqueue = between(1, p.reconcile.Y-gap-queueH, v.W-1, p.reconcile.Y-gap)
	p.informer = between(1, serverH+gap, v.W-1, p.workqueue.Y-gap)
	p.serverArea = between(6, 26, v.W-6, serverH-24)
}
