package apiserver

import (
	"fmt"
	"strings"
)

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

// Selector is a label selector. An empty Selector matches every object.
type Selector []Requirement

// Requirement is a term of a Selector: key=value, key!=value, key or !key.
type Requirement struct {
	Key, Value string
	Exists     bool // any value matches
	Not        bool
}

// ParseSelector parses comma-separated requirements, such as "app=web,tier!=db,!paused".
func ParseSelector(text string) (Selector, error) {
	if strings.TrimSpace(text) == "" {
		return nil, nil
	}
	var s Selector
	for _, term := range strings.Split(text, ",") {
		key, value, hasValue := strings.Cut(strings.TrimSpace(term), "=")
		r := Requirement{Exists: !hasValue}
		if !hasValue {
			key, r.Not = strings.CutPrefix(key, "!")
		} else if key, r.Not = strings.CutSuffix(key, "!"); !r.Not {
			value = strings.TrimPrefix(value, "=")
		}
		r.Key, r.Value = strings.TrimSpace(key), strings.TrimSpace(value)
		if r.Key == "" || strings.ContainsAny(r.Key+r.Value, "!=<>() \t") {
			return nil, fmt.Errorf("invalid label selector term %q; use key=value, key!=value, key or !key", term)
		}
		s = append(s, r)
	}
	return s, nil
}

// String returns the selector in the syntax of ParseSelector.
func (s Selector) String() string {
	terms := make([]string, len(s))
	for i, r := range s {
		not := ""
		if r.Not {
			not = "!"
		}
		if r.Exists {
			terms[i] = not + r.Key
		} else {
			terms[i] = r.Key + not + "=" + r.Value
		}
	}
	return strings.Join(terms, ",")
}

// Matches reports whether the labels of o meet every requirement.
func (s Selector) Matches(o *Object) bool {
	for _, r := range s {
		value, ok := o.Field(LabelPrefix + r.Key)
		if (ok && (r.Exists || value == r.Value)) == r.Not {
			return false
		}
	}
	return true
}

// Filter returns the event that a watch with this selector receives for e, if any. An object that
// enters the selector is Added. An object that leaves it is Deleted, with its old content.
func (s Selector) Filter(e Event) (Event, bool) {
	matches := s.Matches(e.Object)
	switch {
	case e.Type != Modified || matches == s.Matches(e.Old):
		return e, matches
	case matches:
		return Event{Type: Added, Object: e.Object}, true
	}
	return deleted(e.Old, e.Object.RV), true
}
