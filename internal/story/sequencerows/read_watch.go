package sequencerows

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
)

// This file reads a Reflector's requests, and follows each change from the API server to it.

// informer is what the reader knows of one informer.
type informer struct {
	id, resource     trace.ComponentID
	reflector, cache party
	isSelective      bool // it watches only some objects of its resource

	request     int  // the row of its latest request, from 1
	isStreaming bool // a streaming list is coming in
	hasListed   bool
	isUnusual   bool // its start is more than one LIST and one WATCH
	isSynced    bool
	isStopped   bool

	flights   []flight
	arrivals  map[trace.ID][]int // the rows of the watch events that the cache has not stored, from 1
	cached    map[trace.ID]int64 // resourceVersions
	written   map[trace.ID]int   // the row of each key's latest write, from 1
	staleKeys int
}

// flight is a change that a watch has not delivered.
type flight struct {
	sent      uint64
	key       trace.ID
	rv        int64
	eventType int64
}

func (r *reader) informer() *informer {
	id := r.component()
	if r.informers[id] == nil {
		f := &informer{id: id, resource: r.rec.ResourceOf(id), arrivals: map[trace.ID][]int{}, cached: map[trace.ID]int64{}, written: map[trace.ID]int{}}
		f.reflector, f.cache = party{role: sequence.Reflector, name: r.kind(id)}, party{role: sequence.Cache, name: r.kind(id)}
		if !strings.HasSuffix(r.structure, "FIFO") { // a FIFO's store is another party
			f.cache.of = r.structure
		}
		f.isSelective = r.rec.Components()[id].Selector != ""
		r.informers[id] = f
	}
	return r.informers[id]
}

// send starts the flight of the current change.
func (r *reader) send(f *informer, isDeleted, isNew bool) {
	eventType := trace.WatchModified
	if isDeleted {
		eventType = trace.WatchDeleted
	} else if isNew {
		eventType = trace.WatchAdded
	}
	if !f.isStopped {
		f.flights = append(f.flights, flight{r.e.Seq, r.e.Key, r.e.A, eventType})
	}
	r.compare(f, r.e.Key)
}

// selected reads the remark that a change matches an informer's selector.
func (r *reader) selected() {
	if f := r.informer(); f.isSelective {
		r.extends(len(r.rows))
		_, exists := r.stored[object{f.resource, r.e.Key}]
		// Whether the object enters or leaves the selection is known only when the event arrives.
		f.flights = append(f.flights, flight{sent: r.e.Seq, key: r.e.Key, rv: r.e.A})
		if _, isCached := f.cached[r.e.Key]; exists || isCached {
			r.compare(f, r.e.Key)
		}
	}
}

// unfinished returns the row of a flight that ends in the air.
func (r *reader) unfinished(f *informer, of flight, kind sequence.Kind, id string) row {
	w := row{kind: kind, from: r.server(f.resource), to: f.reflector, sent: of.sent, object: object{f.id, of.key}, count: 1}
	w.label = say(id, "type", trace.WatchNames[of.eventType], "rv", number(of.rv))
	return w
}

// lose ends the flights that no watch will deliver.
func (r *reader) lose(f *informer, isLost func(flight) bool) {
	f.flights = slices.DeleteFunc(f.flights, func(of flight) bool {
		if isLost(of) && f.hasListed { // otherwise the first list has the change
			w := r.unfinished(f, of, sequence.Lost, "lost")
			w.at, w.step, w.isFault = r.rec.Event(of.sent).At, r.stepOf(of.sent), true
			w.until, w.lastStep = w.at, w.step
			r.lost = append(r.lost, w)
		}
		return isLost(of)
	})
}

// addPending adds the flights that have not ended with the story's last event.
func (r *reader) addPending(end uint64) {
	for _, f := range r.started {
		for i := 0; f.hasListed && i < len(f.flights); i++ {
			w := r.unfinished(f, f.flights[i], sequence.Pending, "pending")
			w.first, w.last, w.step, w.lastStep = end+1, end, r.step, r.step
			w.at = r.Steps[len(r.Steps)-1].At
			w.until = w.at
			r.rows = append(r.rows, w)
		}
	}
}

// listed notes that a list has every change up to a resourceVersion, so that no watch will deliver those.
func (r *reader) listed(f *informer, rv int64) {
	// A Go program's own source can have no resourceVersions.
	r.lose(f, func(lost flight) bool { return lost.rv <= rv || rv == 0 })
	f.hasListed, f.isStreaming = true, false
}

