package rules

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const minNoOps = 10 // reconciles

// NoOpWrite reports a controller that sends a write that changes nothing in most of its reconciles.
var NoOpWrite = &Rule{
	Kind:       "no-op-write",
	Thresholds: map[string]any{"least": minNoOps},
	Lessons:    map[string]string{"": "needless-write@2"},
	Unit:       "reconciles",
	Run: func(p *Pass) {
		findNoOpWrites(p)
		addRestoredFields(p)
	},
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		return []analysis.Step{{Cause: firstCause(p, o.Reconcile)}, {Read: readBefore(p, o.Write)}, {Write: o.Write, Fault: "no-op"}}
	},
}

// noOpSite counts the reconciles in which one line sent a write that changed nothing.
type noOpSite struct {
	count int
	last  analysis.WriteID
}

func findNoOpWrites(p *Pass) {
	for c := range p.Controllers {
		var writes []analysis.WriteID // one for each reconcile
		for _, id := range p.Controllers[c].Reconciles {
			if w := p.LastWrite(id, analysis.NoOp); w != 0 {
				writes = append(writes, w)
			}
		}
		if len(writes) >= minNoOps && len(writes)*2 > len(p.Controllers[c].Reconciles) {
			reportNoOps(p, writes)
		}
	}
}

// reportNoOps reports one finding for a controller. Its example is from the most frequent line.
func reportNoOps(p *Pass, writes []analysis.WriteID) {
	var sites []*noOpSite
	byFrame, updates := map[trace.Frame]*noOpSite{}, 0
	for _, last := range writes {
		counted, updated := []*noOpSite{}, false
		for id := range p.LatestWrites(p.Writes[last].Reconcile) {
			if effect, _ := p.Effect(id); effect != analysis.NoOp {
				continue
			}
			frame := p.Frame(p.Writes[id].Site)
			if byFrame[frame] == nil {
				byFrame[frame] = &noOpSite{}
				sites = append(sites, byFrame[frame])
			}
			if site := byFrame[frame]; !slices.Contains(counted, site) {
				site.count, site.last, counted = site.count+1, id, append(counted, site)
			}
			updated = updated || p.Writes[id].Verb != trace.VerbApply && (p.Writes[id].Verb != trace.VerbPatch || p.Writes[id].Subresource == 0)
		}
		if updated {
			updates++
		}
	}
	sort.SliceStable(sites, func(i, j int) bool { return sites[i].count > sites[j].count })
	var lines []string
	for _, site := range sites[:min(len(sites), maxPaths)] {
		lines = append(lines, p.Site(p.Writes[site.last].Site)+" ×"+explain.Count(site.count))
	}

	// Server-side apply is meant to be sent on every reconcile, and many operators end each one with a status patch.
	n := analysis.Finding{Variant: "write", Severity: warnIf(updates*2 > len(writes))}
	if len(sites) > 1 {
		n.Facts = []analysis.Fact{{Label: "sites", Value: strings.Join(lines, ", ")}}
	}
	top, byKey := p.Frame(p.Writes[sites[0].last].Site), map[analysis.KeyID][]analysis.WriteID{}
	var keys []analysis.KeyID
	for _, id := range writes {
		r := p.Writes[id].Reconcile
		for other := range p.LatestWrites(r) {
			if effect, _ := p.Effect(other); effect == analysis.NoOp && p.Frame(p.Writes[other].Site) == top {
				id = other
			}
		}
		k := p.Reconciles[r].Key
		if byKey[k] == nil {
			keys = append(keys, k)
		}
		byKey[k] = append(byKey[k], id)
	}
	for _, k := range keys {
		n.Count, n.Occurrences, n.Write = len(byKey[k]), occurrencesOf(p, byKey[k]), byKey[k][0]
		for _, id := range byKey[k] {
			if p.Frame(p.Writes[id].Site) == top {
				n.Write = id
			}
		}
		n.Reconcile = p.Writes[n.Write].Reconcile
		_, n.Confidence = p.Effect(n.Write)
		p.ReportAs("", n)
	}
}
