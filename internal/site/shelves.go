package site

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// card is a lesson among others: a picture that leads to it.
type card struct {
	Place, Title, Question, Href string
	Pic                          panel
}

// shelf is a page that lists lessons.
type shelf struct {
	page
	Cards  []card
	Groups []figureGroup
	Parts  []part
	Start  string // link to the first lesson
	Hero   string
	Ways   []way
	Doors  []door
}

type part struct {
	Title, About string
	Lessons      []card
}

// way is a thing that one can do here.
type way struct{ Title, Text, Href, Code string }

// onFront is how many lessons have their picture on the front page.
const onFront = 6

// shelves writes the home, gallery and course pages in each language, and the 404 page.
func (s *site) shelves() error {
	for _, lang := range scenarios.Languages {
		for _, kind := range []struct {
			name, template string
			fill           func(*shelf)
		}{
			{"index.html", "home.html", s.fillHome},
			{"gallery/index.html", "gallery.html", s.fillGallery},
			{"course/index.html", "course.html", s.fillCourse},
		} {
			p := shelf{page: s.page(lang, langFolder(lang)+kind.name)}
			kind.fill(&p)
			if p.Nav == "gallery" {
				if err := s.figures(&p); err != nil {
					return err
				}
			}
			if err := s.render(p.Name, kind.template, p); err != nil {
				return err
			}
		}
	}
	p := shelf{page: s.page(scenarios.Languages[0], lost)}
	p.Title, p.Description, p.Robots = p.T("lost.title"), p.T("lost.text"), "noindex"
	if s.Base != "" { // a server shows this page at any URL, which breaks relative links
		p.Root, p.Home, p.Program = s.Base, s.Base, s.Base+v1
	}
	return s.render(lost, lost, p)
}

// featured returns up to onFront lessons, spread evenly over the selected ones.
func (s *site) featured() (some []*scenarios.Lesson) {
	if len(s.lessons) <= onFront {
		return s.lessons
	}
	for i := range onFront {
		some = append(some, s.lessons[1+i*(len(s.lessons)-1)/onFront])
	}
	return some
}

func (s *site) fillHome(p *shelf) {
	p.Title, p.Description = p.T("front.title"), p.T("site.about")
	for _, l := range s.featured() {
		p.Cards = append(p.Cards, s.card(l, p.page))
	}
	p.Start = p.App("p=start")
	p.Hero = p.Root + s.app + heroImage(p.Lang)
	p.Doors = p.doors()
	p.Ways = []way{
		{p.T("site.teach"), p.T("site.teach.text"), p.App("p=teach"), ""},
		{p.T("site.embed"), p.T("site.embed.text"), p.Doc("posts"), ""},
		{p.T("site.write"), p.T("site.write.text"), p.App("p=edit"), ""},
		{p.T("site.watch"), p.T("site.watch.text"), p.Doc("operators"), "informerscope serve"},
	}
}

// heroImage returns the file of the web app that the home page shows until the graph runs.
func heroImage(lang string) string {
	if lang == scenarios.Languages[0] {
		return "dist/stills/home.svg"
	}
	return "dist/stills/home." + lang + ".svg"
}

func (s *site) fillGallery(p *shelf) {
	p.Nav, p.Title, p.Description = "gallery", p.T("gallery.title"), p.T("gallery.lead")
	for _, l := range s.lessons {
		p.Cards = append(p.Cards, s.card(l, p.page))
	}
}

func (s *site) fillCourse(p *shelf) {
	p.Nav, p.Title = "course", p.T("course.title")
	p.Description = p.T("course.lead", "version", upstream.ClientGoVersion, "runtime", upstream.ControllerRuntimeVersion)
	core := part{Title: p.T("front.core"), About: p.T("front.core.about")}
	for _, stop := range corepath.Stops() {
		var row card
		if stop.Lesson != nil {
			row = s.card(stop.Lesson, p.page)
		} else {
			row = card{Title: p.T(stop.Page + ".title"), Question: p.T(stop.Page + ".about"), Href: p.stopLink(stop).Href}
		}
		row.Place = strconv.Itoa(stop.Position())
		core.Lessons = append(core.Lessons, row)
	}
	p.Parts = append(p.Parts, core)
	for _, of := range scenarios.Course() {
		next := part{Title: p.T("course." + of.ID), About: p.T("course." + of.ID + ".about")}
		for _, l := range of.Lessons {
			if corepath.Position(l) == 0 {
				next.Lessons = append(next.Lessons, s.card(l, p.page))
			}
		}
		p.Parts = append(p.Parts, next)
	}
	custom := part{Title: p.T("own.title"), About: p.T("own.lead")}
	for _, l := range s.lessons {
		if !l.Ours() {
			custom.Lessons = append(custom.Lessons, s.card(l, p.page))
		}
	}
	if len(custom.Lessons) > 0 {
		p.Parts = append(p.Parts, custom)
	}
}

// lost is the page that a server shows in the place of one that is not there.
const lost = "404.html"

// card is the lesson with the picture that stands for it. Only steps that matter have one.
func (s *site) card(l *scenarios.Lesson, p page) card {
	folder, pic := s.cover(l, p.Lang)
	pic.SVG, pic.Dark, pic.Alt = p.Root+folder+pic.SVG, p.Root+folder+pic.Dark, ""
	return card{Place: corepath.OwnNumber(l), Title: lessonTitle(l, p.Lang), Question: text.Plain(l.Text(p.Lang, "question")), Href: p.lessonLink(l).Href, Pic: pic}
}

// cover returns a lesson's folder and cover image. The image is zero if the lesson was not selected.
func (s *site) cover(l *scenarios.Lesson, lang string) (folder string, pic panel) {
	lang = s.lessonLang(lang)
	if stored, ok := s.covers.Load(lang + l.ID); ok {
		pic = stored.(panel)
	}
	return lessonFolder(lang, l.ID), pic
}

// Doc links to a page of the docs, in English if it is not translated.
func (p page) Doc(name string) string {
	file := "docs/" + name + ".html"
	if p.site.hasDoc(langFolder(p.Lang) + file) {
		return p.Home + file
	}
	return p.Root + file
}

// Repository returns the URL of the source code.
func (page) Repository() string { return "https://github.com/informerscope/informerscope" }

// App is a link into the program, in the page's language.
func (p page) App(hash string) string { return p.Program + "#" + hash + "&lang=" + p.Lang }

// ClientGo is the version that everything is held to.
func (page) ClientGo() string { return upstream.ClientGoVersion }

// Favicon is the page's sign.
func (p page) Favicon() string { return p.Root + p.site.app + "favicon.svg" }

// entry is one of the menu.
type entry struct{ Name, Text, Href string }

// Menu is what stands at the top of each page.
func (p page) Menu() []entry {
	return []entry{
		{"course", p.T("nav.course"), p.Home + "course/"},
		{"gallery", p.T("nav.gallery"), p.Home + "gallery/"},
		{"play", p.T("nav.play"), p.App(strings.TrimPrefix(route.PlaygroundHash().String(), "#"))},
		{"edit", p.T("nav.edit"), p.App("p=edit")},
		{"glossary", p.T("lookup.glossary"), p.Doc("glossary")},
		{"docs", p.T("nav.docs"), p.Home + "docs/"},
		{"source", "GitHub", p.Repository()},
	}
}

// arg gives a template two things.
func arg(p any, a any) struct{ P, A any } { return struct{ P, A any }{p, a} }
