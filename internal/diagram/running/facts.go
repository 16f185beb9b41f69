package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Facts are what one version of a real object says about itself. The graph never changes them.
type Facts struct {
	health.Status
	// Group names the objects that share its colour: its owner, or with a Revision, that revision.
	Group string
	Node  string

	// These are set only in a chain.
	Parent      string // the token of its owner, if that kind has a row
	IsParentKey bool   // the owner is in the first row
}

func (f *Facts) namesRevision() bool { return f.Revision != "" && f.Group != "" }

// noFacts are those of an object that has not said anything.
var noFacts = &Facts{}

// Feed is a simulated informer of real objects.
type Feed struct {
	Informer
	Rec    *trace.Recorder
	Prefix string // before its keys, so that each token has its own name
	// Facts returns those of an object of Rec, or nil.
	Facts func(version trace.ID) *Facts
	// Added returns the Add in the first feed's recorder that a NoteTake has led to, or 0. The first feed has none.
	Added func(note uint64) (add uint64)
}

// NewLive returns the graph of real objects. The first feed also has the workqueue. Several feeds are drawn as a chain.
func NewLive(feeds ...Feed) *Graph {
	g := New(feeds[0].Rec)
	g.plan.feeds, g.objects.owners.avoidsRed = nil, true
	var informers []Informer
	for i, f := range feeds {
		f.ID = trace.ComponentID(i)
		g.plan.feeds = append(g.plan.feeds, &feed{Feed: f})
		informers = append(informers, f.Informer)
	}
	if len(feeds) > 1 {
		g.chain = newChain(informers)
		g.plan.chain, g.plan.mapped, g.objects.isChain = g.chain, map[uint64]*change{}, true
	}
	return g
}

// FactsOf returns the facts with which a cached object is drawn. They are empty for any other token.
func (g *Graph) FactsOf(token string) *Facts {
	if o := g.objects.byKey[token]; o != nil && o.cached {
		return o.facts
	}
	return noFacts
}

// scaleNoteTime is how long an owner says that it was scaled, or has finished a rollout.
const scaleNoteTime = 8 * time.Second

// states counts the cached objects by state.
type states struct {
	counts  map[health.State]int
	failing []*object
}

func (s *states) count(o *object, by int) {
	if s.counts == nil {
		s.counts = map[health.State]int{}
	}
	s.counts[o.facts.State] += by
	switch {
	case o.facts.State != health.Failing:
	case by > 0:
		s.failing = append(s.failing, o)
	default:
		s.failing = slices.DeleteFunc(s.failing, func(other *object) bool { return other == o })
	}
}

// describe gives an object the facts of the version that the cache is about to store.
func (g *Graph) describe(o *object, f *Facts) {
	c := &g.cache
	if f == nil {
		return
	}
	if f.Revision != "" && f.Group != o.owner.name { // a StatefulSet's Pod has the same name in each revision
		g.regroup(o, g.revisionOf(o.key, f))
	}
	if !o.cached || f.Status == o.facts.Status {
		o.facts = f
		return
	}
	c.states.count(o, -1)
	o.facts = f
	c.states.count(o, 1)
	c.version++
}

// revisionOf returns the colour of an object that belongs to a revision.
func (g *Graph) revisionOf(key string, f *Facts) *owner {
	o := g.objects.owners.meet(namespaceOf(key), f.Group)
	if g.like != nil && o.known == 0 {
		o.colour = g.like.revisionOf(key, f).colour
	}
	return o
}

// regroup changes the owner of an object. The sets are sorted by owner, so it must leave them meanwhile.
func (g *Graph) regroup(o *object, to *owner) {
	c, wasCached, exists := &g.cache, o.cached, o.exists
	entries := c.entriesOf(o)
	for _, entry := range entries {
		c.file(entry, o, -1, c.changedAt)
	}
	c.entriesOf(o) // a set applies a removal when it is read
	c.store(o, false, c.changedAt)
	c.objects.put(o, false)
	c.objects.sorted()
	if owned := c.owners[o.owner]; owned != nil && owned.count == 0 {
		c.dropOwner(o.owner)
	}

	g.objects.setExists(o, false)
	o.owner.known--
	o.owner = to
	o.owner.known++
	g.objects.setExists(o, exists)

	c.store(o, wasCached, c.changedAt)
	for _, entry := range entries {
		c.file(entry, o, 1, c.changedAt)
	}
}

// entriesOf returns the index entries that list an object.
func (c *cache) entriesOf(o *object) (entries []string) {
	for _, x := range c.indexes {
		for value, filed := range x.values {
			keys := filed.keys.sorted()
			if at := filed.keys.position(o); at < len(keys) && keys[at] == o {
				entries = append(entries, x.name+"="+value)
			}
		}
	}
	return entries
}
