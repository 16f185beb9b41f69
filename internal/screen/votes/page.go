package votes

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Reopen asks for the step of a [Tally.Question], with the question open.
type Reopen struct{ Question string }

// Page is the screen with the results of every class that the browser has kept.
type Page struct{ *Log }

type (
	download struct{ class Class }
	endClass struct{}
)

// Update implements [screen.Screen].
func (p Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case download:
		p.Emit(m.class.Download(p.Now.Location()))
	case endClass:
		p.End()
	default:
		return false
	}
	return true
}

// Link implements [screen.Screen].
func (Page) Link(*route.Hash) {}

// View implements [screen.Screen]. The newest class comes first. On a projector, it is the only one.
func (p Page) View() screen.View {
	classes := slices.DeleteFunc(slices.Clone(p.Classes()), func(c Class) bool { return len(c.Tallies) == 0 })
	current := p.Current("")
	if p.InRoom() {
		classes = slices.DeleteFunc(classes, func(c Class) bool { return current == nil || c.Started != current.Started })
	}
	lead := "votes.lead"
	if len(classes) == 0 {
		lead = "votes.none"
	}
	body := []*dom.Node{dom.H1().Text(p.T("votes.title")), dom.P().Class("lead").Text(p.T(lead))}
	list := List{Say: p.T, Reopen: func(t Tally) screen.Msg { return Reopen{t.Question} }}
	for _, c := range slices.Backward(classes) {
		when := time.Unix(c.Started, 0).In(p.Now.Location()).Format("2006-01-02 15:04")
		bar := dom.Div().Class("bar").Body(screen.Press("download-votes", p.T("votes.download"), download{c}))
		if current != nil && current.Started == c.Started {
			bar.Append(screen.Press("new-class", p.T("votes.new"), endClass{}))
		}
		heading := dom.H2().Body(dom.Text(cmp.Or(c.Title, p.T("class.title"))), dom.Span().Class("quiet").Text(" "+when))
		body = append(body, dom.Section().Body(heading, list.View(c.Tallies), bar))
	}
	return screen.View{Title: p.T("votes.title"), BodyClass: "teach votes", Body: body}
}
