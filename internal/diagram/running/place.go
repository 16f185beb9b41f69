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
	roomy = metrics{token: diagram.LargeToken, rail: 8, pad: 12, title: 18, label: 15, note: 14}
	tight = metrics{token: diagram.SmallToken, rail: 6, pad: 5, title: 14, label: 13, note: 13}
)

// lineH is the height of a line of small text, px.
const lineH = 17

// cast is what the boxes make room for.
type cast struct {
	workers int
	keyW    keyWidths

	// These describe the objects in a simulated API server.
	pods, owners int
	replicas     int // the most that an owner has

	isLive       bool // the objects are real, and the workers are simulated
	hasSmallHeap bool // no key can enter it
	indexCount   int  // without empty ones
	controllerCast
	tourCast
}

// places says where everything stands.
type places struct {
	arrangement
	metrics
	cast

	server, informer, workqueue rect
	serverSlot, settingsSlot    rect

	// The Reconcile box is a column of cards. A strip below the other boxes makes it an L, unless its height is 0.
	cards, strip rect
	titlesStrip  bool // the box has its title in the strip

	source     point // the start of the main track
	serverArea rect  // for its objects
	titleInset float64

	informerPlaces
	queuePlaces
	controllerPlaces
	tourPlaces
	chainPlaces
}

func arrangementOf(w, h float64) arrangement {
	switch {
	case w < 600:
		return tall
	case w < 940 || h < 380:
		return compact
	}
	return wide
}

// HasSlots reports whether a graph of some size has room for the page's own controls.
func HasSlots(w, h float64) bool { return arrangementOf(w, h) == wide }

// Slots returns that room in the API server's box and in the Reconcile box. Both are empty unless the view is wide.
func (g *Graph) Slots(v View) (server, settings layout.Rect) {
	p := g.painterFor(v)
	return p.serverSlot, p.settingsSlot
}

func place(v View, c cast) *places {
	p := &places{cast: c, arrangement: arrangementOf(v.W, v.H)}
	p.metrics = p.metricsFor(v)
	p.titleInset = p.pad + 2
	p.sets.Spec = p.specFor(v, p.token)
	if p.arrangement == tall {
		p.placeDownwards(v)
	} else {
		p.placeAcross(v)
	}
	if p.hasWrites {
		p.placeWrites()
	}
	switch {
	case p.isChain:
		p.placeChain(v)
	case p.hasRows:
		p.placeRows()
	default:
		p.placeInformer(v)
	}
	if p.part != 0 {
		p.placeTourWords()
	} else if p.arrangement == wide {
		p.placeSlots(v.Live)
	}
	return p
}

// roomyW is the width from which a wide graph has its largest tokens and margins, px.
const roomyW = 1150

func (p *places) metricsFor(v View) metrics {
	if p.arrangement != wide {
		return tight
	}
	m := roomy
	if v.W < roomyW {
		m.token, m.pad = 28, 8
	}
	if v.Live { // a cluster has many objects
		m.token, m.pad = 26, min(m.pad, 10)
	}
	if p.part != 0 && p.part < IndexPart {
		m.token = 36
	}
	return m
}

// stripH returns the height of the Reconcile box below the other boxes, or 0 if it has nothing to show there.
func (p *places) stripH(v View) float64 {
	isWide := p.arrangement == wide
	switch {
	case p.hasWrites: // their label, and their track
		return p.note + p.token + p.pad - 3
	case p.showsResults():
		return p.token + p.pad + 3
	case !isWide, p.part != 0:
		return 0
	case p.hasSlots:
		return 48
	case !v.Live: // the home page's sliders have their labels above them
		return 60
	}
	return 0
}

// Where the keys need the width of the Reconcile box's title, that title is in a strip. These are px.
const bareCardsW, titleStripH = 40, 22

// cardsW returns the width of the Reconcile box beside the workqueue.
func (p *places) cardsW(v View) float64 {
	saysMore := p.hasWrites || p.part != 0 && p.part < IndexPart // a card has more than its worker's name
	switch {
	case p.arrangement == wide && (saysMore || v.W >= roomyW):
		return 100
	case p.arrangement == wide, saysMore:
		return 78
	}
	return 66
}

func (p *places) placeSlots(isLive bool) {
	s, r := p.server, p.strip
	if isLive {
		p.serverSlot = between(s.X+8, p.source.Y+24, s.Right()-8, s.Bottom()-8)
		if p.isChain { // the names of the tracks are above it
			p.serverSlot = between(s.X+8, p.rows[len(p.rows)-1].y+18, s.Right()-8, s.Bottom()-8)
		}
		const settingsW = 620
		p.settingsSlot = between(max(r.X+p.titleInset, r.Right()-settingsW), r.Centre().Y-14, r.Right()-p.titleInset, r.Centre().Y+14)
		return
	}
	const titleW, sliders = 124, 560
	p.serverSlot = between(s.X+13, r.Y+5, s.Right()-13, r.Bottom()-5)
	spare := max(0, r.W-titleW-p.titleInset-sliders) / 2
	p.settingsSlot = between(r.X+titleW+spare, r.Y+5, r.Right()-p.titleInset-spare, r.Bottom()-5)
}
