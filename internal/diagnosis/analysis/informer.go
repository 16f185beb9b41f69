package analysis

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// informer is one run of an informer. A restart or a gap begins another.
type informer struct {
	id     trace.ComponentID
	latest map[trace.ID]ChangeID // by object key
	rv     int64                 // the newest version in the store

	lists            []Seq     // the start of each attempt to list
	listings         []listing // those that succeeded
	streaming        bool      // a streaming list is in progress, so a LIST is its fallback
	watchRV          int64     // of the last watch event
	listFrom, listTo int64     // versions in (listFrom, listTo] came from the last list
	synced           bool
	stopped          Seq
	failure          Seq // the last error
	outage           int // its last row in WatchOutages, counted from 1
}

type listing struct{ start, end Seq }

// listener is one event handler.
type listener struct {
	part    uint16
	added   Seq   // 0 after its removal
	pending []Seq // its notifications, oldest first
	open    CallID
	stack   trace.ID

	peak     int   // the longest backlog
	lag      int64 // the longest wait of a notification, in ns
	slowest  Seq   // that notification
	eventLag int64 // the same without the initial list and resyncs
}

func (a *Analysis) informer(part uint16) *informer {
	id := a.Rec.ComponentOf(part)
	c := &a.components[id]
	if c.informer == nil {
		c.informer = &informer{id: id, latest: map[trace.ID]ChangeID{}}
		a.informers = append(a.informers, c.informer)
	}
	return c.informer
}

func (a *Analysis) listener(part uint16) *listener {
	for len(a.listenerOf) <= int(part) {
		a.listenerOf = append(a.listenerOf, nil)
	}
	if a.listenerOf[part] == nil {
		a.listenerOf[part] = &listener{part: part}
		a.listeners = append(a.listeners, a.listenerOf[part])
	}
	return a.listenerOf[part]
}

// ResourceOf returns the resource that an informer watches.
func (a *Analysis) ResourceOf(informer trace.ComponentID) trace.ComponentID {
	c := &a.components[informer]
	if !c.resolved {
		c.resource, c.resolved = a.Rec.ResourceOf(informer), true
	}
	return c.resource
}

// LastList returns the start of the last list that an informer had received by an event, or 0.
func (a *Analysis) LastList(informer trace.ComponentID, at Seq) Seq {
	if inf := a.components[informer].informer; inf != nil {
		for _, list := range slices.Backward(inf.listings) {
			if list.end <= at {
				return list.start
			}
		}
	}
	return 0
}

func (a *Analysis) reflect(e *trace.Event) {
	inf := a.informer(e.Part)
	listed := func(rv int64) {
		inf.synced, inf.streaming, inf.listFrom, inf.listTo = true, false, inf.watchRV, rv
		done := listing{end: a.seq}
		if len(inf.lists) > 0 {
			done.start = inf.lists[len(inf.lists)-1]
		}
		inf.listings = append(inf.listings, done)
		a.watchWorks(inf)
	}
	switch {
	case e.Op == trace.ReflState:
		if a.Rec.Text(e.Val) == "Stopped" {
			inf.stopped = a.seq
			a.watchWorks(inf)
		}
	case e.Op == trace.ReflError, e.Case() == trace.CaseFailed:
		if reason := a.Rec.Text(e.Val); IsCanceled(reason) {
			inf.stopped = a.seq
		} else if reason != "stop" {
			inf.failure = a.seq
			a.watchFailed(inf, e.At)
		}
	case e.Op == trace.ReflWatchUp && !inf.streaming:
		a.watchWorks(inf)
	case e.Op == trace.ReflEvent && e.Case() == trace.CaseEnd:
		listed(e.A)
	case e.Op == trace.ReflEvent && !inf.streaming:
		inf.watchRV = e.A
	case e.Op == trace.ReflListed:
		listed(trace.Number(a.Rec.Text(e.Val)))
	case e.Op == trace.FIFOSynced:
		inf.synced = true
	case e.Op == trace.ReflList && inf.streaming:
		inf.streaming = false
	case e.Op == trace.ReflList && e.Page() <= 1, e.Op == trace.ReflWatch && e.Initial():
		inf.lists, inf.streaming, inf.stopped = append(inf.lists, a.seq), e.Op == trace.ReflWatch, 0
	}
}

