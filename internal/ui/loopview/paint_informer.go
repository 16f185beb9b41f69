package loopview

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Heights from which a panel has a title line, and labels above its boxes.
const (
	titled   = 46
	labelled = 84
)

// body returns the part of a panel that is below its title and labels.
func (p *painter) body(panel rect) rect {
	pad := p.size(10, 4)
	switch {
	case panel.h >= labelled && !p.vertical:
		return panel.inset(pad, p.size(48, 34), pad, pad)
	case panel.h >= titled:
		return panel.inset(pad, p.size(25, 19), pad, p.size(6, 4))
	}
	return panel.inset(4, 3, 4, 3)
}

// heading returns the baseline and size of a panel's title.
func (p *painter) heading(panel rect) (y, size float64) {
	if panel.h >= labelled && !p.small {
		return panel.y + 23, 16
	}
	return panel.y + p.size(18, 14), p.size(14, minText)
}

// boxLabel names a box if its panel has room for labels.
func (p *painter) boxLabel(panel, box rect, name string) {
	if panel.h >= labelled && !p.vertical {
		p.text(box.x, box.y-5, minText, box.w, draw.Text2, draw.Regular(name))
	}
}

// paintInformer draws an informer and its watch, and returns the centre of its cache.
func (p *painter) paintInformer(r *row, panel rect) (cache point) {
	var fifo point
	subject, it := p.about(cachePart, r.kind), part{cachePart, r.kind, ""}
	if r.informer == 0 {
		if p.about(watchPart, r.kind) {
			subject, it.what = true, watchPart
		}
		p.emphasise(subject, it, func() {
			p.subjectPanel(panel, false, subject)
			p.centred(panel.inset(4, 0, 4, 0), p.size(14, minText), draw.Text3, draw.Regular(p.say("noInformer", "kind", r.kind)))
		})
		return p.body(panel).centre()
	}
	p.emphasise(subject, it, func() { fifo, cache = p.paintInformerPanel(r, panel, subject) })
	p.emphasise(p.about(watchPart, r.kind), part{watchPart, r.kind, ""}, func() { p.paintWatch(r, panel, fifo) })
	return cache
}

// paintInformerPanel draws an informer, and returns the centres of its FIFO and its cache.
func (p *painter) paintInformerPanel(r *row, panel rect, subject bool) (point, point) {
	p.subjectPanel(panel, !p.stopped, subject)
	items := slices.Concat(r.cache.Store.Items, p.missing(r))
	status, bad := p.informerStatus(r)
	if subject && status == "" && slices.ContainsFunc(items, func(it state.Item) bool { return it.Object == 0 || p.stale(r, it) }) {
		status, bad = p.say("cache.stale"), true
	}
	note := draw.Run{Text: status, Ink: draw.Text2, Size: minText}
	if bad {
		note.Ink, note.Bold = draw.Err, true
	}
	titleNote := note
	if len(items) == 0 { // the empty cache shows it
		titleNote.Text = ""
	}
	body := p.paintInformerTitle(r, panel, titleNote)
	fifo := rect{body.x, body.y, p.size(66, 44), min(body.h, 48)}
	if panel.h < titled {
		fifo.w = 32
	}
	cache := body.inset(fifo.w+p.size(22, 12), 0, 0, 0)
	pop := route{{fifo.right() + 1, fifo.centre().y}, {cache.x - 2, fifo.centre().y}}
	if p.vertical {
		fifo, cache = rect{body.x, body.y, body.w, 18}, body.inset(0, 28, 0, 0)
		pop = route{{fifo.centre().x, fifo.bottom()}, {fifo.centre().x, cache.y - 1}}
	}
	p.arrow(pop, p.inkOf(leg{op: trace.FIFOPush, component: r.informer}))
	p.paintFIFO(r, fifo, panel.h < labelled || p.vertical)
	p.boxLabel(panel, fifo, "FIFO")
	if n := len(r.cache.Store.Items); n > 4 {
		p.boxLabel(panel, cache, p.say("cache")+" × "+draw.Number(n))
	} else {
		p.boxLabel(panel, cache, p.say("cache"))
	}
	if len(items) > 0 {
		p.paintCards(r, r.informer, r.cache, items, cache)
	} else {
		cache.h = min(cache.h, 48)
		p.box(cache, 2, draw.None, draw.Soft, 1).Dash = dashed
		p.centred(cache, 13, note.Ink, draw.Run{Text: cmp.Or(status, p.say("cache.empty")), Bold: bad})
	}
	at := cache.centre()
	if !p.vertical {
		at.y = fifo.centre().y
	}
	p.legs = append(p.legs, leg{op: trace.StorePut, component: r.informer, route: route{fifo.centre(), at}, badge: point{cache.right() - 2, cache.bottom() - 2}})
	return fifo.centre(), at
}

