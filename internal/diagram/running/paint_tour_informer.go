package running

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// paintTourInformer draws the parts of the informer, or what a controller that polls has instead.
func (p *painter) paintTourInformer(c *draw.Canvas) {
	if p.lacks(InformerPart) {
		p.paintTitle(c, p.titleLine(p.informer), "running.tour.loop")
		p.paintStation(c, p.handler, "poll", c.Msg("running.tour.compare"))
		return
	}
	p.paintTitle(c, p.titleLine(p.informer), "diagram.informer")
	paintRect(c, p.indexer, 8, draw.Plate, draw.Line).ID = "zone:" + pipeline.StorePart
	if p.has(QueuePart) { // before that, the handler is the card that reconciles
		p.paintStation(c, p.handler, pipeline.HandlersPart, "Handler")
	}
	if !p.hasStations() {
		return
	}
	p.paintStation(c, p.reflector, pipeline.ReflectorPart, "Reflector")
	p.paintStation(c, p.fifo, pipeline.FIFOPart, "FIFO")
	if p.part == InformerPart && p.arrangement == wide {
		y := p.reflector.Bottom() + p.label
		paintSmall(c, pt(p.reflector.X, y), draw.Start, c.Msg("running.tour.reflector"))
		paintSmall(c, pt(p.fifo.Centre().X, y), draw.Middle, c.Msg("running.tour.fifo"))
	}
}

// showRequests lists the requests so far, and rings the Pods whose changes the API server has not sent.
func (p *painter) showRequests() {
	r := &p.g.tour.requests
	p.passLabel(resultsRow, len(r.verbs), point{}, func(c *draw.Canvas) {
		chips := make([]chip, len(r.verbs))
		for i, verb := range r.verbs {
			chips[i].words = verb
		}
		p.paintChips(c, c.Msg("running.tour.requests"), chips)
	})
	for _, o := range r.unsent {
		l := p.servedLook(o)
		l.role = roleRing
		p.pass(l, o.serial, p.servedAt(o), func(c *draw.Canvas) { p.tokenOf(l).PaintOutline(c, point{}, l.size, ringApart, draw.Err) })
	}
}
