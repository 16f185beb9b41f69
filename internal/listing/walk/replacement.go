package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// replacement holds the arguments of reconcileReplacement, which compares a list with the FIFO and the store.
type replacement struct {
	list     []trace.Ref
	queued   []state.Delta
	failed   bool                               // the transform fails for the last object in list; later ones are unknown
	callback func(key trace.ID, isDeleted bool) // adds the lines of the caller's closure
}

func (w fifoWalk) reconcileReplacement(r replacement) {
	call := w.enter("reconcileReplacement", 0)
	if r.failed {
		call.Resumed = true
		for w.peek(0).Op == trace.FIFOPush && w.peek(0).B == trace.DeltaDeleted {
			w.skip()
		}
	} else {
		call.Leads = true
		w.findDeletions(r)
	}
	for _, ref := range r.list {
		w.run("711/next 712", "key", w.s.Name(ref.Key))
		w.callBack(r, ref.Key, false)
	}
	w.either(r.failed, "713", "711/end 717")
	w.leave()
}

func (w fifoWalk) findDeletions(r replacement) {
	w.run("630")
	w.forEach(r.list, "631/next 632 633- 636")
	w.run("631/end 639 640", "keys", w.refNames(r.list))
	inList := keySet(r.list)
	newest := map[trace.ID]int64{} // the type of each queued key's last delta
	var queued []trace.ID
	for _, d := range r.queued {
		w.run("641/next 642 643-", "delta", w.describe(d))
		if w.either(newest[d.Key] == 0, "647+ 648 650", "647- 650") {
			queued = append(queued, d.Key)
		}
		newest[d.Key] = d.Type
	}
	w.run("641/end")
	for _, key := range queued {
		w.run("657/next", "key", w.s.Name(key))
		switch {
		case inList[key]:
			w.run("658+ 659")
		case newest[key] == trace.DeltaDeleted:
			w.run("658- 665 667+ 668")
		default:
			w.run("658- 665 667- 672 674*")
			w.callBack(r, key, true)
			w.run("678-")
		}
	}
	w.run("657/end 684", "known", w.storedNames())
	for _, item := range w.s.Store.Items {
		w.run("685/next", "key", w.s.Name(item.Key))
		switch {
		case inList[item.Key]:
			w.run("686+ 687")
		case newest[item.Key] != 0:
			w.run("686- 689+ 690")
		default:
			w.run("686- 689- 693 694- 697- 701*", "rv", w.rvOf(item.Object))
			w.callBack(r, item.Key, true)
			w.run("705-")
		}
	}
	w.run("685/end")
}

// callBack runs the closure, whose lines belong to the caller. Its calls count as those of reconcileReplacement.
func (w fifoWalk) callBack(r replacement, key trace.ID, isDeleted bool) {
	first := len(w.Calls)
	w.frames = append(w.frames, frame{call: w.call().Caller})
	w.set("key", w.s.Name(key))
	r.callback(key, isDeleted)
	w.leave()
	if first < len(w.Calls) {
		w.Calls[first].Caller = w.top().call
	}
}
