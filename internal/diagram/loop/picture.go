package loop

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Picture returns the diagram in the form that it shares with a pipeline.
func (d *Diagram) Picture() diagram.Picture {
	return diagram.Picture{Shapes: d.Shapes, W: d.W, H: d.H, Tone: d.Tone, Boxes: pipeline.Boxes(d.Parts, 1), Acts: d.acts, Summary: d.Summary}
}

// Around is like Picture, but its Informer box is that of the pipeline that s opens.
func (d *Diagram) Around(s Selection) diagram.Picture {
	pic := d.Picture()
	informer, _, _ := d.Roster.Pair(s.Informer, s.Controller)
	for i, r := range d.frame.rows {
		if r.informer == informer {
			pic.Boxes[diagram.Informer] = d.painted.lanes[i].informer
		}
	}
	return pic
}

// Inside reports which boxes of the control loop a pipeline plan shows the inside of.
func Inside(plan string) (informer, queue bool) {
	plan = viewname.Around(plan)
	informer = plan == pipeline.All || plan == pipeline.FIFO || plan == pipeline.Store
	return informer, plan == pipeline.All || !informer
}
