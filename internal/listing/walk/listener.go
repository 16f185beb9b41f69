package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// tracedBacklog is the length of a listener's ring buffer above which run measures the handler's time.
const tracedBacklog = 1024

// listenerWalk walks through the listeners and their handlers.
type listenerWalk struct{ *walker }

func (w listenerWalk) listenerOf(e trace.Event) state.Listener {
	for _, l := range w.s.Listeners {
		if l.Part == e.Part {
			return l
		}
	}
	return state.Listener{}
}

// notify adds a caller's path, and the call of distribute for a change.
func (w listenerWalk) notify(path string, c change) {
	if w.hasPanicked() || w.IsCut {
		return
	}
	old, rv := w.rvOf(c.old), w.rvOf(c.new)
	w.run(path, "key", w.s.Name(c.key), "old", old, "rv", rv)
	isSync := c.new != 0 && old == rv
	w.enter("sharedProcessor.distribute", c.key).Leads = true
	w.run("1237 1238 1244-")
	for _, l := range w.s.Listeners {
		if l.Gone {
			continue
		}
		w.run("1248/next 1249", "handler", l.Name)
		if e := w.ahead(trace.NotePush); e.Part == l.Part && e.Key == c.key {
			w.either(isSync, "1253 1255", "1250 1252")
			w.listenerAdd(e)
		} else {
			w.run("1256*")
		}
	}
	w.returns("1248/end")
}

// listenerAdd adds the send on addCh, and the turn of pop that receives the notification.
func (w listenerWalk) listenerAdd(e trace.Event) {
	l := w.listenerOf(e)
	w.enter("processorListener.add", e.Key)
	w.set("handler", l.Name)
	w.either(e.After&trace.NoteInitial != 0, "1438+ 1439 1441", "1438- 1441")
	w.stretch("processorListener.pop", e.Key)
	w.call().Leads = w.s.Channels.On
	w.set("handler", l.Name, "count", strconv.Itoa(len(l.Pending)))
	isFirst := w.either(len(l.Pending) == 0, "1462 1463- 1466+ 1468", "1462 1463- 1466- 1471")
	w.causeUpTo(e.Seq)
	w.either(isFirst, "1469", "1472")
	w.suspend()
	w.leave()
}

// runHandler adds the start of a handler's call, its return, or both.
func (w listenerWalk) runHandler(e trace.Event) {
	l := w.listenerOf(e)
	if e.Op == trace.NoteDone {
		w.stretch("processorListener.run", e.Key)
	} else if len(l.Pending) > 0 {
		w.callHandler(l)
	} else {
		return
	}
	w.cause(trace.Crash)
	done := w.ahead(trace.NoteDone)
	if done.Op == trace.None {
		return
	}
	for w.s.Seq+1 < done.Seq && !w.IsCut { // the handler's own calls
		at := w.next
		queueWalk(w).workqueue(w.peek(0))
		if w.next == at {
			w.skip()
		}
	}
	w.set("handler", l.Name, "left", decimal(done.Outstanding()))
	if note := w.listenerOf(e).Hand; note.Kind == trace.NoteAdd {
		w.either(note.Flags&trace.NoteInitial != 0, "1510+ 1511", "1510-")
		w.cause(trace.NoteSynced)
	}
	w.run("1518")
	w.causeUpTo(done.Seq)
}

// callHandler hands the oldest notification from pop to run, which calls the handler.
func (w listenerWalk) callHandler(l state.Listener) {
	note, ring := l.Pending[0], l.Ring()
	w.stretch("processorListener.pop", note.Key)
	w.run("1453! 1455 1456", "handler", l.Name, "count", strconv.Itoa(len(ring)-1))
	w.either(len(ring) > 0, "1457+ 1458", "1457- 1460")
	w.suspend()
	w.stretch("processorListener.run", note.Key)
	w.set("handler", l.Name, "rv", decimal(note.RV), "old", decimal(note.Old))
	if len(ring) <= tracedBacklog { // otherwise, a branch can depend on whether pop was faster
		w.run("1487 1488- 1492 1494 1495 1496 1497-")
	}
	switch note.Kind {
	case trace.NoteAdd:
		w.run("1505 1508 1509")
	case trace.NoteUpdate:
		w.run("1505 1506 1507")
	default:
		w.either(note.Flags&trace.NoteUnknown != 0, "1505 1513 1514/tombstone", "1505 1513 1514")
	}
	w.Stops[len(w.Stops)-1].Op = trace.NoteTake // the handler's call explains the event better than the send
}

// addHandler starts after the lines that adjust the resync period, because the events lack the informer's period.
func (w listenerWalk) addHandler(e trace.Event) {
	w.stretch("sharedIndexInformer.AddEventHandlerWithOptions", 0)
	w.call().Leads = true
	period := w.peek(1)
	w.set("period", state.Duration(period.Period()))
	w.either(period.Op == trace.HandlerPeriod && period.Period() > 0, "1030", "1030/never")
	isRunning := w.either(w.s.Refl.State != "", "1032- 1042 1043 1045!", "1032+ 1033!")
	for _, next := range w.rest() {
		if next.Part == e.Part && (next.Op == trace.HandlerPeriod || next.Op == trace.HandlerDue) {
			w.causeUpTo(next.Seq)
		}
	}
	if !isRunning {
		w.returns("1034")
		return
	}
	for _, item := range w.s.Store.Items {
		w.run("1046/next 1055*", "key", w.s.Name(item.Key))
		w.listenerAdd(w.ahead(trace.NotePush))
	}
	w.returns("1046/end 1059+ 1060 1063")
}

func (w listenerWalk) removeHandler(e trace.Event) {
	l := w.listenerOf(e)
	if !e.Discards() {
		if w.isStopped() { // the processor may have dropped its listeners
			w.Reason = "informer-stopped"
			return
		}
		w.enter("sharedProcessor.removeListener", 0)
		w.run("1211 1212 1214 1215- 1217- 1220- 1225!", "handler", l.Name)
		isRunning := w.either(w.s.Refl.State != "", "1227+ 1228 1233", "1227- 1230 1233")
		w.leave()
		if !isRunning {
			return
		}
	}
	w.stretch("processorListener.pop", 0)
	w.returns("1462/closed 1463+ 1464", "handler", l.Name, "count", strconv.Itoa(len(l.Pending)))
	w.causeUpTo(e.Seq)
}

// shouldResync asks each listener whether its resync is due.
func (w listenerWalk) shouldResync() {
	w.enter("sharedProcessor.shouldResync", 0)
	w.run("1307 1308 1310 1311")
	for _, l := range w.s.Listeners {
		if l.Gone {
			continue
		}
		e := w.ahead(trace.HandlerDue)
		w.run("1312/next 1315 1316", "handler", l.Name, "due", state.Duration(e.Due()))
		if w.either(e.Part == l.Part, "1318+ 1319 1320", "1318-") {
			w.causeUpTo(e.Seq)
		}
	}
	w.returns("1312/end 1323")
}
