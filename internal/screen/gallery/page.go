package gallery

import (
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// maxPhoneWidth is the widest window, in CSS pixels, in which the figures have the phone layout.
const maxPhoneWidth = 480

// Page is the screen of the gallery. The shell adds it to the router, because its downloads need the browser.
type Page struct {
	*course.Course
	Host    func() Host
	figures *Gallery // nil until the gallery is shown
}

func (*Page) Update(screen.Msg) bool { return false }
func (*Page) Link(*route.Hash)       {}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	return screen.View{Title: p.T("gallery.title"), BodyClass: "gallery", Body: p.gallery()}
}

// gallery shows the figures for posts, and one moment of every lesson. The pictures are drawn here, in the reader's
// language and theme, a few at a time so that the page stays responsive.
func (p *Page) gallery() []*dom.Node {
	if p.figures == nil || p.figures.Lang != p.Lang() {
		p.figures = New(p.Host(), p.Lang())
	}
	p.Shell.Later(func() { p.drawGallery(0) })
	var cards []*dom.Node
	for _, l := range scenarios.InOrder() {
		cards = append(cards, dom.A().Href(p.Href(route.Hash{Page: "lesson", Lesson: l.ID, Step: course.Cover(l)})).DataSet("lesson", l.ID).Body(
			dom.Div().Class("still").ID("still-"+l.ID).Aria("hidden", true),
			dom.Span().Body(dom.Text(p.LessonTitle(l)), p.Tick(l))))
	}
	return []*dom.Node{
		dom.Div().Class("heading").Body(dom.H1().Text(p.T("gallery.title")), p.figures.Contents()),
		p.figures.View(),
		dom.H2().ID(LessonsID).TabIndex(-1).Text(p.T("home.gallery")),
		dom.P().Text(p.T("gallery.lead")),
		dom.Div().Class("cards").Body(cards...),
	}
}

// drawGallery draws the next pictures that are missing or in another language, theme or layout.
func (p *Page) drawGallery(from int) {
	if !p.Shows(p) {
		return
	}
	look := p.Lang() + svgwriter.Vars(p.Palette())
	figureLook, picture := look, (*export.Figure).Still
	if p.Window.W <= maxPhoneWidth {
		figureLook, picture = look+"phone", (*export.Figure).PhoneStill
	}
	for _, of := range catalog.All {
		f := p.figures.figures[of.ID]
		if el := browser.Element(f.stillID()); el.Truthy() && el.Get("dataset").Get("look").String() != figureLook {
			el.Get("dataset").Set("look", figureLook)
			pic := picture(f.Figure)
			el.Call("replaceChildren", browser.SVG(pic.Shapes, pic.W, pic.H, p.Palette(), f.stillID()))
			browser.Soon(func() { p.drawGallery(from) }, 0)
			return
		}
	}
	all := scenarios.InOrder()
	for n := from; n < len(all); n++ {
		el := browser.Element("still-" + all[n].ID)
		if !el.Truthy() || el.Get("dataset").Get("look").String() == all[n].ID+look {
			continue
		}
		el.Get("dataset").Set("look", all[n].ID+look)
		p.Canvas.DrawStill("still-"+all[n].ID, all[n], course.Cover(all[n]), p.Palette())
		browser.Soon(func() { p.drawGallery(n + 1) }, 0)
		return
	}
}
