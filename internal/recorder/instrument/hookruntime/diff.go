package hookruntime

import (
	"bytes"
	"hash/maphash"
	"strconv"
	"strings"
	"unsafe"

	"github.com/informerscope/informerscope/internal/text/redact"
)

const maxChanges = 32

type objectDiff struct {
	Changes    []fieldChange
	Incomplete string
	r          *recorder
}

type fieldChange struct {
	Path                                      []string
	Kind, Old, New, OldHash, NewHash, Manager string
}

// diffID defines a diff and returns its id. Every update has one, so it avoids encoding/json.
func (r *recorder) diffID(d *objectDiff) int64 {
	r.ids.diff++
	b := strconv.AppendInt(append(r.buffer, `{"def":"diff","id":`...), r.ids.diff, 10)
	member := func(prefix, value string) {
		if value != "" {
			b = appendQuoted(append(b, prefix...), value)
		}
	}
	separator := `,"changes":[`
	for _, c := range d.Changes {
		b = append(append(b, separator...), `{"path":[`...)
		for n, segment := range c.Path {
			if n > 0 {
				b = append(b, ',')
			}
			b = appendQuoted(b, segment)
		}
		b = append(b, ']')
		member(`,"kind":`, c.Kind)
		member(`,"old":`, c.Old)
		member(`,"new":`, c.New)
		member(`,"oldHash":`, c.OldHash)
		member(`,"newHash":`, c.NewHash)
		member(`,"manager":`, c.Manager)
		b, separator = append(b, '}'), ","
	}
	if len(d.Changes) > 0 {
		b = append(b, ']')
	}
	member(`,"incomplete":`, d.Incomplete)
	r.buffer = append(b, "}\n"...)
	return r.ids.diff
}

// compare returns the object's outline and, for an update, how it differs from the previous one.
func (r *recorder) compare(object any, previous []byte, update, values bool) (outline []byte, d *objectDiff) {
	if update {
		d = &objectDiff{r: r}
	}
	defer func() {
		if recover() != nil && update {
			d.Incomplete = "the object is too large or cannot be encoded"
		}
	}()
	r.secrets.addObject(object)
	if outline = r.outlineOf(object, values); !update {
		return outline, nil
	}
	if previous == nil {
		d.Incomplete = "the previous version was not kept, to limit memory"
		return outline, d
	}
	d.node(make([]string, 0, 8), outlineNode{kind: mapNode, body: frozen(previous)}, outlineNode{kind: mapNode, body: frozen(outline)})
	if len(d.Changes) == 0 {
		return outline, d
	}
	managers := managersOf(object)
	for i := range d.Changes {
		if c := &d.Changes[i]; c.Kind != "removed" {
			c.Manager = soleManager(managers, c.Path)
		}
	}
	return outline, d
}

// frozen returns an outline as a string without copying it. An outline never changes.
func frozen(outline []byte) string { return unsafe.String(unsafe.SliceData(outline), len(outline)) }

func (d *objectDiff) node(path []string, a, b outlineNode) {
	kind := a.kind | b.kind // if they are equal or one is absent
	listItem := len(path) > 0 && strings.HasPrefix(path[len(path)-1], "[")
	switch {
	case a.kind == b.kind && a.body == b.body:
	case a.kind == leafNode && b.kind == leafNode && a.body[:leafHashBytes] == b.body[:leafHashBytes]:
	case a.kind != 0 && b.kind != 0 && (a.kind != b.kind || kind == leafNode):
		d.add(path, "", a, b)
	case a.kind == 0 && (kind == leafNode || listItem || b.body == ""):
		d.add(path, "added", a, b)
	case b.kind == 0 && (kind == leafNode || listItem || a.body == ""):
		d.add(path, "removed", a, b)
	case kind == mapNode:
		d.members(path, a, b)
	default:
		before, after := a.children(), b.children()
		if sameItems(before, after) {
			d.add(path, "reordered", a, b)
			return
		}
		if !uniqueNames(before) || !uniqueNames(after) {
			numberItems(before)
			numberItems(after)
		}
		d.children(path, before, after, "[", "]")
	}
}

