package course

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/course/labview"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

func (p *Pages) labView() labview.View {
	return labview.View{Say: p.T, Lesson: func(id string) *dom.Node { return p.LessonAnchor(scenarios.Find(id)) }}
}

func (p *Pages) recap() []*dom.Node {
	return append(p.labView().Recap(), dom.Div().Class("onward").Body(p.onwardLink("go")))
}

// lab offers the download. The trials run outside the browser, so the reader marks the lab as completed.
func (p *Pages) lab() []*dom.Node {
	label := p.T("lab.mark")
	if p.Completed(corepath.Lab) {
		label = "✓ " + p.T("lab.marked")
	}
	end := dom.Div().Class("onward").Body(screen.Press("lab-done", label, ToggleLabDone{}), p.onwardLink("go second"))
	return append(p.labView().Lab(p.Web()), end)
}

func (p *Pages) onwardLink(class string) *dom.Node {
	link, title := p.Onward()
	return dom.A().Class(class).DataSet("act", "next").Href(link).Body(dom.Span().Text(title), screen.Icon("step"))
}
