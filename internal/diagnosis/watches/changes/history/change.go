package history

import (
	"cmp"
	"slices"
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

// GroupKind returns a Ref that stands for all objects of r's kind.
func (r Ref) GroupKind() Ref { return Ref{Group: r.Group, Kind: r.Kind} }

// Is reports whether the object has a kind of an API group.
func (r Ref) Is(group, kind string) bool { return r.Kind == kind && r.Group == group }

// IsSecret reports whether the object is a Secret.
func (r Ref) IsSecret() bool { return r.Is("", "Secret") }

// IsPod reports whether the object is a Pod.
func (r Ref) IsPod() bool { return r.Is("", "Pod") }

// IsClaim reports whether the object is a PersistentVolumeClaim.
func (r Ref) IsClaim() bool { return r.Is("", "PersistentVolumeClaim") }

// IsJob reports whether the object is a Job.
func (r Ref) IsJob() bool { return r.Is("batch", "Job") }

// IsLease reports whether the object is a Lease.
func (r Ref) IsLease() bool { return r.Is("coordination.k8s.io", "Lease") }

// IsEndpoints reports whether the object lists the Pods of a Service.
func (r Ref) IsEndpoints() bool {
	return r.Is("", "Endpoints") || r.Is("discovery.k8s.io", "EndpointSlice")
}

// IsGroup reports whether the Ref stands for several objects. Its name is then a prefix and "*".
func (r Ref) IsGroup() bool { return strings.HasSuffix(r.Name, "*") }

// Compare orders objects by namespace, name and kind.
func (r Ref) Compare(other Ref) int {
	return cmp.Or(cmp.Compare(r.Namespace, other.Namespace), cmp.Compare(r.Name, other.Name), cmp.Compare(r.Kind, other.Kind), cmp.Compare(r.Group, other.Group))
}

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

	Traits `json:"-"`
}

// Traits is what the analysis knows about a Change beyond its JSON.
type Traits struct {
	Number  int     // counts the changes of a Store, from 1
	Pattern Pattern // the most progress that any field made
	Lead    string  // the path of a field with that pattern
	Values  uint64  // a hash of the values that returned
	Life    *Life   // of the object that was created, deleted or evicted

	Spec         bool // the generation changed, and not only for the status
	FollowsOwner bool // the owner's spec changed since the object's previous change
	Certificate  bool // it wrote a certificate
	Early        bool // it took a Lease that had not expired
	Release      bool // the rollout has a new image, or uses another ConfigMap or Secret
	OnlyNumbers  bool // the rollout's only progress is in the numbers of one value
}

// Field is the change of one value. Old and New are shortened JSON without credentials, or "" if the field is
// absent.
type Field struct {
	Path string `json:"path"` // such as status.conditions[type=Ready].reason
	Old  string `json:"old,omitempty"`
	New  string `json:"new,omitempty"`
	// HiddenChanged says that a hidden credential changed. Old and New then end in a letter, such as "(A)", which
	// is the same when the field returns to a recent value.
	HiddenChanged bool `json:"hiddenChanged,omitempty"`
}

// HiddenPath stands for whatever changed in the part of an object that is not read, such as a
// Secret's data.
const HiddenPath = "(content)"

// ManagedPath is the field of a write that changed nothing but the time of its manager.
const ManagedPath = "metadata.managedFields"

// Sample is one step in the history of a field, or a creation or deletion.
type Sample struct {
	At      time.Time `json:"at,omitzero"`
	Untimed bool      `json:"untimed,omitempty"`
	Op      Op        `json:"op"`
	Writer  string    `json:"writer,omitempty"`
	Value   string    `json:"value,omitempty"` // like Field.New; the object's name if Op is not Updated
	Version string    `json:"resourceVersion,omitempty"`
	// HiddenChanged is that of the Field.
	HiddenChanged bool `json:"hiddenChanged,omitempty"`

	SampleTraits `json:"-"`
}

// SampleTraits is what the analysis knows about a Sample beyond its JSON.
type SampleTraits struct {
	Before, After uint64 // hashes of the whole values
	Scales        bool   // the write used the scale subresource
	Follows       bool   // the field is in the status, and the same write changed the spec
	Opaque        bool   // the value is hidden, and an empty Value is no removal
	Guest         bool   // the removal took the last field of a manager; see isGuest
	Shrunk        bool   // the write took entries out of a list without keys, such as the finalizers
	Applied       bool   // the write was a server-side apply
	Unmanaged     bool   // the object has no managedFields
	Unowned       bool   // no manager owns the number that the write set
	number        int    // of its Change

	hiddenBefore, hiddenAfter uint32 // number the values from 1, if a hidden credential changed
}

// IsRemoval reports whether the change removed the field, or an unknown client removed entries of it.
func (s Sample) IsRemoval() bool { return s.Value == "" || s.Shrunk && s.Writer == "" }

// Sample returns the change as one step in the history of a value.
func (c *Change) Sample(value string) Sample {
	s := Sample{At: c.At, Untimed: c.Untimed, Op: c.Op, Writer: c.Writer, Value: value, Version: c.To}
	s.number = c.Number
	s.Scales = c.Subresource == "scale"
	return s
}

// Touches reports whether the change lists a field.
func (c *Change) Touches(path string) bool {
	return slices.ContainsFunc(c.Fields, func(f Field) bool { return f.Path == path })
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

// IsStatus reports whether a path is in the status.
func IsStatus(path string) bool { return path == "status" || strings.HasPrefix(path, "status.") }