// members compares two maps. It allocates nothing while their names are the same, as they usually are.
func (d *objectDiff) members(path []string, a, b outlineNode) {
	for a.body != "" && b.body != "" {
		before, restBefore := firstNode(a.body)
		after, restAfter := firstNode(b.body)
		if before.name != after.name {
			break
		}
		if before != after {
			d.node(append(path, after.name), before, after)
		}
		a.body, b.body = restBefore, restAfter
	}
	d.children(path, a.children(), b.children(), "", "")
}

func (d *objectDiff) children(path []string, before, after []outlineNode, prefix, suffix string) {
	unmatched := make(map[string]outlineNode, len(before))
	for _, a := range before {
		unmatched[a.name] = a
	}
	for _, b := range after {
		if a := unmatched[b.name]; a != b {
			d.node(append(path, prefix+b.name+suffix), a, b)
		}
		delete(unmatched, b.name)
	}
	for _, a := range before {
		if _, ok := unmatched[a.name]; ok {
			d.node(append(path, prefix+a.name+suffix), a, outlineNode{})
		}
	}
}

func sameItems(before, after []outlineNode) bool {
	counts := map[outlineNode]int{}
	for _, n := range before {
		counts[n]++
	}
	for _, n := range after {
		if counts[n]--; counts[n] < 0 {
			return false
		}
	}
	return len(before) == len(after)
}

func uniqueNames(nodes []outlineNode) bool {
	seen := map[string]bool{"": true}
	for _, n := range nodes {
		seen[n.name] = true
	}
	return len(seen) == len(nodes)+1
}

func (d *objectDiff) add(path []string, kind string, a, b outlineNode) {
	if len(d.Changes) == maxChanges {
		d.Incomplete = "more than " + strconv.Itoa(maxChanges) + " fields changed"
		return
	}
	c := fieldChange{Path: append([]string(nil), path...), Kind: kind}
	c.Old, c.OldHash = d.value(a)
	c.New, c.NewHash = d.value(b)
	if c.Old != "" || c.New != "" {
		field := redact.FieldAt(path).InChange(c.Old, c.New)
		c.Old, c.New = field.Text(c.Old), field.Text(c.New)
	}
	d.Changes = append(d.Changes, c)
}

func (d *objectDiff) value(n outlineNode) (text, hash string) {
	if n.kind == 0 {
		return "", ""
	}
	if n.kind == leafNode && len(n.body) > leafHashBytes {
		text = d.r.secrets.redact(n.body[leafHashBytes:], maxKeyBytes) // a Secret may have arrived since
	}
	return text, strconv.FormatUint(maphash.String(d.r.salt, n.body)>>32, 36)
}

// soleManager returns the field manager of a path, or "" if it has none or several. The manager of
// a field wins over the manager of its parent.
func soleManager(managers []fieldManager, path []string) (name string) {
	deepest := 0
	for _, m := range managers {
		if depth := managedDepth(m.fields, path); depth > deepest {
			name, deepest = m.name, depth
		} else if depth == deepest && m.name != name {
			name = ""
		}
	}
	return shortKey(name)
}

// managedDepth returns how many segments of path lead to the managed field, or 0 if there is none.
func managedDepth(fields []byte, path []string) int {
	for depth, segment := range path {
		switch name, value, keyed := strings.Cut(strings.Trim(segment, "[]"), "="); {
		case string(fields) == "{}": // managed as a whole
			return depth
		case !strings.HasPrefix(segment, "["):
			fields = jsonMember(fields, "f:"+segment)
		case keyed:
			pair := []byte(`\"` + name + `\":\"` + value + `\"`)
			fields = findJSONMember(fields, func(key, _ []byte) bool { return bytes.Contains(key, pair) })
		default: // positions are not in managedFields, so the list decides
			return depth
		}
		if fields == nil {
			return 0
		}
	}
	return len(path)
}
