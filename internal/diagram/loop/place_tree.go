package loop

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// tree holds the parts in the rows and columns of package layout.
type tree struct {
	*places
	controls  *Controls
	isCropped bool

	root                     *layout.Node
	serverNode, outsideNode  *layout.Node
	queueNode, reconcileNode *layout.Node
	objects, caches          [MaxInformers]*layout.Node // by row, or nil
	grid                     [][]*layout.Node           // the cache and the handlers of each informer, and then the channel
}

// ownerRoom is the room for the lines from children to their owners, px.
const ownerRoom = 8

// footerH is the height of the line that counts omitted components, px. The line also uses the margin.
const footerH = 12

// phoneIndent is the room for the tracks of writes and watches on a phone, px.
const phoneIndent = 45

func (t *tree) build() {
	t.buildSources()
	t.buildInformers()
	edge, entry, exit := t.queueMargins()
	around := edge + min(edge, t.token/2) + entry + exit + 2*(t.pad+lanePad)
	keys := float64(max(t.workqueues[0].keys, t.workqueues[1].keys, 1))
	floor := around + 5*t.size
	if t.workqueues[0].delayed+t.workqueues[1].delayed > 0 {
		floor += 1.5 * t.size // for a time beside a delayed key
	}
	if t.w >= MinWideW {
		floor = max(floor, around+keys*(t.token+tokenGap)-tokenGap, around+t.keyW-tokenGap)
	}
	whole := around + min(keys*(t.keyW+tokenGap), longNameW)
	t.queueNode = t.sizedPart(floor, whole, t.queuesH(0), t.queuesH(math.Inf(1)))
	roomy := t.queueNode.Content.(need)
	roomy.widths.Want = max(roomy.widths.Whole, around+3*(t.token+tokenGap)) // a lane must look like one
	t.queueNode.Content = roomy
	height := 2*t.gutter + 2*t.lineH + 2*t.pad - 4 + 2.5*t.air
	if t.vertical {
		height += t.titleH + 2*t.lineH + t.pad
	}
	t.reconcileNode = t.sizedPart(0, 0, height, height)
	t.reconcileNode.Short = true
	if t.vertical {
		t.buildPhone()
	} else {
		t.buildWide()
	}
	if t.footer {
		t.root.Pad.Bottom = footerH
	}
	t.root.Fit(t.w, t.h, layout.Count)
}

func (t *tree) buildWide() {
	width := 3.8 * t.size
	if t.lags {
		width = max(width, 2*t.gutter+t.drop/2+6)
	}
	width = max(width, t.controls.Watch.Width()+t.pad)
	watches := t.sizedPart(width, width, 0, 0)
	informers := &layout.Node{Cells: t.grid, GapY: t.pad - 2 + t.air/2}
	manager := layout.Column(t.pad+t.air/2, layout.Row(2*t.pad, informers, t.queueNode), t.reconcileNode)
	if t.controls.hasSlots() {
		manager.Pad.Bottom = slotRow
	}
	t.root = layout.Row(0, layout.Column(t.pad, t.serverNode, t.outsideNode), watches, manager)
}

// buildPhone puts Reconcile below the caches, so that a read goes straight down.
func (t *tree) buildPhone() {
	const watchW, queueW = 44, 116
	for _, row := range t.grid {
		row[0].Pad.Left = phoneIndent + watchW
		row[1].Pad.Right = t.gutter - 4
		row[1].Content, row[1].Narrow = need{}, true
	}
	queue := t.queueNode.Content.(need)
	queue.widths = layout.Widths{Floor: queueW, Whole: queueW, Want: queueW}
	queue.step = t.lineH + tokenGap // the first is for the name of the dirty set
	t.queueNode = &layout.Node{Content: queue, First: t.queues == 1}
	for _, n := range slices.Concat(t.objects[:], t.caches[:]) {
		if n != nil {
			n.Subject = true // the fields of objects matter more than a longer lane
		}
	}
	t.reconcileNode.Pad.Left = t.token
	bottom := []*layout.Node{t.reconcileNode, t.queueNode}
	manager := &layout.Node{Cells: append(slices.Clip(t.grid), bottom), GapX: t.pad, GapY: t.pad}
	t.root = layout.Column(t.pad, t.serverNode, t.outsideNode, manager)
}

