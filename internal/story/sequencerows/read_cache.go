package sequencerows

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// This file reads what a cache stores and who reads it, and finds when it is stale.

func (r *reader) cacheEvent() {
	e := &r.e
	switch e.Op {
	case trace.StorePut, trace.StoreDel:
		r.store(r.informer())
	case trace.FIFOSynced:
		r.synced(r.informer())
	case trace.FIFOMark, trace.FIFOPush: // the FIFO has no lane, and only a resync starts in it
		if e.Type() == trace.DeltaSync || e.Type() == trace.DeltaSyncAll {
			r.resync()
		}
	case trace.FIFORefuse:
		r.addNote(r.informer().reflector, say("refused", "text", r.text())).isFault = true
	case trace.StoreTouch:
		touch := r.add(sequence.Call, r.actor(), r.informer().cache, say("mutate"))
		touch.value, touch.isFault = e.Val, true
	case trace.WorkerRead, trace.CacheGet:
		r.readCache(r.informer())
	case trace.CacheList: // the trace does not say which objects it has missed, so any stale key counts
		list := r.add(sequence.Call, r.actor(), r.informer().cache, say("list.where", "text", r.text()))
		list.key, list.reply = 0, say("objects", "n", number(e.A))
		r.qualify(list, r.informer(), r.informer().staleKeys > 0)
	case trace.IndexLookup, trace.IndexResult:
		r.lookUp(r.informer())
	case trace.CacheWait:
		r.waitForCache(r.informer())
	case trace.Structure:
		r.structure = r.text()
	case trace.DirectCall, trace.DirectReturn:
		r.directCall()
	}
}

// resync adds one row for a resync, although an older FIFO gets a delta for each object.
func (r *reader) resync() {
	if last := r.lastRow(); last != nil && last.label[0].id == "resync" && last.last == r.e.Seq-1 {
		last.last = r.e.Seq
		return
	}
	r.addNote(r.informer().cache, say("resync")).key = 0
}

func (r *reader) store(f *informer) {
	e := &r.e
	old, had := f.cached[e.Key]
	isDeleted := e.Op == trace.StoreDel
	if f.cached[e.Key] = e.A; isDeleted {
		delete(f.cached, e.Key)
	}
	arrival := r.takeArrival(f)
	isSame := had && !isDeleted && old == e.A
	if isSame && arrival == 0 { // a resync or a relist has changed nothing
		return
	}
	w := r.extends(arrival)
	if w != nil {
		w.to, w.via = f.cache, true
	} else {
		w = r.add(sequence.Event, f.reflector, f.cache, say("stores", "rv", number(e.A)))
		if w.purpose = stores; isDeleted {
			w.label = say("drops")
		}
		if r.structure != "" { // its initial objects
			w.kind, w.from = sequence.Note, f.cache
		}
		if w.partner, w.isSetUp = arrival, f.isStarting(); arrival != 0 {
			w.sent = r.rows[arrival-1].first // it has waited in the FIFO
			r.rows[arrival-1].partner = len(r.rows)
		}
	}
	w.isRemoval = isDeleted
	r.skipEarlier(f)
	if ended := r.compare(f, e.Key); ended != nil && e.At-ended.since >= leastWait {
		w.notes(say("stale.for", "t", duration(e.At-ended.since)))
	}
}

// skipEarlier corrects the row of a write that the current one overwrites in the same transaction. From client-go
// 0.38, a batch can hold a key twice, and the cache never holds the earlier version.
func (r *reader) skipEarlier(f *informer) {
	if i := f.written[r.e.Key]; i != 0 && r.rows[i-1].first >= r.transition {
		earlier := &r.rows[i-1]
		earlier.label[0].id = "skips"
		if earlier.isRemoval {
			earlier.label = say("skips.removal")
		}
	}
	if last := r.lastRow(); last != nil && last.first == r.e.Seq {
		f.written[r.e.Key] = len(r.rows)
	}
}

// takeArrival returns the row of the watch event that the cache is storing, from 1. It returns 0 for an object of a list.
func (r *reader) takeArrival(f *informer) int {
	e, rows := &r.e, f.arrivals[r.e.Key]
	i := slices.IndexFunc(rows, func(index int) bool {
		event := r.rec.Event(r.rows[index-1].first)
		if e.Op == trace.StoreDel {
			return event.Type() == trace.WatchDeleted
		}
		return event.Type() != trace.WatchDeleted && event.A == e.A
	})
	if i < 0 {
		return 0
	}
	f.arrivals[e.Key] = rows[i+1:] // the FIFO has merged those before it
	return rows[i]
}

