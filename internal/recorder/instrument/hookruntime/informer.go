package hookruntime

import (
	"errors"
	"reflect"
	"strings"
	"syscall"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// informerMirror records a reflector, its FIFO and its store.
type informerMirror struct {
	r                      *recorder
	component              traceComponent
	reflector, fifo, store tracePart
	listeners              []*listenerMirror

	state, rv string // of the reflector
	watching  bool
	received  int64 // the watch event or list that the next deltas come from

	// versions describes the objects in the FIFO and the store, by pointer.
	versions map[any]*objectVersion
	heldType reflect.Type // of the latest of them
	fifoMirror
	storeMirror
	inspection
}

func (r *recorder) NewInformer(example any) hook.InformerHooks {
	i := &informerMirror{r: r, versions: map[any]*objectVersion{}}
	i.byKey, i.items, i.postings = map[string]*fifoItem{}, map[string]*objectVersion{}, map[indexEntry]bool{}
	c := &i.component
	c.Kind = "informer"
	c.ObjectKind, c.MetadataOnly = kindOf(example)
	c.Name = strings.ToLower(c.ObjectKind)
	i.reflector = tracePart{component: c, kind: "reflector", suffix: "-reflector"}
	i.fifo = tracePart{component: c, suffix: "-fifo"}
	i.store = tracePart{component: c, kind: "store", suffix: "-store"}
	defer r.lock().unlock()
	c.created = r.caller()
	return i
}

// Run gives the informer a scope of its own, so that it is not part of a reconcile that started it.
func (i *informerMirror) Run(fifo any) func() {
	r := i.r
	i.start(fifoKind(fifo))
	leave := r.within(&workScope{informer: i})
	return func() {
		leave()
		defer r.lock().unlock()
		i.setState("Stopped")
		delete(r.informers, i)
		for _, holders := range r.holders {
			delete(holders, i)
		}
		for _, v := range i.items {
			r.outlines.take(v)
		}
	}
}

func (i *informerMirror) start(kind string) {
	defer i.r.lock().unlock()
	i.fifo.kind, i.r.informers[i] = kind, true
	for _, l := range i.listeners {
		l.announce()
	}
}

// learnResource takes the informer's description from its first request.
func (i *informerMirror) learnResource(target apiTarget) {
	c := &i.component
	c.Name, _, _ = strings.Cut(target.resource, ".")
	c.Resource, c.Cluster, c.Namespace, c.Selector = target.resource, target.cluster, target.namespace, target.selector
	c.epoch, i.reflector.epoch = 0, 0
	for _, l := range i.listeners {
		l.defineEdge()
	}
}

func (i *informerMirror) setState(state string) {
	if i.state != state {
		i.state = state
		i.r.emit(traceEvent{op: opReflState, part: &i.reflector, val: i.r.text(state)})
	}
}

func (i *informerMirror) List(rv string) {
	defer i.r.lock().unlock()
	i.setState("Listing")
	i.r.emit(traceEvent{op: opReflList, part: &i.reflector, val: i.r.text(rv)})
}

func (i *informerMirror) Listed(count int, rv string) {
	defer i.r.lock().unlock()
	i.received = i.r.emit(traceEvent{op: opReflListed, part: &i.reflector, a: int64(count), val: i.r.text(rv)})
}

func errorCode(err hook.APIError) int64 {
	switch {
	case err.Err == nil || err.Code != 0:
		return int64(err.Code)
	case errors.Is(err.Err, syscall.ECONNREFUSED):
		return codeRefused
	}
	return codeOther
}

// outcome records the response to a LIST or WATCH, or the end of a watch.
func (i *informerMirror) outcome(op int64, err hook.APIError) {
	code, text := errorCode(err), i.r.errorText(err.Err)
	defer i.r.lock().unlock()
	e := traceEvent{op: op, part: &i.reflector, val: i.r.text(text), b: code}
	if op == opReflClosed {
		e.b, e.before, e.after = 0, code>>8&0xff, code&0xff
	}
	i.r.emit(e)
	if i.watching = op == opReflWatchUp && code == 0; code != 0 {
		i.r.emit(traceEvent{op: opReflError, part: &i.reflector, val: e.val, a: code})
		i.setState("BackingOff")
	}
}

func (i *informerMirror) ListFailed(err hook.APIError)  { i.outcome(opReflListed, err) }
func (i *informerMirror) Watching(err hook.APIError)    { i.outcome(opReflWatchUp, err) }
func (i *informerMirror) WatchClosed(err hook.APIError) { i.outcome(opReflClosed, err) }

func (i *informerMirror) Watch(rv string, streamingList bool) {
	defer i.r.lock().unlock()
	if streamingList {
		i.setState("WatchListing")
	} else {
		i.setState("Watching")
	}
	i.r.emit(traceEvent{op: opReflWatch, part: &i.reflector, val: i.r.text(rv), b: bitIf(streamingList, 1)})
}

func (i *informerMirror) WatchEvent(eventType, namespace, name, rv string) {
	defer i.r.lock().unlock()
	i.received = i.r.emit(traceEvent{op: opReflEvent, part: &i.reflector, key: objectKey(namespace, name), a: rvNumber(rv), b: watchTypes[eventType]})
}

func (i *informerMirror) Progress(rv string) {
	defer i.r.lock().unlock()
	i.rv = rv
	i.r.emit(traceEvent{op: opReflRV, part: &i.reflector, val: i.r.uncachedText(rv)})
	if i.state == "WatchListing" {
		i.setState("Watching")
	}
	i.catchUp()
}

// catchUp advances the store's resourceVersion to the reflector's, once no delta is between them.
func (i *informerMirror) catchUp() {
	if n := rvNumber(i.rv); len(i.pending)+len(i.popped) == 0 && n > i.storeRV {
		i.storeRV = n
	}
}

// versionOf returns what is known about an object that the controller may be mutating.
func (i *informerMirror) versionOf(object any) *objectVersion {
	if isPointer(object) {
		if v := i.versions[object]; v != nil {
			return v
		}
	} else if key, ok := tombstoneKey(object); ok {
		for _, v := range [...]*objectVersion{i.deleted[key], i.items[key]} {
			if v != nil {
				return v
			}
		}
		return &objectVersion{key: key}
	}
	return &objectVersion{}
}

func isPointer(object any) bool { return reflect.ValueOf(object).Kind() == reflect.Pointer }

func tombstoneKey(object any) (string, bool) {
	if v := reflect.ValueOf(object); v.Kind() == reflect.Struct && v.Type().Name() == "DeletedFinalStateUnknown" {
		return v.FieldByName("Key").String(), true
	}
	return "", false
}

// hold keeps a version in informerMirror.versions while a delta or the store refers to it.
func (i *informerMirror) hold(v *objectVersion) {
	if v.holders++; v.object == nil {
		return
	}
	i.versions[v.object] = v
	if t, r := reflect.TypeOf(v.object), i.r; t != i.heldType && r.informers[i] {
		if i.heldType = t; r.holders[t] == nil {
			r.holders[t] = map[*informerMirror]bool{}
		}
		r.holders[t][i] = true
	}
}

func (i *informerMirror) drop(v *objectVersion) {
	if v.holders--; v.holders == 0 && i.versions[v.object] == v {
		delete(i.versions, v.object)
	}
}

func (i *informerMirror) restate() {
	r := i.r
	if r.snapshot(&i.reflector, 0) {
		r.emit(traceEvent{op: opReflState, part: &i.reflector, val: r.text(i.state)})
		r.emit(traceEvent{op: opReflRV, part: &i.reflector, val: r.text(i.rv)})
		if i.watching {
			r.emit(traceEvent{op: opReflWatchUp, part: &i.reflector})
		}
	}
	i.restateFIFO()
	i.restateStore()
	for _, l := range i.listeners {
		l.restate()
	}
}
