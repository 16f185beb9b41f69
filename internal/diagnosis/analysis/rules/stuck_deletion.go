package rules

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

const (
	// stuckDeletionAfter leaves time for a cleanup that runs outside the queue and reports back.
	stuckDeletionAfter = 10 * second

	variantPolling   = "polling"
	variantUnseen    = "unseen"
	variantUnchanged = "unchanged"
)

// StuckDeletion reports a deleted object that keeps a controller's finalizer while its keys are idle. It is
// a note if the controller polls, may be waiting for something, or is not known to manage the finalizer.
var StuckDeletion = &Rule{
	Kind:         "stuck-deletion",
	Thresholds:   map[string]any{"idle": stuckDeletionAfter},
	Lessons:      map[string]string{"": "finalizers@8"},
	RecordedOnly: true,
	Unit:         "objects",
	Run:          findStuckDeletions,
	Evidence:     stuckDeletionEvidence,
}

func findStuckDeletions(p *Pass) {
	owners := sync.OnceValue(func() map[string]finalizerOwner { return finalizerOwners(p.Analysis) })
	reported := map[analysis.KeyID]bool{} // several informers can hold one object
	for id := range analysis.ChangeID(len(p.Changes)) {
		c := &p.Changes[id]
		if !p.IsTerminating(c) || p.Cached(c.Informer, c.Object) != id {
			continue
		}
		for controller := range analysis.ControllerID(len(p.Controllers)) {
			keys := p.KeysOfObject(controller, p.Rec.Text(c.Object))
			if keys == nil || reported[keys[0]] || !p.Watches(controller, c.Informer) {
				continue
			}
			if finalizer, confidence := finalizerOf(p, controller, id, owners()); finalizer != "" {
				reported[keys[0]] = true
				reportStuckDeletion(p, keys[0], id, finalizer, confidence, owners()[finalizer].proof)
			}
		}
	}
}

// finalizerOwner is the controller that manages a finalizer, or its first instance.
type finalizerOwner struct {
	controller analysis.ControllerID
	proof      analysis.PeerWrite // if only another process of the same program shows it
}

// finalizerOwners returns the controller that added or removed each finalizer on an object that it reconciled.
func finalizerOwners(a *analysis.Analysis) map[string]finalizerOwner {
	owners := map[string]finalizerOwner{}
	for _, peer := range a.Peers {
		if peer.Rec.Process.Program != a.Rec.Process.Program {
			continue
		}
		for name, write := range finalizerEdits(peer) {
			theirs := peer.Controllers[peer.Keys[peer.KeyOfWrite(write)].Controller].Name
			if ours := slices.IndexFunc(a.Controllers, func(c analysis.Controller) bool { return c.Name == theirs }); ours > 0 {
				owners[name] = finalizerOwner{a.Controllers[ours].First, analysis.PeerWrite{Process: peer, Write: write}}
			}
		}
	}
	for name, write := range finalizerEdits(a) {
		owners[name] = finalizerOwner{controller: a.Controllers[a.Keys[a.KeyOfWrite(write)].Controller].First}
	}
	return owners
}

// finalizerEdits returns the last write with which a reconcile of an object added or removed each finalizer.
func finalizerEdits(p *analysis.Analysis) map[string]analysis.WriteID {
	edits := map[string]analysis.WriteID{}
	for id := range analysis.ChangeID(len(p.Changes)) {
		c := &p.Changes[id]
		edited := c.Type == analysis.Updated && p.Rec.Meta(c.Value).Finalizers != p.Rec.Meta(p.Changes[c.Previous].Value).Finalizers
		if !edited || c.Relist { // a relist can merge several writers' changes
			continue
		}
		write, confidence := p.Writer(id)
		k := p.KeyOfWrite(write)
		object, _ := p.KeyObject(k)
		byGarbageCollector := p.Writes[write].Verb == trace.VerbDelete // a foreground deletion adds its finalizer
		if confidence == analysis.Unknown || object != p.Rec.Text(c.Object) || byGarbageCollector {
			continue
		}
		before, after := p.Finalizers(c.Previous), p.Finalizers(id)
		for _, name := range slices.Concat(before, after) {
			if slices.Contains(before, name) != slices.Contains(after, name) {
				edits[name] = write
			}
		}
	}
	return edits
}

