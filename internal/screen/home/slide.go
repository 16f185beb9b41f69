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
