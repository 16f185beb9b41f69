package explain

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// maxErrors is the number of errors that an overview shows for each controller.
const maxErrors = 3

// Overview describes an overview. Its sections are the controllers, the informers and the API requests,
// with one row for each of their entries in o.
func (x *Explainer) Overview(o analysis.Overview) evidence.Overview {
	out := evidence.Overview{Sections: []evidence.Section{x.controllers(o.Controllers), x.informers(o.Informers), x.requests(o.Requests)},
		NotChecked: evidence.Section{Title: x.say("overview.unchecked"), Total: x.say("overview.nothing")}}
	for _, u := range o.Unchecked {
		out.NotChecked.Rows = append(out.NotChecked.Rows, evidence.Row{Text: x.count("unchecked."+u.Reason, u.Count)})
		out.NotChecked.Total = Count(len(o.Unchecked))
	}
	return out
}

func (x *Explainer) controllers(list []analysis.ControllerSummary) evidence.Section {
	section := evidence.Section{Title: x.say("overview.controllers"), Total: Count(len(list))}
	for _, s := range list {
		c := &x.a.Controllers[s.Controller]
		row := evidence.Row{Text: Join(Safe(c.Name), x.count("keys", len(c.Keys)), x.count("reconciles", len(c.Reconciles)), x.failed(s.Failed))}
		for _, e := range s.Errors[:min(len(s.Errors), maxErrors)] {
			row.Details = append(row.Details, x.say("overview.error", "n", Count(e.Count), "error", x.text(e.Example)))
		}
		section.Rows = append(section.Rows, row)
	}
	return section
}

func (x *Explainer) failed(n int) string {
	if n == 0 {
		return ""
	}
	return x.count("report.failed", n)
}

func (x *Explainer) informers(list []analysis.InformerSummary) evidence.Section {
	section, objects := evidence.Section{Title: x.say("overview.informers")}, 0
	for _, s := range list {
		c := x.a.Rec.Components()[s.Informer]
		parts := []string{x.kind(s.Informer), x.say("overview.everywhere"), Safe(c.Selector)}
		if c.Namespace != "" {
			parts[1] = x.say("overview.namespace", "name", Safe(c.Namespace))
		}
		if c.MetadataOnly {
			parts = append(parts, x.say("overview.metadata"))
		}
		if s.Bytes > 0 {
			parts = append(parts, x.say("overview.size", "size", Count(int((s.Bytes+999)/1000))))
		}
		if !s.Synced {
			parts = append(parts, x.say("overview.unsynced"))
		}
		objects += s.Objects
		section.Rows = append(section.Rows, evidence.Row{Count: Count(s.Objects), Text: Join(parts...)})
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
