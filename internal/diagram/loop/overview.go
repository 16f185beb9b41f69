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
	p.paintReconcileBox()
	p.Out = p.back.Out
	p.title(p.reconcile.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold("Reconcile")))
	for _, b := range []struct {
		at   rect
		look flow.Box
		name string
	}{
		{p.server, flow.ServerBox, p.say("server")},
		{p.informers, flow.InformerBox, p.say("part.informer")},
		{p.queue, flow.QueueBox, p.say("part.queue")},
	} {
		b.look.Paint(&p.Canvas, b.at)
		p.title(b.at.Inset(layout.Even(p.pad+2, 0)), line(draw.Bold(b.name)))
	}
	start, y := p.junction(p.server), p.railY(p.informers)
	way := append([]point{start, pt(p.watchX, start.Y), pt(p.watchX, y)}, p.wayToQueue(y, 0)...)
	q := &p.queueParts[0]
	way = append(way, pt(q.GetX(), q.Gate().Y), pt(q.GetX(), q.RowY(0)), pt(p.returnX, q.RowY(0)), pt(p.returnX, p.workerY), pt(p.writeX, p.workerY), start)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), way...)
	return &Diagram{Shapes: p.Out, W: p.w, H: p.h, Parts: p.boxes()}
}

// boxes returns the four boxes under the names that package pipeline gives them.
func (l *places) boxes() map[string]rect {
	return map[string]rect{pipeline.ServerPart: l.server, pipeline.InformerBox: l.informers, pipeline.QueueBox: l.queue, pipeline.WorkersPart: l.reconcile}
}
