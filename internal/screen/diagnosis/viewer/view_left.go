package viewer

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// left fills the column that stays the same in all tabs.
func (v *view) left(in *frame.Frame) {
	v.processPicker(in.Source)
	if !v.asking() {
		storyView{v}.storyLists(in.Cases)
		v.findingList(in)
	}
	in.SearchBox(v.query, v.t("search"), v.t("search.about"))
	v.totals(in.Left.Add("section.v-lower", ""))
	v.controllerList(in.Left.Add("section.v-lower", ""))
	v.triggerList(in.Left.Add("section.v-lower v-triggers", ""))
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

func (v *view) findingList(in *frame.Frame) {
	list := frame.List{Total: len(v.findings), Current: v.findingIndex(), NotesOpen: v.notesOpen, None: v.t("findings.none")}
	if v.tab == storyTab {
		list.Current = -1
	}
	for list.Warnings < list.Total && v.findings[list.Warnings].Severity == analysis.Warning {
		list.Warnings++
	}
	list.Card = func(i int) (evidence.Finding, string) { return v.x.Summary(v.findings[i]), strconv.Itoa(i) }
	in.Findings(list)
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
