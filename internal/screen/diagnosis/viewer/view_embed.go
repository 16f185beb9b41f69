package viewer

import (
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// embedded shows one finding, or else one reconcile, in a small frame.
func (v *view) embedded(root *dom.Node) {
	h1 := root.Add("h1", "")
	v.notices(root.Add("div.v-notices", ""))
	panes := root.Add("div.v-panes", "")
	middle := panes.Add("section.v-middle", "").Set("data-keys", "").Set("tabindex", "0").Set("aria-label", v.t("middle"))
	side := panes.Add("section.v-side", "").Set("tabindex", "0").Set("aria-label", v.t("side"))
	bar := root.Add("div.v-bar", "")
	if f := v.currentFinding(); f != nil && v.tab == evidenceTab {
		h1.Add("b", v.x.Summary(*f).Headline)
		v.evidence(middle, side, f)
		v.occurrences(bar, f)
	} else {
		answer := v.answer()
		h1.Add("b", answer.Title)
		h1.Add("", " "+name(v.a.KeyName(v.key)))
		v.causeSteps(middle, &answer)
		v.actions(side)
		v.reconcileButtons(bar)
	}
	if v.a.Rec.Process.Cut {
		side.Add("p.v-small", text.In(v.Lang, "analysis.report.cut"))
	}
	bar.Add("span.v-grow", "")
	if v.graph != nil {
		v.backToGraph(bar)
	}
	bar.Add("a", v.t("full")).Set("href", v.Share(v.Link(), "").Link).Set("target", "_blank").Set("rel", "noopener")
}
