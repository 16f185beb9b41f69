package apiserver

import "github.com/informerscope/informerscope/internal/kube/labelselector"

// EventType is the type of a watch event.
type EventType string

// The watch event types.
const (
	Added    EventType = "ADDED"
	Modified EventType = "MODIFIED"
	Deleted  EventType = "DELETED"
)

// Event is a watch event.
type Event struct {
	Type   EventType
	Object *Object // for Deleted, the last state with the resourceVersion of the deletion
	Old    *Object // the previous stored version; nil for Added
}

func deleted(old *Object, rv int64) Event {
	last := *old
	last.RV = rv
	return Event{Type: Deleted, Object: &last, Old: old}
}

func (o *Object) label(key string) (string, bool) { return o.Field(LabelPrefix + key) }

// Filter returns the event that a watch with a selector receives for e, if any. An object that
// enters the selector is Added. An object that leaves it is Deleted, with its old content.
func (e Event) Filter(s labelselector.Selector) (Event, bool) {
	matches := s.Matches(e.Object.label)
	switch {
	case e.Type != Modified || matches == s.Matches(e.Old.label):
		return e, matches
	case matches:
		return Event{Type: Added, Object: e.Object}, true
	}
	return deleted(e.Old, e.Object.RV), true
}
