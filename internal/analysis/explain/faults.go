package explain

import (
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/faults"
	"github.com/informerscope/informerscope/wasm/text"
)

// Fault says in a sentence what a fault did, and at which write.
func (x *Explainer) Fault(id analysis.FaultID) string {
	f := &x.a.Faults[id]
	write := x.Write(f.Write)
	return Join(x.say("provoked.did."+f.Kind.String(), "write", write.Title), write.Site)
}

// provokeCommand returns the command that injects a fault only at its call site, or "" if the site is unknown.
func (x *Explainer) provokeCommand(id analysis.FaultID) string {
	f, plan := &x.a.Faults[id], &x.a.Provoked.Plan
	if x.a.Frame(x.a.Writes[f.Write].Site).File == "" || plan.Command == "" {
		return ""
	}
	args := []string{"run", "--provoke", f.Kind.String() + "@" + x.a.Site(x.a.Writes[f.Write].Site)}
	if plan.Server != "" {
		args = append(args, "--provoke-server", plan.Server)
	}
	return text.Visible(evidence.Command(args...) + " -- " + plan.Command)
}

// Faults says how many call sites each kind of fault reached, and lists the others. It is empty for a
// recording that was not provoked, or for a cut, which lacks most call sites.
func (x *Explainer) Faults() evidence.Section {
	if x.a.Provoked.Plan.Kinds == 0 || x.a.Rec.Process.Cut {
		return evidence.Section{}
	}
	section := evidence.Section{Title: x.say("provoked.title"), Total: Count(len(x.a.Faults) - 1)}
	for _, kind := range x.a.Provoked.Plan.Kinds.Each() {
		var row evidence.Row
		sites := x.a.CallSites(kind)
		for _, site := range sites {
			if write := x.Write(site.Write); !site.Provoked {
				row.Details = append(row.Details, Join(x.say("provoked.missed", "site", write.Site), write.Title, x.SkipReason(site.Reason)))
			}
		}
		row.Text = x.say("provoked.sites", "kind", kind.String(), "provoked", Count(len(sites)-len(row.Details)), "n", Count(len(sites)))
		section.Rows = append(section.Rows, row)
	}
	return section
}

// SkipReason says why a call site got no fault, or returns "" if that is unknown.
func (x *Explainer) SkipReason(r faults.Reason) string {
	if r.String() == "" {
		return ""
	}
	return x.say("provoked.skipped." + r.String())
}

// ownReconciles counts the reconciles that no fault added or changed, as the rules do.
func (x *Explainer) ownReconciles(all []analysis.ReconcileID) int {
	n := len(all)
	for i := 0; len(x.a.Faults) > 1 && i < len(all); i++ {
		if x.a.IsExtra(all[i]) {
			n--
		}
	}
	return n
}
