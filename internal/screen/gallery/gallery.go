// Package gallery is the screen that shows figures for posts, and a picture of each lesson.
package gallery

import (
	"strings"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

const guideURL = "https://github.com/informerscope/informerscope/blob/main/docs/LANG/guides/posts.md"

// LessonsID is the id of the heading that follows the figures.
const LessonsID = "lesson-cards"

// Host is what the gallery needs from the page. Callbacks run outside event handlers, so they use Change.
type Host struct {
	Say         func(key string, args ...string) string
	Link        func(route.Hash) string
	LessonTitle func(*scenarios.Lesson) string
	Change      func(apply func()) // applies a change, and renders the page
	Soon        func(f func())     // calls f after the browser has had time to paint
	JumpTo      func(id string)
	Pack        func(text string, done func(packed string))
	Copy        func(fieldID string, done func(copied bool)) // after the next render; otherwise the text stays selected

	CanSave bool   // false in a sandboxed iframe
	AppURL  string // to which an HTML file links; "" if the app is not public
	Save    func(file, mime, text string)
	SavePNG func(file, svg string, w, h float64, done func(saved bool))
	Encode  func(e effect.Shoot, progress func(steps int), finished func(saved bool, why string))
	Get     func(file string, done func(code int, body []byte, reason string)) // from the folder web
}

// Gallery holds the figures in one language.
type Gallery struct {
	Host
	Lang string

	figures  map[string]*figure // by id
	encoding *figure            // whose GIF is being made, or nil
}

// figure is a figure with the state of its downloads.
type figure struct {
	*export.Figure
	packed  string // its scenario for links; "" until the browser has compressed it
	status  string // of the last download or copy
	snippet string // what to paste into a post: the code block, or the iframe of the downloaded HTML file
	about   string // the message key of the snippet's label
	done    int    // the steps of its GIF that are drawn
}

// New runs the scenarios of all figures.
func New(host Host, lang string) *Gallery {
	g := &Gallery{Host: host, Lang: lang, figures: map[string]*figure{}}
	for _, of := range catalog.All {
		exported, err := export.RunFigure(of, lang)
		if err != nil {
			panic("gallery: the built-in figure " + of.ID + ": " + err.Error())
		}
		f := &figure{Figure: exported, about: "figures.block"}
		g.figures[f.ID] = f
		g.Pack(f.Source, func(packed string) { g.Change(func() { f.packed = packed }) })
	}
	return g
}

func (f *figure) titleID() string   { return "figure-" + f.ID }
func (f *figure) stillID() string   { return "figure-still-" + f.ID }
func (f *figure) snippetID() string { return "figure-snippet-" + f.ID }

func groupID(group catalog.Group) string { return "figures-" + group.ID }

// Contents returns a button for each group of figures, and one for the lessons.
func (g *Gallery) Contents() *dom.Node {
	var buttons []*dom.Node
	for _, group := range catalog.Groups {
		buttons = append(buttons, g.jump(groupID(group), g.Say(group.TitleKey())))
	}
	buttons = append(buttons, g.jump(LessonsID, g.Say("figures.group.lessons")))
	return dom.Div().Class("contents").Body(buttons...)
}

// View returns a card for each figure, grouped by structure.
func (g *Gallery) View() *dom.Node {
	guide := strings.Replace(guideURL, "LANG/", strings.TrimPrefix(g.Lang+"/", "en/"), 1)
	guideLink := dom.A().Href(guide).Target("_blank").Rel("noopener").Text(g.Say("figures.guide"))
	body := []*dom.Node{dom.P().Body(dom.Text(g.Say("figures.lead")+" "), guideLink)}
	for _, group := range catalog.Groups {
		var cards []*dom.Node
		for _, of := range group.Figures {
			cards = append(cards, g.card(g.figures[of.ID]))
		}
		body = append(body,
			dom.H2().ID(groupID(group)).TabIndex(-1).Text(g.Say(group.TitleKey())),
			dom.Div().Class("figures").Body(cards...))
	}
	return dom.Section().Body(body...)
}

// jump is a button that scrolls to a heading. A link cannot, because the fragment holds the app's state.
func (g *Gallery) jump(id, label string) *dom.Node {
	return dom.Button().Type("button").DataSet("act", "figure-jump").Text(label).OnClick(func(dom.Event) dom.Msg {
		g.JumpTo(id)
		return nil
	})
}

// copyCodeBlock shows a figure's code block, and copies it to the clipboard.
func (g *Gallery) copyCodeBlock(f *figure) {
	f.snippet = f.CodeBlock()
	f.about = "figures.block"
	f.status = ""
	g.Copy(f.snippetID(), func(copied bool) {
		status := g.Say("share.selected")
		if copied {
			status = g.Say("figures.copied")
		}
		g.Change(func() { f.status = status })
	})
}

func (g *Gallery) card(f *figure) *dom.Node {
	// The link takes its name from the image. With a label of its own, it would have to repeat all text in the picture.
	image := dom.Div().ID(f.stillID()).Role("img").Aria("label", g.Say("figures.play", "title", f.Title))
	picture := dom.A().Class("still").Body(image)
	edit := dom.A().DataSet("act", "figure-edit").Text(g.Say("figures.edit"))
	picture.Href(g.Link(route.Hash{Page: "lesson", Lesson: f.ID, Step: catalog.FirstStep}))
	if f.packed != "" {
		edit.Href(g.Link(route.Hash{Page: "edit", File: true, Packed: f.packed, Step: f.Cover}))
	}
	download := func(format, label string, save func(f *figure, file string)) *dom.Node {
		return dom.Button().Type("button").DataSet("act", "figure-"+format).Text(label).Aria("describedby", f.titleID()).
			OnClick(func(dom.Event) dom.Msg {
				save(f, f.ID+"."+format)
				return dom.Redraw{}
			})
	}
	copyBlock := dom.Button().Type("button").Class("go").DataSet("act", "figure-copy").Text(g.Say("figures.copy")).Aria("describedby", f.titleID()).
		OnClick(func(dom.Event) dom.Msg {
			g.copyCodeBlock(f)
			return dom.Redraw{}
		})
	progress := dom.Elem("progress").Attr("max", f.Steps()).Attr("value", f.done).Aria("label", f.Title).Hidden(g.encoding != f)
	lesson := scenarios.Find(f.Lesson)
	return dom.Elem("article").DataSet("figure", f.ID).Body(
		dom.H3().ID(f.titleID()).TabIndex(-1).Text(f.Title),
		picture,
		dom.P().Body(dom.Markup(f.Caption)...),
		dom.Div().Class("actions").Body(copyBlock, dom.Span().Hidden(!g.CanSave).Body(
			dom.Text(g.Say("figures.download")),
			download("html", "HTML", g.saveHTML),
			download("gif", "GIF", g.saveGIF),
			download("png", "PNG", g.savePNG),
			download("iq", g.Say("figures.scenario"), g.saveScenario))),
		dom.P().Role("status").Body(progress, dom.Text(f.status)),
		dom.Textarea().ID(f.snippetID()).ReadOnly(true).Rows(3).Hidden(f.snippet == "").Aria("label", g.Say(f.about)).Text(f.snippet),
		dom.P().Class("quiet").Body(edit, dom.Text(" · "+g.Say("figures.lesson")+" "),
			dom.A().Href(g.Link(route.Hash{Page: "lesson", Lesson: lesson.ID})).Text(g.LessonTitle(lesson))))
}
