package walk

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// indexUpdate returns a change's values in one index. The entries and the events tell which values there are.
// Only the index function tells their order, whether one repeats, and the values of a mutated object.
func (w storeWalk) indexUpdate(index state.Indexer, c change, rebuilt map[string]bool) indexUpdate {
	var before []string
	for _, entry := range w.s.Index {
		if value, ok := strings.CutPrefix(entry.Name, index.Name+"="); ok && slices.Contains(entry.Keys, c.key) {
			before = append(before, value)
		}
	}
	after := slices.Clone(before)
	for _, e := range w.rest() {
		if e.Key != c.key || e.Op.Group() != trace.GroupIndex {
			continue
		}
		value, ok := strings.CutPrefix(w.s.Text(e.Val), index.Name+"=")
		if at := slices.Index(after, value); ok && at >= 0 {
			after = slices.Delete(after, at, at+1)
		} else if ok {
			after = append(after, value)
		}
	}
	return indexUpdate{c, index.Name, w.indexValues(index, c.old, before), w.indexValues(index, c.new, after), rebuilt}
}

// indexValues runs an index function on an object. It returns the recorded values if the trace lacks the fields.
func (w storeWalk) indexValues(index state.Indexer, object trace.ID, recorded []string) []string {
	if object == 0 {
		return nil
	}
	parsed, err := objectfields.ParseIndex(index.Name + "=" + index.Path)
	if err != nil {
		return recorded
	}
	values, _ := parsed.Func()(objectfields.FromTrace(w.s.Recorder().Object(object)))
	if w.wasMutated() || containsAll(values, recorded) && containsAll(recorded, values) {
		return values
	}
	return recorded
}

func containsAll(values, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(value string) bool { return !slices.Contains(values, value) })
}
