package rules

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minLoop        = 10 // self-triggered reconciles in one chain
	minSettledLoop = 20 // the same for a warning about a chain that ended by itself
	minProven      = 50 // the same for a warning about a part of a recording
	minLoopingKeys = 5  // keys whose shorter chains add up to a loop
	minShortLoop   = 4  // the length of such a chain, unless it changes only timestamps
	maxCycleValues = 6  // a field with this few values cycles through them

	variantCycle  = "cycle"
	variantMutual = "mutual"
	variantOrder  = "order"
	variantStatus = "status"
)

// HotLoop reports a chain of reconciles that only the process's own writes keep going, and that makes no
// progress. A chain that ends by itself is a note if it can have been a series of steps.
var HotLoop = &Rule{
	Kind:       "hot-loop",
	Thresholds: map[string]any{"chain": minLoop, "settled": minSettledLoop, "many": minLoopingKeys},
	Lessons:    map[string]string{"": "status-loop@6", variantMutual: "controller-fight@7", "undo": "controller-fight@7", variantCycle: "controller-fight@7"},
	Unit:       "reconciles",
	Run:        findHotLoops,
	Evidence:   loopEvidence,
	Explains:   harmLoad,
}

func findHotLoops(p *Pass) {
	laps := lapsOf(p)
	births := sync.OnceValue(func() map[analysis.Target]analysis.Seq { return p.Births() })
	// A loop through several keys is reported once, for the first key that has a warning.
	reportedFor := map[analysis.KeyID]analysis.KeyID{}
	claimed := func(k analysis.KeyID) bool { return cmp.Or(reportedFor[k], k) != k }
	claim := func(k analysis.KeyID, others []analysis.KeyID) {
		for _, other := range others {
			reportedFor[other] = cmp.Or(reportedFor[other], k)
		}
	}
	var short []chain
	var settled []chain
	for _, end := range laps.ends() {
		r := &p.Reconciles[end]
		isLong := laps[end].count >= minLoop
		isCurrent := int(r.Number) >= len(p.Keys[r.Key].Reconciles)-1
		if !isLong && !isCurrent || claimed(r.Key) {
			continue
		}
		c := laps.chain(p, end)
		progress := c.progress(p, births())
		if progress == advance {
			continue
		}
		if !isLong {
			short = append(short, c)
			continue
		}
		n := c.finding(p)
		n.Proven = c.count >= minProven && progress == noProgress && len(c.others) == 0
		// Several controllers, or one that creates children, can need many steps. Reordering is never a step.
		couldBeSteps := c.count < minSettledLoop || len(c.others) > 0 || progress == growth
		if couldBeSteps && n.Variant != variantOrder && c.endedByItself(p) {
			settled = append(settled, c)
			continue
		}
		claim(c.key, c.others)
		p.Report(n)
	}
	for _, c := range settled {
		if !claimed(c.key) {
			claim(c.key, c.others)
			n := c.finding(p)
			n.Variant, n.Severity, n.Hints, n.Explains = "settled", analysis.Note, nil, 0
			p.Report(n)
		}
	}
	reportShortLoops(p, short)
}

// reportShortLoops finds a loop that is too slow to show in any one key, because many keys share the
// workers or the client's rate limit. All of those keys keep changing one field from one line.
func reportShortLoops(p *Pass, chains []chain) {
	type pattern struct {
		controller analysis.ControllerID
		site       trace.Frame
		path       string
	}
	var alike grouped[pattern, chain]
	for _, c := range chains {
		top := c.fields[0]
		link := p.Link(top.cause)
		d, _ := p.Diff(link.Change)
		// Any other field, such as a phase, can take a few values on the way to its last.
		repeats := top.count >= minShortLoop || !slices.ContainsFunc(d.Changes, func(c trace.Change) bool { return !isTimestamp(c) })
		if top.path != "" && repeats && len(c.others) == 0 && !c.endedByItself(p) {
			alike.add(pattern{p.Keys[c.key].Controller, p.Frame(p.Writes[link.Write].Site), top.path}, c)
		}
	}
	for _, chains := range alike.all {
		reconciles := 0
		for _, c := range chains {
			reconciles += c.count
		}
		if len(chains) < minLoopingKeys || reconciles < minSettledLoop {
			continue
		}
		for _, c := range chains {
			p.Report(c.finding(p))
		}
	}
}

// finding describes a chain as a warning.
func (c *chain) finding(p *Pass) analysis.Finding {
	top, laps := c.fields[0], sample(c.causes, analysis.MaxOccurrences)
	unrecorded := top.path == "" && p.Changes[p.Link(top.cause).Change].Type == analysis.Updated
	if unrecorded && len(c.fields) > 1 {
		top = c.fields[1]
	}
	undoing := slices.DeleteFunc(slices.Clone(laps), func(lap analysis.CauseID) bool { return !undoesCreate(p, lap) })
	isUndo := len(c.others) == 1 && len(undoing)*2 >= len(laps)
	if isUndo {
		top, laps = loopField{cause: undoing[0]}, undoing
	}
	link := p.Link(top.cause)
	n := analysis.Finding{Variant: "self", Severity: analysis.Warning, Confidence: link.Confidence, Count: c.count, Duration: c.duration,
		Reconcile: p.Causes[top.cause].Reconcile, Cause: top.cause, Write: link.Write, Change: link.Change, Others: c.others}
	n.Spans, n.ExplainedBy = p.Lasting(p.Reconciles[c.first].Start, p.Reconciles[c.end].End), harmLoop
	for _, cause := range laps {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Reconcile: p.Causes[cause].Reconcile, Cause: cause, Write: p.Link(cause).Write})
	}
	for _, field := range c.fields[:min(len(c.fields), maxPaths)] {
		if field.path != "" && field.count*2 >= top.count {
			n.Paths = append(n.Paths, field.path)
		}
	}
	switch {
	case top.reordered:
		n.Variant = variantOrder
	case len(c.controllers) > 2:
		c.describeCycle(p, &n)
	case isUndo:
		n.Variant, n.Other, n.Paths = "undo", c.others[0], nil
		if p.Writes[link.Write].Verb == trace.VerbCreate { // the headline names the creator first
			n.Key, n.Other, n.Others, n.Reconcile = n.Other, c.key, []analysis.KeyID{c.key}, link.From
		}
	case len(c.others) > 0:
		n.Variant, n.Other = variantMutual, c.others[0]
	default:
		c.describeOwnLoop(p, &n, top)
	}
	return n
}

