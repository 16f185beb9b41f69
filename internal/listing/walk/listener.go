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
	w.run("1295 1296 1302-")
	for _, l := range w.s.Listeners {
		if l.Gone {
			continue
		}
		w.run("1306/next 1307", "handler", l.Name)
		if e := w.ahead(trace.NotePush); e.Part == l.Part && e.Key == c.key {
			w.either(isSync, "1311 1313", "1308 1310")
			w.listenerAdd(e)
		} else {
			w.run("1314*")
		}
	}
	w.returns("1306/end")
}

// listenerAdd adds the send on addCh, and the turn of pop that receives the notification.
func (w listenerWalk) listenerAdd(e trace.Event) {
	l := w.listenerOf(e)
	w.enter("processorListener.add", e.Key)
	w.set("handler", l.Name)
	w.either(e.After&trace.NoteInitial != 0, "1496+ 1497 1499", "1496- 1499")
	w.stretch("processorListener.pop", e.Key)
	w.call().Leads = w.s.Channels.On
	w.set("handler", l.Name, "count", strconv.Itoa(len(l.Pending)))
	isFirst := w.either(len(l.Pending) == 0, "1520 1521- 1524+ 1526", "1520 1521- 1524- 1529")
	w.causeUpTo(e.Seq)
	w.either(isFirst, "1527", "1530")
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
		w.either(note.Flags&trace.NoteInitial != 0, "1568+ 1569", "1568-")
		w.cause(trace.NoteSynced)
	}
	w.run("1576")
	w.causeUpTo(done.Seq)
}

// callHandler hands the oldest notification from pop to run, which calls the handler.
func (w listenerWalk) callHandler(l state.Listener) {
	note, ring := l.Pending[0], l.Ring()
	w.stretch("processorListener.pop", note.Key)
	w.run("1511! 1513 1514", "handler", l.Name, "count", strconv.Itoa(len(ring)-1))
	w.either(len(ring) > 0, "1515+ 1516", "1515- 1518")
	w.suspend()
	w.stretch("processorListener.run", note.Key)
	w.set("handler", l.Name, "rv", decimal(note.RV), "old", decimal(note.Old))
	if len(ring) <= tracedBacklog { // otherwise, a branch can depend on whether pop was faster
		w.run("1545 1546- 1550 1552 1553 1554 1555-")
	}
	switch note.Kind {
	case trace.NoteAdd:
		w.run("1563 1566 1567")
	case trace.NoteUpdate:
		w.run("1563 1564 1565")
	default:
		w.either(note.Flags&trace.NoteUnknown != 0, "1563 1571 1572/tombstone", "1563 1571 1572")
	}
	w.Stops[len(w.Stops)-1].Op = trace.NoteTake // the handler's call explains the event better than the send
}

// addHandler starts after the lines that adjust the resync period, because the events lack the informer's period.
func (w listenerWalk) addHandler(e trace.Event) {
	w.stretch("sharedIndexInformer.AddEventHandlerWithOptions", 0)
	w.call().Leads = true
	period := w.peek(1)
	w.set("period", state.Duration(period.Period()))
	w.either(period.Op == trace.HandlerPeriod && period.Period() > 0, "1088", "1088/never")
	isRunning := w.either(w.s.Refl.State != "", "1090- 1100 1101 1103!", "1090+ 1091!")
	for _, next := range w.rest() {
		if next.Part == e.Part && (next.Op == trace.HandlerPeriod || next.Op == trace.HandlerDue) {
			w.causeUpTo(next.Seq)
		}
	}
	if !isRunning {
		w.returns("1092")
		return
	}
	for _, item := range w.s.Store.Items {
		w.run("1104/next 1113*", "key", w.s.Name(item.Key))
		w.listenerAdd(w.ahead(trace.NotePush))
	}
	w.returns("1104/end 1117+ 1118 1121")
}

func (w listenerWalk) removeHandler(e trace.Event) {
	l := w.listenerOf(e)
	if !e.Discards() {
		if w.isStopped() { // the processor may have dropped its listeners
			w.Reason = "informer-stopped"
			return
		}
		w.enter("sharedProcessor.removeListener", 0)
		w.run("1269 1270 1272 1273- 1275- 1278- 1283!", "handler", l.Name)
		isRunning := w.either(w.s.Refl.State != "", "1285+ 1286 1291", "1285- 1288 1291")
		w.leave()
		if !isRunning {
			return
		}
	}
	w.stretch("processorListener.pop", 0)
	w.returns("1520/closed 1521+ 1522", "handler", l.Name, "count", strconv.Itoa(len(l.Pending)))
	w.causeUpTo(e.Seq)
}

// shouldResync asks each listener whether its resync is due.
func (w listenerWalk) shouldResync() {
	w.enter("sharedProcessor.shouldResync", 0)
	w.run("1365 1366 1368 1369")
	for _, l := range w.s.Listeners {
		if l.Gone {
			continue
		}
		e := w.ahead(trace.HandlerDue)
		w.run("1370/next 1373 1374", "handler", l.Name, "due", state.Duration(e.Due()))
		if w.either(e.Part == l.Part, "1376+ 1377 1378", "1376-") {
			w.causeUpTo(e.Seq)
		}
	}
	w.returns("1370/end 1381")
}
