package rules

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minUncachedReads = 20 // at one line
	minListedItems   = 1000
	minItemsPerList  = 5
	manyGets         = 10 // in one reconcile
	minIdleWrites    = 10 // for one unchanged object
)

// ExcessRequests reports uncached reads in most reconciles, and repeated writes about objects that did
// not change.
var ExcessRequests = &Rule{
	Kind:         "excess-requests",
	Thresholds:   map[string]any{"reads": minUncachedReads, "writes": minIdleWrites},
	Lessons:      map[string]string{"": "get-hangs@7", "events": "status-loop@6", "no-op": "needless-write@2"},
	RecordedOnly: true,
	Unit:         "requests",
	Run: func(p *Pass) {
		findUncachedReads(p)
		findIdleWrites(p)
		findRepeatedEvents(p)
	},
	Evidence: excessRequestsEvidence,
}

// readLine is the uncached reads of one resource at one line of one controller.
type readLine struct {
	controller analysis.ControllerID
	resource   trace.ComponentID
	frame      trace.Frame
	list       bool
}

func findUncachedReads(p *Pass) {
	var lines []readLine
	requests, frames := map[readLine][]*analysis.Request{}, map[trace.ID]trace.Frame{}
	for i := range p.Requests {
		q := &p.Requests[i]
		if q.Reconcile == 0 || q.ByInformer || !q.List && q.Query != 0 { // no cache holds a subresource
			continue
		}
		if _, ok := frames[q.Site]; !ok {
			frames[q.Site] = p.Frame(q.Site)
		}
		line := readLine{p.Keys[p.Reconciles[q.Reconcile].Key].Controller, q.Resource, frames[q.Site], q.List}
		if requests[line] == nil {
			lines = append(lines, line)
		}
		requests[line] = append(requests[line], q)
	}
	for _, line := range lines {
		if len(requests[line]) >= minUncachedReads {
			reportUncachedReads(p, line, requests[line])
		}
	}
}

func reportUncachedReads(p *Pass, line readLine, requests []*analysis.Request) {
	reconciles, objects := map[analysis.ReconcileID]bool{}, map[trace.ID]bool{}
	items, largest := 0, requests[0]
	for _, q := range requests {
		reconciles[q.Reconcile], objects[q.Object] = true, true
		if items += int(q.Count); q.Count > largest.Count {
			largest = q
		}
	}
	total, count := len(p.Controllers[line.controller].Reconciles), len(requests)
	if len(reconciles)*2 <= total {
		return
	}
	watched := slices.ContainsFunc(p.Rec.Edges(), func(e trace.Edge) bool {
		informer := p.Rec.ComponentOf(e.Listener)
		return e.To == p.Controllers[line.controller].Component && p.ResourceOf(informer) == line.resource && !p.Rec.Components()[informer].MetadataOnly
	})
	n := analysis.Finding{Variant: "get", Count: count, Reconcile: largest.Reconcile, Seq: largest.Sent, Site: largest.Site,
		Args: []string{"resource", p.ObjectKind(line.resource), "affected", explain.Count(len(reconciles)), "items", explain.Count(items), "largest", explain.Count(int(largest.Count))}}
	// One Get per reconcile is often deliberate: it keeps Secrets out of memory, or it needs the newest version.
	rereads := watched && count >= minUncachedReads*len(objects) && len(reconciles)*10 >= total*9
	n.Severity = warnIf(rereads || count >= manyGets*len(reconciles))
	if line.list {
		n.Variant, n.Severity = "list", warnIf(items >= minItemsPerList*count && (watched || items >= minListedItems))
	}
	if watched {
		n.Hints = []string{"cached"}
	}
	for _, q := range sample(requests, analysis.MaxOccurrences) {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Seq: q.Sent, Reconcile: q.Reconcile})
	}
	p.ReportAs(fmt.Sprint(line), n)
	setAffected(p, &p.list[len(p.list)-1], maps.Keys(reconciles))
}

