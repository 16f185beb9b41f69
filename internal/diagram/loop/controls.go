package loop

import (
	"github.com/informerscope/informerscope/internal/diagram/flow"
	measured "github.com/informerscope/informerscope/internal/diagram/layout"
)

// Controls adapts the diagram to the playground. The zero value changes nothing.
type Controls struct {
	Areas bool // the diagram has a flow area for each kind, and the areas WatchArea and ManagerSlot

	// The buttons for which a wide diagram keeps slots free, each in one row.
	Kind, Object, Watch, Manager flow.Buttons
}

// The names of the slots. All but ManagerSlot end with a kind.
const (
	KindSlot    = "kind:"
	ObjectSlot  = "object:"
	WatchSlot   = "watch:"
	ManagerSlot = "manager"
)

// WatchArea names the area of the informers.
const WatchArea = "watch"

// slotRow is the height that a row of buttons takes, in px.
const slotRow = flow.ButtonH + flow.ButtonGap

// slotsWeight is the share of the API server that a kind gets for its slots. An object has about 0.4.
const slotsWeight = 2

// maxWatchSlots is the number of watches that leave room for a button between their arrows.
const maxWatchSlots = 2

func (c *Controls) hasSlots() bool { return c.Manager.Len() > 0 }

// widen returns the shares of the width w that the API server and the watches need for their buttons.
func (c *Controls) widen(serverShare, watchShare, w float64) (server, watch float64) {
	const serverPad, watchPad = 24, 36 // write arrows pass beside the watch's button
	if !c.hasSlots() {
		return serverShare, watchShare
	}
	return max(serverShare, (c.Object.Width()+serverPad)/w), max(watchShare, (c.Watch.Width()+watchPad)/w)
}

func (p *painter) slot(name string, b flow.Buttons, x, y float64) {
	flow.PaintSlot(&p.Canvas, name, measured.Rect{X: x, Y: y, W: b.Width(), H: flow.ButtonH})
}

// kindSlots paints the slot at the end of a kind's title, and returns the room for the title and the objects.
func (p *painter) kindSlots(r *row, area rect) (title, objects rect) {
	const aboveTitle = 6 // the button is centred on the title
	c := &p.view.Controls
	if !c.hasSlots() {
		return area, area.inset(0, p.size(20, 16), 0, 0)
	}
	p.slot(KindSlot+r.kind, c.Kind, area.right()-c.Kind.Width(), area.y)
	p.slot(ObjectSlot+r.kind, c.Object, area.x, area.y+slotRow)
	objects = area.inset(0, slotRow, 0, 0)
	if len(r.server.Server.Objects.Items) > 0 {
		objects = objects.inset(0, slotRow, 0, 0)
	}
	return area.inset(0, aboveTitle, c.Kind.Width()+slotRow, 0), objects
}

// paintControls paints the areas, and the slots of the watches and the manager.
func (p *painter) paintControls() {
	const belowArrow = 26 // the arrow's label comes first
	c := &p.view.Controls
	if c.Areas {
		flow.PaintArea(&p.Canvas, ManagerSlot, p.manager.shared())
		for i, r := range p.rows {
			flow.PaintArea(&p.Canvas, KindSlot+r.kind, p.lanes[i].objects.shared())
			flow.PaintArea(&p.Canvas, WatchArea, p.lanes[i].informer.shared())
		}
	}
	if !c.hasSlots() {
		return
	}
	p.slot(ManagerSlot, c.Manager, p.manager.x, p.manager.bottom()+flow.ButtonGap)
	for i, r := range p.rows {
		if box := p.lanes[i].informer; box.h > 0 && len(p.rows) <= maxWatchSlots && !p.stopped {
			p.slot(WatchSlot+r.kind, c.Watch, (p.server.right()+box.x-c.Watch.Width())/2, box.centre().y+belowArrow)
		}
	}
}
