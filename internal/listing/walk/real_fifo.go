package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// realChange adds Add, Update or Delete for a watch event.
func (w fifoWalk) realChange(e trace.Event) {
	name, start, end := "RealFIFO.Delete", "364 365 367 368 369", "371"
	switch e.Type() {
	case trace.WatchAdded:
		name, start, end = "RealFIFO.Add", "338 339 341 342 343", "345"
	case trace.WatchModified:
		name, start, end = "RealFIFO.Update", "350 351 353 354 355", "357"
	}
	w.enter(name, e.Key)
	w.run(start)
	w.addToItems()
	w.returns(end)
}

// addToItems appends the next delta, unless the transform fails.
func (w fifoWalk) addToItems() {
	e := w.nextDelta()
	w.enter("RealFIFO.addToItems_locked", e.Key)
	defer w.leave()
	w.run("258 259-")
	switch {
	case e.Op == trace.FIFORefuse:
		w.run("273+ 274 275+ 276 277 278+* 279")
		w.causeUpTo(e.Seq)
		return
	case w.s.FIFO.Transform == "":
		w.run("273-")
	default:
		w.either(e.Unknown() || e.Type() == trace.DeltaSync, "273+ 274 275-", "273+ 274 275+ 276 277 278-")
	}
	w.run("284", "type", deltaType(e.Type()), "rv", decimal(e.RV()))
	w.causeUpTo(e.Seq)
	w.run("288 289 291")
}

func (w fifoWalk) realBookmark(rv string) {
	w.enter("RealFIFO.Bookmark", 0)
	w.set("rv", rv)
	if w.either(w.s.Engine().Atomic, "586- 589 590 592", "586+* 587") {
		w.cause(trace.FIFOMark)
		w.run("596 597")
	}
	w.leave()
}

func (w fifoWalk) realReplace() bool {
	failed := w.comes(trace.FIFORefuse)
	isAtomic := w.s.Engine().Atomic
	w.enter("RealFIFO.Replace", 0).Leads = !failed && !isAtomic // if atomic, it only passes the list on
	w.run("605 606 608", "count", strconv.Itoa(w.s.Refl.InHand))
	if w.either(isAtomic, "609+ 610", "609- 612") {
		w.addReplacedAll(w.peek(0))
	} else {
		w.queueReplacement(failed)
	}
	if failed {
		w.returns("620+ 621")
		return false
	}
	w.set("left", strconv.Itoa(len(w.s.FIFO.Tape)))
	if w.either(!w.s.FIFO.Populated, "620- 624+ 625 626! 627", "620- 624-") {
		w.checkSynced()
	}
	w.returns("630")
	return true
}

func (w fifoWalk) addReplacedAll(e trace.Event) {
	call := w.enter("RealFIFO.addReplaceToItemsLocked", e.Key)
	if e.Op == trace.FIFORefuse { // the events do not name the objects before this one
		call.Resumed = true
		w.returns("300/next 301 302+* 303!")
		return
	}
	list := w.s.Recorder().Refs(&e)
	if w.either(w.s.FIFO.Transform != "", "298+ 299", "298-") {
		w.forEach(list, "300/next 301 302- 305")
		w.run("300/end 307")
	}
	w.returns("310 314! 318 319 321", "keys", w.refNames(list), "rv", w.s.Text(e.Val))
}

// queueReplacement adds a Replace that queues one delta for each object.
func (w fifoWalk) queueReplacement(failed bool) {
	r := replacement{queued: w.s.FIFO.Tape, failed: failed}
	for _, e := range w.rest() {
		isDelta := e.Op == trace.FIFOPush || e.Op == trace.FIFORefuse
		if isDelta && e.Type() == trace.DeltaReplaced {
			r.list = append(r.list, trace.Ref{Key: e.Key})
		}
	}
	r.callback = func(_ trace.ID, isDeleted bool) {
		w.either(isDeleted, "614", "617")
		w.addToItems()
	}
	w.reconcileReplacement(r)
}

