package analysis

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const (
	// eventWindow is how long after its response a write can be matched to an event by name alone.
	eventWindow = 5 * second
	// gapWindow is how close to a gap an event must be for its write to count as possibly missing.
	gapWindow = 60 * second
	// maxCandidates is how many writes on each side of an event are matched by name.
	maxCandidates = 4
)

// Writer returns the write that produced a change. No write and Exact means another client. A write and
// Unknown means that the write has no response, so it may or may not be the source.
//
// Writes and events are joined by UID and resourceVersion, whichever arrives first:
//
//   - A create, or an update or patch with a resourceVersion, is exact. If the version did not change, the
//     write is a no-op.
//   - A patch, apply or update without a resourceVersion, or a delete that waits for a finalizer, is a no-op
//     if the returned version was known before the request. Otherwise it is probable, because a no-op can
//     return another client's version that the cache has not seen.
//   - A delete that returns a Status, or the removal of the last finalizer, is exact, by UID. It is probable
//     if the informer has a selector or relisted. The finalizers of Pods and Namespaces are joined like any
//     update from Kubernetes 1.38, and are probable before it.
//   - The delete of an unscheduled Pod is exact for DELETED, and probable for the MODIFIED event before it.
//   - An update that takes an object out of a selector is joined like any update; see LeftSelector.
//   - A delete of a collection, an eviction or a binding is probable, by namespace or name, within eventWindow.
//   - A request that is in flight, was cancelled, timed out or got a 5xx is unknown.
//   - A dry run or a rejected request is never linked.
//
// Within gapWindow of a gap, the writer of an unmatched event is unknown. A probable link is dropped if
// another field manager owns the changed fields.
func (a *Analysis) Writer(id ChangeID) (WriteID, Confidence) {
	if id == 0 {
		return 0, Unknown
	}
	c := &a.Changes[id]
	if c.Observed {
		if w := a.observedWriter(c); w != 0 {
			return w, Exact
		}
		return 0, Unknown
	}
	o, v := &a.objects[c.object], a.version(c.object, c.RV)
	// With a selector, DELETED can also mean that some update made the object stop matching.
	gone := c.Type == Deleted && !c.Relist && a.Rec.Components()[c.Informer].Selector == ""
	remover := &a.Writes[o.remover.write]
	v.claim = a.claimOf(v)
	switch {
	case gone && a.Writes[v.write].Verb == trace.VerbDelete:
		return v.write, Exact
	case v.confidence != Unknown:
		return v.write, v.confidence
	case c.Type == Deleted && o.remover.write != 0 && remover.Sent < c.Seq:
		if o.remover.confidence == Exact && gone {
			return o.remover.write, Exact
		}
		if o.remover.confidence == Exact || remover.RV == c.OldRV && a.soonAfter(remover, c) {
			return o.remover.write, Probable
		}
	case o.deleter != 0 && a.Writes[o.deleter].Sent < c.Seq && a.Writes[o.deleter].effect == Changed && a.beganDeletion(c):
		return o.deleter, Probable // deleting an unscheduled Pod sends MODIFIED and then DELETED
	}
	w, confidence := a.writerByName(c)
	if w != 0 {
		return w, confidence
	}
	if a.nearGap(c.Seq) || a.Recorded() && (c.object == 0 || c.RV == 0 && c.Type != Deleted) {
		return 0, Unknown
	}
	if len(a.Gaps) > 0 && a.Gaps[0].Seq < c.Seq || c.Type == Deleted && (c.Relist || remover.RV == c.OldRV) && a.Recorded() {
		return 0, Probable
	}
	return 0, confidence
}

func (a *Analysis) beganDeletion(c *Change) bool {
	return c.Type == Updated && a.Rec.Meta(c.Value).Deleting && !a.Rec.Meta(a.Changes[c.Previous].Value).Deleting
}

func (a *Analysis) soonAfter(w *Write, c *Change) bool {
	return a.At(c.Seq)-a.At(w.Answered) <= eventWindow
}

