package home

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Directory is the links below the graph. Its fields are the parts that other pages also show.
type Directory struct {
	CoreAbout             string
	CorePath              []*dom.Node
	Symptoms, FileChooser *dom.Node
	// SampleRecording and SampleWatch are links.
	SampleRecording, SampleWatch string
}

// View returns the columns.
func (d Directory) View(env Env) *dom.Node {
	t := env.Text
	quiet := func(text string) *dom.Node { return dom.P().Class("quiet").Text(text) }
	column := func(class, title string, body ...*dom.Node) *dom.Node {
		return dom.Div().Class(class).Body(dom.H2().Text(t(title))).Append(body...)
	}
	link := func(to, href, title, about string) *dom.Node {
		return dom.A().Href(href).DataSet("to", to).Body(dom.B().Text(t(title)), dom.Br(), dom.Span().Text(about))
	}
	page := func(name, title, about string) *dom.Node { return link(name, env.Href(name, ""), title, about) }
	checked := t("front.sub", "version", upstream.ClientGoVersion, "runtime", upstream.ControllerRuntimeVersion)
	return dom.Div().Class("cols").Body(
		column("core-path", "core.title", quiet(d.CoreAbout), dom.Div().Body(d.CorePath...), dom.P().Class("sub").Text(checked)),
		column("", "front.symptoms", quiet(t("front.symptoms.about")), d.Symptoms),
		column("own", "home.all",
			page("course", "course.title", counted(t, "home.course", len(scenarios.Index().InOrder))),
			page("gallery", "gallery.title", t("figures.home")),
			page("teach", "teach.title", t("home.teach")),
			link("sample", d.SampleRecording, "viewer.home.sample", t("front.sample")),
		),
		column("own", "home.own",
			page("play", "page.playground", t("home.playground")),
			page("live", "page.live", t("home.live")),
			link("changes", d.SampleWatch, "changes.view.home", t("changes.view.home.about")),
			page("controller", "viewer.title", t("viewer.home")),
		),
		column("own", "front.files",
			page("edit", "page.edit", t("home.edit")),
			page("language", "lang.title", t("lang.sub")),
			d.FileChooser,
			quiet(t("file.hint")),
		),
	)
}

// StopRow fills the link to a stop of the core path with its number, its question if it has one, and a tick.
func StopRow(env Env, link *dom.Node, s corepath.Stop, tick *dom.Node) *dom.Node {
	var label string
	switch t := env.Text; {
	case s.Lesson != nil:
		label = s.Lesson.Text(env.Lang, "question")
	case s == corepath.Start:
		label = t("start.title") + t("join.colon") + t("start.lesson.1")
	default:
		label = t(s.Page + ".title")
	}
	return dom.Li().Body(link.Body(dom.B().Text(strconv.Itoa(s.Position())), dom.Span().Body(dom.Markup(label)...), tick))
}
