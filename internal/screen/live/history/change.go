// Package history keeps the latest watch events of the Live view, and says what they mean for the cluster.
package history

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Change is an ADDED, MODIFIED or DELETED event of the watch.
type Change struct {
	Number int           // counts from 1
	At     time.Duration // since the informer started
	Type   int64         // trace.WatchAdded and so on
	Key    string
	Object trace.ID

	Informer   *Informer
	Facts, Was *running.Facts // of this version, and of the one that it has replaced in the store, or nil
	Top        string         // the key that the handler has enqueued; empty if it has found none

	OwnerKind, OwnerName string // of the object's first owner; empty if it has none

	// The trace events in which the change reached the FIFO, the listener, the handler and the queue; 0 until it has.
	// Added is an event of the first informer's recorder.
	Pushed, Notified, Handled, Added uint64
	// Merged is true if the key was already dirty when the handler added it.
	Merged bool
	// Group is shared by all changes that one reconcile covers. It is nil until the handler has added the key.
	Group *Group

	isForeign bool // see Informer.isForeign

	paths  []string // of the fields that changed
	values []byte   // a JSON object with the new value of some paths
}

// Group is the changes that one reconcile covers.
type Group struct {
	First int // the Number of the first change
	Size  int
}

// Namespace returns the object's namespace, or "".
func (c *Change) Namespace() string { return c.Key[:max(strings.IndexByte(c.Key, '/'), 0)] }

// Field is a field that has changed.
type Field struct {
	Path  string // such as "spec.replicas", or "status.conditions[Ready]" for the status of a condition
	Value string // empty if the server did not send it
}

// The paths that have a wording of their own.
const (
	NodePath      = "spec.nodeName"
	PhasePath     = "status.phase"
	DeletingPath  = "metadata.deletionTimestamp"
	conditionPath = "status.conditions["
)

// Condition returns the type of the condition that the field is, or "".
func (f Field) Condition() string {
	rest, isCondition := strings.CutPrefix(f.Path, conditionPath)
	name, isWhole := strings.CutSuffix(rest, "]")
	if !isCondition || !isWhole {
		return ""
	}
	return name
}

// Short returns the field in a few words, such as "nodeName: node-b" or "Ready: True".
func (f Field) Short() string {
	name := cmp.Or(f.Condition(), f.Path)
	if f.Path == NodePath || f.Path == PhasePath {
		_, name, _ = strings.Cut(f.Path, ".")
	}
	if strings.HasSuffix(f.Path, "ontainers[].image") && strings.HasPrefix(f.Path, "spec.") {
		name = "image"
	}
	if f.Value == "" {
		return name
	}
	return name + ": " + f.Value
}

// rank orders fields by how much they usually tell. The lowest comes first.
func (f Field) rank() int {
	isBookkeeping := strings.HasSuffix(f.Path, "Time") || strings.HasSuffix(f.Path, "eneration") || strings.HasSuffix(f.Path, "GracePeriodSeconds")
	switch {
	case f.Path == DeletingPath:
		return 0
	case strings.HasPrefix(f.Path, "spec") && !isBookkeeping, strings.HasPrefix(f.Path, "metadata.labels"):
		return 1
	case f.Condition() == "Ready" && f.Value == "True":
		return 2
	case f.Path == PhasePath:
		return 3
	case f.Condition() == "Ready":
		return 4
	case isBookkeeping:
		return 7
	case f.Value != "":
		return 5
	}
	return 6
}

// Fields returns the fields that a MODIFIED event changed, the most telling first.
func (c *Change) Fields() (fields []Field) {
	for m := range rawjson.Members(c.values) {
		fields = append(fields, Field{string(m.Name()), string(rawjson.Unquote(m.Value))})
	}
	for _, path := range c.paths {
		covers := func(f Field) bool { return f.Path == path || strings.HasPrefix(f.Path, path+"[") }
		if !slices.ContainsFunc(fields, covers) {
			fields = append(fields, Field{Path: path})
		}
	}
	sort.SliceStable(fields, func(i, j int) bool { return fields[i].rank() < fields[j].rank() })
	return fields
}

// HasNoKey reports whether the handler has found no top owner to enqueue.
func (c *Change) HasNoKey() bool { return c.Handled != 0 && c.Top == "" }

// ChangesState reports whether the state of the object says more than the fields that have changed.
func (c *Change) ChangesState() bool {
	if c.Type != trace.WatchModified || c.Was == nil {
		return false
	}
	now, was := c.Facts, c.Was
	hasNewReason := now.Reason != was.Reason && now.Reason != "" && now.State != health.Deleting
	hasNewMark := now.Evicted != was.Evicted || now.Cordoned && !was.Cordoned
	isReasonNews := hasNewReason && c.rank() == statusRank // a new Node or image says more than ContainerCreating
	return now.State == health.Failing || isReasonNews || hasNewMark
}

// beginsDeletion is false if the deletion only got an earlier deadline, as when the kubelet has stopped a Pod.
func (c *Change) beginsDeletion() bool {
	wasDeleting := c.Was != nil && c.Was.State == health.Deleting
	return c.Type == trace.WatchModified && !wasDeleting && slices.Contains(c.paths, DeletingPath)
}

// statusRank is the rank of a change that leaves the intent of its object as it is.
const statusRank = 2

// rank is that of the most telling field. Only a change of the object's intent ranks before a newer change,
// because an older status would be out of date.
func (c *Change) rank() int {
	best := statusRank
	for _, path := range c.paths {
		best = min(best, Field{Path: path}.rank())
	}
	return best
}
