package analysis

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

const (
	minLoop        = 10  // self-triggered reconciles in one chain
	minSettledLoop = 20  // the same for a warning about a chain that ended by itself
	minVariedLoop  = 50  // the same if it spans several keys, like a rollout, or changes different fields
	maxLoopHops    = 4   // other keys that a loop can pass through
	loopSample     = 200 // reconciles whose changed fields are compared
	maxPaths       = 10
)

// lap places a reconcile in a chain that leads from its key back to its key.
type lap struct {
	count    uint32      // the reconciles in the chain that nothing else triggered
	previous ReconcileID // of the same key
	first    ReconcileID
	cause    CauseID     // that leads to previous
	upstream ReconcileID // of another key, whose write triggered this reconcile
	external bool        // a timer or another client also triggered it
}

func (f *findings) hotLoops() {
	laps := make([]lap, len(f.Reconciles))
	ends := make([]ReconcileID, len(f.Reconciles)) // by the first reconcile of each chain
	for id := ReconcileID(1); int(id) < len(laps); id++ {
		l := f.lapOf(id, laps)
		if laps[id] = l; l.count >= max(minLoop, laps[ends[l.first]].count) {
			ends[l.first] = id
		}
	}
	for _, end := range ends {
		if end != 0 {
			f.hotLoop(end, laps)
		}
	}
}

// lapOf extends the longest chain that leads to a reconcile. A reconcile that would have run anyway
// continues the chain but does not count, so a busy, healthy controller never builds a long one.
func (a *Analysis) lapOf(id ReconcileID, laps []lap) lap {
	key, l := a.Reconciles[id].Key, lap{first: id}
	ownWrite, otherCause := false, false
	for cause := a.Reconciles[id].cause; cause != 0; cause = a.Causes[cause].next {
		from, kind := a.Link(cause).From, a.Causes[cause].Kind
		if from == 0 || from >= id || kind != ByEvent && kind != ByRetry {
			l.external, otherCause = true, true
			continue
		}
		if a.Reconciles[from].Key != key {
			l.upstream = max(l.upstream, from)
		}
		for hops := 0; from != 0 && a.Reconciles[from].Key != key && hops < maxLoopHops; hops++ {
			otherCause, from = otherCause || laps[from].external, laps[from].upstream
		}
		if a.Reconciles[from].Key != key {
			otherCause = true
			continue
		}
		ownWrite = ownWrite || kind == ByEvent
		if before := &laps[from]; l.previous == 0 || before.count > l.count || before.count == l.count && kind == ByEvent {
			l.count, l.previous, l.first, l.cause = before.count, from, before.first, cause
		}
	}
	if ownWrite && !otherCause {
		l.count++
	}
	return l
}

// loopField counts how often one field changed in a loop. An empty path stands for a change without
// recorded fields.
type loopField struct {
	path      string
	count     int
	reordered bool
	cause     CauseID // the latest example that succeeded, if any did; a shutdown cancels the very last
}

// loopFields returns the fields that changed at the end of a chain, most frequent first, the number of
// reconciles examined, and how many more objects the reconciles created than they deleted.
func (a *Analysis) loopFields(end ReconcileID, laps []lap) (fields []loopField, sampled, growth int) {
	index := map[string]int{}
	succeeded := func(cause CauseID) bool { return a.Reconciles[a.Causes[cause].Reconcile].succeeded() }
	note := func(path string, reordered bool, cause CauseID) {
		i, ok := index[path]
		if !ok {
			i, index[path] = len(fields), len(fields)
			fields = append(fields, loopField{path, 0, true, cause})
		}
		if succeeded(cause) && !succeeded(fields[i].cause) {
			fields[i].cause = cause
		}
		fields[i].count++
		fields[i].reordered = fields[i].reordered && reordered
	}
	for id := end; laps[id].previous != 0 && sampled < loopSample; id = laps[id].previous {
		if cause := laps[id].cause; a.Causes[cause].Kind == ByEvent {
			sampled++
			d, _ := a.Diff(a.Link(cause).Change)
			for _, c := range d.Changes {
				note(c.String(), c.Kind == "reordered", cause)
			}
			if len(d.Changes) == 0 {
				note("", false, cause)
			}
		}
		for w := a.Reconciles[id].write; w != 0; w = a.Writes[w].next {
			switch write := &a.Writes[w]; {
			case write.effect != Changed:
			case write.Verb == trace.VerbCreate:
				growth++
			case write.Verb == trace.VerbDelete:
				growth--
			}
		}
	}
	sort.SliceStable(fields, func(i, j int) bool { return fields[i].count > fields[j].count })
	return fields, sampled, growth
}

