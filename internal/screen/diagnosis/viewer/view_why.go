package viewer

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Limits on the lists of the right column.
const (
	maxActions = 200
	maxIgnored = 5
)

// answer says why the selected reconcile ran, or why the selected key will be reconciled.
func (v *view) answer() explain.Answer {
	switch {
	case v.reconcile != 0:
		return v.x.Why(v.reconcile)
	case v.key != 0:
		return v.x.WhyKey(v.key, v.playhead)
	}
	return explain.Answer{Title: v.t("why.none")}
}

// why fills the right column, and returns its gist for screen readers.
func (v *view) why(in *dom.Node) (announcement string) {
	answer, bar := v.answer(), in.Add("div.v-bar", "")
	announcement = bar.Add("h2.v-grow", answer.Title).Set("id", "v-why-title").TextContent()
	v.reconcileButtons(bar)
	announcement += " " + in.Add("p.v-small", name(v.a.KeyName(v.key))).TextContent()
	for _, step := range v.causeSteps(in, &answer) {
		announcement += ". " + step.Title
	}
	v.actions(in.Add("div", ""))
	v.ignored(in)
	return announcement
}

func (v *view) reconcileButtons(in *dom.Node) {
	v.tool(in, "‹", "reconcile.previous", "next-reconcile", -1, v.neighbour(-1) != 0)
	v.tool(in, "›", "reconcile.next", "next-reconcile", 1, v.neighbour(1) != 0)
}

// causeSteps lists and returns the steps of the selected cause.
func (v *view) causeSteps(in *dom.Node, answer *explain.Answer) []explain.Step {
	bar := in.Add("div.v-bar", "")
	causes := len(v.causes())
	if i := min(v.cause, causes-1); causes > 1 {
		bar.Add("span.v-grow", v.t("cause", "i", draw.Number(i+1), "total", draw.Number(causes)))
		v.tool(bar, "‹", "cause.previous", "cause", i-1, i > 0)
		v.tool(bar, "›", "cause.next", "cause", i+1, i < causes-1)
	}
	var steps []explain.Step
	if causes > 0 {
		steps = v.x.Cause(v.shownCause())
	}
	if answer.Wait.Title != "" {
		steps = append(steps, answer.Wait)
	}
	v.steps(in, steps)
	return steps
}

func (v *view) steps(in *dom.Node, steps []explain.Step) {
	list := in.Add("ol.v-steps", "")
	for i := range steps {
		step, item := &steps[i], list.Add("li", "")
		v.moment(item, "v-step", step.Title, step.Seq)
		detail := item.Add("p.v-small", step.Detail)
		if step.Confidence != analysis.Exact {
			detail.Add("span.v-confidence", v.x.Confidence(step.Confidence))
		}
		if r := &v.a.Reconciles[step.Reconcile]; step.Reconcile != 0 && step.Reconcile != v.reconcile {
			which := "#" + strconv.Itoa(int(r.Number))
			if c := v.a.Keys[r.Key].Controller; c != v.controller {
				which = name(v.a.Controllers[c].Name) + " " + which
			}
			button(item, "v-link", v.t("why.earlier", "reconcile", which), "follow", int(step.Reconcile))
		}
	}
}

// moment adds a label that opens an event in the diagram.
func (v *view) moment(in *dom.Node, class, label string, seq analysis.Seq) {
	if v.Embed && v.caseIndex() < 0 {
		in.Add("p."+class, label)
		return
	}
	button(in, class, label, "moment", int(seq)).Set("title", v.t("moment")).Flag("aria-disabled", seq == 0)
}

func (v *view) actions(in *dom.Node) {
	if v.reconcile == 0 {
		return
	}
	r := &v.a.Reconciles[v.reconcile]
	in.Add("h2.v-pair", v.t("did")).Add("span.v-small", explain.Duration(v.a.Until(r.End)-v.a.At(r.Start)))
	list, actions := in.Add("ul.v-actions", ""), v.x.Did(v.reconcile)
	for i := range actions {
		if a := &actions[i]; i < maxActions || i == len(actions)-1 { // the last one is the result
			item := list.Add("li", "").Flag("data-bad", a.Bad)
			v.moment(item, "v-action", a.Title, a.Seq)
			if a.Site != "" {
				item.Add("small", a.Site)
			}
			item.Add("span", a.Detail)
		}
	}
	v.more(in, len(actions)-1-maxActions)
	if r.ID != 0 {
		in.Add("p.v-small v-id", "reconcileID "+name(v.a.Rec.Text(r.ID)))
	}
}

// ignored answers "why did nothing run?" for the selected key, or for a searched name that no queue has seen.
func (v *view) ignored(in *dom.Node) {
	object := v.a.Keys[v.key].Name
	if len(v.rows) == 0 && v.query != "" {
		object, _ = v.a.Rec.Lookup(strings.TrimSpace(v.query))
	}
	if object == 0 {
		return
	}
	if object != v.ignoredOf {
		v.ignoredCalls, v.ignoredOf = v.a.Ignored(object, analysis.Latest, maxIgnored), object
	}
	if len(v.ignoredCalls) == 0 {
		return
	}
	box := in.Add("details", "")
	box.Add("summary", v.t("ignored", "key", name(v.a.Rec.Text(object))))
	for _, call := range v.ignoredCalls {
		box.Add("p.v-small", clock(v.a.At(v.a.Calls[call].Start)))
		v.steps(box, v.x.Ignored(call))
	}
}
