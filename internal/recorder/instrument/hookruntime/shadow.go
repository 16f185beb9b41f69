package hookruntime

import (
	"reflect"
	"strconv"
	"time"
	"unsafe"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

const (
	shadowsPerInformer = 32
	maxShadowBytes     = 32 << 10
	maxScopeShadows    = 64
	listCheckInterval  = int64(100 * time.Millisecond)
)

// A shadow notices that the program has changed a cached object. It is a copy of the object's memory,
// taken before the program could see the object. A check compares bytes and follows no pointer, so it is
// safe while other goroutines write. It sees only the size of a map, so it misses a replaced entry.
type shadow struct {
	informer *informerMirror
	version  *objectVersion
	regions  []memoryRegion
	bytes    []byte
	reported bool
}

// A memoryRegion is a value behind a pointer, the items of a slice, or the size of a map.
type memoryRegion struct {
	start unsafe.Pointer
	size  int
	item  reflect.Type
	slice bool
	path  *fieldPath
}

type fieldPath struct {
	parent *fieldPath
	name   string
}

func (p *fieldPath) segments() []string {
	if p == nil {
		return nil
	}
	return append(p.parent.segments(), p.name)
}

// shadowing is guarded by the recorder's lock.
type shadowing struct {
	shadows     []*shadow // oldest first
	listCheckAt int64
}

// newShadow reads the object, which must still be private.
func newShadow(i *informerMirror, v *objectVersion, object any) *shadow {
	s := &shadow{informer: i, version: v}
	if u, ok := object.(unstructuredObject); ok {
		object = u.UnstructuredContent()
	}
	s.walk(reflect.ValueOf(object), nil, 0)
	return s
}

func (s *shadow) walk(v reflect.Value, path *fieldPath, depth int) {
	if depth > maxOutlineDepth || len(s.bytes) >= maxShadowBytes {
		return
	}
	switch v.Kind() {
	case reflect.Interface:
		s.walk(v.Elem(), path, depth+1)
	case reflect.Pointer:
		if !v.IsNil() {
			s.copy(memoryRegion{v.UnsafePointer(), int(v.Type().Elem().Size()), v.Type().Elem(), false, path})
			s.walk(v.Elem(), path, depth+1)
		}
	case reflect.Slice:
		if item := v.Type().Elem(); v.Len() > 0 && item.Kind() != reflect.Uint8 { // bytes can be a Secret's
			s.copy(memoryRegion{v.UnsafePointer(), v.Len() * int(item.Size()), item, true, path})
			for n := 0; n < v.Len() && item.Kind() != reflect.String; n++ {
				s.walk(v.Index(n), &fieldPath{path, "[" + strconv.Itoa(n) + "]"}, depth+1)
			}
		}
	case reflect.Map:
		// Every implementation of Go's map so far starts with the number of entries.
		if size := (*int)(v.UnsafePointer()); size != nil && *size == v.Len() {
			s.copy(memoryRegion{unsafe.Pointer(size), int(unsafe.Sizeof(*size)), reflect.TypeOf(*size), false, path})
		}
		for entries := v.MapRange(); v.Type().Elem().Kind() != reflect.String && entries.Next(); {
			s.walk(entries.Value(), &fieldPath{path, shortKey(itemText(entries.Key(), false))}, depth+1)
		}
	case reflect.Struct:
		if plan := planOf(v.Type()); !plan.marshaler {
			for _, f := range plan.fields {
				if f.name == "" {
					s.walk(v.Field(f.index), path, depth+1)
				} else if kind := v.Field(f.index).Kind(); kind > reflect.Array && kind != reflect.String && f.name != "managedFields" {
					s.walk(v.Field(f.index), &fieldPath{path, f.name}, depth+1)
				}
			}
		}
	}
}

func (s *shadow) copy(region memoryRegion) {
	if region.size > 0 && len(s.bytes)+region.size <= maxShadowBytes {
		s.regions = append(s.regions, region)
		s.bytes = append(s.bytes, unsafe.Slice((*byte)(region.start), region.size)...)
	}
}

// nextDifference returns the first offset from i at which memory differs from its copy, or the copy's length.
// A concurrent write can only make it return a difference a little earlier or later.
//
//go:norace
//go:nocheckptr
//go:noinline
func nextDifference(memory unsafe.Pointer, copied []byte, i int) int {
	for i < len(copied) && *(*byte)(unsafe.Add(memory, i)) == copied[i] {
		i++
	}
	return i
}

// changedPath returns the first field that has changed, or nil.
func (s *shadow) changedPath() []string {
	rest := s.bytes
	for n := range s.regions {
		region := &s.regions[n]
		copied := rest[:region.size]
		rest = rest[region.size:]
		for i := nextDifference(region.start, copied, 0); i < len(copied); i = nextDifference(region.start, copied, i+1) {
			path, itemSize := region.path, int(region.item.Size())
			if region.slice {
				path = &fieldPath{path, "[" + strconv.Itoa(i/itemSize) + "]"}
			}
			if path = fieldAt(region.item, uintptr(i%itemSize), path); path != nil {
				return path.segments()
			}
		}
	}
	return nil
}

// fieldAt returns the field at an offset. It returns nil for padding, and for what reading an object can
// change: an encoder sets TypeMeta, and a Quantity caches its text.
func fieldAt(t reflect.Type, offset uintptr, path *fieldPath) *fieldPath {
	if t.Name() == "TypeMeta" || t.Name() == "Quantity" {
		return nil
	}
	if t.Kind() != reflect.Struct || path != nil && planOf(t).marshaler {
		return path
	}
	for _, f := range planOf(t).fields {
		if field := t.Field(f.index); field.Offset <= offset && offset < field.Offset+field.Type.Size() {
			if f.name != "" {
				path = &fieldPath{path, f.name}
			}
			return fieldAt(field.Type, offset-field.Offset, path)
		}
	}
	return nil
}

// keepShadow drops the informer's oldest shadow to make room.
func (i *informerMirror) keepShadow(s *shadow) {
	if len(i.shadows) == shadowsPerInformer {
		i.shadows[0].version.shadow = nil
		i.shadows = append(i.shadows[:0], i.shadows[1:]...)
	}
	s.version.shadow, i.shadows = s, append(i.shadows, s)
}

// guard notes that a reconcile has read an object, which is checked when the reconcile ends. A change that
// is already there belongs to no known reconcile.
func (r *recorder) guard(scope *workScope, s *shadow) {
	if s != nil && len(scope.shadows) < maxScopeShadows {
		r.checkShadow(&noScope, s)
		scope.shadows = append(scope.shadows, s)
	}
}

// guardList is guard for the objects that a List may have returned.
func (i *informerMirror) guardList(scope *workScope) {
	if i.r.now < i.listCheckAt {
		return
	}
	i.listCheckAt = i.r.now + listCheckInterval
	for _, s := range i.shadows {
		if i.items[s.version.key] == s.version {
			i.r.guard(scope, s)
		}
	}
}

func (r *recorder) checkShadows(scope *workScope) {
	for _, s := range scope.shadows {
		r.checkShadow(scope, s)
	}
}

func (r *recorder) checkShadow(scope *workScope, s *shadow) {
	if s.reported {
		return
	}
	if path := s.changedPath(); path != nil {
		s.reported = true
		r.emit(traceEvent{op: opCacheMutation, part: &s.informer.store, key: s.version.key, cause: scope.seq, actor: scope.actor,
			a: r.diffID(&objectDiff{Changes: []fieldChange{{Path: path}}}), b: s.version.number})
	}
}

// checkSentObject records a mutation if a write sends an object that is in a cache, and its body differs
// from what the cache received. It reads the body, because other goroutines may be changing the object.
func (r *recorder) checkSentObject(request hook.APIRequest) {
	i, v, outline, values := r.findCached(request.Object)
	if outline == nil {
		return
	}
	defer func() { _ = recover() }() // in a method of the object's type
	sent := decodeLike(request.Object, request.Body)
	if sent == nil {
		return
	}
	if _, diff := r.compare(sent, outline, true, values); len(diff.Changes) > 0 {
		defer r.lock().unlock()
		if v.shadow != nil {
			v.shadow.reported = true
		}
		s := r.scope()
		r.emit(traceEvent{op: opCacheMutation, part: &i.store, key: v.key, cause: s.seq, actor: s.actor, a: r.diffID(diff), b: v.number, site: r.siteID(r.caller())})
	}
}

func (r *recorder) findCached(object any) (i *informerMirror, v *objectVersion, outline []byte, values bool) {
	if !isPointer(object) {
		return nil, nil, nil, false
	}
	defer r.lock().unlock()
	for i := range r.holders[reflect.TypeOf(object)] {
		if v := i.versions[object]; v != nil {
			return i, v, v.outline, i.valuesAllowed()
		}
	}
	return nil, nil, nil, false
}