// cardH returns the height of a card with its label beside the token, and the gap below it.
func (m *metrics) cardH(lines int) float64 { return max(m.token, float64(lines)*m.lineH) + 2*m.pad }

func (t *tree) buildSources() {
	var inside, outside []*layout.Node
	for i, k := range t.kinds {
		if !k.shown {
			continue
		}
		t.objects[i] = t.kindNode(k.server)
		if k.external {
			outside = append(outside, t.objects[i])
		} else {
			inside = append(inside, t.objects[i])
		}
	}
	if inside == nil {
		inside = append(inside, t.kindNode(listDemand{}))
	}
	t.serverNode = t.sourceBox(inside)
	if t.vertical {
		t.serverNode.Pad.Left = phoneIndent
	}
	if outside == nil {
		return
	}
	t.outsideNode = layout.Row(0, t.sourceBox(outside))
	if t.vertical { // the tracks to the API server pass it
		t.outsideNode.Pad.Left = phoneIndent
	} else {
		t.outsideNode.Pad.Right = t.gutter
	}
}

func (t *tree) sourceBox(kinds []*layout.Node) *layout.Node {
	box := layout.Column(0, kinds...)
	if t.vertical {
		box = layout.Row(t.pad, kinds...)
	}
	box.Pad = layout.Insets{Left: t.pad, Top: t.titleH - 2, Right: 2, Bottom: 2}
	return box
}

func (t *tree) kindNode(d listDemand) *layout.Node {
	least := t.lineH + 2 + t.gutter
	label := d.em*t.size + t.pad
	if t.vertical {
		least += ownerRoom / 2
		return t.sizedPart(max(2*t.gutter, min(d.kindEm, 7)*t.size+t.pad), max(label, d.tokenW+t.pad)*float64(min(max(d.cards, 1), 3)), least, least+float64(min(d.lines, 3))*t.lineH+2)
	}
	full := t.lineH + 2 + float64(min(max(d.cards, 1), 5))*t.cardH(d.lines)
	if t.isCropped {
		full = max(full, t.lineH+2+float64(d.cards)*t.cardH(d.lines+1))
	}
	around := ownerRoom + t.gutter + t.drop
	floor := around + 7*t.size
	if t.w >= MinWideW {
		floor += max(0, min(d.tokenW, 2*compactW)-shortNameW)
	}
	if t.controls.hasSlots() {
		const mostOfHeight = 0.9 / MaxInformers
		floor = max(floor, t.controls.Object.Width()+t.gutter+ownerRoom+4)
		least = min(least+2*slotRow, t.h*mostOfHeight)
		full += 2 * slotRow
	}
	return t.sizedPart(floor, around+label+max(0, d.tokenW-t.token), least, full)
}

func (t *tree) buildInformers() {
	row := func(cache *layout.Node) {
		floor := t.gutter + 2*t.size
		if t.handlerEm > 0 {
			floor = 6.6 * t.size
		}
		t.grid = append(t.grid, []*layout.Node{cache, t.sizedPart(floor, max(min(t.handlerEm, 10)*t.size, min(t.keyW, 80)+t.pad)+t.pad, 0, 0)})
	}
	least := t.titleH + t.air + t.gutter
	floor := 7*t.size + 2*t.gutter
	for i, k := range t.kinds {
		if !k.watched {
			continue
		}
		full := max(least+t.cardH(max(k.cache.lines, 2)), float64(min(k.handlers, 2))*(least+t.lineH))
		if k.cache.cards > 1 {
			full += t.gutter
		}
		if t.isCropped {
			full = max(full, least+t.air+float64(k.cache.cards)*t.cardH(k.cache.lines+1), float64(k.handlers)*(least+4*t.lineH))
		}
		cards := k.cache.em*t.size + t.gutter
		if w := k.cache.tokenW; w > shortNameW { // in a column, or in a row
			cards = max(cards+w-t.gutter, min(float64(k.cache.cards)*(w+t.pad), 2*longNameW))
		}
		t.caches[i] = t.sizedPart(floor, cards+t.gutter+2*t.pad, least, full)
		row(t.caches[i])
	}
	if t.grid == nil {
		row(t.sizedPart(floor, floor, least, least))
	}
	if t.channel {
		channel := t.sizedPart(0, 0, t.gutter+t.pad, 0)
		channel.Short = true
		row(channel)
	}
}
