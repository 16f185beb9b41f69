package link

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// Step is one link of a chain, with its relation to the previous one.
type Step struct {
	*Node
	Relation string // "" in the first step
	Via      string // the field of a reference, or the name of an owner, an autoscaler or a Service
	Timing
}

func (e edge) step() Step { return Step{e.effect, e.relation, e.via, e.Timing} }

// maxSteps limits the causes in a chain, and its effects.
const maxSteps = 4

// chain builds the Chain of one problem.
type chain struct {
	*graph
	*Problem
	from, to time.Time
	shown    map[*history.Record]bool
	// pacer is the last series in the chain. The responses of dependents and Endpoints are counted against it.
	pacer *Node
}

// addChain builds a problem's chain from these steps:
//
//  1. Up to four causes, and the lead. A note about a program's status ends here, because it can be polling.
//  2. The objects that share the first one, or else up to four symptoms, each set off by the previous one.
//  3. The workload that the last step scales.
//  4. The dependents of the last step, and the Endpoints of their Pods.
//
// A step of the last two sorts needs no observation, but must follow the earlier steps in time.
func (g *graph) addChain(p *Problem) {
	lead := p.Lead
	if len(lead.Writes) < 2 {
		return
	}
	c := &chain{graph: g, Problem: p, shown: map[*history.Record]bool{}}
	c.from, c.to = p.Period()
	c.addCauses(lead, maxSteps)
	p.LeadAt = len(p.Chain) - 1
	if lead.level() == detect.Note && lead.isReport() && !lead.isBuiltIn() {
		return
	}
	c.addSharers()
	if p.Sharers == nil {
		for range maxSteps {
			c.addEffect()
		}
	}
	c.addScaleTarget()
	c.addResponses()
}

// add appends a step. The rollouts of several workloads for one cause share a step.
func (c *chain) add(s Step) {
	c.pacer = s.Node
	if s.Relation == Uses {
		all := *s.Node
		for _, e := range c.effects[c.causes[s.Node].cause] {
			if e.relation == Uses && e.effect != s.Node {
				all.Records = slices.Concat(all.Records, e.effect.Records)
				all.Writes = slices.Concat(all.Writes, e.effect.Writes)
			}
		}
		s.Node = &all
	}
	for _, o := range s.Records {
		c.shown[o] = true
	}
	c.Chain = append(c.Chain, s)
}

// addCauses adds the steps up to a node, and the node.
func (c *chain) addCauses(n *Node, limit int) {
	e, caused := c.causes[n]
	if caused && limit > 0 && e.isShown() {
		c.addCauses(e.cause, limit-1)
		c.add(e.step())
		return
	}
	if n != c.Lead { // what it did long before says nothing about the lead
		if writes := n.Writes.Between(c.from.Add(-c.Lead.Rhythm.Period*3/4), c.to); writes != nil {
			c.add(Step{Node: n.with(writes)})
			return
		}
	}
	c.addRoot(n)
}

func (e edge) isShown() bool { return e.relation != same && e.relation != reports }

// with returns a copy of a node that has only some of its writes.
func (n *Node) with(writes history.Run) *Node {
	part := newNode(n.Records, n.Path, writes)
	part.Seen = n.Seen
	part.Object = n.Object
	return part
}

// addRoot adds the first node. For a pile of colliding revisions, the owner's count of collisions comes before it.
func (c *chain) addRoot(n *Node) {
	owner := c.Find(c.Lead.Seen.Owner)
	if owner == nil || c.Lead.Seen.Variant != detect.VariantCollision {
		c.add(Step{Node: n})
		return
	}
	collisions := newNode([]*history.Record{owner}, detect.CollisionPath, owner.SamplesOf(detect.CollisionPath).Run(detect.CollisionPath))
	c.add(Step{Node: collisions})
	c.add(Step{n, Owned, owner.Ref.Name, timingOf(collisions, n)})
}

// addEffect adds the first symptom that the last series sets off through a reference, or that is a rollout.
// addResponses adds the other dependents.
func (c *chain) addEffect() {
	for _, e := range c.effects[c.pacer] {
		isStep := e.relation != Owned || e.effect.Is(detect.KindRollout)
		if isStep && e.isShown() && slices.Contains(c.Symptoms, e.effect) {
			c.add(e.step())
			return
		}
	}
}

// addSharers finds the Sharers. They become the second step, unless one of them already is.
func (c *chain) addSharers() {
	var sharers []*history.Record
	var field string
	first := c.Chain[0].Node
	for _, r := range c.referrersOf(first.Object) {
		if r.Path == cmp.Or(field, r.Path) && timingOf(first, plainNode(r.Record)).responds() {
			sharers = append(sharers, r.Record)
			field = r.Path
		}
	}
	if len(sharers) < 2 {
		return
	}
	c.Sharers = sharers
	c.SharedIn = field
	if len(c.Chain) == 1 {
		c.addGroup(sharers, Names, field)
	}
}

// addScaleTarget adds the workload that an autoscaler scales, if its replicas respond.
func (c *chain) addScaleTarget() {
	const replicas = "spec.replicas"
	scaler := c.pacer
	for _, r := range c.Find(scaler.Object).References() {
		if r.Path != scaleTarget {
			continue
		}
		for _, target := range c.targetsOf(r) {
			n := newNode([]*history.Record{target}, replicas, target.Changes.Of(replicas).Between(c.from, c.to))
			if timing := timingOf(scaler, n); timing.responds() {
				c.add(Step{n, Scaled, scaler.Object.Name, timing})
				return
			}
		}
	}
}

// addResponses adds the dependents of the last step, and the Endpoints of the Pods.
func (c *chain) addResponses() {
	last := c.Chain[len(c.Chain)-1].Records
	owner := last[0].Ref.Name
	if len(last) > 1 {
		owner = last[0].Life.Prefix + "*"
	}
	var owned []*history.Record
	level := last
	for range history.MaxNesting {
		level = c.below(level, c.dependents)
		owned = append(owned, level...)
	}
	if c.addGroup(owned, Owned, owner) {
		last = slices.Concat(last, owned)
	}
	if endpoints := c.below(last, c.endpoints); len(endpoints) > 0 {
		c.addGroup(endpoints, Selected, cmp.Or(endpoints[0].Owner.Name, endpoints[0].Ref.Name))
	}
}

// below returns the objects to which an index leads from some objects, each at most once in a chain.
func (c *chain) below(level []*history.Record, index map[*history.Record][]*history.Record) (next []*history.Record) {
	for _, o := range level {
		for _, related := range index[o] {
			if !c.shown[related] {
				c.shown[related] = true
				next = append(next, related)
			}
		}
	}
	return next
}

// addGroup adds some objects as one step if they respond, and reports whether they do.
func (c *chain) addGroup(records []*history.Record, relation, via string) bool {
	if len(records) == 0 {
		return false
	}
	n := newNode(records, "", changesOf(records).Between(c.from, c.to))
	timing := timingOf(c.pacer, n)
	if timing.responds() {
		c.Chain = append(c.Chain, Step{n, relation, via, timing})
	}
	return timing.responds()
}

// Period returns the time from the start of the lead to a round after its end.
func (p *Problem) Period() (from, to time.Time) {
	seen := p.Lead.Seen
	return seen.First.Add(-history.MaxSkew), seen.Last.Add(max(p.Lead.Rhythm.Period, minLag))
}
