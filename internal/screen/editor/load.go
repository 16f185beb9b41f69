package editor

import (
	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The editor checks a load scenario, and the screen "Under load" runs it.

func (m *Model) checkLoad() {
	if _, problem := loadfile.Read("", m.Text); problem != nil {
		m.Marks = append(m.Marks, Problem{problem.Line, files.LoadProblem(problem)})
	}
}

// loadLink returns the link that runs a text, or "" if the text is not a valid load scenario.
func (p *Page) loadLink(text string) string {
	if !loadfile.Is(text) {
		return ""
	}
	file, problem := loadfile.Read("", text)
	if problem != nil {
		return ""
	}
	return p.Href(route.LoadFileHash(file))
}

// typed opens a load scenario that replaces another kind of text at once, because the diagram cannot show it. A user
// who types or corrects a load scenario, or who sees the figure of a post, stays in the editor.
func (p *Page) typed(msg Typed) {
	before := p.Model.Text
	p.Apply(msg)
	p.syncDrawer() // the router skips Sync for a key
	if p.Model.InPost() || loadfile.Is(before) {
		return
	}
	if link := p.loadLink(msg.Text); link != "" {
		p.Follow(link)
	}
}

// statusOrLoad returns the status line, which has the link to the answer of a load scenario.
func (s Screen) statusOrLoad() *dom.Node {
	if s.LoadLink == "" {
		return statusLine(s.status())
	}
	link := dom.A().DataSet("act", "load").Href(s.LoadLink).Text(s.Teller.Say("loadfile.open"))
	return dom.P().Class("said").Role("status").Body(link, dom.Text(" "+s.status()))
}
