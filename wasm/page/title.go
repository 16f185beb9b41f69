package page

import (
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// lessonTitle returns a lesson's title.
func (p *Page) lessonTitle(l *scenarios.Lesson) string { return p.StopTitle(scenarios.Stop{Lesson: l}) }

// tabTitle names the current page in the browser's tab, history and bookmarks.
func (p *Page) tabTitle() string {
	var name string
	switch page, h := p.Hash.Page, p.Head; {
	case page == "lesson" && h != nil && h.Lesson != nil:
		name = p.lessonTitle(h.Lesson)
	case page == "play" && h != nil && h.Exercise != nil:
		name = p.StopTitle(scenarios.Stop{Exercise: h.Exercise})
	case page == "play":
		name = p.T("page.playground")
	case page == "trace" && p.File != nil:
		name = p.File.Name
	case page == "edit", page == "live":
		name = p.T("page." + page)
	case page == "controller":
		name = p.T("viewer.title")
	case page == "changes":
		name = p.T("changes.view.title")
	case page == "quiz":
		name = quiz.Title(p.T, p.Hash.Of)
	case page == "language":
		name = p.T("lang.title")
	case page == "course", page == "gallery", page == "teach", page == "result", corepath.Stop{Page: page}.Position() > 0:
		name = p.T(page + ".title")
	}
	if name == "" {
		name = p.T("front.title")
	}
	return visible(text.Plain(name)) + " – Informerscope"
}

// updateTitle sets the document's title if it has changed.
func (p *Page) updateTitle() {
	if title := p.tabTitle(); title != p.lastTitle {
		p.lastTitle = title
		window().Get("document").Set("title", title)
	}
}
