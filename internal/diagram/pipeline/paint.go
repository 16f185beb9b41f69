package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// BoxMark is the Part of the frames and titles of the four boxes and the two sets. They are never a subject.
const BoxMark = "box"

// painter paints one step in a layout.
type painter struct {
	*description
	draw.Canvas
	nodes map[string]*layout.Node
	out   *Diagram
}

func paint(d *description, root *layout.Node) *Diagram {
	p := &painter{description: d, nodes: byName(root)}
	p.out = &Diagram{W: root.Rect.W, H: root.Rect.H, Parts: make(map[string]layout.Rect, len(p.nodes)), routes: map[leg][]layout.Point{}}
	p.Out = make([]draw.Shape, 0, max(24+6*len(p.nodes), d.v.Sizer.shapes+16))
	p.areas()
	root.Walk(func(n *layout.Node) {
		if n.Name != "" {
			p.out.Parts[n.Name] = n.Rect
			p.greyIfEnded(n.Name, func() { p.frame(n) })
		}
	})
	p.greyIfEnded("", p.arrows)
	root.Walk(func(n *layout.Node) {
		if n.Content != nil {
			p.greyIfEnded(n.Name, func() { p.contents(n) })
		}
	})
	p.out.Shapes = p.Out
	d.v.Sizer.shapes = len(p.Out)
	return p.out
}

func (p *painter) contents(n *layout.Node) {
	level, measured := p.fit(n)
	fullest := n.Content.Height(n.Inner().W, n.Level) // a figure keeps its size from step to step
	spare := max(0, n.Inner().H-max(fullest, measured.Height))
	first := len(p.Out)
	for _, item := range p.parts[n.Name].Paint(&p.Canvas, n.Inner(), level, spare).Items {
		p.out.Items = append(p.out.Items, Item{item, n.Name})
	}
	zone := ""
	for i := first; i < len(p.Out); i++ { // of several handlers or indexes, the first is the zone's title
		if s := &p.Out[i]; s.Zone == zone {
			s.Zone = ""
		} else if s.Zone != "" {
			zone = s.Zone
		}
	}
}

func (p *painter) rect(r layout.Rect, radius float64, fill, stroke draw.Ink) *draw.Shape {
	return p.Box(r.X, r.Y, r.W, r.H, radius, fill, stroke, 1.5)
}

func (p *painter) box(r layout.Rect, look flow.Box) { look.Paint(&p.Canvas, r).Part = BoxMark }

// frame paints the background of a box or a part.
func (p *painter) frame(n *layout.Node) {
	const panelRadius = 6
	switch n.Name {
	case ServerPart:
		flow.ServerBox.Paint(&p.Canvas, n.Rect).ID = "zone:" + ServerPart
	case WorkersPart:
		p.box(n.Rect, flow.ReconcileBox)
	case closedQueue:
		p.box(n.Rect, flow.QueueBox)
	case closedInformer:
		p.box(n.Rect, flow.InformerBox)
	case QueueBox:
		p.box(n.Rect, flow.Box{Fill: draw.Plate, Edge: flow.QueueBox.Edge}) // the dirty set inside it has the tint
		p.heading(n, "diagram.queue", FIFO)
	case InformerBox:
		p.box(n.Rect, flow.InformerBox)
		if p.v.Plan == Store {
			p.heading(n, "diagram.indexer.box", "")
		} else {
			p.heading(n, "diagram.informer", Workqueue)
		}
	case indexerBox:
		p.rect(n.Rect, panelRadius, draw.Plate, draw.Line)
	case StorePart:
		p.rect(n.Rect, panelRadius, draw.None, draw.None).ID = "zone:" + StorePart
	case IndexPart:
		p.rect(n.Rect, panelRadius, draw.None, draw.None).ID = "zone:" + IndexPart
		if r := n.Rect; r.X > p.nodes[StorePart].Rect.X {
			p.Line(r.X, r.Y, r.X, r.Bottom(), draw.Line, 1)
		} else {
			p.Line(r.X, r.Y, r.Right(), r.Y, draw.Line, 1)
		}
	case dirtyBox:
		p.setFrames()
	case HandlersPart:
		panel := p.rect(n.Rect, panelRadius, draw.Plate, draw.Line)
		panel.ID = "zone:" + HandlersPart
		panel.Part = p.onlyHandler
	case ReflectorPart, FIFOPart, QueuePart, HeapPart, ChannelPart, LoopPart, factoryPart:
		p.rect(n.Rect, panelRadius, draw.Plate, draw.Line).ID = "zone:" + n.Name
	}
}

