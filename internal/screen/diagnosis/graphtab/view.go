package graphtab

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Env is what the view needs from the page around it.
type Env struct {
	Lang    string
	Palette draw.Palette
	Full    string // in an embed, the URL of the full viewer
}

type view struct {
	*Model
	Env
}

// maxName limits a name from the recording, in characters.
const maxName = 60

func name(s string) string { return text.Isolated(tell.Middle(s, maxName)) }

func (v view) t(key string, args ...string) string { return text.In(v.Lang, key, args...) }

func button(in *dom.Node, class, label, action string) *dom.Node {
	return in.Add("button."+class, label).Set("type", "button").Set("data-act", action)
}

func menu(in *dom.Node, label, action string, value int) *dom.Node {
	return in.Add("select", "").Set("data-input", action).Set("data-shows", strconv.Itoa(value)).Set("aria-label", label).Set("title", label)
}

func option(in *dom.Node, label string, value int) {
	in.Add("option", label).Set("value", strconv.Itoa(value))
}

// layer adds a drawing that frames fill.
func layer(in *dom.Node, slot string) {
	in.Add("svg", "").Set("data-slot", slot).Set("font-family", svgwriter.Sans).Flag("aria-hidden", true)
}

// View adds the sentence, the stage and the controls.
func (m *Model) View(in *dom.Node, env Env) {
	v := view{m, env}
	tab := in.Add("section.g-player", "").Set("style", svgwriter.Vars(env.Palette)).Set("data-own", "graph").Set("aria-label", v.t("viewer.tab.graph"))
	announces := "polite"
	if m.player.IsPlaying() {
		announces = "off" // only the user's own moves are read aloud
	}
	tab.Add("h1.g-sentence", "").Set("data-slot", "sentence").Set("aria-live", announces).Flag("aria-atomic", true)
	stage := tab.Add("div.g-stage", "").Set("data-act", Click).Set("tabindex", "0").Set("role", "img").
		Set("aria-label", v.t("graphtab.picture")).Set("aria-describedby", "g-counts")
	layer(stage, "resting")
	layer(stage, "passing")
	tab.Add("p.sr", "").Set("id", "g-counts").Set("data-slot", "counts").Set("aria-live", announces)

	bar := tab.Add("div.g-controls", "")
	v.buttons(bar.Add("div.g-buttons", ""))
	v.timeline(bar.Add("div.g-timeline", ""))
	foot := tab.Add("div.g-foot", "")
	foot.Add("p.g-footer", "").Set("data-slot", "footer")
	if env.Full != "" {
		foot.Add("a", v.t("viewer.full")).Set("href", env.Full).Set("target", "_blank").Set("rel", "noopener")
		return
	}
	button(bar, "v-button", v.t("clip.save"), "clip-open").Set("aria-haspopup", "dialog")
	v.selection(foot.Add("div.g-selection", ""))
	button(foot, "v-link", v.t("graphtab.steps"), StepView).Set("title", v.t("graphtab.steps.about"))
}

func (v view) buttons(in *dom.Node) {
	in.Append(
		control.Back(v.t).Set("data-act", "graph-step").Set("data-value", "-1"),
		control.Play(v.t, v.player.IsPlaying()).Set("data-act", "graph-play").Set("aria-keyshortcuts", "Space"),
		control.Step(v.t).Set("data-act", "graph-step").Set("data-value", "1"),
		v.speedMenu(),
	)
	if v.rec.IsLive {
		button(in, "v-button", v.t("graphtab.follow"), "graph-follow").Flag("aria-pressed", v.player.IsFollowing()).Set("title", v.t("viewer.follow"))
	}
}

func (v view) speedMenu() *dom.Node {
	speed := v.player.Speed()
	shown := strconv.FormatFloat(float64(speed), 'f', -1, 64)
	return control.Speed(v.t, replay.Speeds, speed).Set("data-input", "graph-speed").Set("data-shows", shown)
}

func (v view) timeline(in *dom.Node) {
	slider := func(class, label, action string, at time.Duration) *dom.Node {
		return in.Add("input."+class, "").Set("type", "range").Set("max", "1").Set("step", "any").Set("data-input", action).
			Set("aria-label", v.t(label)).Set("aria-valuetext", replay.ClockText(at))
	}
	layer(in, "timeline")
	slider("g-playhead", "replay.timeline", "graph-seek", v.player.Now()) // frames set its value
	if v.selected.Length() == 0 {
		return
	}
	from, to := v.span().share(v.selected.From), v.span().share(v.selected.To)
	in.Add("div.g-selected", "").Set("style", "--from:"+from+";--to:"+to)
	if v.Full == "" {
		slider("g-edge g-from", "graphtab.from", "graph-from", v.selected.From).Set("data-shows", from)
		slider("g-edge g-to", "graphtab.to", "graph-to", v.selected.To).Set("data-shows", to)
	}
}

func (v view) selection(in *dom.Node) {
	if v.selected.Length() == 0 {
		button(in, "v-link", v.t("graphtab.select"), "graph-select").Set("title", v.t("graphtab.select.about"))
		return
	}
	button(in, "v-link", "▸ "+replay.SelectionText(v.selected.Length(), v.Lang), "graph-play-selected").Set("title", v.t("graphtab.selected.play"))
	button(in, "v-link", v.t("graphtab.unselect"), "graph-unselect")
}

// Menus adds the menus of the informers and the controllers.
func (m *Model) Menus(in *dom.Node, lang string) {
	v := view{m, Env{Lang: lang}}
	v.informerMenu(in)
	v.controllerMenu(in)
}

func (v view) informerMenu(in *dom.Node) {
	informers := slices.Sorted(slices.Values(v.player.Informers()))
	if len(informers) == 0 {
		return
	}
	list := menu(in, v.t("graphtab.informer"), "graph-informer", int(v.player.Opened()))
	option(list, v.t("graphtab.informers", "total", draw.Number(len(informers))), 0)
	for _, id := range informers {
		c := &v.rec.Analysis.Rec.Components()[id]
		option(list, name(cmp.Or(c.ObjectKind, c.Resource, c.Name))+" informer", int(id))
	}
}

// controllerMenu starts each item with the name, so that typing finds it.
func (v view) controllerMenu(in *dom.Node) {
	ids, all := v.controllers(), v.rec.Analysis.Controllers
	if len(ids) == 0 {
		return
	}
	slices.SortStableFunc(ids, func(a, b analysis.ControllerID) int {
		return strings.Compare(all[all[a].First].Name, all[all[b].First].Name)
	})
	label := v.t("graphtab.controller", "i", draw.Number(slices.Index(ids, v.player.Controller())+1), "total", draw.Number(len(ids)))
	in.Add("span.v-small", label).Flag("aria-hidden", true)
	list := menu(in, label, "graph-controller", int(v.player.Controller()))
	for _, id := range ids {
		item := name(all[id].Name)
		if n := len(all[id].Reconciles); n == 0 || !v.rec.IsLive { // a changing text would disturb an open menu
			item += " · " + v.t("viewer.reconciles", "n", draw.Number(n))
		}
		isWarned := func(f analysis.Finding) bool { return f.Controller == id && f.Severity == analysis.Warning }
		if slices.ContainsFunc(v.rec.Findings.All, isWarned) {
			item += " · " + v.t("viewer.warning")
		}
		option(list, item, int(id))
	}
}
