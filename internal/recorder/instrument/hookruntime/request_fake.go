package hookruntime

import (
	"bytes"
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// fakeCluster starts the cluster of a fake, which is a server of its own. No host name has a space.
const fakeCluster = "fake "

// fakeRequest is the part of a requestMirror that only the call of a fake has.
type fakeRequest struct {
	*hook.FakeCall
	before []byte // the outline of the stored object before a write, or nil
}

// namedObject is the part of metav1.Object that describes a write.
type namedObject interface {
	GetName() string
	GetGenerateName() string
	GetResourceVersion() string
}

func (r *recorder) FakeRequest(ctx context.Context, call *hook.FakeCall) hook.RequestHooks {
	defer func() { _ = recover() }() // a test can pass any object
	m := &requestMirror{r: r, fake: &fakeRequest{FakeCall: call}, request: hook.APIRequest{Method: call.Method, ContentType: call.PatchType}}
	m.describeFake()
	r.secrets.addNames(m.target.resource, m.target.namespace, m.target.name)
	if m.target.secrets {
		r.Watched(call.Object)
		if call.Body != nil {
			r.secrets.addBody(call.Body())
		}
	}
	defer r.Adopt(ctx)()
	r.checkFailure(m.send())
	if call.Stored == nil || m.target.name == "" {
		return m
	}
	m.fake.before = m.see(m.sent.key, call.Stored(m.target.name), false)
	if call.Body != nil && m.scope.queue != nil && m.sent.before != verbApply && !m.target.secrets {
		m.request.Body = call.Body() // the fake overwrites the object
	}
	return m
}

func (m *requestMirror) describeFake() {
	call, target, e := m.fake, &m.target, &m.sent
	*target = apiTarget{cluster: m.r.nameFake(call.Server), resource: shortKey(strings.TrimSuffix(call.Resource+"."+call.Group, ".")),
		namespace: shortKey(call.Namespace), name: call.Name, subresource: shortKey(call.Subresource),
		selector: m.r.secrets.redact(call.Selector, maxKeyBytes), secrets: call.Resource == "secrets"}
	if call.Method == "GET" {
		*e = describeRead(*target)
		return
	}
	*e = traceEvent{op: opWriteSend, before: writeVerbs[call.Method], after: bitIf(call.DryRun, writeDryRun)}
	prefix := ""
	if object, ok := call.Object.(namedObject); ok {
		e.a, prefix = rvNumber(object.GetResourceVersion()), object.GetGenerateName()
		if target.name == "" {
			target.name = object.GetName()
		}
	}
	switch e.key = objectKey(target.namespace, target.name); {
	case strings.HasPrefix(call.PatchType, "application/apply-patch"):
		e.before = verbApply
	case target.name == "" && e.before == verbDelete:
		e.before = verbDeleteCollection
	case target.name == "" && prefix != "":
		e.key, e.after = e.key+prefix, e.after|writeGenerateName
	}
}

func (r *recorder) nameFake(number *int64) string {
	defer r.lock().unlock()
	if *number == 0 {
		r.fakes++
		*number = r.fakes
	}
	return fakeCluster + strconv.FormatInt(*number, 10)
}

// addFakeSecrets covers the Secrets that a test's own reactor or tracker returns.
func (m *requestMirror) addFakeSecrets(result hook.FakeResult) {
	for _, object := range append(result.Items, result.Object) {
		m.r.Watched(object)
	}
}

// endFakeWrite compares the stored contents, because a fake's resourceVersion proves nothing.
func (m *requestMirror) endFakeWrite(response hook.APIResponse, errorText string) {
	r, name := m.r, m.target.name
	done := traceEvent{op: opWriteDone, key: m.sent.key, a: int64(response.Code)}
	generatesName := m.sent.before == verbCreate && name == ""
	if created, ok := response.Fake.Object.(namedObject); ok && generatesName && created.GetName() != "" {
		name = created.GetName()
		done.key = objectKey(m.target.namespace, name)
	}
	var diff *objectDiff
	switch {
	case response.Err != nil, m.fake.Stored == nil, m.fake.DryRun:
	case m.sent.before == verbDeleteCollection:
		for _, name := range m.seenNames() {
			m.see(objectKey(m.target.namespace, name), m.fake.Stored(name), true)
		}
	case name != "":
		stored := m.fake.Stored(name)
		if after := m.see(done.key, stored, true); after != nil && !response.Fake.Intercepted {
			done.after = bitIf(bytes.Equal(m.fake.before, after), writeUnchanged)
			diff = m.compareStored(stored, done.after != 0)
		}
	}
	defer r.lock().unlock()
	if diff != nil {
		m.emit(traceEvent{op: opWriteDiff, key: done.key, a: r.diffID(diff)})
	}
	done.b = r.text(errorText)
	m.emit(done)
}

// seenNames returns the known objects in the request's namespace.
func (m *requestMirror) seenNames() (names []string) {
	defer m.r.lock().unlock()
	for _, key := range sortedNames(m.r.seen[m.sent.part]) {
		if name, ok := strings.CutPrefix(key, m.sent.key); ok && !strings.Contains(name, "/") {
			names = append(names, name)
		}
	}
	return names
}

// compareStored is compareResponse for a fake.
func (m *requestMirror) compareStored(stored any, noOp bool) *objectDiff {
	if m.request.Body == nil || !m.isCompared(noOp, false) {
		return nil
	}
	body, _ := json.Marshal(stored) // an empty body is not compared
	return m.compareBodies(body)
}
