package apiserver

import (
	"slices"
	"strconv"
	"strings"
)

// Prefixes of field paths. The rest of a label or annotation path is the key, dots included.
const (
	LabelPrefix      = "metadata.labels."
	AnnotationPrefix = "metadata.annotations."
	StatusPrefix     = "status."
)

// Object is one version of an API object. Objects and their slices are shared, so never modify
// one that you did not just copy. The With methods return modified copies.
type Object struct {
	Kind         string
	Namespace    string
	Name         string
	GenerateName string // prefix of the name that Create picks if Name is empty

	// The server sets these four.
	UID        string
	RV         int64 // resourceVersion; 0 means unset
	Generation int64
	Deleting   bool // deletionTimestamp is set

	Finalizers []string
	Owners     []OwnerRef
	Fields     []Field // sorted by path; use With and Without
}

// Field is a value at a path such as "spec.replicas", "status.phase", "data.url" or
// "metadata.labels.app".
type Field struct{ Path, Value string }

// OwnerRef is an entry of metadata.ownerReferences.
type OwnerRef struct {
	Kind, Name, UID string
	Controller      bool
}

// Key returns "namespace/name", or the name if there is no namespace.
func (o *Object) Key() string {
	if o.Namespace == "" {
		return o.Name
	}
	return o.Namespace + "/" + o.Name
}

// SplitKey is the inverse of Key.
func SplitKey(key string) (namespace, name string) {
	if namespace, name, ok := strings.Cut(key, "/"); ok {
		return namespace, name
	}
	return "", key
}

// find returns the index at which path is, or would be inserted.
func (o *Object) find(path string) (int, bool) {
	for i, f := range o.Fields {
		if f.Path >= path {
			return i, f.Path == path
		}
	}
	return len(o.Fields), false
}

// Field returns the value at path and whether it is set.
func (o *Object) Field(path string) (string, bool) {
	if i, ok := o.find(path); ok {
		return o.Fields[i].Value, true
	}
	return "", false
}

// span returns the range of the fields whose paths start with prefix.
func (o *Object) span(prefix string) (from, to int) {
	from, _ = o.find(prefix)
	for to = from; to < len(o.Fields) && strings.HasPrefix(o.Fields[to].Path, prefix); to++ {
	}
	return from, to
}

// Under returns the fields whose paths start with prefix.
func (o *Object) Under(prefix string) []Field {
	from, to := o.span(prefix)
	return o.Fields[from:to:to]
}

// splice returns a copy of o in which fields replace o.Fields[from:to].
func (o *Object) splice(from, to int, fields ...Field) *Object {
	c := *o
	c.Fields = make([]Field, 0, len(o.Fields)-(to-from)+len(fields))
	c.Fields = append(append(append(c.Fields, o.Fields[:from]...), fields...), o.Fields[to:]...)
	return &c
}

// With returns a copy of o with value at path.
func (o *Object) With(path, value string) *Object {
	i, ok := o.find(path)
	if ok {
		return o.splice(i, i+1, Field{path, value})
	}
	return o.splice(i, i, Field{path, value})
}

// Without returns a copy of o with no value at path.
func (o *Object) Without(path string) *Object {
	i, ok := o.find(path)
	if ok {
		return o.splice(i, i+1)
	}
	return o.splice(i, i)
}

// withSection returns a copy of o whose fields under prefix are those of source.
func (o *Object) withSection(prefix string, source *Object) *Object {
	from, to := o.span(prefix)
	return o.splice(from, to, source.Under(prefix)...)
}

// HasFinalizer reports whether o lists the finalizer.
func (o *Object) HasFinalizer(name string) bool { return slices.Contains(o.Finalizers, name) }

// WithFinalizer returns a copy of o that lists the finalizer.
func (o *Object) WithFinalizer(name string) *Object {
	c := *o
	if !o.HasFinalizer(name) {
		c.Finalizers = append(slices.Clone(o.Finalizers), name)
	}
	return &c
}

// WithoutFinalizer returns a copy of o that does not list the finalizer.
func (o *Object) WithoutFinalizer(name string) *Object {
	c := *o
	c.Finalizers = nil
	for _, f := range o.Finalizers {
		if f != name {
			c.Finalizers = append(c.Finalizers, f)
		}
	}
	return &c
}

// WithOwner returns a copy of o that refers to owner. The reference replaces an existing one with
// the same kind and name.
func (o *Object) WithOwner(owner *Object, controller bool) *Object {
	ref := OwnerRef{owner.Kind, owner.Name, owner.UID, controller}
	c := *o
	c.Owners = append([]OwnerRef(nil), o.Owners...)
	for i, r := range c.Owners {
		if r.Kind == ref.Kind && r.Name == ref.Name {
			c.Owners[i] = ref
			return &c
		}
	}
	c.Owners = append(c.Owners, ref)
	return &c
}

// Controller returns the owner reference that has Controller set.
func (o *Object) Controller() (OwnerRef, bool) {
	for _, r := range o.Owners {
		if r.Controller {
			return r, true
		}
	}
	return OwnerRef{}, false
}

// Changed returns the sorted paths at which two versions differ. Besides field paths it reports
// metadata.deletionTimestamp, metadata.finalizers and metadata.ownerReferences.
func Changed(a, b *Object) []string {
	paths := changedFields(a, b)
	if a.Deleting != b.Deleting {
		paths = append(paths, "metadata.deletionTimestamp")
	}
	if !slices.Equal(a.Finalizers, b.Finalizers) {
		paths = append(paths, "metadata.finalizers")
	}
	if !slices.Equal(a.Owners, b.Owners) {
		paths = append(paths, "metadata.ownerReferences")
	}
	slices.Sort(paths)
	return paths
}

func changedFields(a, b *Object) (paths []string) {
	for _, f := range a.Fields {
		if v, ok := b.Field(f.Path); !ok || v != f.Value {
			paths = append(paths, f.Path)
		}
	}
	for _, f := range b.Fields {
		if _, ok := a.find(f.Path); !ok {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// AppendFingerprint appends an unambiguous encoding of everything in o except RV. Interleavings
// number the same versions differently, so the caller adds what matters about RV, such as its rank
// among the versions in use. o may be nil.
func (o *Object) AppendFingerprint(b []byte) []byte {
	if o == nil {
		return append(b, '-')
	}
	b = appendStrings(b, o.Kind, o.Namespace, o.Name, o.GenerateName, o.UID)
	b = strconv.AppendBool(strconv.AppendInt(b, o.Generation, 10), o.Deleting)
	b = appendStrings(b, o.Finalizers...)
	for _, r := range o.Owners {
		b = strconv.AppendBool(appendStrings(append(b, 'o'), r.Kind, r.Name, r.UID), r.Controller)
	}
	for _, f := range o.Fields {
		b = appendStrings(append(b, '='), f.Path, f.Value)
	}
	return append(b, ';')
}

func appendStrings(b []byte, texts ...string) []byte {
	for _, s := range texts {
		b = append(append(strconv.AppendInt(b, int64(len(s)), 10), ':'), s...)
	}
	return b
}
