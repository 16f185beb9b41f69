package report

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/input/excerpt"
	"github.com/informerscope/informerscope/wasm/text"
)

// maxCallers is the number of frames printed under a faulty line.
const maxCallers = 2

// Findings returns the findings of all processes in words. A finding's number is its index plus 1.
func (r *Report) Findings() (all []evidence.Finding) {
	for _, p := range r.Processes {
		x := explain.New(p.Analysis, r.Lang)
		for _, f := range p.Found {
			all = append(all, x.Finding(f))
		}
	}
	return all
}

// firstNumber returns the number of a process's first finding.
func (r *Report) firstNumber(of *Process) int {
	n := 1
	for _, p := range r.Processes {
		if p == of {
			break
		}
		n += len(p.Found)
	}
	return n
}

// FindingStyle says how to print findings on a terminal.
type FindingStyle struct {
	Lang   string
	All    bool           // print the evidence of notes too
	Source excerpt.Lookup // can be nil
}

// Lines returns a finding as indented lines. Its first line is the heading. Further commands, such as
// the one that explains the example, follow the advice.
func (s FindingStyle) Lines(number int, f evidence.Finding, further ...string) []string {
	say := func(key string, args ...string) string { return text.In(s.Lang, "analysis."+key, args...) }
	message := func(f evidence.Finding) string { return say("sentences", "first", f.Headline, "second", f.Detail) }
	lines := []string{
		fmt.Sprintf("%d. %s [%s] %s", number, say("report."+string(f.Severity)), f.Kind, explain.Join(f.Title, f.Brief)),
		"  " + message(f),
	}
	add := func(indent int, line string) { lines = append(lines, strings.Repeat("  ", indent)+line) }
	full := f.Severity == evidence.Warning || s.All
	if full {
		for _, fact := range f.Facts {
			add(2, fact)
		}
		if len(f.Steps()) > 0 {
			add(1, say("report.evidence", "at", explain.Duration(f.Occurrences[f.Example].At)))
		}
		for i, step := range f.Steps() {
			add(2, fmt.Sprintf("%d. %s", i+1, StepLine(step)))
			if step.Fault == "" {
				continue
			}
			if len(step.Stack) == 0 {
				add(3, " ^ "+step.Fault)
				continue
			}
			add(3, " ^ "+say("report.fault", "fault", step.Fault, "place", position(step.Stack[0])))
			for _, line := range s.sourceLines(step.Stack[0]) {
				add(4, " "+line)
			}
			for _, caller := range step.Stack[1:min(len(step.Stack), 1+maxCallers)] {
				add(4, " "+say("report.caller", "function", path.Base(caller.Func), "place", shortPosition(caller)))
			}
		}
		add(1, say("report.fix", "value", f.Advice))
	}
	for _, symptom := range f.Symptoms {
		add(1, say("report.symptom", "kind", symptom.Kind, "value", message(symptom)))
	}
	if full {
		for _, line := range further {
			add(1, line)
		}
		add(1, say("report.lesson", "value", command("play", f.Lesson), "n", strconv.Itoa(f.LessonStep)))
	}
	return lines
}

// StepLine returns a step as one line of text.
func StepLine(s evidence.Step) string {
	who := s.Actor.Name
	if s.Reconcile != 0 {
		who += fmt.Sprintf(" #%d", s.Reconcile)
	}
	if s.Target != (evidence.Actor{}) {
		who += " → " + s.Target.Name
	}
	site := ""
	if len(s.Stack) > 0 && s.Fault == "" {
		site = shortPosition(s.Stack[0])
	}
	return who + ": " + explain.Join(s.Label, s.Result, site)
}

func shortPosition(f trace.Frame) string {
	f.File = f.File[strings.LastIndexAny(f.File, `/\`)+1:]
	return position(f)
}

func (p *printer) finding(i int) {
	f := p.Found[i]
	p.line(0, "")
	for _, line := range (FindingStyle{Lang: p.report.Lang, All: p.report.All, Source: p.Source}).Lines(p.report.firstNumber(p.Process)+i, p.x.Finding(f), p.example(f)...) {
		p.line(0, line)
	}
}

// example returns the line with the command that explains a finding's example, if it has one.
func (p *printer) example(f analysis.Finding) []string {
	key := p.KeyName(f.Key)
	if f.Reconcile == 0 || key != explain.Safe(key) {
		return nil
	}
	args := []string{"why", p.report.Path, key, "--reconcile", fmt.Sprint(p.Reconciles[f.Reconcile].Number)}
	if len(p.keysNamed(key, "")) > 1 {
		args = append(args, "--controller", p.Controllers[f.Controller].Name)
	}
	if len(p.report.Processes) > 1 {
		args = append(args, "--process", p.selector())
	}
	return []string{p.say("report.example", "value", command(args...))}
}
