package running

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// paintStackedLabels names the processing set and the overlap, where the fewest keys pass.
func (p *painter) paintStackedLabels(c *draw.Canvas) {
	paintSmall(c, pt(p.dirty.Centre().X, p.processing.Y+diagram.LabelSize), draw.Middle, c.Msg(diagram.BothTitle))
	name := pt(p.betweenColumns(p.processing.X+p.pad/2+1), p.processing.Bottom()-p.pad+2)
	p.heading(c, name, 0, pipeline.ProcessingPart, c.Msg(diagram.ProcessingTitle))
}

// paintStackedSigns is paintSigns for a heap below the processing set.
func (p *painter) paintStackedSigns(c *draw.Canvas) {
	paintChevron(c, pt(p.processing.X+p.pad+4, p.bothY), draw.Left)
	paintChevron(c, pt(p.getX, p.dirty.Bottom()+p.pad), draw.Down)
	paintChevron(c, p.heapDoor(), draw.Down)
	paintChevron(c, pt(p.retryX, p.getY), draw.Up)
	paintSmall(c, pt((p.workqueue.X+p.dirty.X)/2, p.laneY-p.token/2-9), draw.Middle, "Add")
	if !p.hasRows {
		paintChevron(c, mix(p.branch, p.door, 0.6), draw.Down)
		paintChevron(c, pt((p.informer.Right()+p.workqueue.X)/2, p.laneY), draw.Right)
	}
}

// noteLabels keeps the places of the scenery's labels, and of those that change with the keys.
func (p *painter) noteLabels(c *draw.Canvas) {
	p.labels = diagram.Labels(c.Out)
	for i := range p.labels { // a token must not touch the letters either
		p.labels[i] = p.labels[i].Inset(layout.Even(-1, 0))
	}
	heap := p.heapLabel()
	countEnd := heap.X + diagram.TextWidth(p.label, c.Say(draw.Text, p.label, p.heapName())[0]) + smallWidth(c.Msg("running.heap", "n", "9999"))
	p.labels = append(p.labels, between(heap.X, heap.Y-p.label+3, min(countEnd, p.heapArea.Right()-p.pad), heap.Y+2))
	for _, row := range p.rows {
		p.labels = append(p.labels, row.handler.Inset(layout.Even(1, 1)))
	}
}

// passingDot is the size of a token while it passes a label, px.
const passingDot = 14

func (p *painter) coversLabel(l look, at point) bool {
	const scaleW = 90 // px; see paintLaneScale
	body := layout.Around(at, l.width, l.size)
	hasBacklog := p.isLive && p.line.named < len(p.g.queue.keys)
	coversScale := hasBacklog && body.Overlaps(rect{X: p.lane.X, Y: p.lane.Bottom() + 3, W: scaleW, H: lineH - 5})
	return coversScale || slices.ContainsFunc(p.labels, body.Overlaps)
}

// clearOfLabels returns a token as a dot if it would cover a label. If the dot still does, it steps above or below.
func (p *painter) clearOfLabels(l look, at point) (look, point) {
	for _, size := range [...]float64{passingDot, smallestPitch} {
		if !p.coversLabel(l, at) {
			return l, at
		}
		if l.size > size {
			l.size, l.width, l.n = size, size, 0
		}
	}
	for aside := 0.0; aside <= p.token; aside++ {
		for _, to := range [...]point{pt(at.X, at.Y+aside), pt(at.X, at.Y-aside)} {
			if !p.coversLabel(l, to) {
				return l, to
			}
		}
	}
	return l, at
}

// heldRoom returns the width for the name of a worker's key. A workload's key can use every column if it is alone.
func (p *painter) heldRoom(r role) float64 {
	held := 0
	for _, w := range p.g.queue.workers {
		if w.key != nil {
			held++
		}
	}
	isAlone := held == 1 && !p.hasCrowd
	if p.isChain && r == roleHeld && isAlone {
		return p.processing.W - 4
	}
	return p.columnPitch - 2
}

func (p *painter) keysOnTheirWay() (n int) {
	for _, w := range p.g.queue.workers {
		if w.key != nil && p.isOnItsWay(w.key) {
			n++
		}
	}
	return n
}

// hasLabelGap reports whether the name of the processing set can stand between two workers.
func (p *painter) hasLabelGap() bool {
	return p.isLive && p.columns > 1 && p.columnPitch >= p.setLabelW()+p.rail
}

// betweenColumns moves a label that starts at some x between the last two workers, if one of them would cross it.
func (p *painter) betweenColumns(x float64) float64 {
	w, last := p.setLabelW(), p.columns-1
	isCrossed := p.column(0) < x+w+passingDot && p.column(last) > x
	if !isCrossed || !p.hasLabelGap() {
		return x
	}
	return p.column(last) - (p.columnPitch+w)/2 + 3
}

// insideSets moves a key on a track at the side of the sets inwards, so that its name stays in the workqueue.
func (p *painter) insideSets(l look, at point) (look, point) {
	inside := pt(min(at.X, p.dirty.Right()-l.width/2), at.Y)
	if at.Y > p.laneY { // an Add enters the lane from outside
		inside.X = max(inside.X, p.dirty.X+l.width/2)
	}
	if isSeated := at.Y >= p.bothY && l.role == roleHeld; isSeated && p.isChain {
		inside.X = max(inside.X, p.processing.X+l.width/2)
	}
	if p.coversLabel(l, inside) {
		l.size, l.width = min(l.size, passingDot), min(l.size, passingDot)
		return l, at
	}
	return l, inside
}
