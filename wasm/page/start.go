package page

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/start"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// startCard shows the current step of "Start here".
func (p *Page) startCard() app.UI {
	onward := p.Link(player.Hash{Page: "lesson", Lesson: start.Onward, Step: start.OnwardStep})
	return p.startNode(p.StartStep().View(start.Env{Text: p.T, Onward: onward}))
}

func (p *Page) startNode(n start.Node) app.UI {
	var kids []app.UI
	for _, kid := range n.Kids {
		kids = append(kids, p.startNode(kid))
	}
	el := plain(n.Tag, "", n.Text, kids...)
	for name, value := range n.Attrs {
		el.Attr(name, value)
	}
	if n.Action != "" {
		return el.OnClick(p.on(player.StartAction{Action: n.Action}))
	}
	return el
}

// startLink returns a link to a lesson of "Start here", counted from 1.
func (p *Page) startLink(lesson int, body ...app.UI) app.UI {
	href := p.Link(player.Hash{Page: start.Page, Step: start.Lessons()[lesson-1]})
	return plain("a", "data-start="+strconv.Itoa(lesson)+"|href="+href, "", body...)
}

// startList lists the lessons of "Start here".
func (p *Page) startList() app.UI {
	var rows []app.UI
	for i := range start.Lessons() {
		rows = append(rows, plain("li", "", "", p.startLink(i+1, app.Text(p.T("start.lesson."+strconv.Itoa(i+1))))))
	}
	return plain("ul", "class=hits symptoms", "", rows...)
}
