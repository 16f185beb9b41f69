package rules

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const (
	minConflicts    = 3  // for a warning about a key that has not succeeded since
	manyConflicts   = 10 // the same for any key; each is within conflictSpacing reconciles of the last
	conflictSpacing = 3
	minHarmless     = 5 // stale reads of one key without consequence; nearly every controller has a few

	variantDuplicate = "duplicate"
	variantConflict  = "conflict"
	variantRetry     = "retry"
)

// StaleRead reports reads of a cache that lacks the controller's own write. Every controller has some, so
// they are a warning only for their consequence: a duplicate, or conflicts that go on.
var StaleRead = &Rule{
	Kind:       "stale-read",
	Thresholds: map[string]any{"conflicts": minConflicts, "many": manyConflicts, "harmless": minHarmless, "retries": minBlindRetries},
	Lessons:    map[string]string{"": "conflict@7", variantDuplicate: "duplicate-children@5", variantPeer: "duplicate-children@5", "exists": "duplicate-children@12"},
	Run: func(p *Pass) {
		findStaleReads(p)
		findBlindRetries(p)
		findPeerDuplicates(p)
	},
	Evidence: staleEvidence,
	Explains: harmConflicts,
}

func staleEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	if n.Variant == variantRetry {
		return blindRetryEvidence(p, o)
	}
	if n.Variant == variantPeer {
		return peerDuplicateEvidence(n, o)
	}
	read := &p.Reads[o.Read]
	steps := []analysis.Step{{Write: read.Missed}, {Read: o.Read, Fault: "stale-read"}, {Write: o.Write}}
	if n.Variant == variantDuplicate || n.Variant == variantConflict {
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
	stale := make([]bool, len(p.Reconciles))
	for id := range analysis.ReadID(len(p.Reads)) {
		if p.Stale(id) {
			stale[p.Reads[id].Reconcile] = true
		}
	}
	report := func(n analysis.Finding, variant string, bad bool, explainedBy analysis.Harm) {
		n.Variant, n.Severity, n.ExplainedBy = variant, warnIf(bad), explainedBy
		if bad {
			n.Hints = consistencyHints(p, n.Reconcile)
		}
		if n.Count > 0 {
			p.Report(n)
		}
	}
	for _, key := range p.Keys {
		var t staleTally
		for _, id := range key.Reconciles {
			if stale[id] {
				t.add(p, id)
			}
		}
		const lag = harmLoad | harmOutage
		unresolved := t.streak >= minConflicts && !mayHaveResolved(p, t.conflict.Reconcile)
		t.duplicate.Explains = harmDuplicate
		report(t.duplicate, variantDuplicate, true, 0) // it needs a fix of its own, whatever made the cache lag
		report(t.conflict, variantConflict, t.longest >= manyConflicts || unresolved, lag)
		report(t.exists, "exists", false, lag)
		if t.duplicate.Count+t.exists.Count+t.conflict.Count == 0 && t.harmless.Count >= minHarmless {
			report(t.harmless, "harmless", false, lag)
		}
	}
}

// mayHaveResolved reports whether a later reconcile of the same key succeeded, or a shutdown left no time for one.
func mayHaveResolved(p *Pass, id analysis.ReconcileID) bool {
	r := &p.Reconciles[id]
	key := &p.Keys[r.Key]
	succeeded := slices.ContainsFunc(key.Reconciles[r.Number:], func(later analysis.ReconcileID) bool { return p.Reconciles[later].OK() })
	shutDown := p.Controllers[key.Controller].ShutDown() != 0
	return succeeded || shutDown && p.ObservedAfter(key.Controller, r.Start) < second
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

// atLeast reports whether a module version is v0.MINOR or later.
func atLeast(version string, minor int) bool {
	var itsMajor, itsMinor int
	_, _ = fmt.Sscanf(version, "v%d.%d", &itsMajor, &itsMinor) // an unknown version counts as v0.0
	return itsMajor > 0 || itsMinor >= minor
}

// add compares each write of a reconcile with the stale reads before it.
func (t *staleTally) add(p *Pass, id analysis.ReconcileID) {
	count := func(n *analysis.Finding, read analysis.ReadID, w analysis.WriteID) {
		n.Count++
		n.Reconcile, n.Read, n.Write = id, read, w
		n.Occurrences = append(n.Occurrences, example(n))
	}
	reads := slices.DeleteFunc(p.ReadsOf(id), func(read analysis.ReadID) bool { return !p.Stale(read) })
	// A hold makes reads stale and writes conflict in any controller. Only a duplicate is the controller's doing.
	held := slices.ContainsFunc(reads, func(read analysis.ReadID) bool { return p.HoldOver(id, p.Reads[read].Seq) != 0 })
	for _, read := range reads {
		if !held {
			count(&t.harmless, read, 0)
		}
	}
	missed := map[analysis.Target]analysis.ReadID{}
	lacksChild := map[trace.ComponentID]analysis.ReadID{} // a List without a child that an earlier reconcile created
	unseen := map[analysis.ReadID]map[string]bool{}       // the prefixes of those children
	for _, write := range p.WritesOf(id) {
		w := &p.Writes[write]
		for ; len(reads) > 0 && p.Reads[reads[0]].Seq < w.Sent; reads = reads[1:] {
			read := &p.Reads[reads[0]]
			own := &p.Writes[read.Missed]
			missed[own.Target()] = reads[0]
			if read.List && own.Verb == trace.VerbCreate && own.Reconcile != id {
				lacksChild[own.Resource], unseen[reads[0]] = reads[0], unseenPrefixes(p, read)
			}
		}
		read, list := missed[w.Target()], lacksChild[w.Resource]
		creates, conflicts := w.Verb == trace.VerbCreate, w.Code == analysis.StatusConflict
		switch {
		case conflicts && held:
		case creates && conflicts && cmp.Or(read, list) != 0: // a fixed name prevented a duplicate
			count(&t.exists, cmp.Or(read, list), write)
		case conflicts && read != 0:
			if p.Reconciles[id].Number > p.Reconciles[t.conflict.Reconcile].Number+conflictSpacing {
				t.streak = 0
			}
			t.streak++
			t.longest = max(t.longest, t.streak)
			count(&t.conflict, read, write)
		case unseen[list][randomPrefix(p.Analysis, w)]:
			count(&t.duplicate, list, write)
			if !w.GeneratesName() {
				t.duplicate.Confidence = analysis.Probable
			}
		}
	}
}

// unseenPrefixes returns the prefixes of the randomly named children that a list lacks. One reconcile can
// create several groups of children.
func unseenPrefixes(p *Pass, list *analysis.Read) map[string]bool {
	prefixes, last := map[string]bool{}, &p.Writes[list.Missed]
	for id := range p.LatestWrites(last.Reconcile) {
		if w := &p.Writes[id]; w.Resource == last.Resource && w.RV > list.RV {
			prefixes[randomPrefix(p.Analysis, w)] = true
		}
	}
	delete(prefixes, "")
	return prefixes
}

// randomPrefix returns the fixed part of the name if a write created an object with a random name, and otherwise "".
func randomPrefix(a *analysis.Analysis, w *analysis.Write) string {
	if w.Verb != trace.VerbCreate || !w.Accepted() {
		return ""
	}
	name := a.Rec.Text(a.Event(w.Sent).Key)
	if w.GeneratesName() {
		return name
	}
	return conventions.RandomPrefix(name)
}
