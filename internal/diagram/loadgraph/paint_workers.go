package loadgraph

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// placeWorkers gives each worker a card if there is room, and otherwise a dot.
func (p *painter) placeWorkers() {
	const narrowest, widest = 20, 72
	area, n := p.content(p.processing), p.g.settings.Workers
	pitch := math.Floor(min(widest, area.W/float64(n)))
	p.hasCards = pitch >= narrowest
	w, h := pitch*float64(n), min(area.H, 60)
	if !p.hasCards {
		p.workerGrid = centredGrid(area.Inset(layout.Even(2, 2)), n, 16)
		w = float64(p.workerGrid.Columns) * p.workerGrid.Pitch
		h = float64(dotsFor(n, p.workerGrid.Columns)) * p.workerGrid.Pitch
	}
	p.crew = rect{X: math.Round(area.Centre().X - w/2), Y: math.Round(p.returnY - h/2), W: w, H: h}
	p.workerGrid.Area = p.crew
}

func (p *painter) card(worker int) rect {
	w := p.crew.W / float64(p.g.settings.Workers)
	return rect{X: p.crew.X + float64(worker)*w, Y: p.crew.Y, W: w, H: p.crew.H}.Inset(layout.Even(math.Round(w/20), 1))
}

// seat returns the centre and the size of a worker's key.
func (p *painter) seat(worker int) (point, float64) {
	if !p.hasCards {
		return p.workerGrid.At(worker), dotSize(p.workerGrid)
	}
	r := p.card(worker)
	return pt(r.Centre().X, r.Y+r.H*0.39), math.Round(min(r.H*0.45, r.W-6))
}

func (p *painter) workerDot(worker int) dot {
	w := &p.g.run.Workers()[worker]
	if !w.IsBusy {
		return idleWorker
	}
	d := p.keyDot(w.Key)
	isBrief := p.g.isBrief(w.Until - w.Since)
	if isBrief && p.g.settings.Failures > 0 { // retries shuffle the bands
		d = noBand
	}
	if t := &p.g.traffic; isBrief && t.now < t.idleUntil { // it would flash between busy and idle
		d |= asPale
	}
	switch {
	case w.IsThrottled:
		d |= asHollow
	case isBrief:
	case p.g.settings.IsSlow(w.Key):
		d |= asSlow
	case p.g.run.Objects()[w.Key].IsDirty:
		d |= asDirty
	}
	return d
}

func (p *painter) showWorkers() {
	n, s, t := &p.counts, p.g.settings, p.view.Text
	if p.hasCards {
		for i := range s.Workers {
			p.showCard(i)
		}
	} else {
		p.showDots("worker", p.workerGrid, s.Workers, p.workerGrid.At, p.workerDot)
	}
	l := p.headingOf(p.processing)
	p.write(&l, draw.Start, draw.Text2, t("loadgraph.busy", "busy", load.Count(n.busy), "n", load.Count(s.Workers)))
	l = p.noteOf(p.processing)
	outage := ""
	if left := s.Outage - p.g.Now(); left > 0 {
		outage = t("loadgraph.outage", "time", load.Span(t, left))
	}
	p.write(&l, draw.Start, draw.Err, outage)
	p.explain(&l, neutral|asHollow, draw.Text, p.countIfAny("loadgraph.throttled", n.throttled))
	p.explain(&l, asSlow, draw.Text, p.countIfAny("loadgraph.slow", n.slow))
	p.explain(&l, neutral|asDirty, draw.Text2, p.countIfAny("loadgraph.both", n.both))
	p.write(&l, draw.End, draw.Text2, p.count("loadgraph.reconciles", p.g.finished))
	p.write(&l, draw.Start, draw.Text2, p.countIfAny("loadgraph.per-worker", oneIf(!p.hasCards)))
}

// showCard draws a worker with its key and its progress. A bar that would flicker is full and pale.
func (p *painter) showCard(worker int) {
	w, d, r := &p.g.run.Workers()[worker], p.workerDot(worker), p.card(worker)
	card := diagram.WorkerCard{Rect: r}
	bar := card.Bar()
	p.layers = append(p.layers, p.piece("card", "card", card.Paint))
	at, size := p.seat(worker)
	p.pass("worker", d.look(), at, func(c *draw.Canvas) { d.paint(c, point{}, size) })

	look, ink, opacity := "", d.ink(), 1.0
	switch {
	case !w.IsBusy:
	case p.g.isBrief(w.Until - w.Since):
		opacity = 0.45
		look = d.look()
	default:
		bar.W = math.Round(bar.H + (bar.W-bar.H)*float64(p.g.Now()-w.Since)/float64(w.Until-w.Since))
		look = d.look() + strconv.Itoa(int(bar.W))
	}
	if w.IsThrottled {
		ink = draw.Neutral
	}
	p.pass("progress", look, point{}, func(c *draw.Canvas) {
		diagram.PaintProgress(c, bar, ink, 1)
		c.Out[0].Alpha = opacity
	})
}
