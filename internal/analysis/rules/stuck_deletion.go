package rules

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

const stuckDeletionAfter = 10 * second

// StuckDeletion reports a deleted object that keeps a controller's finalizer while its key is idle.
var StuckDeletion = &Rule{
	Kind:         "stuck-deletion",
	Thresholds:   map[string]any{"idle": stuckDeletionAfter},
	Lessons:      map[string]string{"": "finalizers@8"},
	RecordedOnly: true,
	Unit:         "objects",
	Run:          findStuckDeletions,
	Evidence:     stuckDeletionEvidence,
}

// cachedObject is one object in one informer.
type cachedObject struct {
	informer trace.ComponentID
	object   trace.ID
}

func finalizersOf(p *Pass, id analysis.ChangeID) []string {
	names := p.Rec.Text(p.Rec.Meta(p.Changes[id].Value).Finalizers)
	if names == "" {
		return nil
	}
	return strings.Split(names, ",")
}

func findStuckDeletions(p *Pass) {
	terminating := map[cachedObject]analysis.ChangeID{}
	var edits []analysis.ChangeID // of finalizers
	for id := analysis.ChangeID(1); int(id) < len(p.Changes); id++ {
		c := &p.Changes[id]
		meta := p.Rec.Meta(c.Value)
		if c.Type != analysis.Deleted && meta.Deleting && meta.Finalizers != 0 {
			terminating[cachedObject{c.Informer, c.Object}] = id
		} else if len(terminating) > 0 {
			delete(terminating, cachedObject{c.Informer, c.Object})
		}
		if c.Type == analysis.Updated && meta.Finalizers != p.Rec.Meta(p.Changes[c.Previous].Value).Finalizers {
			edits = append(edits, id)
		}
	}
	if len(terminating) == 0 {
		return
	}
	owners, reported := finalizerOwners(p, edits), map[analysis.KeyID]bool{}
	for _, id := range slices.Sorted(maps.Values(terminating)) {
		c := &p.Changes[id]
		for _, name := range finalizersOf(p, id) {
			controller, confidence := owners[name], analysis.Exact
			if controller == 0 {
				controller, confidence = controllerOfGroup(p, c.Informer, name), analysis.Probable
			}
			if k := p.KeyOf(controller, c.Object); controller != 0 && k != 0 && !reported[k] && watches(p, controller, c.Informer) {
				reported[k] = true
				reportStuckDeletion(p, k, id, name, confidence)
			}
		}
	}
}

// finalizerOwners returns the controller that added or removed each finalizer on an object that it reconciled.
func finalizerOwners(p *Pass, edits []analysis.ChangeID) map[string]analysis.ControllerID {
	owners := map[string]analysis.ControllerID{}
	for _, id := range edits {
		write, confidence := p.Writer(id)
		key := &p.Keys[p.Reconciles[p.Writes[write].Reconcile].Key]
		if confidence == analysis.Unknown || key.Name != p.Changes[id].Object || p.Changes[id].Relist || p.Writes[write].Verb == trace.VerbDelete {
			continue
		}
		before, after := finalizersOf(p, p.Changes[id].Previous), finalizersOf(p, id)
		for _, name := range slices.Concat(before, after) {
			if slices.Contains(before, name) != slices.Contains(after, name) {
				owners[name] = key.Controller
			}
		}
	}
	return owners
}

// controllerOfGroup returns the controller of an informer's resource if a finalizer is named after its API group.
func controllerOfGroup(p *Pass, informer trace.ComponentID, finalizer string) analysis.ControllerID {
	resource := p.Rec.Components()[informer].Resource
	if _, group, _ := strings.Cut(resource, "."); !strings.Contains(group, ".") || !strings.Contains(finalizer, group) {
		return 0
	}
	i := slices.IndexFunc(p.Controllers, func(c analysis.Controller) bool { return p.Rec.Components()[c.Component].Resource == resource })
	return analysis.ControllerID(max(i, 0))
}

// watches reports whether an informer has a handler that feeds a controller, or any controller for 0.
func watches(p *Pass, c analysis.ControllerID, informer trace.ComponentID) bool {
	return edgeFrom(p, informer, c).To != 0
}

