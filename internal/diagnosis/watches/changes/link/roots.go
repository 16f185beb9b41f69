package link

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// Problem is an observation, with what probably causes it and what it explains.
type Problem struct {
	Lead     *Node
	Symptoms []*Node
	// Chain leads from the first cause to the last effects, and has the Lead at LeadAt. It is empty if the
	// history of the Lead is gone.
	Chain  []Step
	LeadAt int
	// Sharers are several objects that name the first step's object in one field, and change with it.
	Sharers  []*history.Record
	SharedIn string   // that field
	Deleter  *Deleter // can be nil
	// Earlier and Driver are series in the same rounds that have no edge to the problem; see coincidence.go.
	Earlier, Driver *Step
}

// Problems groups notes and warnings, which are sorted by importance, into problems in the same order.
func Problems(s *history.Store, seen []detect.Observation) []*Problem {
	if len(seen) == 0 {
		return nil
	}
	g := newGraph(s, seen)
	g.chooseCauses()
	observed := g.nodes[:len(seen)]
	byLead := g.group(observed)
	var all []*Problem
	for _, n := range observed {
		if p := byLead[n]; p != nil {
			g.addChain(p)
			all = append(all, p)
		}
	}
	g.addCoincidences(all)
	for _, p := range all[:min(len(all), maxSought)] {
		p.Deleter = g.deleterOf(p.Lead)
	}
	return all
}

// byStrength lists the relations that say most first.
var byStrength = []string{Uses, Owned, same, Scaled, reports, Names, Named}

// chooseCauses gives each node its strongest edge that closes no cycle. The relation decides first, then the level of
// the cause, and then how many rounds it precedes. The nodes without a cause are the roots.
func (g *graph) chooseCauses() {
	edges := g.edges()
	slices.SortStableFunc(edges, func(a, b edge) int {
		return cmp.Or(
			slices.Index(byStrength, a.relation)-slices.Index(byStrength, b.relation),
			int(b.cause.level()-a.cause.level()),
			b.preceded-a.preceded,
		)
	})
	for _, e := range edges {
		if _, chosen := g.causes[e.effect]; !chosen && !g.leadsTo(e.effect, e.cause) {
			g.causes[e.effect] = e
			g.effects[e.cause] = append(g.effects[e.cause], e)
		}
	}
}

// pathTo returns the nodes from a node's root to the node.
func (g *graph) pathTo(n *Node) (path []*Node) {
	for ; n != nil; n = g.causes[n].cause {
		path = append(path, n)
	}
	slices.Reverse(path)
	return path
}

func (g *graph) leadsTo(cause, effect *Node) bool { return slices.Contains(g.pathTo(effect), cause) }

// origin is what the nodes of one problem have in common: a root, or an owner that is being deleted.
type origin struct {
	root    *Node
	deleted history.Ref
}

func (g *graph) originOf(n *Node) origin {
	path := g.pathTo(n)
	if i := slices.IndexFunc(path, (*Node).isDuringDeletion); i >= 0 {
		return origin{deleted: path[i].Seen.Owner}
	}
	if n.Is(detect.KindStuck) {
		return origin{deleted: n.Object}
	}
	return origin{root: path[0]}
}

func (n *Node) isDuringDeletion() bool {
	return n.Seen != nil && n.Seen.Variant == detect.VariantDeleting
}

// group returns the problems by their leads. Among nodes with one origin, the most serious one that is closest to the
// root leads. Each other node is a symptom if that one covers it, and else leads a problem of its own.
func (g *graph) group(observed []*Node) map[*Node]*Problem {
	depths := map[*Node]int{}
	for _, n := range observed {
		depths[n] = len(g.pathTo(g.standsFor(n)))
		if g.isHarmlessAlone(n) {
			depths[n] += len(g.nodes) // after all others
		}
	}
	sorted := slices.Clone(observed)
	slices.SortStableFunc(sorted, func(a, b *Node) int { return cmp.Or(int(b.level()-a.level()), depths[a]-depths[b]) })

	byLead, byOrigin := map[*Node]*Problem{}, map[origin][]*Problem{}
	for _, n := range sorted {
		key := g.originOf(n)
		known := byOrigin[key]
		if i := slices.IndexFunc(known, func(p *Problem) bool { return g.covers(p.Lead, n) }); i >= 0 {
			known[i].Symptoms = append(known[i].Symptoms, n)
			continue
		}
		byLead[n] = &Problem{Lead: n}
		byOrigin[key] = append(known[:min(len(known), maxRelated)], byLead[n])
	}
	return byLead
}

// isHarmlessAlone reports whether a node is a loop below 0.8 changes a second that starts rollouts. The rollouts are
// its harm, so they lead.
func (g *graph) isHarmlessAlone(n *Node) bool {
	rolls := slices.ContainsFunc(g.effects[n], func(e edge) bool { return e.effect.Is(detect.KindRollout) })
	return rolls && n.Is(detect.KindLoop) && !n.Seen.HasHighRate()
}

// standsFor returns the warning in whose place a node of rollouts leads, or else the node itself.
func (g *graph) standsFor(n *Node) *Node {
	cause := g.causes[n].cause
	if cause == nil || !n.Is(detect.KindRollout) {
		return n
	}
	if cause.level() == detect.Warning && g.isHarmlessAlone(cause) {
		return cause
	}
	return n
}

// covers reports whether a lead accounts for another node with its origin. It covers every note. It covers a warning
// if one of the two leads to the other, except as the cases say.
func (g *graph) covers(lead, n *Node) bool {
	switch {
	case n.level() == detect.Note:
		return true
	case lead.isDuringDeletion(): // it explains all recreations, and why the deletion is stuck
		return true
	case n.Seen.Variant == detect.VariantEvicted: // someone decides to evict
		return false
	case n.Is(detect.KindPile) && lead.Is(detect.KindLoop): // no loop makes an owner forget what it created
		return false
	case n.Is(detect.KindRollout) && lead.Is(detect.KindRollout): // one input restarts several workloads
		return true
	}
	return g.leadsTo(g.standsFor(lead), n) || g.leadsTo(n, lead)
}
