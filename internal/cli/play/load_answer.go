package play

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/columns"
)

// loadAnswer prints a study that has ended.
func (p *teller) loadAnswer(file loadfile.File, study *load.Study) {
	a := loadsummary.Of(p.say, study)
	p.block("", text.Visible(file.Title))
	p.block(strong, a.Headline(p.say))
	for _, notice := range load.Notices(&study.Settings, file.Typed, study.Base) {
		p.block("", p.say("loadplay.notice", "text", notice.Say(p.say)))
	}
	p.block(quiet, loadsummary.Inputs(p.say, &study.Settings))
	p.block("", loadsummary.Join(p.say, a.Facts...))
	p.columns(p.exactResults(study.Base))
	p.columns(p.fixRows(study))
	p.caveats(study)
	if best := study.Best(); best != nil {
		p.fix(study, best)
	}
	p.paragraph("", quiet, loadsummary.LeftOut(p.say))
}

// exactResults returns the numbers that the sentences round.
func (p *teller) exactResults(r *load.Result) (rows [][]string) {
	if r.Changes > 0 {
		rows = append(rows, []string{p.say("loadplay.wait"), p.exactTime(r.Wait())}, []string{p.say("loadplay.finish"), p.exactTime(r.Finish)})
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
	cells := func(r loadsummary.Row) []string { return []string{r.Label, r.Wait, r.Finish, r.Backlog, r.Effect} }
	rows := [][]string{cells(loadsummary.Header(p.say)), cells(loadsummary.BaseRow(p.say, study.Base))}
	for _, trial := range study.Trials {
		rows = append(rows, cells(loadsummary.TrialRow(p.say, trial)))
	}
	return rows
}

// caveats says which rows of the table differ from the user's run in more than their fix.
func (p *teller) caveats(study *load.Study) {
	for _, trial := range study.Trials {
		caveat := loadsummary.Caveat(p.say, study, trial)
		if caveat != "" && caveat != loadsummary.CutOf(p.say, study.Base) {
			p.block("", loadsummary.TrialRow(p.say, trial).Label+p.say("join.colon")+caveat)
		}
	}
}

// fix explains a fix, and prints its lines of Go.
func (p *teller) fix(study *load.Study, best *load.Trial) {
	p.paragraph("", strong, loadsummary.TrialRow(p.say, best).Label)
	p.block("", loadsummary.About(p.say, best))
	code := strings.ReplaceAll(loadsummary.Code(&study.Settings, best), "\t", "    ")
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
			widths[i] = max(widths[i], columns.Width(cell))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for i, cell := range row {
			line.WriteString("  " + cell + strings.Repeat(" ", widths[i]-columns.Width(cell)))
		}
		p.print(strings.TrimRight(line.String(), " "))
	}
	p.print("")
}
