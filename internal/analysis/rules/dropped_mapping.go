package rules

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis"
)

// This file has the variants of DroppedEvent in which a handler maps an event to no key, or to a wrong one.

// findUnownedChildren finds objects that a controller creates and watches with Owns, but that have no
// controller reference. Someone else then changed one, and its creator never ran again.
func findUnownedChildren(p *Pass) {
	owns := map[uint16]analysis.ControllerID{} // by listener
	for _, e := range p.Rec.Edges() {
		if e.Kind == "Owns" {
			owns[e.Listener] = p.ControllerOf(e.To)
		}
	}
	if len(owns) == 0 {
		return
	}
	var suspects []analysis.CallID
	works := map[uint16]bool{} // the listener has enqueued a key
	for id := range analysis.CallID(len(p.Calls)) {
		call := &p.Calls[id]
		switch c := &p.Changes[call.Change]; {
		case owns[call.Listener] == 0:
		case call.Enqueued > 0:
			works[call.Listener] = true
		case call.End != 0 && call.FilteredBy == 0 && call.Kind == analysis.ByEvent && c.Previous != 0 &&
			p.Rec.Meta(p.Changes[c.Previous].Value).OwnerUID == 0 && (c.Type == analysis.Deleted || len(contentPaths(p, call.Change)) > 0):
			suspects = append(suspects, id)
		}
	}
	for _, id := range suspects {
		call := &p.Calls[id]
		c, controller := &p.Changes[call.Change], owns[call.Listener]
		create := creationOf(p, call.Change)
		k := p.Reconciles[p.Writes[create].Reconcile].Key
		writer, confidence := p.Writer(call.Change)
		if p.Keys[k].Controller != controller || confidence == analysis.Unknown || p.Writes[writer].Reconcile != 0 {
			continue
		}
		last := &p.Reconciles[p.ReconcileAt(k, analysis.Latest)]
		if last.Outcome != analysis.Succeeded || last.Start > c.Seq || len(p.Pending(k, analysis.Latest)) > 0 || quietFor(p, controller, c.Seq) < second || !exists(p, k) {
			continue
		}
		// A controller whose other children have an owner may leave this one without on purpose.
		p.Report(analysis.Finding{Variant: "unowned", Severity: warnIf(!works[call.Listener] && !p.IsTest()), Count: 1, Key: k, Write: create,
			Call: id, Change: call.Change, Seq: c.Seq, Informer: c.Informer, Listener: call.Listener, Paths: contentPaths(p, call.Change)})
	}
}

// creationOf returns this process's write that created the object of a change, or 0.
func creationOf(p *Pass, id analysis.ChangeID) analysis.WriteID {
	const reach = 100 // versions
	for n := 0; n < reach && p.Changes[id].Type != analysis.Added; n++ {
		id = p.Changes[id].Previous
	}
	if id == 0 || p.Changes[id].Type != analysis.Added {
		return 0
	}
	if w, confidence := p.Writer(id); confidence != analysis.Unknown {
		return w
	}
	return 0
}

// exists reports whether the object of a key is in the cache that its controller watches with For, and is
// not being deleted.
func exists(p *Pass, k analysis.KeyID) bool {
	for _, e := range p.Rec.Edges() {
		if e.Kind != "For" || e.To != p.Controllers[p.Keys[k].Controller].Component {
			continue
		}
		id := p.Cached(p.Rec.ComponentOf(e.Listener), p.Keys[k].Name)
		if c := &p.Changes[id]; id != 0 && c.Type != analysis.Deleted && !p.Rec.Meta(c.Value).Deleting {
			return true
		}
	}
	return false
}

// findKeysWithoutNamespace finds handlers that enqueue only the name of a namespaced object.
func findKeysWithoutNamespace(p *Pass) {
	type name struct {
		controller analysis.ControllerID
		text       string
	}
	bare := map[name]analysis.KeyID{}
	for k := analysis.KeyID(1); int(k) < len(p.Keys); k++ {
		if text := p.KeyName(k); !strings.Contains(text, "/") && findsNothing(p, k) {
			bare[name{p.Keys[k].Controller, text}] = k
		}
	}
	for k := analysis.KeyID(1); int(k) < len(p.Keys) && len(bare) > 0; k++ {
		_, text, _ := strings.Cut(p.KeyName(k), "/")
		its := name{p.Keys[k].Controller, text}
		if wrong := bare[its]; wrong != 0 && exists(p, k) {
			delete(bare, its)
			reportKeyWithoutNamespace(p, k, wrong)
		}
	}
}

// findsNothing reports whether a key was reconciled, and no reconcile wrote anything or read an object.
func findsNothing(p *Pass, k analysis.KeyID) bool {
	for _, r := range p.Keys[k].Reconciles {
		for range p.LatestWrites(r) {
			return false
		}
		missed := p.Reconciles[r].Outcome == analysis.Failed
		for id := range p.LatestReads(r) {
			if read := &p.Reads[id]; read.List || read.Count > 0 || read.Object != p.Keys[k].Name {
				return false
			}
			missed = true
		}
		if !missed && p.Reconciles[r].End != 0 {
			return false
		}
	}
	return len(p.Keys[k].Reconciles) > 0
}

func reportKeyWithoutNamespace(p *Pass, meant, wrong analysis.KeyID) {
	for _, id := range p.Keys[wrong].Causes {
		cause := &p.Causes[id]
		call := &p.Calls[cause.Call]
		edge := p.Edge(call.Listener, p.Keys[wrong].Controller)
		if cause.Call == 0 || cause.Reconcile == 0 || edge.Kind == "For" {
			continue
		}
		n := analysis.Finding{Variant: "namespace", Severity: analysis.Warning, Count: 1, Key: meant, Other: wrong, Reconcile: cause.Reconcile,
			Cause: id, Call: cause.Call, Seq: cause.Seq, Listener: call.Listener, Site: edge.Site,
			Args: []string{"wrong", p.KeyName(wrong), "mapper", cmp.Or(p.Rec.Text(call.Mapper), edge.Mapper, p.Rec.Parts()[call.Listener].Name)}}
		if call.Kind == analysis.ByEvent {
			n.Change = call.Change
		}
		for read := range p.LatestReads(cause.Reconcile) {
			n.Read = read
		}
		p.Report(n)
	}
}