func (a *Analysis) store(e *trace.Event) {
	inf := a.informer(e.Part)
	inf.synced, inf.rv = true, max(inf.rv, e.A)
	c := Change{Seq: a.seq, Informer: inf.id, Type: Added, Object: e.Key, Previous: inf.latest[e.Key]}
	previous := &a.Changes[c.Previous]
	present := c.Previous != 0 && previous.Type != Deleted
	rv := e.A
	switch {
	case e.Op == trace.StoreDel:
		if c.Type = Deleted; present {
			c.OldRV, c.Value, c.object = previous.RV, previous.Value, previous.object
		}
		if !present || rv <= c.OldRV { // possibly the last known version, which is another write's
			rv = 0
		}
	case present && previous.RV == rv && (rv != 0 || e.Flag&trace.Restated != 0):
		return
	default:
		if present || e.B != 0 {
			c.Type, c.OldRV = Updated, e.B
		}
		c.Value, c.object, c.Relist = e.Val, a.object(e.Val, previous.object), inf.listFrom < rv && rv <= inf.listTo
	}
	c.Initial = c.Type == Added && (c.Relist && len(inf.listings) == 1 || e.Flag&trace.Restated != 0)
	id := ChangeID(len(a.Changes))
	a.Changes = append(withRoom(a.Changes), c)
	inf.latest[e.Key] = id
	a.setRow(uint32(id))
	a.setVersion(id, rv)
	if o := &a.objects[c.object]; c.Type == Deleted && c.object != 0 {
		o.removals = append(o.removals, id)
	}
}

func (a *Analysis) setVersion(id ChangeID, rv int64) {
	c := &a.Changes[id]
	if c.RV = rv; rv != 0 && c.object != 0 {
		v := a.addVersion(c.object, rv)
		c.sibling, v.change = v.change, id
	}
}

// maxBatch is the most changes that an informer stores before it notifies its handlers.
const maxBatch = 1000

// changeOf returns the change that a notification or a diff is about, or 0.
func (a *Analysis) changeOf(e *trace.Event, rv int64, deleted bool) ChangeID {
	op := trace.StorePut
	if deleted {
		op = trace.StoreDel
	}
	if id := ChangeID(a.row(a.cause(), op)); id != 0 && a.Changes[id].Object == e.Key && (deleted || rv == 0 || a.Changes[id].RV == rv) {
		return id
	}
	id := a.informer(e.Part).latest[e.Key]
	for n := 0; id != 0 && n < maxBatch; n++ {
		c := &a.Changes[id]
		if deleted && c.Type == Deleted && (c.OldRV <= rv || rv == 0) || !deleted && c.Type != Deleted && c.RV == rv {
			return id
		}
		if c.Type != Deleted && c.RV < rv {
			break
		}
		id = c.Previous
	}
	return 0
}

func (a *Analysis) diff(e *trace.Event) {
	rv := trace.Number(a.Rec.Object(e.Val).RV)
	if a.Rec.Parts()[e.Part].Kind != "server" {
		if id := a.changeOf(e, rv, false); id != 0 {
			a.Changes[id].diff = a.seq
		}
	} else if o := a.object(e.Val, 0); o != 0 {
		a.addVersion(o, rv).diff = a.seq
	}
}

func notificationKind(push *trace.Event) CauseKind {
	switch {
	case push.After&trace.NoteInitial != 0:
		return ByInitialList
	case push.After&trace.NoteSync != 0, push.Before == trace.NoteUpdate && push.A == push.B && push.A != 0:
		return ByResync
	}
	return ByEvent
}

