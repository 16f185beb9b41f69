// Package report prints a diagnosis for a terminal or as JSON. Recordings and watches share Document, and
// Report makes the document of a recording.
package report

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// Process is the analysis of one recorded process.
type Process struct {
	*analysis.Analysis
	Found     []analysis.Finding
	Truncated bool
	Name      string         // see trace.File
	Source    excerpt.Lookup // can be nil

	examined *analysis.Overview
}

func (p *Process) overviewOnce() analysis.Overview {
	if p.examined == nil {
		p.examined = new(p.Overview())
	}
	return *p.examined
}

// Report covers all processes of a recording.
type Report struct {
	Path      string // as the user named it, for suggested commands
	Lang      string
	All       bool // print every note, controller and trigger in full
	Processes []*Process

	document *Document
	teller   *story.Teller
}

// New analyzes the processes of a recording. Progress counts events and can be nil.
func New(ctx context.Context, path string, files []*trace.File, stuckAfter int64, progress func(done, total int64)) (*Report, error) {
	const batch = 1 << 18
	var done, total int64
	for _, f := range files {
		total += int64(f.Recorder.Len())
	}
	r := &Report{Path: path, Lang: "en"}
	for _, f := range files {
		a := analysis.New(f.Recorder)
		for a.StuckAfter = stuckAfter; !a.Advance(batch); {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if done += batch; progress != nil {
				progress(done, total)
			}
		}
		r.Processes = append(r.Processes, &Process{Analysis: a, Truncated: f.TruncatedAt != 0, Name: f.Name})
	}
	analysis.Join(r.analyses())
	for _, p := range r.Processes {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		p.Found = rules.Find(p.Analysis)
	}
	return r, nil
}

func (r *Report) analyses() (all []*analysis.Analysis) {
	for _, p := range r.Processes {
		all = append(all, p.Analysis)
	}
	return all
}

// Limits of the text output without Report.All.
const (
	maxFindings    = 20
	maxSummary     = 5
	maxControllers = 15
	maxTriggers    = 5
	maxWrites      = 10
)

// printer writes lines about one process.
type printer struct {
	*Process
	*Page
	report *Report
	x      *explain.Explainer
}

// each calls write for every process, with an empty line between them.
func (r *Report) each(w io.Writer, processes []*Process, write func(*printer)) error {
	page := NewPage(w, r.Lang, r.All)
	for i, process := range processes {
		p := r.printer(process, page)
		if i > 0 {
			p.Line(0, "")
		}
		p.Header(p.header())
		write(p)
	}
	return page.Flush()
}

func (r *Report) printer(process *Process, page *Page) *printer {
	x := explain.New(process.Analysis, r.Lang)
	x.All = r.All
	return &printer{process, page, r, x}
}

func (p *printer) header() (title string, caveats []string) {
	unexplained := ""
	if n := p.Unexplained(); n > 0 {
		unexplained = p.count("report.unexplained", n)
	}
	title = explain.Join(p.title(), explain.Duration(p.End()), p.count("report.events", int(p.Rec.Len())), p.count("reconciles", len(p.Reconciles)-1), unexplained)
	if p.Rec.Process.Cut {
		caveats = append(caveats, p.say("report.cut"))
	}
	if len(p.Gaps) > 0 {
		caveats = append(caveats, p.say("report.gaps", "n", explain.Count(p.Outages()), "lost", explain.Count(int(max(p.Dropped, 1))), "reason", explain.Safe(p.Rec.Text(p.Gaps[0].Reason))))
	}
	if p.Truncated {
		caveats = append(caveats, p.say("report.truncated"))
	}
	if n := p.Inconsistent(); n > 0 {
		caveats = append(caveats, p.say("report.inconsistent", "n", explain.Count(n)))
	}
	for _, notice := range p.Notices {
		caveats = append(caveats, explain.Safe(p.Rec.Text(notice)))
	}
	return title, caveats
}

// details writes what follows the findings.
func (p *printer) details() {
	p.provoked()
	var outside []analysis.WriteID
	for id := analysis.WriteID(1); int(id) < len(p.Writes); id++ {
		if w := &p.Writes[id]; len(p.Reconciles) == 1 || p.IsFake(w.Resource) && p.ByHelper(w) {
			outside = append(outside, id)
		}
	}
	if len(outside) > 0 {
		p.Heading(p.say("report.direct"))
		p.Some(1, len(outside), maxWrites, func(i int) { p.Line(1, p.x.Write(outside[i]).String()) })
	}
	p.overview(p.overviewOnce())
}

func position(f trace.Frame) string {
	if f.File == "" {
		return ""
	}
	return fmt.Sprintf("%s:%d", f.File, f.Line)
}

func (p *Process) failures(reconciles []analysis.ReconcileID) (n int) {
	for _, id := range reconciles {
		switch p.Reconciles[id].Outcome {
		case analysis.Failed, analysis.Terminal, analysis.Panicked:
			n++
		}
	}
	return n
}

func (p *printer) triggers(indent int, title string, reconciles []analysis.ReconcileID) {
	title = explain.Join(title, p.count("reconciles", len(reconciles)))
	if n := p.failures(reconciles); n > 0 {
		title = explain.Join(title, p.count("report.failed", n))
	}
	p.Line(indent, title)
	triggers := p.TriggersOf(reconciles)
	p.Some(indent+1, len(triggers), maxTriggers, func(i int) {
		p.Line(indent+1, fmt.Sprintf("%7s  %s", explain.Count(triggers[i].Count), p.x.Trigger(triggers[i])))
	})
}

// Summary prints a few lines about each process.
func (r *Report) Summary(w io.Writer) error {
	return r.each(w, r.Processes, func(p *printer) {
		onlyHelpersRan := len(p.Reconciles) == 1 && len(p.Found) == 0 && !p.wasProvoked()
		if onlyHelpersRan && len(p.failedTests().Rows) > 0 { // the header says that nothing was reconciled
			return
		}
		o := p.Overview()
		warnings := slices.DeleteFunc(slices.Clone(p.Found), func(f analysis.Finding) bool { return f.Severity != analysis.Warning })
		for _, f := range warnings[:min(len(warnings), maxSummary)] {
			p.Line(1, fmt.Sprintf("%s [%s] %s", f.Severity, f.Kind, p.x.Summary(f).Headline))
			if where := explain.Join(strings.Join(f.Paths, ", "), p.Site(f.Site)); where != "" {
				p.Line(2, explain.Safe(where))
			}
			for _, fact := range f.Facts {
				if fact.Label == rules.FactEarlyReturn { // the write itself is often in a shared helper
					p.Line(2, p.say("evidence."+fact.Label, "value", explain.Safe(fact.Value)))
				}
			}
			if command := p.x.Summary(f).Provoke; command != "" {
				p.Line(2, p.say("report.provoke", "value", command))
			}
		}
		if n := len(warnings) - maxSummary; n > 0 {
			p.Line(1, p.count("report.more", n))
		}
		if n := len(p.Found) - len(warnings); n > 0 {
			p.Line(1, p.count("report.notes", n))
		} else if len(p.Found) == 0 {
			p.Line(1, p.x.Verdict(o))
		}
		particular := slices.DeleteFunc(o.Unchecked, func(u analysis.Unchecked) bool { return u.Reason == analysis.OtherServices })
		for _, row := range p.x.Overview(analysis.Overview{Unchecked: particular}).NotChecked.Rows {
			p.Line(1, row.Text)
		}
		p.provoked()
	})
}
