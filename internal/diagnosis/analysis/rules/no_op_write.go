package rules

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const minNoOps = 10 // reconciles

// NoOpWrite reports a controller that sends a write that changes nothing in most of its reconciles. It is a
// note for the kinds of write that are meant to be sent every time.
var NoOpWrite = &Rule{
	Kind:       "no-op-write",
	Thresholds: map[string]any{"least": minNoOps},
	Lessons:    map[string]string{"": "needless-write@2"},
	Unit:       "reconciles",
	Run: func(p *Pass) {
		for _, c := range p.Controllers {
			findNoOpWrites(p, withoutExtras(p, c.Reconciles))
		}
	},
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		return []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Read: p.ReadBefore(o.Write)}, {Write: o.Write, Fault: "no-op"}}
	},
	ExplainedBy: harmLoad,
}

// shouldCompareFirst reports whether a write is one to skip if nothing differs. Server-side apply is meant
// to be sent on every reconcile, and many operators end each one with a status patch.
func shouldCompareFirst(w *analysis.Write) bool {
	return w.Verb == trace.VerbUpdate || w.Verb == trace.VerbDelete || w.Verb == trace.VerbPatch && w.Subresource == 0
}

// findNoOpWrites reports one finding for a controller. Its example is from the most frequent line.
func findNoOpWrites(p *Pass, reconciles []analysis.ReconcileID) {
	var lines grouped[trace.Frame, analysis.WriteID] // one write for each reconcile
	affected, avoidable := map[analysis.ReconcileID]analysis.WriteID{}, map[analysis.ReconcileID]bool{}
	for _, r := range reconciles {
		for id := range p.LatestWrites(r) {
			if !p.IsNoOp(id) {
				continue
			}
			w := &p.Writes[id]
			affected[r] = id
			if shouldCompareFirst(w) {
				avoidable[r] = true
			}
			line := p.Frame(w.Site)
			if earlier := lines.values[line]; earlier == nil || p.Writes[earlier[len(earlier)-1]].Reconcile != r {
				lines.add(line, id)
			}
		}
	}
	if len(affected) < minNoOps || !most(len(affected), len(reconciles)) {
		return
	}
	sort.SliceStable(lines.keys, func(i, j int) bool { return len(lines.values[lines.keys[i]]) > len(lines.values[lines.keys[j]]) })
	top := lines.keys[0]
	n := analysis.Finding{Variant: "write", Severity: warnIf(most(len(avoidable), len(affected))), Paths: restoredFields(p, top)}
	if shouldCompareFirst(&p.Writes[slices.Max(lines.values[top])]) { // a field that is not stored makes the comparison fail
		n.ExplainedBy = harmFutile
	}
	if n.Paths != nil {
		n.Hints = []string{"restored"}
	}
	var counts []string
	for _, line := range lines.keys[:min(len(lines.keys), maxPaths)] {
		writes := lines.values[line]
		counts = append(counts, p.Site(p.Writes[writes[0]].Site)+" ×"+explain.Count(len(writes)))
	}
	if len(counts) > 1 {
		n.Facts = []analysis.Fact{{Label: "sites", Value: strings.Join(counts, ", ")}}
	}
	examples := map[analysis.KeyID]analysis.WriteID{}
	for _, id := range lines.values[top] {
		affected[p.Writes[id].Reconcile], examples[p.KeyOfWrite(id)] = id, id
	}
	var byKey grouped[analysis.KeyID, analysis.WriteID]
	for _, id := range slices.Sorted(maps.Values(affected)) {
		byKey.add(p.KeyOfWrite(id), id)
	}
	for k, writes := range byKey.all {
		n.Count, n.Occurrences, n.Write = len(writes), occurrencesOf(p, writes), cmp.Or(examples[k], writes[0])
		n.Reconcile = p.Writes[n.Write].Reconcile
		_, n.Confidence = p.Effect(n.Write)
		p.ReportAs("", n)
	}
}

// restoredFields returns the fields that a line changes in vain, because the server sets them again.
func restoredFields(p *Pass, line trace.Frame) []string {
	for _, d := range slices.Backward(p.WriteDiffs) {
		_, restored, _ := splitChanges(p, d)
		if len(restored) > 0 && p.IsNoOp(d.Write) && p.Frame(p.Writes[d.Write].Site) == line {
			return pathsOf(restored)
		}
	}
	return nil
}
