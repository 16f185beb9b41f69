package rules

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

const (
	maxLoopHops = 12  // reconciles of other keys that one lap can pass through
	loopSample  = 200 // laps whose changed fields and writers are compared
)

// lap places a reconcile in a chain that leads from its key back to its key.
type lap struct {
	count    uint32               // the reconciles in the chain that nothing else triggered
	previous analysis.ReconcileID // of the same key
	first    analysis.ReconcileID
	cause    analysis.CauseID     // that leads to previous
	parent   analysis.ReconcileID // the latest reconcile that triggered this one; see parentCause
	external bool                 // a timer or another client also triggered it
}

// laps has a lap for each reconcile.
type laps []lap

func lapsOf(p *Pass) laps {
	all := make(laps, len(p.Reconciles))
	for id := analysis.ReconcileID(1); int(id) < len(all); id++ {
		all[id] = all.extend(p, id)
	}
	return all
}

// triggeredBy returns the earlier reconcile whose write or failure is behind a cause, or 0.
func triggeredBy(p *Pass, id analysis.CauseID) analysis.ReconcileID {
	c := &p.Causes[id]
	if c.Kind != analysis.ByEvent && c.Kind != analysis.ByRetry {
		return 0
	}
	if from := p.Link(id).From; from < c.Reconcile {
		return from
	}
	return 0
}

// parentCause returns the cause of a reconcile that comes from the latest other reconcile, or 0.
func parentCause(p *Pass, r analysis.ReconcileID) (cause analysis.CauseID) {
	var latest analysis.ReconcileID
	for id := range p.LatestCauses(r) {
		if from := triggeredBy(p, id); from > latest {
			cause, latest = id, from
		}
	}
	return cause
}

// pathFrom returns the causes that lead from the previous reconcile of a key to one of its causes.
func pathFrom(p *Pass, last analysis.CauseID) []analysis.CauseID {
	path := []analysis.CauseID{last}
	for len(path) <= maxLoopHops {
		from := triggeredBy(p, path[len(path)-1])
		if p.Reconciles[from].Key == p.Causes[last].Key {
			slices.Reverse(path)
			return slices.DeleteFunc(path, func(id analysis.CauseID) bool { return id != last && p.Causes[id].Kind != analysis.ByEvent })
		}
		if from == 0 {
			break
		}
		path = append(path, parentCause(p, from))
	}
	return path[:1]
}

// extend continues the longest chain that leads to a reconcile. A reconcile that would have run anyway
// continues the chain but does not count, so a busy, healthy controller never builds a long one.
func (all laps) extend(p *Pass, id analysis.ReconcileID) lap {
	key, l := p.Reconciles[id].Key, lap{first: id}
	ownWrite, otherCause := false, false
	for cause := range p.LatestCauses(id) {
		from, byEvent := triggeredBy(p, cause), p.Causes[cause].Kind == analysis.ByEvent
		if from == 0 {
			l.external, otherCause = true, true
			continue
		}
		l.parent = max(l.parent, from)
		for hops := 0; from != 0 && p.Reconciles[from].Key != key && hops < maxLoopHops; hops++ {
			otherCause, from = otherCause || all[from].external, all[from].parent
		}
		if p.Reconciles[from].Key != key {
			otherCause = true
			continue
		}
		ownWrite = ownWrite || byEvent
		if before := &all[from]; l.previous == 0 || before.count > l.count || before.count == l.count && byEvent {
			l.count, l.previous, l.first, l.cause = before.count, from, before.first, cause
		}
	}
	if ownWrite && !otherCause {
		l.count++
	}
	return l
}

// ends returns the last reconcile of each chain of two or more, in the order in which the chains began.
func (all laps) ends() []analysis.ReconcileID {
	ends := make([]analysis.ReconcileID, len(all)) // by the first reconcile of each chain
	for id, l := range all {
		if l.count >= max(2, all[ends[l.first]].count) {
			ends[l.first] = analysis.ReconcileID(id)
		}
	}
	return slices.DeleteFunc(ends, func(id analysis.ReconcileID) bool { return id == 0 })
}

// chain describes a series of reconciles in which each triggered the next.
type chain struct {
	key      analysis.KeyID
	end      analysis.ReconcileID
	count    int
	duration int64
	causes   []analysis.CauseID // the watch events, newest first

	// The rest describes the last laps.
	sampled     int
	fields      []loopField // most frequent first
	growth      int         // how many more objects the key created than it deleted
	rollout     bool        // most laps update a child, and no child keeps being updated
	others      []analysis.KeyID
	controllers []analysis.ControllerID // those of key and others
}

// loopField counts how often one field changed in a loop. An empty path stands for a change without
// recorded fields.
type loopField struct {
	path      string
	count     int
	reordered bool
	cause     analysis.CauseID // the latest example that succeeded, if any did; a shutdown cancels the very last
	values    map[string]bool  // the hashes of its values, as far as they matter
	changes   int              // with a hash
}

func (all laps) chain(p *Pass, end analysis.ReconcileID) chain {
	c := chain{key: p.Reconciles[end].Key, end: end, count: int(all[end].count),
		duration: p.At(p.Reconciles[end].Start) - p.At(p.Reconciles[all[end].first].Start)}
	for id := end; all[id].previous != 0; id = all[id].previous {
		if len(c.causes) < loopSample {
			c.growth += growth(p, id)
		}
		if cause := all[id].cause; p.Causes[cause].Kind == analysis.ByEvent {
			c.causes = append(c.causes, cause)
		}
	}
	c.sampled = min(len(c.causes), loopSample)
	c.rollout = c.visitsChildren(p)
	c.countFields(p)
	c.findOthers(p, all)
	return c
}

