package loop

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Durations of the animation of one step, in ms, and the most legs that it shows.
const (
	legMs    = 420.0
	travelMs = 1500.0
	settleMs = 260.0
	maxTrips = 10
)

// trip is an event that travels along a leg.
type trip struct {
	route   route
	name    string
	arrives trace.ComponentID
}

// trips returns the first use of each leg in the diagram's step, in order.
func (d *Diagram) trips() (all []trip) {
	f, used := d.frame, make([]bool, len(d.legs))
	for seq := f.From + 1; seq <= f.To && len(all) < maxTrips; seq++ {
		e := f.rec.Event(seq)
		at := f.rec.ComponentOf(e.Part)
		want := leg{op: e.Op, component: at}
		switch e.Op {
		case trace.FIFOPush, trace.FIFOReplace:
			want.op = trace.FIFOPush
		case trace.StorePut, trace.StoreDel:
			want.op = trace.StorePut
		case trace.NoteTake:
			want.component, want.listener, at = 0, e.Part, 0
		case trace.Enqueue:
			want.listener = scopeOf(f.rec, seq).Part
		case trace.WriteSend:
			want.component = f.rec.ComponentOf(scopeOf(f.rec, seq).Part)
		default:
			continue
		}
		for i, l := range d.legs {
			if !used[i] && l.is(want) && e.Flag&trace.Restated == 0 {
				name := "LIST"
				if e.Key != 0 {
					name = keyName(f.rec, e.Key)
				}
				all, used[i] = append(all, trip{l.route, name, at}), true
			}
		}
	}
	return all
}

// Moves returns the animation from one diagram to the next, for scene.At. Events travel along the
// arrows, and each object or key changes when its event arrives.
func Moves(before, after *Diagram) (moves []scene.Move) {
	trips := after.trips()
	each := min(legMs, travelMs/float64(max(len(trips), 1)))
	arrival := make([]float64, max(len(before.frame.components), len(after.frame.components)))
	for i, t := range trips {
		var c draw.Canvas
		name := draw.Ellipsis(t.name, 120, minText, true, false)
		w, at := draw.TextWidth(name, minText, true, false)+14, t.route[0]
		c.Box(at.x-w/2, at.y-10, w, 20, 10, draw.Lit, draw.Text, 1.5)
		c.Words(at.x, at.y+4, minText, draw.Middle, draw.Text, draw.Bold(name))
		moves = append(moves, scene.Move{ID: "trip", Kind: scene.Drop, Path: t.route.pen().Segs, StartMs: float64(i) * each, DurMs: each * 1.3, Shapes: c.Out})
		arrival[t.arrives] = (float64(i) + .6) * each
	}
	arrival[0] = float64(len(trips)) * each // badges come last
	for _, r := range after.frame.rows {    // a cache changes after the write that it receives
		if r.informer != 0 && r.resource != 0 && arrival[r.resource] > 0 {
			arrival[r.informer] = max(arrival[r.informer], arrival[r.resource]+settleMs)
		}
	}
	kept := make([]bool, len(before.items))
	for _, it := range after.items {
		m := scene.Move{ID: it.id, Kind: scene.Appear, StartMs: arrival[it.component], DurMs: settleMs}
		for i, old := range before.items {
			if old.id == it.id && old.look == it.look && (old.at == it.at || !strings.HasPrefix(it.id, "badge:")) {
				kept[i], m.Kind, m.Path = true, scene.Slide, route{old.at, it.at}.pen().Segs
				if old.at == it.at {
					m.DurMs = 0
				}
			}
		}
		if m.DurMs > 0 {
			moves = append(moves, m)
		}
	}
	for i, old := range before.items {
		if kept[i] {
			continue
		}
		m := scene.Move{ID: old.id, Kind: scene.Drain, DurMs: settleMs, Shapes: before.Shapes[old.from:old.to]}
		if strings.HasPrefix(old.id, "obj:") {
			m.StartMs = arrival[old.component]
		}
		moves = append([]scene.Move{m}, moves...) // below the travelling events
	}
	return moves
}
