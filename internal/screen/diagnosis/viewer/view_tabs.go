package viewer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/graphtab"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// tabBar adds the tabs. They are above the columns, so that they stay in place when the graph takes the full width.
func (v *view) tabBar(root *dom.Node) *dom.Node {
	bar := root.Add("div.v-bar v-top", "")
	list := bar.Add("div.v-top-tabs", "")
	add := func(tab string) *dom.Node {
		isCurrent := tab == v.tab || tab == graphTab && v.showsSteps()
		label := v.t("tab." + cmp.Or(tab, "timeline"))
		if tab == evidenceTab {
			label = v.t("tab.findings")
		}
		return list.Add("button.v-tab", label).Set("data-act", "tab").Set("data-value", tab).Flag("aria-pressed", isCurrent)
	}
	add(graphTab)
	if len(v.findings) > 0 {
		add(evidenceTab).Add("span.v-count", " "+draw.Number(len(v.findings))).Flag("data-bad", v.hasWarning())
	}
	if !v.asking() {
		story := add(storyTab)
		if failed := len(v.teller().Failures()); failed > 0 {
			story.Add("span.v-count", " "+draw.Number(failed)).Flag("data-bad", true)
		}
	}
	add(timelineTab)
	add(overviewTab)
	return bar
}

// graphPage returns the page of the Graph tab.
func (v *view) graphPage() *dom.Node {
	root := dom.New("div.v-root g-root")
	env := graphtab.Env{Lang: v.Lang, Palette: v.Palette}
	if v.Embed && v.caseIndex() < 0 {
		env.Full = v.Share(v.Link(), "").Link
	} else {
		menus := v.tabBar(root).Add("div.g-menus", "")
		v.processPicker(menus.Add("div", ""))
		v.graphModel().Menus(menus, v.Lang)
	}
	notices := root.Add("div.g-notices", "")
	if env.Full == "" {
		v.restartNotice(notices)
	}
	if v.notices(notices); notices.TextContent() != "" {
		notices.Set("tabindex", "0") // it can scroll
	}
	v.graphModel().View(root, env)
	return root
}

// restartNotice says that the program has other processes, because the graph of one looks like a clean run.
func (v *view) restartNotice(in *dom.Node) {
	program := v.a.Rec.Process.Program
	current, all := v.processes()
	all = slices.DeleteFunc(slices.Clone(all), func(process string) bool {
		pid, isSame := strings.CutPrefix(process, program+"-")
		return !isSame || strings.IndexAny(pid, "0123456789") != 0
	})
	slices.Reverse(all)
	i := slices.Index(all, current)
	if i < 0 || len(all) < 2 {
		return
	}
	notice := in.Add("p.v-notice", v.t("graph.starts", "program", name(program), "total", draw.Number(len(all)), "i", draw.Number(i+1)))
	offer := func(message string, other int) {
		if other >= 0 && other < len(all) {
			notice.Add("", " ")
			notice.Add("button.v-link", v.t(message)).Set("data-act", "process").Set("data-value", all[other])
		}
	}
	offer("graph.earlier", i-1)
	offer("graph.later", i+1)
}

func (v *view) backToGraph(in *dom.Node) {
	in.Add("button.v-link v-back", v.t("graph.back")).Set("data-act", "tab").Set("data-value", graphTab)
}
