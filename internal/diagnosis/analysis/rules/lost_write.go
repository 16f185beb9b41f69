package rules

import (
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// LostWrite reports an idle key whose last reconcile ended as a success although a write failed. It is a
// note if a retry would fail too and the controller may have stopped on purpose.
var LostWrite = &Rule{
	Kind:        "lost-write",
	JudgesTests: true,
	Lessons:     map[string]string{"": "lost-write@3"},
	Run: func(p *Pass) {
		findLostWrites(p)
		findSwallowedFaults(p)
	},
	Evidence: lostEvidence,
}

const (
	variantSwallowed = "swallowed"
	variantDirect    = "direct"
)

// part is an object, or one of its subresources.
type part struct {
	analysis.Target
	subresource trace.ID
}

func findLostWrites(p *Pass) {
	stored := sync.OnceValue(func() map[part]analysis.WriteID { return lastStored(p) })
	for k := range analysis.KeyID(len(p.Keys)) {
		id := p.ReconcileAt(k, analysis.Latest)
		r, failure := &p.Reconciles[id], undoneWrite(p, id)
		if failure == 0 || r.Outcome != analysis.Succeeded || isTestsOwnError(p, &p.Writes[failure]) {
			continue
		}
		w := &p.Writes[failure]
		later := stored()[part{w.Target(), w.Subresource}]
		// A restart that repairs the object is the usual way to notice this bug, so that does not count.
		repeated := later > failure && !startedAfter(p, later, w.Sent)
		idle, isIdle := p.IdleSince(k, 0)
		if !isIdle || idle.Last != id || repeated || superseded(p, failure) {
			continue
		}
		n := analysis.Finding{Variant: "dropped", Count: 1, Reconcile: id, Write: failure, Error: w.Error, Code: int(w.Code)}
		retries := 0
		for before := p.Before(id); p.Reconciles[before].Outcome == analysis.Failed; before = p.Before(before) {
			retries++
		}
		if !r.Reported && retries > 1 { // controller-runtime never gives up
			n.Variant, n.Args = "gave-up", []string{"retries", explain.Count(retries)}
		}
		retryWouldHelp := w.Transient() || w.Code == analysis.StatusConflict
		reported := p.LastWrite(id, analysis.Changed) > failure // it may have said in a status why it stopped
		provoked := p.IsTest()                                  // tests cause errors on purpose
		n.Severity = warnIf(retryWouldHelp || !reported && !provoked)
		p.Report(n)
	}
}

// findSwallowedFaults finds injected errors that a reconcile did not retry, although its key ran again later. A test
// soon deletes or changes its objects, so few of its keys stay idle to the end.
func findSwallowedFaults(p *Pass) {
	for _, f := range p.Faults {
		w := &p.Writes[f.Write]
		r := &p.Reconciles[w.Reconcile]
		if p.IsDirect(w.Reconcile) {
			judgeAtReturn(p, f.Write)
			continue
		}
		wasJudged := r.Outcome == analysis.Succeeded && p.ReconcileAt(r.Key, analysis.Latest) == w.Reconcile
		if !gaveUpOnFault(p, w) || wasJudged || wasAlreadyDone(p, f.Write) || undoneWrite(p, w.Reconcile) != f.Write {
			continue
		}
		last := w.Reconcile
		if !p.RestsAfter(last) {
			last = settledAfter(p, f.Write)
		}
		if last != 0 && len(p.Pending(r.Key, p.Reconciles[last].End)) == 0 && !isMadeUpFor(p, f.Write, last) && !othersInterfered(p, f.Write, last) {
			p.Report(analysis.Finding{Variant: variantSwallowed, Severity: analysis.Warning, Count: 1, Reconcile: w.Reconcile, Write: f.Write})
		}
	}
}

// judgeAtReturn reports an injected error that a directly called Reconcile neither repaired nor returned. What the
// test does next says nothing about what a manager would do.
func judgeAtReturn(p *Pass, id analysis.WriteID) {
	w := &p.Writes[id]
	own := analysis.Target{Resource: p.RequestedResource(w.Reconcile), Object: p.Keys[p.KeyOfWrite(id)].Name}
	repairs := func(later analysis.WriteID) bool {
		again := &p.Writes[later]
		samePart := again.Target() == w.Target() && again.Subresource == w.Subresource
		deletesOwner := again.Verb == trace.VerbDelete && again.Target() == own // the garbage collector takes its children
		return later > id && !again.Failed() && (samePart || deletesOwner && isOwned(p, w) || w.GeneratesName() && p.SameCall(again, w))
	}
	if gaveUpOnFault(p, w) && !wasAlreadyDone(p, id) && undoneWrite(p, w.Reconcile) == id && !slices.ContainsFunc(p.WritesOf(w.Reconcile), repairs) {
		p.Report(analysis.Finding{Variant: variantDirect, Severity: analysis.Warning, Count: 1, Reconcile: w.Reconcile, Write: id})
	}
}

// isOwned reports whether the object of a write was last seen with a controlling owner.
func isOwned(p *Pass, w *analysis.Write) bool {
	for id := p.ChangeAfter(w.Answered) - 1; id > 0; id-- {
		if c := &p.Changes[id]; c.Object == w.Object && p.TargetOf(c) == w.Target() {
			return p.Rec.Meta(c.Value).OwnerName != 0
		}
	}
	return false
}

// gaveUpOnFault reports whether a write got an injected error, and its reconcile asked for no retry.
func gaveUpOnFault(p *Pass, w *analysis.Write) bool {
	outcome := p.Reconciles[w.Reconcile].Outcome
	return w.Injected && (outcome == analysis.Succeeded || outcome == analysis.Terminal)
}

// undoneWrite returns the last failed write of a reconcile that left something undone, or 0.
func undoneWrite(p *Pass, r analysis.ReconcileID) analysis.WriteID {
	for id := range p.LatestWrites(r) {
		w := &p.Writes[id]
		switch {
		case !w.Failed():
		case p.IsEvent(w.Resource): // Events are best effort
		case w.Code == analysis.StatusNotFound: // the object is gone
		case w.Code == analysis.StatusConflict && analysis.ObjectsAdded(w) != 0: // it exists, or a precondition protects its successor
		case w.Code == analysis.StatusConflict && p.HoldOver(r, w.Sent) != 0 && p.Stale(p.ReadBefore(id)): // a rerun repeats a write that succeeded
		case w.Injected && w.Verb == trace.VerbDelete && p.Births()[w.Target()] == 0: // there may have been nothing to delete
		case strings.Contains(p.Rec.Text(w.Error), "being terminated"): // its namespace is going
		default:
			return id
		}
	}
	return 0
}

// lastStored returns the last successful write to each object and subresource.
func lastStored(p *Pass) map[part]analysis.WriteID {
	last := map[part]analysis.WriteID{}
	for id := range analysis.WriteID(len(p.Writes)) {
		if w := &p.Writes[id]; w.Code/100 == 2 {
			last[part{w.Target(), w.Subresource}] = id
		}
	}
	return last
}

// startedAfter reports whether a write comes from a controller whose first reconcile is later than seq.
func startedAfter(p *Pass, id analysis.WriteID, seq analysis.Seq) bool {
	reconciles := p.Controllers[p.Keys[p.KeyOfWrite(id)].Controller].Reconciles
	return len(reconciles) > 0 && p.Reconciles[reconciles[0]].Start > seq
}

// superseded reports whether a cache gives a reason not to repeat a write.
func superseded(p *Pass, id analysis.WriteID) bool {
	w := &p.Writes[id]
	for _, run := range p.InformerRuns() {
		change := p.Cached(run.Informer, w.Object)
		if change == 0 || p.ResourceOf(run.Informer) != w.Resource {
			continue
		}
		c := &p.Changes[change]
		writer, _ := p.Writer(change)
		gone := c.Type == analysis.Deleted && w.Verb != trace.VerbCreate
		storedAnyway := writer == id
		eventIsDue := w.Code == analysis.StatusConflict && c.RV <= w.SentRV // the newer version will enqueue the key
		if gone || storedAnyway || eventIsDue {
			return true
		}
	}
	return false
}

func lostEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r := &p.Reconciles[o.Reconcile]
	idle := p.End() - p.At(r.End)
	steps := []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Read: p.ReadBefore(o.Write)}, {Write: o.Write, Fault: "lost"},
		{Remark: swallowed(p, o.Write), Fault: "swallowed"}, {Result: o.Reconcile}}
	if n.Variant == variantSwallowed || n.Variant == variantDirect {
		return steps
	}
	return append(steps, analysis.Step{Remark: &analysis.Remark{Message: "idle", Args: append(timeArg(idle), "key", p.KeyName(r.Key)), Actor: evidence.Controller,
		Controller: p.Keys[r.Key].Controller, Seq: r.End, Duration: idle}})
}
