package pipeline

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// mainTrack runs from the API server at the left to the queue at the right.
func (p *painter) mainTrack() {
	informer, queue := p.first(InformerBox, closedInformer), p.first(QueueBox, closedQueue)
	y := informer.Y + p.m.laneTop() + p.style.LaneH()/2
	start := point(informer.X+p.m.pad.Left+p.m.aisle/2-3, y)
	if p.nodes[closedInformer] != nil && p.showsCluster() {
		p.branch(start, closedInformer)
	}
	if p.nodes[ServerPart] != nil {
		start = p.serverTrack(informer, y)
	}
	end := start
	if p.nodes[InformerBox] != nil {
		end = p.informerTracks(y, queue.W > 0)
	}
	p.stop(callerPlace, point(informer.Right(), y))
	switch {
	case queue.W == 0:
		p.track(start, end)
	case p.isStacked():
		p.returningTrack(start, informer, queue)
	default:
		p.track(start, p.queueEntrance())
		p.sign(point((informer.Right()+queue.X)/2, y), draw.Right, "Add", p.m.boxGap)
	}
}

// isStacked reports whether the Workqueue is below the Informer.
func (p *painter) isStacked() bool {
	informer := p.first(InformerBox, closedInformer)
	return informer.W > 0 && p.first(QueueBox, closedQueue).Y >= informer.Bottom()
}

// queueEntrance returns where the main track ends in the Workqueue.
func (p *painter) queueEntrance() layout.Point {
	if closed := p.nodes[closedQueue]; closed != nil {
		return point(closed.Inner().Right()-p.m.token/2, p.laneY(closedQueue))
	}
	return p.junction()
}

// returningTrack leads from the Informer to the left side of a Workqueue below it.
func (p *painter) returningTrack(start layout.Point, informer, queue layout.Rect) {
	end, right, y := p.queueEntrance(), informer.Right()+turnRoom/2, queue.Y-turnRoom/2
	left := end.X
	if p.nodes[closedQueue] != nil {
		left = queue.X - turnRoom/2
	}
	p.track(start, point(right, start.Y), point(right, y), point(left, y), point(left, end.Y), end)
	p.chevron(point((left+right)/2, y), draw.Left)
}

// serverTrack leads from the objects up to the main track, and returns where that starts.
func (p *painter) serverTrack(informer layout.Rect, y float64) layout.Point {
	server := p.nodes[ServerPart]
	p.watchSign(point((server.Rect.Right()+informer.X)/2, y), draw.Right, informer.X-server.Rect.Right())
	if p.hasLiveSlots() { // the list of changes fills the box
		p.stop(ServerPart, point(server.Inner().Right()+p.m.token/2, y))
		return point(server.Rect.Right(), y)
	}
	x := server.Inner().X + p.m.aisle/2 - 3
	below := point(x, y+p.m.token*0.7)
	start := point(x+p.m.token, y)
	p.track(below, point(x, y), start)
	p.branch(below, ServerPart)
	p.stop(ServerPart, start)
	return start
}

// indexerAisleX returns the middle of the Indexer's aisle, which is in the wider margin of its items.
func (p *painter) indexerAisleX() float64 {
	if store := p.nodes[StorePart]; store.Pad.Right > store.Pad.Left {
		return store.Inner().Right() + p.m.aisle/2
	}
	return p.gutterX(StorePart)
}

// informerTracks adds the branches to the Indexer and the handlers. It returns the end of the main track in the box.
func (p *painter) informerTracks(y float64, hasQueue bool) layout.Point {
	if p.nodes[StorePart] == nil { // a program's own Reflector
		return point(p.first(FIFOPart, ReflectorPart).Right()-p.m.token, y)
	}
	fork := point(p.indexerAisleX(), y)
	top := point(fork.X, p.indexer().Y+p.m.token/4)
	if fifo := p.first(FIFOPart, ReflectorPart); fork.X < fifo.Centre().X { // the Indexer is as wide as the box
		fork.X = p.gutterX(handlerParts[0])
		above := p.indexer().Y - (turnRoom-4)/2
		p.track(point(fork.X-p.m.token, y), fork, point(fork.X, above), point(top.X, above), top)
		p.nameProcessLoop(point(fork.X, above))
	} else {
		p.track(point(fork.X-p.m.token, y), fork, top)
		p.nameProcessLoop(point(top.X, p.indexer().Y))
	}
	p.branch(top, StorePart, IndexPart)
	p.chevron(point(top.X, top.Y+2), draw.Down)
	p.readsLine(top.X)
	if p.nodes[HandlersPart] == nil {
		return point(fork.X-p.m.token/2, y)
	}
	x := p.gutterX(handlerParts[0])
	if sharesAisle := p.nodes[StorePart].Inner().Right() < fork.X; sharesAisle {
		x = fork.X
	}
	p.branch(point(x, y), handlerParts[1:]...)
	room := p.nodes[handlerParts[0]].Inner()
	for _, part := range handlerParts[1:] {
		if x := room.Right() + p.m.aisle/2; hasQueue && len(p.stops[part]) > 0 {
			p.track(point(room.X, p.laneY(part)), point(x, p.laneY(part)), point(x, y), point(x+p.m.token/2, y))
		}
	}
	return point(room.Right()-p.m.token/2, y)
}

