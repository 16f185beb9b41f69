package link

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// Two series in one namespace that repeat in the same rounds can have one cause, even if no owner or reference
// connects them. Two timers with one period look the same, so this is only mentioned: it makes no root and no symptom.
// A problem needs three rounds and a period of four seconds, because anything coincides with a faster one.

// maxSought limits the problems that are compared.
const maxSought = 20

func (g *graph) addCoincidences(all []*Problem) {
	sought := all[:min(len(all), maxSought)]
	for _, p := range sought {
		if len(p.Lead.Rhythm.Rounds) < history.MinRounds || p.Lead.Rhythm.Period < 2*minLag {
			continue
		}
		p.Driver = g.driverOf(p)
		if p.LeadAt == 0 {
			p.Earlier = earlierThan(p.Lead, sought)
		}
	}
}

// earlierThan returns the lead of another problem that comes less than half a period before a node, or nil.
func earlierThan(n *Node, problems []*Problem) *Step {
	for _, p := range problems {
		recordsWork := p.Lead.isReport() || p.Lead.Is(detect.KindPile) // a pile can be a history
		if p.Lead.Object.Namespace != n.Object.Namespace || recordsWork {
			continue
		}
		t := timingOf(p.Lead, n)
		ahead, _ := near(n.Rhythm.Rounds, p.Lead.Rhythm.Times, n.Rhythm.Period/2, 0)
		justBefore := 4*ahead >= 3*t.rounds && t.Within > 0 && t.Within < n.Rhythm.Period/2
		if t.inStep && t.explains() && justBefore {
			return &Step{Node: p.Lead, Timing: t}
		}
	}
	return nil
}

// driverOf returns the only custom resource that the lead's writer updates within two seconds of three in four
// rounds, and in about twice as many rounds at most, or nil.
// A program reports its work in the object that asks for it.
func (g *graph) driverOf(p *Problem) *Step {
	lead := p.Lead
	var drivers []*Step
	for _, o := range g.repeating {
		nearby := o.Ref.Namespace == lead.Object.Namespace && o.Ref.Kind != lead.Object.Kind
		if !nearby || !conventions.IsCustom(o.Ref.Group) {
			continue
		}
		known := slices.ContainsFunc(p.Chain, func(s Step) bool { return slices.Contains(s.Records, o) })
		if known || slices.Contains(g.Owners(lead.Object), o.Ref) {
			continue
		}
		n := plainNode(o)
		together, _ := near(lead.Rhythm.Rounds, n.Rhythm.Times, minLag, minLag)
		sameRounds := 4*together >= 3*len(lead.Rhythm.Rounds) && len(n.Rhythm.Rounds) <= 2*len(lead.Rhythm.Rounds)+1
		if sameRounds && n.sharesWriter(lead) {
			drivers = append(drivers, &Step{Node: n})
		}
	}
	if len(drivers) != 1 {
		return nil
	}
	return drivers[0]
}
