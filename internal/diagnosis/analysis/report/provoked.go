package report

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
)

// Limits of the text about faults without Report.All.
const (
	maxLeads  = 10
	maxMissed = 8
)

func (p *Process) wasProvoked() bool { return p.Provoked.Plan.Kinds != 0 }

// failedTests returns the failed tests of some processes.
func (r *Report) failedTests(keep func(*Process) bool) []story.Test {
	return slices.DeleteFunc(r.Teller().Failures(), func(test story.Test) bool { return !keep(r.process(test.Process)) })
}

func (p *Process) wasOnlyRecorded() bool { return !p.wasProvoked() }

// leadTests returns the failed tests of a process, if it was provoked.
func (r *Report) leadTests(p *Process) []story.Test {
	if !p.wasProvoked() {
		return nil
	}
	return r.failedTests(func(its *Process) bool { return its == p })
}

// leads describes the failed tests of a provoked process. It has no rows if there are none.
func (p *printer) leads() evidence.Section {
	tests := p.report.leadTests(p.Process)
	section := evidence.Section{Title: p.say("provoked.leads"), Total: explain.Count(len(tests))}
	for _, test := range tests {
		t := p.report.Teller()
		lead := t.Lead(test, p.Found)
		section.Rows = append(section.Rows, evidence.Row{Text: lead.Result, Details: t.LeadLines(test, lead)})
	}
	return section
}

// failedTests lists the failed tests of a process. It has no rows if there are none.
func (p *printer) failedTests() evidence.Section {
	tests := p.report.failedTests(func(its *Process) bool { return its == p.Process })
	section := evidence.Section{Title: p.tell("failures"), Total: explain.Count(len(tests))}
	for _, test := range tests {
		section.Rows = append(section.Rows, evidence.Row{Text: p.report.Teller().Result(test)})
	}
	return section
}

// provoked writes the leads, and then which call sites got faults.
func (p *printer) provoked() {
	if leads := p.leads(); len(leads.Rows) > 0 {
		p.Heading(explain.Join(leads.Title, leads.Total))
		p.Some(1, len(leads.Rows), maxLeads, func(i int) { p.row(leads.Rows[i]) })
		p.Line(1, p.tell("open", "command", Command("why", p.report.Path, "--test", p.report.leadTests(p.Process)[0].Name)))
	}
	if sites := p.x.Faults(); len(sites.Rows) > 0 {
		p.Heading(explain.Join(sites.Title, sites.Total))
		for _, row := range sites.Rows {
			p.row(row)
		}
	}
}

func (p *Page) row(row evidence.Row) {
	p.Line(1, row.Text)
	p.Some(2, len(row.Details), maxMissed, func(i int) { p.Line(2, row.Details[i]) })
}

// These types are the part of the output of --json that only a provoked process has.
type (
	jsonProvoked struct {
		Faults int          `json:"faults"`
		Sites  []jsonSite   `json:"sites"`
		Leads  []story.Lead `json:"leads"`
	}
	jsonSite struct {
		Kind     string `json:"kind"`
		Site     string `json:"site"`
		Provoked bool   `json:"provoked"`
		Reason   string `json:"reason,omitempty"`
	}
)

func (r *Report) provokedJSON(p *Process) *jsonProvoked {
	if !p.wasProvoked() {
		return nil
	}
	out := &jsonProvoked{len(p.Faults) - 1, []jsonSite{}, []story.Lead{}}
	for _, kind := range p.Provoked.Plan.Kinds.Each() {
		for _, site := range p.CallSites(kind) {
			out.Sites = append(out.Sites, jsonSite{kind.String(), position(p.Frame(p.Writes[site.Write].Site)), site.Provoked, site.Reason.String()})
		}
	}
	for _, test := range r.leadTests(p) {
		out.Leads = append(out.Leads, r.Teller().Lead(test, p.Found))
	}
	return out
}