// growth returns how many more objects a reconcile created than it deleted.
func growth(p *Pass, r analysis.ReconcileID) (n int) {
	for id := range p.LatestWrites(r) {
		switch w := &p.Writes[id]; {
		case !w.Accepted():
		case w.Verb == trace.VerbCreate:
			n++
		case w.Verb == trace.VerbDelete:
			n--
		}
	}
	return n
}

// visitsChildren reports whether the chain works through its children, as a rolling update does.
func (c *chain) visitsChildren(p *Pass) bool {
	const maxUpdates = 3 // of one child, such as to drain, replace and restore it
	updates, most, laps := map[writeTarget]int{}, 0, 0
	for _, cause := range c.causes[:c.sampled] {
		found := false
		for id := range p.LatestWrites(p.Link(cause).From) {
			w := &p.Writes[id]
			if effect, _ := p.Effect(id); effect != analysis.Changed || w.Object == p.Keys[c.key].Name || w.Verb == trace.VerbCreate || w.Verb == trace.VerbDelete {
				continue
			}
			child := writeTarget{resource: w.Resource, object: w.Object}
			updates[child]++
			most, found = max(most, updates[child]), true
		}
		if found {
			laps++
		}
	}
	return most <= maxUpdates && most < laps && laps*2 >= c.sampled
}

func (c *chain) countFields(p *Pass) {
	index := map[string]int{}
	succeeded := func(cause analysis.CauseID) bool { return p.Reconciles[p.Causes[cause].Reconcile].OK() }
	for _, cause := range c.causes[:c.sampled] {
		d, _ := p.Diff(p.Link(cause).Change)
		if len(d.Changes) == 0 {
			d.Changes = []trace.Change{{}}
		}
		for _, change := range d.Changes {
			path := change.String()
			if _, ok := index[path]; !ok {
				index[path] = len(c.fields)
				c.fields = append(c.fields, loopField{path: path, reordered: true, cause: cause, values: map[string]bool{}})
			}
			f := &c.fields[index[path]]
			if succeeded(cause) && !succeeded(f.cause) {
				f.cause = cause
			}
			f.count++
			f.reordered = f.reordered && change.Kind == "reordered"
			if change.NewHash != "" && len(f.values) <= maxCycleValues {
				f.values[change.NewHash] = true
				f.changes++
			}
		}
	}
	sort.SliceStable(c.fields, func(i, j int) bool { return c.fields[i].count > c.fields[j].count })
}

// findOthers collects the other keys of the controllers whose writes take part in many of the laps. A key
// that only happened to trigger one lap does not belong to the loop.
func (c *chain) findOthers(p *Pass, all laps) {
	var keys []analysis.KeyID
	turns := map[analysis.ControllerID]int{}
	for _, cause := range c.causes[:c.sampled] {
		var seen []analysis.ControllerID
		for other := range p.LatestCauses(p.Causes[cause].Reconcile) {
			var path []analysis.KeyID
			from := triggeredBy(p, other)
			for ; from != 0 && p.Reconciles[from].Key != c.key && len(path) < maxLoopHops; from = all[from].parent {
				path = append(path, p.Reconciles[from].Key)
			}
			if p.Reconciles[from].Key != c.key {
				continue
			}
			for _, k := range path {
				if controller := p.Keys[k].Controller; !slices.Contains(seen, controller) {
					seen = append(seen, controller)
					turns[controller]++
				}
				if len(keys) < loopSample && !slices.Contains(keys, k) {
					keys = append(keys, k)
				}
			}
		}
	}
	c.controllers = []analysis.ControllerID{p.Keys[c.key].Controller}
	for _, k := range keys {
		controller := p.Keys[k].Controller
		if turns[controller]*4 < c.sampled {
			continue
		}
		c.others = append(c.others, k)
		if !slices.Contains(c.controllers, controller) {
			c.controllers = append(c.controllers, controller)
		}
	}
}

// settled reports whether a chain ended by itself, rather than because the recording ended or another
// client changed the object.
func (c *chain) settled(p *Pass) bool {
	r := &p.Reconciles[c.end]
	key := &p.Keys[r.Key]
	observed := quietFor(p, key.Controller, cmp.Or(r.End, r.Start)) > max(second, 3*c.duration/int64(c.count))
	if !r.OK() {
		return false
	}
	for id := range p.LatestCauses(c.end) {
		if l := p.Link(id); p.Causes[id].Kind == analysis.ByEvent && l.From == 0 && !isChild(p, l, r.Key) {
			return false
		}
	}
	// The lap may be passing through another key.
	if !observed && slices.ContainsFunc(c.others, func(k analysis.KeyID) bool { return active(p, k, r.Start) }) {
		return false
	}
	if p.LastWrite(c.end, analysis.Changed) == 0 {
		return true
	}
	next := sort.Search(len(key.Causes), func(i int) bool { return p.Causes[key.Causes[i]].Seq > r.Start })
	if next < len(key.Causes) && p.Causes[key.Causes[next]].Kind == analysis.ByEvent {
		return p.Reconciles[p.Causes[key.Causes[next]].Reconcile].End != 0
	}
	return observed
}

// active reports whether a key is queued, or whether its last reconcile was still writing after an event.
func active(p *Pass, k analysis.KeyID, after analysis.Seq) bool {
	if _, queued := p.Waiting(k); queued {
		return true
	}
	last := p.ReconcileAt(k, analysis.Latest)
	r := &p.Reconciles[last]
	return (r.End == 0 || r.End > after) && (!r.OK() || p.LastWrite(last, analysis.Changed) != 0)
}
