package running

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/health"
)

// MaxChain is the most informers that a chain can have.
const MaxChain = maxRows

// chain is the caches of several kinds that own each other, as drawn. The objects of the first row are the keys.
type chain struct {
	rows    []chainRow
	palette *palette
	states  states
	count   int

	families  []*family // sorted by key; the objects without a top owner come last
	byKey     map[string]*family
	isLinked  bool
	changedAt time.Duration // when an object last came or went
	expiring  []mark        // deleted objects, and notes of a scale or a rollout
}

type chainRow struct {
	Informer
	objects []*object // by serial, with those that were just deleted
	count   int
	version int
}

// family is a top owner and everything below it.
type family struct {
	key       string // "" for the objects without a top owner
	members   [MaxChain][]*object
	changedAt time.Duration // when an event last did more than report a status
	isFailing bool
	newest    *object // the child with the latest revision, such as a Deployment's current ReplicaSet
}

// member is what an object has only in a chain.
type member struct {
	row       int
	isListed  bool // in its row
	changedAt time.Duration
	notedAt   time.Duration // when it was last scaled, or finished a rollout
	wanted    int           // the replicas before that
}

func newChain(informers []Informer, p *palette) *chain {
	c := &chain{palette: p, byKey: map[string]*family{}}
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
	if o == nil {
		o = all.add(key, c.palette.neutral, c.namesFor(all, row, f))
		o.row = row
	}
	if f != nil && !o.isListed { // its children can need its owner before the cache has it
		o.facts = f
		_, o.owner = c.link(all, o, f)
	}
	return o
}

// namesFor returns the legend of a new object. A child's short name need only differ from those of its siblings.
func (c *chain) namesFor(all *objects, row int, f *Facts) *diagram.Legend {
	if row == 0 {
		return &all.legend
	}
	return c.palette.groupOf(c.rows[row].Kind + "/" + cmp.Or(f, noFacts).Parent).namesForChild()
}

// link returns the key of an object's top owner, or "", and the colour of a version of the object.
func (c *chain) link(all *objects, o *object, f *Facts) (top string, colour *owner) {
	if o.row == 0 {
		if own := c.byKey[o.key]; own != nil && own.newest != nil {
			return o.key, c.palette.colourOf(o.key, own.newest.facts, false)
		}
		return o.key, c.palette.colourOf(o.key, f, true)
	}
	revision := f            // the nearest one
	for range 2 * MaxChain { // owners can form a cycle
		if !revision.namesRevision() {
			revision = f
		}
		if f.IsParentKey {
			return f.Parent, c.palette.colourOf(f.Parent, revision, false)
		}
		parent := all.byKey[f.Parent]
		if parent == nil {
			break
		}
		f = parent.facts
	}
	return "", c.palette.neutral
}

func (f *Facts) isScaledToZero() bool { return f.Counts == health.Replicas && f.Wanted+f.Have == 0 }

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
	switch {
	case !o.cached:
		o.deletedAt = b.at
		c.expiring = append(c.expiring, mark{object: o, until: b.at + markTime})
	case isScaled || hasRolled:
		o.notedAt, o.wanted = at, before.Wanted
		c.expiring = append(c.expiring, mark{object: o, until: b.at + scaleNoteTime})
		g.movesUntil(b.at + cacheLag + scaleNoteTime + cacheTick)
	}
	if isScaled || hasRolled || wasCached != o.cached {
		o.changedAt, c.changedAt = at, max(c.changedAt, at)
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
	c.touch(o)
}

func (c *chain) touch(o *object) {
	c.rows[o.row].version++
	c.isLinked = false
}

// expire frees the places of deleted objects, and ends notes.
func (c *chain) expire(now time.Duration) {
	var hasGaps [MaxChain]bool
	c.expiring = slices.DeleteFunc(c.expiring, func(m mark) bool {
		if o := m.object; m.until <= now {
			o.isListed = o.cached || o.isListed && o.deletedAt+markTime > now
			hasGaps[o.row] = hasGaps[o.row] || !o.isListed
			c.touch(o)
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
	c.rows[row].objects, c.expiring = nil, nil
	for _, item := range s.Store.Items {
		o, f := objectOf(item)
		c.store(o, f, true)
	}
}

// relink sorts the objects into families, and gives them their colours. An owner can arrive after its children.
func (c *chain) relink(all *objects, now time.Duration) {
	if c.isLinked {
		return
	}
	c.isLinked = true
	for _, f := range c.families {
		for i := range f.members {
			f.members[i] = f.members[i][:0]
		}
		f.newest, f.isFailing = nil, false
	}
	c.palette.startCount()
	for i := len(c.rows) - 1; i >= 0; i-- { // a top owner has the colour of its newest child
		c.relinkRow(all, i, now)
	}
	c.families = c.families[:0]
	for key, f := range c.byKey {
		if slices.ContainsFunc(f.members[:], func(row []*object) bool { return len(row) > 0 }) {
			c.families = append(c.families, f)
		} else {
			delete(c.byKey, key)
		}
	}
	slices.SortFunc(c.families, func(a, b *family) int {
		if a.key == "" || b.key == "" {
			return len(b.key) - len(a.key)
		}
		return strings.Compare(a.key, b.key)
	})
}

func (c *chain) relinkRow(all *objects, index int, now time.Duration) {
	row := &c.rows[index]
	var f *family
	var colour *owner
	previous := noFacts
	for _, o := range row.objects {
		// Siblings are usually neighbours, and a search for each of them would cost more than a frame.
		isSibling := o.facts.Parent == previous.Parent && o.facts.Group == previous.Group
		if f == nil || index == 0 || !isSibling {
			var top string
			top, colour = c.link(all, o, o.facts)
			f, previous = c.familyOf(top), o.facts
			if index == 0 || !o.facts.isScaledToZero() {
				c.palette.count(colour, now)
			}
		}
		if o.owner != colour {
			o.owner = colour
			row.version++
		}
		f.members[index] = append(f.members[index], o)
		f.changedAt = max(f.changedAt, o.changedAt)
		f.isFailing = f.isFailing || o.facts.State == health.Failing
		isRevision := o.facts.IsParentKey && o.facts.Counts != "" && o.facts.namesRevision()
		if isRevision && o.cached && !colour.isNeutral {
			f.offerNewest(o)
		}
	}
}

func (f *family) offerNewest(o *object) {
	if f.newest == nil || compareNames(o.facts.Revision, f.newest.facts.Revision) > 0 {
		f.newest = o
	}
}

func (c *chain) familyOf(top string) *family {
	if c.byKey[top] == nil {
		c.byKey[top] = &family{key: top}
	}
	return c.byKey[top]
}
