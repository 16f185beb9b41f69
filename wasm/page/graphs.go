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
		Palette: p.router.Palette(),
		Painter: painter,
		Unseen:  p.unseen() || p.Share.Open || p.Lookup.Panel != "",
		Borrow:  moveCanvas,
		Return: func() {
			moveCanvas(stage.ID)
			p.stage.repaint()
		},
	}
	p.homeHost.Offer(p.router.Home, cmp.Or(p.router.Home.Model, p.router.Tour.Whole()), &page)
	p.router.Tour.Offer(&page, p.dispatch)
	p.router.Load.Offer(&page, p.dispatch)
	p.router.Trace.Offer(&page, p.dispatch)
	p.live.graph.offer(&page)
	p.graphs.Sync(page)
}

// tellClass shares a change that a graph has handled by itself.
func (p *Page) tellClass() {
	if p.router.Class.IsPresenter() {
		p.say(class.StateChanged{})
	}
}

// dispatch runs a function on the page's loop.
func (p *Page) dispatch(f func() (render bool)) { p.loop.Dispatch(f) }
