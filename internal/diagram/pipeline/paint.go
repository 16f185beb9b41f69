package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// painter paints one step in a layout.
type painter struct {
	*description
	draw.Canvas
	nodes map[string]*layout.Node
	stops map[string][]flow.Stop // by part
	signs []func()               // paint what stands on the tracks
	out   *Diagram
}

// paint draws the frames, then the tracks and lanes, and then the tokens and labels.
func paint(d *description, root *layout.Node) *Diagram {
	p := &painter{description: d, nodes: byName(root), stops: map[string][]flow.Stop{}}
	p.out = &Diagram{W: root.Rect.W, H: root.Rect.H, Parts: make(map[string]layout.Rect, len(p.nodes))}
	p.out.token = d.m.token
	p.out.stops = map[string]flow.Stop{}
	p.style.W = root.Rect.W
	p.placeSets()
	p.Out = d.v.Sizer.contents[:0]
	root.Walk(func(n *layout.Node) {
		if n.Content != nil {
			p.greyIfEnded(n.Name, func() { p.contents(n) })
		}
	})
	contents := p.Out
	d.v.Sizer.contents = contents

	p.Out = make([]draw.Shape, 0, len(contents)+4*len(p.nodes))
	p.areas()
	root.Walk(p.frame)
	p.greyIfEnded("", p.tracks)
	for _, isTrack := range []bool{true, false} {
		for i := range contents {
			if (contents[i].Part == diagram.TrackMark) == isTrack {
				p.Out = append(p.Out, contents[i])
			}
		}
	}
	p.out.Shapes = p.Out
	return p.out
}

