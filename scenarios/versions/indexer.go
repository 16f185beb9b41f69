package versions

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

// kubectlIndexes returns indexes with their paths as client-go's jsonpath reads them.
func kubectlIndexes(specs ...string) string {
	var all []string
	for _, spec := range specs {
		index, _ := objectfields.ParseIndex(spec) // the scenario has already run
		all = append(all, index.String())
	}
	return strings.Join(all, " ")
}

// kubectlTransform is like kubectlIndexes for a transform.
func kubectlTransform(spec string) string {
	if spec == "" {
		return ""
	}
	transform, _ := objectfields.ParseTransform(spec) // the scenario has already run
	return transform.String()
}

// tracedFields returns the JSON of an object in a trace.
func tracedFields(traced trace.Object) string {
	return string(objectfields.JSON(objectfields.FromTrace(traced)))
}

func (d *driver) lookUp(c *scenarios.Call) error {
	q, err := lookup.Parse(c.Command.Verb, c.Command.Text)
	if err != nil {
		return err
	}
	d.listedValues = q.Method == trace.LookupValues || q.Method == trace.LookupIndexers
	d.last, err = d.tell(c, false, "index", q.Index, "value", q.Value, "selector", q.Selector, "object", d.probe(c.Command))
	return err
}

// probe returns the JSON of the object that Index passes: client-go's cached one, with the command's fields.
func (d *driver) probe(c sim.Command) string {
	argument, _ := c.Argument() // the scenario has already run
	if argument.Name == "" {
		return ""
	}
	o := argument.Object()
	if fields, isCached := d.view("fields " + o.Key()); isCached {
		o = objectfields.FromBody(fields)
	}
	objectfields.Patch(o, argument.Text, argument.Node)
	objectfields.Patch(o, argument.Body, argument.Node)
	return string(objectfields.JSON(o))
}

// indexerView returns client-go's answer to an assertion on I, found or examined. It puts the oracle's raw values
// into a copy of our state, which prints them. With named, I names its indexes.
func (d *driver) indexerView(view string, ours *state.State, named bool) (string, bool) {
	theirs, rec := ours.Clone(), ours.Recorder()
	theirs.Index, theirs.Lookup = nil, state.Lookup{}
	if view == "I" {
		var entries map[string][]string
		text, ok := d.view("I")
		if json.Unmarshal([]byte(text), &entries) != nil {
			return text, ok
		}
		for _, name := range slices.Sorted(maps.Keys(entries)) {
			entry := state.Posting{Name: name}
			for _, key := range entries[name] {
				entry.Keys = append(entry.Keys, rec.Intern(key))
			}
			theirs.Index = append(theirs.Index, entry)
		}
		return unordered.Replace(theirs.IndexView(named)), true
	}
	text, ok := d.view("lookup")
	examined, list, _ := strings.Cut(text, " ")
	var found []string
	if view == "examined" || json.Unmarshal([]byte(list), &found) != nil {
		return examined, ok
	}
	for _, result := range found {
		if d.listedValues {
			theirs.Lookup.Values = append(theirs.Lookup.Values, result)
		} else {
			theirs.Lookup.Found = append(theirs.Lookup.Found, trace.Ref{Key: rec.Intern(result)})
		}
	}
	return theirs.View(view, 0, 0), true
}

// unordered turns lists into sets, because client-go's index entries have no order.
var unordered = strings.NewReplacer("[", "{", "]", "}")

// answerWant returns client-go's value for an assertion, and whether the assertion holds. known is false if the
// oracle cannot observe the value.
func (d *driver) answerWant(w scenarios.Want, ours *state.State) (got string, holds, known bool) {
	switch w.View {
	case "I":
		w.Value = unordered.Replace(w.Value)
		if got, known = d.indexerView(w.View, ours, len(ours.Indexers) < 2); wantHolds(w, ours, got) {
			return got, true, known
		}
		got, known = d.indexerView(w.View, ours, len(ours.Indexers) >= 2)
	case "found", "examined":
		got, known = d.indexerView(w.View, ours, false)
	default:
		got, known = d.view(w.View)
		got = shortKeys(ours, got)
	}
	return got, wantHolds(w, ours, got), known
}
