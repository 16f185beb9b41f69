package running

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// MaxChain is the most informers that a chain can have.
const MaxChain = maxRows

// chain is the caches of several kinds that own each other, as drawn. The objects of the first row are the keys.
type chain struct {
	rows    []chainRow
	states  states
	count   int
	version int // changes if the rows must be painted again

	rowsVersion int       // changes with families
	families    []*family // sorted by name, without that of Unowned
	byKey       map[string]*family
	colours     map[string]*colouring // by the key of the top owner
	hasOlder    bool                  // an object that is drawn belongs to an older revision
	isLinked    bool
	judgedAt    [2]int64 // see judge
	expiring    []mark   // deleted objects, and notes of a scale or a rollout
}

type chainRow struct {
	Informer
	objects []*object // by serial, with those that were just deleted
	count   int
}

// member is what an object has only in a chain.
type member struct {
	row         int
	isListed    bool // in its row
	changedAt   time.Duration
	notedAt     time.Duration // when it was last scaled, finished a rollout, or failed as a Pod
	wanted      int           // the replicas before that
	newest      *object       // its child with the latest revision, such as a Deployment's current ReplicaSet
	hasNamesake bool          // a top owner in another namespace has the same name
}

func newChain(informers []Informer) *chain {
	c := &chain{byKey: map[string]*family{}, colours: map[string]*colouring{}}
	for _, inf := range informers {
		c.rows = append(c.rows, chainRow{Informer: inf})
	}
	return c
}

func (g *Graph) informers() (all []Informer) {
	for _, row := range g.chain.rows {
		all = append(all, row.Informer)
	}
	return all
}

func (c *chain) rowOf(informer trace.ComponentID) int {
	return slices.IndexFunc(c.rows, func(r chainRow) bool { return r.ID == informer })
}

// meet returns the object of a token. f can be nil.
func (c *chain) meet(all *objects, row int, key string, f *Facts) *object {
	o := all.byKey[key]
	switch {
	case o != nil:
	case row == 0:
		o = all.add(key, c.colourOf(key, false), true)
	default:
		o = all.add(key, c.colourOf(Unowned, false), false)
		o.row = row
	}
	if f != nil && !o.isListed { // its children can need its owner before the cache has it
		o.facts = f
		o.owner = c.link(all, o, f)
	}
	return o
}

func (f *Facts) isScaledToZero() bool { return f.Counts == health.Replicas && f.Wanted+f.Have == 0 }

func (f *Facts) isFailedPod() bool { return f.Ended && f.State == health.Failing && f.Counts == "" }

// applyToChain changes a cache.
func (g *Graph) applyToChain(b *beat) {
	c, o := g.chain, b.object
	if b.Op != trace.StorePut && b.Op != trace.StoreDel {
		return
	}
	at := b.at
	if b.change == nil { // a list is not a change
		at = 0
	}
	before, wasCached := o.facts, o.cached
	looksTheSame := b.facts == nil || *b.facts == *before
	if wasCached && b.Op == trace.StorePut && looksTheSame {
		return
	}
	c.store(o, b.facts, b.Op == trace.StorePut)
	isUpdate := wasCached && at > 0
	isScaled := isUpdate && before.Counts == health.Replicas && before.Wanted != o.facts.Wanted
	hasRolled := isUpdate && before.Rolling && !o.facts.Rolling
	podHasFailed := isUpdate && !before.Ended && o.facts.isFailedPod()
	switch {
	case !o.cached:
		o.deletedAt = b.at
		c.expiring = append(c.expiring, mark{object: o, until: b.at + markTime})
	case isScaled || hasRolled || podHasFailed:
		o.notedAt, o.wanted = at, before.Wanted
		c.expiring = append(c.expiring, mark{object: o, until: b.at + scaleNoteTime})
		g.movesUntil(b.at + cacheLag + scaleNoteTime + cacheTick)
	}
	if isScaled || hasRolled || wasCached != o.cached {
		o.changedAt = at
	}
}

// store adds, replaces or deletes an object. f can be nil.
func (c *chain) store(o *object, f *Facts, cached bool) {
	row := &c.rows[o.row]
	count := func(by int) {
		if o.cached {
			c.states.count(o, by)
			c.count += by
			row.count += by
		}
	}
	count(-1)
	o.facts, o.cached = cmp.Or(f, o.facts), cached
	count(1)
	if cached && !o.isListed {
		at, _ := slices.BinarySearchFunc(row.objects, o, func(a, b *object) int { return a.serial - b.serial })
		row.objects, o.isListed = slices.Insert(row.objects, at, o), true
	}
	c.isLinked = false
}

// expire frees the places of deleted objects, and ends notes.
func (c *chain) expire(now time.Duration) {
	var hasGaps [MaxChain]bool
	c.expiring = slices.DeleteFunc(c.expiring, func(m mark) bool {
		if o := m.object; m.until <= now {
			o.isListed = o.cached || o.isListed && o.deletedAt+markTime > now
			hasGaps[o.row] = hasGaps[o.row] || !o.isListed
			c.isLinked = false
		}
		return m.until <= now
	})
	for i := range c.rows {
		if row := &c.rows[i]; hasGaps[i] {
			row.objects = slices.DeleteFunc(row.objects, func(o *object) bool { return !o.isListed })
		}
	}
}

// load replaces the cache of a row.
func (c *chain) load(row int, s *state.State, objectOf func(state.Item) (*object, *Facts)) {
	for _, o := range c.rows[row].objects {
		c.store(o, nil, false)
		o.isListed, o.notedAt = false, 0
	}
	c.rows[row].objects, c.expiring, c.isLinked = nil, nil, false
	for _, item := range s.Store.Items {
		o, f := objectOf(item)
		c.store(o, f, true)
	}
}
