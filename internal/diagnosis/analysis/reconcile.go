package analysis

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

// FirstCause returns the first known request that a reconcile served, or 0.
func (a *Analysis) FirstCause(r ReconcileID) (first CauseID) {
	for id := range a.LatestCauses(r) {
		if a.Causes[id].Kind != ByUnknown {
			first = id
		}
	}
	return first
}

// FinalRead returns the last cached read of a reconcile, or 0.
func (a *Analysis) FinalRead(r ReconcileID) ReadID {
	for id := range a.LatestReads(r) {
		return id
	}
	return 0
}

// FinalWrite returns the last write of a reconcile, or 0.
func (a *Analysis) FinalWrite(r ReconcileID) WriteID {
	for id := range a.LatestWrites(r) {
		return id
	}
	return 0
}

// FinalSite returns the site of a reconcile's last read or write.
func (a *Analysis) FinalSite(r ReconcileID) trace.ID {
	read, write := &a.Reads[a.FinalRead(r)], &a.Writes[a.FinalWrite(r)]
	if write.Sent > read.Seq {
		return write.Site
	}
	return read.Site
}

// ReadBefore returns the last Get of the written object that its reconcile made before a write, or 0.
func (a *Analysis) ReadBefore(id WriteID) ReadID {
	w := &a.Writes[id]
	for read := range a.LatestReads(w.Reconcile) {
		r := &a.Reads[read]
		if r.Seq < w.Sent && (Target{a.ResourceOf(r.Informer), r.Object}) == w.Target() {
			return read
		}
	}
	return 0
}

// OwnObject returns the last change of the object that a reconcile read under its own key.
func (a *Analysis) OwnObject(r ReconcileID) *Change {
	for _, id := range a.ReadsOf(r) {
		if read := &a.Reads[id]; read.Object == a.Keys[a.Reconciles[r].Key].Name {
			return &a.Changes[a.Cached(read.Informer, read.Object)]
		}
	}
	return &a.Changes[0]
}

// IsNoOp reports whether a write changed nothing.
func (a *Analysis) IsNoOp(id WriteID) bool {
	effect, _ := a.Effect(id)
	return effect == NoOp
}

// WritesStatus reports whether a write is to the status subresource.
func (a *Analysis) WritesStatus(w *Write) bool { return a.Rec.Text(w.Subresource) == "status" }

// SameLine reports whether one line made two writes to one resource.
func (a *Analysis) SameLine(first, second *Write) bool {
	return first.Resource == second.Resource && a.Frame(first.Site) == a.Frame(second.Site)
}

// SameCall is like SameLine, but the callers must be the same too. One helper can write many kinds of child.
func (a *Analysis) SameCall(first, second *Write) bool {
	return first.Resource == second.Resource && first.Verb == second.Verb && slices.Equal(a.UserFrames(first.Site), a.UserFrames(second.Site))
}

// RequestsOf returns the Get and List calls of a reconcile that went to the API server.
func (a *Analysis) RequestsOf(id ReconcileID) (list []*Request) {
	r, all := &a.Reconciles[id], a.Requests
	first := sort.Search(len(all), func(i int) bool { return all[i].Sent >= r.Start })
	for i := first; i < len(all) && all[i].Sent <= cmp.Or(r.End, Latest); i++ {
		if all[i].Reconcile == id && !all[i].ByInformer {
			list = append(list, &all[i])
		}
	}
	return list
}

// WriteLike returns a reconcile's successful write from the same line as another write, or 0.
func (a *Analysis) WriteLike(r ReconcileID, like WriteID) WriteID {
	for id := range a.LatestWrites(r) {
		if w := &a.Writes[id]; w.Accepted() && a.SameLine(w, &a.Writes[like]) {
			return id
		}
	}
	return 0
}

// NeverBegan reports whether no worker received the key of a reconcile. Around a shutdown, controller-runtime's
// priority queue can take a key for a worker that is leaving.
func (a *Analysis) NeverBegan(id ReconcileID) bool {
	r := &a.Reconciles[id]
	controller := a.Keys[r.Key].Controller
	shut := a.Controllers[controller].shut
	return r.End == 0 && r.ID == 0 && shut != 0 && a.At(shut)-a.At(r.Start) < shutdownLag && a.UsesRuntime(controller)
}

// UsesRuntime reports whether controller-runtime runs a controller, so that advice can name its API.
func (a *Analysis) UsesRuntime(id ControllerID) bool {
	reconciles := a.Controllers[id].Reconciles
	return len(reconciles) > 0 && a.Reconciles[reconciles[0]].Reported
}

// EdgeFrom returns the first edge from an informer to a controller, or to any controller for 0.
func (a *Analysis) EdgeFrom(informer trace.ComponentID, c ControllerID) trace.Edge {
	for _, e := range a.Rec.Edges() {
		if a.Rec.ComponentOf(e.Listener) == informer && (c == 0 || a.ControllerOf(e.To) == c) {
			return e
		}
	}
	return trace.Edge{}
}

// Watches reports whether an informer has a handler that feeds a controller, or any controller for 0.
func (a *Analysis) Watches(c ControllerID, informer trace.ComponentID) bool {
	return a.EdgeFrom(informer, c).To != 0
}

// Lasting returns the time from one event to another, or to the end of the trace if to is 0.
func (a *Analysis) Lasting(from, to Seq) []Span {
	return []Span{{From: a.At(from), To: a.Until(to)}}
}
