package report

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// maxRows limits the informers and the requests in the text output without Report.All.
const maxRows = 6

func (p *printer) overview(o analysis.Overview) {
	words := p.x.Overview(o)
	if len(p.Reconciles) > 1 {
		p.Heading(p.say("report.controllers"))
	}
	busy := 0
	for busy < len(o.Controllers) && len(o.Controllers[busy].Reconciles) > 0 {
		busy++
	}
	p.Some(1, busy, maxControllers, func(i int) {
		c := o.Controllers[i]
		p.triggers(1, explain.Join(p.controllerLabel(c.Controller), p.x.Instances(c), p.count("keys", c.Keys)), c.Reconciles)
		for _, detail := range words.Sections[0].Rows[i].Details {
			p.Line(2, detail)
		}
	})
	for _, section := range words.Sections[1:] {
		if len(section.Rows) > 0 {
			p.Heading(explain.Join(section.Title, section.Total))
			p.Some(1, len(section.Rows), maxRows, func(i int) { p.Line(1, fmt.Sprintf("%9s  %s", section.Rows[i].Count, section.Rows[i].Text)) })
		}
	}
	p.notChecked(words.NotChecked)
}

func (p *printer) notChecked(section evidence.Section) {
	if len(section.Rows) == 0 {
		p.Heading(p.say("report.complete"))
		return
	}
	p.Heading(section.Title)
	for _, row := range section.Rows {
		p.Line(1, row.Text)
	}
}

// These types are the overview of a process in the output of analyze --json.
type (
	jsonOverview struct {
		Informers  []jsonInformer  `json:"informers"`
		Requests   []jsonRequests  `json:"requests"`
		NotChecked []jsonUnchecked `json:"notChecked"`
	}
	jsonInformer struct {
		Resource  string `json:"resource"`
		Namespace string `json:"namespace,omitempty"`
		Selector  string `json:"selector,omitempty"`
		Objects   int    `json:"objects"`
		Bytes     int64  `json:"bytes,omitempty"`
		Synced    bool   `json:"synced"`
	}
	jsonRequests struct {
		Verb     string `json:"verb"`
		Resource string `json:"resource"`
		Code     int    `json:"code"`
		Count    int    `json:"count"`
	}
	jsonUnchecked struct {
		Reason  string `json:"reason"`
		Message string `json:"message"`
	}
	jsonError struct {
		Example string `json:"example"`
		Count   int    `json:"count"`
	}
)

func (p *Process) overviewJSON(x *explain.Explainer, o analysis.Overview) jsonOverview {
	out := jsonOverview{[]jsonInformer{}, []jsonRequests{}, []jsonUnchecked{}}
	for _, s := range o.Informers {
		c := p.Rec.Components()[s.Informer]
		out.Informers = append(out.Informers, jsonInformer{c.Resource, c.Namespace, c.Selector, s.Objects, s.Bytes, s.Synced})
	}
	for _, r := range o.Requests {
		out.Requests = append(out.Requests, jsonRequests(r))
	}
	for i, row := range x.Overview(analysis.Overview{Unchecked: o.Unchecked}).NotChecked.Rows {
		out.NotChecked = append(out.NotChecked, jsonUnchecked{o.Unchecked[i].Reason, row.Text})
	}
	return out
}

// errorsJSON returns the most common errors of a controller.
func (p *Process) errorsJSON(id analysis.ControllerID) (list []jsonError) {
	const most = 10
	_, counts := p.CountErrors(p.Controllers[id].Reconciles)
	for _, e := range counts[:min(len(counts), most)] {
		list = append(list, jsonError{p.Rec.Text(e.Example), e.Count})
	}
	return list
}
