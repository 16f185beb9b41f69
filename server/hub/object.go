package hub

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
)

// lastApplied is where kubectl apply keeps the object as it was given, secrets and all.
const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// Object is one object as clients get it. It never changes.
type Object struct {
	metav1.ObjectMeta // of it namespace, name, resourceVersion and labels alone

	key     string // where it stands in a list: as API servers sort, "namespace/name" or "name"
	body    []byte // compact JSON without kind and apiVersion
	summary []byte // the object in gate.ViewSummary
}

// GetObjectKind implements runtime.Object: the feed knows what its objects are.
func (o *Object) GetObjectKind() schema.ObjectKind { return schema.EmptyObjectKind }

// DeepCopyObject implements runtime.Object. An Object never changes, so that it is its own copy.
func (o *Object) DeepCopyObject() runtime.Object { return o }

// ParseObject takes an object's JSON. It removes managedFields, the last applied configuration and, if the
// object's kind is Secret, all annotations. It fails if the object has no metadata, or if its resourceVersion
// is not a number. The summary has the object's health only if the JSON names its kind.
func ParseObject(raw []byte) (*Object, error) {
	o, _, err := parseObject(raw, gate.Resource{})
	return o, err
}

// parseObject also returns the managedFields. of is the resource of an object that does not name its kind.
func parseObject(raw []byte, of gate.Resource) (*Object, []byte, error) {
	var compact bytes.Buffer
	if err := json.Compact(&compact, raw); err != nil {
		return nil, nil, err
	}
	whole := compact.Bytes()
	meta := rawjson.Lookup(whole, "metadata")
	if !rawjson.StartsWith(meta, '{') {
		return nil, nil, errors.New("metadata is missing or is not an object")
	}
	annotations := rawjson.Lookup(meta, "annotations")
	if annotations != nil && !rawjson.StartsWith(annotations, '{') {
		return nil, nil, errors.New("annotations is not an object")
	}
	group, kind := of.Group, of.Kind
	isSecret := of.String() == "secrets"
	if named := rawjson.Text(whole, "kind"); named != "" {
		apiVersion := rawjson.Text(whole, "apiVersion")
		group, kind = schema.FromAPIVersionAndKind(apiVersion, named).Group, named
		isSecret = isSecret || kind == "Secret" && apiVersion == "v1"
	}
	annotations = rawjson.Rewrite(annotations, map[string][]byte{lastApplied: nil})
	if isSecret || string(annotations) == "{}" { // tools such as kapp copy a Secret's data into an annotation
		annotations = nil
	}
	managed := rawjson.Lookup(meta, "managedFields")
	meta = rawjson.Rewrite(meta, map[string][]byte{"managedFields": nil, "annotations": annotations})
	o := &Object{}
	for _, field := range []struct {
		name string
		into any
	}{
		{"namespace", &o.Namespace}, {"name", &o.Name}, {"resourceVersion", &o.ResourceVersion}, {"labels", &o.Labels},
	} {
		if raw := rawjson.Lookup(meta, field.name); raw != nil {
			if err := json.Unmarshal(raw, field.into); err != nil {
				return nil, nil, fmt.Errorf("%s: %w", field.name, err)
			}
		}
	}
	if _, err := strconv.ParseUint(o.ResourceVersion, 10, 64); err != nil {
		return nil, nil, fmt.Errorf("resourceVersion: %w", err)
	}
	if o.key = o.Name; o.Namespace != "" {
		o.key = o.Namespace + "/" + o.Name
		o.Namespace, o.Name = o.key[:len(o.Namespace)], o.key[len(o.Namespace)+1:]
	}
	o.body = rawjson.Rewrite(whole, map[string][]byte{"kind": nil, "apiVersion": nil, "metadata": meta})
	o.summary = summarize(group, kind, whole) // the managedFields date its state
	return o, managed, nil
}

// JSON is the object without its kind.
func (o *Object) JSON() string { return string(o.body) }

// version is the resourceVersion as a number.
func (o *Object) version() uint64 { return number(o.ResourceVersion) }

// number reads a resourceVersion; "" is 0. What is no number does not get here.
func number(rv string) uint64 { n, _ := strconv.ParseUint(rv, 10, 64); return n }

// typed appends o's JSON with its kind to b, as objects stand by themselves and in events.
func (o *Object) typed(b []byte, f Form) []byte {
	b = append(b, `{"kind":"`...)
	b = append(b, f.Kind...)
	b = append(b, `","apiVersion":"`...)
	b = append(b, f.APIVersion...)
	b = append(b, `",`...)
	return append(b, o.body[1:]...)
}

// listed appends o's JSON as it stands in a list.
func (o *Object) listed(b []byte, f Form) []byte {
	if f.Named {
		return o.typed(b, f)
	}
	return append(b, o.body...)
}

// At is o with another resourceVersion: as an object is told that leaves a selection.
func (o *Object) At(rv string) *Object {
	if rv == o.ResourceVersion {
		return o
	}
	meta := rawjson.Rewrite(rawjson.Lookup(o.body, "metadata"), map[string][]byte{"resourceVersion": encode(rv)})
	moved := *o
	moved.ResourceVersion, moved.body = rv, rawjson.Rewrite(o.body, map[string][]byte{"metadata": meta})
	moved.summary = withIdentity(o.summary, meta)
	return &moved
}

// field is the value of a field such as spec.nodeName, as a selector sees it; "" when it is not there.
func (o *Object) field(path string) string {
	switch path {
	case "metadata.name":
		return o.Name
	case "metadata.namespace":
		return o.Namespace
	}
	return string(rawjson.Unquote(rawjson.Lookup(o.body, strings.Split(path, ".")...)))
}

// encode is compact JSON that leaves < > & as they are, as API servers do.
func encode(v any) []byte {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		panic("hub: what was just decoded encodes: " + err.Error())
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
}
