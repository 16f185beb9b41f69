package hookruntime

import (
	"container/list"
	"encoding/binary"
	"encoding/json"
	"hash/maphash"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// An outline is a private, compact copy of an object's field tree, in which values are hashes.
// The next version is compared with the outline, never with the cached object.
//
// An outline is a sequence of nodes: the name's length (2 bytes), the name, the kind, the body's
// length (4 bytes) and the body. The body of a map or list is a sequence of nodes. The body of a
// leaf is a hash and, if values are recorded, the value.
const (
	leafNode = iota + 1
	mapNode
	listNode

	leafHashBytes = 8
)

const (
	maxOutlineBytes       = 16 << 20 // for all objects
	maxObjectOutlineBytes = 1 << 20
	maxOutlineDepth       = 100
)

// outlineCache keeps the outlines of the objects that changed most recently.
type outlineCache struct {
	versions     list.List
	size, budget int
}

// keep reports whether it had to evict other outlines.
func (c *outlineCache) keep(v *objectVersion, outline []byte) (evicted bool) {
	c.take(v)
	v.outline, v.cached = outline, c.versions.PushBack(v)
	for c.size += len(outline); c.size > c.budget; evicted = true {
		c.take(c.versions.Front().Value.(*objectVersion))
	}
	return evicted
}

// take removes and returns the version's outline, which is nil if it was evicted.
func (c *outlineCache) take(v *objectVersion) []byte {
	outline := v.outline
	if v.cached != nil {
		c.versions.Remove(v.cached)
		c.size -= len(outline)
		v.outline, v.cached = nil, nil
	}
	return outline
}

// typePlan says how a struct type is encoded as JSON.
type typePlan struct {
	marshaler bool // such as a time or a quantity
	fields    []fieldPlan
}

type fieldPlan struct {
	index     int
	name      string // empty for an inlined struct
	omitEmpty bool
}

var typePlans sync.Map

func planOf(structType reflect.Type) *typePlan {
	if plan, ok := typePlans.Load(structType); ok {
		return plan.(*typePlan)
	}
	plan := &typePlan{}
	_, plan.marshaler = reflect.New(structType).Interface().(json.Marshaler)
	for n := 0; n < structType.NumField(); n++ {
		f := structType.Field(n)
		name, flags, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" && !(f.Anonymous && (f.Type.Kind() == reflect.Struct || f.Type.Kind() == reflect.Pointer)) {
			name = f.Name
		}
		if (f.IsExported() || name == "") && name != "-" {
			plan.fields = append(plan.fields, fieldPlan{n, name, strings.Contains(flags, "omit") && f.Type.Kind() != reflect.Struct})
		}
	}
	typePlans.Store(structType, plan)
	return plan
}

type outliner struct {
	r      *recorder
	values bool
	out    []byte
	names  []string // the sorted keys of the maps that are open
	depth  int
}

var outliners = sync.Pool{New: func() any { return &outliner{} }}

// outlineOf panics if the object is too large.
func (r *recorder) outlineOf(object any, values bool) []byte {
	o := outliners.Get().(*outliner)
	*o = outliner{r: r, values: values, out: o.out[:0], names: o.names[:0]}
	if u, ok := object.(unstructuredObject); ok {
		object = u.UnstructuredContent()
	}
	o.members("", indirect(reflect.ValueOf(object)))
	outline := append([]byte{}, o.out...)
	outliners.Put(o)
	return outline
}

// ignores reports whether a field is bookkeeping that changes with every write, or is set only by
// some decoders.
func (o *outliner) ignores(parent, name string) bool {
	return o.depth == 0 && (name == "kind" || name == "apiVersion") ||
		o.depth == 1 && parent == "metadata" && (name == "resourceVersion" || name == "generation" || name == "managedFields")
}

// members appends the fields of a struct or the entries of a map.
func (o *outliner) members(parent string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		o.fields(parent, v, planOf(v.Type()))
	case reflect.Map:
		if o.commonMap(parent, v) {
			return
		}
		keys := v.MapKeys()
		sort.Slice(keys, func(i, j int) bool { return itemText(keys[i], false) < itemText(keys[j], false) })
		for _, key := range keys {
			if name := itemText(key, false); !o.ignores(parent, name) {
				o.node(shortKey(name), v.MapIndex(key))
			}
		}
	}
}

func (o *outliner) fields(parent string, v reflect.Value, plan *typePlan) {
	for _, f := range plan.fields {
		if field := v.Field(f.index); f.name == "" {
			o.members(parent, indirect(field))
		} else if !(f.omitEmpty && isEmptyValue(field)) && !o.ignores(parent, f.name) {
			o.node(f.name, field)
		}
	}
}

// commonMap is a faster path of members for labels, annotations and unstructured content.
func (o *outliner) commonMap(parent string, v reflect.Value) bool {
	if !v.CanInterface() {
		return false
	}
	switch m := v.Interface().(type) {
	case map[string]string:
		appendEntries(o, parent, m, func(name, text string) { o.finish(o.start(name), o.leaf(text)) })
	case map[string]any:
		appendEntries(o, parent, m, func(name string, value any) { o.node(name, reflect.ValueOf(value)) })
	default:
		return false
	}
	return true
}

