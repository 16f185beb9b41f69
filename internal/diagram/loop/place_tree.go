package loop

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// tree holds the parts in the rows and columns of package layout.
type tree struct {
	*places
	controls  *Controls
	isCropped bool
	least     layout.Level // of every part

	root                     *layout.Node
	serverNode, outsideNode  *layout.Node
	queueNode, reconcileNode *layout.Node
	objects, caches          [MaxInformers]*layout.Node // by row, or nil
	grid                     [][]*layout.Node           // the cache and the handlers of each informer, and then the channel
}

// ownerRoom is the room for the lines from children to their owners, px.
const ownerRoom = 8

// longestValueEm is the width of the longest value of a field that the API server makes room for.
const longestValueEm = 10

// footerH is the height of the line that counts omitted components, px. The line also uses the margin.
const footerH = 12

// phoneIndent is the room for the tracks of writes and watches on a phone, px.
const phoneIndent = 45

func (t *tree) build() {
	t.buildSources()
	t.buildInformers()
	floor, whole := t.queueWidths()
	t.queueNode = t.wrappingPart(floor, whole, func(w float64) (least, full float64) {
		return t.queuesH(w, 0), t.queuesH(w, math.Inf(1))
	})
	if roomy := t.queueNode.Content.(need); !t.vertical && !t.forIntro { // a lane must look like one
		roomy.widths.Want += t.token
		t.queueNode.Content = roomy
	}
	t.buildReconcile()
	if t.vertical {
		t.buildPhone()
	} else {
		t.buildWide()
	}
	if t.footer {
		t.root.Pad.Bottom = footerH
	}
	t.w = max(t.w, math.Ceil(t.root.Widths().Floor))
	t.root.Fit(t.w, t.h, t.least)
}

// buildReconcile sizes the part of Reconcile with the reads and writes, and leaves room for the rest around the queue.
func (t *tree) buildReconcile() {
	if t.forIntro {
		t.reconcileNode = t.sizedPart(t.w/2-t.pad, 0, t.introReconcileH(), 0)
		t.reconcileNode.Short = true
		return
	}
	const narrowest = 112 // px, for a write's method
	t.reconcileNode = t.wrappingPart(max(narrowest, t.widestObject()+2*t.pad), 1.7*narrowest, func(w float64) (least, full float64) {
		least = t.readY(w) + t.token/2 + 2*t.lineH + diagram.BadgeReach - 1 + t.air + t.token/2 + t.trackInset()
		if t.hasTallBlock() {
			least += 2*t.lineH + 4
		} else if t.isTower { // the workers' states have their own line
			least += t.stripH() - t.trackInset() - t.token/2
		}
		return least, least
	})
	t.reconcileNode.Short = true
	t.queueNode.Pad.Right = t.armW() + t.armGap()
	if !t.isTower {
		t.queueNode.Pad.Bottom = t.stripH() + t.armGap()
	}
}

// armGap returns the distance from the Workqueue box to the parts of Reconcile around it.
func (m *metrics) armGap() float64 { return m.pad - 1 }

// widestObject returns the width of the widest token of an object.
func (l *places) widestObject() float64 {
	w := l.token
	for _, k := range l.kinds {
		w = max(w, k.server.tokenW, k.cache.tokenW)
	}
	return w
}

func (t *tree) buildWide() {
	width := 3.8 * t.size
	if t.lags {
		width = max(width, 2*t.gutter+t.drop/2+6)
	}
	if t.lags && !t.isSqueezed { // an event rests there with its name
		width = max(width, min(t.widestObject(), longName)+tokenGap)
	}
	width = max(width, t.controls.Watch.Width()+t.pad)
	watches := t.sizedPart(width, t.widestObject()+2*tokenGap, 0, 0)
	informers := &layout.Node{Cells: t.grid, GapY: t.pad - 2 + t.air/2}
	manager := layout.Row(t.pad+t.air/2+1, layout.Column(t.pad+t.air/2+1, informers, t.reconcileNode), t.queueNode)
	if t.forIntro {
		manager = layout.Column(t.pad+t.air/2, layout.Row(2*t.pad, informers, t.queueNode), t.reconcileNode)
	}
	if t.controls.hasSlots() {
		manager.Pad.Bottom = slotRow
	}
	t.root = layout.Row(0, layout.Column(t.pad, t.serverNode, t.outsideNode), watches, manager)
}

