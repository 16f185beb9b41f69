package running

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Paused returns a graph in which every part shows one state, with the colours and the layout of g.
// It has no events, so do not advance it. children has the states of the other informers of a chain.
func (g *Graph) Paused(s *state.State, at time.Duration, children ...*state.State) *Graph {
	paused := New(nil)
	paused.resemble(g)
	paused.now = at
	paused.plan.motion = None
	paused.plan.workers = g.plan.workers
	paused.painter = &painter{}
	copyOf := func(id trace.ID) *object { return paused.copyOf(0, s, id) }
	paused.queue.load(s, copyOf, g.plan.takes)
	paused.queue.size = g.plan.workers
	if g.chain != nil {
		paused.loadChainLike(append([]*state.State{s}, children...))
		if g.painter != nil {
			paused.painter.table.rows = g.painter.table.rows // the same rows stay unfolded
		}
		return paused
	}
	paused.server.load(s, copyOf)
	paused.cache.load(s, copyOf)
	paused.cache.nameLike(&g.cache)
	paused.stations = stationsOf(s, copyOf)
	if g.painter != nil {
		paused.seatLike(g)
	}
	return paused
}

// copyOf returns a paused graph's object for a key of a state, with the facts of the version in that state's store.
func (g *Graph) copyOf(row int, s *state.State, id trace.ID) *object {
	like := g.like
	feed := like.plan.feeds[row]
	key := feed.Prefix + s.Text(id)
	if o := g.objects.byKey[key]; o != nil {
		return o
	}
	var facts *Facts
	if item, isStored := s.Store.Get(id); isStored && feed.Facts != nil {
		facts = feed.Facts(item.Object)
	}
	var known *object
	if like.chain != nil {
		known = like.chain.meet(like.objects, row, key, nil)
	} else {
		known = like.objects.meet(key, "")
	}
	o := &object{key: key, owner: known.owner, serial: known.serial, facts: cmp.Or(facts, noFacts)}
	o.row, o.changedAt = row, known.changedAt
	if like.chain == nil && o.facts.Revision != "" {
		o.owner = like.revisionOf(key, o.facts)
	}
	g.objects.byKey[key] = o
	return o
}

func (g *Graph) loadChainLike(states []*state.State) {
	g.chain = newChain(g.like.informers())
	for row, s := range states {
		g.chain.load(row, s, func(item state.Item) (*object, *Facts) { return g.copyOf(row, s, item.Key), nil })
	}
}

// seatLike leaves the cached objects in the cells that they have in another graph.
func (g *Graph) seatLike(other *Graph) {
	g.cache.changedAt = other.cache.changedAt + g.now - other.cacheClock()
	g.painter.cacheGrid, g.painter.noteW = other.painter.cacheGrid, other.painter.noteW
	g.painter.seats.of = map[*object]int{}
	for o, seat := range other.painter.seats.of {
		g.painter.seats.of[g.objects.byKey[o.key]] = seat
	}
}

// stations are the objects in the FIFO and at the handler. Only a paused graph has any.
type stations struct{ fifo, handler []*object }

func stationsOf(s *state.State, objectOf func(trace.ID) *object) (at stations) {
	for _, d := range slices.Concat(s.FIFO.Out, s.FIFO.Tape) {
		if d.Key != 0 {
			at.fifo = append(at.fifo, objectOf(d.Key))
		}
		for _, listed := range d.List {
			at.fifo = append(at.fifo, objectOf(listed.Key))
		}
	}
	for _, l := range s.Listeners {
		if l.Busy {
			at.handler = append(at.handler, objectOf(l.Hand.Key))
		}
		for _, n := range l.Pending {
			at.handler = append(at.handler, objectOf(n.Key))
		}
	}
	return at
}

func (v *server) load(s *state.State, objectOf func(trace.ID) *object) {
	for _, item := range s.Server.Objects.Items {
		v.objects.put(objectOf(item.Key), true)
	}
	v.isClosed = s.FIFO.Synced && (!s.Refl.Open || s.Refl.State == "WatchListing")
	if s.Refl.Trouble == "" {
		v.cutAt = time.Duration(s.At) + reopenTime
	}
}

func (c *cache) load(s *state.State, objectOf func(trace.ID) *object) {
	for _, item := range s.Store.Items {
		o := objectOf(item.Key)
		c.store(o, true, 0)
		if item.At == s.At {
			c.marks = append(c.marks, mark{object: o, kind: trace.DeltaUpdated, serial: o.serial})
		}
	}
	if len(c.marks) > maxMarks {
		c.marks = nil
	}
	for _, x := range s.Indexers {
		c.index(x.Name)
	}
	for _, entry := range s.Index {
		for _, key := range entry.Keys {
			c.file(entry.Name, objectOf(key), 1, 0)
		}
	}
}

// nameLike makes the cache name the same owners and index values as another.
func (c *cache) nameLike(other *cache) {
	rankLike := func(to, from *group) {
		if from != nil {
			to.changedAt = from.changedAt
			to.isNamed = from.isNamed
		}
	}
	for o, owned := range c.owners {
		rankLike(owned, other.owners[o])
	}
	for i := range min(len(c.indexes), len(other.indexes)) {
		for value, filed := range c.indexes[i].values {
			rankLike(filed, other.indexes[i].values[value])
		}
	}
}

func (q *drawnQueue) load(s *state.State, objectOf func(trace.ID) *object, takes time.Duration) {
	for _, k := range s.Keys {
		if k.Bits == 0 && k.Failures == 0 {
			continue
		}
		o := objectOf(k.ID)
		o.bits = k.Bits
		o.failures = int(k.Failures)
		o.adds = k.Merged
		if o.is(trace.Queued) {
			o.adds++
		}
	}
	for _, key := range s.Queue {
		q.push(objectOf(key), nil)
	}
	for _, w := range s.Heap {
		q.heap.Push(&delay{key: objectOf(w.Key), since: time.Duration(w.Since), due: time.Duration(w.Due)})
	}
	for _, w := range s.Workers {
		if w.Busy {
			q.hand(workerIndex(w.Name), worker{key: objectOf(w.Key), since: time.Duration(w.Since), takes: takes})
		}
	}
}
