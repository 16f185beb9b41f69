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
		w.populate("387 388 389 390")
		w.run("391")
	case trace.WatchModified:
		w.enter("DeltaFIFO.Update", e.Key)
		w.populate("396 397 398 399")
		w.run("400")
	default:
		w.enter("DeltaFIFO.Delete", e.Key)
		w.populate("409 410- 413 414 415 416")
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
	if !w.either(w.hasKnownObjects(), "417-", "417+") {
		return w.either(w.comes(trace.FIFOSkip), "418+* 421", "418- 438")
	}
	w.either(w.isStored(key), "428/yes", "428/no")
	w.either(w.deltasOf(key) != nil, "429/yes", "429/no")
	return w.either(w.comes(trace.FIFOSkip), "430+* 433", "430- 438")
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
	w.run("483", "type", deltaType(e.Type()))
	w.queueActionInternal(e)
	w.leave()
}

func (w fifoWalk) queueActionInternal(e trace.Event) {
	// A merged deletion's event describes the delta that stays. Only Replace passes tombstones.
	isTombstone := e.Type() == trace.DeltaDeleted && w.s.Refl.Whole
	w.enter("DeltaFIFO.queueActionInternalLocked", e.Key)
	defer w.leave()
	w.run("492 493-")
	switch {
	case e.Op == trace.FIFORefuse:
		w.run("507+ 508 509+ 510 511 512+* 513")
		w.causeUpTo(e.Seq)
		return
	case w.s.FIFO.Transform == "":
		w.run("507-")
	default:
		w.either(isTombstone || e.Type() == trace.DeltaSync, "507+ 508 509-", "507+ 508 509+ 510 511 512-")
	}
	old := w.deltasOf(e.Key)
	types := append(deltaTypes(old), deltaType(e.Type()))
	w.run("518 519", "old", listed(types[:len(old)]), "deltas", listed(types))
	if w.either(e.Replaces(), "520/merged", "520") {
		types = types[:len(old)]
	}
	w.dedupDeltas(e, old)
	w.either(old == nil, "522+ 523+ 524", "522+ 523-")
	if old == nil {
		w.causeUpTo(e.Seq)
	}
	w.run("526", "deltas", listed(types))
	w.causeUpTo(e.Seq)
	w.run("527 540")
}

func (w fifoWalk) dedupDeltas(e trace.Event, old []state.Delta) {
	w.enter("dedupDeltas", e.Key)
	w.run("444", "count", strconv.Itoa(len(old)+1))
	if len(old) == 0 {
		w.returns("445+* 446")
		return
	}
	previous := old[len(old)-1]
	w.run("445- 448 449", "new", deltaType(e.Type()), "old", deltaType(previous.Type))
	if !e.Replaces() {
		w.run("450-*")
		w.whole("isDeletionDup", e.Key, "470+* 471")
		w.returns("454")
		return
	}
	w.run("450+*")
	w.enter("isDeletionDup", e.Key)
	w.either(previous.Unknown, "470- 474+* 475", "470- 474-* 477")
	w.leave()
	w.either(previous.Unknown, "451/newer", "451/older")
	w.causeUpTo(e.Seq)
	w.returns("452")
}

func (w fifoWalk) deltaReplace() bool {
	w.enter("DeltaFIFO.Replace", 0).Leads = true
	action := trace.DeltaSync
	if w.either(!w.isLone() || w.s.Structure.EmitReplaced, "620 621 622 625 626+ 627", "620 621 622 625 626-*") {
		action = trace.DeltaReplaced
	}
	w.set("type", deltaType(action))
	inList := map[trace.ID]bool{}
	var names []string
	for e := w.nextDelta(); e.Type() == action; e = w.nextDelta() {
		inList[e.Key] = true
		names = append(names, w.s.Name(e.Key))
		w.run("631/next 632 633- 636", "key", w.s.Name(e.Key), "keys", listed(names))
		failed := w.either(e.Op == trace.FIFORefuse, "637+", "637")
		w.queueActionInternal(e)
		if failed {
			w.returns("638")
			return false
		}
	}
	w.run("631/end 643", "listed", strconv.Itoa(len(names)))
	w.deleteUnlisted(inList)
	if w.either(!w.s.FIFO.Populated, "692+ 693", "692-") {
		w.run("694!", "left", decimal(w.peek(0).A))
		w.run("695")
		w.checkSynced()
	}
	w.returns("698")
	return true
}

