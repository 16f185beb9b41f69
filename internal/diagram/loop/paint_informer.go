package loop

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/wasm/draw"
)

// titled is the height from which an informer has its name above its objects, and not beside them.
const titled = 44

// paintInformer draws an informer with its cache, and its watch.
func (p *painter) paintInformer(r *row, box rect) {
	subject := p.about(cachePart, r.kind)
	p.emphasise(subject, part{cachePart, r.kind, ""}, func() {
		p.partBox(box, flow.InformerBox, subject)
		items := slices.Concat(r.cache.Store.Items, p.missing(r))
		status, bad := p.informerStatus(r)
		if subject && status == "" && slices.ContainsFunc(items, func(it state.Item) bool { return it.Object == 0 || p.stale(r, it) }) {
			status, bad = p.say("cache.stale"), true
		}
		if n := deltas(&r.cache.FIFO); n > 0 && status == "" {
			status = p.count("cache.incoming", n)
		}
		note := draw.Run{Text: status, Ink: draw.Text2, Bold: bad}
		if bad {
			note.Ink = draw.Err
		}
		if len(items) > 0 {
			p.paintCards(r, r.informer, r.cache, items, p.paintInformerTitle(r, box, note))
			return
		}
		note.Text = cmp.Or(status, p.say("cache.empty"))
		p.centred(p.paintInformerTitle(r, box, draw.Run{}), p.size(17, 14), note.Ink, note)
	})
	p.legs = append(p.legs, leg{op: trace.StorePut, component: r.informer, route: route{{box.x, box.centre().y}, box.centre()}, badge: point{box.right() - 4, box.bottom() - 4}})
	p.emphasise(p.about(watchPart, r.kind), part{watchPart, r.kind, ""}, func() { p.paintWatch(r, box) })
}

// paintInformerTitle draws the link to the detailed view and the status, and returns the room for the
// objects. A tall box labels its cache on a second line.
func (p *painter) paintInformerTitle(r *row, box rect, status draw.Run) (body rect) {
	size, subject := p.size(15, minText), p.about(cachePart, r.kind)
	kind, tall := r.kind, box.h >= p.size(150, 110)
	count := ""
	if n := len(r.cache.Store.Items); n > 4 {
		count = " × " + draw.Number(n)
	}
	name := []draw.Run{draw.Bold(p.say("part.informer")), {Text: "  " + kind + count, Ink: draw.Text2, Size: size}}
	tooWide := func() bool { return draw.Width(name, p.size(20, 15)) > box.w-p.size(32, 20) }
	switch {
	case tall:
		name = name[:1]
	case status.Text != "":
		name = []draw.Run{draw.Bold(kind), {Text: "  " + status.Text, Ink: status.Ink, Bold: status.Bold, Size: minText}}
		if tooWide() && status.Text == p.say("cache.stale") {
			name[1].Text = "  " + p.say("stale")
		}
	case tooWide():
		if name = []draw.Run{draw.Bold(kind), {Text: count, Ink: draw.Text2, Size: size}}; count == "" || tooWide() {
			name = name[:1]
		}
	}
	p.opens(r.informer, func(link string) {
		if box.h >= titled {
			body = p.title(box, subject, link, name...)
			return
		}
		body = box.inset(box.w*.46, 3, 4, 3)
		p.text(box.x+6, box.centre().y+4.4, minText, box.w*.46-8, draw.Text, draw.Bold(r.kind))
	})
	if !tall {
		return body
	}
	label := p.say("cache.of", "kind", kind) + count
	for _, line := range []draw.Run{draw.Inked(label, draw.Text2), status} {
		if line.Text != "" {
			p.text(body.x, body.y+size*.8, size, body.w, draw.Text2, line)
			body = body.inset(0, size*1.35, 0, 0)
		}
	}
	return body
}

// deltas returns the number of deltas in a FIFO.
func deltas(f *state.FIFO) int {
	n := len(f.Tape)
	for _, tray := range f.Trays {
		n += len(tray.Deltas)
	}
	return n
}

// paintPending draws a number of waiting events, centred on a point.
func (p *painter) paintPending(place string, informer trace.ComponentID, at point, name string) {
	size := p.size(14, minText)
	w := draw.TextWidth(name, size, true, false) + 8
	p.track(item{id: place + ":" + strconv.Itoa(int(informer)), look: name, component: informer, at: at}, func() {
		p.Box(at.x-w/2, at.y-size*.7, w, size*1.4, size*.7, draw.Lit, draw.Text, thin)
		p.Words(at.x, at.y+size*.34, size, draw.Middle, draw.Text, draw.Bold(name))
	})
}

// paintWatch draws the arrow from the API server with its undelivered events.
func (p *painter) paintWatch(r *row, box rect) {
	home, y, size := p.home(r), box.centre().y, p.size(15, minText)
	x := (home.right() + box.x) / 2
	way := route{{home.right(), y}, {box.x - 2, y}}
	name, card, badge := rect{home.right(), y + 5, box.x - home.right(), size + 4}, point{x - 2, y - size}, point{x - 4, y}
	if box.h < titled+16 { // the label would be nearer to the next watch
		card.y = max(y, 21)
		name.y = card.y - 14.5 - name.h/2
	}
	if p.vertical {
		x, y = box.x+16, box.y-9
		way = route{{x, home.bottom()}, {x, box.y - 2}}
		if box.y > p.informers.y {
			way = route{{3, home.bottom()}, {3, box.y + 12}, {box.x - 1, box.y + 12}}
		} else {
			y = p.manager.y - 9 // above a channel
		}
		name, card, badge = rect{x + 4, y - 8, 58, 16}, point{x + 100, y - 1}, point{way[0].x + 3, y - 4}
	}
	l := leg{op: trace.FIFOPush, component: r.informer, route: way, badge: badge}
	p.legs = append(p.legs, l)
	p.arrow(way, p.inkIf(p.about(watchPart, r.kind), p.inkOf(l)))
	pending := p.components[r.informer].pending
	if status := p.watchStatus(r); status != "" {
		p.centred(name, size, draw.Err, draw.Bold(status))
	} else if box.y == p.informers.y || box.h >= titled && (!p.vertical || len(p.rows) <= 2) { // more rows leave no gap for it
		p.centred(name, size, draw.Text2, draw.Regular("watch"))
	}
	if len(pending) > 0 {
		p.paintPending("watch", r.informer, card, p.count("events", len(pending)))
	}
}
