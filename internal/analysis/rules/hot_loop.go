package rules

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

const (
	minLoop        = 10  // self-triggered reconciles in one chain
	minSettledLoop = 20  // the same for a warning about a chain that ended by itself
	minVariedLoop  = 50  // the same if it spans several keys, like a rollout, or changes different fields
	maxLoopHops    = 4   // other keys that a loop can pass through
	loopSample     = 200 // reconciles whose changed fields are compared
)

// HotLoop reports a chain of reconciles that only the key's own writes keep going.
var HotLoop = &Rule{
	Kind:       "hot-loop",
	Thresholds: map[string]any{"chain": minLoop, "settled": minSettledLoop, "varied": minVariedLoop},
	Lessons:    map[string]string{"": "status-loop", "mutual": "controller-fight"},
	Unit:       "reconciles",
	Run:        findHotLoops,
	Evidence:   loopEvidence,
}

// lap places a reconcile in a chain that leads from its key back to its key.
type lap struct {
	count    uint32               // the reconciles in the chain that nothing else triggered
	previous analysis.ReconcileID // of the same key
	first    analysis.ReconcileID
	cause    analysis.CauseID     // that leads to previous
	upstream analysis.ReconcileID // of another key, whose write triggered this reconcile
	external bool                 // a timer or another client also triggered it
}

func findHotLoops(p *Pass) {
	laps := make([]lap, len(p.Reconciles))
	ends := make([]analysis.ReconcileID, len(p.Reconciles)) // by the first reconcile of each chain
	for id := analysis.ReconcileID(1); int(id) < len(laps); id++ {
		l := lapOf(p, id, laps)
		laps[id] = l
		if l.count >= max(minLoop, laps[ends[l.first]].count) {
			ends[l.first] = id
		}
	}
	for _, end := range ends {
		if end != 0 {
			reportLoop(p, end, laps)
		}
	}
}

