package running

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// cache is the Indexer, as drawn.
type cache struct {
	objects    set // with those that were just deleted
	count      int
	version    int           // changes with objects
	changedAt  time.Duration // when an object last came or went
	owners     map[*owner]*group
	ownerNames map[string]int // how many owners have each name
	deleted    []mark
	marks      []mark
	states     states

	indexes      []*index
	indexVersion int

	lists    int
	listedAt time.Duration
}

func newCache() cache { return cache{owners: map[*owner]*group{}, ownerNames: map[string]int{}} }

// mark draws attention to a write.
type mark struct {
	object *object
	kind   int64 // trace.DeltaAdded, DeltaUpdated or DeltaDeleted
	until  time.Duration
	serial int
}

// How long writes are marked, and how many at once.
const (
	markTime = 2500 * time.Millisecond
	maxMarks = 40
)

type index struct {
	name    string
	values  map[string]*group
	colours colours
}

// A large cache is drawn in ticks, because every new object shifts all dots behind it.
const (
	largeCache = 400
	cacheTick  = 500 * time.Millisecond
)

func (g *Graph) cacheClock() time.Duration {
	if g.drawnCount() > largeCache && g.plan.motion != None {
		return g.clock(cacheLag).Truncate(cacheTick)
	}
	return g.clock(cacheLag)
}

func (g *Graph) drawnCount() int {
	if g.chain != nil {
		return g.chain.count
	}
	return g.cache.count
}

func (g *Graph) applyToCache(b *beat) {
	if g.chain != nil {
		g.applyToChain(b)
		g.movesUntil(b.at + cacheLag + markTime + cacheTick)
		return
	}
	c := &g.cache
	changedAt := b.at
	if c.lists == 1 && c.listedAt == b.at { // the first list is not a change
		changedAt = 0
	}
	switch b.Op {
	case trace.FIFOReplace:
		c.lists++
		c.listedAt = b.at
	case trace.StorePut, trace.StoreDel:
		c.mark(b)
		g.describe(b.object, b.facts)
		c.store(b.object, b.Op == trace.StorePut, changedAt)
		if b.Op == trace.StorePut {
			g.tell(Cached, b, cacheLag, 0)
		}
	case trace.IndexDeclare:
		name, _, _ := strings.Cut(b.text, "=")
		c.index(name)
	case trace.IndexAdd:
		c.file(b.text, b.object, 1, changedAt)
	case trace.IndexDel:
		c.file(b.text, b.object, -1, changedAt)
	}
	g.movesUntil(b.at + cacheLag + markTime + cacheTick)
}

// mark notes a write before it is applied. A relist marks only the objects that it adds or deletes.
func (c *cache) mark(b *beat) {
	m := mark{object: b.object, kind: trace.DeltaAdded, until: b.at + markTime, serial: int(b.Seq)}
	isMarked := b.change != nil || c.lists > 1
	limit := maxMarks
	switch {
	case b.Op == trace.StoreDel:
		m.kind = trace.DeltaDeleted
		b.object.deletedAt = b.at
		c.deleted = append(c.deleted, m)
	case b.object.cached:
		m.kind = trace.DeltaUpdated
		m.until = b.at + pulseTime
		isMarked = b.change != nil
		limit = maxMarks / 2
	}
	c.marks = slices.DeleteFunc(c.marks, func(old mark) bool {
		return old.until <= b.at || old.object == m.object && m.kind != trace.DeltaUpdated
	})
	if isMarked && len(c.marks) < limit {
		c.marks = append(c.marks, m)
	}
}

func (c *cache) store(o *object, cached bool, at time.Duration) {
	if o.cached == cached {
		return
	}
	by := -1
	if cached {
		by = 1
		c.objects.put(o, true)
	}
	o.cached = cached
	c.count += by
	c.states.count(o, by)
	c.changedAt = at
	c.version++
	owned := c.owners[o.owner]
	if owned == nil {
		owned = &group{owner: o.owner}
		c.owners[o.owner] = owned
		c.ownerNames[o.owner.name]++
	}
	owned.count += by
	owned.changedAt = at
}

// expire ends marks, and frees the places of deleted objects.
func (c *cache) expire(now time.Duration) {
	c.marks = slices.DeleteFunc(c.marks, func(m mark) bool { return m.until <= now })
	for len(c.deleted) > 0 && c.deleted[0].until <= now {
		o := c.deleted[0].object
		c.deleted = c.deleted[1:]
		if o.cached || o.deletedAt+markTime > now { // it was created again
			continue
		}
		c.objects.put(o, false)
		c.version++
		owned := c.owners[o.owner]
		if owned != nil && owned.count == 0 && owned.changedAt <= o.deletedAt {
			c.dropOwner(o.owner)
		}
	}
}

func (c *cache) dropOwner(o *owner) {
	delete(c.owners, o)
	c.ownerNames[o.name]--
	if c.ownerNames[o.name] == 0 {
		delete(c.ownerNames, o.name)
	}
}

func (c *cache) index(name string) *index {
	c.indexVersion++
	for _, x := range c.indexes {
		if x.name == name {
			return x
		}
	}
	x := &index{name: name, values: map[string]*group{}}
	c.indexes = append(c.indexes, x)
	return x
}

// file adds a key to an entry such as "byNode=n1", or removes it if by is -1.
func (c *cache) file(entry string, o *object, by int, at time.Duration) {
	name, value, _ := strings.Cut(entry, "=")
	x := c.index(name)
	filed := x.values[value]
	if filed == nil {
		filed = &group{name: value}
		x.values[value] = filed
	}
	filed.keys.put(o, by > 0)
	filed.count += by
	filed.changedAt = at
	filed.colours[o.owner.colour] += by
	x.colours[o.owner.colour] += by
	if filed.count <= 0 {
		delete(x.values, value)
	}
}