// buildPhone stacks the API server and the informers. The tracks of Adds and reads run in the gap below them.
func (t *tree) buildPhone() {
	const watchW, readW = 44, 16
	for _, row := range t.grid {
		row[0].Pad.Left = phoneIndent + watchW
		row[1].Pad.Right, row[1].Narrow = diagram.SmallToken-2, true
	}
	for _, n := range slices.Concat(t.objects[:], t.caches[:]) {
		if n != nil {
			n.Subject = true // the fields of objects matter more than a longer lane
		}
	}
	queue := t.queueNode.Content.(need)
	queue.lineH = t.token + diagram.TokenGap // but a second row of keys matters more than the fields
	t.queueNode.Content, t.queueNode.First = queue, t.workqueues[0].keys > 2
	t.reconcileNode.Pad.Left = diagram.SmallToken
	bottom := layout.Row(t.pad, t.reconcileNode, t.queueNode)
	if t.isTower {
		t.queueNode.Pad.Left = diagram.SmallToken + readW
		bottom = layout.Column(2*t.pad, t.queueNode, t.reconcileNode)
	}
	bottom.Short = true
	gap := t.pad - 3 + t.air*3/4
	manager := layout.Column(t.trackWidth()+5+t.air, &layout.Node{Cells: t.grid, GapY: gap}, bottom)
	t.root = layout.Column(gap, t.serverNode, t.outsideNode, manager)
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
		t.serverNode.Pad.Left = max(t.serverNode.Pad.Left, phoneIndent)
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

// sourceTitleW is the room for the title of the API server at the left of its kinds, px.
const sourceTitleW = 82

// hasTitlesInLine reports whether the titles of the kinds stand in the line of their box's title, to save height.
func (l *places) hasTitlesInLine() bool { return l.vertical && l.isBare }

func (t *tree) sourceBox(kinds []*layout.Node) *layout.Node {
	box := layout.Column(0, kinds...)
	if t.vertical {
		box = t.wrapKinds(kinds)
	}
	box.Pad = layout.Insets{Left: t.pad, Top: t.titleH - 2, Right: 2, Bottom: 2}
	if t.hasTitlesInLine() {
		box.Pad.Left, box.Pad.Top = sourceTitleW, box.Pad.Top-t.lineH
	}
	return box
}

// wrapKinds puts as many kinds side by side as have room for their names.
func (t *tree) wrapKinds(kinds []*layout.Node) *layout.Node {
	var rows [][]*layout.Node
	lines := diagram.Rows{W: t.w - phoneIndent - 2, Gap: t.pad}
	if t.hasTitlesInLine() {
		lines.W -= sourceTitleW
	}
	for _, kind := range kinds {
		if row, _ := lines.Add(kind.Widths().Floor); row == len(rows) {
			rows = append(rows, nil)
		}
		rows[len(rows)-1] = append(rows[len(rows)-1], kind)
	}
	var nodes []*layout.Node
	for _, row := range rows {
		nodes = append(nodes, layout.Row(t.pad, row...))
	}
	return layout.Column(0, nodes...)
}

// listW returns the least width of some objects: one name, and the dots of the others.
func (m *metrics) listW(d listDemand) float64 {
	w := max(d.tokenW, m.token) + m.pad + 2
	if d.cards > 1 && d.tokenW < longName {
		w += dotsW
	}
	return w
}

// listPart returns a part with some objects, which have its width except for around. Its least height has one row.
func (m *metrics) listPart(d listDemand, around, floor, whole, least, full float64) *layout.Node {
	floor = max(floor, around+m.listW(d), around+d.kindEm*minText+m.pad)
	return m.wrappingPart(floor, whole, func(w float64) (float64, float64) {
		forced, all := m.tokenRows(d.cards, d.tokenW, w-around-m.pad, tokenGap)
		pitch := m.token + tokenGap
		return least + float64(forced-1)*pitch, max(full, least+float64(all-1)*pitch)
	})
}

func (t *tree) kindNode(d listDemand) *layout.Node {
	least := t.lineH + 2 + t.gutter
	label := d.em*t.size + t.pad
	if t.vertical {
		least += ownerRoom / 2
		whole := max(label, d.tokenW+2*t.pad) * float64(min(max(d.cards, 1), 3))
		return t.listPart(d, 0, 2*t.gutter, whole, least, least+float64(d.lines)*t.lineH+2)
	}
	full := t.lineH + 2 + float64(min(max(d.cards, 1), 5))*t.cardH(d.lines)
	if t.isCropped {
		full = max(full, t.lineH+2+float64(d.cards)*t.cardH(d.lines+1))
	}
	around := ownerRoom + t.gutter + t.drop
	floor := around + 7*t.size
	if !t.isSqueezed {
		floor = max(floor, around+min(d.valueEm, longestValueEm)*minText+t.pad)
	}
	if t.controls.hasSlots() {
		const mostOfHeight = 0.9 / MaxInformers
		floor = max(floor, t.controls.Object.Width()+t.gutter+ownerRoom+4)
		least = min(least+2*slotRow, t.h*mostOfHeight)
		full += 2 * slotRow
	}
	return t.listPart(d, ownerRoom+t.gutter+2, floor, around+label+max(0, d.tokenW-t.token), least, full)
}

// cacheIndent returns the room for the track of the reads at the left of a cache.
func (l *places) cacheIndent() float64 {
	if l.vertical {
		return 4
	}
	return 0
}

func (t *tree) buildInformers() {
	row := func(cache *layout.Node) {
		floor := min(t.gutter, diagram.SmallToken+t.drop) + 2*t.size
		if t.handlerEm > 0 && !t.isTower { // at last, names matter more than a handler's description
			floor = 6.6 * t.size
		}
		t.grid = append(t.grid, []*layout.Node{cache, t.sizedPart(floor, max(min(t.handlerEm, 10)*t.size, min(t.keyW, 4*t.size)+t.pad)+t.pad, 0, 0)})
	}
	least := t.titleH + t.air + t.gutter
	floor := 7*t.size + t.gutter + 2*t.pad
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
		const widestRow = 260 // px
		inColumn := k.cache.em*t.size + max(k.cache.tokenW, t.gutter)
		inRow := min(float64(k.cache.cards)*(k.cache.tokenW+t.pad), widestRow)
		around := t.gutter + t.pad + t.cacheIndent()
		t.caches[i] = t.listPart(k.cache, around, floor, max(inColumn, inRow)+around+t.pad, least, full)
		row(t.caches[i])
	}
	if t.grid == nil {
		row(t.sizedPart(floor, floor, least, least))
	}
	if t.channel {
		channel := t.sizedPart(0, 0, t.gutter+t.air, 0)
		channel.Short = true
		row(channel)
	}
}
