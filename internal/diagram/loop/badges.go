package loop

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram"
)

// leg is a part of the loop that a step of a cause can pass.
type leg struct {
	op        trace.Op          // the event that marks the arrival
	component trace.ComponentID // of that event
	listener  uint16            // for the legs through a handler
	badge     point
}

// legOf returns the leg on which a step of a cause happened, without its badge.
func (p *painter) legOf(step explain.Step) leg {
	switch step.Stage {
	case explain.StageWrite:
		writer := controllerOf(p.Analysis, step.Reconcile)
		if p.controllerIndex(writer) >= 0 && p.lastWrite == p.causingWrite() {
			return leg{op: trace.WriteSend, component: writer}
		}
		return leg{op: trace.ServerPut, component: step.Informer}
	case explain.StageWatch:
		if call := &p.Analysis.Calls[p.callsUpTo(uint64(step.Seq))-1]; call.Start == step.Seq && call.Kind == analysis.ByResync {
			return leg{op: trace.StorePut, component: step.Informer} // a resync does not involve the API server
		}
		return leg{op: trace.FIFOPush, component: step.Informer}
	case explain.StagePredicate:
		return leg{op: trace.NoteTake, listener: step.Listener}
	case explain.StageHandler:
		if p.why.Ignored != nil {
			return leg{op: trace.HandlerMap, listener: step.Listener}
		}
		return leg{op: trace.Enqueue, component: p.why.Controller, listener: step.Listener}
	case explain.StageTimer:
		return leg{op: trace.HeapAdd, component: p.why.Controller}
	}
	return leg{op: trace.QueueAdd, component: p.why.Controller}
}

func (l leg) is(other leg) bool {
	return l.op == other.op && l.component == other.component && l.listener == other.listener
}

// paintBadges numbers the steps of the chain, as the "Why?" panel does, and marks the track between them.
func (p *painter) paintBadges() {
	radius := p.token / 3
	var previous point
	for n, step := range p.drawnChain() {
		i := slices.IndexFunc(p.legs, p.legOf(step).is)
		if i < 0 {
			continue
		}
		at, number := &p.legs[i].badge, strconv.Itoa(n+1)
		if way := p.tracks.Route(previous, *at); len(way) > 1 {
			diagram.PaintTrack(&p.rails, 2, way...).Stroke = draw.Text2
		}
		previous = *at
		p.As("badge:"+number, func() {
			p.Disc(at.X, at.Y, radius, draw.Text, draw.None, 0)
			p.Words(at.X, at.Y+4.2, minText, draw.Middle, draw.Bg, draw.Bold(number))
		})
		at.X -= 2*radius + 2
	}
}
