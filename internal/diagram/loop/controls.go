package loop

import (
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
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

// maxWatchSlots is the number of watches that leave room for a button between their tracks.
const maxWatchSlots = 2

func (c *Controls) hasSlots() bool { return c.Manager.Len() > 0 }

func (p *painter) slot(name string, b flow.Buttons, x, y float64) {
	flow.PaintSlot(&p.back, name, rect{X: x, Y: y, W: b.Width(), H: flow.ButtonH})
}

// kindSlots paints the slots of a kind. It returns the room for its title, and where its objects start.
func (p *painter) kindSlots(r *row, area rect) (title rect, top float64) {
	c := &p.view.Controls
	if !c.hasSlots() {
		return area, area.Y + p.lineH + 2
	}
	p.slot(KindSlot+r.kind, c.Kind, area.Right()-c.Kind.Width(), area.Y)
	p.slot(ObjectSlot+r.kind, c.Object, area.X, area.Y+slotRow)
	top = area.Y + slotRow
	if len(r.server.Server.Objects.Items) > 0 {
		top += slotRow
	}
	return area.Inset(layout.Insets{Top: (flow.ButtonH - p.lineH) / 2, Right: c.Kind.Width() + flow.ButtonGap}), top
}

// paintControls paints the areas, and the slots of the watches and the manager.
func (p *painter) paintControls() {
	c := &p.view.Controls
	if c.Areas {
		flow.PaintArea(&p.back, ManagerSlot, p.manager)
		for i, r := range p.rows {
			flow.PaintArea(&p.back, KindSlot+r.kind, p.lanes[i].objects)
			flow.PaintArea(&p.back, WatchArea, p.lanes[i].informer)
		}
	}
	if !c.hasSlots() {
		return
	}
	p.slot(ManagerSlot, c.Manager, p.manager.X, p.manager.Bottom()+flow.ButtonGap)
	for i, r := range p.rows {
		if box := p.lanes[i].informer; box.H > 0 && len(p.rows) <= maxWatchSlots && !p.stopped {
			p.slot(WatchSlot+r.kind, c.Watch, (p.server.Right()+box.X-c.Watch.Width())/2, p.railY(box)+p.gutter/2+p.air/2+p.lineH+4)
		}
	}
}