func (a *Analysis) push(e *trace.Event) {
	l := a.listener(e.Part)
	l.pending = append(l.pending, a.seq)
	l.peak = max(l.peak, len(l.pending))
	if notificationKind(e) == ByResync {
		return
	}
	id := a.changeOf(e, e.A, e.Before == trace.NoteDelete)
	a.setRow(uint32(id))
	if id == 0 && e.Before != trace.NoteDelete && e.A != 0 {
		a.contradiction()
	}
	if c := &a.Changes[id]; c.Type == Deleted && c.RV == 0 {
		if c.Relist = e.After&trace.NoteUnknown != 0; !c.Relist && c.OldRV != 0 && e.A > c.OldRV {
			a.setVersion(id, e.A)
		}
	}
}

func (a *Analysis) beginCall(e *trace.Event) {
	l := a.listener(e.Part)
	from := a.cause()
	// After a gap, the oldest known notification may not be the oldest.
	if from == 0 && len(l.pending) > 0 && len(a.Gaps) == 0 {
		from = l.pending[0]
	}
	call := Call{Start: a.seq, Listener: e.Part, Kind: ByEvent, Object: e.Key}
	if push := a.Event(from); push.Op == trace.NotePush {
		call.Type, call.Kind, call.Object = ChangeType(push.Before), notificationKind(&push), cmp.Or(e.Key, push.Key)
		call.Change = ChangeID(a.row(from, trace.NotePush))
		if call.Kind == ByResync && a.relisted(from) {
			call.Kind = ByRelist
		}
		l.waited(&push, e.At)
	} else if len(l.pending) > 0 && a.Event(l.pending[0]).Key == e.Key {
		from = l.pending[0]
	}
	if taken, _ := slices.BinarySearch(l.pending, from+1); taken == len(l.pending) {
		l.pending = l.pending[:0]
	} else {
		l.pending = l.pending[taken:]
	}
	l.open = CallID(len(a.Calls))
	a.Calls = append(withRoom(a.Calls), call)
	a.setRow(uint32(l.open))
	a.setScope(e.Actor, a.seq)
}

// relisted reports whether a recorded notification comes from a list rather than from a resync.
func (a *Analysis) relisted(push Seq) bool {
	put := a.Rec.CauseOf(uint64(push))
	if !a.Recorded() || !a.has(Seq(put)) {
		return false
	}
	delta := a.Event(Seq(a.Rec.CauseOf(put)))
	return delta.Seq != 0 && a.Event(Seq(a.Rec.CauseOf(delta.Seq))).Op == trace.ReflListed
}

func (l *listener) waited(push *trace.Event, now int64) {
	lag := now - push.At
	if lag > l.lag {
		l.lag, l.slowest = lag, Seq(push.Seq)
	}
	if notificationKind(push) == ByEvent {
		l.eventLag = max(l.eventLag, lag)
	}
}

// clearBacklog counts how long the pending notifications have waited behind a running handler, and
// discards them.
func (a *Analysis) clearBacklog(l *listener) {
	now := a.Until(a.Calls[l.open].End)
	for _, seq := range l.pending {
		if push := a.Event(seq); l.open != 0 && push.Seq != 0 {
			l.waited(&push, now)
		}
	}
	l.pending = nil
}

func (a *Analysis) continueCall(e *trace.Event) {
	id := a.listener(e.Part).open
	switch call := &a.Calls[id]; {
	case id == 0 || call.End != 0:
	case e.Op == trace.NoteDone:
		call.End, call.Panicked = a.seq, e.Panicked()
		a.setScope(e.Actor, 0)
	case e.Op == trace.HandlerMap:
		call.Mapper = e.Val
	case e.B != 0: // an operand of And, Or or Not
	case e.A == 0:
		call.FilteredBy = e.Val
	default:
		call.Passed = e.Val
	}
}

// describeCall reads the stack of a handler that is slow or that panics.
func (a *Analysis) describeCall(e *trace.Event) {
	l := a.listener(e.Part)
	if a.Rec.Text(e.Val) != "panic" {
		l.stack = a.Rec.SiteOf(e.Seq)
	} else if l.open != 0 {
		a.Calls[l.open].Stack = a.Rec.SiteOf(e.Seq)
	}
}

// FailureCode returns the HTTP status of a reflector's error, or 0.
func FailureCode(e trace.Event) int {
	if e.Op == trace.ReflError {
		return max(0, int(e.A))
	}
	return max(0, e.Code())
}
