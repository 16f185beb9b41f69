package tell

import (
	"github.com/informerscope/informerscope/core/trace"
)

// liveFact describes what step n did to a key, given the step's last event about that key. If the
// step queued or delayed the key, it says why.
func (t Teller) liveFact(m Moment, n int, last trace.Event) string {
	cause := ""
	for _, e := range m.Line.Events(n) {
		switch {
		case e.Key != last.Key:
		case e.Op == trace.NoteTake:
			cause = notificationCause(m, e)
		case e.Op == trace.HeapDue:
			cause = "live.cause.retry"
		case e.Op == trace.LimitWhen:
			cause, last = "live.cause.failed", e
		case e.Op == trace.QueueAdd:
			last = e
		case e.Op == trace.QueueDone && e.Pushed():
			cause, last = "live.cause.dirty", e
		}
	}
	if cause == "" {
		return t.Fact(m, last)
	}
	return t.Say(cause, "fact", t.Fact(m, last))
}

// causeReach is how many events before a handler call its notification is looked for.
const causeReach = 20_000

// notificationCause returns the message for the notification that a handler took. The event does
// not say which one it was, but live mode's only handler takes them in order.
func notificationCause(m Moment, take trace.Event) string {
	later := 0 // notifications about the key that were sent after this one
	notes(m.State, func(key trace.ID, inHand bool) {
		if key == take.Key && !inHand {
			later++
		}
	})
	rec := m.State.Recorder()
	for seq := m.State.Seq; seq >= rec.Oldest() && seq+causeReach > take.Seq; seq-- {
		switch e := rec.Event(seq); {
		case e.Key != take.Key:
		case e.Op == trace.NoteTake && seq > take.Seq:
			later++
		case e.Op != trace.NotePush:
		case later > 0:
			later--
		case e.Before == trace.NoteUpdate:
			return "live.cause.update"
		case e.Before == trace.NoteDelete:
			return "live.cause.delete"
		case e.After&trace.NoteInitial != 0:
			return "live.cause.initial"
		default:
			return "live.cause.add"
		}
	}
	return "live.cause.handler"
}
