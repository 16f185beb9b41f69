package running

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// tourFrame is Frame for the tour.
func (p *painter) tourFrame() diagram.Frame {
	p.update(&p.scenery, [4]int{p.g.server.version}, p.paintTourScenery)
	if p.has(IndexPart) {
		p.update(&p.indexLayer, [4]int{p.g.cache.indexVersion}, p.paintIndexes)
	}
	if p.has(InformerPart) {
		p.showCache()
	}
	p.showLitTracks()
	p.placeLine()
	p.showWorkers()
	p.line.leaving = p.line.drawn
	p.showQueue()
	if p.has(HeapPart) {
		p.showHeap()
	}
	tripPainter{p}.showChanges()
	tripPainter{p}.showTrips()
	p.showTour()
	p.layers = append(p.layers[:0], p.scenery.shapes, p.cacheLayer.shapes, p.indexLayer.shapes, p.backlog.shapes)
	return p.stack.Frame(p.passing, p.layers...)
}

// paintTourScenery is paintScenery with only the parts that the tour has reached. A part that is off has a dashed frame.
func (p *painter) paintTourScenery(c *draw.Canvas) {
	p.paintTourBoxes(c)
	p.paintTourTracks(c)
	p.paintWatch(c)
	p.paintServer(c)
	p.paintTourInformer(c)
	diagram.PaintLane(c, p.lane).ID = "zone:" + pipeline.QueuePart
	p.paintWorkers(c)
	if !p.has(QueuePart) {
		p.paintPendingLabels(c)
		return
	}
	p.paintTitle(c, p.titleLine(p.workqueue), diagram.WorkqueueTitle)
	p.heading(c, pt(p.queueLabelX(), p.laneLabelY()), 0, pipeline.QueuePart, c.Msg(diagram.LaneTitle))
	p.paintTourParts(c)
}

// paintPendingLabels names the lane of a controller without a workqueue, and the part that is off.
func (p *painter) paintPendingLabels(c *draw.Canvas) {
	p.heading(c, pt(p.lane.X+p.pad, p.laneLabelY()), 0, "", c.Msg(p.pendingTitle()))
	corner := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
	switch {
	case p.lacks(InformerPart):
		p.paintOff(c, pt(corner.X, p.titleLine(p.informer).Y), draw.End, "diagram.informer")
	case p.lacks(QueuePart):
		p.paintOff(c, corner, draw.End, diagram.WorkqueueTitle)
	}
}

func (p *painter) pendingTitle() string {
	if p.lacks(InformerPart) {
		return "running.tour.changed"
	}
	return "running.tour.pending"
}

// informerWithLane returns the informer's box without a workqueue, when the notifications wait inside it.
func (p *places) informerWithLane() rect {
	return between(p.informer.X, p.informer.Y, p.workqueue.Right(), p.workqueue.Bottom())
}

func (p *painter) paintTourBoxes(c *draw.Canvas) {
	flow.ServerBox.Paint(c, p.server).ID = "zone:" + pipeline.ServerPart
	switch {
	case p.lacks(InformerPart):
		paintGhost(c, p.informerWithLane(), flow.InformerBox.Edge)
	case !p.has(QueuePart):
		flow.InformerBox.Paint(c, p.informerWithLane())
	default:
		flow.InformerBox.Paint(c, p.informer)
		flow.QueueBox.Paint(c, p.workqueue)
	}
	flow.ReconcileBox.Paint(c, p.reconcileBox).FillAlpha = 0.6
	var dirty, processing rect
	if p.has(DirtyPart) {
		dirty = p.drawnDirty()
	}
	if p.has(ProcessingPart) {
		processing = p.processing
	}
	diagram.PaintSets(c, dirty, processing)
}

// showsOverlap reports whether the way of a key that changes during its reconcile is drawn. The real queue has it
// before the tour explains it, so an earlier stop draws it if the reader's click sends a key that way.
func (p *places) showsOverlap() bool { return p.hasOverlap || p.has(ProcessingPart) }

// drawnDirty returns the dirty set, which is only as tall as the lane until it needs the overlap.
func (p *places) drawnDirty() rect {
	if p.showsOverlap() || p.part >= ProcessingPart {
		return p.dirty
	}
	return between(p.dirty.X, p.dirty.Y, p.dirty.Right(), p.lane.Bottom()+p.pad)
}

func (p *painter) paintTourTracks(c *draw.Canvas) {
	entry := pt(p.lane.X+p.rail, p.laneY)
	diagram.PaintTrack(c, p.rail, p.reflector.Centre(), pt(p.retryX, p.laneY), entry)
	if p.has(InformerPart) {
		diagram.PaintTrack(c, p.rail, p.branch, p.door)
	}
	if p.showsOverlap() {
		diagram.PaintTrack(c, p.rail, p.toBoth(p.columns-1)...)
	}
	if p.lacks(HeapPart) {
		diagram.PaintTrack(c, p.rail, append(p.pastHeap(0), entry)...)
	} else if p.has(HeapPart) {
		p.paintTrackFromHeap(c)
		p.paintTrackToHeap(c)
	}
	for i := range p.columns {
		diagram.PaintTrack(c, p.rail, p.toWorker(i)...)
	}
	for i := range p.columns {
		p.paintColumn(c, i, p.showsOverlap())
	}
	p.paintTourSigns(c)
}

