package explain

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// maxErrors is the number of errors that an overview shows for each controller.
const maxErrors = 3

// Overview describes an overview. Its sections are the controllers, the informers and the API requests,
// with one row for each of their entries in o. Informers of the same kind and scope share a row.
func (x *Explainer) Overview(o analysis.Overview) evidence.Overview {
	out := evidence.Overview{Sections: []evidence.Section{x.controllers(o.Controllers), x.informers(o.Informers), x.requests(o.Requests)},
		Faults: x.Faults(), NotChecked: evidence.Section{Title: x.say("overview.unchecked"), Total: x.say("overview.nothing")}}
	for _, u := range o.Unchecked {
		out.NotChecked.Rows = append(out.NotChecked.Rows, evidence.Row{Text: x.say("unchecked."+u.Reason, append(safeArgs(u.Args), "n", Count(u.Count))...)})
		out.NotChecked.Total = Count(len(o.Unchecked))
	}
	return out
}

// Verdict is the sentence for an analysis without findings. It is an all-clear only if the whole run was
// checked, and no test failed.
func (x *Explainer) Verdict(o analysis.Overview) string {
	reconciles, key := len(x.a.Reconciles)-1, "report.healthy"
	for _, u := range o.Unchecked {
		switch {
		case u.Reason == "cut-missing", u.Reason == "cut-empty":
			return x.say("report.not-in-cut")
		case reconciles == 0, u.Reason == "mostly-lost":
			return x.say("report.unchecked")
		case u.Reason == "unfinished", u.Reason == "unanswered", u.Reason == "lost":
			key = "report.partly"
		case u.Reason == "unprovoked" && len(x.a.Faults) == 1:
			return x.say("report.no-faults")
		case u.Reason == "unprovoked" && key == "report.healthy":
			key = "report.provoked"
		}
	}
	if key == "report.healthy" && x.a.HasFailedTest {
		return x.say("report.test-failed")
	}
	return x.count(key, reconciles)
}

func (x *Explainer) controllers(list []analysis.ControllerSummary) evidence.Section {
	section := evidence.Section{Title: x.say("overview.controllers"), Total: Count(len(list))}
	for _, s := range list {
		name := Safe(x.a.Controllers[s.Controller].Name)
		row := evidence.Row{Text: Join(name, x.Instances(s), x.count("keys", s.Keys), x.count("reconciles", len(s.Reconciles)), x.failed(s.Failed))}
		for _, e := range s.Errors[:min(len(s.Errors), maxErrors)] {
			row.Details = append(row.Details, x.say("overview.error", "n", Count(e.Count), "error", x.text(e.Example)))
		}
		section.Rows = append(section.Rows, row)
	}
	return section
}

// Instances says how often a controller was started, or returns "" if it was started once.
func (x *Explainer) Instances(s analysis.ControllerSummary) string {
	if s.Instances == 1 {
		return ""
	}
	if x.a.Controllers[s.Controller].Direct {
		return x.count("overview.tests", s.Instances)
	}
	return x.count("overview.instances", s.Instances)
}

func (x *Explainer) failed(n int) string {
	if n == 0 {
		return ""
	}
	return x.count("report.failed", n)
}

func (x *Explainer) informers(list []analysis.InformerSummary) evidence.Section {
	section, objects := evidence.Section{Title: x.say("overview.informers")}, 0
	alike, scopes := map[string]int{}, []string(nil) // scopes has an entry for each row
	for _, s := range list {
		c := x.a.Rec.Components()[s.Informer]
		parts := []string{x.kind(s.Informer), x.say("overview.everywhere"), Safe(c.Selector)}
		if c.Namespace != "" {
			parts[1] = x.say("overview.namespace", "name", Safe(c.Namespace))
		}
		if c.MetadataOnly {
			parts = append(parts, x.say("overview.metadata"))
		}
		if !s.Synced {
			parts = append(parts, x.say("overview.unsynced"))
		}
		objects += s.Objects
		scope := Join(append(parts, c.Resource, c.Cluster)...)
		if alike[scope]++; alike[scope] > 1 {
			continue
		}
		if s.Bytes > 0 {
			parts = append(parts, x.say("overview.size", "size", Count(int((s.Bytes+999)/1000))))
		}
		scopes = append(scopes, scope)
		section.Rows = append(section.Rows, evidence.Row{Count: Count(s.Objects), Text: Join(parts...)})
	}
	for i, scope := range scopes {
		if n := alike[scope]; n > 1 {
			section.Rows[i].Text = Join(section.Rows[i].Text, x.count("overview.largest", n))
		}
	}
	section.Total = Join(Count(len(list)), x.count("overview.objects", objects))
	return section
}

func (x *Explainer) requests(list []analysis.RequestCount) evidence.Section {
	section, total, failed := evidence.Section{Title: x.say("overview.requests")}, 0, 0
	for _, r := range list {
		status := ""
		if r.Code != 0 {
			status = number(int64(r.Code))
		}
		if total += r.Count; r.Code >= 400 {
			failed += r.Count
		}
		section.Rows = append(section.Rows, evidence.Row{Count: Count(r.Count), Text: Join(r.Verb+" "+Safe(r.Resource), cmp.Or(status, x.say("overview.unanswered")))})
	}
	section.Total = Join(Count(total), x.failed(failed))
	return section
}
