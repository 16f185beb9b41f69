package running

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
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

// placeAcross puts the four boxes side by side.
func (p *places) placeAcross(v View) {
	gap, leastInformer := 6.0, 160.0
	if p.arrangement == wide {
		gap, leastInformer = 18, 320
	}
	serverGap := gap
	if p.arrangement == wide && !p.isLive { // for the word "watch"
		serverGap = 40
	}
	if p.hasRows { // for the track that joins the handlers
		gap = max(gap, 12)
		leastInformer += 40
	}
	if p.isChain { // its rows have the names, too
		leastInformer = max(leastInformer, 286)
	}
	p.cards = between(v.W-1-p.cardsW(v), 1, v.W-1, v.H-1)
	// The keys in the workqueue need their labels more than the API server's objects do.
	shared := p.cards.X - p.pad - gap - leastInformer - serverGap
	p.server = between(1, 1, p.serverW(v, shared-p.leastQueueW(v)), v.H-1)
	needsTitleW := p.isChain && p.arrangement == compact && p.server.Right()+p.leastQueueW(v) > shared
	if needsTitleW {
		p.cards = between(v.W-1-bareCardsW, 1, v.W-1, v.H-1)
	}
	left, right, bottom := p.server.Right()+serverGap, p.cards.X-p.pad, v.H-1
	if h := p.stripH(v); h > 0 {
		p.strip = between(left, bottom-h, v.W-1, bottom)
		bottom = p.strip.Y - min(8, p.pad)
	}
	both := right - left - gap
	queueW := p.fitKeys(v, p.usualQueueW(both), both-leastInformer)
	p.informer = between(left, 1, right-queueW-gap, bottom)
	p.workqueue = between(right-queueW, 1, right, bottom)
	if needsTitleW {
		p.strip, p.titlesStrip = between(p.workqueue.X, bottom-titleStripH, v.W-1, bottom), true
		p.workqueue.H -= titleStripH + p.pad
	}
	p.placeQueue(v)

	p.source = pt(math.Round(p.server.Centre().X), p.sets.Gate().Y)
	p.serverArea = between(4, p.source.Y+14, p.server.Right()-3, v.H-6)
	if p.arrangement == wide {
		p.serverArea = between(8, p.source.Y+28, p.server.Right()-7, bottom)
	}
	// Without its sliders, as in a picture, the home page's strip would be empty.
	if p.strip.H > 0 && p.part == 0 && !v.Live {
		p.titlesStrip = true
		p.cards = between(p.cards.X, p.sets.Processing.Y, p.cards.Right(), p.cards.Bottom())
	}
}

// serverW returns the x of the API server's right side. Names move it up to a limit.
func (p *places) serverW(v View, limit float64) float64 {
	usual, widest, listH := 84.0, 156.0, v.H-80
	if p.arrangement == wide {
		usual, widest, listH = 146, 0.21*v.W, v.H-180
	}
	widest = max(usual, min(widest, limit))
	keyW := p.keyW.oneLine
	switch {
	case p.arrangement == wide && p.hasSlots:
		return 178
	case p.arrangement == wide && p.isLive:
		return 108
	case p.arrangement == wide && p.hasWrites: // an object waits there for its answer
		return min(max(usual, keyW+16), widest, 0.16*v.W)
	case p.pods == 0:
		return usual - 6
	}
	// A list of whole names comes first. If that is too large, the Pods are dots beside their owners' names.
	columns := math.Ceil(float64(p.pods) / max(1, math.Floor(listH/(diagram.SmallToken+2))))
	if listW := columns*(keyW+cellGap) + 2*p.pad + 6; listW <= widest {
		return max(usual, listW)
	}
	return math.Round(min(widest, keyW+float64(p.replicas)*diagram.SmallToken+2*p.pad+6))
}

// usualQueueW returns the workqueue's part of the width that it shares with the informer, if its keys are short.
func (p *places) usualQueueW(both float64) float64 {
	const widestBesideCluster = 380
	switch {
	case p.part != 0:
		return both - p.tourInformerW(both)
	case p.isLive:
		return min(widestBesideCluster, both*0.34)
	case p.hasWrites:
		return both * 0.46
	}
	return both * 0.52
}

// placeDownwards puts the boxes below each other. Only the cards are beside the workqueue.
func (p *places) placeDownwards(v View) {
	const gap, trackGap = 6, 14
	left, bottom := 1.0, v.H-1
	if p.hasWrites {
		left = gutter
	}
	room := v.W - 1 - left - p.pad
	cardsW, stripH := p.cardsW(v), p.stripH(v)
	if p.fitKeys(v, room-cardsW, room-cardsW); p.queueW(p.sets.Spec) > room-cardsW { // the keys need the width of the title
		cardsW, stripH, p.titlesStrip = bareCardsW, max(stripH, titleStripH), true
		p.sets.Spec = p.specFor(v, p.token)
		p.fitKeys(v, room-cardsW, room-cardsW)
	}
	if stripH > 0 {
		p.strip = between(left, bottom-stripH, v.W-1, bottom)
		bottom = p.strip.Y - p.pad
	}
	p.server = between(1, 1, v.W-1, p.tallServerH(v))
	p.serverArea = between(6, 26, v.W-6, p.server.Bottom()-6)
	top := p.server.Bottom() + gap
	informerH := p.tallInformerH(v, bottom-top-trackGap, left+room-cardsW)
	p.informer = between(left, top, v.W-1, top+informerH)
	p.workqueue = between(left, p.informer.Bottom()+trackGap, left+room-cardsW, bottom)
	p.cards = between(v.W-1-cardsW, p.workqueue.Y, v.W-1, v.H-1)
	if !p.has(QueuePart) { // the informer's box includes the lane
		p.informer.W = p.workqueue.W
		p.cards = between(p.cards.X, top, v.W-1, v.H-1)
	}
	p.placeQueue(v)
	p.titleInset = p.sets.Junction().X - left + 14
	p.source = pt(p.sets.Junction().X+2, p.server.Centre().Y)
	if p.pods > 0 {
		p.source.Y = p.server.Bottom() - 2.5
	}
}

func (p *places) tallServerH(v View) float64 {
	const bare, frame, mostLines, rosterLineH, mostRosterLines = 30, 33, 2, 18, 6
	if p.pods == 0 {
		return bare
	}
	linesOf := func(n int, w float64) float64 { return math.Ceil(float64(n) / max(1, math.Floor((v.W-12)/w))) }
	if lines := linesOf(p.pods, p.keyW.oneLine+cellGap); lines <= mostLines {
		return frame + lines*(p.token+4)
	}
	lines := linesOf(p.owners, p.keyW.oneLine+float64(p.replicas)*smallestRosterPitch)
	return frame + min(lines, mostRosterLines)*rosterLineH
}

// tallInformerH returns the informer's part of the height that it shares with a workqueue of some width.
func (p *places) tallInformerH(v View, both, queueW float64) float64 {
	if p.part != 0 {
		return p.tourInformerH()
	}
	const mostRows, least, usual = 4, 164, 200
	size := workqueue.Size{LaneRows: 1, Rows: min(p.workers, mostRows), HeapH: p.leastHeapH(queueW - p.sets.Entry() - 2*p.pad)}
	spare := both - p.sets.Height(size) - p.queueInsets().Top - p.queueInsets().Bottom
	if v.Live { // a cluster has more objects than keys in its queue
		return max(usual, spare-max(0, spare-300)*0.4)
	}
	return max(least, min(spare, usual))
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
