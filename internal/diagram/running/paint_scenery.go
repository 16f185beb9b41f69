package running

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// paintScenery draws the boxes, the tracks and the labels that no key changes.
func (p *painter) paintScenery(c *draw.Canvas) {
	flow.ServerBox.Paint(c, p.server).ID = "zone:" + pipeline.ServerPart
	informer := flow.InformerBox
	if p.key.isCut {
		informer = flow.Box{Fill: draw.Err, Edge: draw.Err}
	}
	informer.Paint(c, p.informer)
	flow.Box{Fill: draw.Plate, Edge: flow.QueueBox.Edge}.Paint(c, p.workqueue)
	flow.ReconcileBox.Paint(c, p.reconcile).FillAlpha = 0.6
	p.paintSets(c)
	p.paintWatch(c)
	p.paintTracks(c)
	p.paintSigns(c)
	p.paintServer(c)
	p.paintInformer(c)
	p.paintQueueLabels(c)
	p.paintWorkers(c)
	if p.view.Live && p.arrangement == wide {
		flow.PaintSlot(c, pipeline.ChangesSlot, p.serverSlot)
		flow.PaintSlot(c, pipeline.SettingsSlot, p.settingsSlot)
	}
}

func (p *painter) titleLine(box rect) point { return pt(box.X+p.titleInset, box.Y+p.title+p.pad/2) }

// paintTitle names a box, and returns where the name ends.
func (p *painter) paintTitle(c *draw.Canvas, at point, key string) point {
	name := draw.Bold(strings.Trim(c.Msg(key), "*"))
	c.Words(at.X, at.Y, p.title, draw.Start, draw.Text, name)
	return pt(at.X+diagram.TextWidth(p.title, name)+10, at.Y)
}

func (p *painter) paintServer(c *draw.Canvas) {
	at := p.titleLine(p.server)
	if p.arrangement == tall && !p.view.Live {
		at.X = p.serverArea.X + 3
	}
	p.inZone(c, pipeline.ServerPart)
	beside := p.paintTitle(c, at, "loop.server")
	source := pt(at.X, at.Y+p.title+1)
	if p.arrangement == tall {
		source = beside
	}
	if p.arrangement == compact && p.view.Live {
		source.Y = p.serverArea.Y + lineH
	}
	room := p.server.Right() - source.X - 2
	lines := []string{p.view.Source}
	if source.Y > p.serverArea.Y {
		lines = draw.Wrap(p.view.Source, room, room, diagram.TagSize, false, 4)
	}
	for i, line := range lines {
		paintSmall(c, pt(source.X, source.Y+float64(i)*lineH), draw.Start, shorten(&flow.Names{}, line, room))
	}
	if p.arrangement == tall {
		p.paintShapeLegend(c, source.X+smallWidth(p.view.Source), pt(p.server.Right()-p.pad, at.Y))
	}
	cells := p.serverGrid()
	for i, o := range p.served() {
		c.As("obj:"+pipeline.ServerPart+":"+o.key, func() {
			p.paintToken(c, look{object: o, size: cells.TokenSize(p.token)}, cells.At(i))
		})
	}
}

// served returns the objects in the API server's box.
func (p *painter) served() []*object {
	if p.view.Live {
		return nil
	}
	return p.g.server.objects.sorted()
}

func (p *painter) serverGrid() diagram.Grid {
	pitch := 38.0
	if p.arrangement == compact {
		pitch = p.token + 2 // three columns
	}
	return diagram.FitGrid(p.serverArea, len(p.served()), pitch, smallestPitch)
}

func (p *painter) paintInformer(c *draw.Canvas) {
	beside := p.paintTitle(c, p.titleLine(p.informer), "diagram.informer")
	if p.arrangement == tall {
		beside = pt(p.titleLine(p.informer).X, p.reflector.Bottom()+6)
	}
	if p.key.isCut {
		c.Words(beside.X, beside.Y, p.note, draw.Start, draw.Err, draw.Bold(c.Msg("running.watch.cut")))
	}
	p.paintStation(c, p.reflector, pipeline.ReflectorPart, "Reflector")
	p.paintStation(c, p.fifo, pipeline.FIFOPart, "FIFO")
	p.paintStation(c, p.handler, pipeline.HandlersPart, "Handler")
	paintRect(c, p.indexer, 8, draw.Plate, draw.Line).ID = "zone:" + pipeline.StorePart
	paintRect(c, p.indexes, 0, draw.None, draw.None).ID = "zone:" + pipeline.IndexPart
}

