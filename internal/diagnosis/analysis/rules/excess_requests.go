package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minUncachedReads = 20 // at one line
	minListedItems   = 1000
	minItemsPerList  = 5
	manyGets         = 10 // in one reconcile
	minIdleWrites    = 10 // for one unchanged object

	variantEvents = "events"
	variantNoOp   = "no-op"
)

// ExcessRequests reports uncached reads in most reconciles, and repeated writes about objects that did
// not change.
var ExcessRequests = &Rule{
	Kind:         "excess-requests",
	Thresholds:   map[string]any{"reads": minUncachedReads, "writes": minIdleWrites},
	Lessons:      map[string]string{"": "get-hangs@7", variantEvents: "status-loop@6", variantNoOp: "needless-write@2"},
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
	var lines grouped[readLine, *analysis.Request]
	for i := range p.Requests {
		q := &p.Requests[i]
		subresource := !q.List && q.Query != 0 // no cache holds one
		if q.Reconcile != 0 && !q.ByInformer && !subresource && !p.IsExtra(q.Reconcile) {
			lines.add(readLine{p.ControllerOfReconcile(q.Reconcile), q.Resource, p.Frame(q.Site), q.List}, q)
		}
	}
	for line, requests := range lines.all {
		reportUncachedReads(p, line, requests)
	}
}

func reportUncachedReads(p *Pass, line readLine, requests []*analysis.Request) {
	reconciles, objects := map[analysis.ReconcileID]bool{}, map[trace.ID]bool{}
	var occurrences []analysis.Occurrence
	items := 0
	for _, q := range requests {
		reconciles[q.Reconcile], objects[q.Object] = true, true
		occurrences = append(occurrences, analysis.Occurrence{Seq: q.Sent, Reconcile: q.Reconcile})
		items += int(q.Count)
	}
	total, count := len(withoutExtras(p, p.Controllers[line.controller].Reconciles)), len(requests)
	if count < minUncachedReads || !most(len(reconciles), total) {
		return
	}
	largest := slices.MaxFunc(requests, func(a, b *analysis.Request) int { return cmp.Compare(a.Count, b.Count) })
	if p.IsInTestFile(largest.Site) {
		return
	}
	n := analysis.Finding{Count: count, Reconcile: largest.Reconcile, Seq: largest.Sent, Site: largest.Site, Occurrences: occurrences, Affected: keysOf(p, occurrences),
		Args: []string{"resource", p.ObjectKind(line.resource), "affected", explain.Count(len(reconciles)), "items", explain.Count(items), "largest", explain.Count(int(largest.Count))}}
	n.ExplainedBy = harmLoad
	cached := slices.ContainsFunc(p.Rec.Edges(), func(e trace.Edge) bool {
		informer := p.Rec.ComponentOf(e.Listener)
		return p.ControllerOf(e.To) == line.controller && p.ResourceOf(informer) == line.resource && !p.Rec.Components()[informer].MetadataOnly
	})
	if cached {
		n.Hints = []string{"cached"}
	}
	if line.list {
		// A short list costs no more than a Get, and a cache is worth its memory only for many items.
		long, worthACache := items >= minItemsPerList*count, cached || items >= minListedItems
		n.Variant, n.Severity = "list", warnIf(long && worthACache)
	} else {
		// One Get per reconcile is often deliberate: it keeps Secrets out of memory, or it needs the newest version.
		rereads := cached && count >= minUncachedReads*len(objects) && len(reconciles)*10 >= total*9
		n.Variant, n.Severity = "get", warnIf(rereads || count >= manyGets*len(reconciles))
	}
	if p.IsTest() && len(p.Controllers[line.controller].Caches) == 0 { // tests often pass in their own client
		n.Severity, n.Hints = analysis.Note, []string{"test"}
	}
	p.ReportAs(fmt.Sprint(line), n)
}

