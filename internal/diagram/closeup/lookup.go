package closeup

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/keyname"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// Lookup is the query that a step shows. The zero value is none.
type Lookup struct {
	state.Lookup
	Shown  bool
	Called bool // otherwise the step's subject only names an entry

	s *state.State
}

// LookupOf returns the last lookup among a step's events. Without one, a subject such as "index n1" or
// "index byNode=n1" shows what ByIndex would return.
func LookupOf(s *state.State, events []trace.Event, subject string) Lookup {
	if len(events) > 0 && s.Lookup.Seq >= events[0].Seq {
		return Lookup{s.Lookup, true, true, s}
	}
	for part := range strings.SplitSeq(strings.TrimPrefix(subject, "!"), ",") {
		name, namesEntry := strings.CutPrefix(part, "index ")
		if !namesEntry {
			continue
		}
		if p, ok := s.FindEntry(name); ok {
			l := Lookup{Shown: true, s: s}
			l.Index, l.Value, _ = strings.Cut(p.Name, "=")
			l.Examined = len(p.Keys)
			for _, key := range p.Keys {
				l.Found = append(l.Found, trace.Ref{Key: key})
			}
			return l
		}
	}
	return Lookup{}
}

// IsScan reports whether the lookup tested every object.
func (l Lookup) IsScan() bool { return l.Method == trace.LookupList && l.NoIndex }

// Returned reports whether the lookup returned the object with a key.
func (l Lookup) Returned(key trace.ID) bool {
	return l.Method != trace.LookupKeys && slices.ContainsFunc(l.Found, func(r trace.Ref) bool { return r.Key == key })
}

// Tested reports whether a List examined the object that is now stored under a key.
func (l Lookup) Tested(key trace.ID) bool {
	if l.Method != trace.LookupList || l.Outdated {
		return false
	}
	return l.IsScan() || strings.HasPrefix(l.s.Text(key), l.Value+"/")
}

// Labels returns the labels of a stored object that the selector tests, such as "app=web", or "".
func (l Lookup) Labels(item state.Item) string {
	if l.Selector == "" {
		return ""
	}
	body := l.s.Recorder().Object(item.Object).Body
	return lookup.TestedLabels(l.Selector, objectfields.Labels(objectfields.FromBody(body)))
}

// Call returns the call as text. label gives the labels of the index and of a value that the diagram also shows as an
// entry. Any other value stays as it is, because the label of a very long one could look like an entry that exists.
func (l Lookup) Call(label func(string) string) string {
	value := draw.Plain(l.Value)
	if len(l.Found) > 0 {
		value = label(l.Value)
	}
	if l.Method == trace.LookupObject {
		key := l.s.Text(l.Key)
		namespace := keyname.Namespace(key)
		value = draw.Plain(namespace) + label(key[len(namespace):])
	}
	query := lookup.Query{Method: l.Method, Index: label(l.Index), Value: value, Selector: draw.Plain(l.Selector)}
	return kindname.InListerCall(query.String(), l.s.Kind())
}

// Outcome says what the call returned, and how many objects it examined.
func (l Lookup) Outcome(say func(key string, args ...string) string) string {
	returned, examined := "lookup.objects", "lookup.examined"
	switch {
	case l.Method == trace.LookupIndexers:
		return say("closeup.index.functions", "n", draw.Number(len(l.Values)))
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

// entries returns the names of the entries that the lookup read.
func (l Lookup) entries() (names []string) {
	if !l.Shown || l.Entry() == "" {
		return nil
	}
	for _, value := range l.Computed {
		names = append(names, l.Index+"="+value)
	}
	if names == nil {
		return []string{l.Entry()}
	}
	return names
}

// lookup returns the step's latest lookup, unless another call or a write has followed it.
func (s *sheet) lookup() Lookup {
	if l := s.state.Lookup; l.Outdated || l.Seq < s.state.Structure.Call.Seq {
		return Lookup{}
	}
	return LookupOf(s.state, s.step.Events, "")
}
