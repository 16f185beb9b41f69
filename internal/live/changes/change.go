package changes

import (
	"strings"
	"time"
)

// Type is the kind of an object with its API version.
type Type struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// Group returns the API group, which is "" for the core group.
func (t Type) Group() string { return t.APIVersion[:max(strings.IndexByte(t.APIVersion, '/'), 0)] }

// Ref names an object, in any version of its API.
type Ref struct {
	Group     string `json:"group,omitempty"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
}

// Key returns namespace/name, or the name of a cluster-scoped object.
func (r Ref) Key() string {
	if r.Namespace == "" {
		return r.Name
	}
	return r.Namespace + "/" + r.Name
}

// String returns the kind and the key, such as "Deployment shop/web".
func (r Ref) String() string { return r.Kind + " " + r.Key() }

// kind returns a Ref that stands for all objects of r's kind.
func (r Ref) kind() Ref { return Ref{Group: r.Group, Kind: r.Kind} }

func (r Ref) isSecret() bool { return r.kind() == Ref{Kind: "Secret"} }

// Op is what a change did to its object.
type Op string

// The operations.
const (
	Created Op = "created"
	Updated Op = "updated"
	Deleted Op = "deleted"
	// FirstSeen is an update of an object whose previous state is unknown.
	FirstSeen Op = "first-seen"
)

// Change is one write that a watch reported.
type Change struct {
	// At is the zero time if nothing before the change had a time. If Untimed is set, the change has no
	// time of its own, and At is that of an earlier change.
	At      time.Time `json:"at,omitzero"`
	Untimed bool      `json:"untimed,omitempty"`
	Op      Op        `json:"op"`
	// Writer is the field manager that probably made the change, or "" if it is unknown.
	Writer      string  `json:"writer,omitempty"`
	Subresource string  `json:"subresource,omitempty"`
	From        string  `json:"from,omitempty"` // the resourceVersion before the change
	To          string  `json:"to,omitempty"`
	Fields      []Field `json:"fields,omitempty"`
	MoreFields  int     `json:"moreFields,omitempty"` // how many Fields leaves out

	number       int     // counts the changes of a Tracker, from 1
	pattern      pattern // the most progress that any field made
	lead         string  // the path of a field with that pattern
	spec         bool    // the generation changed
	values       uint64  // a hash of the values that returned
	early        bool    // it took a Lease that had not expired
	followsOwner bool    // the owner's spec changed since the object's previous change
}

// Field is the change of one value. Old and New are shortened JSON, or "" if the field is absent.
type Field struct {
	Path string `json:"path"` // such as status.conditions[type=Ready].reason
	Old  string `json:"old,omitempty"`
	New  string `json:"new,omitempty"`
}

// HiddenPath stands for whatever changed in the part of an object that is not read, such as a
// Secret's data.
const HiddenPath = "(content)"

// managedPath is the field of a write that changed nothing but the time of its manager.
const managedPath = "metadata.managedFields"

// Sample is one step in the history of a field, or a creation or deletion.
type Sample struct {
	At      time.Time `json:"at,omitzero"`
	Untimed bool      `json:"untimed,omitempty"`
	Op      Op        `json:"op"`
	Writer  string    `json:"writer,omitempty"`
	Value   string    `json:"value,omitempty"` // like Field.New; the object's name if Op is not Updated
	Version string    `json:"resourceVersion,omitempty"`

	before, after uint64 // hashes of the whole values
	scales        bool   // the write used the scale subresource
	follows       bool   // the field is in the status, and the same write changed the spec
	opaque        bool   // the value is hidden, and an empty Value is no removal
	shrunk        bool   // an unknown client took elements out of a list, such as a finalizer
	guest         bool   // the removal took the last field of a manager
	unowned       bool   // no manager owns the number that the write set
}

func (s Sample) isRemoval() bool { return s.Value == "" || s.shrunk }

func (c *Change) sample(value string) Sample {
	return Sample{At: c.At, Untimed: c.Untimed, Op: c.Op, Writer: c.Writer, Value: value, Version: c.To, scales: c.Subresource == "scale"}
}

// SplitPath returns the parts of a Field's path, such as "status", "conditions" and "[type=Ready]".
func SplitPath(path string) (parts []string) {
	for path != "" {
		end := strings.IndexAny(path, ".[")
		if path[0] == '[' {
			end = strings.IndexByte(path, ']') + 1
		}
		if end <= 0 {
			end = len(path)
		}
		parts, path = append(parts, path[:end]), strings.TrimPrefix(path[end:], ".")
	}
	return parts
}

func isStatus(path string) bool { return path == "status" || strings.HasPrefix(path, "status.") }