func reportStuckDeletion(p *Pass, k analysis.KeyID, change analysis.ChangeID, finalizer string, confidence analysis.Confidence) {
	stopped := p.Controllers[p.Keys[k].Controller].ShutDown()
	end := cmp.Or(stopped, analysis.Latest)
	last := p.ReconcileAt(k, end)
	r, c := &p.Reconciles[last], &p.Changes[change]
	idle := p.Until(stopped) - max(p.At(r.End), p.At(c.Seq))
	lostEvents := len(p.Gaps) > 0 && p.Gaps[len(p.Gaps)-1].Seq > c.Seq
	if last == 0 || r.End == 0 || lostEvents {
		return
	}
	n := analysis.Finding{Variant: "returned", Severity: warnIf(confidence == analysis.Exact), Confidence: confidence, Count: 1,
		Reconcile: last, Change: deletionStart(p, change), Duration: idle, Error: r.Error, Site: lastSite(p, last),
		Args: []string{"finalizer", finalizer}}
	start, write := p.Changes[n.Change].Seq, lastWriteTo(p, last, c.Object)
	switch terminating := p.Until(stopped) - p.At(start); {
	case r.Outcome == analysis.RequeueAfter && r.Start > start && terminating >= stuckDeletionAfter:
		n.Variant, n.Severity, n.Duration = "polling", analysis.Note, terminating
	case idle < stuckDeletionAfter || len(p.Pending(k, end)) > 0:
		return
	case r.End < start:
		n.Variant, n.Seq, n.Site = "unseen", start, edgeFrom(p, c.Informer, p.Keys[k].Controller).Site
		n.Call = droppedCall(p, n.Change, p.Keys[k].Controller)
	case len(finalizersOf(p, change)) > 1, awaitsWatchedObject(p, last, c):
		n.Variant, n.Severity = "waiting", analysis.Note
	case write != 0 && isNoOp(p, write) && p.Writes[write].Subresource == 0:
		n.Variant, n.Write = "unchanged", write
	}
	p.ReportAs(finalizer, n)
}

// lastWriteTo returns a reconcile's last write if that is to the object, or 0.
func lastWriteTo(p *Pass, r analysis.ReconcileID, object trace.ID) analysis.WriteID {
	for id := range p.LatestWrites(r) {
		if p.Writes[id].Object == object {
			return id
		}
		break
	}
	return 0
}

// edgeFrom returns the first edge from an informer to a controller, or to any controller for 0.
func edgeFrom(p *Pass, informer trace.ComponentID, c analysis.ControllerID) trace.Edge {
	for _, e := range p.Rec.Edges() {
		if p.Rec.ComponentOf(e.Listener) == informer && (c == 0 || e.To == p.Controllers[c].Component) {
			return e
		}
	}
	return trace.Edge{}
}

// deletionStart returns the first version of a terminating object that has a deletionTimestamp.
func deletionStart(p *Pass, id analysis.ChangeID) analysis.ChangeID {
	for p.Changes[id].Type == analysis.Updated && p.Rec.Meta(p.Changes[p.Changes[id].Previous].Value).Deleting {
		id = p.Changes[id].Previous
	}
	return id
}

// lastSite returns the site of a reconcile's last read or write.
func lastSite(p *Pass, r analysis.ReconcileID) (site trace.ID) {
	var last analysis.Seq
	for id := range p.LatestReads(r) {
		last, site = p.Reads[id].Seq, p.Reads[id].Site
		break
	}
	for id := range p.LatestWrites(r) {
		if p.Writes[id].Sent > last {
			return p.Writes[id].Site
		}
	}
	return site
}

// awaitsWatchedObject reports whether a reconcile found other objects whose removal would enqueue its key.
// A child that nobody has deleted does not count: the garbage collector waits for its owner.
func awaitsWatchedObject(p *Pass, r analysis.ReconcileID, stuck *analysis.Change) bool {
	controller := p.Keys[p.Reconciles[r].Key].Controller
	for id := range p.LatestWrites(r) {
		if w := &p.Writes[id]; w.Verb >= trace.VerbDelete && w.Accepted() {
			return true
		}
	}
	for id := range p.LatestReads(r) {
		read := &p.Reads[id]
		itself := read.Informer == stuck.Informer && read.Object == stuck.Object
		meta := p.Rec.Meta(p.Event(read.Seq).Val)
		idleChild := !read.List && !meta.Deleting && meta.OwnerUID != 0 && p.Rec.Text(meta.OwnerUID) == p.Rec.Object(stuck.Value).UID
		if read.Count > 0 && !itself && !idleChild && watches(p, controller, read.Informer) {
			return true
		}
	}
	return false
}

func stuckDeletionEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Writer: o.Change}, {Change: o.Change}}
	end := &analysis.Remark{Message: "finalizer-kept", Args: n.Args, Actor: evidence.Controller, Reconcile: o.Reconcile,
		Seq: p.Reconciles[o.Reconcile].End, Site: lastSite(p, o.Reconcile)}
	if o.Call != 0 {
		return append(steps, analysis.Step{Call: o.Call, Fault: "deletion-ignored"})
	}
	if n.Variant == "unseen" {
		c := &p.Changes[o.Change]
		end = &analysis.Remark{Message: "deletion-ignored", Actor: evidence.Cache, Informer: c.Informer, Seq: c.Seq, Site: n.Site}
		return append(steps, analysis.Step{Remark: end, Fault: "deletion-ignored"})
	}
	steps = append(steps, analysis.Step{Cause: firstCause(p, o.Reconcile)})
	for id := range p.LatestReads(o.Reconcile) {
		steps = append(steps, analysis.Step{Read: id})
		break
	}
	switch n.Variant {
	case "unchanged":
		return append(steps, analysis.Step{Write: o.Write, Fault: "no-op"}, analysis.Step{Result: o.Reconcile})
	case "polling":
		end.Message = "finalizer-polls"
	}
	return append(steps, analysis.Step{Result: o.Reconcile}, analysis.Step{Remark: end, Fault: "finalizer-kept"})
}