func appendEntries[V any](o *outliner, parent string, m map[string]V, add func(name string, value V)) {
	first := len(o.names)
	for name := range m {
		o.names = append(o.names, name)
	}
	names := o.names[first:]
	sort.Strings(names)
	for _, name := range names {
		if !o.ignores(parent, name) {
			add(shortKey(name), m[name])
		}
	}
	o.names = o.names[:first]
}

func isEmptyValue(v reflect.Value) bool {
	return v.IsZero() || (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) && v.Len() == 0
}

func (o *outliner) node(name string, v reflect.Value) {
	if v = indirect(v); v.IsValid() {
		header := o.start(name)
		o.finish(header, o.body(name, v))
	}
}

// start begins a node and returns the offset of its kind and length, which finish fills in.
func (o *outliner) start(name string) (header int) {
	if o.depth++; o.depth > maxOutlineDepth || len(o.out) > maxObjectOutlineBytes {
		panic("the object is too large")
	}
	o.out = append(binary.LittleEndian.AppendUint16(o.out, uint16(len(name))), name...)
	o.out = append(o.out, 0, 0, 0, 0, 0)
	return len(o.out) - 5
}

func (o *outliner) finish(header int, kind byte) {
	o.out[header] = kind
	binary.LittleEndian.PutUint32(o.out[header+1:], uint32(len(o.out)-header-5))
	o.depth--
}

func (o *outliner) body(name string, v reflect.Value) byte {
	var text string
	switch kind := v.Kind(); {
	case kind == reflect.String:
		text = v.String()
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		text = string(v.Bytes())
	case kind == reflect.Slice || kind == reflect.Array:
		for n := 0; n < v.Len(); n++ {
			if item := indirect(v.Index(n)); o.values && n > 0 && followsSensitiveFlag(indirect(v.Index(n-1)), item) {
				o.finish(o.start(""), o.hiddenLeaf(item.String()))
			} else {
				o.node(o.itemName(item), v.Index(n))
			}
		}
		return listNode
	case kind == reflect.Struct:
		if plan := planOf(v.Type()); !plan.marshaler {
			o.fields(name, v, plan)
			return mapNode
		}
		private := reflect.New(v.Type()) // a method may cache its result in the value
		private.Elem().Set(v)
		encoded, _ := private.Interface().(json.Marshaler).MarshalJSON() // an invalid value counts as empty
		text = strings.Trim(string(encoded), `"`)
	case kind == reflect.Map:
		o.members(name, v)
		return mapNode
	default:
		text = scalarText(v)
	}
	return o.leaf(text)
}

func (o *outliner) leaf(text string) byte {
	o.out = binary.LittleEndian.AppendUint64(o.out, maphash.String(o.r.salt, text))
	if o.values {
		o.out = append(o.out, o.r.secrets.redactShort(o.r.hideCredentials(text, maxValueBytes, o.r.secrets.hasName))...)
	}
	return leafNode
}

func (o *outliner) hiddenLeaf(text string) byte {
	o.out = append(binary.LittleEndian.AppendUint64(o.out, maphash.String(o.r.salt, text)), redact.Hidden...)
	return leafNode
}

// followsSensitiveFlag reports whether two items of a list are a flag such as --password and its value.
func followsSensitiveFlag(previous, item reflect.Value) bool {
	if previous.Kind() != reflect.String || item.Kind() != reflect.String {
		return false
	}
	return !strings.HasPrefix(item.String(), "-") && redact.Argument(previous.String()).Text(item.String()) == redact.Hidden
}

// itemName returns "name=web" or "type=Ready" for a list item that has such a field.
func (o *outliner) itemName(v reflect.Value) string {
	for _, name := range [...]string{"name", "type"} {
		var text string
		if v.Kind() == reflect.Map {
			m, _ := v.Interface().(map[string]any)
			text = textIn(m, name)
		} else if v.Kind() == reflect.Struct {
			for _, f := range planOf(v.Type()).fields {
				if f.name == name && v.Field(f.index).Kind() == reflect.String {
					text = v.Field(f.index).String()
				}
			}
		}
		if text != "" {
			return name + "=" + shortKey(text)
		}
	}
	return ""
}

// An outlineNode has kind 0 if it is absent.
type outlineNode struct {
	name string
	kind byte
	body string
}

// firstNode splits a sequence of nodes.
func firstNode(s string) (n outlineNode, rest string) {
	end := 2 + int(binary.LittleEndian.Uint16([]byte(s[:2])))
	size := int(binary.LittleEndian.Uint32([]byte(s[end+1 : end+5])))
	return outlineNode{s[2:end], s[end], s[end+5:][:size]}, s[end+5+size:]
}

func (n outlineNode) children() (nodes []outlineNode) {
	for rest := n.body; rest != ""; {
		var child outlineNode
		child, rest = firstNode(rest)
		nodes = append(nodes, child)
	}
	return nodes
}

// numberItems names list items by their position.
func numberItems(nodes []outlineNode) {
	for i := range nodes {
		nodes[i].name = strconv.Itoa(i)
	}
}
