package rules

import (
	"cmp"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

// DroppedEvent reports an event that should have enqueued a key and did not.
var DroppedEvent = &Rule{
	Kind:    "dropped-event",
	Lessons: map[string]string{"": "fan-out@4", "tombstone": "delete-never-seen@5", "unwatched": "fan-out@2"},
	Run: func(p *Pass) {
		findDroppedCalls(p)
		findUnownedChildren(p)
		findKeysWithoutNamespace(p)
		findUnwatchedReads(p)
	},
	Explains: []analysis.Kind{"keeps-failing"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return cause.Variant == "namespace" && cause.Controller == symptom.Controller && !strings.Contains(p.KeyName(symptom.Key), "/")
	},
	Evidence: func(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		switch n.Variant {
		case "unwatched":
			return []analysis.Step{{Read: o.Read, Fault: "unwatched"}, {Result: o.Reconcile}, {Writer: o.Change}, {Change: o.Change}}
		case "unowned":
			return []analysis.Step{{Write: o.Write, Fault: "unowned"}, {Writer: o.Change}, {Change: o.Change}, {Call: o.Call}}
		case "namespace":
			return []analysis.Step{{Change: o.Change}, {Cause: o.Cause, Fault: "namespace"}, {Read: o.Read}, {Result: o.Reconcile}}
		}
		steps := []analysis.Step{{Read: o.Read}, {Writer: o.Change}, {Change: o.Change}, {Call: o.Call, Fault: n.Variant}}
		if n.Variant == "tombstone" { // compare it with an ordinary delete
			steps[0], steps[1] = analysis.Step{Change: p.Calls[p.Causes[o.Cause].Call].Change}, analysis.Step{Cause: o.Cause}
		}
		return steps
	},
}

func findDroppedCalls(p *Pass) {
	var suspects []analysis.Finding
	ignoresDeletes := map[uint16]bool{} // by listener
	for id := range analysis.CallID(len(p.Calls)) {
		call := &p.Calls[id]
		if call.Enqueued > 0 || call.End == 0 || call.Change == 0 || call.Kind != analysis.ByEvent {
			continue
		}
		n := analysis.Finding{Severity: analysis.Warning, Count: 1, Call: id, Change: call.Change, Seq: call.Start, Listener: call.Listener}
		switch c := &p.Changes[call.Change]; {
		case c.Type == analysis.Deleted && !c.Relist:
			ignoresDeletes[call.Listener] = true
		case c.Type == analysis.Deleted:
			n.Variant = "tombstone"
		case c.Type == analysis.Updated && call.FilteredBy != 0 && p.Rec.Meta(c.Value).Generation == 0 &&
			strings.Contains(p.Rec.Text(call.FilteredBy), "GenerationChanged"):
			if n.Paths = contentPaths(p, call.Change); len(n.Paths) > 0 {
				n.Variant, n.Args = "generation", []string{"predicate", p.Rec.Text(call.FilteredBy)}
			}
		}
		if n.Variant != "" {
			suspects = append(suspects, n)
		}
	}
	if len(suspects) > 0 {
		confirmDrops(p, suspects, ignoresDeletes)
	}
}

// confirmDrops reports the suspects that mattered to their controller.
func confirmDrops(p *Pass, suspects []analysis.Finding, ignoresDeletes map[uint16]bool) {
	type delivery struct {
		change     analysis.ChangeID
		controller analysis.ControllerID
	}
	type subject struct {
		listener uint16
		object   trace.ID
	}
	served, keyOf, ordinaryDelete := map[delivery]bool{}, map[subject]analysis.KeyID{}, map[uint16]analysis.CauseID{}
	for id := range analysis.CauseID(len(p.Causes)) {
		if c := &p.Causes[id]; c.Call != 0 {
			call := &p.Calls[c.Call]
			served[delivery{call.Change, p.Keys[c.Key].Controller}] = true
			keyOf[subject{call.Listener, call.Object}] = c.Key
			if call.Type == analysis.Deleted && !p.Changes[call.Change].Relist {
				ordinaryDelete[call.Listener] = id
			}
		}
	}
	lastRead := map[subject]analysis.ReadID{} // by informer instead of listener
	for id := range analysis.ReadID(len(p.Reads)) {
		if read := &p.Reads[id]; !read.List {
			lastRead[subject{uint16(read.Informer), read.Object}] = id
		}
	}
	for _, n := range suspects {
		edge, c := p.Edge(n.Listener, 0), &p.Changes[n.Change]
		n.Controller, n.Informer, n.Site = p.ControllerOf(edge.To), c.Informer, edge.Site
		n.Key = keyOf[subject{n.Listener, c.Object}]
		if read := lastRead[subject{uint16(c.Informer), c.Object}]; p.Keys[p.Reconciles[p.Reads[read].Reconcile].Key].Controller == n.Controller {
			n.Key = cmp.Or(n.Key, p.Reconciles[p.Reads[read].Reconcile].Key)
			if n.Variant == "generation" && p.Reads[read].Seq < c.Seq {
				n.Read = read
			}
		}
		w, _ := p.Writer(n.Change)
		ownWrite := p.Keys[p.Reconciles[p.Writes[w].Reconcile].Key].Controller == n.Controller
		if n.Variant == "tombstone" {
			n.Cause = ordinaryDelete[n.Listener]
			n.Site = cmp.Or(p.Causes[n.Cause].Site, n.Site)
			if n.Cause == 0 || n.Key == 0 && ignoresDeletes[n.Listener] {
				continue
			}
		} else if n.Key == 0 || ownWrite { // nothing shows that the controller cares about this object
			continue
		}
		if n.Controller != 0 && !served[delivery{n.Change, n.Controller}] {
			p.Report(n)
		}
	}
}

// droppedCall returns a call of one of a controller's handlers that enqueued nothing for a change, or 0.
func droppedCall(p *Pass, change analysis.ChangeID, c analysis.ControllerID) analysis.CallID {
	const reach = 1000 // calls after the change; a handler that lags further is not found
	first := sort.Search(len(p.Calls), func(i int) bool { return p.Calls[i].Start >= p.Changes[change].Seq })
	for id := first; id < min(len(p.Calls), first+reach); id++ {
		if call := &p.Calls[id]; call.Change == change && call.End != 0 && call.Enqueued == 0 && p.Edge(call.Listener, c).To == p.Controllers[c].Component {
			return analysis.CallID(id)
		}
	}
	return 0
}

// contentPaths returns the fields outside metadata and status that a change modified.
func contentPaths(p *Pass, id analysis.ChangeID) (paths []string) {
	d, _ := p.Diff(id)
	for _, c := range d.Changes {
		if len(c.Path) > 0 && c.Path[0] != "metadata" && c.Path[0] != "status" && len(paths) < maxPaths {
			paths = append(paths, c.String())
		}
	}
	return paths
}

// findUnwatchedReads finds keys whose last reconcile read an object that has changed since.
func findUnwatchedReads(p *Pass) {
	explained := map[analysis.KeyID]bool{}
	for _, n := range p.list {
		for _, k := range n.Affected {
			explained[k] = true
		}
	}
	for k := analysis.KeyID(1); int(k) < len(p.Keys); k++ {
		last := p.ReconcileAt(k, analysis.Latest)
		if p.Reconciles[last].Outcome != analysis.Succeeded || explained[k] {
			continue
		}
		for id := range p.LatestReads(last) {
			read := &p.Reads[id]
			change := p.Cached(read.Informer, read.Object)
			c := &p.Changes[change]
			if read.List || read.Live || c.Seq < read.Seq || c.Type != analysis.Updated || quietFor(p, p.Keys[k].Controller, c.Seq) < second {
				continue
			}
			w, confidence := p.Writer(change)
			paths := contentPaths(p, change)
			if len(paths) > 0 && confidence != analysis.Unknown && p.Reconciles[p.Writes[w].Reconcile].Key != k && len(p.Pending(k, analysis.Latest)) == 0 {
				n := analysis.Finding{Variant: "unwatched", Severity: analysis.Note, Count: 1, Reconcile: last, Read: id, Change: change,
					Informer: read.Informer, Paths: paths, Site: read.Site}
				if n.Call = droppedCall(p, change, p.Keys[k].Controller); n.Call != 0 {
					n.Variant, n.Listener = "filtered", p.Calls[n.Call].Listener
					n.Site = p.Edge(n.Listener, p.Keys[k].Controller).Site
				}
				p.Report(n)
				break
			}
		}
	}
}