func (p *painter) paintStation(c *draw.Canvas, r rect, zone, name string) {
	paintRect(c, r, 8, draw.Plate, draw.Line).ID = "zone:" + zone
	p.inZone(c, zone)
	if p.arrangement == tall {
		c.Words(p.titleLine(p.informer).X, r.Centre().Y+4, p.label, draw.Start, draw.Text, draw.Bold(name))
		return
	}
	c.Words(r.Centre().X, r.Y-p.pad/2-2, p.label, draw.Middle, draw.Text, draw.Bold(name))
}

// paintSets draws the dirty set, and the processing set that overlaps it.
func (p *painter) paintSets(c *draw.Canvas) {
	d, o := p.dirty, p.overlap
	top := pt(d.Centre().X, d.Y)
	outline := diagram.Rounded(top, pt(d.Right(), d.Y), pt(d.Right(), o.Bottom()), pt(o.X, o.Bottom()),
		pt(o.X, d.Bottom()), pt(d.X, d.Bottom()), pt(d.X, d.Y), top)
	dirty := c.Path(outline.Close(), draw.Dirty, 1.2)
	dirty.ID = "zone:dirty"
	dirty.Fill = draw.Lit
	dirty.FillAlpha = 0.5
	dirty.StrokeAlpha = 0.5
	paintRect(c, p.heapArea, 0, draw.None, draw.None).ID = "zone:" + pipeline.HeapPart
	held := paintRect(c, p.processing, 10, draw.Proc, draw.None)
	held.ID = "zone:" + pipeline.ProcessingPart
	held.FillAlpha = 0.08
	border := paintRect(c, p.processing, 10, draw.None, draw.Proc)
	border.StrokeWidth = 2 // high contrast doubles this width, to tell the sets apart
	border.StrokeAlpha = 0.35
}

func (p *painter) laneLabelY() float64 { return p.lane.Y - p.pad/2 - 3 }

// queueLabelX returns where the lane's name starts.
func (p *painter) queueLabelX() float64 {
	return p.lane.X + max(40, min(p.lane.W*0.55, p.lane.W-13*p.label))
}

func (p *painter) paintQueueLabels(c *draw.Canvas) {
	p.paintTitle(c, p.titleLine(p.workqueue), "running.workqueue")
	lane := paintRect(c, p.lane, p.lane.H/2, draw.Plate, draw.Dirty)
	lane.ID = "zone:" + pipeline.QueuePart
	lane.StrokeAlpha = 0.5
	left := p.dirty.X + p.pad + 2
	p.heading(c, pt(left, p.laneLabelY()), p.queueLabelX()-left-10, "dirty", c.Msg("stage.dirty"))
	p.heading(c, pt(p.queueLabelX(), p.laneLabelY()), 0, pipeline.QueuePart, c.Msg("diagram.queue.name"))
	left = p.processing.X + p.pad - 1
	paintSmall(c, pt(left, p.bothY+4), draw.Start, c.Msg("diagram.both"))
	p.heading(c, pt(left, p.overlap.Bottom()+p.label+p.pad/2), 0, pipeline.ProcessingPart, c.Msg("diagram.processing"))
	p.heading(c, p.heapLabel(), 0, pipeline.HeapPart, c.Msg(p.heapName()))
	for i := range min(3, p.heapSlots()) { // an empty heap still looks like a tree
		p.paintEdge(c, i, draw.Line, 0)
	}
	for i := range min(3, p.heapSlots()) {
		at, size := p.heapSlot(i)
		c.Disc(at.X, at.Y, size/3, draw.Plate, draw.Line, 1.5)
	}
}

func (p *painter) paintWorkers(c *draw.Canvas) {
	at := pt(p.reconcile.X+p.pad+2, p.reconcile.Centre().Y+p.title/3)
	if p.arrangement == wide && p.view.Live {
		at = p.titleLine(p.reconcile)
	}
	beside := p.paintTitle(c, at, "diagram.reconcile")
	if p.view.Live {
		p.heading(c, beside, p.workerBox(0).X-beside.X, "", c.Msg("live.simulated"))
	}
	for i := range p.columns {
		box := p.workerBox(i)
		frame := paintRect(c, box, min(8, box.W/4), draw.Plate, draw.Proc)
		number := strconv.Itoa(i + 1)
		frame.ID = "base:W" + number
		frame.StrokeAlpha = 0.45
		if i >= min(p.g.queue.size, p.g.plan.workers) { // it is about to start or to leave
			frame.Fill = draw.None
			frame.Dash = [2]float64{3, 3}
		}
		bar := p.progressBar(i)
		paintRect(c, bar, bar.H/2, draw.Body, draw.None)
		for _, name := range []string{"W" + number, number} {
			if diagram.TextWidth(p.label, draw.Bold(name)) <= box.W-2 {
				c.Words(box.Centre().X, (box.Y+bar.Y)/2+p.label/3+1, p.label, draw.Middle, draw.Text, draw.Bold(name))
				break
			}
		}
	}
}
