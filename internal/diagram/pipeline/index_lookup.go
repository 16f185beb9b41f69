package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/lookup"
	"github.com/informerscope/informerscope/internal/objectfields"
	"github.com/informerscope/informerscope/wasm/draw"
)

// shownLookup is the query that a step shows. The zero value is none.
type shownLookup struct {
	state.Lookup
	Shown  bool
	Called bool // otherwise the step's subject only names an entry

	s *state.State
}

// lookupOf returns the last lookup among a step's events. Without one, a subject such as "index n1" or
// "index byNode=n1" shows what ByIndex would return.
func lookupOf(s *state.State, events []trace.Event, subject string) shownLookup {
	if len(events) > 0 && s.Lookup.Seq >= events[0].Seq {
		return shownLookup{s.Lookup, true, true, s}
	}
	for part := range strings.SplitSeq(strings.TrimPrefix(subject, "!"), ",") {
		name, namesEntry := strings.CutPrefix(part, "index ")
		if !namesEntry {
			continue
		}
		if p, ok := s.FindEntry(name); ok {
			l := shownLookup{Shown: true, s: s}
			l.Index, l.Value, _ = strings.Cut(p.Name, "=")
			l.Examined = len(p.Keys)
			for _, key := range p.Keys {
				l.Found = append(l.Found, trace.Ref{Key: key})
			}
			return l
		}
	}
	return shownLookup{}
}

// IsScan reports whether the lookup tested every object.
func (l shownLookup) IsScan() bool { return l.Method == trace.LookupList && l.NoIndex }

// Returned reports whether the lookup returned the object with a key.
func (l shownLookup) Returned(key trace.ID) bool {
	return l.Method != trace.LookupKeys && slices.ContainsFunc(l.Found, func(r trace.Ref) bool { return r.Key == key })
}

// Tested reports whether a List examined the object that is now stored under a key.
func (l shownLookup) Tested(key trace.ID) bool {
	if l.Method != trace.LookupList || l.Outdated {
		return false
	}
	return l.IsScan() || strings.HasPrefix(l.s.Text(key), l.Value+"/")
}

// Labels returns the labels of a stored object that the selector tests, such as "app=web", or "".
func (l shownLookup) Labels(item state.Item) string {
	if l.Selector == "" {
		return ""
	}
	body := l.s.Recorder().Object(item.Object).Body
	return lookup.TestedLabels(l.Selector, objectfields.Labels(objectfields.FromBody(body)))
}

// Call returns the call as text. brief shortens the index's name, and a value that the diagram also shows as an entry.
// Any other value stays whole, because a short form could look like an entry that exists.
func (l shownLookup) Call(brief func(string) string) string {
	value := draw.Plain(l.Value)
	if len(l.Found) > 0 && brief(l.Value) != value {
		value = brief(lastElement(l.Value))
	}
	return lookup.Query{Method: l.Method, Index: brief(l.Index), Value: value, Selector: draw.Plain(l.Selector)}.String()
}

// Outcome says what the call returned, and how many objects it examined.
func (l shownLookup) Outcome(say func(key string, args ...string) string) string {
	returned, examined := "lookup.objects", "lookup.examined"
	switch {
	case l.IsScan():
		examined = "lookup.scanned"
	case l.NoIndex && l.Method == trace.LookupValues:
		return say("lookup.values.missing")
	case l.NoIndex:
		return say("lookup.failed")
	case l.Method == trace.LookupKeys:
		returned = "lookup.keys"
	case l.Method == trace.LookupValues:
		returned = "lookup.values"
	}
	return say(returned, "n", draw.Number(len(l.Found)+len(l.Values))) + say(examined, "n", draw.Number(l.Examined))
}
