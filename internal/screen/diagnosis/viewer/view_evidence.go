package viewer

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer/timechart"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// findingView returns the selected occurrence of a finding in words.
func (v *view) findingView(f *analysis.Finding) *findingview.View {
	said := v.x.Summary(*f)
	return &findingview.View{Finding: &said, Steps: v.x.Steps(v.occurrence.Steps), Lang: v.Lang, Source: v.excerpt, Lesson: v.Lesson}
}

// occurrences adds the buttons that step through a finding's occurrences, and returns their label.
func (v *view) occurrences(in *dom.Node, f *analysis.Finding) string {
	total := len(f.Occurrences)
	if total < 2 {
		return ""
	}
	i, key := v.occurrenceIndex(f), "occurrence"
	if f.Count > total {
		key = "occurrence.sample"
	}
	v.tool(in, "‹", "occurrence.previous", "next-occurrence", -1, i > 0)
	label := in.Add("span.v-small", v.t(key, "i", draw.Number(i+1), "total", draw.Number(total)))
	v.tool(in, "›", "occurrence.next", "next-occurrence", 1, i < total-1)
	return label.TextContent()
}

// evidence fills the two panes of the Findings tab.
func (v *view) evidence(middle, side *dom.Node, f *analysis.Finding) {
	shown := v.findingView(f)
	lines := side.Add("div.v-lines", "")
	if shown.Lines(lines) > 0 && v.canHaveSource() && !v.Embed {
		frame.Markup(lines.Add("p.v-small", ""), v.t("source.none"))
	}
	rest := side.Add("div.v-rest", "")
	shown.Fix(rest)
	if v.Embed {
		shown.Diagram(middle, v.width)
		return
	}
	middle.Add("p.v-detail", shown.Finding.Detail)
	shown.Diagram(middle, v.width)

	middle.Add("h2.v-pair", v.t("when")).Add("span.v-small", explain.Join(name(v.a.KeyName(v.occurrence.Key)), clock(v.a.At(v.occurrence.Seq))))
	chart := v.chart()
	chart.From, chart.To = v.whole()
	strip := middle.Add("div.v-chart", "")
	chart.Overview(strip, f.Controller, 0, 0).Set("data-act", "occurrence-at")
	chart.Axis(strip)
	frame.Markup(middle.Add("p.v-small", "").Set("id", "v-keys"), v.t("keys.evidence"))

	if r := v.occurrence.Reconcile; r != 0 {
		button(rest, "v-link v-block", v.t("why.link", "number", strconv.Itoa(int(v.a.Reconciles[r].Number))), "explain", int(r))
	}
	shown.Facts(rest)
}

// chart returns a chart that marks the selected finding's occurrences, or else those of the controller's warnings.
func (v *view) chart() timechart.Chart {
	c := timechart.Chart{Analysis: v.a, Width: v.width, Playhead: v.now(), Selected: v.reconcile, Matches: v.matches}
	current := v.currentFinding()
	for i := range v.findings {
		f := &v.findings[i]
		if f == current || current == nil && f.Controller == v.controller && f.Severity == analysis.Warning {
			for _, o := range f.Occurrences {
				c.Occurrences = append(c.Occurrences, o.Seq)
			}
		}
	}
	if current != nil {
		c.Occurrence = v.occurrence.Seq
	}
	return c
}
