package hookruntime

import (
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// maxSeenObjects limits the objects whose last version is remembered. Beyond it, the recorder starts afresh.
const maxSeenObjects = 1 << 15

// seenState holds the last version of each object that a test's requests showed. It gives the state and the
// changed fields of the objects that no informer caches.
type seenState struct {
	seen           map[*tracePart]map[string]*objectVersion // by server and key
	seenCount      int
	hasDirectCalls bool
	fakes          int64
}

// decodedObject is an object in a response.
type decodedObject map[string]any

func (o decodedObject) UnstructuredContent() map[string]any { return o }
func (o decodedObject) GetNamespace() string                { return textIn(mapIn(o, "metadata"), "namespace") }
func (o decodedObject) GetName() string                     { return textIn(mapIn(o, "metadata"), "name") }
func (o decodedObject) GetResourceVersion() string {
	return textIn(mapIn(o, "metadata"), "resourceVersion")
}

func (o decodedObject) GetGeneration() int64 {
	generation, _ := mapIn(o, "metadata")["generation"].(int64)
	return generation
}

// standsInForInformer reports whether the responses about a resource are compared. The caller holds the lock.
func (r *recorder) standsInForInformer(server *tracePart, target *apiTarget) bool {
	// A manager's tests do without this, but what was seen before the manager started must stay current.
	hasOnlyManagers := len(r.informers) > 0 && !r.hasDirectCalls && len(r.seen[server]) == 0
	isSetUp := strings.HasPrefix(target.resource, "customresourcedefinitions.") // envtest installs them, and they are large
	isOtherSubresource := target.subresource != "" && target.subresource != "status"
	if len(r.tests) == 0 || hasOnlyManagers || isSetUp || isOtherSubresource {
		return false
	}
	for i := range r.informers {
		if i.component.Resource == target.resource && i.component.Cluster == target.cluster {
			return false
		}
	}
	return true
}

// seeResponse records what a response of a real API server shows about one object.
func (m *requestMirror) seeResponse(response hook.APIResponse) {
	defer func() { _ = recover() }() // in the program's decoder
	writes := m.sent.op == opWriteSend
	isCollection := m.target.name == "" && m.sent.before != verbCreate
	isDryRun := writes && m.sent.after&writeDryRun != 0
	if isCollection || isDryRun || response.Decode == nil {
		return
	}
	if response.Err != nil {
		if response.Code == 404 && !writes && m.target.subresource == "" {
			m.see(m.sent.key, nil, false)
		}
		return
	}
	v, flags := describeResponse(m.target, m.sent.key, response.Body)
	_, kind := openBody(response.Body)
	finalized := flags&writeFinalized != 0 && m.target.resource != "namespaces"
	last, _ := m.lastSeen(v.key)
	deletedAtOnce := m.sent.before == verbDelete && !v.deleting
	switch number := rvNumber(v.rv); {
	case writes && (finalized || deletedAtOnce):
		m.see(v.key, nil, true)
	case number == 0, last != nil && number <= last.number:
	case kind != "PartialObjectMetadata" && kind != "Table":
		if fields := response.Decode(); fields != nil {
			fields["kind"] = kind
			m.see(v.key, decodedObject(fields), writes && number != m.sent.a)
		}
	}
}

func (m *requestMirror) lastSeen(key string) (v *objectVersion, outline []byte) {
	defer m.r.lock().unlock()
	if v = m.r.seen[m.sent.part][key]; v != nil {
		outline = v.outline
	}
	return v, outline
}

// see records a private copy of an object if its content has changed, or its removal if it is nil. Written says
// that the request made the change. The result is the object's outline, or nil.
func (m *requestMirror) see(key string, object any, written bool) []byte {
	r, e := m.r, traceEvent{op: opObjectSeen, key: key, after: bitIf(written, seenWritten)}
	last, before := m.lastSeen(key)
	if object == nil {
		if last != nil {
			defer r.lock().unlock()
			r.outlines.take(last)
			delete(r.seen[m.sent.part], key)
			e.after |= seenRemoved
			m.emit(e)
		}
		return nil
	}
	v := r.describeObject(object)
	v.key, v.object = key, nil
	outline, diff := r.compare(object, before, last != nil, r.process.Values && !m.target.secrets)
	mayDiffer := diff != nil && diff.Incomplete != "" && (written || v.rv != last.rv)
	kind, _ := kindOf(object)

	defer r.lock().unlock()
	r.remember(m.sent.part, v, outline)
	if diff == nil || len(diff.Changes) > 0 || mayDiffer {
		m.learnKind(kind)
		if e.val = r.objectID(v); diff != nil {
			e.a = r.diffID(diff)
		}
		m.emit(e)
	}
	return outline
}

// learnKind completes the description of the request's resource. The caller holds the lock.
func (m *requestMirror) learnKind(kind string) {
	if c := m.sent.part.component; c.ObjectKind == "" && kind != "" {
		c.ObjectKind, c.epoch = shortKey(kind), 0
	}
}

func (r *recorder) remember(server *tracePart, v *objectVersion, outline []byte) {
	if last := r.seen[server][v.key]; last != nil {
		r.outlines.take(last)
	} else {
		r.seenCount++
	}
	if r.seen == nil || r.seenCount > maxSeenObjects {
		r.seen, r.seenCount = map[*tracePart]map[string]*objectVersion{}, 1
	}
	if r.seen[server] == nil {
		r.seen[server] = map[string]*objectVersion{}
	}
	r.seen[server][v.key] = v
	r.outlines.keep(v, outline)
}