func (r *reader) watchEvent() {
	e := &r.e
	if e.Op.Group() != trace.GroupReflector {
		return
	}
	f := r.informer()
	server, rows := r.server(f.resource), len(r.rows)
	switch e.Op {
	case trace.ReflState:
		if f.isStopped = r.text() == "Stopped"; f.isStopped {
			r.addNote(f.cache, say("stopped"))
		}
	case trace.ReflList, trace.ReflWatch:
		r.ask(f)
	case trace.ReflPage:
		f.isUnusual = true
		r.respond(f.request, server, f.reflector, say("page", "n", number(e.B)))
	case trace.ReflListed:
		if e.Code() == 0 {
			r.listed(f, trace.Number(r.text()))
			id := "listed"
			if f.request != 0 && r.rows[f.request-1].label[0].id == "relist.page" {
				id = "listed.all"
			}
			r.respondToList(f, say(id, "n", number(e.A), "rv", r.text()))
		} else {
			r.respondToList(f, failure(int64(e.Code()), r.text())).isFault = true
		}
	case trace.ReflWatchUp:
		if e.Code() != 0 {
			r.respond(f.request, server, f.reflector, failure(int64(e.Code()), r.text())).isFault = true
		}
	case trace.ReflEvent:
		r.arrive(f)
	case trace.ReflClosed:
		r.closed(f)
	}
	// A watch that cannot resume will never deliver what it has missed.
	if e.Code() == trace.CodeExpired && e.Op != trace.ReflListed {
		r.lose(f, func(flight) bool { return true })
	}
	f.isUnusual = f.isUnusual || e.Code() != 0
	if last := r.lastRow(); last != nil && (len(r.rows) > rows || last.last == e.Seq) {
		last.isSetUp = f.isStarting() && last.purpose != watchEvent
	}
}

// isStarting reports whether the informer is in a start that goes as usual.
func (f *informer) isStarting() bool { return !f.isSynced && !f.isUnusual }

func (r *reader) ask(f *informer) {
	e := &r.e
	label := say("watch", "rv", r.text())
	switch {
	case e.Op == trace.ReflList && e.Page() > 1:
		label = say("relist.page", "n", number(e.Page()))
	case e.Op == trace.ReflList:
		label = say("relist")
	case e.Initial():
		label = say("watch.stream")
		f.isStreaming, f.isUnusual = true, true
	case trace.Number(r.text()) == 0:
		label = say("watch.any")
	}
	r.add(sequence.Call, f.reflector, r.server(f.resource), label)
	f.request = len(r.rows)
	if !slices.Contains(r.started, f) {
		r.started = append(r.started, f)
	}
}

func (r *reader) respondToList(f *informer, words []phrase) *row {
	// The last page and the whole list are one response.
	last := r.lastRow()
	isPage := last != nil && last.kind == sequence.Response && last.to == f.reflector
	if isPage && last.last == r.e.Seq-1 {
		last.label, last.last = words, r.e.Seq
		return last
	}
	return r.respond(f.request, r.server(f.resource), f.reflector, words)
}

func (r *reader) arrive(f *informer) {
	e := &r.e
	server := r.server(f.resource)
	name, _ := e.TypeName()
	switch {
	case e.Type() == trace.WatchError:
		r.add(sequence.Event, server, f.reflector, failure(int64(e.Code()), r.text())).isFault = true
	case e.Case() == trace.CaseEnd:
		r.listed(f, e.A)
		r.add(sequence.Event, server, f.reflector, say("bookmark.end", "rv", number(e.A)))
	case e.Type() == trace.WatchBookmark:
		r.add(sequence.Event, server, f.reflector, say("bookmark", "rv", number(e.A)))
	case f.isStreaming:
		r.add(sequence.Event, server, f.reflector, say("event", "type", name, "rv", number(e.A))).note = say("collected")
	default:
		sent := r.land(f)
		w := r.add(sequence.Event, server, f.reflector, say("event", "type", name, "rv", number(e.A)))
		w.sent, w.purpose = sent, watchEvent
		f.arrivals[e.Key] = append(f.arrivals[e.Key], len(r.rows))
	}
}

// land ends the flight of the current watch event, and returns the event that began it, or 0.
func (r *reader) land(f *informer) (sent uint64) {
	e := &r.e
	// A Go program's deletions have no resourceVersion on the server's side.
	i := slices.IndexFunc(f.flights, func(c flight) bool { return c.key == e.Key && (c.rv == e.A || c.rv == 0) })
	if i < 0 {
		return 0
	}
	sent = f.flights[i].sent
	if i == 0 { // the usual case takes constant time
		f.flights = f.flights[1:]
	} else {
		f.flights = slices.Delete(f.flights, i, i+1)
	}
	return sent
}

func (r *reader) closed(f *informer) {
	f.isStreaming = false
	last := r.lastRow()
	switch {
	case last != nil && last.isFault && last.last == r.e.Seq-1: // an ERROR event has just said why
		last.last = r.e.Seq
		last.notes(say("closed"))
	case r.e.Val == 0:
		r.add(sequence.Event, r.server(f.resource), f.reflector, say("closed.server"))
	default:
		r.addNote(f.reflector, say("closed.why", "text", r.text())).isFault = r.e.Code() > 0
	}
}