// lapOf extends the longest chain that leads to a reconcile. A reconcile that would have run anyway
// continues the chain but does not count, so a busy, healthy controller never builds a long one.
func lapOf(p *Pass, id analysis.ReconcileID, laps []lap) lap {
	key, l := p.Reconciles[id].Key, lap{first: id}
	ownWrite, otherCause := false, false
	for cause := range p.LatestCauses(id) {
		from, kind := p.Link(cause).From, p.Causes[cause].Kind
		if from == 0 || from >= id || kind != analysis.ByEvent && kind != analysis.ByRetry {
			l.external, otherCause = true, true
			continue
		}
		if p.Reconciles[from].Key != key {
			l.upstream = max(l.upstream, from)
		}
		for hops := 0; from != 0 && p.Reconciles[from].Key != key && hops < maxLoopHops; hops++ {
			otherCause, from = otherCause || laps[from].external, laps[from].upstream
		}
		if p.Reconciles[from].Key != key {
			otherCause = true
			continue
		}
		ownWrite = ownWrite || kind == analysis.ByEvent
		if before := &laps[from]; l.previous == 0 || before.count > l.count || before.count == l.count && kind == analysis.ByEvent {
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
	cause     analysis.CauseID // the latest example that succeeded, if any did; a shutdown cancels the very last
}

// loopFields returns the fields that changed at the end of a chain, most frequent first, the number of
// reconciles examined, and how many more objects the reconciles created than they deleted.
func loopFields(p *Pass, end analysis.ReconcileID, laps []lap) (fields []loopField, sampled, growth int) {
	index := map[string]int{}
	succeeded := func(cause analysis.CauseID) bool { return p.Reconciles[p.Causes[cause].Reconcile].OK() }
	note := func(path string, reordered bool, cause analysis.CauseID) {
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
		if cause := laps[id].cause; p.Causes[cause].Kind == analysis.ByEvent {
			sampled++
			d, _ := p.Diff(p.Link(cause).Change)
			for _, c := range d.Changes {
				note(c.String(), c.Kind == "reordered", cause)
			}
			if len(d.Changes) == 0 {
				note("", false, cause)
			}
		}
		for w := range p.LatestWrites(id) {
			switch write := &p.Writes[w]; {
			case !write.Accepted():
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

func reportLoop(p *Pass, end analysis.ReconcileID, laps []lap) {
	fields, sampled, growth := loopFields(p, end, laps)
	count := int(laps[end].count)
	if len(fields) == 0 || fields[0].count*4 < sampled && count < minVariedLoop { // each step changes something else
		return
	}
	top := fields[0]
	if top.path == "" && len(fields) > 1 && p.Changes[p.Link(top.cause).Change].Type == analysis.Updated {
		top = fields[1]
	}
	link, key := p.Link(top.cause), p.Reconciles[end].Key
	n := analysis.Finding{Variant: "self", Severity: analysis.Warning, Confidence: link.Confidence, Count: count,
		Duration:  p.At(p.Reconciles[end].Start) - p.At(p.Reconciles[laps[end].first].Start),
		Reconcile: p.Causes[top.cause].Reconcile, Cause: top.cause, Write: link.Write, Change: link.Change, Occurrences: lapsOf(p, end, laps)}
	for _, field := range fields {
		if field.path != "" && field.count*2 >= top.count && len(n.Paths) < maxPaths {
			n.Paths = append(n.Paths, field.path)
		}
	}
	change := &p.Changes[link.Change]
	progress := max(growth, -growth)*2 >= sampled
	writer := p.Reconciles[link.From].Key
	if writer == key { // in a fight, the writes of both sides trigger both
		writer = cmp.Or(p.Reconciles[cmp.Or(laps[n.Reconcile].upstream, laps[link.From].upstream)].Key, key)
	}
	switch {
	case top.reordered:
		n.Variant = "order"
	case (count < minSettledLoop || count < minVariedLoop && writer != key || progress) && settled(p, end, n.Duration/int64(count)):
		n.Variant, n.Severity = "settled", analysis.Note
	case writer != key:
		n.Variant, n.Other = "mutual", writer
	case change.Type != analysis.Updated:
		n.Variant = "recreate"
	case isChild(p, link, key):
		n.Variant = "child"
	case p.Rec.Text(p.Writes[link.Write].Subresource) == "status":
		n.Variant = "status"
	}
	p.Report(n)
}

// lapsOf returns a sample of the reconciles in a chain that a watch event triggered.
func lapsOf(p *Pass, end analysis.ReconcileID, laps []lap) (list []analysis.Occurrence) {
	var causes []analysis.CauseID
	for id := end; laps[id].previous != 0; id = laps[id].previous {
		if p.Causes[laps[id].cause].Kind == analysis.ByEvent {
			causes = append(causes, laps[id].cause)
		}
	}
	for _, cause := range sample(causes, analysis.MaxOccurrences) {
		list = append(list, analysis.Occurrence{Reconcile: p.Causes[cause].Reconcile, Cause: cause, Write: p.Link(cause).Write})
	}
	return list
}

// loopEvidence shows one lap, and then the write that begins the next.
func loopEvidence(p *Pass, _ *analysis.Finding, o analysis.Occurrence) (steps []analysis.Step) {
	path := cycle(p, o.Cause)
	for _, cause := range path {
		link := p.Link(cause)
		steps = append(steps, analysis.Step{Write: link.Write, Fault: "loop"}, analysis.Step{Change: link.Change}, analysis.Step{Cause: cause})
	}
	first := p.Frame(p.Writes[p.Link(path[0]).Write].Site)
	for id := range p.LatestWrites(o.Reconcile) {
		if p.Writes[id].Accepted() && p.Frame(p.Writes[id].Site) == first {
			return append(steps, analysis.Step{Write: id})
		}
	}
	return steps
}

// cycle returns the shortest series of causes that leads from a reconcile of a key to the given cause of
// the same key, oldest first. If there is none, it returns only that cause.
func cycle(p *Pass, last analysis.CauseID) []analysis.CauseID {
	const maxVisits = 200
	key := p.Causes[last].Key
	paths := [][]analysis.CauseID{{last}}
	for i := 0; i < len(paths) && i < maxVisits; i++ {
		from := p.Link(paths[i][0]).From
		if p.Reconciles[from].Key == key {
			return paths[i]
		}
		for cause := range p.LatestCauses(from) {
			if p.Causes[cause].Kind == analysis.ByEvent && len(paths) < maxVisits {
				paths = append(paths, slices.Concat([]analysis.CauseID{cause}, paths[i]))
			}
		}
	}
	return paths[0]
}

// isChild reports whether an event is about an object other than the reconciled one.
func isChild(p *Pass, l analysis.Link, k analysis.KeyID) bool {
	c, key := &p.Changes[l.Change], &p.Keys[k]
	if kind := p.Edge(p.Calls[l.Call].Listener, key.Controller).Kind; kind != "" {
		return kind != "For"
	}
	return c.Object != key.Name || p.Rec.Meta(c.Value).OwnerName != 0 && p.Writes[l.Write].Subresource == 0
}

// settled reports whether a chain ended by itself, rather than because the recording ended or another
// client changed the object. The period is the average time between its reconciles.
func settled(p *Pass, end analysis.ReconcileID, period int64) bool {
	r := &p.Reconciles[end]
	key := &p.Keys[r.Key]
	if !r.OK() {
		return false
	}
	for id := range p.LatestCauses(end) {
		if l := p.Link(id); p.Causes[id].Kind == analysis.ByEvent && l.From == 0 && !isChild(p, l, r.Key) {
			return false
		}
	}
	if p.LastWrite(end, analysis.Changed) == 0 {
		return true
	}
	next := sort.Search(len(key.Causes), func(i int) bool { return p.Causes[key.Causes[i]].Seq > r.Start })
	if next < len(key.Causes) && p.Causes[key.Causes[next]].Kind == analysis.ByEvent {
		return p.Causes[key.Causes[next]].Reconcile != 0
	}
	return p.Until(p.Controllers[key.Controller].ShutDown())-p.At(r.End) > max(second, 3*period)
}
