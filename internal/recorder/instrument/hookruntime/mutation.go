package hookruntime

import (
	"reflect"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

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
