package rules

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// maxHistory is how many earlier versions of an object are searched for a change.
const maxHistory = 100

// OverwrittenChange reports a write without a resourceVersion that undoes another writer's change which its
// reconcile had not seen. A controller that restores a value of its own repairs drift, which is healthy.
var OverwrittenChange = &Rule{
	Kind:    "overwritten-change",
	Lessons: map[string]string{"": "update-patch-apply@5"},
	Run:     findOverwrites,
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		return []analysis.Step{{Writer: o.Change}, {Read: o.Read, Fault: "unseen"}, {Write: o.Write, Fault: "overwrite"}, {Change: p.ChangeOf(o.Write)}}
	},
	ExplainedBy: harmLoop,
}

func findOverwrites(p *Pass) {
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if w.SentRV != 0 || w.Reconcile == 0 {
			continue
		}
		// Only a change that reached the cache after the reconcile began can be unseen. Few writes have one.
		made := p.ChangeOf(id)
		if p.Changes[p.Changes[made].Previous].Seq > p.Reconciles[w.Reconcile].Start && p.ChangedState(id) {
			reportOverwrite(p, id, made)
		}
	}
}

func reportOverwrite(p *Pass, id analysis.WriteID, made analysis.ChangeID) {
	w := &p.Writes[id]
	read, seen := seenVersion(p, id)
	// Without a cached copy, it wrote what it always writes. A relist can merge several writers' changes.
	if read == 0 || p.Changes[made].Relist {
		return
	}
	controller := p.ControllerOfReconcile(w.Reconcile)
	for lost := p.Changes[made].Previous; p.Changes[lost].RV > seen && p.Changes[lost].Type == analysis.Updated; lost = p.Changes[lost].Previous {
		if mayBeBy(p, lost, controller) {
			continue
		}
		n := analysis.Finding{Variant: "field", Severity: analysis.Warning, Confidence: analysis.Probable, Count: 1, Reconcile: w.Reconcile,
			Read: read, Write: id, Change: lost, Manager: p.Manager(lost)}
		writer, _ := p.Writer(lost)
		n.Other = p.KeyOfWrite(writer)
		if name := droppedFinalizer(p, lost, made); name != "" {
			n.Variant, n.Confidence, n.Paths, n.Args = "finalizer", analysis.Exact, []string{"metadata.finalizers"}, []string{"finalizer", name}
		} else {
			n.Paths = pathsOf(restoredFor(p, controller, lost, made))
		}
		if n.Paths != nil {
			p.Report(n)
			return
		}
	}
}

// seenVersion returns the last cached read that gave a reconcile the object of a write, and the newest version
// that the reconcile knew. The read is 0 if there is none, or if an uncached read may have shown a newer version.
func seenVersion(p *Pass, id analysis.WriteID) (last analysis.ReadID, rv int64) {
	w := &p.Writes[id]
	for read := range p.LatestReads(w.Reconcile) {
		r := &p.Reads[read]
		if r.Seq < w.Sent && r.Count > 0 && p.ResourceOf(r.Informer) == w.Resource && (r.List || r.Object == w.Object) {
			last, rv = max(last, read), max(rv, r.RV)
		}
	}
	for earlier := range p.LatestWrites(w.Reconcile) { // a response holds the whole object
		if e := &p.Writes[earlier]; earlier < id && e.Target() == w.Target() {
			rv = max(rv, e.RV)
		}
	}
	if slices.ContainsFunc(p.RequestsOf(w.Reconcile), func(q *analysis.Request) bool { return q.Sent < w.Sent && q.Resource == w.Resource }) {
		return 0, 0
	}
	return last, rv
}

// mayBeBy reports whether a change is a controller's, or its writers are unknown.
func mayBeBy(p *Pass, id analysis.ChangeID, c analysis.ControllerID) bool {
	w, confidence := p.Writer(id)
	return confidence == analysis.Unknown || p.Changes[id].Relist || p.Changes[id].Initial || isBy(p, w, c)
}

// isBy reports whether a controller or another instance of it made a write.
func isBy(p *Pass, w analysis.WriteID, c analysis.ControllerID) bool {
	return p.Controllers[p.ControllerOfReconcile(p.Writes[w].Reconcile)].First == p.Controllers[c].First
}

// droppedFinalizer returns a finalizer that one change added and a later one removed, or "".
func droppedFinalizer(p *Pass, added, later analysis.ChangeID) string {
	has := func(id analysis.ChangeID, name string) bool { return slices.Contains(p.Finalizers(id), name) }
	for _, name := range p.Finalizers(added) {
		if !has(p.Changes[added].Previous, name) && has(p.Changes[later].Previous, name) && !has(later, name) {
			return name
		}
	}
	return ""
}

// restoredFor returns the fields of an earlier change that a later one sets back to a value which the controller
// had not set itself.
func restoredFor(p *Pass, c analysis.ControllerID, earlier, later analysis.ChangeID) (fields []trace.Change) {
	first, _ := p.Diff(earlier)
	second, _ := p.Diff(later)
	for _, change := range second.Changes {
		i := slices.IndexFunc(first.Changes, func(e trace.Change) bool { return slices.Equal(e.Path, change.Path) })
		// The API server and the order of a list can bring a value back without anyone meaning it.
		if i >= 0 && change.Kind != "reordered" && undoes(&change, &first.Changes[i]) == analysis.Exact && !mayOwn(p, c, change.Path, earlier) {
			fields = append(fields, change)
		}
	}
	return fields
}

// mayOwn reports whether a controller may have set a field before a change: it changed the field or what holds
// it, it created the object, or the object is older than what is known.
func mayOwn(p *Pass, c analysis.ControllerID, path []string, before analysis.ChangeID) bool {
	holdsField := func(e trace.Change) bool { return len(e.Path) <= len(path) && slices.Equal(e.Path, path[:len(e.Path)]) }
	id := before
	for range maxHistory {
		id = p.FirstSight(p.Changes[id].Previous)
		if w, _ := p.Writer(id); p.Writes[w].Verb == trace.VerbCreate {
			return isBy(p, w, c)
		}
		if p.Changes[id].Type != analysis.Updated {
			return p.EnteredSelector(id) || mayBeBy(p, id, c)
		}
		if d, recorded := p.Diff(id); (!recorded || d.Incomplete != "" || slices.ContainsFunc(d.Changes, holdsField)) && mayBeBy(p, id, c) {
			return true
		}
	}
	return true
}
