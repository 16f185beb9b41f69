package course

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

func (p *Pages) labView() labView {
	return labView{say: p.T, lesson: func(id string) *dom.Node { return p.LessonAnchor(scenarios.Find(id)) }}
}

// lab offers the download. The trials run outside the browser, so the reader marks the lab as completed.
func (p *Pages) lab() []*dom.Node {
	label := p.T("lab.mark")
	if p.Completed(corepath.Lab) {
		label = "✓ " + p.T("lab.marked")
	}
	end := dom.Div().Class("onward").Body(screen.Press("lab-done", label, ToggleLabDone{}), p.onwardLink("go second"))
	return append(p.labView().lab(p.Web()), end)
}

func (p *Pages) onwardLink(class string) *dom.Node {
	link, title := p.Onward()
	return dom.A().Class(class).DataSet("act", "next").Href(link).Body(dom.Span().Text(title), screen.Icon("step"))
}

// labArchive is the name of the lab's download among the web app's files.
const labArchive = "lab.zip"

// labView has what the recap, the lab and its class plan need from the page.
type labView struct {
	say    func(key string, args ...string) string
	lesson func(id string) *dom.Node // returns a link with the lesson's title
}

// labStage is one of the lab's stages. Its messages start with lab.ID.
type labStage struct {
	id     string
	lesson string // on the core path
	coding int    // the minutes for which a class writes code
}

var labStages = []labStage{
	{"create", "control-loop", 25},
	{"own", "owns", 15},
	{"status", "status-loop", 15},
	{"errors", "results-and-retries", 5},
	{"stale", "duplicate-children", 20},
	{"cleanup", "finalizers", 25},
}

func (v labView) paragraph(key string) *dom.Node { return dom.P().Body(dom.Markup(v.say(key))...) }

// item returns a list item with a message and the lesson that shows it.
func (v labView) item(key, lesson string) *dom.Node {
	return dom.Li().Body(dom.Div().Body(dom.B().Text(v.say(key)), v.paragraph(key+".about")), v.lesson(lesson))
}

// lab returns the page that offers the lab. web is the URL of the web app's files, with a final slash.
func (v labView) lab(web string) []*dom.Node {
	download := dom.A().Class("go").DataSet("act", "download-lab").Href(web+labArchive).Attr("download", labArchive).Text(v.say("lab.download"))
	list := dom.Ol().Class("points")
	for _, s := range labStages {
		list.Append(v.item("lab."+s.id, s.lesson))
	}
	install := dom.A().Href(v.say("lab.install.url")).Target("_blank").Rel("noopener noreferrer").Text(v.say("lab.install"))
	return []*dom.Node{
		dom.H1().Text(v.say("lab.title")),
		v.paragraph("lab.lead").Class("lead"),
		dom.Div().Class("get").Body(download, dom.Pre().Text(v.say("lab.commands"))),
		v.paragraph("lab.next"),
		dom.H2().Text(v.say("lab.stages")),
		list,
		dom.H2().Text(v.say("lab.fails")),
		v.paragraph("lab.fails.about").Append(dom.Text(" "), install),
		dom.H2().Text(v.say("lab.cluster")),
		v.paragraph("lab.cluster.about"),
	}
}
