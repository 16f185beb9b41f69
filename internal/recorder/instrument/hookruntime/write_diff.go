package hookruntime

import (
	"encoding/json"
	"reflect"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

const (
	// Comparing a write with its response decodes both. Of each writeClass, the first alwaysCompared writes
	// are compared, and then one in compareEvery.
	alwaysCompared   = 8
	compareEvery     = 128
	maxWriteClasses  = 1 << 12
	maxComparedBytes = 256 << 10
)

type writeClass struct {
	site         *callSite
	server       *tracePart
	noOp, warned bool
}

// compareResponse returns how the stored object differs from what a write sent, or nil.
func (m *requestMirror) compareResponse(response hook.APIResponse, stored *objectVersion) *objectDiff {
	if stored.rv == "" || len(response.Body) > maxComparedBytes || !m.isCompared(rvNumber(stored.rv) == m.sent.a, len(response.Warnings) > 0) {
		return nil
	}
	return m.compareBodies(response.Body)
}

func (m *requestMirror) isCompared(noOp, warned bool) bool {
	switch verb := m.sent.before; {
	case m.target.secrets, verb == verbDelete, verb == verbCreate && !warned:
		return false
	case m.target.subresource != "" && m.target.subresource != "status":
		return false
	}
	return m.r.sample(writeClass{m.site, m.sent.part, noOp, warned})
}

func (m *requestMirror) compareBodies(stored []byte) *objectDiff {
	verb, sent, returned := m.sent.before, m.fieldsOf(m.request.Body), m.fieldsOf(stored)
	if sent == nil || returned == nil { // such as a JSON patch
		return nil
	}
	for _, fields := range [...]map[string]any{sent, returned} {
		for _, name := range [...]string{"uid", "name", "namespace", "creationTimestamp"} {
			delete(mapIn(fields, "metadata"), name)
		}
	}
	if verb != verbUpdate {
		mergesLists := verb != verbCreate && !strings.HasPrefix(m.request.ContentType, "application/merge-patch")
		keepSentFields(sent, returned, mergesLists)
	}
	dropZeros(sent)
	dropZeros(returned)
	// The server keeps the part of the object that this subresource does not write.
	for name := range returned {
		if (name == "status") != (m.target.subresource == "status") {
			keepSentField(sent, returned, name, false)
		}
	}
	return m.r.difference(sent, returned, m.r.process.Values)
}

func (r *recorder) sample(class writeClass) bool {
	defer r.lock().unlock()
	if r.compared == nil || len(r.compared) == maxWriteClasses {
		r.compared = map[writeClass]int{}
	}
	r.compared[class]++
	n := r.compared[class]
	return n <= alwaysCompared || n%compareEvery == 0
}

// difference returns nil if two private objects are equal or cannot be compared.
func (r *recorder) difference(before, after any, values bool) *objectDiff {
	defer func() { _ = recover() }() // the object is too large
	outline, _ := r.compare(before, nil, false, values)
	if _, diff := r.compare(after, outline, true, values); len(diff.Changes) > 0 {
		return diff
	}
	return nil
}

// fieldsOf returns the JSON form of a body, or nil.
func (m *requestMirror) fieldsOf(data []byte) (fields map[string]any) {
	defer func() { _ = recover() }() // in a method of the object's type
	if body, _ := openBody(data); body.proto {
		data, _ = json.Marshal(decodeLike(m.request.Object, data))
	}
	if json.Unmarshal(data, &fields) != nil {
		return nil
	}
	return fields
}

// decodeLike decodes a body into a new object of the example's type, or returns nil. It does not read the example.
func decodeLike(example any, data []byte) any {
	if !isPointer(example) {
		return nil
	}
	object := reflect.New(reflect.TypeOf(example).Elem()).Interface()
	body, _ := openBody(data)
	if message, ok := object.(interface{ Unmarshal([]byte) error }); ok && body.proto && message.Unmarshal(body.data) == nil {
		return object
	}
	if !body.proto && json.Unmarshal(data, object) == nil {
		return object
	}
	return nil
}

// keepSentFields removes from returned what the request does not mention. If the server merges lists,
// their items cannot be matched, so it also removes them from both.
func keepSentFields(sent, returned map[string]any, mergesLists bool) {
	for name, value := range sent {
		if _, list := value.([]any); strings.HasPrefix(name, "$") || list && mergesLists {
			delete(sent, name)
		}
	}
	for name := range returned {
		keepSentField(sent, returned, name, mergesLists)
	}
}

func keepSentField(sent, returned map[string]any, name string, mergesLists bool) {
	if sent[name] == nil {
		delete(returned, name)
	} else if inner := mapIn(sent, name); inner != nil {
		keepSentFields(inner, mapIn(returned, name), mergesLists)
	}
}

// dropZeros removes empty values, which Go types send without meaning them. It reports whether value is empty.
func dropZeros(value any) bool {
	switch value := value.(type) {
	case map[string]any:
		for name, member := range value {
			if dropZeros(member) {
				delete(value, name)
			}
		}
		return len(value) == 0
	case []any:
		for _, item := range value {
			dropZeros(item)
		}
		return len(value) == 0
	}
	return value == nil || reflect.ValueOf(value).IsZero()
}
