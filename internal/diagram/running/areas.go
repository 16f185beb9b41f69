package running

import (
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// The names of the boxes that contain several of the pipeline's parts, and of the dirty set.
const (
	InformerArea  = "informer"
	WorkqueueArea = "workqueue"
	DirtyArea     = "dirty"
)

// Area is the room of a part, with its title.
type Area struct {
	Part string // such as pipeline.FIFOPart
	layout.Rect
}

// Areas returns the parts that the graph of a simulation shows, in the order in which a change reaches them. Where
// two overlap, the later one is on top.
func (g *Graph) Areas(v View) (areas []Area) {
	p := g.painterFor(v)
	add := func(isDrawn bool, part string, r rect) {
		if isDrawn {
			areas = append(areas, Area{part, r})
		}
	}
	hasInformer, hasQueue := p.has(InformerPart), p.has(QueuePart)
	informer := p.informer
	if !hasQueue {
		informer = p.informerWithLane()
	}
	add(true, pipeline.ServerPart, p.server)
	add(hasInformer, InformerArea, informer)
	add(p.hasStations(), pipeline.ReflectorPart, p.stationArea(p.reflector))
	add(p.hasStations(), pipeline.FIFOPart, p.stationArea(p.fifo))
	add(hasInformer, pipeline.StorePart, p.indexer)
	add(p.has(IndexPart), pipeline.IndexPart, p.indexes)
	add(hasQueue, pipeline.HandlersPart, p.stationArea(p.handler))
	add(hasInformer && !hasQueue, pipeline.HandlersPart, p.laneArea(p.sets.Lane.X)) // its pending notifications
	add(hasQueue, WorkqueueArea, p.workqueue)
	add(p.has(DirtyPart), DirtyArea, p.sets.Dirty)
	add(hasQueue, pipeline.QueuePart, p.sets.Lane)
	add(hasQueue, pipeline.QueuePart, p.laneArea(p.queueLabelX()))
	add(p.has(ProcessingPart), pipeline.ProcessingPart, p.sets.Processing)
	add(p.has(HeapPart), pipeline.HeapPart, p.sets.Heap)
	add(hasQueue, pipeline.WorkersPart, p.cards)
	add(hasQueue && p.strip.H > 0, pipeline.WorkersPart, p.strip)
	return areas
}

// stationArea returns a station of the informer with its name, which is above it.
func (p *painter) stationArea(r rect) rect {
	return between(r.X, r.Y-p.label-p.pad/2-2, r.Right(), r.Bottom())
}

// laneArea returns the lane with its name, from some x on.
func (p *painter) laneArea(from float64) rect {
	return between(from, p.laneLabelY()-p.label, p.sets.Lane.Right(), p.sets.Lane.Bottom())
}
