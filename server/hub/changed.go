package hub

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Limits on the fields reported for one event.
const (
	maxChangedPaths = 16
	maxChangedDepth = 12 // a deeper change is reported at its ancestor
	maxValueBytes   = 128
)

// changedFields holds the new value of each field that differs, by a path such as "status.conditions[].status".
// The value is nil if the field was removed, or if elements of a list have different new values.
type changedFields map[string][]byte

// compare returns the fields that differ. It omits metadata.resourceVersion, which always differs.
func compare(before, after *Object) changedFields {
	found := changedFields{}
	found.diff("", before.body, after.body, 0)
	delete(found, "metadata.resourceVersion")
	return found
}

// paths returns the first paths in sorted order.
func (c changedFields) paths() []string {
	paths := slices.Sorted(maps.Keys(c))
	return paths[:min(len(paths), maxChangedPaths)]
}

func (c changedFields) note(path string, value []byte) {
	if other, seen := c[path]; seen && !bytes.Equal(other, value) {
		value = nil
	}
	c[path] = value
}

// diff adds the paths at which a and b differ. An absent value is nil.
func (c changedFields) diff(path string, a, b []byte, depth int) {
	both := func(first byte) bool {
		return depth < maxChangedDepth && rawjson.StartsWith(a, first) && rawjson.StartsWith(b, first)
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
			c.diff(path+name, old[name], m.Value, depth+1)
			delete(old, name)
		}
		for name := range old {
			c.note(path+name, nil)
		}
	case both('['):
		as, bs := rawjson.Elements(a), rawjson.Elements(b)
		if len(as) != len(bs) { // positions no longer correspond
			c.note(path, b)
			return
		}
		for i := range as {
			c.diff(path+"[]", as[i], bs[i], depth+1)
		}
	default:
		c.note(path, b)
	}
}

// values returns the new values that are fit for a headline, by path. The status of a condition has the path
// "status.conditions[TYPE]".
func (c changedFields) values(before, after *Object) map[string]string {
	values := map[string]string{}
	for _, path := range slices.Sorted(maps.Keys(c)) {
		if len(values) < maxChangedPaths && isShown(path, c[path]) {
			values[path] = string(rawjson.Unquote(c[path]))
		}
	}
	conditions := rawjson.Lookup(after.body, "status", "conditions")
	oldConditions := rawjson.Lookup(before.body, "status", "conditions")
	if bytes.Equal(conditions, oldConditions) {
		return values
	}
	old := map[string]string{}
	for _, condition := range rawjson.Elements(oldConditions) {
		old[rawjson.Text(condition, "type")] = rawjson.Text(condition, "status")
	}
	for _, condition := range rawjson.Elements(conditions) {
		name, status := rawjson.Text(condition, "type"), rawjson.Text(condition, "status")
		fits := len(values) < 2*maxChangedPaths && len(name)+len(status) <= maxValueBytes
		if fits && name != "" && status != old[name] {
			values["status.conditions["+name+"]"] = status
		}
	}
	return values
}

// isShown reports whether a value can stand on a projected screen. Of the strings, only those qualify that do not
// hold configuration, which can be a password.
func isShown(path string, value []byte) bool {
	isScalar := len(value) > 0 && value[0] != '{' && value[0] != '[' && string(value) != "null"
	switch {
	case !isScalar || len(value) > maxValueBytes || strings.HasPrefix(path, "status.conditions"):
		return false
	case holdsCredential(path, string(rawjson.Unquote(value))):
		return false
	case value[0] != '"':
		return true
	}
	isImage := strings.HasSuffix(path, "ontainers[].image")
	return isImage || path == "spec.nodeName" || path == "status.phase" || strings.HasPrefix(path, "metadata.labels.")
}

func holdsCredential(path, value string) bool {
	return redact.FieldAt(strings.Split(path, ".")).Text(value) != value
}
