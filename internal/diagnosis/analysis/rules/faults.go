package rules

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
)

// faultBehind returns the injected fault that led to a step of the evidence, or 0. A step that merely happened
// during a hold has none.
func faultBehind(p *Pass, s analysis.Step) analysis.FaultID {
	w, read, cause := &p.Writes[s.Write], &p.Reads[s.Read], &p.Causes[s.Cause]
	switch {
	case w.Injected:
		return p.FaultAt(s.Write)
	case w.Code == analysis.StatusConflict:
		return p.HoldOver(w.Reconcile, w.Sent)
	case s.Read != 0 && s.Fault != "":
		return p.HoldOver(read.Reconcile, read.Seq)
	case cause.Kind == analysis.ByRetry:
		return p.FailedBy(cause.From)
	case cause.Kind == analysis.ByFault:
		return p.HoldOver(cause.Reconcile, cause.Seq)
	case p.Reconciles[s.Result].Errored():
		return p.FailedBy(s.Result)
	}
	return 0
}

// addFault adds the injected fault that led to an occurrence to its steps. An error follows the write that got
// it. A hold comes before the write at which it began, its rerun and the first step that it affected.
func addFault(p *Pass, o *analysis.Occurrence) {
	at := slices.IndexFunc(o.Steps, func(s analysis.Step) bool { return faultBehind(p, s) != 0 })
	if own := slices.IndexFunc(o.Steps, func(s analysis.Step) bool { return p.Writes[s.Write].Injected }); own >= 0 {
		at = own // and not an earlier fault that this reconcile retries
	}
	if at < 0 {
		return
	}
	o.Injected = faultBehind(p, o.Steps[at])
	f, r := &p.Faults[o.Injected], p.ReconcileOfFault(o.Injected)
	remark := &analysis.Remark{Message: "injected." + f.Kind.String(), Actor: evidence.Injector, Reconcile: r, Seq: f.Seq, Site: p.Writes[f.Write].Site}
	added := []analysis.Step{{Remark: remark}}
	if f.Kind == faults.Stale {
		span := p.HoldSpan(o.Injected)
		remark.Args = timeArg(span.To - span.From)
		affected := o.Steps[at]
		for cause := range p.LatestCauses(cmp.Or(p.Writes[affected.Write].Reconcile, p.Reads[affected.Read].Reconcile, affected.Result)) {
			if rerun := (analysis.Step{Cause: cause}); p.Causes[cause].Kind == analysis.ByFault && !slices.Contains(o.Steps, rerun) {
				o.Steps = slices.Insert(o.Steps, at, rerun)
			}
		}
		if first := slices.IndexFunc(o.Steps[:at], func(s analysis.Step) bool { return s.Write >= f.Write || p.Causes[s.Cause].Kind == analysis.ByFault }); first >= 0 {
			at = first
		}
	} else if o.Steps[at].Write == f.Write {
		at++
	} else {
		added = slices.Insert(added, 0, analysis.Step{Write: f.Write})
	}
	o.Steps = slices.Insert(o.Steps, at, added...)
}

// withoutExtras leaves out the reconciles that faults added or changed, so that a rule which counts work counts
// only the controller's own.
func withoutExtras(p *Pass, reconciles []analysis.ReconcileID) []analysis.ReconcileID {
	if len(p.Faults) == 1 {
		return reconciles
	}
	return slices.DeleteFunc(slices.Clone(reconciles), p.IsExtra)
}

// isTestsOwnError reports whether the failure of a write is one that a test has probably arranged.
func isTestsOwnError(p *Pass, w *analysis.Write) bool {
	return !w.Injected && (p.IsFake(w.Resource) || p.IsDirect(w.Reconcile))
}
