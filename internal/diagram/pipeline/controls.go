package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Controls adapts the diagram to the playground. The zero value changes nothing.
type Controls struct {
	Cluster bool // the plan Workqueue also shows the API server and the cached objects
	Areas   bool // the diagram has a flow area for ServerPart, WatchPart, QueuePart and WorkersPart

	// The buttons for which the diagram keeps slots free. The slots of an object and a worker are named
	// by ObjectSlot and WorkerSlot, and the others by their part.
	Object, Server, Watch, Queue, Heap, Worker flow.Buttons

	Chosen  string  // the key of an object that has a slot if there are more than MaxSlots
	ChoiceW float64 // the width of the menu that chooses that object, px
}

// WatchPart names the track from the API server to the Informer.
const WatchPart = "watch"

// MaxSlots is how many objects, and how many workers, have a slot of their own.
const MaxSlots = 4

// The names of these slots end with the object's key or the worker's name.
const (
	ObjectSlot = "object:"
	WorkerSlot = "worker:"
)

// hasQueueSlots reports whether the queue and the workers must be drawn, because they have buttons.
func (c *Controls) hasQueueSlots() bool { return c.Queue.Len()+c.Worker.Len() > 0 }

// showsCluster reports whether the plan Workqueue has the API server.
func (d *description) showsCluster() bool {
	return d.v.Controls.Cluster && d.v.Plan == Workqueue
}

// serverObjects returns the objects of the API server with their slots.
func (d serverParts) serverObjects(list *flow.List) (blocks []flow.Block) {
	const steadyW, labelW = 150, 44 // the box does not grow with the first few writes
	c := &d.v.Controls
	if c.Object.Len() == 0 {
		return []flow.Block{flow.Grid{List: list, Column: list.Total <= fewCards}}
	}
	blocks = append(blocks, flow.Func(func(f *flow.Flow) { f.Ask(0, 0, steadyW) }))
	if chosen := d.chosenObject(list); chosen != nil {
		chosen.Fill, chosen.Pinned = draw.Lit, true
		return append(blocks, flow.Grid{List: list, Column: list.Total <= fewCards})
	}
	for _, card := range list.Cards {
		blocks = append(blocks, flow.CardWithSlot(card, labelW, ServerPart, ObjectSlot+card.Token.Key, c.Object))
	}
	return blocks
}

// chosenObject returns the only object that has buttons, or nil if all or none have.
func (d serverParts) chosenObject(list *flow.List) *flow.Card {
	c := &d.v.Controls
	if c.Object.Len() == 0 || list.Total <= MaxSlots {
		return nil
	}
	return &list.Cards[max(0, slices.IndexFunc(list.Cards, func(card flow.Card) bool { return card.Token.Key == c.Chosen }))]
}

// serverSlot returns the slot of the API server itself. The buttons of a chosen object follow the menu that chooses it.
func (d serverParts) serverSlot(list *flow.List) flow.Block {
	c := &d.v.Controls
	if chosen := d.chosenObject(list); chosen != nil {
		return flow.Sequence(flow.Slot(ServerPart, c.Server.With(c.ChoiceW)), flow.Slot(ObjectSlot+chosen.Token.Key, c.Object))
	}
	return flow.Slot(ServerPart, c.Server)
}

// watchGap returns the width of the gap that holds the watch's track and its buttons.
func (a *arranger) watchGap() float64 {
	w, _ := a.v.Controls.Watch.Size(0)
	if w == 0 {
		return a.boxGap
	}
	return max(a.boxGap, w+2*flow.ButtonGap)
}

// watchSlot puts a column of buttons below a point of the watch's track.
func (p *painter) watchSlot(at layout.Point) {
	if w, h := p.v.Controls.Watch.Size(0); w > 0 {
		flow.PaintSlot(&p.Canvas, WatchPart, layout.Rect{X: at.X - w/2, Y: at.Y + p.m.gutter/2, W: w, H: h})
	}
}

// areas paints the areas of the four boxes. The watch has the Informer's area.
func (p *painter) areas() {
	if !p.v.Controls.Areas {
		return
	}
	area := func(name string, boxes ...string) {
		if r := p.first(boxes...); r.W > 0 {
			flow.PaintArea(&p.Canvas, name, r)
		}
	}
	area(ServerPart, ServerPart)
	area(WatchPart, InformerBox, closedInformer)
	area(QueuePart, QueueBox, closedQueue)
	area(WorkersPart, WorkersPart, workerListPart)
}
