package walk

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// indexUpdate is one call of updateSingleIndex.
type indexUpdate struct {
	change
	index                string
	oldValues, newValues []string
	// rebuilt is not nil while an index is filled from nothing. It holds the indexes and entries that exist so far.
	rebuilt map[string]bool
}

// updateIndices visits the indexes in the order of their declaration. A failing one comes first, because the
// simulator changes no entry of that object.
func (w storeWalk) updateIndices(c change, rebuilt map[string]bool) {
	if w.IsCut {
		return
	}
	w.enter("storeIndex.updateIndices", c.key)
	if crash := w.ahead(trace.Crash); crash.Key == c.key && c.new != 0 {
		w.failIndex("228/next 229", c)
		return
	}
	var updates []indexUpdate
	for _, index := range w.s.Indexers {
		updates = append(updates, w.indexUpdate(index, c, rebuilt))
	}
	for _, u := range updates {
		w.run("228/next 229", "index", u.index)
		w.updateSingleIndex(u)
	}
	w.either(len(updates) > 0, "228/end", "228/none")
	w.leave()
}

// failIndex adds a caller's path, and the call of updateSingleIndex that panics.
func (w storeWalk) failIndex(path string, c change) {
	_, quoted, _ := strings.Cut(w.s.Text(w.ahead(trace.Crash).Val), ` on index "`)
	index, _, _ := strings.Cut(quoted, `"`)
	w.run(path, "index", index, "key", w.s.Name(c.key))
	w.enter("storeIndex.updateSingleIndex", c.key).Leads = true
	w.run("176 177 178-", "index", index)
	w.either(c.old != 0, "183+ 184 185/failing 186-", "183- 190")
	w.run("193+ 194 195/failing 196+ 197")
	w.cause(trace.Crash)
	w.leave()
}

func (w storeWalk) updateSingleIndex(u indexUpdate) {
	const name = "storeIndex.updateSingleIndex"
	values := []string{"index", u.index, "old", listed(u.oldValues), "new", listed(u.newValues)}
	w.enter(name, u.key)
	defer w.leave()
	w.run("176 177 178-", values...)
	w.either(u.old != 0, "183+ 184 185 186-", "183- 190")
	w.either(u.new != 0, "193+ 194 195 196- 203", "193- 200 203")
	if exists, isKnown := w.indexExists(u); isKnown {
		w.either(exists, "204-", "204+ 205 206")
	} else {
		w.suspend()
		w.stretch(name, u.key)
		w.set(values...)
	}
	w.call().Leads = true
	if w.wasMutated() {
		w.call().Remark = "index-after-mutation"
	}
	if slices.Equal(u.oldValues, u.newValues) {
		w.either(len(u.newValues) == 1, "209+* 211", "209+*/list 211")
		return
	}
	w.run("209-")
	for i, value := range u.oldValues {
		w.run("214/next 215", "value", visible(value), "left", listed(u.oldValues[:i+1]))
		w.deleteKeyFromIndex(u, value, slices.Contains(u.oldValues[:i], value))
	}
	w.run("214/end")
	for i, value := range u.newValues {
		w.run("217/next", "value", visible(value))
		w.either(slices.Contains(u.oldValues, value), "218/kept", "218")
		w.addKeyToIndex(u, value, slices.Contains(u.newValues[:i], value))
	}
	w.run("217/end")
}

// wasMutated reports whether a cached object was changed in place. client-go's indexes can then hold stale
// entries, which the simulator's lack.
func (w storeWalk) wasMutated() bool { return w.s.Walked(trace.StoreTouch) }

// indexExists reports whether client-go has made the index's map. It does so for the first object, and only the
// store's Replace removes the map again.
func (w storeWalk) indexExists(u indexUpdate) (exists, isKnown bool) {
	if u.rebuilt != nil {
		exists = u.rebuilt[u.index]
		u.rebuilt[u.index] = true
		return exists, true
	}
	if u.old != 0 || len(w.s.Store.Items) > 1 {
		return true, true
	}
	if w.hasOverwritten() { // the events cannot tell whether an object has ever reached client-go's store
		return false, false
	}
	emptied := w.latest(func(e trace.Event) bool {
		return e.Op == trace.StoreDel || e.Op == trace.IndexDeclare && strings.HasPrefix(w.s.Text(e.Val), u.index+"=")
	})
	if emptied.Op != trace.StoreDel {
		return false, emptied.Op != trace.None
	}
	// The events do not tell when the store took an empty relist.
	rec := w.s.Recorder()
	emptyRelist := w.latest(func(e trace.Event) bool {
		if e.Op == trace.DirectCall {
			return e.B == 0 && rec.Text(e.Val) == "Replace"
		}
		return e.Op == trace.FIFOReplace && e.B == 0 && rec.Event(e.Seq+1).Op != trace.FIFOInit
	})
	return true, emptyRelist.Op == trace.None && rec.Oldest() == 1
}

