package running

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// tourFrame is Frame for the tour.
func (p *painter) tourFrame() diagram.Frame {
	p.update(&p.scenery, stamp{p.g.server.version}, p.paintTourScenery)
	if p.has(IndexPart) {
		p.update(&p.indexLayer, stamp{p.g.cache.indexVersion}, p.paintIndexes)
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
	p.paintTracks(c)
	p.paintSigns(c)
	c.Out = slices.DeleteFunc(c.Out, p.isUnexplained)
	p.paintWatch(c)
	p.paintServer(c)
	p.paintTourInformer(c)
	p.paintWorkers(c)
	if !p.has(QueuePart) {
		p.paintPendingLabels(c)
		return
	}
	p.paintQueueLabels(c)
	p.paintPartThatIsOff(c)
}

// isUnexplained reports whether a shape of the shared workqueue belongs to a part that the tour has not reached.
func (p *painter) isUnexplained(s draw.Shape) bool {
	isProcessing := s.Kind == draw.Rect && s.Y == p.sets.Processing.Y && s.W == p.sets.Processing.W
	return s.ID == diagram.GateID && !p.has(DirtyPart) || isProcessing && !p.has(ProcessingPart)
}

// paintPendingLabels names the lane of a controller without a workqueue, and the part that is off.
func (p *painter) paintPendingLabels(c *draw.Canvas) {
	p.heading(c, pt(p.sets.Lane.X+p.pad, p.laneLabelY()), 0, "", c.Msg(p.pendingTitle()))
	corner := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
	switch {
	case p.lacks(InformerPart):
		p.paintOff(c, corner, draw.End, "diagram.informer")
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
	p.paintReconcileBox(c)
	if p.has(DirtyPart) {
		p.sets.PaintSets(c)
	}
}

// paintPartThatIsOff draws a dashed frame in place of a part after the queue.
func (p *painter) paintPartThatIsOff(c *draw.Canvas) {
	switch {
	case p.lacks(DirtyPart):
		paintGhost(c, p.sets.Dirty, draw.Dirty)
		p.paintOff(c, p.dirtyLabel(), draw.Start, diagram.DirtyTitle)
	case p.lacks(ProcessingPart):
		paintGhost(c, p.sets.Processing, draw.Proc)
		p.paintOff(c, p.processingLabel(), draw.Start, diagram.ProcessingTitle)
	case p.lacks(HeapPart):
		paintGhost(c, p.sets.Heap, draw.Wait)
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
