package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// linesBeforeReturn is how many lines that led to a return are shown without Report.All.
const linesBeforeReturn = 7

// lines writes the marked lines of a reconcile, after the lines that ran just before them.
func (p *printer) lines(r story.Reconcile) {
	t := p.report.Teller()
	lines := t.WithSourceMarks(t.Lines(r, story.Reconcile{}), p.Source)
	p.markedLines(p.tell("lines"), lines, detail{functions: math.MaxInt, linesBefore: linesBeforeReturn})
}

// markedLines writes the marks of a limited number of functions with their source, and the places of the others.
func (p *printer) markedLines(title string, lines *story.Lines, d detail) {
	t := p.report.Teller()
	l := new(*lines)
	l.Marks = slices.Clone(l.Marks)
	if len(l.Marks) == 0 {
		p.Heading(cmp.Or(l.Notice, p.tell("lines.none")))
		return
	}
	p.Heading(title)
	main := slices.DeleteFunc(l.Marked(), l.OnlyDecides)
	deciders := l.Marked()[len(main):]
	first := slices.Concat(main[:min(len(main), d.functions)], deciders[:min(len(deciders), d.deciders)])
	var others []string
	room := d.deciders * origin.MaxInputs // for the statements behind decisions
	l.Marks = slices.DeleteFunc(l.Marks, func(m story.Mark) bool {
		isOther := !p.all && !slices.Contains(first, m.Func)
		if m.IsDecision() {
			if !isOther && m.Kind == string(origin.Input) {
				room--
			}
			isFull := d.deciders == 0 || room < 0
			return isOther || !p.all && isFull
		}
		if isOther && m.Kind != "branch" {
			others = append(others, excerpt.Position(m.Frame()))
		}
		return isOther
	})
	funcs := slices.DeleteFunc(l.Path.Funcs(), func(f codepath.Func) bool {
		marked := slices.ContainsFunc(l.Marks, func(m story.Mark) bool { return m.Func == f })
		return !marked && (!p.all || strings.Contains(f.Name, ".DeepCopy"))
	})
	// A closure is printed as a part of the function around it.
	outermost := func(f codepath.Func) codepath.Func {
		for _, outer := range funcs {
			if outer.File == f.File && outer.First < f.First && f.End <= outer.End {
				f = outer
			}
		}
		return f
	}
	for i, m := range l.Marks {
		l.Marks[i].Func = outermost(m.Func)
	}
	var notices []string
	for _, f := range funcs {
		if outermost(f) != f {
			continue
		}
		source, notice := t.Source(l, f, p.Source)
		if notice != "" && len(notices) == 0 {
			notices = append(notices, notice)
		}
		p.function(l, f, source, d.linesBefore)
	}
	if len(others) > 0 {
		p.Line(1, p.tell("lines.others", "places", p.x.List(others, maxOthers)))
	}
	for _, line := range slices.Concat(notices, l.Later, []string{l.Comparison, l.Notice}) {
		if line != "" {
			p.Line(1, line)
		}
	}
}

// function writes the part of a function around its marks, or only their places if it has no source.
func (p *printer) function(l *story.Lines, f codepath.Func, source []story.Line, before int) {
	if len(source) == 0 {
		for _, m := range l.Marks {
			if m.Func == f {
				p.Line(1, explain.Join(excerpt.Position(m.Frame()), m.Text))
			}
		}
		return
	}
	place, lastMarked := story.Mark{Func: f, Line: f.First}, 0
	for _, line := range source {
		if line.Mark.Kind == "" {
			continue
		}
		lastMarked = line.Number
		if line.Mark.IsMain() || !place.IsMain() {
			place = line.Mark
		}
	}
	source = story.Statements(source, p.all && !l.Path.Truncated)
	p.Line(1, explain.Join(excerpt.Position(place.Frame()), explain.Safe(f.Name)))
	shown := false // the line before
	for i, line := range source {
		if !story.IsNearMark(source, i, before) && !p.all {
			if shown && line.Number < lastMarked {
				p.Line(2, "       …")
			}
			shown = false
			continue
		}
		if shown = true; line.Mark.Kind == "" && !line.Ran {
			p.Line(2, fmt.Sprintf("- %4d | %s  (%s)", line.Number, line.Text, p.tell("mark.skipped")))
		} else if line.Mark.Text == "" {
			p.Line(2, fmt.Sprintf("  %4d | %s", line.Number, line.Text))
		} else {
			p.Line(2, fmt.Sprintf("> %4d | %s  ← %s", line.Number, line.Text, line.Mark.Text))
		}
	}
}
