package home

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

// GraphSize returns the size at which the page draws the graph.
func (p *Page) GraphSize() demo.Size {
	if p.IsSlide() {
		return demo.Medium
	}
	return SizeFor(p.Window.W, p.Window.H)
}

// ownGraphSize is GraphSize for the page's own graph, which can have a link's names.
func (p *Page) ownGraphSize() demo.Size {
	if p.Hash.Embed && !p.IsSlide() {
		return embedSize(p.Window.W, p.Window.H, p.Hash.Home)
	}
	return p.GraphSize()
}

// SlideKey implements [screen.Slide]. The graph cannot go back, so a remote's other button plays and pauses.
func (*Page) SlideKey(name string) screen.Msg {
	switch name {
	case "PageDown":
		return stage.Next{}
	case "PageUp", " ":
		return stage.Toggle{}
	}
	return nil
}

// Wake restarts the minute without input, even if it is over.
func (m *Model) Wake() { m.idle = 0 }
