package rules

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

// lostGrace is how long after a reconcile an event could still be on its way.
const lostGrace = second / 4

// LostWrite reports a rejected write after which the key never ran again.
var LostWrite = &Rule{
	Kind:     "lost-write",
	Lessons:  map[string]string{"": "lost-write@3"},
	Run:      findLostWrites,
	Evidence: lostEvidence,
}

func findLostWrites(p *Pass) {
	var lost []analysis.Finding
	for k := analysis.KeyID(1); int(k) < len(p.Keys); k++ {
		id := p.ReconcileAt(k, analysis.Latest)
		r := &p.Reconciles[id]
		w := failedWrite(p, id)
		if r.Outcome != analysis.Succeeded || w == 0 || !needsRetry(p, &p.Writes[w]) ||
			quietFor(p, p.Keys[k].Controller, r.End) < lostGrace || len(p.Pending(k, analysis.Latest)) > 0 {
			continue
		}
		n := analysis.Finding{Variant: "dropped", Count: 1, Reconcile: id, Write: w, Error: p.Writes[w].Error, Code: int(p.Writes[w].Code)}
		retries := 0
		for before := p.Before(id); p.Reconciles[before].Outcome == analysis.Failed; before = p.Before(before) {
			retries++
		}
		if !r.Reported && retries > 1 {
			n.Variant, n.Args = "gave-up", []string{"retries", explain.Count(retries)}
		}
		// After any other error than a conflict, the controller may have said in a status why it stopped.
		reported := p.LastWrite(id, analysis.Changed) > w
		n.Severity = warnIf(n.Code == statusConflict || !reported && !p.IsTest())
		lost = append(lost, n)
	}
	if len(lost) == 0 {
		return
	}
	stored := lastStored(p)
	for _, n := range lost {
		w := &p.Writes[n.Write]
		later := stored[writeTarget{w.Resource, w.Object, w.Subresource}]
		// A restart that repairs it is the usual way to notice this bug.
		repeated := later > n.Write && !startedAfter(p, later, w.Sent)
		if !repeated && !superseded(p, w) {
			p.Report(n)
		}
	}
}

// needsRetry reports whether a failed write left something undone.
func needsRetry(p *Pass, w *analysis.Write) bool {
	resource := p.Rec.Components()[w.Resource].Resource
	switch {
	case w.Code == statusNotFound, strings.HasPrefix(resource, "events"):
		return false
	case w.Code == statusConflict: // the object exists, or a precondition protects its successor
		return w.Verb != trace.VerbCreate && w.Verb != trace.VerbDelete
	}
	return !strings.Contains(p.Rec.Text(w.Error), "being terminated")
}

type writeTarget struct {
	resource            trace.ComponentID
	object, subresource trace.ID
}

// lastStored returns the last successful write to each object and subresource.
func lastStored(p *Pass) map[writeTarget]analysis.WriteID {
	last := map[writeTarget]analysis.WriteID{}
	for id := range p.Writes {
		if w := &p.Writes[id]; w.Code/100 == 2 {
			last[writeTarget{w.Resource, w.Object, w.Subresource}] = analysis.WriteID(id)
		}
	}
	return last
}

// startedAfter reports whether a write comes from a controller whose first reconcile is later than seq.
func startedAfter(p *Pass, id analysis.WriteID, seq analysis.Seq) bool {
	reconciles := p.Controllers[p.Keys[p.Reconciles[p.Writes[id].Reconcile].Key].Controller].Reconciles
	return len(reconciles) > 0 && p.Reconciles[reconciles[0]].Start > seq
}

// superseded reports whether the caches give a reason not to repeat a write: the object is gone, the
// write was stored after all, or the version that it conflicts with has yet to arrive and enqueue the key.
func superseded(p *Pass, w *analysis.Write) bool {
	for _, run := range p.InformerRuns() {
		id := p.Cached(run.Informer, w.Object)
		if c := &p.Changes[id]; id != 0 && p.ResourceOf(run.Informer) == w.Resource {
			writer, _ := p.Writer(id)
			if c.Type == analysis.Deleted || &p.Writes[writer] == w || w.Code == statusConflict && c.RV <= w.SentRV {
				return true
			}
		}
	}
	return false
}

func lostEvidence(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r := &p.Reconciles[o.Reconcile]
	idle := p.End() - p.At(r.End)
	return []analysis.Step{{Cause: firstCause(p, o.Reconcile)}, {Read: readBefore(p, o.Write)}, {Write: o.Write, Fault: "lost"}, {Result: o.Reconcile},
		{Remark: &analysis.Remark{Message: "idle", Args: append(timeArg(idle), "key", p.KeyName(r.Key)), Actor: evidence.Controller,
			Controller: p.Keys[r.Key].Controller, Seq: r.End, Duration: idle}}}
}
