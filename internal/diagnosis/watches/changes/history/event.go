package history

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// The types of watch events that a Store takes.
const (
	TypeAdded    = "ADDED"
	TypeModified = "MODIFIED"
	TypeDeleted  = "DELETED"
	// TypeListed is an object from a list. It is a change only if the object was seen in another state.
	TypeListed = ""
	// TypeScanned is an object that a scan found to be in deletion. It has only metadata, so it is neither a
	// change nor a baseline.
	TypeScanned = "SCANNED"
)

// Event is one watch event.
type Event struct {
	Type   string
	At     time.Time // when it arrived; if it is zero, the time comes from the object
	Object Object
	// Previous is the object's JSON before the event, if the caller has it.
	Previous []byte
}

// Object is an API object without the parts that Informerscope never keeps: the last-applied
// annotation, and a Secret's data and annotations.
type Object struct {
	Type
	Ref Ref

	json, meta []byte
	partial    bool // only the metadata is known
}

const (
	lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
	maxName     = 253 // bytes of a name, a kind or a manager
)

// ParseObject reads an object's JSON. fallback is used if the JSON has no type of its own, as in a
// list or a PartialObjectMetadata.
func ParseObject(raw []byte, fallback Type) (Object, error) {
	compact := bytes.NewBuffer(make([]byte, 0, len(raw)))
	if err := json.Compact(compact, raw); err != nil {
		return Object{}, err
	}
	if compact.Len() < len(raw) { // a Store counts the length, so the spare capacity must be small
		return parseCompact(bytes.Clone(compact.Bytes()), fallback)
	}
	return parseCompact(compact.Bytes(), fallback)
}

// ParseDecoded is like ParseObject, but does not check the syntax of what a JSON decoder has already checked.
func ParseDecoded(valid json.RawMessage, fallback Type) (Object, error) {
	if !rawjson.IsCompact(valid) {
		return ParseObject(valid, fallback)
	}
	return parseCompact(bytes.Clone(valid), fallback)
}

func parseCompact(compact []byte, fallback Type) (Object, error) {
	o, content := Object{json: compact}, false
	for m := range rawjson.Members(o.json) {
		switch string(m.Name()) {
		case "kind":
			o.Kind = name(m.Value)
		case "apiVersion":
			o.APIVersion = name(m.Value)
		case "metadata":
			o.meta = m.Value
		default:
			content = true
		}
	}
	typed := o.Kind != "" && o.Kind != "PartialObjectMetadata"
	if !typed {
		o.Type = fallback
	}
	o.Ref = Ref{o.Group(), o.Kind, name(o.meta, "namespace"), name(o.meta, "name")}
	if o.Kind == "" || o.Ref.Name == "" {
		return Object{}, errors.New("the object has no kind or no name")
	}
	secret := o.Ref.IsSecret()
	o.partial = secret || !content
	annotations := rawjson.Lookup(o.meta, "annotations")
	switch {
	case secret:
		o.meta = rawjson.Rewrite(o.meta, map[string][]byte{"annotations": nil})
	case rawjson.Lookup(annotations, lastApplied) != nil:
		o.meta = rawjson.Rewrite(o.meta, map[string][]byte{"annotations": rawjson.Rewrite(annotations, map[string][]byte{lastApplied: nil})})
	case typed:
		return o, nil
	}
	rest := rawjson.Rewrite(o.json, map[string][]byte{"apiVersion": nil, "kind": nil, "data": keepUnless(secret, o.json, "data"), "stringData": keepUnless(secret, o.json, "stringData"), "metadata": o.meta})
	head, _ := json.Marshal(o.Type) // two strings always encode
	o.json = slices.Concat(head[:len(head)-1], []byte(","), rest[1:])
	o.meta = rawjson.Lookup(o.json, "metadata")
	return o, nil
}

func keepUnless(drop bool, object []byte, key string) []byte {
	if drop {
		return nil
	}
	return rawjson.Lookup(object, key)
}

// JSON returns the object as compact JSON. The result is read-only.
func (o Object) JSON() []byte { return o.json }

// Version returns the resourceVersion.
func (o Object) Version() string { return name(o.meta, "resourceVersion") }

// name returns a short string at path.
func name(value []byte, path ...string) string { return Clip(rawjson.Text(value, path...), maxName) }

// Owner returns the object's controller, or else its first owner, or the zero Ref. The result has the
// object's own namespace, even if the owner is cluster-scoped.
func (o Object) Owner() Ref {
	ref, _ := o.ownerWithUID()
	return ref
}

func (o Object) ownerWithUID() (Ref, string) {
	if rawjson.Lookup(o.meta, "ownerReferences") == nil {
		return Ref{}, ""
	}
	for _, owner := range conventions.Owners(o.json) {
		return refOf(owner.Ref), Clip(owner.UID, maxName)
	}
	return Ref{}, ""
}

func refOf(r conventions.Ref) Ref {
	return Ref{Clip(r.Group, maxName), Clip(r.Kind, maxName), Clip(r.Namespace, maxName), Clip(r.Name, maxName)}
}

// Metadata returns the object's metadata as compact JSON. The result is read-only.
func (o Object) Metadata() []byte { return o.meta }
