package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// boxesHandlers reports whether a row's handlers get boxes. A plain For watch, and every watch in a lesson
// that is not about handlers, is only an arrow until it is the subject.
func (f *frame) boxesHandlers(r *row) bool {
	plain := !slices.ContainsFunc(r.handlers, func(h handler) bool { return h.Kind != "For" || len(h.Predicates) > 0 })
	return len(r.handlers) > 0 && (f.about(handlerPart, r.kind) || !plain && !f.Detail.NoHandlers)
}

// paintHandlers draws the ways from an informer to the queue. If some do not fit, it prefers the active one.
func (p *painter) paintHandlers(r *row, l lane) {
	area, handlers := l.handlers, r.handlers
	if len(handlers) == 0 && p.about(handlerPart, r.kind) { // the missing handler is the point of the step
		at := area.centre()
		p.Path(draw.From(area.x, at.y).H(at.x).Move(at.x, at.y-9).V(at.y+9), p.tone, p.size(3.5, 2.5))
		p.centred(rect{area.x + 1, at.y + 11, area.w - 2, 30}, minText, draw.Text, draw.Regular(p.say("noHandler")))
	}
	if room := max(int(area.h/22), 1); len(handlers) > room {
		last := room - 1
		for i, h := range handlers {
			numbered := p.inkOf(leg{op: trace.NoteTake, listener: h.Listener}) != draw.Neutral
			if numbered || h.call.Start != 0 {
				last = max(i, room-1)
			}
			if numbered {
				break
			}
		}
		handlers = handlers[last+1-room : last+1]
		p.text(area.x+2, area.y+9, minText, 30, draw.Text2, draw.Regular("+"+draw.Number(len(r.handlers)-room)))
	}
	for i := range handlers {
		p.paintHandler(r, &handlers[i], area.band(i, len(handlers), p.size(4, 2)))
	}
}

// paintHandler draws one handler in the room between its informer and the queue.
func (p *painter) paintHandler(r *row, h *handler, area rect) {
	mid, queue, gap := area.centre(), p.queueOf(h.target), min(area.w*.11, p.size(22, 11))
	entry := point{queue.x - 2, min(max(mid.y, queue.y+12), queue.bottom()-12)}
	out := route{{area.x, mid.y}, {queue.x - gap*.7, mid.y}, {queue.x - gap*.7, entry.y}, entry}
	take := leg{op: trace.NoteTake, listener: h.Listener, route: route{out[0], mid}, badge: point{mid.x - 10, mid.y}}
	add := leg{op: trace.Enqueue, component: h.To, listener: h.Listener, route: append(route{mid}, out[1:]...), badge: point{mid.x + 8, mid.y}}
	c, subject := &p.controllers[h.target], p.about(handlerPart, r.kind)
	enqueued := h.call.Enqueued > 0 && (subject || p.about(queuePart, "") && c.added.Op != trace.None && !c.onlyDelayed())

	if p.boxesHandlers(r) {
		box := p.paintHandlerBox(r, h, area.inset(gap, 0, gap, 0))
		p.arrow(route{out[0], {box.x - 2, mid.y}}, p.inkOf(take))
		out[0].x, take.badge, add.badge = box.right(), point{box.x, box.y + 2}, point{box.right(), box.bottom() - 2}
	} else if name := p.arrowLabel(h, c); name != "" && draw.TextWidth(name, minText, false, false) <= area.w && area.h >= 40 && !p.readPasses(r) {
		p.centred(rect{area.x, mid.y - 27, area.w - 2, 18}, p.size(15, minText), draw.Text2, draw.Regular(name))
	}
	p.legs = append(p.legs, take, add, leg{op: trace.HandlerMap, listener: h.Listener, badge: add.badge})
	p.arrow(out, p.inkIf(enqueued, p.inkOf(add)))
	if h.pending > 0 {
		p.paintPending("note"+draw.Int(int64(h.Listener)), r.informer, point{area.x + 4, mid.y + 14}, draw.Number(h.pending))
	}
}

// readPasses reports whether the arrow of the last read goes down past a row, from a cache above it.
func (p *painter) readPasses(r *row) bool {
	read := p.controllers[max(p.controllerIndex(p.why.Controller), 0)].lastRead
	above := p.rows[:slices.Index(p.rows, r)]
	return read.Op != trace.None && slices.ContainsFunc(above, func(other *row) bool { return other.informer == p.rec.ComponentOf(read.Part) })
}

// arrowLabel names a handler that has no box. "key" would answer a lesson's question, so it appears only
// after the first key.
func (p *painter) arrowLabel(h *handler, c *controller) string {
	switch {
	case slices.ContainsFunc(p.rows, func(r *row) bool { return len(r.handlers) > 0 && r.handlers[0].Kind != "For" }):
		return clean(h.Kind)
	case len(c.Keys) > 0:
		return p.say("table.key")
	}
	return ""
}

// paintHandlerBox draws a watch with its predicates, and returns its box. It shows what the handler maps an
// event to only after a call, because lessons ask about that. A bar at the exit means that the event stopped here.
func (p *painter) paintHandlerBox(r *row, h *handler, area rect) rect {
	type line struct {
		draw.Run
		rank int // lines with a higher rank are left out first
	}
	width, filtered := area.w-p.size(8, 4), h.call.FilteredBy != 0
	unmapped := h.call.Start != 0 && !filtered && h.call.Enqueued == 0
	lines := []line{{draw.Bold(h.title(r.kind)), 0}}
	if draw.TextWidth(lines[0].Text, minText, true, false) > width && h.Kind != "" {
		lines[0].Text = clean(h.Kind)
	}
	add := func(label, name string, stopped bool, rank int) {
		ink, names := draw.Text, []string{name}
		if stopped {
			ink, rank = draw.Err, 1
		}
		if draw.TextWidth(name, minText, false, false) > width {
			names = halves(name)
		}
		if slices.ContainsFunc(names, func(s string) bool { return draw.TextWidth(s, minText, false, false) > width }) {
			names = halves(strings.ReplaceAll(name, "Changed", "")) // "Or(Generation, Label)"
		}
		lines = append(lines, line{draw.Inked(p.say(label), draw.Text3), rank + 3})
		for _, name := range names {
			lines = append(lines, line{draw.Inked(name, ink), rank})
		}
	}
	switch {
	case filtered:
		add("predicate.filtered", predicateName(p.rec.Text(h.call.FilteredBy)), true, 1)
	case len(h.Predicates) > 0:
		add("predicate", p.predicates(h), false, 3)
	}
	switch {
	case unmapped:
		add("handler", p.say("map.nothing"), true, 1)
	case !filtered && (h.call.Start != 0 || p.asked):
		add("handler", p.mapping(h), false, 2)
	}
	for rank := 6; rank > 0 && float64(len(lines))*15+2 > area.h; rank-- {
		lines = slices.DeleteFunc(lines, func(l line) bool { return l.rank == rank })
	}
	pitch := min(p.size(22, 17), (area.h-2)/float64(len(lines)))
	box := area
	box.h = min(area.h, float64(len(lines))*pitch+p.size(20, 10))
	box.y = area.centre().y - box.h/2
	p.partBox(box, plainBox, p.about(handlerPart, r.kind))
	if filtered || unmapped {
		p.Box(box.right()+1, box.centre().y-10, 5, 20, 0, draw.Err, draw.None, 0)
	}
	for i, l := range lines {
		y := area.centre().y + pitch*(float64(i)-float64(len(lines))/2)
		p.centred(rect{box.centre().x - width/2, y, width, min(pitch, 27)}, min(pitch*.75, 16), draw.Text, l.Run)
	}
	return box
}
