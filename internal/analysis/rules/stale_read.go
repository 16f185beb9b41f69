package rules

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

const (
	minConflicts    = 3  // for a warning about a key that has not succeeded since
	manyConflicts   = 10 // the same for any key; each is within conflictSpacing reconciles of the last
	conflictSpacing = 3
	minHarmless     = 5 // stale reads of one key without consequence; nearly every controller has a few
)

// StaleRead reports reads of a cache that lacks the controller's own write, by their consequence.
var StaleRead = &Rule{
	Kind:       "stale-read",
	Thresholds: map[string]any{"conflicts": minConflicts, "many": manyConflicts, "harmless": minHarmless, "retries": minBlindRetries},
	Lessons:    map[string]string{"": "conflict@7", "duplicate": "duplicate-children@5", "exists": "duplicate-children@12"},
	Run: func(p *Pass) {
		findStaleReads(p)
		findBlindRetries(p)
	},
	Evidence: staleEvidence,
	Explains: []analysis.Kind{"keeps-failing"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return (cause.Variant == "conflict" || cause.Variant == "retry") && p.Writes[symptom.Write].Code == statusConflict && sameKeys(p, cause, symptom)
	},
}

func staleEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	if n.Variant == "retry" {
		return blindRetryEvidence(p, o)
	}
	read := &p.Reads[o.Read]
	steps := []analysis.Step{{Write: read.Missed}, {Read: o.Read, Fault: "stale-read"}, {Write: o.Write}}
	if n.Variant == "duplicate" || n.Variant == "conflict" {
		steps[2].Fault = n.Variant
	}
	for _, id := range p.ChangesOf(read.Missed) {
		if p.Changes[id].Informer == read.Informer {
			return append(steps, analysis.Step{Change: id})
		}
	}
	return steps
}

// staleTally collects the stale reads of one key by their consequence.
type staleTally struct {
	duplicate, conflict, exists, harmless analysis.Finding
	streak, longest                       int // of conflicts
}

func findStaleReads(p *Pass) {
	stale, tallies := make([]bool, len(p.Reconciles)), make([]*staleTally, len(p.Keys))
	for id := range p.Reads {
		if read := &p.Reads[id]; read.Missed != 0 && p.Stale(analysis.ReadID(id)) {
			stale[read.Reconcile] = true
		}
	}
	for id := range stale {
		if k := p.Reconciles[id].Key; stale[id] {
			if tallies[k] == nil {
				tallies[k] = &staleTally{}
			}
			tallies[k].add(p, analysis.ReconcileID(id))
		}
	}
	report := func(n analysis.Finding, variant string, bad bool) {
		if n.Count > 0 {
			n.Variant, n.Severity = variant, warnIf(bad)
			if bad {
				n.Hints = consistencyHints(p, n.Reconcile)
			}
			p.Report(n)
		}
	}
	for _, t := range tallies {
		if t == nil {
			continue
		}
		report(t.duplicate, "duplicate", true)
		report(t.conflict, "conflict", t.longest >= manyConflicts || t.streak >= minConflicts && !succeededAfter(p, t.conflict.Reconcile))
		report(t.exists, "exists", false)
		if t.duplicate.Count+t.exists.Count+t.conflict.Count == 0 && t.harmless.Count >= minHarmless {
			report(t.harmless, "harmless", false)
		}
	}
}

// succeededAfter reports whether a later reconcile of the same key succeeded, or had no chance to.
func succeededAfter(p *Pass, id analysis.ReconcileID) bool {
	r := &p.Reconciles[id]
	key := &p.Keys[r.Key]
	for _, later := range key.Reconciles[r.Number:] {
		if p.Reconciles[later].OK() {
			return true
		}
	}
	return p.Controllers[key.Controller].ShutDown() != 0 && quietFor(p, key.Controller, r.Start) < second
}

// consistencyHints names the fixes for stale reads that the recorded library versions offer.
func consistencyHints(p *Pass, r analysis.ReconcileID) []string {
	const runtimeSince, clientGoSince = 25, 38
	switch {
	case p.Reconciles[r].Reported && atLeast(p.Rec.Process.ControllerRuntime, runtimeSince):
		return []string{"runtime"}
	case atLeast(p.Rec.Process.ClientGo, clientGoSince):
		return []string{"client-go"}
	}
	return nil
}

