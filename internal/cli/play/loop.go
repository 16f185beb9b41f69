package play

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

// loopPrinter remembers what the previous step of a control loop printed.
type loopPrinter struct {
	step  int
	lines map[string]bool
}

// loop prints the state of a control loop and the "Why?" answer. Directly after the previous step, it
// omits the components and the answer if they have not changed.
func (p *teller) loop(n int) {
	d := loop.Build(p.film.Line.Loop(n, 0), loop.View{Lang: p.lang})
	previous := p.printed
	p.printed = loopPrinter{n, map[string]bool{}}
	repeats := func(text string) bool {
		p.printed.lines[text] = true
		return previous.step == n-1 && previous.lines[text]
	}
	section := func(title string, lines []string) {
		if !repeats(title + "\n" + strings.Join(lines, "\n")) {
			p.print("  " + p.ink.paint(quiet, title))
			for _, line := range lines {
				p.print("    " + line)
			}
		}
	}
	for _, t := range d.Tables() {
		lines := t.Notes
		for _, row := range t.Rows {
			lines = append(lines, t.Line(row.Cells))
		}
		if t.More != "" {
			lines = append(lines, t.More)
		}
		section(t.Title, lines)
	}
	if w := d.Why; w.Ignored != nil {
		section(w.IgnoredTitle, p.causeLines(w.Ignored))
	} else if len(w.Causes) > 0 {
		lines := p.causeLines(w.Causes...)
		if w.More > 0 {
			lines = append(lines, p.say("loop.why.more", "n", fmt.Sprint(w.More)))
		}
		section(strings.TrimSpace(w.Title+" "+w.Subject), lines)
	}
}

func (p *teller) causeLines(causes ...[]explain.Step) (lines []string) {
	for n, steps := range causes {
		if len(causes) > 1 {
			lines = append(lines, p.say("loop.why.cause", "n", fmt.Sprint(n+1), "of", fmt.Sprint(len(causes))))
		}
		for i, step := range steps {
			line := fmt.Sprintf("%d. %s", i+1, step.Title)
			if step.Detail != "" {
				line += " (" + step.Detail + ")"
			}
			lines = append(lines, line)
		}
	}
	return lines
}
