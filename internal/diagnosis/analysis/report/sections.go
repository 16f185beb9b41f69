package report

import (
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// Document returns the diagnosis with one section for each process. Set the report's fields before the first call.
func (r *Report) Document() *Document {
	if r.document == nil {
		r.document = &Document{Lang: r.Lang, All: r.All, Epilogue: r.unfinished}
		for _, process := range r.Processes {
			r.document.Sections = append(r.document.Sections, r.section(process))
			r.document.HasValues = r.document.HasValues || process.Rec.Process.Values
		}
	}
	return r.document
}

func (r *Report) section(process *Process) Section {
	p, overview := r.printer(process, NewPage(io.Discard, r.Lang, r.All)), process.overviewOnce()
	s := Section{Verdict: p.x.Verdict(overview), Idle: len(p.Reconciles) == 1, Overview: p.x.Overview(overview), Process: p.Rec.Process, Source: p.Source}
	s.Title, s.Caveats = p.header()
	s.Leads, s.Provoked, s.Faults = p.leads(), p.wasProvoked(), len(p.Faults)-1
	if p.wasOnlyRecorded() {
		s.Leads = p.failedTests()
	}
	s.Details = func(page *Page) { r.printer(process, page).details() }
	for _, f := range p.Found {
		words := p.x.Finding(f)
		found := Finding{Finding: words, Command: p.example(f), Subject: p.subject(f, words)}
		for i, symptom := range f.Symptoms {
			found.SymptomSubjects = append(found.SymptomSubjects, p.subject(symptom, words.Symptoms[i]))
		}
		s.Findings = append(s.Findings, found)
		if f.Severity == analysis.Warning {
			s.Warnings = append(s.Warnings, string(f.Kind))
		}
	}
	for _, name := range p.MissingFromCut() {
		if name.Severity == analysis.Warning {
			s.Warnings = append(s.Warnings, string(name.Kind))
		}
	}
	return s
}

// example returns the command that explains a finding's example, or "".
func (p *printer) example(f analysis.Finding) string {
	key := p.KeyName(f.Key)
	if f.Reconcile == 0 || key != explain.Safe(key) {
		return ""
	}
	args := []string{"why", p.report.Path, key, "--reconcile", fmt.Sprint(p.Reconciles[f.Reconcile].Number)}
	if len(p.keysNamed(key, "")) > 1 {
		args = append(args, "--controller", p.Controllers[f.Controller].Name)
	}
	if len(p.report.Processes) > 1 {
		args = append(args, "--process", p.selector())
	}
	return Command(args...)
}

// title names a process. If others have the same program and pid, it adds the unique name and the start.
func (p *printer) title() string {
	process := p.Rec.Process
	if process.Program == "" {
		return p.report.Path
	}
	title := explain.Safe(process.Program) + " (pid " + strconv.Itoa(process.PID) + ")"
	if p.selector() == p.Name {
		return explain.Join(title, explain.Safe(p.Name), p.wallClock(0))
	}
	return title
}

// selector returns the value of --process that selects only this process.
func (p *printer) selector() string {
	pid := p.Rec.Process.PID
	isTwin := func(other *Process) bool { return other != p.Process && other.Rec.Process.PID == pid }
	if p.Name != "" && slices.ContainsFunc(p.report.Processes, isTwin) {
		return p.Name
	}
	return strconv.Itoa(pid)
}
