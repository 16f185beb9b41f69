package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// change is one write to the store. old and new are objects, or 0 for none.
type change struct{ key, old, new trace.ID }

// changeTo returns the change that stores an object, or that deletes the key if the object is 0.
func (w *walker) changeTo(key, object trace.ID) change {
	item, _ := w.s.Store.Get(key)
	return change{key, item.Object, object}
}

// choose returns the path for the kind of the change.
func (c change) choose(added, updated, deleted string) string {
	switch {
	case c.new == 0:
		return deleted
	case c.old == 0:
		return added
	}
	return updated
}

// hasPanicked reports whether the program has ended. Its calls then run no more lines.
func (w *walker) hasPanicked() bool { return w.s.Crash != "" }

func (w *walker) rvOf(object trace.ID) string { return w.s.Recorder().Object(object).RV }

func (w *walker) storedRefs() (refs []trace.Ref) {
	for _, item := range w.s.Store.Items {
		refs = append(refs, trace.Ref{Key: item.Key, Object: item.Object})
	}
	return refs
}

func (w *walker) storedNames() string { return w.refNames(w.storedRefs()) }

func (w *walker) refNames(refs []trace.Ref) string {
	var names []string
	for _, ref := range refs {
		names = append(names, w.s.Name(ref.Key))
	}
	return listed(names)
}

func keySet(refs []trace.Ref) map[trace.ID]bool {
	keys := map[trace.ID]bool{}
	for _, ref := range refs {
		keys[ref.Key] = true
	}
	return keys
}

// forEach runs a loop's path once for each object.
func (w *walker) forEach(refs []trace.Ref, path string) {
	for _, ref := range refs {
		w.run(path, "key", w.s.Name(ref.Key))
	}
}

// storeWalk walks through the store, its indexes and the listers.
type storeWalk struct{ *walker }

// storePut adds the store's Add or Update.
func (w storeWalk) storePut(c change) {
	isAdd := c.old == 0
	if w.s.Structure.Name == state.LoneIndexer {
		isAdd = w.s.Structure.Call.Method == "Add"
	}
	name := "cache.Update"
	if isAdd {
		name = "cache.Add"
	}
	w.enter(name, c.key)
	w.set("full", w.s.Text(c.key))
	if w.either(isAdd, "256 257- 260- 266", "272 273- 276- 282") {
		w.enter("threadSafeMap.Add", c.key)
		w.run("310")
	}
	w.enter("threadSafeMap.Update", c.key)
	w.run("314 315 316 317 318", "rv", w.rvOf(c.new))
	w.updateLocked(c)
	if w.hasPanicked() {
		return
	}
	w.run("319+ 320")
	w.cause(trace.StoreRV)
	w.returns("321+ 322")
	if isAdd {
		w.leave()
	}
	w.either(isAdd, "267", "283")
	w.leave()
}

func (w storeWalk) updateLocked(c change) {
	w.enter("threadSafeMap.updateLocked", c.key)
	w.run(c.choose("328/none 329!", "328 329!", ""), "old", w.rvOf(c.old), "rv", w.rvOf(c.new))
	w.causeLastWrite(c.key)
	w.run("330")
	w.updateIndices(c, nil)
	if !w.hasPanicked() {
		w.leave()
	}
}

func (w storeWalk) storeDelete(d state.Delta) {
	w.enter("cache.Delete", d.Key)
	w.run("288 289- 292", "full", w.s.Text(d.Key))
	w.enter("threadSafeMap.DeleteWithObject", d.Key)
	w.run("338 339 340 341+ 342 343 345 346 347", "rv", d.RV)
	w.deleteLocked(w.changeTo(d.Key, 0))
	if w.either(!d.Unknown, "348+ 349", "348-") {
		w.cause(trace.StoreRV)
		w.run("350+ 351")
	}
	w.leave()
	w.returns("293")
}

func (w storeWalk) deleteLocked(c change) {
	w.enter("threadSafeMap.deleteLocked", c.key)
	if w.either(c.old != 0, "357+ 358", "357-*") {
		w.updateIndices(c, nil)
		w.run("359!")
	}
	w.causeLastWrite(c.key)
	w.leave()
}

// causeLastWrite makes the latest line bring about all the writes of a key in a transaction. The simulator has
// events for each of them, but client-go applies only the last one.
func (w storeWalk) causeLastWrite(key trace.ID) {
	if !fifoWalk(w).isTransaction() {
		return
	}
	for _, e := range w.rest() {
		if e.Key == key && isWrite(e) {
			w.causeUpTo(e.Seq)
		}
	}
}

// transaction adds the changes of a batch. The last delta sets the store's resourceVersion.
func (w storeWalk) transaction(changes []change, last state.Delta) {
	w.enter("threadSafeMap.Transaction", 0)
	w.run("271- 274 275 276 279", "rv", last.RV)
	lastWrite := map[trace.ID]int{}
	for i, c := range changes {
		lastWrite[c.key] = i
		w.run("280/next 281", "key", w.s.Name(c.key), "at", decimal(int64(i)))
	}
	w.run("280/end 283 284 285 288")
	for i, c := range changes {
		w.set("key", w.s.Name(c.key))
		if w.either(lastWrite[c.key] != i, "290/next 291+* 292", "290/next 291- 294") {
			continue
		}
		c = w.changeTo(c.key, c.new) // the store has seen none of the key's earlier writes
		w.run(c.choose("295 296/none", "295 296", "297 298"))
		if c.new == 0 {
			w.deleteLocked(c)
		} else {
			w.updateLocked(c)
		}
		if w.hasPanicked() {
			return
		}
	}
	if w.either(!last.Unknown, "290/end 301+ 302", "290/end 301-") {
		w.cause(trace.StoreRV)
		w.run("303+ 304")
	}
	w.leave()
}

// storeReplace adds the store's Replace. Its events mix objects and index entries, so one line brings about all.
func (w storeWalk) storeReplace(d state.Delta) {
	w.enter("threadSafeMap.Replace", 0)
	if len(w.s.Indexers) > 0 {
		w.call().Remark = "indexes-rebuilt"
	}
	w.set("keys", w.refNames(d.List), "rv", visible(d.RV))
	w.either(d.RV != "", "393 394 395+ 396 398 399 400", "393 394 395- 398 399 400")
	for _, e := range w.rest() {
		if group := e.Op.Group(); e.Key != 0 && (group == trace.GroupStore || group == trace.GroupIndex) {
			w.causeUpTo(e.Seq)
		}
	}
	w.run("401")
	w.cause(trace.StoreRV)
	w.run("402+ 403 406")
	rebuilt := map[string]bool{}
	for _, ref := range d.List {
		w.run("407/next 408", "key", w.s.Name(ref.Key))
		w.updateIndices(change{key: ref.Key, new: ref.Object}, rebuilt)
		if w.hasPanicked() {
			return
		}
	}
	w.returns("407/end")
}
