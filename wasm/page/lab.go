package page

import (
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/course/labview"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
)

func (p *Page) labView() labview.View {
	return labview.View{Say: p.T, Lesson: func(id string) *dom.Node { return p.lessonAnchor(scenarios.Find(id)) }}
}

func (p *Page) recap() []*dom.Node {
	return append(p.labView().Recap(), dom.Div().Class("onward").Body(p.onwardLink("go")))
}

// lab offers the download. The trials run outside the browser, so the reader marks the lab as completed.
func (p *Page) lab() []*dom.Node {
	label := p.T("lab.mark")
	if p.Completed(corepath.Lab) {
		label = "✓ " + p.T("lab.marked")
	}
	end := dom.Div().Class("onward").Body(p.press("lab-done", label, player.ToggleLabDone{}), p.onwardLink("go second"))
	return append(p.labView().Lab(p.Web()), end)
}

func (p *Page) onwardLink(class string) *dom.Node {
	link, title := p.Onward()
	return dom.A().Class(class).DataSet("act", "next").Href(link).Body(dom.Span().Text(title), icon("step"))
}
