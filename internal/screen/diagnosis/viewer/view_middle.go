package viewer

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer/timechart"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// middle shows the reconcile rate, and the timeline or a diagram.
func (v *view) middle(in *dom.Node) {
	chart, keys := v.chart(), "keys.timeline"
	if v.tab == timelineTab {
		v.rate(in, &chart)
		chart.From, chart.To = v.visible()
		v.timeline(in.Add("div.v-chart", ""), &chart)
	} else { // the diagram and its source line need the first screen
		v.diagram(in.Add("div", ""))
		v.rate(in, &chart)
		keys = "keys.diagram"
	}
	frame.Markup(in.Add("p.v-small", "").Set("id", "v-keys"), v.t(keys))
}

// rate shows the reconcile rate of the whole recording, with the controls of the visible range.
func (v *view) rate(in *dom.Node, chart *timechart.Chart) {
	chart.From, chart.To = v.whole()
	from, to := v.visible()
	chart.Overview(in.Add("div.v-overview v-chart", ""), v.controller, from, to).Set("data-act", "seek").Set("data-drag", "brush")
	bar := in.Add("div.v-bar", "")
	bar.Add("span.v-small v-grow", v.t("rate", "span", explain.Duration(to-from)))
	v.tool(bar, "−", "zoom.out", "zoom-out", 0, v.to != 0)
	v.tool(bar, "+", "zoom.in", "zoom-in", 0, to-from > minSpan)
	v.tool(bar, v.t("zoom.fit"), "zoom.fit", "fit", 0, v.to != 0)
	if v.phase == live && v.grew {
		button(bar, "v-tool", v.t("follow"), "follow-live", 0).Flag("aria-pressed", v.following)
	}
}

func (v *view) timeline(in *dom.Node, chart *timechart.Chart) {
	v.matchBar(in.Add("div.v-bar", ""))
	chart.Width = v.chartWidth()
	chart.WriteLabel = func(id analysis.WriteID) string { return v.x.Write(id).Title }
	chart.DueIn = func(ns int64) string { return v.t("due", "t", explain.Duration(ns)) }
	chart.Axis(in.Add("div.v-row", ""))
	list, end := in.Add("ul", ""), min(len(v.rows), v.top+v.pageSize())
	for _, key := range v.rows[v.top:end] {
		selected := key == v.key
		full := name(v.a.KeyName(key))
		isTooWide := draw.TextWidth(full, 15, false, false) > v.width-chart.Width-12
		ownLine := selected || v.narrow() || isTooWide
		row := list.Add("li.v-row", "").Flag("data-stacked", ownLine)
		about := full + " · " + v.count("reconciles", len(v.a.Keys[key].Reconciles))
		label := button(row, "v-key", full, "key", int(key)).Flag("aria-current", selected)
		if v.query != "" {
			about += " · " + label.Add("small", name(v.a.Controllers[v.a.Keys[key].Controller].Name)).TextContent()
		}
		label.Set("title", about).Set("aria-label", about)
		chart.Row(row, key, selected).Set("data-act", "row").Set("data-value", strconv.Itoa(int(key))).Set("data-drag", "pan").Set("data-hover", "")
		if selected {
			lanes := row.Add("div.v-lanes v-small", "").Flag("aria-hidden", true)
			for _, lane := range [...]string{"writes", "events", "reconciles"} {
				lanes.Add("p", v.t("lane."+lane))
			}
		}
		v.tooltip(row, key)
	}
	bar := in.Add("div.v-bar", "")
	shown := v.t("rows", "from", draw.Number(v.top+1), "to", draw.Number(end), "total", draw.Number(len(v.rows)))
	if len(v.rows) == 0 {
		shown = v.t("rows.none")
	}
	if status := bar.Add("span.v-small v-grow", shown); v.query != "" {
		status.Set("role", "status")
	}
	if len(v.rows) > v.pageSize() {
		v.tool(bar, "‹", "rows.previous", "page", -1, v.top > 0)
		v.tool(bar, "›", "rows.next", "page", 1, end < len(v.rows))
	}
	legend := in.Add("div.v-legend v-small", "").Flag("aria-hidden", true)
	for _, class := range [...]string{"queued", "running", "failed", "delayed", "write", "occurrence", "gap"} {
		shape := "M1 1H15V13H1z"
		if class == "delayed" {
			shape = "M0 7H16"
		} else if class == "occurrence" {
			shape = "M8 7H8"
		}
		if (class != "gap" || len(v.a.Gaps) > 0) && (class != "occurrence" || len(chart.Occurrences) > 0) {
			legend.Add("span", v.t("legend."+class)).Add("svg", "").Add("path."+class, "").Set("d", shape)
		}
	}
}

