package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minLoop        = 10 // self-triggered reconciles in one chain
	minSettledLoop = 20 // the same for a warning about a chain that ended by itself
	minVariedLoop  = 50 // the same if it changes different fields
	minLoopingKeys = 5  // keys whose shorter chains add up to a loop
	minShortLoop   = 4  // the length of such a chain, unless it changes only timestamps
	maxCycleValues = 6  // a field with this few values cycles through them
)

// HotLoop reports a chain of reconciles that only the process's own writes keep going.
var HotLoop = &Rule{
	Kind:       "hot-loop",
	Thresholds: map[string]any{"chain": minLoop, "settled": minSettledLoop, "many": minLoopingKeys},
	Lessons:    map[string]string{"": "status-loop@6", "mutual": "controller-fight@7", "undo": "controller-fight@7", "cycle": "controller-fight@7"},
	Unit:       "reconciles",
	Run:        findHotLoops,
	Evidence:   loopEvidence,
	Explains:   []analysis.Kind{"fight", "stale-read", "saturated", "no-op-write", "throttled-client", "excess-requests"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return (symptom.Kind != "fight" || cause.Variant == "cycle") && sameKeys(p, cause, symptom)
	},
	HoldsInPart: isEndless,
}

// isEndless reports whether a loop is a warning even if it ends later: it is long, has one key, and does not
// steadily create or delete objects.
func isEndless(a *analysis.Analysis, f *analysis.Finding) bool {
	created := 0
	for _, o := range f.Occurrences {
		created += growth(&Pass{Analysis: a}, o.Reconcile)
	}
	progress := max(created, -created)*2 >= len(f.Occurrences)
	return f.KeyCount >= minProven && len(f.Others) == 0 && !progress
}

func findHotLoops(p *Pass) {
	laps := lapsOf(p)
	var long, short []chain
	for _, end := range laps.ends() {
		switch last := p.Keys[p.Reconciles[end].Key].Reconciles; {
		case laps[end].count >= minLoop:
			long = append(long, laps.chain(p, end))
		case end == last[len(last)-1] || end == p.Before(last[len(last)-1]):
			if c := laps.chain(p, end); len(c.fields) > 0 && len(c.others) == 0 && !c.rollout && !c.settled(p) {
				short = append(short, c)
			}
		}
	}
	reportLongLoops(p, long)
	reportShortLoops(p, short)
}

// reportLongLoops reports a loop through several keys once, for the key whose chain began first.
func reportLongLoops(p *Pass, chains []chain) {
	partOf := map[analysis.KeyID]analysis.KeyID{}
	for _, c := range chains {
		if len(c.fields) == 0 || c.rollout || c.fields[0].count*4 < c.sampled && c.count < minVariedLoop { // each step changes something else
			continue
		}
		n := c.finding(p)
		progress := max(c.growth, -c.growth)*2 >= c.sampled
		mayBeHealthy := c.count < minSettledLoop || len(c.others) > 0 || progress
		if n.Variant != "order" && mayBeHealthy && c.settled(p) {
			n.Variant, n.Severity, n.Hints = "settled", analysis.Note, nil
		}
		if first := partOf[c.key]; first != 0 && first != c.key {
			continue
		}
		if n.Severity == analysis.Warning {
			for _, k := range c.others {
				partOf[k] = cmp.Or(partOf[k], c.key)
			}
		}
		p.Report(n)
	}
}

// reportShortLoops finds a loop that is too slow to show in any one key, because many keys share the
// workers or the client's rate limit. All of those keys keep changing one field from one line.
func reportShortLoops(p *Pass, chains []chain) {
	type pattern struct {
		controller analysis.ControllerID
		site       trace.Frame
		path       string
	}
	patternOf := func(c *chain) pattern {
		return pattern{p.Keys[c.key].Controller, p.Frame(p.Writes[p.Link(c.fields[0].cause).Write].Site), c.fields[0].path}
	}
	chains = slices.DeleteFunc(chains, func(c chain) bool {
		d, _ := p.Diff(p.Link(c.fields[0].cause).Change)
		onlyTimes := len(d.Changes) > 0 && !slices.ContainsFunc(d.Changes, func(c trace.Change) bool { return c.Kind != "" || !isTimestamp(c.Path) })
		return c.fields[0].path == "" || !onlyTimes && c.fields[0].count < minShortLoop
	})
	keys, reconciles := map[pattern]int{}, map[pattern]int{}
	for i := range chains {
		keys[patternOf(&chains[i])]++
		reconciles[patternOf(&chains[i])] += chains[i].count
	}
	for i := range chains {
		if its := patternOf(&chains[i]); keys[its] >= minLoopingKeys && reconciles[its] >= minSettledLoop {
			p.Report(chains[i].finding(p))
		}
	}
}

