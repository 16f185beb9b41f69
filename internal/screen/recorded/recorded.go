// Package recorded is the screen that plays a trace file.
package recorded

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/text"
)

// Page is the screen of a trace.
type Page struct {
	stage.Story
	Files *files.Loader
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Stay:
		return p.Stay(m.Was)
	case screen.Open:
		p.open()
		return true
	}
	return false
}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	f := p.Files.File()
	if f == nil || p.Head() == nil {
		return screen.View{} // the notice says why
	}
	row := dom.Div().Class("kick").Body(p.Titled())
	if f.IsWatch() {
		row.Append(p.ChangesTab(route.Hash{Viewer: link.Link{Source: link.File}}, f.Warnings()))
	}
	return screen.View{Title: f.Name, Where: text.Visible(f.Name), Head: p.Heading(row), Side: p.side()}
}

func (p *Page) side() []*dom.Node {
	rest := dom.Div().Class("rest")
	if p.HasLoop() {
		return []*dom.Node{rest.Body(p.Loop.Sections(p.Loop.SidePanels())...)}
	}
	return []*dom.Node{p.Source.SourceSection(), rest.Body(p.Panels.Details(p.Panels.Inspected())...)}
}

func (p *Page) Title() string { return p.T("page.trace") }

// open shows the trace of the current file.
func (p *Page) open() {
	p.SetHead(nil)
	if p.Files.Missing() {
		p.Files.Bring()
		return
	}
	f := p.Files.KeptFile()
	if f == nil && p.Files.Restoring() {
		return
	}
	rec, _ := files.TraceOf(f)
	if rec == nil {
		p.Files.NoFile()
		return
	}
	p.SetHead(stage.NewTrace(rec))
	p.Head().Seek(p.Hash.Step)
}

func (p *Page) Next() {
	p.Say(nil, false)
	p.Story.Next()
}

func (p *Page) DefaultPlan() string {
	if p.Layout() != "wide" || p.Head().Line.Head().FIFO.Kind == "" {
		return scene.Workqueue
	}
	return scene.All
}

func (p *Page) Headline() (kick, rest, line string) {
	return p.T("page.trace"), "", p.StepCaption(p.Head().Step)
}

func (p *Page) About() string { return text.Plain(p.Caption(p.Head().Step)) }

// StepCaption returns the caption of step n.
func (p *Page) StepCaption(n int) string {
	if n == p.Head().Line.First() {
		return p.T("file.start")
	}
	return p.Caption(n)
}