// heading writes the title of an open box. If both boxes are open, it adds a link to the plan in which this
// one is closed.
func (p *painter) heading(n *layout.Node, key, closedIn string) {
	room := n.Inner().Inset(layout.Even(2, 0))
	y := n.Rect.Y + n.Pad.Top/2 + p.titleSize()*0.36
	if p.v.Links && p.v.Plan == All && room.W > 130 {
		link := p.Words(room.Right(), y, p.style.Size, draw.End, draw.Text2, draw.Regular(p.say("diagram.close")))
		link.ID = PlanPrefix + closedIn
		room.W -= draw.Width(link.Runs, link.Size) + 8
	}
	title := p.title("", key)
	title.Runs[0].Size = p.titleSize()
	p.oneLine(room.X, y, room.W, title).Part = BoxMark
}

// oneLine writes a title, with its explanation if that fits.
func (p *painter) oneLine(x, y, room float64, title *flow.Text) *draw.Shape {
	runs := slices.Concat(title.Runs, title.Gloss)
	if draw.Width(runs, p.style.Size) > room {
		runs = title.Runs
	}
	return p.Words(x, y, p.style.Size, draw.Start, draw.Text, runs...)
}

// setRects returns the overlapping rectangles of the dirty and processing sets.
func (p *painter) setRects() (dirty, processing layout.Rect) {
	both := p.nodes[BothPart].Rect
	overlap := p.v.overlap()
	dirty = p.nodes[dirtyBox].Rect.Union(both)
	processing = p.nodes[ProcessingPart].Rect.Union(both)
	if processing.W > both.W {
		dirty.H -= overlap
	} else {
		dirty.W -= overlap
	}
	if both.Y > dirty.Y {
		return dirty, processing.Inset(layout.Insets{Left: overlap})
	}
	return dirty, processing.Inset(layout.Insets{Top: overlap})
}

func (p *painter) setFrames() {
	const radius = 9
	dirty, processing := p.setRects()
	p.rect(dirty, radius, draw.DirtyTint, draw.None).ID = "zone:" + dirtyBox
	p.rect(processing, radius, draw.ProcTint, draw.None).ID = "zone:" + ProcessingPart
	p.box(dirty, flow.Box{Fill: draw.Dirty, Edge: draw.Dirty}) // the overlap gets both colours
	border := p.rect(processing, radius, draw.None, draw.Proc)
	border.Part = BoxMark
	border.StrokeWidth = 2 // high contrast doubles this width, to tell the sets apart
	queue := p.nodes[QueuePart].Rect
	title := p.title("", "stage.dirty")
	if p.keys.Dirty > longQueue {
		title = p.title("", "stage.live.dirty", "n", draw.Number(p.keys.Dirty))
	}
	const arrowRoom = 22 // for the arrow from a heap above
	p.oneLine(queue.X+2, queue.Y-5.5, queue.W-arrowRoom, title).Zone = dirtyBox
}

// grey gives the colours of a process that has exited.
var grey = map[draw.Ink]draw.Ink{
	draw.Text: draw.Text3, draw.Text2: draw.Text3,
	draw.Dirty: draw.Soft, draw.Proc: draw.Soft, draw.Wait: draw.Soft, draw.OK: draw.Soft, draw.Err: draw.Soft,
	draw.Neutral: draw.Soft, draw.BodyEdge: draw.Soft,
	draw.DirtyTint: draw.Panel, draw.ProcTint: draw.Panel, draw.WaitTint: draw.Panel, draw.Body: draw.Panel,
}

// greyIfEnded paints a part, in grey if its process has exited. The API server is another process, and the
// footer gives the reason.
func (p *painter) greyIfEnded(part string, paint func()) {
	first := len(p.Out)
	paint()
	if !p.ended() || part == ServerPart || part == footerPart {
		return
	}
	fade := func(ink *draw.Ink) { *ink = cmp.Or(grey[*ink], *ink) }
	for i := first; i < len(p.Out); i++ {
		s := &p.Out[i]
		fade(&s.Fill)
		fade(&s.Stroke)
		fade(&s.Hatch)
		s.Runs = slices.Clone(s.Runs)
		for j := range s.Runs {
			fade(&s.Runs[j].Ink)
		}
	}
}
