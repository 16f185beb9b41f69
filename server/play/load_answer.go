package play

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/internal/load/answer"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// loadAnswer prints a study that has ended.
func (p *teller) loadAnswer(title string, study *load.Study) {
	a := answer.Of(p.say, study)
	p.block("", text.Visible(title))
	p.block(strong, answer.Join(p.say, a.Wait, a.Backlog, a.Limit, a.Cut))
	p.block("", answer.Join(p.say, a.Facts...))
	p.columns(p.exactResults(study.Base))
	if len(study.Trials) > 0 {
		p.columns(p.fixRows(study))
		p.bestFix(study)
	}
	p.paragraph("", quiet, answer.LeftOut(p.say))
}

// exactResults returns the numbers that the sentences round.
func (p *teller) exactResults(r *load.Result) (rows [][]string) {
	if r.Changes > 0 {
		rows = append(rows, []string{p.say("loadplay.wait"), p.exactTime(r.Wait())})
	}
	drain := load.Measure{Time: r.Drain, IsLowerBound: r.Unfinished > 0}
	return append(rows,
		[]string{p.say("loadplay.drain"), p.exactTime(drain)},
		[]string{p.say("loadplay.depth"), p.say("loadplay.depths", "peak", load.Count(r.PeakDepth), "end", load.Count(r.Depth))},
	)
}

func (p *teller) exactTime(m load.Measure) string {
	if m.IsLowerBound {
		return p.say("loadplay.at-least", "time", m.Time.Truncate(time.Millisecond).String())
	}
	return m.Time.Round(time.Millisecond).String()
}

func (p *teller) fixRows(study *load.Study) [][]string {
	cells := func(r answer.Row) []string { return []string{r.Label, r.Wait, r.Backlog, r.Effect} }
	rows := [][]string{cells(answer.Header(p.say)), cells(answer.BaseRow(p.say, study.Base))}
	for _, trial := range study.Trials {
		rows = append(rows, cells(answer.TrialRow(p.say, trial)))
	}
	return rows
}

// bestFix prints the Go lines of the first fix, unless it improves nothing.
func (p *teller) bestFix(study *load.Study) {
	best := study.Trials[0]
	if best.Effect != load.Helps && best.Effect != load.Mixed {
		return
	}
	p.paragraph("", strong, answer.TrialRow(p.say, best).Label)
	p.block("", answer.About(p.say, best))
	code := strings.ReplaceAll(answer.Code(&study.Settings, best), "\t", "    ")
	for line := range strings.SplitSeq(code, "\n") {
		p.print(strings.TrimRight("  "+p.ink.paint(literal, line), " "))
	}
	p.print("")
}

// block prints a text and a blank line, unless the text is empty.
func (p *teller) block(style, s string) {
	if s != "" {
		p.paragraph("", style, s)
		p.print("")
	}
}

// columns prints a table and a blank line.
func (p *teller) columns(rows [][]string) {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], cli.Columns(cell))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for i, cell := range row {
			line.WriteString("  " + cell + strings.Repeat(" ", widths[i]-cli.Columns(cell)))
		}
		p.print(strings.TrimRight(line.String(), " "))
	}
	p.print("")
}
