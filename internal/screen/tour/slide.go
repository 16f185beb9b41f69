package tour

import "github.com/informerscope/informerscope/internal/screen"

// SlideKey implements [screen.Slide].
func (p *Page) SlideKey(name string) screen.Msg {
	if name == " " {
		return Play{On: !p.isPlaying()}
	}
	return nil
}

// wakeIfPresented keeps the graph running while the presenter talks.
func (p *Page) wakeIfPresented() {
	if p.Hash.Present {
		p.model.idle = 0
	}
}