// findIdleWrites finds writes outside reconciles that keep changing nothing.
func findIdleWrites(p *Pass) {
	type line struct {
		analysis.Target
		site trace.ID
	}
	var lines grouped[line, analysis.WriteID]
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if w.Reconcile == 0 && p.IsNoOp(id) && shouldCompareFirst(w) && !p.ByTest(w) {
			lines.add(line{w.Target(), w.Site}, id)
		}
	}
	for _, writes := range lines.all {
		if len(writes) >= minIdleWrites {
			p.Report(analysis.Finding{Variant: variantNoOp, Severity: analysis.Warning, Count: len(writes), Write: writes[0],
				Seq: p.Writes[writes[0]].Sent, Occurrences: occurrencesOf(p, writes)})
		}
	}
}

// findRepeatedEvents finds Events that follow successful reconciles which changed nothing. An Event is
// named after its object, with a suffix that starts with a dot.
func findRepeatedEvents(p *Pass) {
	events := map[trace.ID][]analysis.WriteID{} // by the object's key
	for id := range analysis.WriteID(len(p.Writes)) {
		if w := &p.Writes[id]; p.IsEvent(w.Resource) && w.Accepted() {
			name := p.Rec.Text(w.Object)
			object, _ := p.Rec.Lookup(name[:max(0, strings.LastIndexByte(name, '.'))])
			events[object] = append(events[object], id)
		}
	}
	changes := map[trace.ID][]analysis.Seq{}
	for i := range p.Changes {
		if c := &p.Changes[i]; events[c.Object] != nil {
			changes[c.Object] = append(changes[c.Object], c.Seq)
		}
	}
	for k, key := range p.Keys {
		streak := longestIdleEvents(p, analysis.KeyID(k), events[key.Name], changes[key.Name])
		watched := changes[key.Name] != nil // otherwise the object can have changed unseen
		if watched && len(streak) >= minIdleWrites {
			p.ReportAs("", analysis.Finding{Variant: variantEvents, Severity: analysis.Warning, Count: len(streak),
				Reconcile: streak[0].Reconcile, Write: streak[0].Write, Occurrences: streak, Extent: analysis.Extent{ExplainedBy: harmLoad}})
			delete(events, key.Name) // another controller with this key did not send them too
		}
	}
}

// longestIdleEvents returns the most Events between two changes of an object, at most one per reconcile.
func longestIdleEvents(p *Pass, k analysis.KeyID, events []analysis.WriteID, changes []analysis.Seq) (longest []analysis.Occurrence) {
	var streak []analysis.Occurrence
	var previous analysis.ReconcileID
	for _, id := range events {
		w := &p.Writes[id]
		for len(changes) > 0 && changes[0] < w.Sent {
			changes, streak = changes[1:], nil
		}
		r := cmp.Or(w.Reconcile, p.ReconcileAt(k, w.Sent))
		if p.Reconciles[r].Key != k || !didNothing(p, r) {
			streak = nil
		} else if r != previous && !p.IsExtra(r) {
			streak = append(streak, analysis.Occurrence{Reconcile: r, Write: id})
		}
		previous = r
		if len(streak) > len(longest) {
			longest = streak
		}
	}
	return longest
}

// didNothing reports whether a reconcile succeeded and changed nothing but Events.
func didNothing(p *Pass, r analysis.ReconcileID) bool {
	for id := range p.LatestWrites(r) {
		if w := &p.Writes[id]; w.Accepted() && !p.IsEvent(w.Resource) {
			return false
		}
	}
	handsOver := p.FinalRead(r) == 0 // a queue that only passes keys to another does not know the result
	return p.Reconciles[r].OK() && !handsOver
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
	steps := []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}}
	switch n.Variant {
	case variantNoOp:
		return []analysis.Step{{Write: o.Write, Fault: "no-op"}}
	case variantEvents:
		return append(steps, analysis.Step{Result: o.Reconcile}, analysis.Step{Write: o.Write, Fault: "event"})
	}
	i, _ := slices.BinarySearchFunc(p.Requests, o.Seq, func(q analysis.Request, seq analysis.Seq) int { return cmp.Compare(q.Sent, seq) })
	read := requestStep(p, &p.Requests[i])
	read.Fault = "uncached"
	return append(steps, read)
}
