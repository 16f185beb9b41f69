package history

import (
	"bytes"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const (
	maxDepth = 24   // below it, a value changes as a whole
	maxEdits = 2000 // per event
	maxPath  = 400  // bytes
)

// segment is one step of a path: into a map, or into a list if element is set.
type segment struct {
	name     string
	element  []byte
	replaced []byte // the element that was at the same index, in a list without keys
}

// edit is a value that differs between two versions of an object. An absent value is nil.
type edit struct {
	path          []segment
	before, after []byte
	reordered     bool
	opaque        bool // the value is hidden, so it can have changed in any way
	newCredential bool // the values lack their credentials, of which one changed; see display
}

func (e edit) leaf() string { return e.path[len(e.path)-1].name }

// shrinks reports whether the value is a list that has lost entries.
func (e edit) shrinks() bool {
	isShorter := rawjson.StartsWith(e.after, '[') && len(e.after) < len(e.before)
	return isShorter && len(rawjson.Elements(e.after)) < len(rawjson.Elements(e.before))
}

func (e edit) name() string {
	var b strings.Builder
	for i, s := range e.path {
		switch {
		case s.element != nil || s.name == "" || strings.ContainsAny(s.name, "./["):
			b.WriteString("[" + s.name + "]")
		case i > 0:
			b.WriteString("." + s.name)
		default:
			b.WriteString(s.name)
		}
	}
	return Clip(b.String(), maxPath)
}

// differ collects the edits between two objects.
type differ struct {
	path  []segment
	edits []edit
}

func diff(before, after []byte) []edit {
	var d differ
	d.compare(before, after)
	return d.edits
}

// isBookkeeping reports whether a key of the current map changes with every write or is no content.
func (d *differ) isBookkeeping(key string) bool {
	if len(d.path) == 0 {
		return key == "kind" || key == "apiVersion"
	}
	return len(d.path) == 1 && d.path[0].name == "metadata" && (key == "resourceVersion" || key == "generation" || key == "managedFields")
}

func (d *differ) add(before, after []byte, reordered bool) {
	d.edits = append(d.edits, edit{path: slices.Clone(d.path), before: before, after: after, reordered: reordered})
}

func (d *differ) enter(s segment, before, after []byte) {
	d.path = append(d.path, s)
	if s.element != nil && (before == nil || after == nil) && len(d.edits) < maxEdits {
		d.add(before, after, false)
	} else {
		d.compare(before, after)
	}
	d.path = d.path[:len(d.path)-1]
}

func (d *differ) compare(before, after []byte) {
	before, after = rawjson.Lookup(before), rawjson.Lookup(after) // null is absent
	both := func(c byte) bool {
		return len(d.path) < maxDepth && (before == nil || before[0] == c) && (after == nil || after[0] == c)
	}
	switch {
	case bytes.Equal(before, after) || len(d.edits) >= maxEdits:
	case both('{'):
		d.compareMaps(before, after)
	case both('['):
		d.compareLists(before, after)
	case before == nil || after == nil || before[0] != after[0] || !bytes.Equal(rawjson.Unquote(before), rawjson.Unquote(after)):
		d.add(before, after, false)
	}
}

func (d *differ) compareMaps(before, after []byte) {
	old, found := map[string][]byte{}, len(d.edits)
	for m := range rawjson.Members(before) {
		old[string(m.Name())] = m.Value
	}
	for m := range rawjson.Members(after) {
		key := string(m.Name())
		if !d.isBookkeeping(key) {
			d.enter(segment{name: key}, old[key], m.Value)
		}
		delete(old, key)
	}
	for _, key := range slices.Sorted(maps.Keys(old)) {
		if !d.isBookkeeping(key) {
			d.enter(segment{name: key}, old[key], nil)
		}
	}
	emptyMapChanged := len(d.edits) == found && (before == nil || after == nil)
	if emptyMapChanged && len(d.path) > 0 && d.path[0].name != "metadata" {
		d.add(before, after, false)
	}
}

// listKeys are the fields that usually identify the elements of a list, in order of preference.
var listKeys = []string{"name", "type", "uid", "containerPort", "port", "mountPath", "key", "ip", "id"}

func (d *differ) compareLists(before, after []byte) {
	old, now := rawjson.Elements(before), rawjson.Elements(after)
	if len(old) == len(now) && len(old) > 1 && slices.EqualFunc(sorted(old), sorted(now), bytes.Equal) {
		d.add(before, after, true)
		return
	}
	for _, key := range listKeys {
		oldByKey, nowByKey := index(old, key), index(now, key)
		if oldByKey == nil || nowByKey == nil || len(old)+len(now) == 0 {
			continue
		}
		for _, e := range now {
			id := rawjson.Text(e, key)
			d.enter(segment{name: key + "=" + id, element: e}, oldByKey[id], e)
		}
		for _, e := range old {
			if id := rawjson.Text(e, key); nowByKey[id] == nil {
				d.enter(segment{name: key + "=" + id, element: e}, e, nil)
			}
		}
		return
	}
	if len(old) != len(now) || len(now) == 0 || now[0][0] != '{' {
		d.add(before, after, false)
		return
	}
	for i := range now {
		d.enter(segment{name: strconv.Itoa(i), element: now[i], replaced: old[i]}, old[i], now[i])
	}
}

func sorted(elements [][]byte) [][]byte {
	sorted := slices.Clone(elements)
	slices.SortFunc(sorted, bytes.Compare)
	return sorted
}

// index returns the elements by the value of key, or nil unless each has a value of its own.
func index(elements [][]byte, key string) map[string][]byte {
	byKey := map[string][]byte{}
	for _, e := range elements {
		id := rawjson.Text(e, key)
		if id == "" || byKey[id] != nil {
			return nil
		}
		byKey[id] = e
	}
	return byKey
}