func (a *Analysis) nearGap(seq Seq) bool {
	i := sort.Search(len(a.Gaps), func(i int) bool { return a.Gaps[i].Seq > seq })
	return i > 0 && a.At(seq)-a.At(a.Gaps[i-1].Seq) < gapWindow || i < len(a.Gaps) && a.At(a.Gaps[i].Seq-1)-a.At(seq) < gapWindow
}

// writerByName looks among the writes whose response is missing or does not identify a version. If it
// finds none, the confidence is that of "another client".
func (a *Analysis) writerByName(c *Change) (WriteID, Confidence) {
	s, other := a.components[a.ResourceOf(c.Informer)].server, Exact
	if s == nil || len(s.inFlight)+len(s.unidentified) == 0 {
		return 0, other
	}
	name := a.Rec.Text(c.Object)
	for _, id := range s.inFlight {
		if a.Writes[id].Sent > c.Seq {
			break
		}
		if a.couldProduce(&a.Writes[id], c, name) {
			return id, Unknown
		}
	}
	for _, target := range [...]string{name, name[:strings.IndexByte(name, '/')+1], name[:max(0, len(name)-conventions.RandomLength)]} {
		writes := s.unidentified[target]
		next := sort.Search(len(writes), func(i int) bool { return a.Writes[writes[i]].Answered > c.Seq })
		if len(writes) > maxCandidates {
			writes, other = writes[max(0, next-maxCandidates):min(len(writes), next+maxCandidates)], Probable
		}
		for _, id := range slices.Backward(writes) {
			w := &a.Writes[id]
			if w.Sent > c.Seq || !a.couldProduce(w, c, name) {
				continue
			}
			first := a.Changes[c.Previous].Seq < w.Sent || c.Type == Deleted || a.beganDeletion(c)
			if a.soonAfter(w, c) && (first || w.effect != Changed) {
				return id, w.confidence
			}
			other = Probable // the watch may be lagging
		}
	}
	return 0, other
}

func (a *Analysis) couldProduce(w *Write, c *Change, name string) bool {
	removal := c.Type == Deleted || a.beganDeletion(c)
	switch {
	case w.Verb == trace.VerbDeleteCollection:
		return removal && strings.HasPrefix(name, a.target(w))
	case w.flags&trace.WriteGenerateName != 0:
		return c.Type == Added && strings.HasPrefix(name, a.target(w))
	case w.Object != c.Object:
		return false
	case w.Verb == trace.VerbDelete, a.Rec.Text(w.Subresource) == "eviction":
		return removal
	}
	return true
}

// LeftSelector reports whether a removal from the cache was caused by an update of an object that still
// existed afterwards.
func (a *Analysis) LeftSelector(id ChangeID) bool {
	c := &a.Changes[id]
	if c.Type != Deleted {
		return false
	}
	v := a.version(c.object, c.RV)
	if first := a.Event(v.seen).Op; first == trace.ServerPut || first == trace.ServerDel {
		return first == trace.ServerPut
	}
	for other := v.change; other != 0; other = a.Changes[other].sibling {
		if a.Changes[other].Type != Deleted {
			return true
		}
	}
	w := &a.Writes[v.write]
	if v.write == 0 || w.Verb == trace.VerbDelete {
		return false
	}
	// From Kubernetes 1.38, an update that removes the last finalizer returns the version of the deletion.
	return a.Event(w.Answered).After&trace.WriteFinalized == 0
}

// EnteredSelector reports whether an addition to the cache is known to be an update of an existing object.
func (a *Analysis) EnteredSelector(id ChangeID) bool {
	c := &a.Changes[id]
	i, _ := a.objects[c.object].search(c.RV)
	return c.Type == Added && i > 0 && a.Rec.Components()[c.Informer].Selector != ""
}

// Actor returns who made a change on a simulated API server, such as "kubectl" or "gc". The result is
// false if the trace does not show the server.
func (a *Analysis) Actor(id ChangeID) (name string, simulated bool) {
	c := &a.Changes[id]
	if e := a.Event(a.version(c.object, c.RV).seen); e.Op == trace.ServerPut || e.Op == trace.ServerDel {
		return a.Rec.ActorName(e.Actor), true
	}
	return "", false
}

