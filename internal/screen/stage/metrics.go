package stage

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Readings returns the visible metrics, the playhead's index in them, and the number of points on the x axis.
func (p *Panels) Readings() (all []state.Metrics, at, span int) {
	if p.IsStreaming() {
		return p.Stream.Readings()
	}
	p.meter.Steps(p.Head().Line)
	first, all := p.meter.Readings()
	at = min(max(p.Head().Step-first, 0), len(all)-1)
	span = len(all)
	if p.Head().Lesson != nil {
		all = all[:at+1] // a lesson does not reveal later steps
	}
	return all, at, span
}

// HasMetrics reports whether the page shows a workqueue and has room for its metrics.
func (p *Panels) HasMetrics() bool {
	return p.Layout() != "embed" && p.Head() != nil && hasQueue(p.Shown())
}

func hasQueue(s *state.State) bool { return s != nil && (len(s.Workers) > 0 || len(s.Keys) > 0) }

// MetricsOpen reports whether the metrics are expanded. The link decides, or else the lesson.
func (p *Panels) MetricsOpen() bool { return cmp.Or(p.Hash.Side, p.ownSide()) == "metrics" }

// ownSide returns the panel that the lesson, or a what-if's lesson, expands by default.
func (p *Panels) ownSide() string {
	switch h := p.Head(); {
	case h == nil:
	case h.Lesson != nil:
		return h.Lesson.Side
	case h.Base != nil:
		return h.Base.Side
	}
	return ""
}

// foldMetrics toggles the metrics. The link records the choice only if it differs from the lesson's default.
func (p *Panels) foldMetrics() {
	want := "metrics"
	if p.MetricsOpen() {
		want = "0"
	}
	p.Hash.Side = want
	if want == cmp.Or(p.ownSide(), "0") {
		p.Hash.Side = ""
	}
}

// Metrics returns the workqueue's metrics at the playhead, under their Prometheus names. The expanded and the collapsed
// panel have different places, so the result is hidden unless place equals MetricsOpen.
func (p *Panels) Metrics(place bool) *dom.Node {
	open := p.MetricsOpen()
	if !p.HasMetrics() || open != place {
		return dom.Section().Hidden(true)
	}
	clock := dom.Span().Hidden(!open).Text(p.T("page.time", "t", tell.Clock(p.Moment())))
	head := dom.H2().Body(foldButton("metrics", p.T("metrics.title"), open), clock)
	if !open {
		return dom.Section().Class("metrics").Body(head)
	}
	all, at, span := p.Readings()
	if len(all) == 0 {
		return dom.Section().Class("metrics").Body(head)
	}
	body := dom.Each(tell.Metrics, func(i int) *dom.Node { return p.metricRow(tell.Metrics[i], all, at, span) })
	var notes []*dom.Node
	for _, text := range p.Teller().MetricNotes(p.Here(), all[at]) {
		notes = append(notes, dom.P().Text(text))
	}
	return dom.Section().Class("metrics").ID("metrics").Body(
		head,
		dom.Table().Role("table").Body(
			dom.Caption().Class("sr").Text(p.T("metrics.caption")),
			dom.TBody().Role("rowgroup").Body(body...)),
		dom.Div().Class("notes").Body(notes...),
		dom.P().Class("quiet").Hidden(p.IsStreaming()).Text(p.T("metrics.checked", "library", scenarios.LibraryOf(p.Head().Queue()).String())),
	)
}

// metricRow returns a metric's name, description, curve and current value.
func (p *Panels) metricRow(m tell.Metric, all []state.Metrics, at, span int) *dom.Node {
	value, more := p.Teller().Reading(m, all[at])
	var name []*dom.Node
	for i, part := range strings.SplitAfter(m.Name, "_") { // may break after each _
		if i > 0 {
			name = append(name, dom.Wbr())
		}
		name = append(name, dom.Text(part))
	}
	return dom.Tr().Role("row").DataSet("metric", m.Name).DataSet("subject", p.Canvas.AboutMetric(m.Name)).Body(
		dom.Th().Scope("row").Role("rowheader").Body(dom.Code().Body(name...), dom.Span().Text(p.T("metrics."+m.Name))),
		dom.Td().Role("cell").Class("curve").Aria("hidden", true).Body(sparkline(all, at, span, m.Curve)),
		dom.Td().Role("cell").Class("value").Body(dom.B().Text(value), dom.Small().Hidden(more == "").Text(more)),
	)
}

// Size of a curve, px, and how many points it is drawn from at most.
const (
	sparkW      = 96.0
	sparkH      = 26.0
	sparkPoints = 192
)

// sparkline draws a curve from 0 up to its peak over span places, and marks the playhead.
// A value holds until the next one, as a gauge's does.
func sparkline(all []state.Metrics, at, span int, value func(state.Metrics) float64) *dom.Node {
	svg := dom.SVG("svg").Attr("viewBox", "0 0 "+num(sparkW)+" "+num(sparkH)).Attr("width", num(sparkW)).Attr("height", num(sparkH))
	line, x, y := spark(all, at, span, value)
	body := []*dom.Node{
		path("M0 "+num(sparkH-1.5)+"H"+num(sparkW), "var(--line)", "1"),
		path(line, "var(--text2)", "1.5"),
		path("M"+num(x)+" 0V"+num(sparkH-1.5), "var(--text)", "1"),
	}
	if !math.IsNaN(y) {
		body = append(body, dom.SVG("circle").Attr("cx", num(x)).Attr("cy", num(y)).Attr("r", "2.5").Attr("fill", "var(--text)"))
	}
	return svg.Body(body...)
}

// spark returns the path of a curve and the playhead's point on it. y is NaN if there is no value yet.
func spark(all []state.Metrics, at, span int, value func(state.Metrics) float64) (line string, x, y float64) {
	left, right := 3.0, sparkW-3
	place := func(i int) float64 {
		if span < 2 {
			return left
		}
		return left + (right-left)*float64(i)/float64(span-1)
	}
	stride := max(1, len(all)/sparkPoints)
	peak := 0.0
	for i := range all {
		if v := value(all[i]); v > peak {
			peak = v
		}
	}
	level := func(v float64) float64 {
		if peak == 0 {
			return sparkH - 1.5
		}
		return sparkH - 1.5 - max(v, 0)/peak*(sparkH-6)
	}
	var b strings.Builder
	open := false
	for i := 0; i < len(all); i += stride {
		v := value(all[i])
		if math.IsNaN(v) {
			open = false
			continue
		}
		if !open {
			b.WriteString("M" + num(place(i)) + " " + num(level(v)))
		} else {
			b.WriteString("H" + num(place(i)) + "V" + num(level(v)))
		}
		open = true
	}
	v := value(all[at])
	if math.IsNaN(v) {
		return b.String(), place(at), v
	}
	return b.String(), place(at), level(v)
}

func path(d, stroke, width string) *dom.Node {
	return dom.SVG("path").Attr("d", d).Attr("fill", "none").Attr("stroke", stroke).Attr("stroke-width", width)
}

func num(v float64) string { return strconv.FormatFloat(math.Round(v*10)/10, 'f', -1, 64) }
