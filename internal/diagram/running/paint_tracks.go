package running

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// watchGap returns the point between the API server and the informer.
func (p *painter) watchGap() point {
	if p.arrangement == tall {
		return pt(p.source.X, p.informer.Y)
	}
	return pt((p.server.Right()+p.informer.X)/2, p.source.Y)
}

// fromServer returns the way of a change to the Reflector.
func (p *places) fromServer() []point {
	if p.arrangement == tall && p.pods > 0 {
		return []point{pt(3*p.source.X, p.source.Y), p.source, p.reflector.Centre()}
	}
	return []point{p.source, p.reflector.Centre()}
}

// paintWatch draws the track to the Reflector, which is broken if the watch is cut.
func (p *painter) paintWatch(c *draw.Canvas) {
	way := p.fromServer()
	if p.pods > 0 { // it starts below the panel of the Pods
		way = slices.Insert(way, 0, pt(way[0].X, p.serverArea.Y+p.rail))
	}
	if p.hasWrites {
		way = slices.Insert(way, 0, p.desk)
	}
	track, at := diagram.PaintTrack(c, p.rail, way...), p.watchGap()
	if !p.key.isCut {
		direction := draw.Right
		if p.arrangement == tall {
			direction = draw.Down
			at.Y += 12
		}
		paintChevron(c, at, direction)
		return
	}
	track.Dash = [2]float64{1, 2 * p.rail}
	track.Stroke = draw.Err
	paintCross(c, at, 11)
}

func (p *painter) paintTracks(c *draw.Canvas) {
	entry := pt(p.lane.X+p.rail, p.laneY)
	if p.hasRows {
		diagram.PaintTrack(c, p.rail, pt(p.retryX, p.laneY), entry)
	} else {
		diagram.PaintTrack(c, p.rail, p.reflector.Centre(), pt(p.retryX, p.laneY), entry)
		diagram.PaintTrack(c, p.rail, p.branch, p.door)
	}
	if p.hasWrites {
		p.paintWriteTrack(c)
	}
	p.paintTrackFromHeap(c)
	if !p.hasPriorities {
		diagram.PaintTrack(c, p.rail, p.toBoth(p.columns-1)...)
	}
	p.paintTrackToHeap(c)
	for i := range p.columns {
		diagram.PaintTrack(c, p.rail, p.toWorker(i)...)
	}
	for i := range p.columns {
		p.paintColumn(c, i, !p.hasPriorities)
	}
	if p.hasWrites {
		paintSeat(c, p.desk, p.token)
	} else if p.pods == 0 && !p.isChain {
		paintSeat(c, p.source, p.token)
	}
}

func (p *painter) paintTrackFromHeap(c *draw.Canvas) {
	rootY := p.levels[0].y
	diagram.PaintTrack(c, p.rail, pt(p.heapArea.X, rootY), pt(p.retryX, rootY), pt(p.retryX, p.laneY), pt(p.lane.X+p.rail, p.laneY))
}

func (p *painter) paintTrackToHeap(c *draw.Canvas) {
	if p.isStacked() {
		for i := range p.columns {
			diagram.PaintTrack(c, p.rail, append(p.toHeap(i), pt(p.heapDoor().X, p.heapArea.Y))...)
		}
		return
	}
	diagram.PaintTrack(c, p.rail, pt(p.column(0)+p.token/2, p.getY), pt(p.heapArea.Right(), p.getY))
}

// paintColumn joins a worker's card to the seats of its key.
func (p *painter) paintColumn(c *draw.Canvas, worker int, hasOverlap bool) {
	x, top := p.column(worker), p.bothY
	crossesName := x > p.setLabelEnd()-p.setLabelW() && !p.hasLabelGap() // that of the set
	if !hasOverlap || crossesName {
		top = p.getY
	}
	if p.isStacked() {
		c.Path(diagram.Rounded(p.toCard(worker)...), draw.Soft, 1.2)
	} else {
		c.Line(x, top, x, p.workerCard(worker).Y, draw.Soft, 1.2)
	}
	if hasOverlap {
		paintSeat(c, pt(x, p.bothY), p.heldSize())
	}
	paintSeat(c, pt(x, p.heldY), p.heldSize())
}

// paintSeat ends a track with the place of a token.
func paintSeat(c *draw.Canvas, at point, size float64) {
	c.Disc(at.X, at.Y, size/4, draw.Plate, draw.Soft, 1.2)
}

func paintChevron(c *draw.Canvas, at point, direction float64) {
	const size = 5.5
	diagram.Chevron(c, at, direction, size)
}

// paintSigns shows the directions of the tracks, and names them where there is room.
func (p *painter) paintSigns(c *draw.Canvas) {
	if p.isStacked() {
		p.paintStackedSigns(c)
		return
	}
	aside := p.token/2 + 3 // from the middle of a track
	done := pt((p.doneX+p.processing.X)/2, p.bothY)
	if !p.hasPriorities {
		paintChevron(c, done, draw.Left)
	}
	paintChevron(c, p.heapDoor(), draw.Left)
	paintChevron(c, pt(p.getX, p.dirty.Bottom()+p.pad+4), draw.Down)
	paintChevron(c, pt(p.retryX, p.bothY), draw.Up)
	switch {
	case p.hasRows:
	case p.arrangement == tall:
		paintChevron(c, mix(p.branch, p.door, 0.6), draw.Right)
	default:
		paintChevron(c, mix(p.branch, p.door, 0.6), draw.Down)
	}
	if p.arrangement == tall {
		paintChevron(c, pt(p.retryX, p.workqueue.Y+16), draw.Down)
	}
	if !p.hasPriorities && p.processing.X-p.doneX > smallWidth("Done")+p.rail {
		paintSmall(c, pt(done.X, done.Y+p.rail/2+11), draw.Middle, "Done")
	}
	if p.arrangement != wide {
		return
	}
	if !p.hasWrites { // a real worker also delays keys without an error
		paintSmall(c, pt(p.processing.X+3, p.getY-p.rail), draw.Start, c.Msg("running.error"))
	}
	if !p.hasCrowd {
		paintSmall(c, pt(p.getX+1, p.getY+aside+9), draw.Middle, "Get")
	}
	add := pt((p.workqueue.X+p.dirty.X)/2, p.laneY)
	if !p.hasRows {
		paintChevron(c, pt((p.informer.Right()+p.workqueue.X)/2, p.laneY), draw.Right)
	}
	paintSmall(c, pt(add.X, add.Y-aside-6), draw.Middle, "Add")
	if p.isLive { // the gap has no room for a word
		return
	}
	if len(p.rows) > 0 {
		add.Y = p.rows[0].y + 4
	}
	paintSmall(c, pt(p.watchGap().X, add.Y-aside-6), draw.Middle, "watch")
	if x := p.reconcile.X + 40; !p.view.Live {
		c.Line(x, p.indexer.Bottom(), x, p.reconcile.Y+20, draw.Neutral, 1.2).Dash = [2]float64{3, 3}
		paintSmall(c, pt(x+6, p.reconcile.Y+16), draw.Start, c.Msg("diagram.reads"))
	}
}
