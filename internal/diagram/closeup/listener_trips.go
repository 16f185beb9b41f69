package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

func (c *listeners) play(m *motion) {
	ops := []trace.Op{trace.NotePush, trace.NoteTake, trace.NoteDone, trace.HandlerAdd, trace.HandlerDel}
	earlier, since := m.state.Apart(), m.now
	m.eachChange(ops, func(events []trace.Event) {
		e := events[slices.IndexFunc(events, func(e trace.Event) bool { return slices.Contains(ops, e.Op) })]
		if e.Op == trace.NoteDone { // the progress bar fills first
			later := m.state
			m.state, m.now = earlier, since
			m.passTime(e.At)
			m.state = later
		}
		earlier, since = m.state.Apart(), m.now
		i := slices.IndexFunc(m.state.Listeners, func(l state.Listener) bool { return l.Part == e.Part })
		l, before, after := &m.state.Listeners[i], m.shown, m.paint(0)
		read, size := l.RingPosition()
		pop := "pop:" + l.Name
		var legs []leg
		switch {
		case e.Op == trace.NotePush:
			push := leg{token: c.token(after, state.NoteOf(&e)), from: "distribute", to: pop}
			if n := len(l.Ring()); n > 0 {
				after = m.paint(int(l.Part))
				push.to = slotID(after, l.Name, (read+n-1)%size)
				push.way = viaHub(before, l.Name, push.from, slotID(before, l.Name, (read+n-1)%size))
			}
			legs = append(legs, push)
		case e.Op == trace.NoteTake:
			legs = append(legs, leg{token: c.token(after, l.Hand), from: pop, to: "run:" + l.Name, leaves: true})
			if len(l.Pending) > 0 {
				next := leg{token: c.token(after, l.Pending[0]), from: slotID(before, l.Name, (read+size-1)%size), to: pop, leaves: true}
				next.way = viaHub(before, l.Name, pop, next.from)
				slices.Reverse(next.way)
				legs = append(legs, next)
			}
		}
		m.bring(after, legs...)
		if after.phase != 0 {
			before = after
			m.hold(m.paint(0), 0)
		}
		turnRing(m, before, l)
	})
}

// turnRing slides the notifications whose slots have moved so that the write position stays in view.
func turnRing(m *motion, before *sheet, l *state.Listener) {
	var slides []diagram.Trip
	read, size := l.RingPosition()
	for i := range l.Ring() {
		id := slotID(m.shown, l.Name, (read+i)%size)
		if from, wasDrawn := before.places[id]; wasDrawn && from != m.shown.places[id] {
			slides = append(slides, diagram.Trip{ID: id, Token: m.shown.painted(id), Way: []layout.Point{from, m.shown.places[id]}})
		}
	}
	if slides != nil {
		m.End = max(m.End, m.Shown()+diagram.SettleMs)
		m.Slide(slides, m.Shown()+diagram.SettleMs)
	}
}