// readsLine shows that the workers read from the Indexer.
func (p *painter) readsLine(x float64) {
	workers, store := p.first(workerListPart, WorkersPart), p.nodes[StorePart]
	isBeside := p.nodes[WorkersPart] != nil
	if workers.W == 0 || isBeside && !p.v.roomy() || p.isStacked() {
		return
	}
	y := p.indexer().Bottom()
	_, used := p.fit(store)
	if free := y - store.Inner().Y - used.Height; free > 2*p.m.gutter && store.Rect.Bottom() == y && p.v.roomy() {
		side, anchor := p.m.gutter/2, draw.Start
		if x > store.Inner().Right() {
			side, anchor = -side, draw.End
		}
		p.Words(x+side, y-7, p.style.Size, anchor, draw.Text2, draw.Regular(p.say("diagram.reads")))
		y -= flow.LineH
	}
	way, direction := []layout.Point{point(x, y), point(x, workers.Y-1)}, draw.Down
	if isBeside { // it passes below the Workqueue
		below, end := p.first(QueueBox).Bottom()+readsRoom-2, workers.Centre().X
		way, direction = []layout.Point{way[0], point(x, below), point(end, below), point(end, workers.Bottom()+1)}, draw.Up
	}
	line := p.Path(diagram.Rounded(way...), draw.Neutral, 1.5)
	line.Dash = [2]float64{3, 3}
	line.Part = diagram.BoxMark
	tip := way[len(way)-1]
	p.Arrow(tip.X, tip.Y, direction, draw.Neutral, 4).Part = diagram.BoxMark
}

// readsRoom is the height below the boxes that this line takes, px.
const readsRoom = 8

// indexerTracks runs down the Indexer and on to the handlers, in a diagram without the parts before it.
func (p *painter) indexerTracks() {
	indexer := p.indexer()
	top := point(p.gutterX(StorePart), indexer.Y+p.trackWidth()/2)
	p.branch(top, StorePart, IndexPart)
	p.stop(FIFOPart, point(top.X, indexer.Y+p.m.token/2))
	p.chevron(point(top.X, indexer.Y+p.m.token/2), draw.Down)
	if p.nodes[HandlersPart] == nil {
		return
	}
	x, y := p.gutterX(handlerParts[0]), indexer.Bottom()+p.m.token/2
	next := point(x, y+p.m.token/2)
	if x > indexer.Right() {
		next.Y = y - p.m.token/2
	}
	p.track(top, point(top.X, y), point(x, y), next)
	p.branch(next, handlerParts[:]...)
}

// downwardTrack is the main track of a phone. It runs down the left side, past every part.
func (p *painter) downwardTrack() {
	x := p.m.box.Left + p.m.aisle/2
	top := point(x, p.first(ServerPart, InformerBox, closedInformer, QueueBox).Y+p.m.gutter/2)
	p.branch(top, ServerPart, ReflectorPart, FIFOPart, StorePart, IndexPart, closedQueue)
	p.branch(top, handlerParts[:]...)
	p.processLoopInHeading()
	informer, queue := p.first(InformerBox, closedInformer), p.first(QueueBox, closedQueue)
	p.stop(handlersPlace, point(x, max(top.Y, informer.Bottom()-p.m.gutter/2)))
	p.stop(callerPlace, point(x, max(top.Y, informer.Bottom())))
	if p.v.Plan == Store {
		p.stop(FIFOPart, top)
	}
	if p.nodes[ServerPart] != nil {
		p.stop(ServerPart, top)
		p.watchSign(point(x, informer.Y+p.m.box.Top/2), draw.Down, 0)
	}
	if p.nodes[QueueBox] != nil {
		p.track(top, p.junction())
	}
	if queue.W > 0 {
		p.chevron(point(x, max(top.Y, queue.Y+p.m.box.Top/3)), draw.Down)
	}
}

// fifoTrack runs through a FIFO that stands alone, and down to the store that a comparison draws below it.
func (p *painter) fifoTrack() {
	fifo, y := p.nodes[FIFOPart], p.laneY(FIFOPart)
	start := point(fifo.Inner().X+p.m.token/2, y)
	end := point(fifo.Inner().Right()+p.m.gutter/2, max(y, fifo.Rect.Bottom()-p.m.token/2))
	p.track(start, point(end.X, y), end)
	p.stop(ReflectorPart, start)
	p.stop(StorePart, end)
}
