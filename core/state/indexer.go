package state

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/core/trace"
)

// Indexer is an index of the store, with or without entries.
type Indexer struct {
	Name string
	Path string // what its function reads; "" if the trace does not say
}

// Lookup is a query of the store. Its slices are read only.
type Lookup struct {
	Seq          uint64 // of its event; 0 if there was no query
	Method       uint8  // trace.LookupByIndex and so on
	Index, Value string // the entry that it asked for; a List in a namespace asks the index "namespace"
	Selector     string
	NoIndex      bool // no index answered, so a List scanned the store
	Examined     int  // objects
	Found        []trace.Ref
	Values       []string // what ListIndexFuncValues or GetIndexers returned
	Key          trace.ID // of the object that was passed to Index
	Computed     []string // the values that the index function returned for that object
	Outdated     bool     // the store has changed since
}

// Entry returns the name of the Posting that the lookup read, or "". Index can read several: this is the first.
func (l Lookup) Entry() string {
	hasValue := l.Method != trace.LookupValues && (l.Method != trace.LookupObject || len(l.Computed) > 0)
	if l.NoIndex || l.Index == "" || !hasValue {
		return ""
	}
	return l.Index + "=" + l.Value
}

// FindEntry returns the entry called "byNode=n1", or else the first one with a value such as "n1".
func (s *State) FindEntry(name string) (Posting, bool) {
	if i, ok := s.postings.find(name); ok {
		return s.Index[i], true
	}
	for _, p := range s.Index {
		if _, value, _ := strings.Cut(p.Name, "="); value == name {
			return p, true
		}
	}
	return Posting{}, false
}

// indexer returns the index with a name, and adds it if it is new.
func (s *State) indexer(name string) *Indexer {
	i := slices.IndexFunc(s.Indexers, func(x Indexer) bool { return x.Name == name })
	if i < 0 {
		i = len(s.Indexers)
		s.Indexers = append(s.Indexers, Indexer{Name: name})
	}
	return &s.Indexers[i]
}

func (s *State) lookup(e *trace.Event) {
	l := Lookup{Seq: e.Seq, Method: e.Before, NoIndex: e.After&trace.LookupNoIndex != 0, Examined: int(e.Examined())}
	l.Index, l.Value, _ = strings.Cut(s.Text(e.Val), "=")
	switch l.Method {
	case trace.LookupObject:
		l.Key = e.Key
		if strings.Contains(s.Text(e.Val), "=") {
			l.Computed = strings.Split(l.Value, "\n")
			l.Value = l.Computed[0]
		}
	case trace.LookupIndexers:
		for _, x := range s.Indexers {
			l.Values = append(l.Values, x.Name)
		}
	case trace.LookupValues:
		for _, p := range s.Index {
			if name, value, _ := strings.Cut(p.Name, "="); name == l.Index {
				l.Values = append(l.Values, value)
			}
		}
	}
	s.Lookup = l
}

// IndexView prints the index entries, as {byNode=n1:[p1]} if named is true and as {n1:[p1]} otherwise.
// View names the indexes if there are several.
func (s *State) IndexView(named bool) string {
	var out []string
	for _, p := range s.Index {
		var keys []string
		for _, k := range p.Keys {
			keys = append(keys, s.Name(k))
		}
		name, value, _ := strings.Cut(p.Name, "=")
		entry := valueWord(value) + ":" + list(keys)
		if named {
			entry = valueWord(name) + "=" + entry
		}
		out = append(out, entry)
	}
	return set(out)
}

func (s *State) foundView() string {
	var out []string
	l := s.Lookup
	if call := &s.Structure.Call; call.Seq > l.Seq {
		l = Lookup{Found: call.Returned}
	}
	for _, ref := range l.Found {
		out = append(out, s.Name(ref.Key))
	}
	for _, value := range l.Values {
		out = append(out, valueWord(value))
	}
	return set(out)
}

// valueWord returns an index value as one word of the notation: spaces, brackets and quotes are percent-encoded.
func valueWord(value string) string {
	if value == "" {
		return `""`
	}
	var word []byte
	for _, c := range []byte(value) {
		if c <= ' ' || c == unicode.MaxASCII || strings.IndexByte("[]{}()\"'`", c) >= 0 {
			word = fmt.Appendf(word, "%%%02X", c)
		} else {
			word = append(word, c)
		}
	}
	return string(word)
}
