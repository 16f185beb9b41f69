package report

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/text"
)

// maxCallers is the number of frames printed under a faulty line.
const maxCallers = 2

// message returns the headline and the detail of a finding.
func message(f *evidence.Finding, lang string) string {
	return text.In(lang, "analysis.sentences", "first", f.Headline, "second", f.Detail)
}

// finding writes a finding. A note has no evidence and no advice, unless the page shows everything.
func (p *Page) finding(number int, f *Finding, source excerpt.Lookup) {
	p.Heading(fmt.Sprintf("%d. %s [%s] %s", number, p.say("report."+string(f.Severity)), f.Kind, explain.Join(f.Title, f.Brief)))
	p.Line(1, message(&f.Finding, p.lang))
	full := f.Severity == evidence.Warning || p.all
	if full {
		for _, fact := range f.Facts {
			p.Line(2, fact)
		}
		steps := f.Steps()
		if f.Chain.Leads {
			steps = nil
		}
		if len(steps) > 0 && f.Occurrences[f.Example].Earlier {
			p.Line(1, p.say("report.evidence.earlier"))
		} else if len(steps) > 0 {
			p.Line(1, p.say("report.evidence", "at", explain.Duration(f.Occurrences[f.Example].At)))
		}
		for i, step := range steps {
			p.Line(2, fmt.Sprintf("%d. %s", i+1, StepLine(step)))
			p.fault(step, source)
		}
		if len(f.Chain.Links) > 0 {
			p.chain(f.Chain)
		}
		p.Line(1, p.say("report.fix", "value", f.Advice))
	}
	for _, symptom := range f.Symptoms {
		p.Line(1, p.say("report.symptom", "kind", symptom.Kind, "value", message(&symptom, p.lang)))
	}
	if full && f.Provoke != "" {
		p.Line(1, p.say("report.provoke", "value", f.Provoke))
	}
	if full && f.Command != "" {
		p.Line(1, p.say("report.example", "value", f.Command))
	}
	if full && f.Lesson != "" {
		p.Line(1, p.say("report.lesson", "value", Command("play", f.Lesson), "n", strconv.Itoa(f.LessonStep)))
	}
}

// chain writes each link below an arrow with its relation.
func (p *Page) chain(c evidence.Chain) {
	p.Line(1, p.say("report.chain"))
	p.Line(2, c.Line(0))
	for _, l := range c.Links[1:] {
		p.Line(3, "↓ "+l.Relation)
		p.Line(2, l.String())
	}
}

// fault writes the line and the callers of a step, if it is at fault.
func (p *Page) fault(step evidence.Step, source excerpt.Lookup) {
	if step.Fault == "" {
		return
	}
	if len(step.Stack) == 0 {
		p.Line(3, " ^ "+step.Fault)
		return
	}
	p.Line(3, " ^ "+p.say("report.fault", "fault", step.Fault, "place", position(step.Stack[0])))
	if source != nil {
		p.excerpt(source, step.Stack[0])
	}
	for _, caller := range step.Stack[1:min(len(step.Stack), 1+maxCallers)] {
		p.Line(4, " "+p.say("report.caller", "function", path.Base(caller.Func), "place", shortPosition(caller)))
	}
}

// excerpt writes the source around a frame with the frame's line marked, and any notice about it.
func (p *Page) excerpt(source excerpt.Lookup, frame trace.Frame) {
	const before, after = 2, 1
	e := source(frame)
	for _, line := range excerpt.Lines(e, before, after) {
		mark := " "
		if line.Recorded {
			mark = ">"
		}
		p.Line(4, strings.TrimRight(fmt.Sprintf(" %s %4d | %s", mark, line.Number, line.Text), " "))
	}
	if notice := excerpt.Notice(e, p.lang); notice != "" {
		p.Line(4, " "+notice)
	}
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
	if s.Actor.Role == evidence.Injector { // its labels name it
		return explain.Join(s.Label, s.Result, site)
	}
	return who + ": " + explain.Join(s.Label, s.Result, site)
}

func shortPosition(f trace.Frame) string {
	f.File = f.File[strings.LastIndexAny(f.File, `/\`)+1:]
	return position(f)
}
