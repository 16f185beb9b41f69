package closeup

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// play queues one delta after another, as the FIFO does. The writes of one transaction reach knownObjects together.
func (f *fifo) play(m *motion) {
	if f.form == nameOnTop || m.figure.growth() == 0 { // a token without a long name shrinks to pass between the texts of two rows
		textH := 18.0 // of a card
		if max(f.list.W, f.known.W) < f.wholeCardW(m.shown) || f.queue.W < f.indent+float64(f.mostDeltas)*(f.deltaCardW(m.shown)+pad/2) {
			textH = 29
		}
		if f.deltaLines > 1 || f.form == nameOnTop {
			textH = f.rowH
		}
		m.Token = max(pad, min(m.Token, f.rowH-textH, f.gap-4))
	}
	rows, played := f.rows(m.shown), 0
	for i, e := range m.events {
		isWrite := e.Op == trace.StorePut || e.Op == trace.StoreDel
		matters := isWrite || slices.Contains(fifoOps, e.Op)
		isDrawn := e.Key == 0 || slices.Contains(rows, m.state.Text(e.Key))
		if !matters || !isDrawn || i < m.applied {
			continue
		}
		if played++; played > 2*maxChanges {
			return
		}
		end := i + 1
		for isWrite && end < len(m.events) && m.events[end].Flag&trace.First == 0 {
			end++
		}
		if m.applied < i && (!isWrite || e.Flag&trace.First != 0) {
			m.advance(i)
			m.hold(m.paint(0), 0)
		}
		input, before := m.shown.input(), m.shown.deltasByKey()
		m.advance(end)
		after := m.paint(0)
		var legs []leg
		for _, e := range m.events[i:end] {
			legs = append(legs, f.legs(m.shown, after, e, input, before[e.Key])...)
		}
		var train []diagram.Arrival
		if startsRow := e.Op == trace.FIFOPush && before[e.Key] == nil; startsRow { // no label has to make room
			train = route(m.shown, after, legs)
		}
		if train != nil {
			m.show(after, m.Travel(train[0].Trip, m.End))
		} else {
			m.bring(after, legs...)
		}
		if e.Op == trace.FIFOBegin {
			m.End += diagram.SettleMs / 2
		}
	}
}

var fifoOps = []trace.Op{trace.FIFOPush, trace.FIFOReplace, trace.FIFOMark, trace.FIFOSkip, trace.FIFOBegin}

// legs returns the trips of an event. earlier holds the deltas of its key before the event.
func (f *fifo) legs(before, after *sheet, e trace.Event, input fifoInput, earlier []queued) (legs []leg) {
	name := after.state.Text(e.Key)
	switch e.Op {
	case trace.FIFOReplace:
		deltas := after.deltasByKey()
		for _, ref := range input.objects {
			legs = append(legs, f.arrival(after, deltas[ref.Key], input, false))
		}
	case trace.FIFOPush:
		isRequeue := after.state.Structure.Call.Method == "Pop"
		keepsObject := e.Replaces() && input.method == methodReplace // dedupDeltas
		if !isRequeue && !keepsObject {
			legs = append(legs, f.arrival(after, after.deltasByKey()[e.Key], input, earlier != nil))
		}
	case trace.FIFOSkip:
		way := f.wayIn(after.places[entranceID(name)].Y)
		legs = append(legs, leg{token: after.step.Object(e.Key), from: listedID(name), to: entranceID(name), way: way[min(1, len(way)-2):]})
	case trace.StorePut, trace.StoreDel:
		i := slices.IndexFunc(earlier, func(d queued) bool { return d.position == 0 && !d.isDone && isWrittenBy(d.Delta, e) })
		if i >= 0 {
			to := after.places[objectID(name)]
			way := f.below(to.Y, before.places[deltaID(name, i)], to)
			legs = append(legs, leg{token: after.deltaToken(earlier[i]), from: deltaID(name, i), to: objectID(name), way: way})
		}
	}
	return legs
}

func isWrittenBy(d state.Delta, e trace.Event) bool {
	if e.Op == trace.StoreDel {
		return d.Type == trace.DeltaDeleted
	}
	return d.Object == e.Val
}

// below returns the way between two places of the row at y that passes below its labels.
func (f *fifo) below(y float64, from, to layout.Point) []layout.Point {
	return slices.Compact([]layout.Point{from, point(from.X, y+f.bodyH()/2), point(to.X, y+f.bodyH()/2), to})
}

// arrival returns the trip of a key's newest delta. Its object comes from the list, from knownObjects, or, for the
// tombstone of a queued key, from the delta before it.
func (f *fifo) arrival(s *sheet, deltas []queued, input fifoInput, isRowInUse bool) leg {
	if len(deltas) == 0 {
		return leg{}
	}
	last := len(deltas) - 1
	name := s.state.Text(deltas[last].Key)
	l := leg{token: s.deltaToken(deltas[last]), from: listedID(name), to: deltaID(name, last)}
	to, y := s.places[l.to], s.places[entranceID(name)].Y
	switch {
	case deltas[last].Unknown && last > 0:
		l.from = deltaID(name, last-1)
		l.way = f.below(y, cmp.Or(s.places[l.from], to), to)
	case isFromKnown(deltas[last].Delta, input):
		l.from = objectID(name)
		l.way = []layout.Point{point(f.known.Right()+s.tokenH/2, y), point(to.X, y)}
	case last > 0 || isRowInUse:
		l.way = f.below(y, point(f.list.Right()+f.gap/2, y), to)
	default:
		l.way = append(f.wayIn(y), point(to.X, y))
		l.way[0].X += pad
	}
	return l
}
