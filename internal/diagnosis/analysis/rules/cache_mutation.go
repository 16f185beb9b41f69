package rules

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// CacheMutation reports that the program changed an object in an informer's cache.
var CacheMutation = &Rule{
	Kind:         "cache-mutation",
	Lessons:      map[string]string{"": "touching-the-cache@3"},
	RecordedOnly: true,
	Run:          findMutations,
	Evidence:     mutationEvidence,
}

func findMutations(p *Pass) {
	for _, m := range p.Mutations {
		byTest := m.Reconcile == 0 && p.IsTest() // a test can change what it has read without harm
		n := analysis.Finding{Variant: "changed", Severity: warnIf(!byTest), Proven: true, Count: 1, Informer: m.Informer, Reconcile: m.Reconcile, Seq: m.Seq,
			Read: readOfMutated(p, m), Write: writeOfMutated(p, m), Paths: pathsOf(m.Changes), Args: []string{"mutated", p.Rec.Text(m.Object)}}
		n.Site = cmp.Or(p.Reads[n.Read].Site, m.Site)
		p.Report(n)
	}
}

// writeOfMutated returns the write that revealed a mutation by sending the cached object, or 0.
func writeOfMutated(p *Pass, m analysis.Mutation) analysis.WriteID {
	const maxConcurrentWrites = 64
	first := sort.Search(len(p.Writes), func(i int) bool { return p.Writes[i].Sent > m.Seq })
	for id := first; m.Site != 0 && id < min(len(p.Writes), first+maxConcurrentWrites); id++ {
		if p.Writes[id].Object == m.Object {
			return analysis.WriteID(id)
		}
	}
	return 0
}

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