// add compares each write of a reconcile with the stale reads before it.
func (t *staleTally) add(p *Pass, id analysis.ReconcileID) {
	count := func(n *analysis.Finding, read analysis.ReadID, w analysis.WriteID) {
		n.Count++
		n.Reconcile, n.Read, n.Write = id, read, w
		n.Occurrences = append(n.Occurrences, example(n))
	}
	type object struct {
		resource trace.ComponentID
		key      trace.ID // 0 stands for a list that lacks a child
	}
	reads, missed := p.ReadsOf(id), map[object]analysis.ReadID{}
	readUntil := func(seq analysis.Seq) {
		for ; len(reads) > 0 && p.Reads[reads[0]].Seq < seq; reads = reads[1:] {
			read := &p.Reads[reads[0]]
			resource, w := p.ResourceOf(read.Informer), &p.Writes[read.Missed]
			if !p.Stale(reads[0]) {
				continue
			}
			count(&t.harmless, reads[0], 0)
			missed[object{resource, w.Object}] = reads[0]
			if read.List && w.Verb == trace.VerbCreate && w.Reconcile != id {
				missed[object{resource, 0}] = reads[0]
			}
		}
	}
	var unseen map[string]bool
	var unseenBy analysis.ReadID
	for _, write := range p.WritesOf(id) {
		w := &p.Writes[write]
		readUntil(w.Sent)
		read, list := missed[object{w.Resource, w.Object}], missed[object{w.Resource, 0}]
		if read == 0 && w.Verb == trace.VerbCreate {
			read = list
		}
		switch {
		case w.Code == statusConflict && read != 0 && w.Verb == trace.VerbCreate: // a fixed name prevented a duplicate
			count(&t.exists, read, write)
		case w.Code == statusConflict && read != 0:
			if p.Reconciles[id].Number > p.Reconciles[t.conflict.Reconcile].Number+conflictSpacing {
				t.streak = 0
			}
			t.streak++
			t.longest = max(t.longest, t.streak)
			count(&t.conflict, read, write)
		case w.Accepted() && w.Verb == trace.VerbCreate && list != 0:
			if unseen == nil || list != unseenBy {
				unseen, unseenBy = unseenPrefixes(p, &p.Reads[list]), list
			}
			if unseen[randomPrefix(p, w)] {
				count(&t.duplicate, list, write)
				if !w.GeneratesName() {
					t.duplicate.Confidence = analysis.Probable
				}
			}
		}
	}
	readUntil(analysis.Latest)
}

// unseenPrefixes returns the prefixes of the randomly named children that a list lacks. One reconcile can
// create several groups of children.
func unseenPrefixes(p *Pass, list *analysis.Read) map[string]bool {
	prefixes, last := map[string]bool{}, &p.Writes[list.Missed]
	for id := range p.LatestWrites(last.Reconcile) {
		if w := &p.Writes[id]; w.Verb == trace.VerbCreate && w.Accepted() && w.Resource == last.Resource && w.RV > list.RV {
			prefixes[randomPrefix(p, w)] = true
		}
	}
	delete(prefixes, "")
	return prefixes
}

// randomPrefix returns the fixed part of a created object's name if the rest is random, and otherwise "".
func randomPrefix(p *Pass, w *analysis.Write) string {
	name := p.Rec.Text(p.Event(w.Sent).Key)
	if w.GeneratesName() {
		return name
	}
	const alphabet = "bcdfghjklmnpqrstvwxz2456789" // of apimachinery's rand.String
	const shortest, longest = 5, 7                 // a longer suffix is usually a hash of the content
	i := strings.LastIndexByte(name, '-') + 1
	if suffix := name[i:]; len(suffix) >= shortest && len(suffix) <= longest && strings.Trim(suffix, alphabet) == "" && trace.Number(suffix) == 0 {
		return name[:i]
	}
	return ""
}
