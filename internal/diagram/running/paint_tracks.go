package running

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// watchGap returns the point between the API server and the informer.
func (p *painter) watchGap() point {
	if p.arrangement == tall {
		return pt(p.source.X, p.informer.Y)
	}
	return pt((p.server.Right()+p.informer.X)/2, p.source.Y)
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
			at.Y += 10
		}
		paintChevron(c, at, direction)
		return
	}
	track.Dash = [2]float64{1, 2 * p.rail}
	track.Stroke = draw.Err
	paintCross(c, at, 11)
}

// paintTracks draws the tracks from the Reflector on, and the lane.
func (p *painter) paintTracks(c *draw.Canvas) {
	if !p.hasRows {
		diagram.PaintTrack(c, p.rail, append(slices.Insert(p.fromInformer(), 0, p.reflector.Centre()), p.sets.Gate())...)
	}
	if !p.hasRows && p.has(InformerPart) {
		diagram.PaintTrack(c, p.rail, p.branch, p.door)
	}
	if p.hasWrites {
		p.paintWriteTrack(c)
	}
	if p.lacks(HeapPart) {
		diagram.PaintTrack(c, p.rail, p.pastHeap(0, 0)[1:]...)
	}
	p.sets.PaintTracks(c, p.heapExitY(), p.workerCard(0).X)
	diagram.PaintLane(c, p.sets.Lane).ID = "zone:" + pipeline.QueuePart
	if p.hasWrites {
		paintSeat(c, p.desk, p.token)
	} else if p.pods == 0 && !p.isChain {
		paintSeat(c, p.source, p.token)
	}
}

// paintSeat ends a track with the place of a token.
func paintSeat(c *draw.Canvas, at point, size float64) {
	c.Disc(at.X, at.Y, size/4, draw.Plate, draw.Soft, 1.2)
}

func paintChevron(c *draw.Canvas, at point, direction float64) {
	const size = 5.5
	diagram.Chevron(c, at, direction, size)
}

// getSignW returns the room for the word "Get" beside its track, px. It is 0 if a long queue's scale can need that room.
func (p *painter) getSignW() float64 {
	const signW, roomForBoth = 26, 200
	if p.arrangement != wide || p.view.Live && p.keyRoom() < roomForBoth {
		return 0
	}
	return signW
}

// hasErrorSign reports whether the track into the heap has its name. A real worker also delays keys without an error.
func (p *painter) hasErrorSign() bool {
	return p.arrangement == wide && p.isTree && !p.view.Live && p.sets.Heap.H > 0
}

// paintSigns shows the directions of the tracks, and names them where there is room.
func (p *painter) paintSigns(c *draw.Canvas) {
	s := &p.sets
	if s.BothW > 0 {
		paintChevron(c, pt(s.BehindGate().X, s.Processing.Y+workqueue.HeadingH/2), draw.Up)
	}
	if !p.hasRows && p.has(InformerPart) {
		paintChevron(c, mix(p.branch, p.door, 0.6), draw.Down)
	}
	gap := pt((p.informer.Right()+p.workqueue.X)/2, s.Gate().Y)
	if p.arrangement == tall {
		paintChevron(c, pt(s.Junction().X, p.workqueue.Y+16), draw.Down)
	}
	if p.arrangement != wide {
		return
	}
	above := gap.Y - s.Token/2 - 7
	if !p.hasRows {
		paintChevron(c, gap, draw.Right)
	}
	if p.has(QueuePart) && p.getSignW() > 0 {
		paintSmall(c, pt(s.GetX()-p.rail-1, p.processingLabel().Y), draw.End, "Get")
	}
	if p.has(QueuePart) && s.Approach > 0 {
		paintSmall(c, pt((p.workqueue.X+s.Dirty.X)/2, above), draw.Middle, "Add")
	}
	if p.hasErrorSign() {
		paintSmall(c, pt(s.GetX()-p.rail-1, p.heapLabel().Y), draw.End, c.Msg("running.error"))
	}
	if p.isLive { // the gap has no room for a word
		return
	}
	request := "watch"
	if p.lacks(InformerPart) {
		request = "LIST"
	}
	paintSmall(c, pt(p.watchGap().X, above), draw.Middle, request)
	if x := p.strip.X + 30; p.titlesStrip && !p.hasWrites {
		c.Line(x, p.indexer.Bottom(), x, p.strip.Y+18, draw.Neutral, 1.2).Dash = [2]float64{3, 3}
		paintSmall(c, pt(x+6, p.strip.Y+15), draw.Start, c.Msg("diagram.reads"))
	}
}
