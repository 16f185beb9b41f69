package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// nameProcessLoop names the track from the FIFO to the Indexer, after a point at its right or before one at its
// left. If parts take both places, the Informer's heading has the name.
func (p *painter) nameProcessLoop(right, left layout.Point) {
	if p.v.Plan != All {
		return
	}
	name := []draw.Run{draw.Inked("processLoop", draw.Text2)}
	w, box := draw.Width(name, p.style.Size), p.first(InformerBox)
	for _, x := range []float64{right.X, left.X - w} {
		r := layout.Rect{X: x, Y: right.Y - p.style.Size/2, W: w, H: p.style.Size}
		isFree := box.X < r.X && r.Right() < box.Right() && r.Y > p.laneY(FIFOPart)+p.m.gutter/2
		for _, n := range p.nodes {
			isFree = isFree && (n.Content == nil || !n.Rect.Overlaps(r))
		}
		if isFree {
			p.Words(x, right.Y+p.style.Size/3, p.style.Size, draw.Start, draw.Text, name...).Part = BoxMark
			return
		}
	}
	p.processLoopInHeading()
}

// processLoopInHeading writes what processLoop does after the Informer's title, unless other text is there.
func (p *painter) processLoopInHeading() {
	box := p.nodes[InformerBox]
	if box == nil || p.v.Plan != All {
		return
	}
	heading := layout.Rect{X: box.Rect.X, Y: box.Rect.Y, W: box.Rect.W, H: box.Pad.Top}
	labels := diagram.Labels(p.Out)
	title := slices.IndexFunc(labels, heading.Overlaps)
	sentence := flow.Rich(p.say("diagram.processloop"))
	for _, runs := range [][]draw.Run{sentence, sentence[:1]} {
		r := labels[title]
		r.X, r.W = r.Right()+8, draw.Width(runs, p.style.Size)
		if r.Right() < heading.Right()-2 && !slices.ContainsFunc(labels, r.Overlaps) {
			p.Words(r.X, heading.Centre().Y+p.titleSize()*0.36, p.style.Size, draw.Start, draw.Text, runs...).Part = BoxMark
			return
		}
	}
	p.processLoopInCorner()
}

// processLoopInCorner names the FIFO's exit in the bottom right corner of its part, unless a delta needs the room.
func (p *painter) processLoopInCorner() {
	name, fifo := draw.Inked("processLoop", draw.Text2), p.nodes[FIFOPart].Inner()
	w := draw.Width([]draw.Run{name}, p.style.Size)
	r := layout.Rect{X: max(fifo.X-p.m.station.Left, fifo.Right()-w), Y: fifo.Bottom() - p.style.Size - 4, W: w, H: p.style.Size + 4}
	covers := func(s draw.Shape) bool { return diagram.Bounds(&s).Overlaps(r) }
	if r.Right() <= p.nodes[FIFOPart].Rect.Right() && !slices.ContainsFunc(p.v.Sizer.contents, covers) {
		p.Words(r.X, r.Bottom()-4, p.style.Size, draw.Start, draw.Text, name).Part = BoxMark
	}
}
