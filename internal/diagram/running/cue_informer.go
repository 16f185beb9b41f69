package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// recordedChange is what a change has only in a recording.
type recordedChange struct {
	informer   trace.ComponentID
	takes      time.Duration // to the handler
	isEcho     bool          // it starts where a write has arrived
	isProbable bool          // that link
	isUsed     bool          // a handler has enqueued a key for it
	verdict    Verdict
}

// age returns how long ago a change left, as if it took handlerLag to the handler.
func (c *change) age(now time.Duration) time.Duration {
	if c.takes == 0 {
		return now - c.leaves
	}
	return time.Duration(float64(now-c.leaves) * float64(handlerLag) / float64(c.takes))
}

func (c *change) arrives() time.Duration { return c.leaves + c.takes }

func (c *change) ends() time.Duration { return c.arrives() + NoteTime }

// repeatGap is the least time between two tokens of one key on a track.
const repeatGap = 200 * time.Millisecond

// planChange plans an event of a cache, and the token that brings it.
func (g *Graph) planChange(c *Cue, b beat) {
	p, r := &g.plan, g.recorded
	if p.motion != None && !c.OvertakesWrite {
		b.at -= c.Scaled(AddTime + handlerLag - cacheLag)
	}
	if r.IsOpened || r.IsChain {
		g.movesUntil(b.at + markTime + cacheTick)
	}
	if c.Op.Group() != trace.GroupIndex {
		delete(r.isSkipped, c.Informer)
	}
	if !c.IsQuiet {
		p.serial++
		b.change = &change{serial: p.serial, object: b.object, listed: int(c.B), deletes: c.Op == trace.StoreDel}
		b.change.leaves = c.Shown - c.Scaled(WatchTime)
		b.change.recordedChange = recordedChange{informer: c.Informer, takes: c.Scaled(WatchTime - AddTime), isEcho: c.Write != 0, isProbable: c.IsProbable}
		if b.facts != nil && b.facts.Revision != "" && !r.IsChain {
			g.revisionOf(b.object.key, b.facts) // a new revision gets the live graph's colour
		}
		p.colour(b.change, b.facts)
		// An effect must not be seen before its cause. In a fast loop, an earlier write of the object stands for it.
		r.isSkipped[c.Informer] = c.OvertakesWrite && !r.hasJustArrived(b.object, b.change.leaves)
		if r.isSkipped[c.Informer] {
			g.sampled(c.Shown)
		} else {
			g.launchChange(b.change)
			g.echo(c.Write, b.change.leaves)
		}
	}
	p.toCache.push(b)
}

// launchChange gives a change a token, unless its track is too full.
func (g *Graph) launchChange(c *change) {
	p := &g.plan
	if p.motion == None {
		return
	}
	c.room = aloneRoom
	var ahead *change
	for _, other := range slices.Backward(p.changes) {
		apart := c.leaves - other.leaves
		if apart >= aloneRoom {
			break
		}
		if other.informer != c.informer {
			continue
		}
		if apart < p.gap(maxLate) || other.object == c.object && apart < repeatGap {
			g.sampled(c.arrives())
			return
		}
		if ahead == nil {
			ahead = other
		}
	}
	if ahead != nil {
		c.room = c.leaves - ahead.leaves
		ahead.room = min(ahead.room, c.room)
	}
	p.changes = append(p.changes, c)
}

// sampled notes that an event of a recording has no token.
func (g *Graph) sampled(at time.Duration) {
	if r := g.recorded; at >= r.sampledAt+NoteTime/4 || r.sampledAt == 0 {
		r.sampledAt = at
		g.plan.toQueue.push(beat{Event: trace.Event{Op: markSampled}, at: at})
	}
}

// planVerdict says at the handler that a change led to no key.
func (g *Graph) planVerdict(c *Cue, o *object) {
	if g.recorded.isSkipped[c.Informer] {
		return
	}
	for _, token := range slices.Backward(g.plan.changes) {
		if token.object != o || token.informer != c.Informer {
			continue
		}
		token.isUsed = token.isUsed || c.Verdict == ""
		token.verdict = c.Verdict
		if token.isUsed { // by another handler of the controller
			token.verdict = ""
		}
		return
	}
}

func (g *Graph) applyToInformer(b *beat) {
	r := g.recorded
	r.cacheSeq = b.Seq
	switch {
	case b.Op == trace.Snapshot || r.isCacheStale:
		r.isCacheStale = true
	case r.IsChain, r.IsOpened && b.informer == r.Opened:
		restsAt := g.restsAt // planChange has allowed for the mark
		g.applyToCache(b)
		g.restsAt = restsAt
	case b.Op == trace.StoreDel, b.Op == trace.StorePut && (b.Old() == 0 || b.change == nil):
		r.rowVersions[b.informer]++
		r.isCounted = false
	}
}

func (g *Graph) loadCaches() {
	r := g.recorded
	r.isCacheStale, r.isCounted = false, false
	r.version++
	for _, o := range g.cache.objects.sorted() {
		o.cached = false
	}
	before := g.cache
	g.cache = newCache()
	g.cache.version = before.version + 1
	if r.IsChain {
		g.loadChain()
	}
	if !r.IsOpened {
		return
	}
	s := r.State(r.Opened, r.cacheSeq)
	objectOf := func(key trace.ID) *object {
		item, _ := s.Store.Get(key)
		id := r.Object(r.Opened, key, item.Object)
		o := g.meet(id)
		g.describe(o, id.Facts)
		return o
	}
	g.cache.load(s, objectOf)
	g.stations = stationsOf(s, objectOf)
	g.cache.nameLike(&before)
}

func (g *Graph) loadChain() {
	r := g.recorded
	for row, inf := range r.Informers {
		g.chain.load(row, r.State(inf.ID, r.cacheSeq), func(item state.Item) (*object, *Facts) {
			id := r.Object(inf.ID, item.Key, item.Object)
			return g.meet(id), id.Facts
		})
	}
}

// cached returns the number of objects in the one cache that is drawn, or else in those of all rows.
func (g *Graph) cached() int {
	r := g.recorded
	if r == nil || r.IsOpened || r.IsChain {
		return g.drawnCount()
	}
	if !r.isCounted {
		r.cached, r.isCounted = 0, true
		for _, inf := range r.Informers {
			r.cached += len(r.State(inf.ID, r.cacheSeq).Store.Items)
		}
	}
	return r.cached
}
