package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// thinTrack is the height of the tokens on the tracks of a chain that is not wide, px. The caches need the room.
const thinTrack = 16

// placeChain gives each kind a row. The caches are larger than a recording's, because they are what a rollout changes.
func (p *places) placeChain(v View) {
	p.desk = p.source
	switch p.arrangement {
	case wide:
		p.placeRow(v, p.server.Right(), 30, 0.57, p.informer.Bottom())
		p.workqueue = between(p.informer.Right()+40, 1, v.W-1, p.informer.Bottom())
		p.reconcile = between(p.informer.X, p.reconcile.Y, v.W-1, v.H-1)
	case compact:
		p.placeRow(v, 78, 12, 0.5, p.workqueue.Bottom())
		p.informer.H = p.server.H
		p.reconcile = between(p.workqueue.X, p.reconcile.Y, v.W-1, v.H-1)
	case tall:
		const gap, queueH = 12, 188
		p.workqueue = between(1, p.workqueue.Bottom()-queueH-max(0, v.H-600)*0.3, v.W-1, p.workqueue.Bottom())
		p.informer = between(gutter, p.informer.Y, v.W-gutter, p.workqueue.Y-gap)
	}
	p.watchX, p.handlersX = p.server.Right(), math.Round((p.informer.Right()+p.workqueue.X)/2)
	if p.arrangement == wide && !p.hasSlots { // no list covers the API server's box
		p.watchX = p.source.X
	}
	if p.arrangement == tall {
		p.watchX, p.handlersX = gutter/2, v.W-gutter/2
		p.desk = pt(p.watchX, p.server.Bottom())
	}

	area := p.informer.Inset(layout.Insets{Left: p.pad, Right: p.pad, Top: p.title + p.pad, Bottom: p.pad - 1})
	trackH := float64(thinTrack)
	if p.arrangement == wide {
		trackH = diagram.SmallToken + 4
	}
	if p.arrangement == tall { // the rows name the informers, and the API server's box has the legend
		area = area.Inset(layout.Insets{Top: 2 - p.title - p.pad})
	}
	rowH := math.Floor(area.H / float64(p.informers))
	for i := range p.informers {
		top := area.Y + float64(i)*rowH
		y := math.Round(top + p.label - 1 + trackH/2)
		handlerH := min(trackH+2, 26)
		handler := between(area.Right()-100, y-handlerH/2, area.Right(), y+handlerH/2)
		p.rows = append(p.rows, rowPlaces{
			name: pt(area.X+2, top+p.label-2), y: y, branchX: handler.X - 3*p.rail, handler: handler,
			cache: between(area.X, y+trackH/2+2, area.Right(), top+rowH-1),
		})
	}
}
