package tell

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// The outcomes of the FIFO, the cache and its indexes.

// object returns a version of an object, such as `a@5`, in backticks.
func (st *step) object(key, object trace.ID) string {
	return inCode(st.m.versioned(st.m.Label(key), trace.Ref{Key: key, Object: object}))
}

// lastServerWrite returns the API server's latest write to the key of e before it, or the zero Event.
func (st *step) lastServerWrite(e trace.Event) trace.Event {
	return st.previous(e, trace.ServerPut, trace.ServerDel)
}

func staleRead(st *step, events []trace.Event) string {
	if !st.s.Server.Known {
		return ""
	}
	for _, e := range slices.Backward(events[max(0, len(events)-mostSearched):]) {
		write := st.lastServerWrite(e)
		about := []string{"actor", st.actor(e), "key", st.key(e)}
		switch isFound := e.RV() != 0; {
		case write.Op == trace.ServerDel && isFound:
			return st.say("stale.deleted", append(about, "object", st.object(e.Key, e.Val))...)
		case write.Op != trace.ServerPut || write.RV() == e.RV():
		case isFound:
			return st.say("stale", append(about, "object", st.object(e.Key, e.Val), "newer", st.object(e.Key, write.Val))...)
		default:
			return st.say("stale.missing", about...)
		}
	}
	return ""
}

// mostSearched limits the events of a step for which an outcome searches the past.
const mostSearched = 100

func missingObject(st *step, events []trace.Event) string {
	e := latest(events)
	wasDeleted := e.RV() == 0 && st.previous(e, trace.StorePut, trace.StoreDel).Op == trace.StoreDel
	return when(wasDeleted, st.say("missing", "actor", st.actor(e), "key", st.key(e)))
}

// latestRead describes a read that skips versions which no worker has read.
func latestRead(st *step, events []trace.Event) string {
	e, skipped := latest(events), -1
	st.earlier(e, func(before trace.Event) bool {
		if before.Key == e.Key && before.Op == trace.StorePut && before.RV() != before.Old() {
			skipped++
		}
		// A reconcile can use a version without a step that reads it.
		return before.Key == e.Key && (before.Op == trace.WorkerRead || before.Op == trace.QueueDone)
	})
	if e.RV() == 0 || skipped < 1 {
		return ""
	}
	return st.say("latest", "actor", st.actor(e), "object", st.object(e.Key, e.Val), "n", strconv.Itoa(skipped))
}

func mergedDeletion(st *step, events []trace.Event) string {
	return lastEvent(st, withCase(events, trace.CaseReplaces))
}

// tombstone describes a deletion that only a new list has revealed, at the furthest point that it has reached.
func tombstone(st *step, events []trace.Event) string {
	var delivered []trace.Event
	for _, c := range st.calls() {
		if c.Note.Flags&trace.NoteUnknown != 0 {
			delivered = append(delivered, trace.Event{Key: c.Note.Key})
		}
	}
	removed := withOps(events, trace.StoreDel)
	removed = matching(removed[max(0, len(removed)-mostSearched):], st.wasNotWatched)
	waiting := matching(withOps(events, trace.FIFOPush), func(e trace.Event) bool { return e.Unknown() })
	for i, some := range [][]trace.Event{delivered, removed, waiting} {
		if keys, n := st.keys(some); n > 0 {
			return st.say([]string{"tombstone", "tombstone.removed", "tombstone.queued"}[i], "keys", keys, "n", strconv.Itoa(n))
		}
	}
	return ""
}

// wasNotWatched reports whether a relist, and no watch event, has caused the removal of an object from the cache.
func (st *step) wasNotWatched(removal trace.Event) bool {
	cached := st.previous(removal, trace.StorePut)
	deletion := st.earlier(removal, func(e trace.Event) bool {
		isWatched := e.Op == trace.FIFOPush && e.Type() == trace.DeltaDeleted && !e.Unknown()
		return isWatched && e.Key == removal.Key && e.RV() >= cached.RV()
	})
	return deletion.Op == trace.None && st.relistBefore(removal).Op != trace.None
}

// missedVersions describes a relist that brings a version whose predecessor the cache never had.
func missedVersions(st *step, events []trace.Event) string {
	for _, e := range slices.Backward(events[max(0, len(events)-mostSearched):]) {
		if isUpdate := e.Old() != 0 && e.Old() != e.RV(); !isUpdate || !st.s.Server.Known {
			continue
		}
		write := st.earlier(e, func(before trace.Event) bool {
			return before.Op == trace.ServerPut && before.Key == e.Key && before.RV() == e.RV()
		})
		if write.Op == trace.None || write.Old() == e.Old() || st.relistBefore(e).Seq < write.Seq {
			continue
		}
		about := []string{"key", st.key(e), "old", strconv.FormatInt(e.Old(), 10), "rv", strconv.FormatInt(e.RV(), 10)}
		if write.Old() == 0 {
			return st.say("missed.recreated", about...)
		}
		return st.say("missed", about...)
	}
	return ""
}

