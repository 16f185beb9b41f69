package walk

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// An action of the reflector starts in the call that was waiting, returns as far as its outcome requires, and
// ends in the next call that waits. A stretch that returns stays open if a deferred closure follows it.

func (w *walker) isStopped() bool { return w.s.Refl.State == "Stopped" }

// reflectorWalk walks through the Reflector.
type reflectorWalk struct{ *walker }

func (w reflectorWalk) isStreaming() bool { return w.s.Refl.State == "WatchListing" }

// listAndWatch adds the start of a cycle, up to its first request.
func (w reflectorWalk) listAndWatch() {
	w.stretch("Reflector.RunWithContext", 0)
	w.run("429")
	w.enter("Reflector.ListAndWatchWithContext", 0).Leads = true
	w.run("471 472 473 474 475 477")
	if !w.either(w.comes(trace.ReflWatch), "483+ 484", "483-") {
		w.requestList()
		return
	}
	w.enter("Reflector.watchList", 0)
	w.run("805 806 807 808 809 810 814 831 832")
	w.either(w.s.FIFO.Transform != "", "833+ 834 835 838 839", "833- 838 839")
	w.requestStream()
}

// request runs a path whose last line sends the action's next LIST or WATCH.
func (w reflectorWalk) request(op trace.Op, path string) {
	e := w.ahead(op)
	w.run(path, "rv", strconv.Quote(w.s.Text(e.Val)), "page", decimal(e.Page()))
	w.cause(op)
}

func (w reflectorWalk) requestList() {
	w.run("500+ 501", "rv", strconv.Quote(w.s.Text(w.ahead(trace.ReflList).Val)))
	w.enter("Reflector.list", 0)
	w.request(trace.ReflList, "675 676 678 679 680 681 682 683 684 685")
	w.run("737")
}

func (w reflectorWalk) requestStream() {
	w.request(trace.ReflWatch, "840 841 844 847 848 849 853 854 861 863")
}

// backOff runs a path whose last line waits for the backoff.
func (w reflectorWalk) backOff(path string) {
	wait := time.Duration(w.ahead(trace.ReflArm).A).Round(time.Millisecond)
	w.run(path, "wait", state.Duration(int64(wait)))
	w.cause(trace.ReflArm)
}

// endCycle adds the return from ListAndWatch, whose stretch or that of watch is the innermost.
func (w reflectorWalk) endCycle(hasError bool) {
	w.suspend()
	w.proceed("Reflector.RunWithContext")
	if hasError {
		w.run("430")
	}
	w.backOff("432")
}

func (w reflectorWalk) listFailed() {
	w.proceed("Reflector.ListAndWatchWithContext")
	w.run("502+* 503")
	w.endCycle(true)
}

// faultName returns an HTTP status, or the text of an error without one.
func (w reflectorWalk) faultName(e trace.Event) string {
	if e.Code() > 0 {
		return strconv.Itoa(e.Code())
	}
	return w.s.Text(e.Val)
}

// listAnswered adds the lines after a response to a LIST. Further requests come from the pager's goroutine.
func (w reflectorWalk) listAnswered() {
	e := w.ahead(trace.ReflListed)
	wasLaterPage := len(w.s.API) > 0 && w.s.API[len(w.s.API)-1].Page > 1
	w.stretch("Reflector.list", 0)
	w.set("error", w.faultName(e), "count", decimal(e.A))
	switch {
	case e.Op == trace.None:
		w.request(trace.ReflList, "694/page")
	case e.Code() == 0:
		w.run("742/listed")
		w.cause(trace.ReflListed)
		w.run("745 746-")
	case !w.comes(trace.ReflList):
		w.returns("742! 745 746+* 747")
		w.listFailed()
	case wasLaterPage && e.Code() == machine.FaultExpired:
		w.request(trace.ReflList, "694/whole")
	default:
		w.request(trace.ReflList, "720+!* 721 728")
	}
}

