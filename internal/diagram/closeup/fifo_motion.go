package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// play queues one delta after another, as the FIFO does. The writes of one transaction reach knownObjects together.
func (f *fifo) play(m *motion) {
	const textH = 20 // of a card; a token passes between the texts of two rows
	m.Token = max(pad, min(TokenSize, f.rowH-textH, f.gap-4))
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
		m.bring(after, legs...)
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
			legs = append(legs, f.arrival(after, deltas[ref.Key], input))
		}
	case trace.FIFOPush:
		if after.state.Structure.Call.Method != "Pop" { // ErrRequeue leaves the deltas in their row
			legs = append(legs, f.arrival(after, after.deltasByKey()[e.Key], input))
		}
	case trace.FIFOSkip:
		way := f.wayIn(after.places[entranceID(name)].Y)
		legs = append(legs, leg{token: after.step.Object(e.Key), from: listedID(name), to: entranceID(name), way: way[min(1, len(way)-2):]})
	case trace.StorePut, trace.StoreDel:
		i := slices.IndexFunc(earlier, func(d queued) bool { return d.position == 0 && !d.isDone && isWrittenBy(d.Delta, e) })
		if i >= 0 {
			from := before.places[deltaID(name, i)]
			way := f.below(from, point(f.known.X+cardIndent/2, from.Y))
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

// below returns the way between two places of a row that passes below its labels.
func (f *fifo) below(from, to layout.Point) []layout.Point {
	return []layout.Point{from, point(from.X, from.Y+f.rowH/2), point(to.X, from.Y+f.rowH/2), to}
}

// arrival returns the trip of a key's newest delta. Its object comes from the list, from knownObjects, or, for the
// tombstone of a queued key, from the delta before it.
func (f *fifo) arrival(s *sheet, deltas []queued, input fifoInput) leg {
	if len(deltas) == 0 {
		return leg{}
	}
	last := len(deltas) - 1
	name := s.state.Text(deltas[last].Key)
	l := leg{token: s.deltaToken(deltas[last]), from: listedID(name), to: deltaID(name, last)}
	to := s.places[l.to]
	switch {
	case deltas[last].Unknown && last > 0:
		l.from = deltaID(name, last-1)
		l.way = f.below(s.places[l.from], to)
	case isFromKnown(deltas[last].Delta, input):
		l.from = objectID(name)
		l.way = []layout.Point{point(f.known.Right()+pad, to.Y), to}
	case last > 0:
		l.way = f.below(point(f.list.Right()+f.gap/2, to.Y), to)
	default:
		l.way = append(f.wayIn(to.Y), to)
		l.way[0].X += pad
	}
	return l
}