// isTimestamp reports whether a field is named as the API conventions name times.
func isTimestamp(path []string) bool {
	return len(path) > 0 && slices.ContainsFunc([]string{"Time", "Timestamp", "At"}, func(suffix string) bool { return strings.HasSuffix(path[len(path)-1], suffix) })
}

// finding describes a chain as a warning.
func (c *chain) finding(p *Pass) analysis.Finding {
	top := c.fields[0]
	if top.path == "" && len(c.fields) > 1 && p.Changes[p.Link(top.cause).Change].Type == analysis.Updated {
		top = c.fields[1]
	}
	undo := c.undoneCreate(p)
	if undo != 0 {
		top = loopField{cause: undo}
	}
	link := p.Link(top.cause)
	n := analysis.Finding{Variant: "self", Severity: analysis.Warning, Confidence: link.Confidence, Count: c.count, Duration: c.duration,
		Reconcile: p.Causes[top.cause].Reconcile, Cause: top.cause, Write: link.Write, Change: link.Change, Others: c.others}
	for _, cause := range sample(c.causes, analysis.MaxOccurrences) {
		if undo != 0 && len(pathFrom(p, cause)) != 2 {
			continue // only the key's own write triggered it
		}
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Reconcile: p.Causes[cause].Reconcile, Cause: cause, Write: p.Link(cause).Write})
	}
	for _, field := range c.fields {
		if field.path != "" && field.count*2 >= top.count && len(n.Paths) < maxPaths {
			n.Paths = append(n.Paths, field.path)
		}
	}
	switch {
	case top.reordered:
		n.Variant = "order"
	case len(c.controllers) > 2:
		c.describeCycle(p, &n)
	case undo != 0:
		n.Variant, n.Other, n.Paths = "undo", c.others[0], nil
		if p.Writes[link.Write].Verb == trace.VerbCreate { // the headline names the creator first
			n.Key, n.Other, n.Others = n.Other, c.key, []analysis.KeyID{c.key}
			n.Reconcile = link.From
		}
	case len(c.others) > 0:
		n.Variant, n.Other = "mutual", c.others[0]
	case p.Changes[link.Change].Type != analysis.Updated:
		n.Variant = "recreate"
	case isChild(p, link, c.key):
		n.Variant = "child"
	case p.Rec.Text(p.Writes[link.Write].Subresource) == "status":
		n.Variant = "status"
	}
	values := len(top.values)
	fewValues := len(c.others) == 0 && !top.reordered && values > 0 && values <= maxCycleValues && top.changes >= 2*values
	switch {
	case fewValues && changesTwice(p, link, top.path):
		n.Variant = "flip"
	case fewValues && values > 1:
		n.Hints, n.Args = []string{"values"}, []string{"values", explain.Count(values)}
	case n.Variant == "status" && usesRuntime(p, p.Keys[c.key].Controller):
		n.Hints = []string{"predicate"}
	}
	return n
}

// undoneCreate returns the latest lap in which one of two keys creates an object and the other deletes
// it, if most laps do. Otherwise it returns 0.
func (c *chain) undoneCreate(p *Pass) (latest analysis.CauseID) {
	laps := 0
	for _, cause := range c.causes[:c.sampled] {
		path := pathFrom(p, cause)
		if len(path) != 2 || len(c.others) != 1 {
			continue
		}
		a, b := &p.Writes[p.Link(path[0]).Write], &p.Writes[p.Link(path[1]).Write]
		if a.Verb == trace.VerbDelete {
			a, b = b, a
		}
		if a.Verb == trace.VerbCreate && b.Verb == trace.VerbDelete && a.Resource == b.Resource && a.Object == b.Object {
			latest, laps = cmp.Or(latest, cause), laps+1
		}
	}
	if laps*2 < c.sampled {
		return 0
	}
	return latest
}

