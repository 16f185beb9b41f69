package rules

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	variantTombstone = "tombstone"
	variantUnwatched = "unwatched"
	variantUnowned   = "unowned"
	variantNamespace = "namespace"
)

// DroppedEvent reports an event that should have enqueued a key and did not. It is a warning if a handler
// drops the event by a known mistake, and a note if an idle key has read something that changed afterwards.
var DroppedEvent = &Rule{
	Kind:    "dropped-event",
	Lessons: map[string]string{"": "fan-out@4", variantTombstone: "delete-never-seen@5", variantUnwatched: "fan-out@2"},
	Run: func(p *Pass) {
		findDroppedCalls(p)
		findUnownedChildren(p)
		findKeysWithoutNamespace(p)
		findChangedInputs(p)
	},
	Evidence: func(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		switch n.Variant {
		case variantUnwatched:
			return []analysis.Step{{Read: o.Read, Fault: n.Variant}, {Result: o.Reconcile}, {Writer: o.Change}, {Change: o.Change}}
		case variantUnowned:
			return []analysis.Step{{Write: o.Write, Fault: n.Variant}, {Writer: o.Change}, {Change: o.Change}, {Call: o.Call}}
		case variantNamespace:
			return []analysis.Step{{Change: o.Change}, {Cause: o.Cause, Fault: n.Variant}, {Read: o.Read}, {Result: o.Reconcile}}
		case variantTombstone: // compare it with an ordinary delete
			return []analysis.Step{{Change: p.Link(o.Cause).Change}, {Cause: o.Cause}, {Change: o.Change}, {Call: o.Call, Fault: n.Variant}}
		}
		return []analysis.Step{{Read: o.Read}, {Writer: o.Change}, {Change: o.Change}, {Call: o.Call, Fault: n.Variant}}
	},
}

// findDroppedCalls finds handlers that drop a DeletedFinalStateUnknown, and generation predicates on kinds
// that have no generation.
func findDroppedCalls(p *Pass) {
	habits := sync.OnceValue(func() *handlerHabits { return habitsOf(p) })
	for id := range analysis.CallID(len(p.Calls)) {
		call := &p.Calls[id]
		c := &p.Changes[call.Change]
		isTombstone := c.Type == analysis.Deleted && c.Relist
		byGeneration := strings.Contains(p.Rec.Text(call.FilteredBy), "GenerationChanged") && p.Rec.Meta(c.Value).Generation == 0
		if !call.Dropped() || !isTombstone && !byGeneration {
			continue
		}
		h, edge := habits(), p.Edge(call.Listener, 0)
		n := analysis.Finding{Severity: analysis.Warning, Count: 1, Call: id, Change: call.Change, Seq: call.Start, Listener: call.Listener,
			Controller: p.ControllerOf(edge.To), Informer: c.Informer, Site: edge.Site}
		read := h.lastRead[use{n.Controller, c.Informer, c.Object}]
		n.Key = cmp.Or(h.lastKey[use{n.Controller, c.Informer, c.Object}], p.Reconciles[p.Reads[read].Reconcile].Key)
		caresAboutIt := n.Key != 0
		var matters bool
		if isTombstone {
			n.Variant, n.Cause = variantTombstone, h.ordinaryDelete[call.Listener]
			n.Site = cmp.Or(p.Causes[n.Cause].Site, n.Site)
			matters = n.Cause != 0 && (caresAboutIt || !h.ignoresDeletes[call.Listener])
		} else {
			n.Variant, n.Args, n.Paths = "generation", []string{"predicate", p.Rec.Text(call.FilteredBy)}, contentPaths(p, call.Change)
			if p.Reads[read].Seq < c.Seq {
				n.Read = read
			}
			w, _ := p.Writer(call.Change)
			ownWrite := p.Keys[p.KeyOfWrite(w)].Controller == n.Controller
			matters = caresAboutIt && !ownWrite && len(n.Paths) > 0
		}
		anotherHandlerServedIt := h.served[delivery{call.Change, n.Controller}]
		if matters && !anotherHandlerServedIt {
			p.Report(n)
		}
	}
}

// use is an object in a cache, as one controller uses it.
type use struct {
	controller analysis.ControllerID
	informer   trace.ComponentID
	object     trace.ID
}