func (f *findings) hotLoop(end ReconcileID, laps []lap) {
	fields, sampled, growth := f.loopFields(end, laps)
	count := int(laps[end].count)
	if len(fields) == 0 || fields[0].count*4 < sampled && count < minVariedLoop { // each step changes something else
		return
	}
	top := fields[0]
	if top.path == "" && len(fields) > 1 && f.Changes[f.Link(top.cause).Change].Type == Updated {
		top = fields[1]
	}
	link, key := f.Link(top.cause), f.Reconciles[end].Key
	n := Finding{Kind: HotLoop, Variant: "self", Severity: Warning, Lesson: "status-loop", Confidence: link.Confidence, Count: count,
		Duration:  f.At(f.Reconciles[end].Start) - f.At(f.Reconciles[laps[end].first].Start),
		Reconcile: f.Causes[top.cause].Reconcile, Write: link.Write, Change: link.Change}
	for _, field := range fields {
		if field.path != "" && field.count*2 >= top.count && len(n.Paths) < maxPaths {
			n.Paths = append(n.Paths, field.path)
		}
	}
	change := &f.Changes[link.Change]
	progress := max(growth, -growth)*2 >= sampled
	writer := f.Reconciles[link.From].Key
	if writer == key { // in a fight, the writes of both sides trigger both
		writer = cmp.Or(f.Reconciles[cmp.Or(laps[n.Reconcile].upstream, laps[link.From].upstream)].Key, key)
	}
	switch {
	case top.reordered:
		n.Variant = "order"
	case (count < minSettledLoop || count < minVariedLoop && writer != key || progress) && f.settled(end, n.Duration/int64(count)):
		n.Variant, n.Severity = "settled", Note
	case writer != key:
		n.Variant, n.Other, n.Lesson = "mutual", writer, "controller-fight"
	case change.Type != Updated:
		n.Variant, n.Lesson = "recreate", "owns"
	case f.isChild(link, key):
		n.Variant, n.Lesson = "child", "owns"
	case f.Rec.Text(f.Writes[link.Write].Subresource) == "status":
		n.Variant = "status"
	}
	f.report(n)
}

// isChild reports whether an event is about an object other than the reconciled one.
func (a *Analysis) isChild(l Link, k KeyID) bool {
	c, key := &a.Changes[l.Change], &a.Keys[k]
	if kind := a.Edge(a.Calls[l.Call].Listener, key.Controller).Kind; kind != "" {
		return kind != "For"
	}
	return c.Object != key.Name || a.Rec.Meta(c.Value).OwnerName != 0 && a.Writes[l.Write].Subresource == 0
}

// Edge returns the edge from a listener to a controller, or to any controller for 0. It returns the zero
// Edge if there is none.
func (a *Analysis) Edge(listener uint16, to ControllerID) trace.Edge {
	for _, e := range a.Rec.Edges() {
		if e.Listener == listener && (to == 0 || e.To == a.Controllers[to].Component) {
			return e
		}
	}
	return trace.Edge{}
}

// settled reports whether a chain ended by itself, rather than because the recording ended or another
// client changed the object. The period is the average time between its reconciles.
func (a *Analysis) settled(end ReconcileID, period int64) bool {
	r := &a.Reconciles[end]
	key := &a.Keys[r.Key]
	if !r.succeeded() {
		return false
	}
	for id := r.cause; id != 0; id = a.Causes[id].next {
		if l := a.Link(id); a.Causes[id].Kind == ByEvent && l.From == 0 && !a.isChild(l, r.Key) {
			return false
		}
	}
	if a.lastWrite(end, Changed) == 0 {
		return true
	}
	next := sort.Search(len(key.Causes), func(i int) bool { return a.Causes[key.Causes[i]].Seq > r.Start })
	if next < len(key.Causes) && a.Causes[key.Causes[next]].Kind == ByEvent {
		return a.Causes[key.Causes[next]].Reconcile != 0
	}
	return a.Until(a.Controllers[key.Controller].shut)-a.At(r.End) > max(second, 3*period)
}
