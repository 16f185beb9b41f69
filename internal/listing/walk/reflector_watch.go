package walk

import (
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// enterWatch runs the last path of ListAndWatch, and the first lines of watch.
func (w reflectorWalk) enterWatch(path string) {
	w.proceed("Reflector.ListAndWatchWithContext")
	w.run(path)
	w.cause(trace.ReflArm)
	w.enter("Reflector.watch", 0)
	w.run("563 564 565 566 567")
}

// requestWatch adds a turn of watch's loop. It follows a list, so its version is neither "" nor "0".
func (w reflectorWalk) requestWatch() {
	w.request(trace.ReflWatch, "573 575 580 584 587 588+ 589 590 600- 606")
}

func (w reflectorWalk) awaitEvents() {
	w.enter("handleAnyWatch", 0)
	w.run("987 988 989 990 991 992 993 994 1001 1002")
}

// watchAnswered adds the lines after a response to a WATCH.
func (w reflectorWalk) watchAnswered() {
	e := w.peek(0)
	if w.isStreaming() {
		w.proceed("Reflector.watchList")
		w.set("error", w.faultName(e))
		if w.either(e.Code() == 0, "865-! 871", "865+! 866") {
			w.awaitEvents()
		} else {
			w.streamFailed("867", "869")
		}
		return
	}
	w.proceed("Reflector.watch")
	w.set("error", w.faultName(e))
	switch e.Code() {
	case 0:
		w.run("607-! 621")
		w.awaitEvents()
	case machine.FaultThrottle, machine.FaultRefused:
		w.backOff("607+! 608+* 609 610")
	default:
		w.run("607+! 608-* 617")
		w.endCycle(true)
	}
}

// watchEvent adds one turn of the loop in handleAnyWatch, for an informer of a Go type.
func (w reflectorWalk) watchEvent() {
	e := w.peek(0)
	if e.Op != trace.ReflEvent || e.Type() == trace.WatchError {
		w.watchEnded(e)
		return
	}
	refusal := w.ahead(trace.FIFORefuse)
	w.stretch("handleAnyWatch", max(e.Key, refusal.Key))
	kind, _ := e.TypeName()
	w.set("type", kind, "rv", decimal(e.RV()))
	w.either(w.comes(trace.FIFOPush), "1007!>", "1007!") // no state has the object between the watch and the FIFO
	w.run("1008- 1011- 1014+ 1015- 1020- 1028- 1032 1033- 1037 1038")
	if e.Type() == trace.WatchBookmark {
		w.watchBookmark(e)
	} else {
		w.watchChange(e, refusal.Op != trace.None)
	}
	if !w.isStreaming() {
		w.setLastSync("1076")
		w.run("1077 1078- 1084")
	} else if w.either(e.Case() == trace.CaseEnd, "1076/stream 1077 1078+* 1079 1080 1081 1082", "1076/stream 1077 1078- 1084") {
		w.suspend()
		w.stretch("Reflector.watchList", 0)
		w.run("878- 888+ 889")
	}
}

// changePaths has the lines that hand an object to the FIFO or to a streaming list's temporary store, and the
// lines after a failure and after a success.
var changePaths = [...]struct{ fifo, stream, failed, stored string }{
	{"1039 1040*", "1039 1040*/stream", "1041+* 1042", "1041-"},
	{"1044 1045 1046*", "1044 1045 1046*/stream", "1047+* 1048", "1047-"},
	{"1050 1054 1055*", "1050 1054 1055*/stream", "1056+* 1057", "1056-"},
}

func (w reflectorWalk) watchChange(e trace.Event, isRefused bool) {
	if e.Type() < trace.WatchAdded || e.Type() > trace.WatchDeleted {
		return
	}
	paths := changePaths[e.Type()-trace.WatchAdded]
	switch {
	case w.either(w.isStreaming(), paths.stream, paths.fifo):
		w.cause(trace.FIFORefuse)
	case w.isClassic():
		fifoWalk(w).deltaChange(e)
	default:
		fifoWalk(w).realChange(e)
	}
	w.either(isRefused, paths.failed, paths.stored)
}

func (w reflectorWalk) watchBookmark(e trace.Event) {
	w.either(e.Case() == trace.CaseEnd, "1059 1061 1062+ 1063", "1059* 1061 1062-")
	if w.either(!w.isStreaming() && !w.isClassic(), "1066+ 1067", "1066-") {
		fifoWalk(w).realBookmark(decimal(e.RV()))
		w.run("1068-")
	}
}

// watchEnded adds the return from handleAnyWatch after an ERROR event or a closed channel, and what follows.
func (w reflectorWalk) watchEnded(e trace.Event) {
	hasError := e.Op == trace.ReflEvent || e.Val != 0
	w.stretch("handleAnyWatch", 0)
	if e.Op == trace.ReflEvent {
		w.run("1007! 1008- 1011+* 1012!", "type", "ERROR", "error", w.faultName(e))
	} else {
		w.run("1007!/closed 1008+* 1009 1090")
		w.either(hasError, "1091+* 1092", "1091- 1094 1095")
	}
	w.suspend()
	if w.isStreaming() {
		w.stretch("Reflector.watchList", 0)
		w.set("error", w.faultName(e))
		if w.either(hasError, "878+ 879 880- 883", "878- 888-") {
			w.streamFailed("884", "886")
		} else {
			w.requestStream()
		}
		return
	}
	w.stretch("Reflector.watch", 0)
	w.run("643 644", "error", w.faultName(e))
	switch {
	case !hasError:
		w.run("645-")
		w.requestWatch()
	case e.Code() == machine.FaultThrottle:
		w.backOff("645+ 646+ 647 653* 654 655")
	default:
		w.either(e.Code() == machine.FaultExpired, "645+ 646+ 647 648* 652 668", "645+ 646+ 647 664* 665 668")
		w.endCycle(false)
	}
}
