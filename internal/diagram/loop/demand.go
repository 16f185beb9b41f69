package loop

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// demand is what the fullest of some frames need. The frames have the same parts.
type demand struct {
	kinds      [MaxInformers]kindDemand // by row
	queues     int
	workqueues [MaxControllers]queueDemand
	skipsQueue bool // it is not introduced yet, so the track runs straight
	channel    bool
	footer     bool    // some components are only counted
	lags       bool    // a watch has a status or pending events
	handlerEm  float64 // the width of the widest label of a handler
	keyW       float64 // of the widest token of a key, px
}

// queueDemand describes the workqueue of one controller.
type queueDemand struct {
	keys, delayed int  // in the lane, and in the heap
	isCrowded     bool // the lane has too many keys to name
	holdsDirty    bool // a key is added while a worker holds it
}

type kindDemand struct {
	shown, watched, external bool
	server, cache            listDemand
	handlers                 int
}

// listDemand describes the cards of one place.
type listDemand struct {
	cards, lines int
	em, kindEm   float64 // the widths of the widest line and of the kind
	tokenW       float64 // of the widest token, px
}

// Limits on what a card asks for.
const (
	maxCardLines = 4
	maxLineEm    = 15
	maxLabelled  = 8 // cards in one place
	laneKeys     = 4
)

func em(runs ...draw.Run) float64 { return min(draw.Width(runs, 1), maxLineEm) }

func (d *demand) include(f *frame) {
	if f.isIntro() {
		*d = f.introDemand()
		return
	}
	d.queues = len(f.controllers)
	d.channel = f.hasChannel()
	d.footer = d.footer || f.omitted() != ""
	for i, r := range f.rows {
		k := &d.kinds[i]
		k.shown = k.shown || f.drawsKind(r)
		k.watched = f.drawsInformer(r)
		k.external = r.external
		k.handlers = max(k.handlers, len(r.handlers))
		k.server.include(f, f.serverTokens(r), r.kind)
		k.cache.include(f, f.cacheTokens(r), r.kind)
		d.lags = d.lags || f.watchStatus(r) != "" || len(f.components[r.informer].pending) > 1
		for j := range r.handlers {
			if h := &r.handlers[j]; f.describesHandlers(r) {
				d.handlerEm = max(d.handlerEm, em(draw.Bold(h.title(r.kind))), em(draw.Regular(f.predicates(h))))
			}
		}
	}
	for i := range f.controllers {
		c := &f.controllers[i]
		d.workqueues[i].include(c)
		for _, k := range c.Keys[:min(len(c.Keys), maxLabelled)] {
			d.keyW = max(d.keyW, min(f.nameW(c.id, k.ID), longNameW))
		}
	}
}

func (d *queueDemand) include(c *controller) {
	d.keys = max(d.keys, min(len(c.Queue), laneKeys))
	d.isCrowded = d.isCrowded || len(c.Queue) > maxLabelled
	d.delayed = max(d.delayed, min(len(c.Heap), heapKeys))
	if c.usedHeap {
		d.delayed = max(d.delayed, 1)
	}
	d.holdsDirty = d.holdsDirty || c.heldDirty || c.heldKeys() != nil
}

// hasPartsOf reports whether the demand's layout has a place for every part of a frame with the same rows.
func (d *demand) hasPartsOf(f *frame) bool {
	for i, r := range f.rows {
		if f.drawsInformer(r) && !d.kinds[i].watched {
			return false
		}
	}
	return len(f.controllers) <= d.queues && (d.channel || !f.hasChannel())
}

func (d *listDemand) include(f *frame, s tokenList, kind string) {
	const sampled = 4
	d.cards = max(d.cards, min(s.total, maxLabelled+1))
	d.kindEm = em(draw.Regular(kind))
	d.em = max(d.em, d.kindEm)
	for i := range min(s.total, maxLabelled) {
		if w := f.nameW(s.component, s.key(i)); w <= longNameW {
			d.tokenW = max(d.tokenW, w)
		}
	}
	for i := range min(s.total, sampled) {
		c := s.card(i)
		d.lines = max(d.lines, min(1+len(c.notes), maxCardLines))
		if f.nameW(c.component, c.key) <= longNameW {
			c.Name = ""
		}
		d.em = max(d.em, em(c.title()...))
		for _, note := range c.notes[:min(len(c.notes), maxCardLines-1)] {
			d.em = max(d.em, em(draw.Regular(fitField(note, maxLineEm*minText))))
		}
	}
}

// need is the size of a part for package layout. Each level of detail adds a step to its height.
type need struct {
	widths            layout.Widths
	least, step, full float64
}

func (n need) Widths() layout.Widths { return n.widths }

func (n need) Height(_ float64, level layout.Level) float64 {
	if level == layout.Cards {
		return max(n.least, n.full)
	}
	return max(n.least, min(n.least+n.step*float64(level), n.full))
}

// sizedPart returns a part that is readable at the width floor, whole at the width whole, and has those heights.
func (m *metrics) sizedPart(floor, whole, least, full float64) *layout.Node {
	whole = max(floor, whole)
	step := max(m.lineH, (full-least)/float64(layout.Cards))
	return &layout.Node{Content: need{layout.Widths{Floor: floor, Whole: whole, Want: whole}, least, step, full}}
}
