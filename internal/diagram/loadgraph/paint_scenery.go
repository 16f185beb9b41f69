package loadgraph

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// showScenery draws the boxes and the tracks.
func (p *painter) showScenery() {
	isOutage := p.g.Now() < p.g.settings.Outage
	p.layers = append(p.layers, p.piece("scenery", strconv.FormatBool(isOutage), func(c *draw.Canvas) {
		if p.hasInformer() {
			p.paintBox(c, flow.ServerBox, p.server, "loop.server")
			p.paintBox(c, flow.InformerBox, p.informer, "diagram.informer")
			paintRect(c, layout.Square(p.handler, 28), 8, draw.Plate, draw.Line)
			c.Words(p.handler.X-20, p.handler.Y+8, textSize, draw.End, draw.Text2, draw.Regular(p.g.settings.Handler))
		}
		p.paintBox(c, flow.QueueBox, p.workqueue, diagram.WorkqueueTitle)
		if isOutage {
			diagram.PaintSets(c, p.dirty, rect{})
			flow.Box{Fill: draw.Err, Edge: draw.Err}.Paint(c, p.processing)
		} else {
			diagram.PaintSets(c, p.dirty, p.processing)
		}
		p.paintTracks(c)
		lane := diagram.PaintLane(c, p.lane)
		lane.R = min(lane.R, p.token) // its dots reach into the corners
		diagram.PaintHeapBox(c, p.heap)
		diagram.PaintGate(c, pt(p.dirty.X, p.laneY), draw.Right, diagram.SmallToken)
		if !p.hasCards {
			paintRect(c, p.crew.Inset(layout.Even(-3, -2)), 6, draw.Plate, draw.Proc).StrokeAlpha = 0.45
		}
	}))
}

func (p *painter) titleOf(key string) draw.Run { return draw.Bold(strings.Trim(p.view.Text(key), "*")) }

func (p *painter) titleLine(box rect) line {
	return line{box.X + 10, box.Right() - 10, box.Y + p.title + p.pad - 4}
}

func (p *painter) paintBox(c *draw.Canvas, box flow.Box, r rect, key string) {
	box.Paint(c, r)
	l := p.titleLine(r)
	c.Words(l.left, l.y, p.title, draw.Start, draw.Text, p.titleOf(key))
}

func (p *painter) paintTracks(c *draw.Canvas) {
	const sign = 5.5
	isLimited := p.g.settings.Handler == load.LimitedAdd
	for t := range tracks {
		if t != limitTrack || isLimited {
			diagram.PaintTrack(c, p.rail, p.way(t)...)
		}
	}
	middle := p.flagRow.Centre().Y
	diagram.Chevron(c, pt(p.getX, middle), draw.Down, sign)
	diagram.Chevron(c, pt((p.heap.Right()+p.processing.X)/2, p.returnY), draw.Left, sign)
	diagram.Chevron(c, pt(p.dueX, middle), draw.Up, sign)
	if isLimited {
		diagram.Chevron(c, pt(p.dueX, middle+14), draw.Down, sign)
	}
	if p.hasInformer() {
		diagram.Chevron(c, pt(p.source.X, (p.server.Bottom()+p.informer.Y)/2), draw.Down, sign)
		diagram.Chevron(c, pt((p.informer.Right()+p.workqueue.X)/2, p.laneY), draw.Right, sign)
	}
}

// showLegend says what the dots and the tokens stand for.
func (p *painter) showLegend() {
	l := p.titleLine(p.workqueue)
	l.left += draw.Width([]draw.Run{p.titleOf(diagram.WorkqueueTitle)}, p.title) + 12
	p.write(&l, draw.Start, draw.Text2, p.count("loadgraph.scale", p.key.scale))
	sample, colours := "", ""
	if t := &p.g.traffic; t.now < t.sampledUntil {
		sample = p.view.Text("loadgraph.sample")
	}
	if p.g.settings.Objects > bands {
		colours = p.view.Text("loadgraph.colours")
	}
	p.write(&l, draw.End, draw.Text2, sample)
	p.write(&l, draw.Start, draw.Text2, colours)
}

// showInformer draws the objects in the order of their keys. They are pale until they have been reconciled.
func (p *painter) showInformer() {
	objects := p.g.run.Objects()
	l := p.titleLine(p.server)
	l.y += 18
	p.write(&l, draw.Start, draw.Text2, p.count("loadgraph.objects", len(objects)))
	scale := p.cacheScale
	l = line{p.cacheArea.X, p.cacheArea.Right(), p.cacheArea.Y - 6}
	p.write(&l, draw.Start, draw.Text2, p.count("loadgraph.cache", scale))
	p.showDots("cache", p.cacheGrid, dotsFor(len(objects), scale), p.cacheGrid.At, func(i int) dot {
		d := dot(p.g.bandOf(i*scale)) | asObject
		if !objects[min((i+1)*scale, len(objects))-1].HasSucceeded {
			d |= asPale
		}
		return d
	})
	l = line{p.cacheArea.X, p.cacheArea.Right(), p.informer.Bottom() - 9}
	p.explain(&l, neutral|asObject, draw.Text2, p.count("loadgraph.reconciled", p.counts.reconciled))
}
