package explain

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
	"github.com/informerscope/informerscope/internal/text"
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
	for _, name := range plan.Excluded {
		args = append(args, "--provoke-exclude", name)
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
	lasting, testFailed := x.lastingFailures()
	coverage := "provoked.sites"
	for _, f := range lasting {
		coverage = "provoked.sites.partial"
		exclude := x.say("provoked.exclude", "flag", "--provoke-exclude "+Safe(x.controllerOf(f)))
		section.Rows = append(section.Rows, evidence.Row{Text: x.LastingFailure(f), Details: []string{exclude}})
	}
	for _, kind := range x.a.Provoked.Plan.Kinds.Each() {
		var row evidence.Row
		sites := x.a.CallSites(kind)
		for _, site := range sites {
			if write := x.Write(site.Write); !site.Provoked {
				row.Details = append(row.Details, Join(x.say("provoked.missed", "site", write.Site), write.Title, x.SkipReason(site.Reason)))
			}
		}
		row.Text = x.say(coverage, "kind", kind.String(), "provoked", Count(len(sites)-len(row.Details)), "n", Count(len(sites)))
		section.Rows = append(section.Rows, row)
	}
	if testFailed || len(lasting) > 0 {
		section.Rows = append(section.Rows, evidence.Row{Text: x.say("provoked.unreached")})
	}
	return section
}

// lastingFailures returns one for each controller that had one when a test failed. A test that passed can have caused
// errors on purpose. Without tests, it returns those at the end.
func (x *Explainer) lastingFailures() (list []analysis.LastingFailure, testFailed bool) {
	tests := codepath.Tests(x.a.Rec)
	if len(tests) == 0 {
		return x.a.LastingFailures(analysis.Latest), false
	}
	for _, test := range slices.Backward(tests) {
		at := analysis.Latest
		if test.Result == codepath.Failed {
			at, testFailed = x.a.SeqAt(test.Decided), true
		} else if test.Result != codepath.Unfinished {
			continue
		}
		for _, f := range x.a.LastingFailures(at) {
			if !slices.ContainsFunc(list, func(old analysis.LastingFailure) bool { return x.controllerOf(old) == x.controllerOf(f) }) {
				list = append(list, f)
			}
		}
	}
	return list, testFailed
}

// controllerOf returns the name that all instances of a failing controller have.
func (x *Explainer) controllerOf(f analysis.LastingFailure) string {
	return x.a.Rec.Components()[x.a.Controllers[x.a.ControllerOfReconcile(f.Last)].Component].Name
}

// LastingFailure names a controller that keeps failing after a fault, with its key and its error.
func (x *Explainer) LastingFailure(f analysis.LastingFailure) string {
	r, failed := &x.a.Reconciles[f.Last], &x.a.Writes[x.a.FailedWrite(f.Last)]
	message := "provoked.lasting"
	if x.a.IsInTestFile(x.a.Writes[x.a.Faults[f.Fault].Write].Site) {
		message = "provoked.lasting.test"
	}
	sentence := x.say(message, "controller", Safe(x.controllerOf(f)), "key", Safe(x.a.KeyName(r.Key)))
	return Join(sentence, Safe(x.a.Rec.Text(cmp.Or(r.Error, failed.Error))), Safe(x.a.Site(failed.Site)))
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
