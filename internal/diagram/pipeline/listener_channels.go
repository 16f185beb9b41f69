package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// listenerChannels splits a listener's lane between its ring buffer, pop and run. The list all has the calls
// that have started, followed by the pending notifications. plain is the undivided lane.
func (d *description) listenerChannels(l *state.Listener, name *flow.Text, all *flow.List, started int, plain flow.Block) flow.Block {
	inRing := all.Total - len(l.Ring())
	section := func(title string, from, to int) []flow.Block {
		list := &flow.List{Place: all.Place, Total: to - from, Unit: all.Unit}
		list.Dot = func(i int) diagram.Token { return all.Dot(from + i) }
		for _, c := range all.Cards {
			if from <= c.Index && c.Index < to {
				c.Index -= from
				list.Cards = append(list.Cards, c)
			}
		}
		return []flow.Block{flow.Heading(d.text(title)), flow.Lane{List: list}}
	}
	ring := section("channels.ring", inRing, all.Total)
	pop := section("channels.pop", started, inRing)
	run := section("channels.run", 0, started)
	isOnlyRing := !slices.ContainsFunc(d.s.Listeners, func(other state.Listener) bool { return other.Part != l.Part && len(other.Ring()) > 0 })
	withName := func(lanes flow.Block) flow.Block {
		if d.v.Plan == Store || d.v.narrow() {
			return flow.Sequence(name, lanes)
		}
		return flow.Sequence(lanes, name) // the first lane must stay on the main track
	}
	return flow.Func(func(f *flow.Flow) {
		const ringW, goroutineW, gap = 156, 108, 6
		const sideBySide = ringW + 2*(goroutineW+gap)
		f.Ask(0, ringW, sideBySide)
		isNeeded := len(l.Ring()) > 0 && (f.Subject || isOnlyRing)
		switch {
		case f.Room.W >= sideBySide && (f.Level > layout.Count || isNeeded):
			runW := goroutineW + (f.Room.W-sideBySide)/4
			if len(l.Pending) == 0 && !d.inChapter(func(step Step) bool { return usesRing(step.State, l.Name) }) {
				runW = goroutineW + f.Room.W - sideBySide
			}
			popX := f.Room.W - runW - gap - goroutineW
			withName(flow.Func(func(f *flow.Flow) {
				f.Columns(
					flow.Column{W: popX - gap, Blocks: ring},
					flow.Column{X: popX, W: goroutineW, Blocks: pop},
					flow.Column{X: f.Room.W - runW, W: runW, Blocks: run})
			})).Set(f)
		case f.Room.W >= ringW && (f.Level >= layout.FiveLines || isNeeded):
			withName(flow.Sequence(slices.Concat(ring, pop, run)...)).Set(f)
		default:
			f.Omitted++
			plain.Set(f)
		}
	})
}

func usesRing(s *state.State, handler string) bool {
	return slices.ContainsFunc(s.Listeners, func(l state.Listener) bool { return l.Name == handler && len(l.Ring()) > 0 })
}