func (p *painter) paintTourSigns(c *draw.Canvas) {
	toCache := draw.Down
	if p.arrangement == tall {
		toCache = draw.Right
		paintChevron(c, pt(p.retryX, p.workqueue.Y+16), draw.Down)
	}
	if p.has(InformerPart) {
		paintChevron(c, mix(p.branch, p.door, 0.6), toCache)
	}
	paintChevron(c, pt(p.getX, p.dirty.Bottom()+p.pad+4), draw.Down)
	if p.showsOverlap() {
		done := pt((p.doneX+p.processing.X)/2, p.bothY)
		paintChevron(c, done, draw.Left)
		paintSmall(c, pt(done.X, done.Y+p.rail/2+11), draw.Middle, "Done")
	}
	if p.part >= HeapPart {
		paintChevron(c, p.heapDoor(), draw.Left)
		paintChevron(c, pt(p.retryX, p.bothY), draw.Up)
	}
	if p.arrangement != wide {
		return
	}
	above := p.laneY - p.token/2 - 9
	request := "watch"
	if p.lacks(InformerPart) {
		request = "LIST"
	}
	paintSmall(c, pt(p.watchGap().X, above), draw.Middle, request)
	if p.has(QueuePart) {
		paintSmall(c, pt((p.workqueue.X+p.dirty.X)/2, above), draw.Middle, "Add")
		paintSmall(c, pt(p.getX+1, p.getY+p.token/2+12), draw.Middle, "Get")
	}
	if p.part >= HeapPart {
		paintSmall(c, pt(p.processing.X+3, p.getY-p.rail), draw.Start, c.Msg("running.error"))
	}
	if p.part == IndexPart {
		y := p.reconcile.Centre().Y
		c.Line(p.indexer.Right(), y, p.reconcile.X, y, draw.Neutral, 1.2).Dash = [2]float64{3, 3}
		paintSmall(c, pt((p.informer.Right()+p.reconcile.X)/2, y-6), draw.Middle, c.Msg("diagram.reads"))
	}
}

// paintTourParts names the parts after the queue.
func (p *painter) paintTourParts(c *draw.Canvas) {
	dirtyName := pt(p.dirty.X+p.pad+2, p.laneLabelY())
	if p.has(DirtyPart) {
		diagram.PaintGate(c, pt(p.dirty.X, p.laneY), draw.Right, p.token)
		p.heading(c, dirtyName, p.queueLabelX()-dirtyName.X-10, "dirty", c.Msg(diagram.DirtyTitle))
	}
	if p.has(ProcessingPart) {
		p.paintProcessingLabels(c)
	}
	if p.has(HeapPart) {
		diagram.PaintHeapBox(c, p.heapArea)
		p.heading(c, p.heapLabel(), 0, pipeline.HeapPart, c.Msg(p.heapName()))
	}
	switch {
	case p.lacks(DirtyPart):
		paintGhost(c, p.drawnDirty(), draw.Dirty)
		p.paintOff(c, dirtyName, draw.Start, diagram.DirtyTitle)
	case p.lacks(ProcessingPart):
		paintGhost(c, p.processing, draw.Proc)
		p.paintOff(c, pt(p.setLabelEnd(), p.processing.Y+p.label+2), draw.End, diagram.ProcessingTitle)
	case p.lacks(HeapPart):
		paintGhost(c, p.heapArea, draw.Wait)
		p.paintOff(c, p.heapLabel(), draw.Start, diagram.HeapTitle)
	case p.lacks(IndexPart):
		paintGhost(c, p.indexes, draw.Neutral)
		name := pt(p.indexes.X+p.pad-2, p.indexes.Y+p.label+2) // on two lines, because the box can be narrow
		p.heading(c, name, 0, "", c.Msg("running.tour.index"))
		c.Words(name.X, name.Y+p.label+4, p.label, draw.Start, draw.Text2, draw.Regular(c.Msg("running.tour.off")))
	}
}

func paintGhost(c *draw.Canvas, r rect, ink draw.Ink) {
	frame := paintRect(c, r, 10, draw.None, ink)
	frame.StrokeWidth, frame.Dash = 1.5, [2]float64{6, 5}
}

// paintOff writes the name in a part's title, and that the part is off.
func (p *painter) paintOff(c *draw.Canvas, at point, anchor draw.Anchor, title string) {
	name, _, _ := strings.Cut(c.Msg(title), "  ")
	c.Words(at.X, at.Y, p.label, anchor, draw.Text, draw.Bold(strings.Trim(name, "*")), draw.Inked(" "+c.Msg("running.tour.off"), draw.Text2))
}

// tourCardName returns what the scenery writes on a worker's card.
func (p *painter) tourCardName(name string) string {
	switch {
	case p.lacks(InformerPart):
		return p.view.Text("running.tour.loop.short")
	case !p.has(QueuePart):
		return "Handler"
	case p.namesTasks():
		return ""
	}
	return name
}

// namesTasks reports whether a card says what its worker has, because the token can be elsewhere.
func (p *painter) namesTasks() bool { return p.part >= DirtyPart && p.part <= HeapPart }
