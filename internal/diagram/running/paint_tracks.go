package running

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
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
	way := []point{p.source, p.reflector.Centre()}
	if p.arrangement == tall && !p.view.Live {
		way = slices.Insert(way, 0, pt(p.serverArea.Right()-p.token/2, p.source.Y))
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
	entry, thin := pt(p.lane.X+p.rail, p.laneY), p.rail*2/3
	diagram.PaintTrack(c, p.rail, p.reflector.Centre(), pt(p.retryX, p.laneY), entry)
	diagram.PaintTrack(c, p.rail, p.toDoor()...)
	diagram.PaintTrack(c, thin, append(p.fromHeap(), entry)...)
	for i := range p.columns {
		x := p.column(i)
		c.Line(x, p.bothY, x, p.workerBox(i).Y, draw.Soft, 1.2)
	}
	for i := range p.columns {
		x := p.column(i)
		diagram.PaintTrack(c, thin, p.toBoth(i)...)
		diagram.PaintTrack(c, thin, p.toWorker(i)...)
		diagram.PaintTrack(c, thin, pt(x, p.heldY), pt(x, p.errorY), pt(p.heapArea.Right(), p.errorY))
	}
}

func paintChevron(c *draw.Canvas, at point, direction float64) {
	const size = 5.5
	diagram.Chevron(c, at, direction, size)
}

// paintSigns shows the directions of the tracks, and names them where there is room.
func (p *painter) paintSigns(c *draw.Canvas) {
	aside := p.token/2 + 3 // from the middle of a track
	bypass := pt(p.doneX+(p.overlap.X-p.doneX)*0.22, p.doneY)
	done := pt(p.doneX+(p.overlap.X-p.doneX)*0.78, p.doneY)
	failure := pt(p.processing.X+p.pad+14, p.errorY)
	get := pt(p.getX, (p.overlap.Bottom()+p.getY)/2-4)
	paintChevron(c, done, draw.Left)
	paintChevron(c, failure, draw.Left)
	paintChevron(c, get, draw.Down)
	paintChevron(c, pt(p.retryX, p.heapArea.Y), draw.Up)
	if door := p.toDoor(); p.arrangement == tall {
		paintChevron(c, mix(p.branch, p.door, 0.6), draw.Right)
		paintChevron(c, pt(p.retryX, p.workqueue.Y+16), draw.Down)
	} else {
		paintChevron(c, mix(door[1], door[2], 0.5), draw.Left)
	}
	paintSmall(c, pt(failure.X, failure.Y-aside), draw.Middle, c.Msg("running.error"))
	if p.hasSigns {
		paintChevron(c, bypass, draw.Right)
		paintSmall(c, pt(bypass.X, bypass.Y+aside+9), draw.Middle, "Add")
		paintSmall(c, pt(done.X, done.Y+aside+9), draw.Middle, "Done")
		paintSmall(c, pt(p.getX+1, p.getY+aside+9), draw.Middle, "Get")
	}
	if p.arrangement != wide {
		return
	}
	add := pt((p.informer.Right()+p.workqueue.X)/2, p.laneY)
	paintChevron(c, add, draw.Right)
	paintSmall(c, pt(add.X, add.Y-aside-6), draw.Middle, "Add")
	paintSmall(c, pt(p.watchGap().X, add.Y-aside-6), draw.Middle, "watch")
	if x := p.reconcile.X + 40; !p.view.Live {
		c.Line(x, p.indexer.Bottom(), x, p.reconcile.Y+20, draw.Neutral, 1.2).Dash = [2]float64{3, 3}
		paintSmall(c, pt(x+6, p.reconcile.Y+16), draw.Start, c.Msg("diagram.reads"))
	}
}
