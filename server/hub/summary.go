package hub

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// Limits on the field paths reported for one event.
const (
	maxChangedPaths = 16
	maxChangedDepth = 12 // a deeper change is reported at its ancestor
)

// summarize returns the fields of an object that the web app draws.
func summarize(body []byte) []byte {
	meta := rawjson.Lookup(body, "metadata")
	b := append(make([]byte, 0, 512), `{"metadata":{`...)
	for _, name := range []string{"namespace", "name", "uid"} {
		if value := rawjson.Lookup(meta, name); isNonEmptyString(value) {
			b = fmt.Appendf(b, `"%s":%s,`, name, value)
		}
	}
	b = fmt.Appendf(b, `"resourceVersion":%s}`, rawjson.Lookup(meta, "resourceVersion"))
	if node := rawjson.Lookup(body, "spec", "nodeName"); isNonEmptyString(node) {
		b = fmt.Appendf(b, `,"spec":{"nodeName":%s}`, node)
	}
	return bytes.Clone(append(b, '}'))
}

func isNonEmptyString(value []byte) bool {
	return rawjson.StartsWith(value, '"') && len(value) > len(`""`)
}

// summaryLine returns a watch event in gate.ViewSummary. previous is used only for MODIFIED.
func summaryLine(kind string, o, previous *Object, fields []byte) []byte {
	b := fmt.Appendf(nil, `{"type":"%s","object":`, kind)
	b = o.appendSummary(b, fields)
	if kind == modified {
		if paths := changedPaths(previous, o); len(paths) > 0 {
			b = append(append(b, `,"changed":`...), encode(paths)...)
		}
	}
	return append(b, "}\n"...)
}

// changedPaths returns the sorted paths of the fields that differ, such as
// "status.conditions[].status". It omits metadata.resourceVersion, which always differs.
func changedPaths(before, after *Object) []string {
	found := pathSet{}
	found.diff("", before.body, after.body, 0)
	delete(found, "metadata.resourceVersion")
	paths := slices.Sorted(maps.Keys(found))
	return paths[:min(len(paths), maxChangedPaths)]
}

type pathSet map[string]bool

// diff adds the paths at which a and b differ. An absent value is nil.
func (s pathSet) diff(path string, a, b []byte, depth int) {
	both := func(c byte) bool {
		return depth < maxChangedDepth && rawjson.StartsWith(a, c) && rawjson.StartsWith(b, c)
	}
	switch {
	case bytes.Equal(a, b):
	case both('{'):
		if depth > 0 {
			path += "."
		}
		old := map[string][]byte{}
		for m := range rawjson.Members(a) {
			old[string(m.Name())] = m.Value
		}
		for m := range rawjson.Members(b) {
			name := string(m.Name())
			s.diff(path+name, old[name], m.Value, depth+1)
			delete(old, name)
		}
		for name := range old {
			s[path+name] = true
		}
	case both('['):
		as, bs := rawjson.Elements(a), rawjson.Elements(b)
		if len(as) != len(bs) { // positions no longer correspond
			s[path] = true
			return
		}
		for i := range as {
			s.diff(path+"[]", as[i], bs[i], depth+1)
		}
	default:
		s[path] = true
	}
}