// differs reports whether the cache has another version of a key than it would have with every event delivered.
func (r *reader) differs(f *informer, key trace.ID) bool {
	if f.isSelective {
		return slices.ContainsFunc(f.flights, func(c flight) bool { return c.key == key }) || len(f.arrivals[key]) > 0
	}
	// A recording does not have the API server's objects.
	if !r.rec.HasPart("world") || r.structure != "" {
		return false
	}
	rv, isCached := f.cached[key]
	stored, exists := r.stored[object{f.resource, key}]
	return isCached != exists || rv != stored.rv
}

// compare starts or ends the span in which a cache is stale for a key. It returns the span if it has ended.
func (r *reader) compare(f *informer, key trace.ID) (ended *span) {
	if !f.isSynced {
		return nil
	}
	if r.differs(f, key) {
		before := len(r.spans)
		r.begin(f.cache, sequence.Stale, object{f.id, key})
		f.staleKeys += len(r.spans) - before
		return nil
	}
	if ended = r.end(f.cache, sequence.Stale, key); ended != nil {
		f.staleKeys--
	}
	return ended
}

func (r *reader) synced(f *informer) {
	w := r.lastRow()
	isLastStore := w != nil && w.to == f.cache && w.kind == sequence.Event
	if isLastStore && r.extends(len(r.rows)) != nil {
		w.notes(say("synced"))
	} else {
		w = r.addNote(f.cache, say("synced"))
		w.isSetUp = f.isStarting()
	}
	w.isSynced, f.isSynced = true, true
	keys := slices.Collect(maps.Keys(f.cached))
	for stored := range r.stored {
		if stored.of == f.resource {
			keys = append(keys, stored.key)
		}
	}
	listsort.Stable(keys, func(a, b trace.ID) int { return strings.Compare(r.rec.Text(a), r.rec.Text(b)) })
	for _, key := range keys {
		r.compare(f, key)
	}
}

func (r *reader) readCache(f *informer) {
	e := &r.e
	read := r.add(sequence.Call, r.actor(), f.cache, say("read"))
	if read.reply = say("notfound"); e.A != 0 || e.Val != 0 {
		read.reply, read.value = say("version", "rv", number(e.A)), e.Val
	}
	r.qualify(read, f, r.differs(f, e.Key))
	if read.isFault && f.isSynced {
		read.reply[1].id = "stale"
	}
}

// qualify says of a read if the cache cannot be trusted.
func (r *reader) qualify(read *row, f *informer, isStale bool) {
	switch {
	case !f.isSynced && r.rec.HasPart("world") && r.structure == "":
		read.reply, read.isFault = append(read.reply, say("unsynced")...), true
	case isStale:
		read.reply, read.isFault = append(read.reply, say("stale.cache")...), true
	}
}

var lookups = map[uint8]string{trace.LookupByIndex: "ByIndex", trace.LookupKeys: "IndexKeys", trace.LookupValues: "ListIndexFuncValues",
	trace.LookupList: "List", trace.LookupObject: "Index", trace.LookupIndexers: "GetIndexers"}

func (r *reader) lookUp(f *informer) {
	e, last := &r.e, r.lastRow()
	isNext := last != nil && last.last == e.Seq-1
	followsRead := isNext && last.to == f.cache && len(last.reply) > 0
	switch {
	case e.Op == trace.IndexResult && followsRead && e.B > 0:
		last.last, last.reply[0] = e.Seq, phrase{"names", r.names(e)}
	case e.Op == trace.IndexResult:
	case followsRead && last.label[0].id == "list.where": // the List has its row
		last.last = e.Seq
	default:
		query := strings.TrimSpace(lookups[e.Before] + " " + strings.ReplaceAll(r.text(), "\n", ", "))
		lookup := r.add(sequence.Call, r.actor(), f.cache, say("method", "method", query))
		if lookup.reply = say("results", "n", number(e.B)); e.Case() == trace.CaseFailed {
			lookup.reply, lookup.isFault = say("noindex"), true
			return
		}
		r.qualify(lookup, f, f.staleKeys > 0)
	}
}

// names returns the arguments of a phrase that lists an event's objects.
func (r *reader) names(e *trace.Event) []string {
	var keys []string
	for _, ref := range r.rec.Refs(e) {
		keys = append(keys, r.rec.Text(ref.Key))
	}
	return namesOf(keys)
}

// namesOf returns the arguments for a few keys, and for the number of all.
func namesOf(keys []string) []string {
	const most = 3
	return []string{"keys", strings.Join(keys[:min(len(keys), most)], "\n"), "n", number(int64(len(keys)))}
}

func (r *reader) waitForCache(f *informer) {
	who, about := r.actor(), object{of: r.holds[r.e.Actor].of}
	if r.e.A == 0 {
		r.add(sequence.Call, who, f.cache, say("wait.cache"))
		r.begin(who, sequence.Blocked, about)
		return
	}
	if r.e.Val != 0 {
		r.add(sequence.Response, f.cache, who, failure(0, r.text())).isFault = true
	}
	r.end(who, sequence.Blocked, 0)
}