type delivery struct {
	change     analysis.ChangeID
	controller analysis.ControllerID
}

// handlerHabits is what controllers and their handlers usually do with objects.
type handlerHabits struct {
	served         map[delivery]bool
	lastKey        map[use]analysis.KeyID // that an event of the object enqueued
	lastRead       map[use]analysis.ReadID
	ordinaryDelete map[uint16]analysis.CauseID // by listener
	ignoresDeletes map[uint16]bool
}

func habitsOf(p *Pass) *handlerHabits {
	h := &handlerHabits{map[delivery]bool{}, map[use]analysis.KeyID{}, map[use]analysis.ReadID{}, map[uint16]analysis.CauseID{}, map[uint16]bool{}}
	isOrdinaryDelete := func(call *analysis.Call) bool { return call.Type == analysis.Deleted && !p.Changes[call.Change].Relist }
	for id := range analysis.CauseID(len(p.Causes)) {
		c := &p.Causes[id]
		call, controller := &p.Calls[c.Call], p.Keys[c.Key].Controller
		h.served[delivery{call.Change, controller}] = true
		h.lastKey[use{controller, p.Rec.ComponentOf(call.Listener), call.Object}] = c.Key
		if isOrdinaryDelete(call) {
			h.ordinaryDelete[call.Listener] = id
		}
	}
	for i := range p.Calls {
		if call := &p.Calls[i]; call.Dropped() && isOrdinaryDelete(call) {
			h.ignoresDeletes[call.Listener] = true
		}
	}
	for id := range analysis.ReadID(len(p.Reads)) {
		read := &p.Reads[id]
		h.lastRead[use{p.ControllerOfReconcile(read.Reconcile), read.Informer, read.Object}] = id
	}
	return h
}

// contentPaths returns the fields outside metadata and status that a change modified.
func contentPaths(p *Pass, id analysis.ChangeID) []string {
	d, _ := p.Diff(id)
	return pathsOf(slices.DeleteFunc(slices.Clone(d.Changes), func(c trace.Change) bool { return sectionOf(c) == "metadata" || sectionOf(c) == "status" }))
}

// findChangedInputs finds idle keys whose last reconcile got an object, or did not find it, before it was
// created, changed or deleted.
func findChangedInputs(p *Pass) {
	explained := map[analysis.KeyID]bool{} // by one of the warnings
	for _, n := range p.list {
		for _, k := range n.Affected {
			explained[k] = true
		}
	}
	for k := range analysis.KeyID(len(p.Keys)) {
		last := p.ReconcileAt(k, analysis.Latest)
		for id := range p.LatestReads(last) {
			read := &p.Reads[id]
			change := p.Cached(read.Informer, read.Object)
			if explained[k] || !outdates(p, change, read) {
				continue
			}
			idle, isIdle := p.IdleSince(k, p.Changes[change].Seq)
			readerIsGone := p.OwnObject(last).Type == analysis.Deleted // its inputs no longer matter
			if !isIdle || idle.Last != last || readerIsGone {
				continue
			}
			d, _ := p.Diff(change)
			n := analysis.Finding{Variant: variantUnwatched, Severity: analysis.Note, Count: 1, Reconcile: last, Read: id, Change: change,
				Informer: read.Informer, Paths: pathsOf(d.Changes), Site: read.Site, Call: p.DroppedCall(change, p.Keys[k].Controller)}
			if n.Call != 0 {
				n.Variant, n.Listener = "filtered", p.Calls[n.Call].Listener
				n.Site = p.Edge(n.Listener, p.Keys[k].Controller).Site
			}
			p.Report(n)
			explained[k] = true
		}
	}
}

// outdates reports whether a change makes the result of a read wrong without the reader knowing.
func outdates(p *Pass, id analysis.ChangeID, read *analysis.Read) bool {
	c := &p.Changes[id]
	if c.Seq < read.Seq {
		return false
	}
	w, confidence := p.Writer(id)
	d, recorded := p.Diff(id)
	mayBeOwnWrite := confidence == analysis.Unknown || p.KeyOfWrite(w) == p.Reconciles[read.Reconcile].Key
	sameContent := recorded && len(d.Changes) == 0
	cameAndWent := read.Count == 0 && c.Type == analysis.Deleted
	return !mayBeOwnWrite && !sameContent && !cameAndWent
}