// Effect returns what a write did.
func (a *Analysis) Effect(id WriteID) (Effect, Confidence) {
	w := &a.Writes[id]
	if w.confidence != Probable || w.object == 0 {
		return w.effect, w.confidence
	}
	for _, c := range a.objects[w.object].removals {
		if writer, confidence := a.Writer(c); writer == id {
			return Changed, confidence
		}
	}
	if _, removed := a.Revealed(id); removed && len(a.objects[w.object].removals) == 0 { // no cache saw it
		return Changed, Probable
	}
	if v := a.version(w.object, w.RV); w.effect == Changed && a.claimOf(v).write != id {
		return NoOp, v.confidence
	}
	return w.effect, w.confidence
}

// ChangesOf returns the cache changes that are joined to a write by UID, oldest first.
func (a *Analysis) ChangesOf(id WriteID) []ChangeID {
	w := &a.Writes[id]
	var found []ChangeID
	try := func(c ChangeID) {
		if writer, _ := a.Writer(c); writer == id && !slices.Contains(found, c) {
			found = append(found, c)
		}
	}
	if w.observed != 0 {
		try(w.observed)
	}
	for c := a.version(w.object, w.RV).change; c != 0; c = a.Changes[c].sibling {
		try(c)
	}
	for _, c := range a.objects[w.object].removals {
		try(a.Changes[c].Previous)
		try(c)
	}
	sort.Slice(found, func(i, j int) bool { return found[i] < found[j] })
	return found
}

// Diff returns the fields that a change modified, without those that the API server maintains. It
// returns false if they were not recorded.
func (a *Analysis) Diff(id ChangeID) (trace.Diff, bool) {
	c := &a.Changes[id]
	e := a.Event(c.diff)
	if c.diff == 0 {
		if e = a.Event(a.version(c.object, c.RV).diff); e.B != c.OldRV {
			return trace.Diff{}, false
		}
	}
	d := a.Rec.Diff(e.A)
	for i := range d.Changes {
		if bookkeeping(d.Changes[i].Path) {
			d.Changes = slices.DeleteFunc(slices.Clone(d.Changes), func(c trace.Change) bool { return bookkeeping(c.Path) })
			break
		}
	}
	return d, e.Op == trace.ObjectDiff || e.Op == trace.ObjectSeen
}

func bookkeeping(path []string) bool {
	return len(path) > 1 && path[0] == "metadata" && (path[1] == "resourceVersion" || path[1] == "generation" || path[1] == "managedFields")
}

// Paths returns the paths of Diff as text.
func (a *Analysis) Paths(id ChangeID) []string {
	d, _ := a.Diff(id)
	var paths []string
	for _, c := range d.Changes {
		paths = append(paths, c.String())
	}
	return paths
}

// Manager returns the field manager that owns a changed field, or "". It is only a hint at the writer,
// and says nothing about who removed a field.
func (a *Analysis) Manager(id ChangeID) string {
	d, _ := a.Diff(id)
	for i := range d.Changes {
		if c := &d.Changes[i]; c.Manager != "" && c.Kind != "removed" {
			return c.Manager
		}
	}
	return ""
}

// Link is the path behind a cause. Parts that do not apply are 0.
type Link struct {
	Call       CallID
	Change     ChangeID
	Write      WriteID
	From       ReconcileID // the reconcile that made the write or the request
	Confidence Confidence  // of the weakest part
}

// Link follows a cause back to the reconcile behind it.
func (a *Analysis) Link(id CauseID) Link {
	c := &a.Causes[id]
	l := Link{Call: c.Call, Change: a.Calls[c.Call].Change, From: c.From, Confidence: c.Confidence}
	if c.Kind == ByEvent {
		w, confidence := a.Writer(l.Change)
		if l.Write, l.Confidence = w, min(l.Confidence, confidence); confidence != Unknown {
			l.From = a.Writes[w].Reconcile
		}
	}
	return l
}