func poppedBatch(st *step, events []trace.Event) string {
	if len(events) > 1 || events[0].Deltas() < 2 {
		return ""
	}
	message := "popped.batch" // a RealFIFO's Pop takes only one
	if st.s.Engine().Trays {
		message = "popped"
	}
	return st.say(message, "n", strconv.FormatInt(events[0].Deltas(), 10))
}

func waitingDeltas(st *step, events []trace.Event) string {
	e, fifo := latest(events), &st.s.FIFO
	if len(fifo.Tape) > 1 {
		return st.say("deltas.separate", "n", strconv.Itoa(len(fifo.Tape)))
	}
	if statement := st.groupedDeltas(e.Key); statement != "" {
		return statement
	}
	isWaiting := len(fifo.Tape) > 0 || slices.ContainsFunc(fifo.Trays, func(t state.Tray) bool { return t.Key == e.Key })
	return when(isWaiting, st.forKeys(withOps(events, e.Op), "deltas.many"))
}

// groupedDeltas describes a key of a DeltaFIFO that has several deltas, and prefers the given one.
func (st *step) groupedDeltas(preferred trace.ID) string {
	var tray state.Tray
	for _, t := range st.s.FIFO.Trays {
		if len(t.Deltas) > 1 && (tray.Key == 0 || t.Key == preferred) {
			tray = t
		}
	}
	return when(tray.Key != 0, st.say("deltas.grouped", "key", inCode(st.m.Label(tray.Key)), "n", strconv.Itoa(len(tray.Deltas))))
}

func removed(st *step, events []trace.Event) string {
	if len(events) <= mostSearched {
		events = matching(events, st.wasCached)
	}
	keys, n := st.keys(events)
	return when(n > 0, st.say("removed", "names", keys))
}

// wasCached reports whether readers could see the object of a removal. They cannot if one batch adds and deletes it.
func (st *step) wasCached(removal trace.Event) bool {
	if removal.Flag&trace.First != 0 || !st.s.Engine().Repeats {
		return true
	}
	isAdded := false
	st.earlier(removal, func(e trace.Event) bool {
		if e.Key == removal.Key && (e.Op == trace.StorePut || e.Op == trace.StoreDel) {
			isAdded = e.Op == trace.StorePut && e.Old() == 0
		}
		return e.Flag&trace.First != 0
	})
	return !isAdded
}

func stored(st *step, events []trace.Event) string {
	var objects []string
	for _, e := range lastOfEachKey(events) {
		if isUnchanged := e.RV() != 0 && e.RV() == e.Old(); !isUnchanged { // a fake client gives no versions
			objects = append(objects, strings.Trim(st.object(e.Key, e.Val), "`"))
		}
	}
	return when(objects != nil, st.say("stored", "names", st.t.codeNames(objects)))
}

func indexed(st *step, events []trace.Event) string {
	keys, n := st.keys(events)
	left, joined := st.entries(events, trace.IndexDel), st.entries(events, trace.IndexAdd)
	about := []string{"key", keys, "left", st.t.codeNames(left), "joined", st.t.codeNames(joined)}
	switch {
	case n > 1 || slices.ContainsFunc(left, func(entry string) bool { return slices.Contains(joined, entry) }):
		return st.say("indexed.many", "names", st.t.codeNames(st.entries(events, trace.IndexAdd, trace.IndexDel)))
	case left == nil:
		return st.say("indexed.joined", about...)
	case joined == nil:
		return st.say("indexed.left", about...)
	}
	return st.say("indexed.moved", about...)
}

// entries returns the index entries of the events that have one of the ops, each once.
func (st *step) entries(events []trace.Event, ops ...trace.Op) (names []string) {
	for _, e := range withOps(events, ops...) {
		names = append(names, entryName(st.s.Text(e.Val)))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func lookup(st *step, events []trace.Event) string {
	e := latest(events)
	results := matching(st.events, func(later trace.Event) bool { return later.Op == trace.IndexResult && later.Seq > e.Seq })
	if e.Case() != "" || len(results) == 0 {
		return st.t.op(st.m, e)
	}
	var keys []string
	for _, ref := range st.s.Recorder().Refs(&results[0]) {
		keys = append(keys, st.m.Label(ref.Key))
	}
	return st.say("found", "keys", st.t.codeNames(keys), "entry", inCode(Name(st.s.Text(e.Val))),
		"n", strconv.FormatInt(e.Examined(), 10), "all", strconv.Itoa(len(st.s.Store.Items)))
}
