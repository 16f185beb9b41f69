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
	if w.either(w.s.Engine().Atomic, "569- 572 573 575", "569+* 570") {
		w.cause(trace.FIFOMark)
		w.run("579 580")
	}
	w.leave()
}

func (w fifoWalk) realReplace() bool {
	failed := w.comes(trace.FIFORefuse)
	isAtomic := w.s.Engine().Atomic
	w.enter("RealFIFO.Replace", 0).Leads = !failed && !isAtomic // if atomic, it only passes the list on
	w.run("588 589 591", "count", strconv.Itoa(w.s.Refl.InHand))
	if w.either(isAtomic, "592+ 593", "592- 595") {
		w.addReplacedAll(w.peek(0))
	} else {
		w.queueReplacement(failed)
	}
	if failed {
		w.returns("603+ 604")
		return false
	}
	w.set("left", strconv.Itoa(len(w.s.FIFO.Tape)))
	if w.either(!w.s.FIFO.Populated, "603- 607+ 608 609! 610", "603- 607-") {
		w.checkSynced()
	}
	w.returns("613")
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
		w.either(isDeleted, "597", "600")
		w.addToItems()
	}
	w.reconcileReplacement(r)
}

func (w fifoWalk) realResync() {
	isAtomic := w.s.Engine().Atomic
	w.enter("RealFIFO.Resync", 0).Leads = !isAtomic
	defer w.leave()
	if w.either(isAtomic, "724 725 727+ 728", "724 725 727- 731- 735") {
		w.whole("RealFIFO.addResyncToItemsLocked", 0, "325! 329 330 332")
		return
	}
	isQueued := map[trace.ID]bool{}
	for _, d := range w.s.FIFO.Tape {
		isQueued[d.Key] = true
		w.run("736/next 737 738- 741", "key", w.s.Name(d.Key))
	}
	w.run("736/end 744", "known", w.storedNames())
	for _, item := range w.s.Store.Items {
		w.run("745/next", "key", w.s.Name(item.Key))
		if !w.either(isQueued[item.Key], "750+ 751!", "750- 754 755- 758- 763") {
			w.addToItems()
			w.run("764-")
		}
	}
	w.run("745/end 769")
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
	w.enter("RealFIFO.PopBatch", e.Key)
	w.run("487 488 490- 501 502 503", "initial", strconv.FormatBool(!fifo.Synced))
	w.set("count", decimal(e.Deltas()))
	if w.either(w.collectBatch(), "523!*/older 527", "523! 527") {
		w.call().Remark, w.call().Version = "batch-ends-at-repeat", uniqueBatchVersion
	}
	w.either(len(fifo.Tape) > tracedDepth, "539+ 540 541 547- 550- 553 554 556", "539- 556")
	isSingle := w.either(len(fifo.Out) == 1, "558+ 559", "558- 563")
	w.whileProcessing()
	w.either(isSingle, "560", "564")
}

// collectBatch adds the loop of PopBatch. It reports whether an older engine ends the batch at a repeated key,
// for which the listed version has no lines.
func (w fifoWalk) collectBatch() (endsAtRepeat bool) {
	fifo := &w.s.FIFO
	inBatch := map[trace.ID]bool{}
	for i, d := range fifo.Tape[:min(len(fifo.Tape), machine.FullBatch)] {
		w.set("key", w.s.Name(d.Key), "delta", w.describe(d))
		endsFirstList := fifo.Left > 0 && i >= int(fifo.Left)
		if inBatch[d.Key] && !endsFirstList && !w.s.Engine().Repeats {
			return true
		}
		if w.either(endsFirstList, "508+ 509+ 510", "508+ 509- 512") {
			return false
		}
		if d.Type >= trace.DeltaReplacedAll {
			w.either(i == 0, "513+ 514+ 516 504 506 519", "513+ 514- 519")
			return false
		}
		w.either(inBatch[d.Key], "513- 521/again 504 506", "513- 521 504 506")
		inBatch[d.Key] = true
	}
	w.run("508-")
	return false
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
		name, initial, later = "RealFIFO.PopBatch", "528+! 529! 530", "528-!"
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
