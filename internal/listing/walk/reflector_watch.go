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
	w.run("562 563 564 565 566")
}

// requestWatch adds a turn of watch's loop. It follows a list, so its version is neither "" nor "0".
func (w reflectorWalk) requestWatch() {
	w.request(trace.ReflWatch, "572 574 579 583 586 587+ 588 589 599- 605")
}

func (w reflectorWalk) awaitEvents() {
	w.enter("handleAnyWatch", 0)
	w.run("986 987 988 989 990 991 992 993 1000 1001")
}

// watchAnswered adds the lines after a response to a WATCH.
func (w reflectorWalk) watchAnswered() {
	e := w.peek(0)
	if w.isStreaming() {
		w.proceed("Reflector.watchList")
		w.set("error", w.faultName(e))
		if w.either(e.Code() == 0, "864-! 870", "864+! 865") {
			w.awaitEvents()
		} else {
			w.streamFailed("866", "868")
		}
		return
	}
	w.proceed("Reflector.watch")
	w.set("error", w.faultName(e))
	switch e.Code() {
	case 0:
		w.run("606-! 620")
		w.awaitEvents()
	case machine.FaultThrottle, machine.FaultRefused:
		w.backOff("606+! 607+* 608 609")
	default:
		w.run("606+! 607-* 616")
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
	w.either(w.comes(trace.FIFOPush), "1006!>", "1006!") // no state has the object between the watch and the FIFO
	w.run("1007- 1010- 1013+ 1014- 1019- 1027- 1031 1032- 1036 1037")
	if e.Type() == trace.WatchBookmark {
		w.watchBookmark(e)
	} else {
		w.watchChange(e, refusal.Op != trace.None)
	}
	if !w.isStreaming() {
		w.setLastSync("1075")
		w.run("1076 1077- 1083")
	} else if w.either(e.Case() == trace.CaseEnd, "1075/stream 1076 1077+* 1078 1079 1080 1081", "1075/stream 1076 1077- 1083") {
		w.suspend()
		w.stretch("Reflector.watchList", 0)
		w.run("877- 887+ 888")
	}
}

// changePaths has the lines that hand an object to the FIFO or to a streaming list's temporary store, and the
// lines after a failure and after a success.
var changePaths = [...]struct{ fifo, stream, failed, stored string }{
	{"1038 1039*", "1038 1039*/stream", "1040+* 1041", "1040-"},
	{"1043 1044 1045*", "1043 1044 1045*/stream", "1046+* 1047", "1046-"},
	{"1049 1053 1054*", "1049 1053 1054*/stream", "1055+* 1056", "1055-"},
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
	w.either(e.Case() == trace.CaseEnd, "1058 1060 1061+ 1062", "1058* 1060 1061-")
	if w.either(!w.isStreaming() && !w.isClassic(), "1065+ 1066", "1065-") {
		fifoWalk(w).realBookmark(decimal(e.RV()))
		w.run("1067-")
	}
}

// watchEnded adds the return from handleAnyWatch after an ERROR event or a closed channel, and what follows.
func (w reflectorWalk) watchEnded(e trace.Event) {
	hasError := e.Op == trace.ReflEvent || e.Val != 0
	w.stretch("handleAnyWatch", 0)
	if e.Op == trace.ReflEvent {
		w.run("1006! 1007- 1010+* 1011!", "type", "ERROR", "error", w.faultName(e))
	} else {
		w.run("1006!/closed 1007+* 1008 1089")
		w.either(hasError, "1090+* 1091", "1090- 1093 1094")
	}
	w.suspend()
	if w.isStreaming() {
		w.stretch("Reflector.watchList", 0)
		w.set("error", w.faultName(e))
		if w.either(hasError, "877+ 878 879- 882", "877- 887-") {
			w.streamFailed("883", "885")
		} else {
			w.requestStream()
		}
		return
	}
	w.stretch("Reflector.watch", 0)
	w.run("642 643", "error", w.faultName(e))
	switch {
	case !hasError:
		w.run("644-")
		w.requestWatch()
	case e.Code() == machine.FaultThrottle:
		w.backOff("644+ 645+ 646 652* 653 654")
	default:
		w.either(e.Code() == machine.FaultExpired, "644+ 645+ 646 647* 651 667", "644+ 645+ 646 663* 664 667")
		w.endCycle(false)
	}
}