func (p *painter) contents(n *layout.Node) {
	level, measured := p.fit(n)
	part := p.parts[n.Name]
	overflows := p.inMotion() && measured.Height > n.Inner().H+1 // the layout was made for the stills
	if overflows {
		part.Subject, part.IsCramped = false, true
	}
	fullest := n.Content.Height(n.Inner().W, n.Level) // a figure keeps its size from step to step
	spare := max(0, n.Inner().H-max(fullest, measured.Height))
	first := len(p.Out)
	part.TrackAtRight = (n.Name == StorePart || n.Name == IndexPart) && n.Rect.Centre().X < p.indexerAisleX()
	part.LaneW = n.Content.(*samples).laneW
	if n.Name == QueuePart || n.Name == closedQueue || n.Name == countsPart { // the lane keeps the size of its fullest step
		unused := int((n.Inner().H + 1 - measured.Height) / (p.m.token + diagram.TokenGap))
		part.LaneRows = min(n.Content.(*samples).rows(n), max(1, measured.Rows)+unused)
	}
	painted := part.Paint(&p.Canvas, n.Inner(), level, spare)
	part.LaneRows = 0
	if overflows {
		isBelow := func(s draw.Shape) bool { return s.Y > n.Inner().Bottom() }
		p.Out = p.Out[:first+len(slices.DeleteFunc(p.Out[first:], isBelow))]
	}
	p.stops[n.Name] = painted.Stops
	for _, item := range painted.Items {
		p.out.Items = append(p.out.Items, Item{item, n.Name})
	}
	zone := ""
	if slices.Index(handlerParts[:], n.Name) > 0 {
		zone = HandlersPart
	}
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

func (p *painter) box(r layout.Rect, look flow.Box) { look.Paint(&p.Canvas, r).Part = diagram.BoxMark }

// frame paints the background of a box or a part.
func (p *painter) frame(n *layout.Node) {
	if n.Name == "" {
		return
	}
	p.out.Parts[n.Name] = n.Rect
	for _, row := range partTable {
		if row.name == n.Name && row.frame != nil {
			p.greyIfEnded(n.Name, func() { row.frame(p, n) })
		}
	}
}

const panelRadius = 7

// zone adds an invisible frame, which a pointer can hit and a step can have as its subject.
func (p *painter) zone(n *layout.Node) {
	p.rect(n.Rect, panelRadius, draw.None, draw.None).ID = "zone:" + n.Name
}

// stationZone is like zone, but ends below the part's fullest step if a neighbour makes the row higher.
func (p *painter) stationZone(n *layout.Node) {
	p.rect(p.usedRect(n), panelRadius, draw.None, draw.None).ID = "zone:" + n.Name
}

// usedRect returns a part's rectangle down to the end of its fullest step.
func (p *painter) usedRect(n *layout.Node) layout.Rect {
	_, now := p.fit(n) // a state on the way can need more
	r := n.Rect
	r.H = min(r.H, n.Pad.Top+max(now.Height, n.Content.Height(n.Inner().W, layout.Names))+n.Pad.Bottom)
	return r
}

func (p *painter) panel(n *layout.Node) {
	p.rect(n.Rect, panelRadius, draw.Plate, draw.Line).ID = "zone:" + n.Name
}

func boxFrame(look flow.Box) func(*painter, *layout.Node) {
	return func(p *painter, n *layout.Node) { p.box(n.Rect, look) }
}

// indexer returns the panel that the items and the indexes share.
func (p *painter) indexer() layout.Rect {
	return p.first(StorePart).Union(p.first(IndexPart, StorePart))
}

func (p *painter) queueFrame(n *layout.Node) {
	p.box(n.Rect, flow.QueueBox)
	p.heading(n, diagram.WorkqueueTitle, FIFO)
}

func (p *painter) informerFrame(n *layout.Node) {
	p.box(n.Rect, flow.InformerBox)
	if p.nodes[StorePart] != nil {
		p.rect(p.indexer(), panelRadius, draw.Plate, draw.Line)
	}
	switch {
	case p.v.Plan != Store:
		p.heading(n, "diagram.informer", Workqueue)
	case p.nodes[handlerParts[0]] != nil: // handlers are not part of the Indexer
		p.heading(n, "diagram.informer.store", "")
	default:
		p.heading(n, "diagram.indexer.box", "")
	}
}

// first returns the rectangle of the first of some parts that the layout has, or the zero value.
func (p *painter) first(names ...string) layout.Rect {
	for _, name := range names {
		if n := p.nodes[name]; n != nil {
			return n.Rect
		}
	}
	return layout.Rect{}
}

// heading writes the title of an open box. If both boxes are open, it adds a link to the plan in which this
// one is closed.
func (p *painter) heading(n *layout.Node, key, closedIn string) {
	room := n.Inner().Inset(layout.Even(2, 0))
	if p.hasDownwardTrack() || n.Name == QueueBox && p.isStacked() { // the main track passes it
		room = room.Inset(layout.Insets{Left: p.m.aisle - 2})
	}
	y := n.Rect.Y + n.Pad.Top/2 + p.titleSize()*0.36
	if p.v.Links && p.v.Plan == All && room.W > 130 {
		link := p.Words(room.Right(), y, p.style.Size, draw.End, draw.Text2, draw.Regular(p.say("diagram.close")))
		link.ID = PlanPrefix + closedIn
		room.W -= draw.Width(link.Runs, link.Size) + 8
	}
	title := p.title("", key)
	title.Runs[0].Size = p.titleSize()
	written := p.oneLine(room.X, y, room.W, title)
	written.Part = diagram.BoxMark
	room.Y = y - 15
	p.callsInHeading(n, room.Inset(layout.Insets{Left: draw.Width(written.Runs, written.Size) + 16}))
}

// oneLine writes a title, with its explanation if that fits.
func (p *painter) oneLine(x, y, room float64, title *flow.Text) *draw.Shape {
	runs := slices.Concat(title.Runs, title.Gloss)
	if draw.Width(runs, p.style.Size) > room {
		runs = title.Runs
	}
	return p.Words(x, y, p.style.Size, draw.Start, draw.Text, runs...)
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
	if p.ended() && part != ServerPart && part != footerPart {
		turnGrey(p.Out[first:])
	}
}

func turnGrey(shapes []draw.Shape) {
	fade := func(ink *draw.Ink) {
		if ink.IsToken() {
			*ink = draw.Text3
		}
		*ink = cmp.Or(grey[*ink], *ink)
	}
	for i := range shapes {
		s := &shapes[i]
		fade(&s.Fill)
		fade(&s.Stroke)
		fade(&s.Hatch)
		s.Runs = slices.Clone(s.Runs)
		for j := range s.Runs {
			fade(&s.Runs[j].Ink)
		}
	}
}