// hasOverwritten reports whether a transaction of this process has written a key twice.
func (w storeWalk) hasOverwritten() bool {
	written := map[trace.ID]bool{}
	for _, d := range w.s.FIFO.Out {
		if written[d.Key] && fifoWalk(w).isTransaction() {
			return true
		}
		written[d.Key] = true
	}
	clear(written)
	return w.s.Engine().Repeats && w.latest(func(e trace.Event) bool {
		if e.Op == trace.Step {
			clear(written)
		}
		isRepeat := isWrite(e) && written[e.Key]
		written[e.Key] = written[e.Key] || isWrite(e)
		return isRepeat
	}).Op != trace.None
}

// otherKeys returns how many keys besides one are in an entry.
func (w storeWalk) otherKeys(entry string, key trace.ID) int {
	keys := w.entryKeys(entry)
	if slices.Contains(keys, key) {
		return len(keys) - 1
	}
	return len(keys)
}

// entryKeys returns the keys in an entry such as "byNode=n1".
func (w storeWalk) entryKeys(entry string) []trace.ID {
	if found, _ := w.s.FindEntry(entry); found.Name == entry {
		return found.Keys
	}
	return nil
}

// causeEntry makes the latest line bring about a change of an entry, if the action has that event.
func (w storeWalk) causeEntry(op trace.Op, entry string, key trace.ID) {
	for _, e := range w.rest() {
		if e.Op == op && e.Key == key && w.s.Text(e.Val) == entry {
			w.causeUpTo(e.Seq)
		}
	}
}

func (w storeWalk) deleteKeyFromIndex(u indexUpdate, value string, isRepeated bool) {
	entry := u.index + "=" + value
	if w.wasMutated() {
		w.causeEntry(trace.IndexDel, entry, u.key)
		return
	}
	others := w.otherKeys(entry, u.key)
	w.enter("storeIndex.deleteKeyFromIndex", u.key)
	if slices.Contains(u.newValues, value) {
		w.call().Remark = "entry-kept"
	}
	w.set("value", visible(value), "count", strconv.Itoa(others))
	if !w.either(isRepeated && others == 0, "243 244+ 245", "243 244- 247") {
		w.causeEntry(trace.IndexDel, entry, u.key)
		w.either(others == 0, "251+ 252*", "251-")
	}
	w.leave()
}

func (w storeWalk) addKeyToIndex(u indexUpdate, value string, isRepeated bool) {
	entry := u.index + "=" + value
	exists := isRepeated || w.otherKeys(entry, u.key) > 0
	if u.rebuilt != nil {
		exists = u.rebuilt[entry]
		u.rebuilt[entry] = true
	}
	if !w.wasMutated() {
		w.enter("storeIndex.addKeyToIndex", u.key)
		w.set("value", visible(value))
		w.either(exists, "234 235- 239", "234 235+ 236 237 239")
		w.leave()
	}
	w.causeEntry(trace.IndexAdd, entry, u.key)
}

func (w storeWalk) addIndexers() {
	if w.isStopped() {
		w.Reason = "informer-stopped"
		if !w.s.FIFO.Busy && len(w.s.FIFO.Trays) == 0 { // client-go refuses only after the last Pop
			w.whole("sharedIndexInformer.AddIndexers", 0, "1016 1017 1019+* 1020")
		}
		return
	}
	w.enter("threadSafeMap.AddIndexers", 0)
	if w.comes(trace.Crash) {
		w.failIndex("507 508 510- 515/next 516/next 517", change{key: w.ahead(trace.Crash).Key})
		return
	}
	if !w.comes(trace.IndexDeclare) {
		w.returns("507 508 510+* 511")
		return
	}
	var index state.Indexer
	index.Name, index.Path, _ = strings.Cut(w.s.Text(w.ahead(trace.IndexDeclare).Val), "=")
	w.run("507 508 510-", "index", index.Name)
	rebuilt := map[string]bool{}
	for _, item := range w.s.Store.Items {
		if w.IsCut {
			break
		}
		w.run("515/next 516/next 517*", "key", w.s.Name(item.Key))
		first := len(w.Calls)
		w.updateSingleIndex(w.indexUpdate(index, change{key: item.Key, new: item.Object}, rebuilt))
		w.Calls[first].Leads = false
		w.run("516/end")
	}
	w.call().Leads = true
	w.returns("515/end 521!")
}