// describeOwnLoop chooses the wording for a loop of one key.
func (c *chain) describeOwnLoop(p *Pass, n *analysis.Finding, top loopField) {
	link := p.Link(top.cause)
	switch {
	case p.Changes[link.Change].Type != analysis.Updated:
		n.Variant = "recreate"
	case isChild(p, link, c.key):
		n.Variant = "child"
	case p.WritesStatus(&p.Writes[link.Write]):
		n.Variant = variantStatus
	}
	values := len(top.hashes)
	cycles := values > 0 && values <= min(maxCycleValues, top.count/2)
	switch {
	case cycles && changesTwice(p, link, top.path):
		n.Variant = "flip"
	case cycles && values > 1:
		n.Hints, n.Args = []string{"values"}, []string{"values", explain.Count(values)}
	case n.Variant == variantStatus && p.UsesRuntime(p.Keys[c.key].Controller):
		n.Hints = []string{"predicate"}
	}
}

// undoesCreate reports whether a lap consists of a create and a delete of one object.
func undoesCreate(p *Pass, lap analysis.CauseID) bool {
	path := pathFrom(p, lap)
	a, b := &p.Writes[p.Link(path[0]).Write], &p.Writes[p.Link(lap).Write]
	return len(path) == 2 && analysis.ObjectsAdded(a)*analysis.ObjectsAdded(b) == -1 && a.Target() == b.Target()
}

// changesTwice reports whether the reconcile behind a link changed a field of the object in two writes.
func changesTwice(p *Pass, link analysis.Link, path string) bool {
	first, times := &p.Writes[link.Write], 0
	changesPath := func(c analysis.ChangeID) bool { return slices.Contains(p.Paths(c), path) }
	for id := range p.LatestWrites(first.Reconcile) {
		if p.Writes[id].Target() == first.Target() && slices.ContainsFunc(p.ChangesOf(id), changesPath) {
			times++
		}
	}
	return times > 1
}

// describeCycle makes a finding count the rounds of a loop across controllers. A round begins with the
// write that changes the most frequent field. Each round undoes the last, so the cycle explains fights.
func (c *chain) describeCycle(p *Pass, n *analysis.Finding) {
	var names []string
	for _, id := range c.controllers {
		names = append(names, p.Controllers[id].Name)
	}
	n.Variant, n.Args = variantCycle, []string{"parties", explain.Count(len(names))}
	n.Facts = []analysis.Fact{{Label: "controllers", Value: strings.Join(names, ", ")}}
	n.Explains, n.ExplainedBy = harmReverts, 0

	var rounds []analysis.WriteID
	for _, r := range p.Keys[p.KeyOfWrite(n.Write)].Reconciles {
		if w := p.WriteLike(r, n.Write); w != 0 && c.first <= r && r <= c.end {
			rounds = append(rounds, w)
		}
	}
	n.Reconcile, n.Cause, n.Count, n.Occurrences = p.Writes[n.Write].Reconcile, 0, len(rounds), occurrencesOf(p, rounds)
	n.Others = append(n.Others, c.key)
}

// loopEvidence shows one lap, and then the write that begins the next.
func loopEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) (steps []analysis.Step) {
	if n.Variant == variantCycle {
		return cycleEvidence(p, o)
	}
	path := pathFrom(p, o.Cause)
	for cause := range p.LatestCauses(o.Reconcile) { // the key's own write can have triggered it too
		if n.Variant == variantMutual && p.Reconciles[p.Link(cause).From].Key == n.Other {
			path = pathFrom(p, cause)
		}
	}
	for _, cause := range path {
		link := p.Link(cause)
		steps = append(steps, analysis.Step{Write: link.Write, Fault: "loop"}, analysis.Step{Change: link.Change}, analysis.Step{Cause: cause})
	}
	return append(steps, analysis.Step{Write: p.WriteLike(o.Reconcile, steps[0].Write)})
}

// cycleEvidence shows only the writes that led to the start of a round, back to the first that repeats.
func cycleEvidence(p *Pass, o analysis.Occurrence) []analysis.Step {
	type line struct {
		controller analysis.ControllerID
		resource   trace.ComponentID
		frame      trace.Frame
	}
	lineOf := func(id analysis.WriteID) line {
		w := &p.Writes[id]
		return line{p.ControllerOfReconcile(w.Reconcile), w.Resource, p.Frame(w.Site)}
	}
	steps := []analysis.Step{{Write: o.Write, Fault: "restart"}}
	shown := map[line]bool{lineOf(o.Write): true}
	r := o.Reconcile
	for range 2 * maxLoopHops {
		link := p.Link(parentCause(p, r))
		r = link.From
		if link.Write == 0 {
			continue
		}
		steps = append(steps, analysis.Step{Write: link.Write})
		if shown[lineOf(link.Write)] {
			break
		}
		shown[lineOf(link.Write)] = true
	}
	slices.Reverse(steps)
	return steps
}
