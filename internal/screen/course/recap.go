package course

import "github.com/informerscope/informerscope/internal/ui/dom"

// rules are the conclusions of the core path. A rule's messages start with recap.ID.
var rules = []struct{ id, lesson string }{
	{"state", "three-adds-one-job"},
	{"repeat", "control-loop"},
	{"own", "owns"},
	{"status", "status-loop"},
	{"errors", "results-and-retries"},
	{"stale", "duplicate-children"},
	{"cleanup", "finalizers"},
}

// recap returns the rules for a correct Reconcile, each with its lesson.
func (v labView) recap() []*dom.Node {
	list := dom.Ol().Class("points")
	for _, rule := range rules {
		list.Append(v.item("recap."+rule.id, rule.lesson))
	}
	return []*dom.Node{dom.H1().Text(v.say("recap.title")), v.paragraph("recap.lead").Class("lead"), list}
}

func (p *Pages) recap() []*dom.Node {
	return append(p.labView().recap(), dom.Div().Class("onward").Body(p.onwardLink("go").OnClick(dom.Send(completeRecap{}))))
}