// setAffected sets the keys of a finding that was reported once for many reconciles.
func setAffected(p *Pass, n *analysis.Finding, reconciles iter.Seq[analysis.ReconcileID]) {
	var keys []analysis.KeyID
	for r := range reconciles {
		keys = append(keys, p.Reconciles[r].Key)
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	n.Keys, n.Affected = len(keys), keys[:min(len(keys), analysis.MaxAffected)]
}

// findIdleWrites finds writes outside reconciles that keep changing nothing.
func findIdleWrites(p *Pass) {
	type target struct {
		resource     trace.ComponentID
		object, site trace.ID
	}
	var targets []target
	noOps := map[target][]analysis.WriteID{}
	for id := analysis.WriteID(1); int(id) < len(p.Writes); id++ {
		w := &p.Writes[id]
		if w.Reconcile != 0 || w.Verb != trace.VerbUpdate && w.Verb != trace.VerbPatch {
			continue
		}
		// A test's own writes are not the controller's.
		if effect, _ := p.Effect(id); effect == analysis.NoOp && !strings.HasSuffix(p.Frame(w.Site).File, "_test.go") {
			t := target{w.Resource, w.Object, w.Site}
			if noOps[t] == nil {
				targets = append(targets, t)
			}
			noOps[t] = append(noOps[t], id)
		}
	}
	for _, t := range targets {
		if writes := noOps[t]; len(writes) >= minIdleWrites {
			p.Report(analysis.Finding{Variant: "no-op", Severity: analysis.Warning, Count: len(writes), Write: writes[0],
				Seq: p.Writes[writes[0]].Sent, Occurrences: writeOccurrences(p, writes)})
		}
	}
}

// writeOccurrences is occurrencesOf for writes that have no reconcile.
func writeOccurrences(p *Pass, writes []analysis.WriteID) []analysis.Occurrence {
	list := occurrencesOf(p, writes)
	for i := range list {
		list[i].Seq = p.Writes[list[i].Write].Sent
	}
	return list
}

// findRepeatedEvents finds Events that follow successful reconciles which changed nothing. An Event is
// named after its object, with a suffix that starts with a dot.
func findRepeatedEvents(p *Pass) {
	events := map[trace.ID][]analysis.WriteID{} // by the object's key
	for id := range p.Writes {
		w := &p.Writes[id]
		if resource := p.Rec.Components()[w.Resource].Resource; resource != "events" && resource != "events.events.k8s.io" || !w.Accepted() {
			continue
		}
		name := p.Rec.Text(w.Object)
		if object, ok := p.Rec.Lookup(name[:max(0, strings.LastIndexByte(name, '.'))]); ok && object != 0 {
			events[object] = append(events[object], analysis.WriteID(id))
		}
	}
	changes := map[trace.ID][]analysis.Seq{}
	for i := 0; i < len(p.Changes) && len(events) > 0; i++ {
		if c := &p.Changes[i]; len(events[c.Object]) >= minIdleWrites {
			changes[c.Object] = append(changes[c.Object], c.Seq)
		}
	}
	for k, key := range p.Keys {
		if len(changes[key.Name]) == 0 {
			continue
		}
		if streak := longestIdleEvents(p, analysis.KeyID(k), events[key.Name], changes[key.Name]); len(streak) >= minIdleWrites {
			p.ReportAs("", analysis.Finding{Variant: "events", Severity: analysis.Warning, Count: len(streak),
				Reconcile: streak[0].Reconcile, Write: streak[0].Write, Occurrences: streak})
			delete(changes, key.Name) // another controller with this key did not send them too
		}
	}
}

// longestIdleEvents returns the most Events between two changes of an object, at most one per reconcile.
func longestIdleEvents(p *Pass, k analysis.KeyID, events []analysis.WriteID, changes []analysis.Seq) (longest []analysis.Occurrence) {
	var streak []analysis.Occurrence
	for _, id := range events {
		w := &p.Writes[id]
		for len(changes) > 0 && changes[0] < w.Sent {
			changes, streak = changes[1:], nil
		}
		r := cmp.Or(w.Reconcile, p.ReconcileAt(k, w.Sent))
		// A queue that only hands keys to another reads nothing, and does not know the result.
		idle := p.Reconciles[r].OK() && p.Reconciles[r].Key == k && len(p.ReadsOf(r)) > 0
		for other := range p.LatestWrites(r) {
			idle = idle && (p.Writes[other].Resource == w.Resource || !p.Writes[other].Accepted())
		}
		if !idle {
			streak = nil
		} else if len(streak) == 0 || streak[len(streak)-1].Reconcile != r {
			streak = append(streak, analysis.Occurrence{Reconcile: r, Write: id})
		}
		if len(streak) > len(longest) {
			longest = streak
		}
	}
	return longest
}

// requestStep returns the step for an uncached read.
func requestStep(p *Pass, q *analysis.Request) analysis.Step {
	m := &analysis.Remark{Message: "uncached-get", Actor: evidence.Controller, Target: evidence.Server, Reconcile: q.Reconcile, Informer: q.Resource,
		Seq: q.Sent, Duration: p.Until(q.Answered) - p.At(q.Sent), Site: q.Site,
		Args: []string{"object", p.Rec.Text(q.Object), "n", explain.Count(int(q.Count))}}
	if q.List {
		m.Message = "uncached-list"
	}
	if q.Code != 0 {
		m.Result = explain.Count(int(q.Code))
	}
	return analysis.Step{Remark: m}
}

func excessRequestsEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Cause: firstCause(p, o.Reconcile)}}
	switch n.Variant {
	case "no-op":
		return []analysis.Step{{Write: o.Write, Fault: "no-op"}}
	case "events":
		return append(steps, analysis.Step{Result: o.Reconcile}, analysis.Step{Write: o.Write, Fault: "event"})
	}
	i, _ := slices.BinarySearchFunc(p.Requests, o.Seq, func(q analysis.Request, seq analysis.Seq) int { return cmp.Compare(q.Sent, seq) })
	read := requestStep(p, &p.Requests[i])
	read.Fault = "uncached"
	return append(steps, read)
}
