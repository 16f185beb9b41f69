package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// deltasOf returns a key's deltas in the DeltaFIFO.
func (w fifoWalk) deltasOf(key trace.ID) []state.Delta {
	for _, tray := range w.s.FIFO.Trays {
		if tray.Key == key {
			return tray.Deltas
		}
	}
	return nil
}

// deltaChange adds Add, Update or Delete for a watch event.
func (w fifoWalk) deltaChange(e trace.Event) {
	defer w.leave()
	switch e.Type() {
	case trace.WatchAdded:
		w.enter("DeltaFIFO.Add", e.Key)
		w.populate("388 389 390 391")
		w.run("392")
	case trace.WatchModified:
		w.enter("DeltaFIFO.Update", e.Key)
		w.populate("397 398 399 400")
		w.run("401")
	default:
		w.enter("DeltaFIFO.Delete", e.Key)
		w.populate("410 411- 414 415 416 417")
		if w.isUnknownKey(e.Key) {
			w.cause(trace.FIFOSkip)
			return
		}
	}
	w.queueAction()
}

// populate runs lines that end by marking a FIFO as synced, unless it was filled before.
func (w fifoWalk) populate(path string) {
	w.run(path)
	w.cause(trace.FIFOSynced)
}

func (w fifoWalk) hasKnownObjects() bool { return !w.isLone() || w.s.Structure.KnownObjects }

// isUnknownKey adds the test with which Delete drops a key.
func (w fifoWalk) isUnknownKey(key trace.ID) bool {
	w.call().Leads = w.isLone() && w.ahead(trace.FIFOPush).Before == 0 // unless two deletions merge
	if !w.either(w.hasKnownObjects(), "418-", "418+") {
		return w.either(w.comes(trace.FIFOSkip), "419+* 422", "419- 439")
	}
	w.either(w.isStored(key), "429/yes", "429/no")
	w.either(w.deltasOf(key) != nil, "430/yes", "430/no")
	return w.either(w.comes(trace.FIFOSkip), "431+* 434", "431- 439")
}

// nextDelta returns the event that queues or refuses the next delta.
func (w fifoWalk) nextDelta() trace.Event {
	if w.comes(trace.FIFOPush) {
		return w.ahead(trace.FIFOPush)
	}
	return w.ahead(trace.FIFORefuse)
}

// queueAction adds queueActionLocked for the next delta.
func (w fifoWalk) queueAction() {
	e := w.nextDelta()
	w.enter("DeltaFIFO.queueActionLocked", e.Key)
	w.run("484", "type", deltaType(e.Type()))
	w.queueActionInternal(e)
	w.leave()
}

func (w fifoWalk) queueActionInternal(e trace.Event) {
	// A merged deletion's event describes the delta that stays. Only Replace passes tombstones.
	isTombstone := e.Type() == trace.DeltaDeleted && w.s.Refl.Whole
	w.enter("DeltaFIFO.queueActionInternalLocked", e.Key)
	defer w.leave()
	w.run("493 494-")
	switch {
	case e.Op == trace.FIFORefuse:
		w.run("508+ 509 510+ 511 512 513+* 514")
		w.causeUpTo(e.Seq)
		return
	case w.s.FIFO.Transform == "":
		w.run("508-")
	default:
		w.either(isTombstone || e.Type() == trace.DeltaSync, "508+ 509 510-", "508+ 509 510+ 511 512 513-")
	}
	old := w.deltasOf(e.Key)
	types := append(deltaTypes(old), deltaType(e.Type()))
	w.run("519 520", "old", listed(types[:len(old)]), "deltas", listed(types))
	if w.either(e.Replaces(), "521/merged", "521") {
		types = types[:len(old)]
	}
	w.dedupDeltas(e, old)
	w.either(old == nil, "523+ 524+ 525", "523+ 524-")
	if old == nil {
		w.causeUpTo(e.Seq)
	}
	w.run("527", "deltas", listed(types))
	w.causeUpTo(e.Seq)
	w.run("528 541")
}

func (w fifoWalk) dedupDeltas(e trace.Event, old []state.Delta) {
	w.enter("dedupDeltas", e.Key)
	w.run("445", "count", strconv.Itoa(len(old)+1))
	if len(old) == 0 {
		w.returns("446+* 447")
		return
	}
	previous := old[len(old)-1]
	w.run("446- 449 450", "new", deltaType(e.Type()), "old", deltaType(previous.Type))
	if !e.Replaces() {
		w.run("451-*")
		w.whole("isDeletionDup", e.Key, "471+* 472")
		w.returns("455")
		return
	}
	w.run("451+*")
	w.enter("isDeletionDup", e.Key)
	w.either(previous.Unknown, "471- 475+* 476", "471- 475-* 478")
	w.leave()
	w.either(previous.Unknown, "452/newer", "452/older")
	w.causeUpTo(e.Seq)
	w.returns("453")
}