// finalizerOf returns the finalizer of an object that a controller manages, or "". If no controller was seen
// to manage it, a finalizer that is named after a custom resource's group is probably its controller's.
func finalizerOf(p *Pass, id analysis.ControllerID, change analysis.ChangeID, owners map[string]finalizerOwner) (string, analysis.Confidence) {
	controller := &p.Controllers[id]
	resource := p.Rec.Components()[p.Changes[change].Informer].Resource
	_, group, _ := strings.Cut(resource, ".")
	reconcilesIt := cmp.Or(p.Rec.Components()[controller.Component].Resource, resource) == resource // a plain queue names no resource
	for _, name := range p.Finalizers(change) {
		namedAfterGroup := strings.Contains(group, ".") && strings.Contains(name, group)
		switch {
		case owners[name].controller == controller.First:
			return name, analysis.Exact
		case owners[name].controller == 0 && reconcilesIt && namedAfterGroup:
			return name, analysis.Probable
		}
	}
	return "", analysis.Unknown
}

func reportStuckDeletion(p *Pass, k analysis.KeyID, change analysis.ChangeID, finalizer string, confidence analysis.Confidence, proof analysis.PeerWrite) {
	c, controller := &p.Changes[change], p.Keys[k].Controller
	idle, isIdle := p.IdleSince(k, c.Seq)
	n := analysis.Finding{Variant: "returned", Severity: warnIf(confidence == analysis.Exact), Confidence: confidence, Count: 1, Peer: proof,
		Reconcile: idle.Last, Change: p.DeletionStart(change), Duration: idle.Duration, Args: []string{"finalizer", finalizer}}
	r, write := &p.Reconciles[n.Reconcile], p.FinalWrite(n.Reconcile)
	n.Error, n.Site = r.Error, p.FinalSite(n.Reconcile)
	start := p.Changes[n.Change].Seq
	terminating := p.ObservedAfter(controller, start)
	polls := r.Outcome == analysis.RequeueAfter && r.Start > start
	wroteInVain := p.Writes[write].Object == c.Object && p.Writes[write].Subresource == 0 && p.IsNoOp(write)
	switch {
	case polls && terminating >= stuckDeletionAfter:
		n.Variant, n.Severity, n.Duration = variantPolling, analysis.Note, terminating
	case !isIdle || n.Duration < stuckDeletionAfter:
		return
	case r.End < start:
		n.Variant, n.Seq, n.Site = variantUnseen, start, p.EdgeFrom(c.Informer, controller).Site
		n.Call = p.DroppedCall(n.Change, controller)
	case len(p.Finalizers(change)) > 1, awaitsWatchedObject(p, n.Reconcile, c): // it may be meant to go last
		n.Variant, n.Severity = "waiting", analysis.Note
	case wroteInVain:
		n.Variant, n.Write = variantUnchanged, write
	}
	if confidence != analysis.Exact {
		n.Hints = []string{"unproven"}
	}
	p.ReportAs(finalizer, n)
}

// awaitsWatchedObject reports whether a reconcile deleted something, or found other objects whose removal
// would enqueue its key.
func awaitsWatchedObject(p *Pass, r analysis.ReconcileID, stuck *analysis.Change) bool {
	for id := range p.LatestWrites(r) {
		if w := &p.Writes[id]; w.Verb >= trace.VerbDelete && w.Accepted() {
			return true
		}
	}
	for id := range p.LatestReads(r) {
		read := &p.Reads[id]
		itself := read.Informer == stuck.Informer && read.Object == stuck.Object
		// A child that nobody has deleted will not go: the garbage collector waits for its owner.
		meta := p.Rec.Meta(p.Event(read.Seq).Val)
		idleChild := !read.List && !meta.Deleting && p.Rec.Text(meta.OwnerUID) == p.Rec.Object(stuck.Value).UID
		canGo := read.Count > 0 && !itself && !idleChild
		if canGo && p.Watches(p.ControllerOfReconcile(r), read.Informer) {
			return true
		}
	}
	return false
}

func stuckDeletionEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Writer: o.Change}, {Change: o.Change}}
	ran := append(steps, analysis.Step{Cause: p.FirstCause(o.Reconcile)}, analysis.Step{Read: p.FinalRead(o.Reconcile)})
	end := &analysis.Remark{Message: "finalizer-kept", Args: n.Args, Actor: evidence.Controller, Reconcile: o.Reconcile,
		Seq: p.Reconciles[o.Reconcile].End, Site: p.FinalSite(o.Reconcile)}
	switch n.Variant {
	case variantUnseen:
		c := &p.Changes[o.Change]
		ignored := &analysis.Remark{Message: "deletion-ignored", Actor: evidence.Cache, Informer: c.Informer, Seq: c.Seq, Site: n.Site}
		return append(steps, analysis.Step{Call: o.Call, Remark: ignored, Fault: "deletion-ignored"}) // the call, if it was recorded
	case variantUnchanged:
		return append(ran, analysis.Step{Write: o.Write, Fault: "no-op"}, analysis.Step{Result: o.Reconcile})
	case variantPolling:
		end.Message = "finalizer-polls"
	}
	return append(ran, analysis.Step{Result: o.Reconcile}, analysis.Step{Remark: end, Fault: "finalizer-kept"})
}