// matchBar counts the reconciles that match the search or the trigger, and steps through them.
func (v *view) matchBar(in *dom.Node) {
	if len(v.matches) == 0 {
		return
	}
	what := name(v.query)
	if v.query == "" {
		what = v.x.Trigger(v.trigger)
	}
	in.Add("b.v-grow v-matches", v.t("matches", "n", draw.Number(len(v.matches)), "what", what)).Set("role", "status")
	v.tool(in, "‹", "match.previous", "next-match", -1, len(v.matches) > 1)
	v.tool(in, "›", "match.next", "next-match", 1, len(v.matches) > 1)
	v.tool(in, "✕", "match.clear", "trigger", -1, true)
}

func (v *view) diagram(in *dom.Node) {
	if v.a.Controllers[v.controller].Direct {
		in.Add("p.v-notice", v.t("diagram.direct"))
		return
	}
	v.draw(v.Lang)
	bar := in.Add("div.v-bar", "")
	v.tool(bar, "‹", "event.previous", "next-event", -1, v.playhead > 1)
	v.tool(bar, "›", "event.next", "next-event", 1, v.playhead < v.last())
	from, to := v.visible()
	position := v.slider
	if v.seqAt(v.timeAt(float64(position)/sliderSteps)) != v.playhead {
		position = int(sliderSteps * float64(v.now()-from) / float64(to-from))
	}
	bar.Add("input.v-grow", "").Set("type", "range").Set("max", strconv.Itoa(sliderSteps)).Set("data-input", "slider").
		Set("data-shows", strconv.Itoa(position)).Set("aria-label", v.t("playhead")).Set("aria-valuetext", clock(v.now()))
	bar.Add("span.v-small v-clock", clock(v.now()))
	informer := v.pipelineInformer()
	if v.tab == loopTab {
		v.backToGraph(bar)
		bar.Add("button.v-link", v.t("pipeline.open")).Set("data-act", "tab").Set("data-value", pipelineTab)
	} else {
		bar.Add("button.v-link", v.t("pipeline.close")).Set("data-act", "tab").Set("data-value", loopTab)
	}
	if v.tab == pipelineTab && informer != 0 {
		menu := bar.Add("select", "").Set("data-input", "informer").Set("data-shows", strconv.Itoa(int(informer))).Set("aria-label", "Informer")
		for _, id := range v.informers() {
			c := &v.a.Rec.Components()[id]
			menu.Add("option", name(cmp.Or(c.ObjectKind, c.Resource, c.Name))+" informer").Set("value", strconv.Itoa(int(id)))
		}
	}
	p := &v.picture
	frame.Markup(in.Add("p.v-caption", ""), p.caption)
	drawing := animation.Once(p.shapes, p.trips, v.Palette, svgwriter.Options{W: p.w, H: p.h, Margin: scene.Margin, Inherit: true, Prefix: "viewer"})
	svg := in.Add("div.v-diagram", "").AddSVG(&drawing).Set("style", svgwriter.Vars(v.Palette)).Set("aria-label", p.summary).Set("data-act", "diagram")
	if len(p.trips) > 0 {
		svg.Set("data-motion", strconv.Itoa(int(v.playhead)))
	}
	v.runningLine(in.Add("div.v-ran", ""))
	for _, id := range v.a.ReadsOf(v.reconcile) {
		if read := &v.a.Reads[id]; read.Seq == v.playhead && v.a.Stale(id) {
			in.Add("p.v-notice", v.t("stale", "write", v.x.Write(read.Missed).String()))
		}
	}
	if at := uint64(v.playhead); !v.system.Complete(v.component(), at) || informer != 0 && !v.system.Complete(informer, at) {
		in.Add("p.v-notice", v.t("incomplete"))
	}
	if v.tab == loopTab && v.a.Recorded() {
		in.Add("p.v-small", v.t("diagram.seen"))
	}
}
