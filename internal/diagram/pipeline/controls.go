package pipeline

import (
	"slices"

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

// WatchPart names the arrow from the API server to the Informer.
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

// serverObjects returns the objects of the API server with their slots, and the slot of the server itself.
func (d *description) serverObjects() []flow.Block {
	const steadyW = 168 // the box does not grow with the first few writes
	c := &d.v.Controls
	list := d.objects(ServerPart, &d.s.Server.Objects, nil)
	if c.Object.Len() == 0 {
		return []flow.Block{list, flow.Slot(ServerPart, c.Server)}
	}
	own, withButtons := c.Server, len(list.Cards)
	if list.Total > MaxSlots { // only the chosen object has buttons, and it comes first
		own, withButtons = own.With(c.ChoiceW), 1
		chosen := max(0, slices.IndexFunc(list.Cards, func(card flow.Card) bool { return card.Key == c.Chosen }))
		card := list.Cards[chosen]
		list.Cards = slices.Insert(slices.Delete(list.Cards, chosen, chosen+1), 0, card)
	}
	blocks := withSlots(list, withButtons, c.Object, func(card flow.Card) string { return ObjectSlot + card.Key })
	steady := flow.Func(func(f *flow.Flow) { f.Ask(0, 0, steadyW) })
	return append(blocks, flow.Slot(ServerPart, own), steady)
}

// workerCards returns the cards of the workers with their slots.
func (d *description) workerCards(list *flow.List) []flow.Block {
	buttons := d.v.Controls.Worker
	if buttons.Len() == 0 {
		return []flow.Block{list}
	}
	return withSlots(list, min(len(list.Cards), MaxSlots), buttons, func(card flow.Card) string { return WorkerSlot + card.ID[len("base:"):] })
}

// withSlots gives the first n cards of a list a slot each. The other cards stay in the list.
func withSlots(list *flow.List, n int, b flow.Buttons, name func(flow.Card) string) []flow.Block {
	const cardW = 130
	blocks := []flow.Block{flow.Func((*flow.Flow).Break)}
	for _, card := range list.Cards[:n] {
		blocks = append(blocks, flow.CardWithSlot(card, cardW, name(card), b))
	}
	list.Cards = list.Cards[n:]
	list.Total -= n
	list.Unit = "diagram.more"
	return append(blocks, list)
}

// watchGap returns the width of the gap that holds the watch arrow and its buttons.
func (a *arranger) watchGap() float64 {
	w, _ := a.v.Controls.Watch.Size(0)
	return max(a.labelGap, w+2*flow.ButtonGap)
}

// watchSlot puts a column of buttons below the watch arrow.
func (p *painter) watchSlot(watch []layout.Point) {
	const belowArrow = 10
	w, h := p.v.Controls.Watch.Size(0)
	if watch == nil || w == 0 {
		return
	}
	x := (watch[0].X + watch[1].X - w) / 2
	flow.PaintSlot(&p.Canvas, WatchPart, layout.Rect{X: x, Y: watch[0].Y + belowArrow, W: w, H: h})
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
	area(WorkersPart, WorkersPart)
}