// changesTwice reports whether the reconcile behind a link changed a field of the object in two writes.
func changesTwice(p *Pass, link analysis.Link, path string) bool {
	first, times := &p.Writes[link.Write], 0
	for id := range p.LatestWrites(first.Reconcile) {
		if w := &p.Writes[id]; w.Resource == first.Resource && w.Object == first.Object &&
			slices.ContainsFunc(p.ChangesOf(id), func(c analysis.ChangeID) bool { return slices.Contains(p.Paths(c), path) }) {
			times++
		}
	}
	return times > 1
}

// describeCycle makes a finding count the rounds of a loop across controllers. A round begins with the
// write that changes the most frequent field.
func (c *chain) describeCycle(p *Pass, n *analysis.Finding) {
	var names []string
	for _, id := range c.controllers {
		names = append(names, p.Controllers[id].Name)
	}
	n.Variant, n.Args = "cycle", []string{"parties", explain.Count(len(names))}
	n.Facts = []analysis.Fact{{Label: "controllers", Value: strings.Join(names, ", ")}}

	first := &p.Writes[n.Write]
	key := p.Reconciles[first.Reconcile].Key
	var rounds []analysis.WriteID
	for _, r := range p.Keys[key].Reconciles {
		for id := range p.LatestWrites(r) {
			if w := &p.Writes[id]; w.Accepted() && sameLine(p, w, first) && p.At(w.Sent) >= p.At(p.Reconciles[c.end].Start)-c.duration && r <= c.end {
				rounds = append(rounds, id)
				break
			}
		}
	}
	n.Reconcile, n.Cause, n.Count, n.Occurrences = first.Reconcile, 0, len(rounds), occurrencesOf(p, rounds)
	n.Others = append(n.Others, c.key)
}

func sameLine(p *Pass, a, b *analysis.Write) bool {
	return a.Resource == b.Resource && p.Frame(a.Site) == p.Frame(b.Site)
}

// loopEvidence shows one lap, and then the write that begins the next.
func loopEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) (steps []analysis.Step) {
	if n.Variant == "cycle" {
		return cycleEvidence(p, o)
	}
	path := pathFrom(p, o.Cause)
	if n.Variant == "mutual" && len(path) == 1 { // the key's own write triggered it too
		for cause := range p.LatestCauses(o.Reconcile) {
			if p.Reconciles[p.Link(cause).From].Key == n.Other {
				path = pathFrom(p, cause)
			}
		}
	}
	for _, cause := range path {
		link := p.Link(cause)
		steps = append(steps, analysis.Step{Write: link.Write, Fault: "loop"}, analysis.Step{Change: link.Change}, analysis.Step{Cause: cause})
	}
	first := &p.Writes[p.Link(path[0]).Write]
	for id := range p.LatestWrites(o.Reconcile) {
		if w := &p.Writes[id]; w.Accepted() && sameLine(p, w, first) {
			return append(steps, analysis.Step{Write: id})
		}
	}
	return steps
}

// cycleEvidence shows only the writes that led to the start of a round, back to the first that repeats.
func cycleEvidence(p *Pass, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Write: o.Write, Fault: "restart"}}
	for r, hops := o.Reconcile, 0; r != 0 && hops < 2*maxLoopHops; hops++ {
		link := p.Link(parentCause(p, r))
		if r = link.From; link.Write == 0 {
			continue
		}
		repeats := slices.ContainsFunc(steps, func(s analysis.Step) bool {
			later := &p.Writes[s.Write]
			return p.Keys[p.Reconciles[later.Reconcile].Key].Controller == p.Keys[p.Reconciles[r].Key].Controller && sameLine(p, later, &p.Writes[link.Write])
		})
		if steps = append(steps, analysis.Step{Write: link.Write}); repeats {
			break
		}
	}
	slices.Reverse(steps)
	return steps
}

// isChild reports whether an event is about an object other than the reconciled one.
func isChild(p *Pass, l analysis.Link, k analysis.KeyID) bool {
	c, key := &p.Changes[l.Change], &p.Keys[k]
	if kind := p.Edge(p.Calls[l.Call].Listener, key.Controller).Kind; kind != "" {
		return kind != "For"
	}
	return c.Object != key.Name || p.Rec.Meta(c.Value).OwnerName != 0 && p.Writes[l.Write].Subresource == 0
}
