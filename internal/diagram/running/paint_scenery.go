package running

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// paintScenery draws the boxes, the tracks and the labels that no key changes.
func (p *painter) paintScenery(c *draw.Canvas) {
	if p.isLive {
		defer p.noteLabels(c)
	}
	flow.ServerBox.Paint(c, p.server).ID = "zone:" + pipeline.ServerPart
	informer := flow.InformerBox
	if p.key.isCut {
		informer = flow.Box{Fill: draw.Err, Edge: draw.Err}
	}
	informer.Paint(c, p.informer)
	if p.hasQueue() {
		flow.QueueBox.Paint(c, p.workqueue)
		flow.ReconcileBox.Paint(c, p.reconcile).FillAlpha = 0.6
		diagram.PaintSets(c, p.dirty, p.processing)
	}
	if p.isChain {
		p.paintChain(c)
	} else if p.hasRows {
		p.paintRows(c)
	} else {
		p.paintWatch(c)
	}
	if p.hasQueue() {
		p.paintTracks(c)
		p.paintSigns(c)
	} else if !p.hasRows {
		diagram.PaintTrack(c, p.rail, p.reflector.Centre(), p.handler.Centre())
		diagram.PaintTrack(c, p.rail, p.branch, p.door)
	}
	p.paintServer(c)
	if !p.hasRows {
		p.paintInformer(c)
	}
	if !p.hasQueue() {
		p.paintNoQueue(c)
		return
	}
	p.paintQueueLabels(c)
	p.paintWorkers(c)
	if p.hasSlots && p.arrangement == wide {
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
	if p.arrangement == tall && (!p.view.Live || p.isChain) {
		at.X = p.serverArea.X + 3
	}
	if p.arrangement == tall && p.hasWrites {
		at.X += gutter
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
		lines = draw.Wrap(p.view.Source, room, room, diagram.LabelSize, false, 4)
	}
	for i, line := range lines {
		paintSmall(c, pt(source.X, source.Y+float64(i)*lineH), draw.Start, shorten(&flow.Names{}, line, room))
	}
	p.sourceEnd = source.X + smallWidth(p.view.Source)
	if p.arrangement == tall && !p.view.Live {
		p.paintShapeLegend(c, p.sourceEnd, pt(p.server.Right()-p.pad, at.Y))
	}
	if p.pods > 0 {
		p.paintPods(c)
	}
}

// paintPods draws the objects of a simulated API server on a panel, at which the watch starts.
func (p *painter) paintPods(c *draw.Canvas) {
	p.serverGrid = namedCells(p.serverArea, p.pods, p.token+8, p.nameW, shortestNameW)
	if p.serverGrid.Cells == 0 { // a Pod is a button, so it keeps at least its tag
		p.serverGrid = squareCells(diagram.FitGrid(p.serverArea, p.pods, p.token+2, smallestPitch))
	}
	panel := p.serverArea
	panel.H = p.serverGrid.At(p.pods-1).Y + p.serverGrid.Pitch/2 - panel.Y
	paintRect(c, panel.Inset(layout.Even(0, -2)), 8, draw.Plate, draw.Line)
	for i, o := range p.g.server.objects.sorted() {
		c.As("obj:"+pipeline.ServerPart+":"+o.key, func() { p.paintToken(c, p.servedLook(o), p.serverGrid.At(i)) })
	}
}

func (p *painter) servedLook(o *object) look {
	return p.fitted(roleResting, o, p.serverGrid.TokenSize(p.token), p.serverGrid.room())
}

func (p *painter) servedAt(o *object) point { return p.serverGrid.At(p.g.server.objects.position(o)) }

func (p *painter) paintInformer(c *draw.Canvas) {
	var beside point
	if p.hasWrites {
		beside = p.paintOpened(c)
	} else {
		beside = p.paintTitle(c, p.titleLine(p.informer), "diagram.informer")
	}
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

func (p *painter) laneLabelY() float64 { return p.lane.Y - p.pad/2 - 3 }

// queueLabelX returns where the lane's name starts.
func (p *painter) queueLabelX() float64 {
	if p.view.Live { // its count is a link, and can be large
		return p.lane.Right() - 3*p.label - 76
	}
	return p.lane.Right() - 3*p.label - 58
}

// setLabelEnd returns where the names of the processing set and of the overlap end.
func (p *painter) setLabelEnd() float64 { return p.getX - p.pad - 3 }

func (p *painter) processingLabelX() float64 {
	return p.betweenColumns(p.setLabelEnd() - p.setLabelW() + 3)
}

func (p *painter) paintQueueLabels(c *draw.Canvas) {
	p.paintTitle(c, p.titleLine(p.workqueue), diagram.WorkqueueTitle)
	diagram.PaintLane(c, p.lane).ID = "zone:" + pipeline.QueuePart
	diagram.PaintGate(c, pt(p.dirty.X, p.laneY), draw.Right, p.token)
	diagram.PaintHeapBox(c, p.heapArea)
	left := p.dirty.X + p.pad + 2
	if p.hasPriorities {
		p.heading(c, pt(left, p.laneLabelY()), p.queueLabelX()+3*p.label-left, "", c.Msg("running.ready"))
		p.heading(c, pt(p.processing.X+p.pad/2+2, p.heapLabel().Y), p.setLabelEnd()-p.processing.X-p.token/2, "", c.Msg("running.locked"))
		p.heading(c, p.heapLabel(), 0, "", c.Msg(p.heapName()))
		return
	}
	p.heading(c, pt(left, p.laneLabelY()), p.queueLabelX()-left-10, "dirty", c.Msg(diagram.DirtyTitle))
	p.heading(c, pt(p.queueLabelX(), p.laneLabelY()), 0, pipeline.QueuePart, c.Msg(diagram.LaneTitle))
	p.paintProcessingLabels(c)
	p.heading(c, p.heapLabel(), 0, pipeline.HeapPart, c.Msg(p.heapName()))
}

func (p *painter) paintProcessingLabels(c *draw.Canvas) {
	if p.isStacked() {
		p.paintStackedLabels(c)
		return
	}
	paintSmall(c, pt(p.setLabelEnd(), p.processing.Y+diagram.LabelSize), draw.End, c.Msg(diagram.BothTitle))
	name := pt(p.processingLabelX(), p.dirty.Bottom()+p.label+p.pad/4)
	p.heading(c, name, 0, pipeline.ProcessingPart, c.Msg(diagram.ProcessingTitle))
}
