package home

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	viewerlink "github.com/informerscope/informerscope/internal/ui/link"
)

// Page is the screen of the home page.
type Page struct {
	*screen.Context
	Files  *files.Loader
	Course *course.Course
	Search *search.Dialog
	Model  *Model // nil on other pages
	// Figure returns the running graph, which the shell paints.
	Figure func(*Model, Env) *dom.Node

	kept *Model // kept on other pages
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	if p.Model == nil {
		return false
	}
	switch msg.(type) {
	case stage.Next:
		p.Model.Update(Step{})
	case stage.Toggle:
		p.Model.Update(Play{On: !p.Model.Playing()})
	default:
		return false
	}
	return true
}

// View implements [screen.Screen].
func (p *Page) View() screen.View { return screen.View{BodyClass: "front", Body: p.body()} }

// Link implements [screen.Screen]. Only a shared link has the sliders' values.
func (*Page) Link(*route.Hash) {}

// Sync sets p.Model for as long as the link names the home page. A user who comes back finds the same run.
func (p *Page) Sync() {
	if !p.IsOpen || !p.Shows(p) {
		p.Model = nil
		return
	}
	if p.kept == nil {
		p.kept = New(p.Hash.Home)
	}
	if p.Model == nil {
		p.Model = p.kept
		p.Model.Enter()
	}
	p.Model.Open(p.Hash.Home)
}

// Key returns the message of a key, or nil. Outside an embed, the space bar scrolls the page.
func (p *Page) Key(name string) screen.Msg {
	switch {
	case name == "k", name == " " && p.Hash.Embed:
		return stage.Toggle{}
	case name == "ArrowRight":
		return stage.Next{}
	}
	return nil
}

// body shows the running graph and, outside an embed, the links below it.
func (p *Page) body() []*dom.Node {
	if p.Model == nil {
		return nil
	}
	env := p.ViewEnv()
	graph := Screen(env, p.Figure(p.Model, env))
	if env.Embed {
		return []*dom.Node{graph}
	}
	row := func(link *dom.Node, s corepath.Stop) *dom.Node {
		return StopRow(env, link, s, p.Course.Ticked(p.Course.Completed(s)))
	}
	directory := Directory{
		CoreAbout:       p.Course.CoreAbout(),
		CorePath:        p.Course.CoreRows(row),
		Symptoms:        p.Search.Symptoms(),
		FileChooser:     p.Files.Chooser(),
		SampleRecording: p.ViewerLink(viewerlink.Link{Source: viewerlink.Sample}),
		SampleWatch:     p.ChangesLink(viewerlink.Sample),
	}
	return []*dom.Node{graph, directory.View(env)}
}

// ViewEnv returns the app's state for the views.
func (p *Page) ViewEnv() Env {
	env := Env{
		Lang:       p.Lang(),
		Text:       p.T,
		Palette:    p.Palette(),
		Size:       p.ownGraphSize(),
		Embed:      p.Hash.Embed,
		Still:      p.Window.Reduced || p.Hash.Frame.Motion == "none",
		NoSentence: p.Hash.Frame.Narrate == "off",
		NoButtons:  p.Hash.Frame.Controls == "none",
		Share:      screen.OpenShare{},
	}
	env.Href = func(page, lesson string) string {
		switch {
		case p.Hash.Embed: // the link opens the whole app in a new tab
			return route.Hash{Page: page, Lesson: lesson, Lang: p.Hash.Lang}.String()
		case lesson != "":
			return p.Href(route.Hash{Page: page, Lesson: lesson})
		}
		return p.PageLink(page)
	}
	if p.Course.CoreScore() > 0 {
		env.Onward, env.OnwardLabel = p.Course.NextStop()
	}
	return env
}
