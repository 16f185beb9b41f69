package underload

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/loadchart"
	"github.com/informerscope/informerscope/internal/figure/loadfigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	stageID = "load-stage"
	// The charts stand side by side on a stage that is at least chartRowWidth wide. See web/app/load.css.
	chartRowWidth = 700
	chartGap      = 24
	usualWidth    = 900 // of the stage, until it is measured
	scrubSteps    = 500
)

// picture returns the graph with its transport and the charts.
func (p *Page) picture() *dom.Node {
	pl := &p.player
	w := cmp.Or(pl.width, usualWidth)
	var runs []*load.Result
	if pl.playback != nil {
		runs = pl.playback.Runs
	}
	titles := dom.Div().Class("load-titles")
	if trial := p.chosen(); trial != nil && pl.isReady() {
		for _, title := range loadfigure.Titles(p.t, trial, runs) {
			titles.Append(dom.B().Text(title))
		}
	}
	graph := dom.Div().Class("load-graph").Style("--height", screen.Decimal(loadfigure.Height(len(runs), w))+"px")
	if len(runs) > 1 && loadfigure.IsStacked(w) {
		graph.Class("stacked")
	}
	graph.Body(dom.Div().ID(stageID).Class("stage").Aria("hidden", true), titles)
	transport := dom.Part{Name: "transport", Key: p.renders, Render: p.transport, Rendered: func(part dom.Mounted) { pl.transport = part }}
	picture := dom.Div().Class("load-picture").Attr("style", svgwriter.Vars(p.app.Palette())).Aria("busy", pl.isStale)
	return picture.Body(graph, dom.Lazy(transport))
}

// transport returns everything that follows the playhead.
func (p *Page) transport() *dom.Node {
	pl := &p.player
	var now, end time.Duration
	if pl.playback != nil {
		now, end = pl.playback.Target(), pl.playback.End()
	}
	played := float64(now) / float64(max(end, 1))
	clock := loadfigure.Clock(now) + " / " + loadfigure.Clock(end)
	if pl.isReady() && pl.playback.IsSeeking() {
		clock = p.t("load.seeking")
	}
	play := control.Play(p.t, pl.isPlaying).DataSet("act", "load-play").OnClick(dom.Send(Play{On: !pl.isPlaying}))
	scrubber := dom.Input().Type("range").DataSet("act", "load-seek").Min(0).Max(scrubSteps).Value(int(played*scrubSteps + 0.5))
	scrubber.Aria("label", p.t("load.time")).Aria("valuetext", clock)
	scrubber.OnInput(screen.Number(func(step float64) screen.Msg { return seek{end * time.Duration(step) / scrubSteps} }))

	bar := dom.Div().Class("load-bar").Hidden(p.app.Hash.Frame.Controls == "none").Body(play, p.speedMenu(), scrubber, dom.Span().Text(clock))
	if h := &p.app.Hash; h.Embed {
		whole := route.Hash{Page: h.Page, Own: h.Own, Lang: h.Lang}
		bar.Append(p.fixMenu().Hidden(!h.Frame.HasAllControls()), screen.ExternalLink(whole.String(), p.t("load.open")))
	} else if p.app.IsSlide() {
		bar.Append(p.fixMenu())
	}
	charts := dom.Part{Name: "charts", Key: chartsKey{pl.playback, p.rerun, pl.width, p.app.Lang(), p.app.Palette()}, Render: p.charts}
	return dom.Div().Style("--played", screen.Decimal(played)).Body(dom.P().Class("sr").Text(p.Describe()), bar, dom.Lazy(charts))
}

// Describe returns what the graph shows, in words.
func (p *Page) Describe() string {
	if !p.player.isReady() {
		return ""
	}
	b := p.player.playback
	before := b.Graphs[0].Describe(p.t)
	if len(b.Graphs) == 1 {
		return before
	}
	title := loadfigure.Titles(p.t, p.chosen(), b.Runs)[1]
	return loadsummary.Join(p.t, before, title+p.t("join.colon")+b.Graphs[1].Describe(p.t))
}

func (p *Page) speedMenu() *dom.Node {
	factor := p.player.factor()
	offered := speeds
	if !slices.Contains(speeds, factor) { // from a link
		offered = append(slices.Clone(speeds), factor)
	}
	menu := control.Speed(p.t, offered, factor).DataSet("act", "load-speed")
	return menu.OnChange(screen.Number(func(speed float64) screen.Msg { return setSpeed{int(speed)} }))
}

type chartsKey struct {
	playback *loadfigure.Playback
	rerun    *load.Run
	width    float64
	lang     string
	palette  draw.Palette
}

func (p *Page) charts() *dom.Node {
	charts := dom.Div().Class("load-charts")
	w := cmp.Or(p.player.width, usualWidth)
	if w >= chartRowWidth {
		charts.Class("abreast")
		w = (w - 2*chartGap) / 3
	}
	if p.player.playback == nil {
		return charts
	}
	runs := p.player.playback.Runs
	for i := range loadchart.Metrics {
		metric := &loadchart.Metrics[i]
		shapes := p.app.Palette().Suit(metric.Draw(p.t, runs, w))
		tree := svgwriter.Tree(shapes, svgwriter.Options{W: w, H: loadchart.Height, Inherit: true, Prefix: "load-" + metric.Name})
		charts.Append(dom.Div().Role("img").Aria("label", metric.Describe(p.t, runs)).Body(dom.Drawing(&tree).Flag("aria-hidden", true)))
	}
	return charts
}
