package running

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// paintScenery draws the boxes, the tracks and the labels that no key changes.
func (p *painter) paintScenery(c *draw.Canvas) {
	flow.ServerBox.Paint(c, p.server).ID = "zone:" + pipeline.ServerPart
	informer := flow.InformerBox
	if p.key.isCut {
		informer = flow.Box{Fill: draw.Err, Edge: draw.Err}
	}
	informer.Paint(c, p.informer)
	if p.hasQueue() {
		flow.QueueBox.Paint(c, p.workqueue)
		p.paintReconcileBox(c)
		p.sets.PaintSets(c)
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
		note, at := draw.Rich(c.Msg("live.simulated"), draw.Text2, p.note), pt(p.strip.X+p.titleInset, p.strip.Centre().Y+5)
		if p.isReal() && at.X+textWidth(p.note, note...) <= p.settingsSlot.X {
			c.Words(at.X, at.Y, p.note, draw.Start, draw.Text, note...)
		}
	}
}

func (p *painter) titleLine(box rect) point { return pt(box.X+p.titleInset, box.Y+p.title+p.pad/2) }

// paintTitle names a box, and returns where the name ends.
func (p *painter) paintTitle(c *draw.Canvas, at point, key string) point {
	name := draw.Bold(strings.Trim(c.Msg(key), "*"))
	c.Words(at.X, at.Y, p.title, draw.Start, draw.Text, name)
	return pt(at.X+textWidth(p.title, name)+10, at.Y)
}

func (p *painter) paintServer(c *draw.Canvas) {
	at := p.titleLine(p.server)
	if p.arrangement == tall {
		at.X = p.serverArea.X + 3
		if p.pods == 0 && !p.isChain { // the track starts beside it
			at.X = p.source.X + 14
		}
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
	lines := draw.WrapName(draw.Regular(p.view.Source), diagram.LabelSize, room)
	if mostLines := [...]int{wide: 2, compact: 8, tall: 1}; len(lines) > mostLines[p.arrangement] { // it is small print
		lines = nil
	}
	// In a wide chain, the box also names each kind beside its track.
	namesKinds := p.isChain && p.arrangement == wide && len(p.rows) > 0
	if namesKinds && p.reachesFirstKind(source, lines) {
		lines = nil
	}
	for i, line := range lines {
		paintSmall(c, pt(source.X, source.Y+float64(i)*(lineH-2)), draw.Start, line)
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
	pods, panel := p.g.server.objects.sorted(), p.serverArea
	p.serverGrid, p.serverRoster = namedCells(panel, p.pods, p.token, 8, p.keyW, 0), nil
	if p.serverGrid.Cells == 0 {
		p.serverRoster = p.rosterByOwner(c, pods, panel.Inset(layout.Even(p.pad/2, 0)), diagram.SmallToken+2)
		p.serverGrid = dotCells(diagram.FitGrid(panel, p.pods, p.token+2, smallestPitch))
	}
	panel.H = p.serverGrid.At(p.pods-1).Y + p.serverGrid.Pitch/2 - panel.Y
	if p.serverRoster != nil {
		panel.H = p.serverRoster.bottom - panel.Y
	}
	paintRect(c, panel.Inset(layout.Even(0, -2)), 8, draw.Plate, draw.Line)
	if p.serverRoster != nil {
		p.serverRoster.paintNames(c)
	}
	for _, o := range pods {
		c.As("obj:"+pipeline.ServerPart+":"+o.key, func() { p.paintToken(c, p.servedLook(o), p.servedAt(o)) })
	}
}

func (p *painter) servedLook(o *object) look {
	if p.serverRoster != nil {
		return dot(roleResting, o, p.serverRoster.dot)
	}
	return p.lookIn(roleResting, o, p.serverGrid.size, p.serverGrid.room())
}

func (p *painter) servedAt(o *object) point {
	if p.serverRoster != nil {
		return cmp.Or(p.serverRoster.at[o], p.source)
	}
	return p.serverGrid.At(p.g.server.objects.position(o))
}

func (p *painter) paintInformer(c *draw.Canvas) {
	var beside point
	if p.hasWrites {
		beside = p.paintOpened(c)
	} else {
		beside = p.paintTitle(c, p.titleLine(p.informer), "diagram.informer")
	}
	if p.arrangement == tall {
		beside = pt(p.titleLine(p.informer).X, p.indexer.Y-5)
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
	c.Words(r.Centre().X, r.Y-p.pad/2-2, p.label, draw.Middle, draw.Text, draw.Bold(name))
}

func (p *painter) laneLabelY() float64 { return p.sets.Lane.Y - 6 }

// dirtyLabel returns where the dirty set's name starts.
func (p *painter) dirtyLabel() point {
	line, _, _ := p.sets.Headings()
	return pt(line.X, p.laneLabelY())
}

func (p *painter) dirtyTitle() string {
	if p.hasPriorities {
		return "running.ready"
	}
	return diagram.DirtyTitle
}

func (p *painter) processingTitle() string {
	if p.hasPriorities {
		return "running.locked"
	}
	return diagram.ProcessingTitle
}

// queueLabelX returns where the lane's name starts.
func (p *painter) queueLabelX() float64 {
	countW := 50.0
	if p.view.Live { // it is a link, and can be large
		countW = 70
	}
	return p.sets.Dirty.Right() - 3*p.label - min(countW, p.sets.Lane.W*0.33) - 8
}

// processingLabel returns where the processing set's name starts.
func (p *painter) processingLabel() point {
	_, _, line := p.sets.Headings()
	return pt(line.X, line.Bottom()-6)
}

func (p *painter) processingNameW(c *draw.Canvas) float64 {
	return textWidth(p.label, c.Say(draw.Text, p.label, p.processingTitle())[0])
}

func (p *painter) paintQueueLabels(c *draw.Canvas) {
	zone := func(name string) string {
		if p.hasPriorities { // the Live view explains only client-go's queue
			return ""
		}
		return name
	}
	if p.view.Notice == "" || plateW(p.view.Notice) <= p.noteRoom() { // a long notice takes the place of the title
		p.paintTitle(c, p.titleLine(p.workqueue), diagram.WorkqueueTitle)
	}
	if p.has(DirtyPart) { // showLaneNote explains it
		p.heading(c, p.dirtyLabel(), 0, zone("dirty"), c.Msg(p.dirtyTitle()))
	}
	if !p.hasPriorities {
		p.heading(c, pt(p.queueLabelX(), p.laneLabelY()), 0, pipeline.QueuePart, c.Msg(diagram.LaneTitle))
	}
	if p.has(ProcessingPart) {
		const roomyLane = 320 // px
		room := p.keyRoom() - p.getSignW()
		if p.view.Live && p.sets.Lane.W < roomyLane { // the scale of a long queue can need this line
			room = 0
		}
		p.heading(c, p.processingLabel(), room, zone(pipeline.ProcessingPart), c.Msg(p.processingTitle()))
	}
	if _, both, _ := p.sets.Headings(); p.has(ProcessingPart) && both.W > 0 {
		paintSmall(c, pt(both.Centre().X, p.processingLabel().Y), draw.Middle, c.Msg(diagram.BothTitle))
	}
	if p.has(HeapPart) {
		diagram.PaintHeapBox(c, p.sets.Heap)
		p.heading(c, p.heapLabel(), 0, zone(pipeline.HeapPart), c.Msg(p.heapName()))
	}
}