func (w fifoWalk) deltaReplace() bool {
	w.enter("DeltaFIFO.Replace", 0).Leads = true
	action := trace.DeltaSync
	if w.either(!w.isLone() || w.s.Structure.EmitReplaced, "621 622 623 626 627+ 628", "621 622 623 626 627-*") {
		action = trace.DeltaReplaced
	}
	w.set("type", deltaType(action))
	inList := map[trace.ID]bool{}
	var names []string
	for e := w.nextDelta(); e.Type() == action; e = w.nextDelta() {
		inList[e.Key] = true
		names = append(names, w.s.Name(e.Key))
		w.run("632/next 633 634- 637", "key", w.s.Name(e.Key), "keys", listed(names))
		failed := w.either(e.Op == trace.FIFORefuse, "638+", "638")
		w.queueActionInternal(e)
		if failed {
			w.returns("639")
			return false
		}
	}
	w.run("632/end 644", "listed", strconv.Itoa(len(names)))
	w.deleteUnlisted(inList)
	if w.either(!w.s.FIFO.Populated, "693+ 694", "693-") {
		w.run("695!", "left", decimal(w.peek(0).A))
		w.run("696")
		w.checkSynced()
	}
	w.returns("699")
	return true
}

// deleteUnlisted adds the loops of Replace that queue tombstones, first for queued keys and then for cached ones.
func (w fifoWalk) deleteUnlisted(inList map[trace.ID]bool) {
	deletions := 0
	for _, tray := range w.s.FIFO.Trays {
		w.run("645/next", "key", w.s.Name(tray.Key))
		if w.either(inList[tray.Key], "646+ 647", "646- 652 653+") || w.IsCut {
			continue
		}
		newest := tray.Deltas[len(tray.Deltas)-1]
		deletions++
		w.run("654", "rv", newest.RV, "count", strconv.Itoa(deletions))
		w.either(newest.Unknown, "657+ 658 661 662*", "657- 661 662*")
		w.queueAction()
	}
	w.set("known", w.storedNames())
	if !w.either(w.hasKnownObjects(), "645/end 667+ 669", "645/end 667-*") {
		return
	}
	for _, item := range w.s.Store.Items {
		w.run("670/next", "key", w.s.Name(item.Key))
		if w.either(inList[item.Key], "671+ 672", "671-") || w.IsCut {
			continue
		}
		if w.either(w.deltasOf(item.Key) != nil, "674+ 675", "674-") {
			continue
		}
		deletions++
		w.run("678 679- 682- 686 687*", "rv", w.rvOf(item.Object), "count", strconv.Itoa(deletions))
		w.queueAction()
	}
	w.run("670/end")
}

func (w fifoWalk) deltaResync() {
	w.enter("DeltaFIFO.Resync", 0)
	if !w.hasKnownObjects() {
		w.returns("706 707 709+* 710")
		return
	}
	w.run("706 707 709- 713", "known", w.storedNames())
	for _, item := range w.s.Store.Items {
		if w.IsCut {
			break
		}
		w.run("714/next 715", "key", w.s.Name(item.Key))
		w.enter("DeltaFIFO.syncKeyLocked", item.Key).Leads = true
		w.run("723 724- 727- 736 737-", "rv", w.rvOf(item.Object))
		if !w.either(w.deltasOf(item.Key) != nil, "740+* 741!", "740- 744") {
			w.queueAction()
			w.run("747")
		}
		w.leave()
	}
	w.returns("714/end 719")
}

// deltaPop adds Pop up to its call of the process function.
func (w fifoWalk) deltaPop(e trace.Event) {
	w.enter("DeltaFIFO.Pop", e.Key)
	w.remarkOnDrain()
	w.run("564 565 566")
	w.takeFirstKey()
}

// takeFirstKey adds the lines of Pop from the test that finds a key.
func (w fifoWalk) takeFirstKey() {
	fifo := &w.s.FIFO
	w.run("567- 577 578 579! 580", "initial", strconv.FormatBool(!fifo.Synced))
	w.set("left", decimal(fifo.Left-1), "deltas", listed(deltaTypes(fifo.Out)))
	if w.either(fifo.Left > 0, "581+ 582! 583", "581-") {
		w.checkSynced()
	}
	w.run("585 586- 591")
	w.either(len(fifo.Trays) > tracedDepth, "597+ 598 602 604", "597- 604")
}

// remarkOnDrain says that only older versions call Pop after the informer has stopped.
func (w fifoWalk) remarkOnDrain() {
	if w.isStopped() {
		w.call().Remark, w.call().Version = "pops-after-stop", classicVersion
	}
}
