package hookruntime

import (
	"reflect"
	"strings"
	"time"
)

const (
	// The first alwaysMeasured objects of an informer are measured and get a shadow. After that, the
	// distance between samples grows with the number of objects.
	alwaysMeasured = 64
	maxSampleGap   = 1024
	mapEntryBytes  = 16 // beyond its key and value
	// deletionWatch is how long heartbeats continue after a deletion begins to wait for finalizers.
	deletionWatch = int64(30 * time.Second)
)

type inspection struct {
	objects, unmeasured int64 // guarded by the lock of the informer's store
	shadowing
}

// inspect sees each new version of an object before the controller can.
func (i *informerMirror) inspect(v *objectVersion, object any) {
	r := i.r
	namespace, name, _ := strings.Cut(v.key, "/")
	r.secrets.addNames(namespace, name)
	i.objects++
	i.unmeasured++
	var size int64
	var copied *shadow
	if i.unmeasured > i.objects/alwaysMeasured || i.unmeasured == maxSampleGap {
		size, copied = sizeOf(reflect.ValueOf(object), 0), newShadow(i, v, object)
	}
	waits := v.deleting && v.finalizers != ""
	if size == 0 && !waits {
		return
	}
	defer r.lock().unlock()
	if waits {
		r.beatUntil = r.now + deletionWatch
	}
	if copied != nil && r.informers[i] { // a test that fills a store itself still owns the objects
		i.keepShadow(copied)
	}
	if size > 0 {
		r.emit(traceEvent{op: opObjectSize, part: &i.store, a: size, b: i.unmeasured})
		i.unmeasured = 0
	}
}

// sizeOf estimates the memory that a value refers to, without the value itself. It skips unexported
// fields, which can refer to shared data such as a time zone.
func sizeOf(v reflect.Value, depth int) (size int64) {
	if depth > maxOutlineDepth {
		return 0
	}
	switch v.Kind() {
	case reflect.String:
		return int64(v.Len())
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			return int64(v.Elem().Type().Size()) + sizeOf(v.Elem(), depth+1)
		}
	case reflect.Slice:
		size = int64(v.Len()) * int64(v.Type().Elem().Size())
		for n := 0; n < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; n++ {
			size += sizeOf(v.Index(n), depth+1)
		}
	case reflect.Map:
		size = int64(v.Len()) * int64(v.Type().Key().Size()+v.Type().Elem().Size()+mapEntryBytes)
		for entries := v.MapRange(); entries.Next(); {
			size += sizeOf(entries.Key(), depth+1) + sizeOf(entries.Value(), depth+1)
		}
	case reflect.Struct:
		for n := 0; n < v.NumField(); n++ {
			if field := v.Field(n); field.CanInterface() {
				size += sizeOf(field, depth+1)
			}
		}
	}
	return size
}

// Selected completes the list that a reconcile has just read.
func (r *recorder) Selected(selector interface{ String() string }, count int) {
	if !r.inReconcile() {
		return
	}
	text := selector.String()
	if text == "" {
		return
	}
	text = r.secrets.redact(text, maxKeyBytes)
	defer r.lock().unlock()
	s := r.scope()
	r.emit(traceEvent{op: opCacheSelect, cause: s.seq, actor: s.actor, val: r.text(text), a: int64(count)})
}

func (r *recorder) inReconcile() bool {
	if goroutineLabels() == nil {
		return false
	}
	defer r.lock().unlock()
	return r.peekScope().queue != nil
}