func (w fifoWalk) realResync() {
	isAtomic := w.s.Engine().Atomic
	w.enter("RealFIFO.Resync", 0).Leads = !isAtomic
	defer w.leave()
	if w.either(isAtomic, "741 742 744+ 745", "741 742 744- 748- 752") {
		w.whole("RealFIFO.addResyncToItemsLocked", 0, "325! 329 330 332")
		return
	}
	isQueued := map[trace.ID]bool{}
	for _, d := range w.s.FIFO.Tape {
		isQueued[d.Key] = true
		w.run("753/next 754 755- 758", "key", w.s.Name(d.Key))
	}
	w.run("753/end 761", "known", w.storedNames())
	for _, item := range w.s.Store.Items {
		w.run("762/next", "key", w.s.Name(item.Key))
		if !w.either(isQueued[item.Key], "767+ 768!", "767- 771 772- 775- 780") {
			w.addToItems()
			w.run("781-")
		}
	}
	w.run("762/end 786")
}

// realPop adds Pop up to its call of the process function.
func (w fifoWalk) realPop(e trace.Event) {
	fifo := &w.s.FIFO
	w.enter("RealFIFO.Pop", e.Key)
	w.set("initial", strconv.FormatBool(!fifo.Synced), "delta", w.describe(fifo.Tape[0]))
	w.run("391 392 394- 405 406 408 409! 413")
	w.either(len(fifo.Tape) > tracedDepth, "425+ 426 427 432- 435- 438 439 441 444", "425- 441 444")
	w.whileProcessing()
	w.run("446")
}

// popBatch adds PopBatch up to its call of a process function.
func (w fifoWalk) popBatch(e trace.Event) {
	fifo := &w.s.FIFO
	call := w.enter("RealFIFO.PopBatch", e.Key)
	w.run("487 488 490- 501 502 503 504", "initial", strconv.FormatBool(!fifo.Synced))
	if w.collectBatch() < int(e.Deltas()) {
		call.Remark, call.Version = "batch-repeats-key", coalescedVersion
		w.cause(trace.FIFOBegin)
		return
	}
	w.run("540! 544", "count", decimal(e.Deltas()))
	w.either(len(fifo.Tape) > tracedDepth, "556+ 557 558 564- 567- 570 571 573", "556- 573")
	isSingle := w.either(len(fifo.Out) == 1, "575+ 576", "575- 580")
	w.whileProcessing()
	w.either(isSingle, "577", "581")
}

// collectBatch adds the loop of PopBatch, and returns the size of the pinned version's batch.
func (w fifoWalk) collectBatch() int {
	fifo := &w.s.FIFO
	inBatch := map[trace.ID]bool{}
	for i, d := range fifo.Tape[:min(len(fifo.Tape), machine.FullBatch)] {
		w.set("key", w.s.Name(d.Key), "delta", w.describe(d))
		if w.either(fifo.Left > 0 && i >= int(fifo.Left), "510+ 511+ 512", "510+ 511- 514") {
			return i
		}
		if d.Type >= trace.DeltaReplacedAll {
			w.either(i == 0, "515+ 516+ 518 505 507 521", "515+ 516- 521")
			return max(i, 1)
		}
		w.run("515- 523 524-")
		if inBatch[d.Key] && w.s.Engine().Repeats {
			return i
		}
		if w.either(inBatch[d.Key], "533+ 535", "533- 537 538 505 507") {
			return i
		}
		inBatch[d.Key] = true
	}
	w.run("510-")
	return len(inBatch)
}

func (w fifoWalk) whileProcessing() {
	w.enter("RealFIFO.whileProcessing_locked", 0)
	w.either(w.s.FIFO.Held, "458-* 462 463", "458+ 459* 460 462 463")
	w.suspend()
}

// endRealPop adds the rest of Pop or PopBatch after the deltas are processed.
func (w fifoWalk) endRealPop() {
	name, initial, later := "RealFIFO.Pop", "448! 414+ 415! 416", "448! 414-"
	if w.popsBatches() {
		name, initial, later = "RealFIFO.PopBatch", "545+! 546! 547", "545-!"
	}
	w.proceed(name)
	w.proceed("RealFIFO.whileProcessing_locked")
	w.returns("464 465")
	w.set("left", decimal(w.ahead(trace.FIFOInit).A))
	if w.either(w.s.FIFO.Left > 0, initial, later) {
		w.checkSynced()
	}
	w.leave()
}

// describe returns a delta as "Updated p1@11", or its type if it has no key.
func (w fifoWalk) describe(d state.Delta) string {
	if d.Key == 0 {
		return deltaType(d.Type)
	}
	return deltaType(d.Type) + " " + w.s.Name(d.Key) + "@" + d.RV
}
