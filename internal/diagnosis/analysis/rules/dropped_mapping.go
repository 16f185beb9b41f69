package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// This file has the variants of DroppedEvent in which a handler maps an event to no key, or to a wrong one.

// findUnownedChildren finds objects that a controller creates and watches with Owns, but that have no
// controller reference. Another client then changed one, and its creator stayed idle.
func findUnownedChildren(p *Pass) {
	owns := make([]analysis.ControllerID, len(p.Rec.Parts())) // by listener
	for _, e := range p.Rec.Edges() {
		if e.Kind == "Owns" {
			owns[e.Listener] = p.ControllerOf(e.To)
		}
	}
	works := make([]bool, len(owns)) // the listener has enqueued a key
	for i := range p.Calls {
		if call := &p.Calls[i]; call.Enqueued > 0 {
			works[call.Listener] = true
		}
	}
	for id := range analysis.CallID(len(p.Calls)) {
		call := &p.Calls[id]
		c := &p.Changes[call.Change]
		mappedToNoKey := call.Dropped() && call.FilteredBy == 0
		if owns[call.Listener] == 0 || !mappedToNoKey || p.Rec.Meta(p.Changes[c.Previous].Value).OwnerUID != 0 {
			continue
		}
		create, paths := p.creationOf(call.Change), contentPaths(p, call.Change)
		k := p.KeyOfWrite(create)
		writer, confidence := p.Writer(call.Change)
		ownChild := p.Keys[k].Controller == owns[call.Listener]
		byAnotherClient := confidence != analysis.Unknown && p.KeyOfWrite(writer) == 0
		needsRepair := c.Type == analysis.Deleted || len(paths) > 0
		if !ownChild || !byAnotherClient || !needsRepair {
			continue
		}
		idle, isIdle := p.IdleSince(k, c.Seq)
		ranSince := p.Reconciles[idle.Last].Start > c.Seq
		if !isIdle || ranSince || !p.objectExists(k) {
			continue
		}
		// A controller whose other children have an owner may leave this one without, and a test cleans up.
		mayBeIntended := works[call.Listener] || p.IsTest()
		p.Report(analysis.Finding{Variant: variantUnowned, Severity: warnIf(!mayBeIntended), Count: 1, Key: k, Write: create,
			Call: id, Change: call.Change, Seq: c.Seq, Informer: c.Informer, Listener: call.Listener, Paths: paths})
	}
}

// findKeysWithoutNamespace finds handlers that enqueue only the name of a namespaced object.
func findKeysWithoutNamespace(p *Pass) {
	reported := map[analysis.KeyID]bool{}
	for k := range analysis.KeyID(len(p.Keys)) {
		_, name, _ := strings.Cut(p.KeyName(k), "/")
		bare, _ := p.Rec.Lookup(name)
		wrong := p.KeyOf(p.Keys[k].Controller, bare)
		if wrong != 0 && !reported[wrong] && findsNothing(p, wrong) && p.objectExists(k) {
			reported[wrong] = true
			reportKeyWithoutNamespace(p, k, wrong)
		}
	}
}

// findsNothing reports whether each reconcile of a key only failed, or looked for its object in vain.
func findsNothing(p *Pass, k analysis.KeyID) bool {
	for _, r := range p.Keys[k].Reconciles {
		reads := p.ReadsOf(r)
		readsMore := slices.ContainsFunc(reads, func(id analysis.ReadID) bool {
			return p.Reads[id].Count > 0 || p.Reads[id].Object != p.Keys[k].Name
		})
		needsNoObject := len(reads) == 0 && p.Reconciles[r].OK()
		if p.FinalWrite(r) != 0 || readsMore || needsNoObject {
			return false
		}
	}
	return true
}

func reportKeyWithoutNamespace(p *Pass, meant, wrong analysis.KeyID) {
	for _, id := range p.Keys[wrong].Causes {
		cause := &p.Causes[id]
		call := &p.Calls[cause.Call]
		if cause.Call == 0 || cause.Reconcile == 0 {
			continue
		}
		edge := p.Edge(call.Listener, p.Keys[wrong].Controller)
		n := analysis.Finding{Variant: variantNamespace, Severity: analysis.Warning, Count: 1, Key: meant, Other: wrong, Reconcile: cause.Reconcile,
			Cause: id, Call: cause.Call, Change: call.Change, Read: p.FinalRead(cause.Reconcile), Seq: cause.Seq, Listener: call.Listener, Site: edge.Site,
			Args: []string{"wrong", p.KeyName(wrong), "mapper", cmp.Or(p.Rec.Text(call.Mapper), edge.Mapper, p.Rec.Parts()[call.Listener].Name)}}
		n.Extent = analysis.Extent{Spans: p.Lasting(cause.Seq, 0), Reach: []analysis.KeyID{wrong}, Explains: harmWrongKey}
		p.Report(n)
	}
}

// creationOf returns this process's write that created the object of a change, or 0.
func (p *Pass) creationOf(id analysis.ChangeID) analysis.WriteID {
	const reach = 100 // versions
	for range reach {
		if p.Changes[id].Type == analysis.Added {
			w, _ := p.Writer(id)
			return w
		}
		id = p.Changes[id].Previous
	}
	return 0
}

// objectExists reports whether the object of a key is in the cache that its controller watches with For, and is
// not being deleted.
func (p *Pass) objectExists(k analysis.KeyID) bool {
	return slices.ContainsFunc(p.Rec.Edges(), func(e trace.Edge) bool {
		if e.Kind != "For" || p.ControllerOf(e.To) != p.Keys[k].Controller {
			return false
		}
		id := p.Cached(p.Rec.ComponentOf(e.Listener), p.Keys[k].Name)
		return id != 0 && p.Changes[id].Type != analysis.Deleted && !p.Rec.Meta(p.Changes[id].Value).Deleting
	})
}
