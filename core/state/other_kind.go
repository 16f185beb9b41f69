package state

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
)

// OtherKind summarises a kind other than State.Kind: its objects, and the factory's informer for them.
type OtherKind struct {
	Kind           string
	Server, Cache  Shelf // an item has only a key and an RV
	Lists, Watches int
	Handlers       []Listener // with Name, Handled, and the last notification in Hand
}

// Other returns the summary of a kind, or nil if no event has been about it.
func (s *State) Other(kind string) *OtherKind {
	for i := range s.Others {
		if s.Others[i].Kind == kind {
			return &s.Others[i]
		}
	}
	return nil
}

// otherNotes has the notification of each case that is a handler's call.
var otherNotes = map[trace.Case]Note{
	trace.OtherOnAdd:    {Kind: trace.NoteAdd},
	trace.OtherOnUpdate: {Kind: trace.NoteUpdate},
	trace.OtherOnDelete: {Kind: trace.NoteDelete},
	trace.OtherOnResync: {Kind: trace.NoteUpdate, Flags: trace.NoteSync},
}

func (s *State) otherKind(e *trace.Event) {
	kind := s.Text(e.Val)
	if s.Other(kind) == nil {
		s.Others = append(s.Others, OtherKind{Kind: kind})
	}
	o := s.Other(kind)
	name := s.rec.ActorName(e.Actor)
	isHandler := func(l Listener) bool { return l.Name == name }
	switch what := e.Case(); what {
	case trace.OtherPut:
		s.names.meet(e.Key, s.Text(e.Key))
		o.Server.putVersion(e)
	case trace.OtherDelete:
		o.Server.drop(e.Key)
	case trace.OtherStore:
		o.Cache.putVersion(e)
	case trace.OtherDrop:
		o.Cache.drop(e.Key)
	case trace.OtherList:
		o.Lists++
	case trace.OtherWatch:
		o.Watches++
	case trace.OtherRegister:
		o.Handlers = append(o.Handlers, Listener{Name: name})
	case trace.OtherUnregister:
		o.Handlers = slices.DeleteFunc(o.Handlers, isHandler)
	default:
		if i := slices.IndexFunc(o.Handlers, isHandler); i >= 0 {
			note := otherNotes[what]
			note.Key, note.RV = e.Key, e.RV()
			o.Handlers[i].Hand = note
			o.Handlers[i].Handled++
		}
	}
}

func (h *Shelf) putVersion(e *trace.Event) {
	h.put(e.Key, 0, e.At)
	i, _ := h.place.find(e.Key)
	h.Items[i].RV = e.RV()
}

func cloneOthers(others []OtherKind) (clones []OtherKind) {
	for _, o := range others {
		o.Server, o.Cache = o.Server.clone(), o.Cache.clone()
		o.Handlers = slices.Clone(o.Handlers)
		clones = append(clones, o)
	}
	return clones
}

func (s *State) othersView() string {
	var out []string
	for _, o := range s.Others {
		for _, it := range o.Cache.Items {
			out = append(out, o.Kind+":"+s.Name(it.Key)+"@"+strconv.FormatInt(it.RV, 10))
		}
	}
	return set(out)
}

func (r restater) others() {
	for _, o := range r.s.Others {
		for _, it := range o.Server.Items {
			r.note(it.At, trace.OtherEvent(trace.OtherPut, it.Key, it.RV), o.Kind)
		}
		for _, it := range o.Cache.Items {
			r.note(it.At, trace.OtherEvent(trace.OtherStore, it.Key, it.RV), o.Kind)
		}
		for _, l := range o.Handlers {
			e := trace.OtherEvent(trace.OtherRegister, 0, 0)
			e.Actor = r.from.ActorID(l.Name)
			r.note(r.s.At, e, o.Kind)
		}
	}
}