// storeList hands a complete list to the FIFO, and starts to watch.
func (w reflectorWalk) storeList() {
	if w.isStreaming() {
		w.storeStream()
		return
	}
	w.stretch("Reflector.list", 0)
	w.run("764 765 766- 769 770 771 772- 775 776", "count", strconv.Itoa(w.s.Refl.InHand))
	if !fifoWalk(w).replace() {
		w.returns("777")
		w.listFailed()
		return
	}
	w.setLastSync("779 780")
	w.returns("781 782")
	w.enterWatch("502- 507 508")
	w.requestWatch()
}

func (w reflectorWalk) storeStream() {
	w.stretch("Reflector.watchList", 0)
	w.run("893 894 899 901", "count", strconv.Itoa(w.s.Refl.InHand))
	if !fifoWalk(w).replace() { // the transform has accepted each object before
		return
	}
	w.setLastSync("904 905")
	w.returns("907")
	w.enterWatch("485- 489- 500- 507 508")
	w.run("572 574 579 583 586 587- 620")
	w.cause(trace.ReflState)
	w.awaitEvents()
}

// setLastSync runs a path whose last line sets lastSyncResourceVersion.
func (w reflectorWalk) setLastSync(path string) {
	rv := w.s.Refl.RV
	if w.comes(trace.ReflRV) {
		rv = w.s.Text(w.ahead(trace.ReflRV).Val)
	}
	w.run(path, "last", rv)
	w.cause(trace.ReflRV)
}

// streamFailed adds watchList's reaction to an error. It runs one of two paths after the error is classified.
func (w reflectorWalk) streamFailed(retry, giveUp string) {
	switch {
	case w.comes(trace.ReflArm):
		w.backOff("815+* 816 817")
	case w.comes(trace.ReflWatch):
		w.run("815- 820+* 825 826")
		w.run(retry)
		w.requestStream()
	default:
		w.run("815- 820- 828")
		w.returns(giveUp)
		w.proceed("Reflector.ListAndWatchWithContext")
		w.call().Leads = true
		w.run("485- 489+ 490 494* 496")
		w.requestList()
	}
}

func (w reflectorWalk) backoffEnded() {
	next := w.ahead(trace.ReflWatch)
	switch {
	case next.Op == trace.None:
		w.listAndWatch()
	case !next.Initial():
		w.stretch("Reflector.watch", 0)
		w.requestWatch()
	case w.hasCycleEnded():
		w.listAndWatch()
	default:
		w.stretch("Reflector.watchList", 0)
		w.requestStream()
	}
}

// hasCycleEnded reports whether the trace shows that the backoff began outside watchList.
func (w reflectorWalk) hasCycleEnded() bool {
	e := w.latest(func(e trace.Event) bool { return e.Op == trace.ReflState && w.s.Text(e.Val) != "BackingOff" })
	return e.Op != trace.None && w.s.Text(e.Val) != "WatchListing"
}

// resync adds a turn of startResync if its timer fired. The resync command only calls the FIFO.
func (w reflectorWalk) resync() {
	if len(w.rest()) == 0 {
		w.Reason = "nothing-to-resync"
		return
	}
	timer := w.ahead(trace.ReflArm)
	if timer.Op == trace.None {
		w.resyncFIFO()
		return
	}
	w.stretch("Reflector.startResync", 0)
	w.run("522!", "period", state.Duration(timer.For()))
	isDue := w.either(w.comes(trace.HandlerDue), "526+", "526-*")
	listenerWalk(w).shouldResync()
	if isDue {
		w.run("527 528*")
		w.resyncFIFO()
	}
	w.run("533 534")
}

func (w reflectorWalk) resyncFIFO() {
	if w.isClassic() {
		fifoWalk(w).deltaResync()
	} else {
		fifoWalk(w).realResync()
	}
}

func (w reflectorWalk) stopInformer() {
	w.Reason = "informer-stopped"
	if w.isStopped() {
		return
	}
	if w.s.Refl.Open && !w.s.Refl.Whole {
		w.stretch("handleAnyWatch", 0)
		w.run("1002* 1003")
		w.cause(trace.ReflState)
		w.suspend()
	}
	if !w.s.FIFO.Busy {
		fifoWalk(w).stopProcessLoop()
	}
}
