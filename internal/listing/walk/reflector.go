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
	w.run("431")
	w.enter("Reflector.ListAndWatchWithContext", 0).Leads = true
	w.run("473 474 475 476 477")
	if !w.either(w.comes(trace.ReflWatch), "479+ 480", "479-") {
		w.requestList()
		return
	}
	w.enter("Reflector.watchList", 0)
	w.run("806 807 808 809 810 811 815 832 833")
	w.either(w.s.FIFO.Transform != "", "834+ 835 836 839 840", "834- 839 840")
	w.requestStream()
}

// request runs a path whose last line sends the action's next LIST or WATCH.
func (w reflectorWalk) request(op trace.Op, path string) {
	e := w.ahead(op)
	w.run(path, "rv", strconv.Quote(w.s.Text(e.Val)), "page", decimal(e.Page()))
	w.cause(op)
}

func (w reflectorWalk) requestList() {
	w.run("499+ 500", "rv", strconv.Quote(w.s.Text(w.ahead(trace.ReflList).Val)))
	w.enter("Reflector.list", 0)
	w.request(trace.ReflList, "676 677 679 680 681 682 683 684 685 686")
	w.run("738")
}

func (w reflectorWalk) requestStream() {
	w.request(trace.ReflWatch, "841 842 845 848 849 850 854 855 862 864")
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
		w.run("432")
	}
	w.backOff("434")
}

func (w reflectorWalk) listFailed() {
	w.proceed("Reflector.ListAndWatchWithContext")
	w.run("501+* 502")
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
		w.request(trace.ReflList, "695/page")
	case e.Code() == 0:
		w.run("743/listed")
		w.cause(trace.ReflListed)
		w.run("746 747-")
	case !w.comes(trace.ReflList):
		w.returns("743! 746 747+* 748")
		w.listFailed()
	case wasLaterPage && e.Code() == machine.FaultExpired:
		w.request(trace.ReflList, "695/whole")
	default:
		w.request(trace.ReflList, "721+!* 722 729")
	}
}

// storeList hands a complete list to the FIFO, and starts to watch.
func (w reflectorWalk) storeList() {
	if w.isStreaming() {
		w.storeStream()
		return
	}
	w.stretch("Reflector.list", 0)
	w.run("765 766 767- 770 771 772 773- 776 777", "count", strconv.Itoa(w.s.Refl.InHand))
	if !fifoWalk(w).replace() {
		w.returns("778")
		w.listFailed()
		return
	}
	w.setLastSync("780 781")
	w.returns("782 783")
	w.enterWatch("501- 506 507")
	w.requestWatch()
}

func (w reflectorWalk) storeStream() {
	w.stretch("Reflector.watchList", 0)
	w.run("894 895 900 902", "count", strconv.Itoa(w.s.Refl.InHand))
	if !fifoWalk(w).replace() { // the transform has accepted each object before
		return
	}
	w.setLastSync("905 906")
	w.returns("908")
	w.enterWatch("481- 485- 499- 506 507")
	w.run("573 575 580 584 587 588- 621")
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
		w.backOff("816+* 817 818")
	case w.comes(trace.ReflWatch):
		w.run("816- 821+* 826 827")
		w.run(retry)
		w.requestStream()
	default:
		w.run("816- 821- 829")
		w.returns(giveUp)
		w.proceed("Reflector.ListAndWatchWithContext")
		w.call().Leads = true
		w.run("481- 485+ 486 490* 492- 495")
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
	w.run("521!", "period", state.Duration(timer.For()))
	isDue := w.either(w.comes(trace.HandlerDue), "525+", "525-*")
	listenerWalk(w).shouldResync()
	if isDue {
		w.run("526 527*")
		w.resyncFIFO()
	}
	w.run("532 533")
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
		w.run("1003* 1004")
		w.cause(trace.ReflState)
		w.suspend()
	}
	if !w.s.FIFO.Busy {
		fifoWalk(w).stopProcessLoop()
	}
}
