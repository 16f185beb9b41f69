package rules

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// CacheMutation reports that the program changed an object in an informer's cache.
var CacheMutation = &Rule{
	Kind:         "cache-mutation",
	Lessons:      map[string]string{"": "touching-the-cache@3"},
	RecordedOnly: true,
	Run:          findMutations,
	Evidence:     mutationEvidence,
	HoldsInPart:  func(*analysis.Analysis, *analysis.Finding) bool { return true },
}

func findMutations(p *Pass) {
	for _, m := range p.Mutations {
		n := analysis.Finding{Variant: "changed", Severity: warnIf(m.Reconcile != 0 || !p.IsTest()), Count: 1, Informer: m.Informer, Reconcile: m.Reconcile, Seq: m.Seq,
			Read: readOfMutated(p, m), Paths: pathsOf(m.Changes), Args: []string{"mutated", p.Rec.Text(m.Object)}}
		n.Site = cmp.Or(p.Reads[n.Read].Site, m.Site)
		if m.Site != 0 {
			i, _ := slices.BinarySearchFunc(p.Writes, m.Seq, func(w analysis.Write, seq analysis.Seq) int { return cmp.Compare(w.Sent, seq) })
			later := p.Writes[i:min(len(p.Writes), i+maxConcurrentWrites)]
			if j := slices.IndexFunc(later, func(w analysis.Write) bool { return w.Object == m.Object }); j >= 0 {
				n.Write = analysis.WriteID(i + j)
			}
		}
		p.Report(n)
	}
}

// maxConcurrentWrites limits the search for the write that revealed a mutation.
const maxConcurrentWrites = 64

// readOfMutated returns the Get that returned a mutated object, or else the last List of its cache.
func readOfMutated(p *Pass, m analysis.Mutation) (list analysis.ReadID) {
	for id := range p.LatestReads(m.Reconcile) {
		switch read := &p.Reads[id]; {
		case read.Seq > m.Seq || read.Informer != m.Informer:
		case read.List:
			list = cmp.Or(list, id)
		case read.Object == m.Object:
			return id
		}
	}
	return list
}

func pathsOf(changes []trace.Change) (paths []string) {
	for _, c := range changes[:min(len(changes), maxPaths)] {
		paths = append(paths, c.String())
	}
	return paths
}

func mutationEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	i, _ := slices.BinarySearchFunc(p.Mutations, o.Seq, func(m analysis.Mutation, seq analysis.Seq) int { return cmp.Compare(m.Seq, seq) })
	m := p.Mutations[i]
	change := analysis.Step{Remark: &analysis.Remark{Message: "mutate", Args: []string{"mutated", p.Rec.Text(m.Object)},
		Actor: evidence.Controller, Target: evidence.Cache, Informer: m.Informer, Reconcile: o.Reconcile, Seq: o.Seq}}
	if paths := pathsOf(m.Changes); len(paths) > 0 {
		change.Remark.Result = paths[0]
	}
	if o.Read == 0 {
		change.Fault, change.Remark.Site = "mutation", n.Site
	}
	return []analysis.Step{{Read: o.Read, Fault: "shared-read"}, change, {Write: o.Write}}
}
