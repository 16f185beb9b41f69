package rules

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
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
		steps := []analysis.Step{{Cause: firstCause(p, o.Reconcile)}}
		if reads := p.ReadsOf(o.Reconcile); n.Site == 0 && len(reads) > 0 && p.Reads[reads[0]].Seq < o.Seq { // it locates the reconciler
			steps = append(steps, analysis.Step{Read: reads[0]})
		}
		return append(steps, analysis.Step{Remark: added, Fault: "leak"}, analysis.Step{Result: o.Reconcile})
	},
}

// copies is a set of identical informers or handlers.
type copies struct {
	added []analysis.Seq
	last  analysis.Finding
}

func findLeaks(p *Pass) {
	type identity struct {
		like trace.Component   // of a handler, only Name is set
		on   trace.ComponentID // a handler's informer
	}
	var sets []*copies
	index := map[identity]*copies{}
	add := func(like trace.Component, on trace.ComponentID, seq analysis.Seq, n analysis.Finding) {
		c := index[identity{like, on}]
		if c == nil {
			c = &copies{}
			index[identity{like, on}], sets = c, append(sets, c)
		}
		c.added, c.last = append(c.added, seq), n
	}
	// A gap restates what is active, which would count it twice.
	for _, run := range p.InformerRuns() {
		if c := p.Rec.Components()[run.Informer]; run.Stopped == 0 && run.Synced && len(run.Lists) > 0 && len(p.Gaps) == 0 {
			add(c, 0, run.Lists[0], analysis.Finding{Variant: "informer", Informer: run.Informer, Site: c.Site})
		}
	}
	for _, b := range p.Backlogs() {
		if informer := p.Rec.ComponentOf(b.Listener); b.Added != 0 {
			add(trace.Component{Name: p.Rec.Parts()[b.Listener].Name}, informer, b.Added,
				analysis.Finding{Variant: "handler", Informer: informer, Listener: b.Listener, Site: p.Edge(b.Listener, 0).Site})
		}
	}
	// One copy for each object is a dynamic watch, whichever controller happens to run when it is added.
	mostKeys := 0
	for i := range p.Controllers {
		mostKeys = max(mostKeys, len(p.Controllers[i].Keys))
	}
	for _, c := range sets {
		if len(c.added) >= minLeaked && len(c.added) > 2*mostKeys {
			sort.Slice(c.added, func(i, j int) bool { return c.added[i] < c.added[j] })
			reportLeak(p, c)
		}
	}
}

// reportLeak reports a key whose last reconciles each added a copy.
func reportLeak(p *Pass, c *copies) {
	for k := range p.Keys {
		key, n := &p.Keys[k], c.last
		for _, id := range slices.Backward(key.Reconciles) {
			r := &p.Reconciles[id]
			i := sort.Search(len(c.added), func(i int) bool { return c.added[i] > r.Start })
			if r.End == 0 || canceled(p, r.Error) {
				continue
			}
			repeated := len(n.Occurrences) > 0 && i < len(c.added) && c.added[i] == n.Occurrences[len(n.Occurrences)-1].Seq
			if i == len(c.added) || repeated || p.At(c.added[i]) > p.At(r.End)+startDelay {
				break
			}
			n.Occurrences = append(n.Occurrences, analysis.Occurrence{Reconcile: id, Seq: c.added[i]})
		}
		if len(n.Occurrences) >= minLeaking {
			n.Severity, n.Count, n.Reconcile, n.Seq = analysis.Warning, len(c.added), n.Occurrences[0].Reconcile, n.Occurrences[0].Seq
			p.Report(n)
			return
		}
	}
}
