// Package recorded is the screen that plays a trace file.
package recorded

import (
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Page is the screen of a trace.
type Page struct {
	stage.Story
	Files *files.Loader
	// PrefersGraph makes the graph the default. It is false in an iframe, whose API counts steps.
	PrefersGraph bool

	graph      *graph // nil in the step view
	handedOver uint64 // the event at which the other view opens, or 0
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Stay:
		return p.Hash.Stage() && p.Stay(m.Was)
	case screen.Open:
		p.open()
	case screen.Leave:
		p.closeGraph()
	case switchView:
		p.switchView()
	case selectRow:
		if p.graph != nil {
			p.graph.Player.Select(m.key)
		}
	case mark:
		if p.graph != nil {
			p.graph.marked = m.key
		}
	default:
		return p.graph != nil && p.graph.Update(msg)
	}
	return true
}

func (p *Page) closeGraph() {
	if p.graph != nil {
		p.graph.Close()
		p.graph = nil
	}
}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	f := p.Files.File()
	if f == nil || p.Head() == nil && p.graph == nil {
		return screen.View{} // the notice says why
	}
	var changes *dom.Node
	if f.IsWatch() {
		changes = p.ChangesTab(route.Hash{Viewer: link.Link{Source: link.File}}, f.Warnings())
	}
	if p.graph != nil {
		steps := screen.Press("trace-steps", p.T("replayer.steps"), switchView{})
		return screen.View{Title: f.Name, Where: text.Visible(f.Name), Body: p.graph.body(changes, steps), BodyClass: "trace"}
	}
	row := dom.Div().Class("kick").Body(p.Titled(), changes, p.Sequence.Choice())
	if p.canPlay() && p.Layout() != "embed" {
		row.Append(screen.Press("trace-graph", p.T("replayer.graph"), switchView{}))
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
	p.closeGraph()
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
	p.chooseView()
	if p.Hash.Stage() {
		p.openSteps(rec)
	} else {
		p.openGraph()
	}
	p.handedOver = 0
}

func (p *Page) Next() {
	p.Say(nil, false)
	p.Story.Next()
}

func (p *Page) DefaultPlan() string {
	if p.Layout() != "wide" || p.Head().Line.Head().FIFO.Kind == "" {
		return pipeline.Workqueue
	}
	return pipeline.All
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
