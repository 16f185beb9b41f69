package rules

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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
	parent   analysis.ReconcileID // the latest reconcile that triggered this one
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

// triggeredBy returns the earlier reconcile whose write or failure is behind a cause, or 0. A reconcile
// that asks to run again with RequeueAfter or Add means to, so that does not count.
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

// pathFrom returns the watch events that lead from the previous reconcile of a key to one of its causes.
func pathFrom(p *Pass, last analysis.CauseID) []analysis.CauseID {
	path := []analysis.CauseID{last}
	from := triggeredBy(p, last)
	for range maxLoopHops {
		if p.Reconciles[from].Key == p.Causes[last].Key {
			slices.Reverse(path)
			return path
		}
		cause := parentCause(p, from)
		if p.Causes[cause].Kind == analysis.ByEvent {
			path = append(path, cause)
		}
		from = triggeredBy(p, cause)
	}
	return path[:1]
}

// walkBack follows the triggers from a reconcile back to one of a key, which it returns, and calls visit
// for the reconciles on the way. It returns 0 if they lead elsewhere.
func (all laps) walkBack(p *Pass, from analysis.ReconcileID, key analysis.KeyID, visit func(analysis.ReconcileID)) analysis.ReconcileID {
	for hops := 0; from != 0 && hops <= maxLoopHops; hops++ {
		if p.Reconciles[from].Key == key {
			return from
		}
		visit(from)
		from = all[from].parent
	}
	return 0
}

// extend continues the longest chain that leads to a reconcile. A reconcile that would have run anyway
// continues the chain but does not count, so a busy, healthy controller never builds a long one.
func (all laps) extend(p *Pass, id analysis.ReconcileID) lap {
	l := lap{first: id}
	ownWrite, wouldRunAnyway := false, p.IsExtra(id)
	for cause := range p.LatestCauses(id) {
		trigger := triggeredBy(p, cause)
		l.external = l.external || trigger == 0
		l.parent = max(l.parent, trigger)
		from := all.walkBack(p, trigger, p.Reconciles[id].Key, func(r analysis.ReconcileID) {
			wouldRunAnyway = wouldRunAnyway || all[r].external
		})
		if from == 0 {
			wouldRunAnyway = true
			continue
		}
		byEvent := p.Causes[cause].Kind == analysis.ByEvent
		ownWrite = ownWrite || byEvent
		before := &all[from]
		// Of two equal chains, the one through a write is better evidence than the one through a retry.
		if l.previous == 0 || before.count > l.count || before.count == l.count && byEvent {
			l.count, l.previous, l.first, l.cause = before.count, from, before.first, cause
		}
	}
	if ownWrite && !wouldRunAnyway {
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
	key        analysis.KeyID
	first, end analysis.ReconcileID
	count      int
	duration   int64
	causes     []analysis.CauseID // the watch events, newest first

	// The rest describes the last laps.
	recent      []analysis.CauseID
	fields      []loopField // most frequent first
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
	hashes    map[string]bool  // of its values, if they were recorded
}

func (all laps) chain(p *Pass, end analysis.ReconcileID) chain {
	c := chain{key: p.Reconciles[end].Key, first: all[end].first, end: end, count: int(all[end].count)}
	c.duration = p.At(p.Reconciles[end].Start) - p.At(p.Reconciles[c.first].Start)
	for id := end; all[id].previous != 0; id = all[id].previous {
		if cause := all[id].cause; p.Causes[cause].Kind == analysis.ByEvent {
			c.causes = append(c.causes, cause)
		}
	}
	c.recent = c.causes[:min(len(c.causes), loopSample)]
	c.countFields(p)
	c.findOthers(p, all)
	return c
}

func (c *chain) countFields(p *Pass) {
	index := map[string]int{}
	succeeded := func(cause analysis.CauseID) bool { return p.Reconciles[p.Causes[cause].Reconcile].OK() }
	for _, cause := range c.recent {
		d, _ := p.Diff(p.Link(cause).Change)
		if len(d.Changes) == 0 {
			d.Changes = []trace.Change{{}}
		}
		for _, change := range d.Changes {
			path := change.String()
			if _, ok := index[path]; !ok {
				index[path] = len(c.fields)
				c.fields = append(c.fields, loopField{path: path, reordered: true, cause: cause, hashes: map[string]bool{}})
			}
			f := &c.fields[index[path]]
			if succeeded(cause) && !succeeded(f.cause) {
				f.cause = cause
			}
			f.count++
			f.reordered = f.reordered && change.Kind == "reordered"
			f.hashes[change.NewHash] = true
			delete(f.hashes, "")
		}
	}
	sort.SliceStable(c.fields, func(i, j int) bool { return c.fields[i].count > c.fields[j].count })
}

// findOthers collects the other keys that the laps pass through.
func (c *chain) findOthers(p *Pass, all laps) {
	var keys grouped[analysis.KeyID, bool]
	lapsThrough := map[analysis.ControllerID]map[analysis.CauseID]bool{}
	for _, lap := range c.recent {
		for cause := range p.LatestCauses(p.Causes[lap].Reconcile) {
			var path []analysis.KeyID
			if all.walkBack(p, triggeredBy(p, cause), c.key, func(r analysis.ReconcileID) { path = append(path, p.Reconciles[r].Key) }) == 0 {
				continue
			}
			for _, k := range path {
				controller := p.Keys[k].Controller
				if lapsThrough[controller] == nil {
					lapsThrough[controller] = map[analysis.CauseID]bool{}
				}
				lapsThrough[controller][lap] = true
				keys.add(k, true)
			}
		}
	}
	c.controllers = []analysis.ControllerID{p.Keys[c.key].Controller}
	for _, k := range keys.keys {
		controller := p.Keys[k].Controller
		// A controller that only happened to trigger a few laps does not belong to the loop.
		bystander := len(lapsThrough[controller])*4 < len(c.recent)
		if bystander {
			continue
		}
		c.others = append(c.others, k)
		if !slices.Contains(c.controllers, controller) {
			c.controllers = append(c.controllers, controller)
		}
	}
}
