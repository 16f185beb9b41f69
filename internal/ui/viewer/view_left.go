package viewer

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/ui/viewer/dom"
	"github.com/informerscope/informerscope/wasm/draw"
)

// left fills the column that stays the same in all tabs.
func (v *view) left(in *dom.Node) {
	v.processPicker(in.Add("section", ""))
	if list := in.Add("section.v-found", ""); !v.asking() {
		v.findingList(list)
	}
	in.Add("section.v-search", "").Add("input", "").Set("type", "search").Set("data-input", "search").Set("data-shows", v.query).
		Set("placeholder", v.t("search")).Set("aria-label", v.t("search.about")).Set("title", v.t("search.about")).Flag("spellcheck", false)
	v.totals(in.Add("section.v-lower", ""))
	v.controllerList(in.Add("section.v-lower", ""))
	v.triggerList(in.Add("section.v-lower v-triggers", ""))
}

func (v *view) processPicker(in *dom.Node) {
	current, all := v.processes()
	if len(all) < 2 {
		return
	}
	menu := in.Add("label.v-process", v.count("processes", len(all))).Add("select", "").Set("data-input", "process").Set("data-shows", current)
	for _, process := range all {
		menu.Add("option", name(process)).Set("value", process)
	}
}

// findingList lists the warnings. Notes follow on request, or if there are no warnings.
func (v *view) findingList(in *dom.Node) {
	in.Add("h2", v.t("findings"))
	list, current := in.Add("div.v-findings", ""), v.findingIndex()
	warnings := 0
	for warnings < len(v.findings) && v.findings[warnings].Severity == analysis.Warning {
		warnings++
	}
	listed := len(v.findings)
	folded := warnings > 0 && warnings < listed && current < warnings && !v.notesOpen
	if folded {
		listed = warnings
	}
	for i := range min(maxFindings, listed) {
		said := v.x.Summary(v.findings[i])
		card := button(list, "v-finding "+string(said.Severity), "", "finding", i).Flag("aria-current", i == current)
		card.Add("b", said.Title)
		card.Add("small", v.t(string(said.Severity)))
		card.Add("span", said.Brief)
	}
	if folded {
		button(list, "v-small v-notes", v.count("notes", len(v.findings)-warnings), "notes", 0)
	}
	v.more(in, listed-maxFindings)
	if len(v.findings) == 0 {
		in.Add("p.v-small", v.t("findings.none"))
	}
}

// more counts the items that a list leaves out.
func (v *view) more(in *dom.Node, n int) {
	if n > 0 {
		in.Add("p.v-small", v.count("more", n))
	}
}

func (v *view) controllerList(in *dom.Node) {
	in.Add("h2.v-pair", v.t("controllers")).Add("span.v-small", v.t("lane.reconciles"))
	list := in.Add("div.v-controllers", "")
	for _, active := range [...]bool{true, false} { // idle controllers go last
		for id := 1; id < len(v.a.Controllers); id++ {
			if c := &v.a.Controllers[id]; len(c.Reconciles) > 0 == active {
				button(list, "v-pair", name(c.Name), "controller", id).Flag("aria-current", id == int(v.controller)).Add("span", draw.Number(len(c.Reconciles)))
			}
		}
	}
}

func (v *view) triggerList(in *dom.Node) {
	triggers := v.controllerTriggers()
	if len(triggers) == 0 {
		return
	}
	in.Add("h2", v.t("triggers", "controller", name(v.a.Controllers[v.controller].Name)))
	for i, t := range triggers[:min(maxTriggers, len(triggers))] {
		item := button(in, "v-trigger", "", "trigger", i).Flag("aria-current", v.isSelected(t))
		item.Add("span.v-pair", v.x.Trigger(t)).Add("span", draw.Number(t.Count))
		item.Add("span.v-share", "").Set("style", "width:"+strconv.Itoa(100*t.Count/triggers[0].Count)+"%")
	}
	v.more(in, len(triggers)-maxTriggers)
}
