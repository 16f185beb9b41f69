package loop

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Overview draws the four boxes and their track, without a trace. Only its shapes, size and parts are set.
func Overview(v View) *Diagram {
	d := demand{queues: 1}
	d.kinds[0] = kindDemand{shown: true, watched: true}
	p := &painter{frame: &frame{language: language(v.Lang)}, places: arrange(v, &d)}
	for _, b := range []struct {
		at   rect
		look flow.Box
		name string
	}{
		{p.server, flow.ServerBox, p.say("server")},
		{p.informers, flow.InformerBox, p.say("part.informer")},
		{p.queue, flow.QueueBox, p.say("part.queue")},
		{p.reconcile, flow.ReconcileBox, "Reconcile"},
	} {
		b.look.Paint(&p.Canvas, b.at)
		p.title(b.at.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold(b.name)))
	}
	start, y := p.junction(p.server), p.railY(p.informers)
	way := append([]point{start, pt(p.watchX, start.Y), pt(p.watchX, y)}, p.wayToQueue(y, 0)...)
	way = append(way, pt(p.getX, p.queueParts[0].gate.Y), pt(p.getX, p.workerY), pt(p.writeX, p.workerY), start)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), way...)
	return &Diagram{Shapes: p.Out, W: p.w, H: p.h, Parts: p.boxes()}
}

// boxes returns the four boxes under the names that package pipeline gives them.
func (l *places) boxes() map[string]rect {
	return map[string]rect{pipeline.ServerPart: l.server, pipeline.InformerBox: l.informers, pipeline.QueueBox: l.queue, pipeline.WorkersPart: l.reconcile}
}
