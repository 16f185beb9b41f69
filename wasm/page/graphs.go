package page

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// syncGraphs tells the host of the running graphs what the last render has changed.
func (p *Page) syncGraphs() {
	if !p.mounted {
		return
	}
	painter, _ := p.stage.painter.(graphhost.Painter)
	// StartPainter fails only after a lost context, which OnLost reports.
	moveCanvas := func(id string) { _, _ = p.host.StartPainter(id) }
	page := graphhost.Page{
		Palette: p.Palette(),
		Painter: painter,
		Unseen:  p.unseen() || p.Share.State.Open || p.Search.Lookup.Panel != "",
		Borrow:  moveCanvas,
		Return: func() {
			moveCanvas(stage.ID)
			p.stage.repaint()
		},
	}
	p.homeHost.Offer(p.Home, cmp.Or(p.Home.Model, p.Tour.Whole()), &page)
	p.Tour.Offer(&page, p.dispatch)
	p.Load.Offer(&page, p.dispatch)
	p.Trace.Offer(&page, p.dispatch)
	p.live.graph.offer(&page)
	p.graphs.Sync(page)
}

// tellClass shares a change that a graph has handled by itself.
func (p *Page) tellClass() {
	if p.Class.IsPresenter() {
		p.say(class.StateChanged{})
	}
}

// dispatch runs a function on the page's loop.
func (p *Page) dispatch(f func() (render bool)) { p.loop.Dispatch(f) }
