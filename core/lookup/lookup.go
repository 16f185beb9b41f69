// Package lookup reads the commands that query an Indexer, and records their events.
package lookup

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// NamespaceIndex is the name of the index that a lister uses for one namespace.
const NamespaceIndex = "namespace"

var methods = map[string]uint8{
	"ByIndex": trace.LookupByIndex, "IndexKeys": trace.LookupKeys, "ListIndexFuncValues": trace.LookupValues, "List": trace.LookupList,
	"Index": trace.LookupObject, "GetIndexers": trace.LookupIndexers,
}

// IsVerb reports whether a scenario's verb is a lookup.
func IsVerb(verb string) bool {
	_, ok := methods[verb]
	return ok
}

// Query is one call.
type Query struct {
	Method uint8 // trace.LookupByIndex and so on
	// A List in a namespace has that namespace as its Value in NamespaceIndex. Any other List has neither.
	// The Value of Index describes an object, and starts with its key.
	Index, Value string
	Selector     string // of a List; "" selects everything

	parsed labelselector.Selector
}

var (
	namespaceFlag = regexp.MustCompile(`(?:^| )(?:-n|--namespace)[ =]([^-\s]\S*)`)
	selectorFlag  = regexp.MustCompile(`^(?:-l|--selector)[ =]`)
)

// Parse reads the arguments of a lookup verb: "image nginx:1.27", or "-n shop -l app=web" for List.
func Parse(verb, arguments string) (Query, error) {
	q := Query{Method: methods[verb]}
	if q.Method == trace.LookupList {
		return parseList(arguments)
	}
	index, value, hasValue := strings.Cut(arguments, " ")
	q.Index, q.Value = unquote(index), unquote(value)
	switch {
	case q.Method == trace.LookupIndexers && arguments != "":
		return q, fmt.Errorf("expected no arguments")
	case q.Method == trace.LookupIndexers:
	case q.Method == trace.LookupObject && !hasValue:
		return q, fmt.Errorf("expected the name of an index and an object, as in %s image p1", verb)
	case q.Method == trace.LookupValues && (hasValue || index == ""):
		return q, fmt.Errorf("expected the name of an index, as in %s image", verb)
	case q.Method != trace.LookupValues && !hasValue:
		return q, fmt.Errorf("expected the name of an index and a value, as in %s image nginx:1.27", verb)
	}
	return q, nil
}

func parseList(arguments string) (q Query, err error) {
	q.Method = trace.LookupList
	if m := namespaceFlag.FindStringSubmatch(arguments); m != nil {
		q.Index, q.Value = NamespaceIndex, unquote(m[1])
		arguments = strings.TrimSpace(strings.Replace(arguments, m[0], "", 1))
	}
	const example = "List -n shop -l app=web,tier!=db"
	flag := selectorFlag.FindString(arguments)
	if flag == "" && arguments != "" {
		return q, fmt.Errorf("expected -n NAMESPACE or -l SELECTOR, as in %s", example)
	}
	parsed, ok := labelselector.Parse(unquote(arguments[len(flag):]))
	if !ok {
		return q, fmt.Errorf("expected a label selector, as in %s", example)
	}
	q.parsed, q.Selector = parsed, parsed.String()
	return q, nil
}

func unquote(text string) string {
	startsWithQuote := len(text) > 1 && strings.IndexByte(`"'`, text[0]) >= 0
	if startsWithQuote && text[0] == text[len(text)-1] {
		return text[1 : len(text)-1]
	}
	return text
}

// Matches reports whether the selector of a parsed List matches an object's labels.
func (q Query) Matches(set map[string]string) bool {
	return q.parsed.Matches(func(key string) (string, bool) {
		value, exists := set[key]
		return value, exists
	})
}

// TestedLabels returns the labels that a selector tests, such as "app=web,tier=db".
func TestedLabels(selector string, set map[string]string) string {
	requirements, _ := labelselector.Parse(selector) // an invalid selector tests nothing
	var tested []string
	for _, r := range requirements {
		if value, ok := set[r.Key]; ok {
			tested = append(tested, r.Key+"="+value)
		}
	}
	slices.Sort(tested)
	return strings.Join(slices.Compact(tested), ",")
}

// String returns the call, such as ByIndex("image", "nginx:1.27") or Pods("shop").List(app=web).
func (q Query) String() string {
	switch {
	case q.Method == trace.LookupByIndex:
		return fmt.Sprintf("ByIndex(%q, %q)", q.Index, q.Value)
	case q.Method == trace.LookupKeys:
		return fmt.Sprintf("IndexKeys(%q, %q)", q.Index, q.Value)
	case q.Method == trace.LookupValues:
		return fmt.Sprintf("ListIndexFuncValues(%q)", q.Index)
	case q.Method == trace.LookupObject:
		key, _, _ := strings.Cut(q.Value, " ")
		return fmt.Sprintf("Index(%q, %s)", q.Index, key)
	case q.Method == trace.LookupIndexers:
		return "GetIndexers()"
	case q.Index != "":
		return fmt.Sprintf("Pods(%q).List(%s)", q.Value, q.Selector)
	}
	return "List(" + q.Selector + ")"
}

// Result is the outcome of a Query.
type Result struct {
	NoIndex  bool        // the index does not exist, so a List scans and the other calls find nothing
	Examined int         // objects that were read from the store's items
	Found    []trace.Ref // the keys or objects that were returned
	Values   int         // that ListIndexFuncValues or GetIndexers returned
	Key      trace.ID    // of the object that was passed to Index
	Computed []string    // that object's index values
}

// Count returns how many things the call returned.
func (r Result) Count() int { return len(r.Found) + r.Values }

// Record emits the events of a lookup to the store's tap.
func Record(store trace.Tap, q Query, r Result) {
	if !store.On() {
		return
	}
	entry := q.Index
	switch {
	case len(r.Computed) > 0:
		entry += "=" + strings.Join(r.Computed, "\n")
	case entry != "" && q.Method != trace.LookupValues && q.Method != trace.LookupObject:
		entry += "=" + q.Value
	}
	e := store.Emit(trace.IndexLookup, r.Key)
	e.Val, e.Before = store.Intern(entry), q.Method
	e.A, e.B = int64(r.Examined), int64(r.Count())
	if r.NoIndex {
		e.After = trace.LookupNoIndex
	}
	store.Note(trace.IndexResult, 0, q.Selector, store.Recorder().AddList(r.Found), int64(len(r.Found)))
}
