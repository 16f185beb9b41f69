package rules

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

const (
	minLeaked  = 10          // identical informers or handlers that are still active
	minLeaking = 5           // the last reconciles of one key, which each add one
	startDelay = second / 20 // an informer starts in a goroutine, possibly after its reconcile has ended
)

// Leak reports reconciles that keep starting the same informer, or adding the same event handler.
var Leak = &Rule{
	Kind:         "leak",
	Thresholds:   map[string]any{"active": minLeaked, "reconciles": minLeaking},
	Lessons:      map[string]string{"": "lazy-cache@3", "handler": "slow-handler@3"},
	RecordedOnly: true,
	Run:          findLeaks,
	Evidence: func(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		added := &analysis.Remark{Message: "leak." + n.Variant, Actor: evidence.Controller, Target: evidence.Cache, Informer: n.Informer,
			Reconcile: o.Reconcile, Seq: o.Seq, Site: n.Site}
		return []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Read: readBeforeLeak(p, n, o)}, {Remark: added, Fault: "leak"}, {Result: o.Reconcile}}
	},
}

// readBeforeLeak returns a read that locates the reconciler if the leak has no site, or 0.
func readBeforeLeak(p *Pass, n *analysis.Finding, o analysis.Occurrence) (first analysis.ReadID) {
	for id := range p.LatestReads(o.Reconcile) {
		if n.Site == 0 && p.Reads[id].Seq < o.Seq {
			first = id
		}
	}
	return first
}

func findLeaks(p *Pass) {
	type identity struct {
		like trace.Component   // of a handler, only Name is set
		on   trace.ComponentID // a handler's informer
	}
	var copies grouped[identity, analysis.Finding]
	for _, run := range p.InformerRuns() {
		c := p.Rec.Components()[run.Informer]
		// A run that a gap restated has no list, so it is not counted twice.
		if run.Stopped == 0 && len(run.Lists) > 0 {
			copies.add(identity{like: c}, analysis.Finding{Variant: "informer", Seq: run.Lists[0], Informer: run.Informer, Site: c.Site})
		}
	}
	for _, b := range p.Backlogs() {
		if informer := p.Rec.ComponentOf(b.Listener); b.Added != 0 {
			copies.add(identity{trace.Component{Name: p.Rec.Parts()[b.Listener].Name}, informer},
				analysis.Finding{Variant: "handler", Seq: b.Added, Informer: informer, Listener: b.Listener, Site: p.Edge(b.Listener, 0).Site})
		}
	}
	for _, active := range copies.all {
		if len(active) >= minLeaked {
			sort.Slice(active, func(i, j int) bool { return active[i].Seq < active[j].Seq })
			reportLeak(p, active)
		}
	}
}

// reportLeak reports a key whose last reconciles each added a copy.
func reportLeak(p *Pass, copies []analysis.Finding) {
	// addedIn returns the first copy that was added while a reconcile ran, or 0.
	addedIn := func(id analysis.ReconcileID) analysis.Seq {
		r := &p.Reconciles[id]
		i := sort.Search(len(copies), func(i int) bool { return copies[i].Seq > r.Start })
		if i == len(copies) || p.At(copies[i].Seq) > p.Until(r.End)+startDelay {
			return 0
		}
		return copies[i].Seq
	}
	var longest []analysis.Occurrence
	adders := 0 // the keys that can have added a copy
	for _, key := range p.Keys {
		var streak []analysis.Occurrence
		var later analysis.Seq
		for _, id := range slices.Backward(key.Reconciles) {
			if p.Inconclusive(id) {
				continue
			}
			added := addedIn(id)
			if added == 0 || added == later {
				break
			}
			streak, later = append(streak, analysis.Occurrence{Reconcile: id, Seq: added}), added
		}
		if len(streak) > len(longest) {
			longest = streak
		}
		if slices.ContainsFunc(key.Reconciles, func(id analysis.ReconcileID) bool { return addedIn(id) != 0 }) {
			adders++
		}
	}
	// One copy for each object is a dynamic watch, whichever key happens to run when it is added.
	onePerKey := len(copies)-adders < minLeaking
	if len(longest) >= minLeaking && !onePerKey {
		n := copies[len(copies)-1]
		n.Severity, n.Count, n.Occurrences, n.Reconcile, n.Seq = analysis.Warning, len(copies), longest, longest[0].Reconcile, longest[0].Seq
		p.Report(n)
	}
}