// deleteUnlisted adds the loops of Replace that queue tombstones, first for queued keys and then for cached ones.
func (w fifoWalk) deleteUnlisted(inList map[trace.ID]bool) {
	deletions := 0
	for _, tray := range w.s.FIFO.Trays {
		w.run("644/next", "key", w.s.Name(tray.Key))
		if w.either(inList[tray.Key], "645+ 646", "645- 651 652+") || w.IsCut {
			continue
		}
		newest := tray.Deltas[len(tray.Deltas)-1]
		deletions++
		w.run("653", "rv", newest.RV, "count", strconv.Itoa(deletions))
		w.either(newest.Unknown, "656+ 657 660 661*", "656- 660 661*")
		w.queueAction()
	}
	w.set("known", w.storedNames())
	if !w.either(w.hasKnownObjects(), "644/end 666+ 668", "644/end 666-*") {
		return
	}
	for _, item := range w.s.Store.Items {
		w.run("669/next", "key", w.s.Name(item.Key))
		if w.either(inList[item.Key], "670+ 671", "670-") || w.IsCut {
			continue
		}
		if w.either(w.deltasOf(item.Key) != nil, "673+ 674", "673-") {
			continue
		}
		deletions++
		w.run("677 678- 681- 685 686*", "rv", w.rvOf(item.Object), "count", strconv.Itoa(deletions))
		w.queueAction()
	}
	w.run("669/end")
}

func (w fifoWalk) deltaResync() {
	w.enter("DeltaFIFO.Resync", 0)
	if !w.hasKnownObjects() {
		w.returns("705 706 708+* 709")
		return
	}
	w.run("705 706 708- 712", "known", w.storedNames())
	for _, item := range w.s.Store.Items {
		if w.IsCut {
			break
		}
		w.run("713/next 714", "key", w.s.Name(item.Key))
		w.enter("DeltaFIFO.syncKeyLocked", item.Key).Leads = true
		w.run("722 723- 726- 735 736-", "rv", w.rvOf(item.Object))
		if !w.either(w.deltasOf(item.Key) != nil, "739+* 740!", "739- 743") {
			w.queueAction()
			w.run("746")
		}
		w.leave()
	}
	w.returns("713/end 718")
}

// deltaPop adds Pop up to its call of the process function.
func (w fifoWalk) deltaPop(e trace.Event) {
	w.enter("DeltaFIFO.Pop", e.Key)
	w.remarkOnDrain()
	w.run("563 564 565")
	w.takeFirstKey()
}

// takeFirstKey adds the lines of Pop from the test that finds a key.
func (w fifoWalk) takeFirstKey() {
	fifo := &w.s.FIFO
	w.run("566- 576 577 578! 579", "initial", strconv.FormatBool(!fifo.Synced))
	w.set("left", decimal(fifo.Left-1), "deltas", listed(deltaTypes(fifo.Out)))
	if w.either(fifo.Left > 0, "580+ 581! 582", "580-") {
		w.checkSynced()
	}
	w.run("584 585- 590")
	w.either(len(fifo.Trays) > tracedDepth, "596+ 597 601 603", "596- 603")
}

// remarkOnDrain says that only older versions call Pop after the informer has stopped.
func (w fifoWalk) remarkOnDrain() {
	if w.isStopped() {
		w.call().Remark, w.call().Version = "pops-after-stop", classicVersion
	}
}
