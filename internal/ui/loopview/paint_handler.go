package loopview

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// paintHandlers draws the handlers of a row. If some do not fit, it prefers the active one.
func (p *painter) paintHandlers(r *row, l lane, cache point) {
	area, handlers := l.handlers, r.handlers
	if len(handlers) == 0 {
		note := p.say("noHandler")
		if r.feedsOthers {
			note = p.say("otherControllers")
		}
		subject := p.about(handlerPart, r.kind)
		p.subjectPanel(area, false, subject)
		p.centred(area.inset(4, 0, 4, 0), p.size(14, minText), p.inkIf(subject, draw.Text3), draw.Run{Text: note, Bold: subject})
		return
	}
	room := max(int(area.h/22), 1)
	if p.vertical {
		room = max(int(area.w/84), 1)
	}
	if len(handlers) > room {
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
		more := rect{area.right() - 22, area.y - 14, 22, 14}
		if !p.vertical {
			more, area.w = rect{area.right() - 20, area.y, 20, 12}, area.w-20
		}
		p.centred(more, minText, draw.Text2, draw.Regular("+"+draw.Number(len(r.handlers)-room)))
	}
	for i := range handlers {
		panel := area.band(i, len(handlers), p.size(4, 2))
		if p.vertical {
			panel = area.column(i, len(handlers), 3)
		}
		p.paintHandler(r, &handlers[i], panel, l.informer, cache)
	}
}

func (p *painter) paintHandler(r *row, h *handler, panel, informer rect, cache point) {
	p.subjectPanel(panel, !p.stopped, p.about(handlerPart, r.kind))
	body := p.paintHandlerTitle(r, h, panel)
	body.h = min(body.h, 48)
	gap, y := p.size(20, 10), body.centre().y
	filter := rect{body.x, body.y, (body.w - gap) * .58, body.h}
	if len(h.Predicates) > 0 {
		filter.w = max(filter.w, min(body.w-gap-draw.TextWidth(p.mapping(h), 13, false, false)-6, body.w*.66))
	}
	mapper := body.inset(filter.w+gap, 0, 0, 0)
	in := route{{informer.right(), y}, {panel.x - 1, y}}
	through := route{{filter.right() + 1, y}, {mapper.x - 2, y}}

	// The left controller's rail runs inside the right one's, so that they do not cross.
	entry, outer := p.anchors[h.target].entry, float64(h.target-len(p.controllers)+2)
	railX, railY := p.w-p.size(21, 14)+outer*p.size(8, 6), p.queues[h.target].y-p.size(26, 18)
	out := route{{panel.right(), y}, {railX, y}, {railX, railY}, {entry.x, railY}, entry}
	if p.vertical {
		x := body.centre().x
		filter, mapper = body.inset(0, 0, 0, 21), body.inset(0, body.h-18, 0, 0)
		in, through = route{{x, informer.bottom()}, {x, panel.y - 1}}, nil
		railY = panel.bottom() + 8 + 6*float64(h.target)
		out = route{{x, panel.bottom()}, {x, railY}, {entry.x, railY}, entry}
	}
	take := leg{op: trace.NoteTake, listener: h.Listener, route: route{cache, in[0], filter.centre()}, badge: point{filter.right() - 2, filter.y + 1}}
	add := leg{op: trace.Enqueue, component: h.To, listener: h.Listener, route: append(route{filter.centre()}, out...), badge: out[len(out)-3]}
	if p.vertical {
		add.badge.y = panel.bottom() + 7
	} else if panel.h < labelled { // stay clear of the title
		take.badge = point{filter.right() + gap/2 - 2, y}
	}
	p.legs = append(p.legs, take, add, leg{op: trace.HandlerMap, listener: h.Listener, badge: point{mapper.right() - 2, mapper.y + 1}})
	p.arrow(in, p.inkOf(take))
	enqueued := h.call.Enqueued > 0 && (p.about(handlerPart, r.kind) || p.about(queuePart, "") && p.controllers[h.target].added.Op != trace.None && !p.controllers[h.target].onlyDelayed())
	if p.inkOf(add) != draw.Neutral || enqueued {
		p.rails = append(p.rails, out)
	} else {
		p.arrow(out, draw.Neutral)
	}
	if through != nil {
		p.arrow(through, p.inkOf(add))
	}

	filtered := h.call.FilteredBy != 0
	predicates, mapping := p.predicates(h), p.mapping(h)
	if filtered {
		predicates = predicateName(p.rec.Text(h.call.FilteredBy))
	} else if len(h.Predicates) == 0 {
		predicates = p.say("noPredicate")
	}
	unmapped := h.call.Start != 0 && !filtered && h.call.Enqueued == 0
	if unmapped {
		mapping = p.say("map.nothing")
	}
	if draw.TextWidth(halves(predicates)[0], minText, false, false) > filter.w {
		predicates = strings.ReplaceAll(predicates, "Changed", "") // "Or(Generation, Label)"
	}
	p.paintStage(filter, predicates, len(h.Predicates) > 0 || filtered, filtered)
	p.paintStage(mapper, mapping, true, unmapped)
	if filtered {
		p.boxLabel(panel, filter, p.say("predicate.filtered"))
	} else {
		p.boxLabel(panel, filter, p.say("predicate"))
	}
	p.boxLabel(panel, mapper, p.say("handler"))
	if h.pending > 0 {
		count := draw.Number(h.pending)
		w := draw.TextWidth(count, minText, true, false) + 7
		at := rect{(in[0].x+in[1].x-w)/2 - 2, (in[0].y+in[1].y)/2 - 8, w, 16}
		p.paintPending("note"+draw.Int(int64(h.Listener)), r.informer, at, count, 1)
	}
}

// paintHandlerTitle names the watch and its controller, and returns the rest of the panel.
func (p *painter) paintHandlerTitle(r *row, h *handler, panel rect) rect {
	body := p.body(panel)
	if panel.h < titled {
		w := min(draw.TextWidth(clean(h.Kind), minText, true, false)+2, 56)
		p.text(body.x, body.centre().y+4, minText, w, draw.Text, draw.Bold(clean(h.Kind)))
		return body.inset(w, 0, 0, 0)
	}
	y, size := p.heading(panel)
	title := []draw.Run{{Text: h.title(r.kind), Bold: true, Mono: !p.small}}
	if len(p.controllers) > 1 {
		title = append(title, draw.Run{Text: "  " + label(p.rec, h.To), Ink: draw.Text2})
	}
	if draw.Width(title, minText) > body.w && h.Kind != "" {
		title[0].Text = clean(h.Kind)
	}
	if draw.Width(title, minText) > body.w {
		title = title[:1]
	}
	if size = min(size, 15); draw.Width(title, size) > body.w {
		size = minText
	}
	p.text(body.x, y, size, body.w, p.inkIf(p.about(handlerPart, r.kind), draw.Text), title...)
	return body
}

// paintStage draws a predicate or a mapping. A bar at its exit means that it stopped this step's event.
func (p *painter) paintStage(box rect, name string, exists, stopped bool) {
	shape, ink := p.box(box, 4, draw.Plate, draw.Neutral, 1), draw.Text
	if stopped {
		shape.Stroke, shape.StrokeWidth, ink = draw.Err, 2, draw.Err
		p.Box(box.right()-3, box.y, 5, box.h, 0, draw.Err, draw.None, 0)
	} else if !exists {
		shape.Dash, ink = dashed, draw.Text3
	}
	p.centred(box, p.size(14, minText), ink, draw.Regular(name))
}
