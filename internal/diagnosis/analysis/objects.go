package analysis

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Target is one object of one resource.
type Target struct {
	Resource trace.ComponentID
	Object   trace.ID
}

// Target returns the object that a write addresses.
func (w *Write) Target() Target { return Target{w.Resource, w.Object} }

// TargetOf returns the object of a change.
func (a *Analysis) TargetOf(c *Change) Target { return Target{a.ResourceOf(c.Informer), c.Object} }

// ChangeAfter returns the first change after an event, which can be the end of the table.
func (a *Analysis) ChangeAfter(seq Seq) ChangeID {
	return ChangeID(sort.Search(len(a.Changes), func(i int) bool { return a.Changes[i].Seq > seq }))
}

// ChangeOf returns the version that a write returned as a change in a cache, or 0. See FirstSight.
func (a *Analysis) ChangeOf(id WriteID) ChangeID {
	return a.FirstSight(a.version(a.Writes[id].object, a.Writes[id].RV).change)
}

// FirstSight returns the same version as a change in the first informer that saw the whole object, or else the
// change itself. A test suite starts many informers, and later ones only list the version.
func (a *Analysis) FirstSight(id ChangeID) ChangeID {
	for other := a.Changes[id].sibling; other != 0; other = a.Changes[other].sibling {
		if !a.Rec.Components()[a.Changes[other].Informer].MetadataOnly {
			id = other
		}
	}
	return id
}

// IsWatched reports whether some informer caches a resource.
func (a *Analysis) IsWatched(resource trace.ComponentID) bool {
	return slices.ContainsFunc(a.informers, func(inf *informer) bool { return a.ResourceOf(inf.id) == resource })
}

// Dropped reports whether a handler has finished with a notification and enqueued nothing.
func (c *Call) Dropped() bool { return c.End != 0 && c.Enqueued == 0 && !c.Panicked }

// Finalizers returns the finalizers that an object has after a change.
func (a *Analysis) Finalizers(id ChangeID) []string {
	return strings.FieldsFunc(a.Rec.Text(a.Rec.Meta(a.Changes[id].Value).Finalizers), func(c rune) bool { return c == ',' })
}

// IsTerminating reports whether a change leaves an object that waits for a finalizer.
func (a *Analysis) IsTerminating(c *Change) bool {
	meta := a.Rec.Meta(c.Value)
	return meta.Deleting && meta.Finalizers != 0 && c.Type != Deleted
}

// DeletionStart returns the first version of a terminating object that has a deletionTimestamp.
func (a *Analysis) DeletionStart(id ChangeID) ChangeID {
	for a.IsTerminating(&a.Changes[a.Changes[id].Previous]) {
		id = a.Changes[id].Previous
	}
	return id
}

// Births returns when each object first appeared, in a cache or as a create.
func (a *Analysis) Births() map[Target]Seq {
	births := map[Target]Seq{}
	note := func(t Target, seq Seq) { births[t] = min(seq, cmp.Or(births[t], seq)) }
	for i := range a.Changes {
		if c := &a.Changes[i]; c.Previous == 0 {
			note(a.TargetOf(c), c.Seq)
		}
	}
	for i := range a.Writes {
		if w := &a.Writes[i]; w.Verb == trace.VerbCreate {
			note(w.Target(), w.Sent)
		}
	}
	return births
}

// DroppedCall returns a call of one of a controller's handlers that enqueued nothing for a change, or 0.
func (a *Analysis) DroppedCall(change ChangeID, c ControllerID) CallID {
	const reach = 1000 // calls after the change; a handler that lags further is not found
	first := sort.Search(len(a.Calls), func(i int) bool { return a.Calls[i].Start >= a.Changes[change].Seq })
	for id := first; id < min(len(a.Calls), first+reach); id++ {
		if call := &a.Calls[id]; call.Change == change && call.Dropped() && a.Edge(call.Listener, c).To != 0 {
			return CallID(id)
		}
	}
	return 0
}

// ObjectsAdded returns by how many objects a successful write changes their number.
func ObjectsAdded(w *Write) int {
	switch w.Verb {
	case trace.VerbCreate:
		return 1
	case trace.VerbDelete:
		return -1
	}
	return 0
}