// paintInformerTitle draws the link to the detailed view, and returns the rest of the panel.
func (p *painter) paintInformerTitle(r *row, panel rect, status draw.Run) rect {
	body := p.body(panel)
	p.As(Hit{Kind: "open", Component: r.informer}.ID(), func() {
		if panel.h < titled {
			p.text(body.x, body.centre().y+4, minText, 74, draw.Text, draw.Bold(r.kind))
			body = body.inset(74, 0, 0, 0)
			return
		}
		y, size := p.heading(panel)
		title, link := []draw.Run{draw.Bold(p.say("informer", "kind", r.kind))}, p.say("open")+" ›"
		if status.Text != "" {
			status.Text = "  " + status.Text
			title = append(title, status)
		}
		room := body.w - 42
		if draw.Width(title, size) > room {
			title[0].Text, link, room = r.kind, "›", body.w-6
		}
		p.text(body.x, y, size, room, p.inkIf(p.about(cachePart, r.kind), draw.Text), title...)
		p.Words(body.right(), y, p.size(13, minText), draw.End, draw.Text2, draw.Regular(link))
	})
	return body
}

// deltas returns the number of deltas in a FIFO and the oldest one.
func deltas(f *state.FIFO) (n int, first state.Delta) {
	if n = len(f.Tape); n > 0 {
		first = f.Tape[0]
	}
	for _, tray := range f.Trays {
		if n == 0 && len(tray.Deltas) > 0 {
			first = tray.Deltas[0]
		}
		n += len(tray.Deltas)
	}
	return n, first
}

func (p *painter) paintFIFO(r *row, box rect, unlabelled bool) {
	p.box(box, 4, draw.Plate, draw.Neutral, 1)
	n, first := deltas(&r.cache.FIFO)
	switch {
	case n > 0 && first.Type == trace.DeltaReplacedAll:
		p.paintPending("fifo", r.informer, box.inset(2, 2, 2, 2), "LIST", n)
	case n > 0:
		p.paintPending("fifo", r.informer, box.inset(2, 2, 2, 2), version(trace.Number(first.RV)), n)
	case unlabelled:
		p.centred(box, minText, draw.Text3, draw.Regular("FIFO"))
	default:
		p.centred(box, 13, draw.Text3, draw.Regular(p.say("empty")))
	}
}

// paintPending draws n waiting events as one card, which names the event if there is only one.
func (p *painter) paintPending(place string, informer trace.ComponentID, at rect, name string, n int) {
	if n > 1 {
		name = "×" + draw.Number(n)
	}
	p.track(item{id: place + ":" + strconv.Itoa(int(informer)), look: name, component: informer, at: at.centre()}, func() {
		p.box(at, 3, draw.Lit, draw.BodyEdge, 1)
		p.centred(at, 13, draw.Text, draw.Bold(name))
	})
}

// paintWatch draws the arrow from the API server with its undelivered events.
func (p *painter) paintWatch(r *row, panel rect, fifo point) {
	from, to := point{p.server.right(), fifo.y}, point{panel.x - 1, fifo.y}
	card := rect{from.x + 3, from.y - 8, to.x - from.x - 12, 16}
	name := rect{from.x, from.y + 8, to.x - from.x, 14}
	l := leg{op: trace.FIFOPush, component: r.informer, badge: point{name.centre().x - 3, from.y}}
	pending := p.components[r.informer].pending
	if p.vertical {
		from, to = point{panel.x + 18, p.server.bottom()}, point{panel.x + 18, panel.y - 1}
		card, name = rect{panel.x, from.y + 2, 36, 16}, rect{panel.x + 36, from.y + 4, min(panel.w-32, 60), 14}
		l.badge = point{from.x, from.y + 10}
		if len(pending) > 0 {
			l.badge.x = panel.x - 9
		}
	} else if len(pending) > 0 {
		l.badge.y = max(from.y-p.size(20, 16), 4)
	}
	l.route = route{from, to, fifo}
	p.legs = append(p.legs, l)
	p.arrow(route{from, to}, p.inkIf(p.about(watchPart, r.kind), p.inkOf(l)))
	if status := p.watchStatus(r); status != "" {
		p.centred(name, minText, draw.Err, draw.Bold(status))
	} else if panel.h >= titled {
		p.centred(name, minText, draw.Text2, draw.Regular("watch"))
	}
	if len(pending) > 0 {
		p.paintPending("watch", r.informer, card, version(pending[0].A), len(pending))
	}
}
