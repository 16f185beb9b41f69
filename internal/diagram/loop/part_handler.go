package loop

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// describesHandlers reports whether a row's handlers get full labels. A plain For watch, and every watch in a lesson
// that is not about handlers, has none until it is the subject.
func (f *frame) describesHandlers(r *row) bool {
	plain := !slices.ContainsFunc(r.handlers, func(h handler) bool { return h.Kind != "For" || len(h.Predicates) > 0 })
	return f.about(handlerPart, r.kind) || !plain && !f.Detail.NoHandlers
}

// paintHandlers draws the ways from an informer to the queues.
func (p sourcePainter) paintHandlers(r *row, informer rect) {
	area := between(p.readX+p.token/2+1, informer.Y, informer.Right(), informer.Bottom())
	y, isSubject := p.railY(informer), p.about(handlerPart, r.kind)
	p.emphasise(isSubject, part{handlerPart, r.kind, ""}, func() {
		if len(r.handlers) == 0 && isSubject { // the missing handler is the point of the step
			p.highlight(pt(p.readX, y), pt(area.Centre().X, y))
			p.barrier(pt(area.Centre().X, y), p.tone)
			p.write(p.below(area.X, area.Right(), y, area.Bottom()), draw.Middle, wrapped(draw.Regular(p.say("noHandler")), area.W)...)
		}
		height := p.titleH + p.air + p.gutter
		if p.describesHandlers(r) {
			height += p.lineH + p.air
		}
		shown := p.chooseHandlers(r, max(1, int(area.H/height)))
		for i := range shown {
			p.paintHandler(r, &shown[i], band(area, i, len(shown)), y, len(r.handlers)-len(shown))
		}
	})
}

// chooseHandlers returns at most n handlers. It prefers the one in the numbered chain, and then an active one.
func (p sourcePainter) chooseHandlers(r *row, n int) []handler {
	if len(r.handlers) <= n {
		return r.handlers
	}
	last := n - 1
	for i, h := range r.handlers {
		numbered := slices.ContainsFunc(p.drawnChain(), func(s explain.Step) bool { return s.Listener == h.Listener })
		if numbered || h.call.Start != 0 {
			last = max(i, n-1)
		}
		if numbered {
			break
		}
	}
	return r.handlers[last+1-n : last+1]
}

// paintHandler draws a handler as a station, and its predicates as a gate before it.
func (p sourcePainter) paintHandler(r *row, h *handler, area rect, fromY float64, omitted int) {
	y := p.railY(area)
	station := pt(math.Round(area.Centre().X), y)
	waiting := station
	hasGate := len(h.Predicates) > 0 || h.call.FilteredBy != 0
	width := area.W - 2*(lanePad+4) // of a token
	if hasGate {
		width = (area.W - tokenGap) / 2
	}
	width = max(p.token, min(width, p.kinds[slices.Index(p.rows, r)].cache.tokenW))
	if hasGate {
		station.X = math.Round(min(station.X+width/2+7, area.Right()-width/2-5))
		waiting.X = max(p.readX, station.X-width-14)
	}
	p.track(append([]point{pt(p.readX, fromY), pt(p.readX, y)}, p.wayToQueue(y, h.target)...)...)
	p.stop(placeOf(gatePlace, h.Listener), waiting)
	p.stop(placeOf(handlerPlace, h.Listener), station)
	if p.view.Intro.Kind != "" {
		return
	}
	words := p.below(area.X, area.Right(), y, area.Bottom())
	var lines [][]draw.Run
	if p.describesHandlers(r) {
		lines = p.handlerLines(h, words.W, p.linesIn(words.H))
	}
	if p.about(handlerPart, r.kind) {
		bottom := min(area.Bottom(), words.Y+float64(len(lines))*p.lineH+p.pad)
		frame := between(area.X-3, area.Y, area.Right(), bottom)
		box(&p.back, frame, boxRadius, draw.Plate, draw.None)
		p.outlineIf(true, frame, boxRadius)
	}
	p.station(layout.Around(station, width+6, p.token+6), p.token/4, draw.Soft)
	if hasGate {
		p.paintGate(pt(station.X-width/2-8, y), h.call.FilteredBy != 0)
	} else if h.isUnmapped() {
		p.barrier(pt(station.X+width/2+7, y), draw.Err)
	}
	left := area.X - p.token // a wide token reaches to the left, along the free part of the track
	if y == fromY {
		left = p.railFrom
	}
	if p.asked { // for a badge
		left += p.token
	}
	badge := pt(p.paintNotes(r, h, waiting.X, station, between(left, y, area.Right()-lanePad, y))-p.token/2, y)
	badge.X = min(badge.X, waiting.X-(width+p.token)/2)
	title := p.handlerTitle(r, h, area.W-p.pad)
	if h.call.FilteredBy != 0 && lines != nil && p.linesIn(words.H) == 0 {
		title = lines[0]
	}
	if n := len(h.listener.Pending); n > 1 && !p.hasRoomForBadges() {
		count := draw.Bold(" ×" + draw.Number(n))
		title = firstFitting(area.W, append(title, count), line(count))
	}
	if omitted > 0 {
		more := grey(" +" + draw.Number(omitted))
		title = firstFitting(area.W, append(title, more), line(grey(clean(h.Kind)), more), line(more))
	}
	p.write(p.above(area.X, area.Right(), y), draw.Middle, title)
	p.writeAboveFrame(words, lines)
	exit := pt(area.Right()+p.pad, y)
	p.legs = append(p.legs, leg{op: trace.NoteTake, listener: h.Listener, badge: badge},
		leg{op: trace.Enqueue, component: h.To, listener: h.Listener, badge: exit}, leg{op: trace.HandlerMap, listener: h.Listener, badge: exit})
}

// writeAboveFrame centres lines in a room that ends at a frame. Lines that fill the room move closer to keep off it.
func (p sourcePainter) writeAboveFrame(room rect, lines [][]draw.Run) {
	const clearance = 2 // px
	lines = lines[:min(len(lines), p.linesIn(room.H))]
	pitch := min(p.lineH, (room.H-clearance-p.lineH)/float64(max(1, len(lines)-1)))
	for _, runs := range lines {
		p.write(room, draw.Middle, runs)
		room.Y += pitch
	}
}

func (h *handler) isUnmapped() bool {
	return h.call.Start != 0 && h.call.FilteredBy == 0 && h.call.Enqueued == 0
}

// paintGate draws two posts beside the track, or one bar across it.
func (p sourcePainter) paintGate(at point, closed bool) {
	if closed {
		p.barrier(at, draw.Err)
		return
	}
	post := p.gutter/2 - p.trackWidth()
	p.Box(at.X-2, at.Y-p.gutter/2, 4, post, 2, draw.Neutral, draw.None, 0)
	p.Box(at.X-2, at.Y+p.trackWidth(), 4, post, 2, draw.Neutral, draw.None, 0)
}

// paintNotes draws the notification that a handler has, and the next one. An event that ended here in this
// step leaves its outline. It returns the left edge of the tokens.
func (p sourcePainter) paintNotes(r *row, h *handler, waitingX float64, station point, room rect) (left float64) {
	var taken []point
	waiting := pt(waitingX, station.Y)
	put := func(note state.Note, passed bool, look diagram.Token) {
		place, at := gatePlace, waiting
		if passed {
			place, at = handlerPlace, station
		}
		if note.Key == 0 || slices.Contains(taken, at) {
			return
		}
		taken = append(taken, at)
		c := card{objectRef: objectRef{r.informer, note.Key}}
		c.ID = "note:" + placeOf(place, h.Listener) + ":" + p.rec.Text(note.Key)
		c.Token = look
		c.Token.Crossed = note.Kind == trace.NoteDelete && look.Count < 2
		p.dress(&c)
		right := room.Right()
		if at != station { // it stays before the gate
			right = min(right, (waiting.X+station.X)/2-tokenGap)
		}
		if room.X > right-p.token {
			right = at.X + p.token/2
		}
		c.Token = p.within(c.Token, right-room.X)
		w := c.Token.Width(p.token)
		at.X = max(min(at.X, right-w/2), min(room.X, right-w)+w/2)
		room.W = at.X - w/2 - tokenGap - room.X
		p.put(&c, placeOf(place, h.Listener), at)
	}
	if h.listener.Busy {
		put(h.listener.Hand, p.callOf(h.Listener, p.To).FilteredBy == 0, diagram.Token{})
	}
	// The tokens are put from right to left. Without a gate, an outline must not take a notification's place.
	hasTrace := h.call.Enqueued == 0 || p.describesHandlers(r)
	isFree := taken == nil && (waiting != station || len(h.listener.Pending) == 0)
	if hasTrace && isFree && h.call.FilteredBy == 0 {
		put(state.Note{Key: h.call.Object}, true, diagram.Token{Hollow: true})
	}
	if pending := h.listener.Pending; len(pending) > 0 {
		var look diagram.Token
		if p.hasRoomForBadges() {
			look.Count = len(pending)
		}
		put(pending[0], false, look)
	}
	if hasTrace && h.call.FilteredBy != 0 {
		put(state.Note{Key: h.call.Object}, false, diagram.Token{Hollow: true})
	}
	return room.Right() + tokenGap
}

// callOf returns the last call of a listener that has started at the event seq, or an empty one.
func (m *Moment) callOf(listener uint16, seq uint64) *analysis.Call {
	calls, last := m.Analysis.Calls, m.callsUpTo(seq)-1
	for i := last; i > max(0, last-lookback); i-- {
		if calls[i].Listener == listener {
			return &calls[i]
		}
	}
	return &calls[0]
}

// handlerTitle names a handler. A lesson that is not about handlers gets the word only with the first event.
func (p sourcePainter) handlerTitle(r *row, h *handler, width float64) []draw.Run {
	kind := cmp.Or(clean(h.Kind), p.say("handler"))
	switch {
	case p.describesHandlers(r):
		return firstFitting(width, line(draw.Bold(h.title(r.kind))), line(draw.Bold(kind)), nil)
	case slices.ContainsFunc(p.rows, func(r *row) bool { return len(r.handlers) > 0 && r.handlers[0].Kind != "For" }):
		return firstFitting(width, line(grey(kind)), nil)
	case !p.Detail.NoHandlers || len(r.cache.Store.Items) > 0 || h.listener.Handled > 0:
		return line(grey(p.say("handler")))
	}
	return nil
}

// handlerLines describes a handler in at most n lines. It shows what the handler maps an event to only after a
// call, because lessons ask about that.
func (p sourcePainter) handlerLines(h *handler, width float64, n int) (lines [][]draw.Run) {
	var predicate, mapping [][]draw.Run
	heading := line(draw.Inked(p.say("predicate"), draw.Text3))
	if len(h.Predicates) > 0 {
		predicate = wrapped(draw.Regular(p.predicates(h)), width)
	}
	switch {
	case h.call.FilteredBy != 0:
		heading = line(draw.Run{Text: p.say("predicate.filtered"), Ink: draw.Err, Bold: true})
		predicate = wrapped(draw.Inked(predicateName(p.rec.Text(h.call.FilteredBy)), draw.Err), width)
	case h.isUnmapped():
		mapping = wrapped(draw.Run{Text: p.say("map.nothing"), Ink: draw.Err, Bold: true}, width)
	case h.call.Start != 0 || p.asked:
		mapping = wrapped(grey(p.mapping(h)), width)
	}
	if mapping != nil && predicate == nil {
		heading = line(draw.Inked(p.say("handler"), draw.Text3))
	}
	needsHeading := predicate != nil || mapping != nil && h.Kind != "" // otherwise, the title says "handler"
	switch total := len(predicate) + len(mapping); {
	case total > n && mapping != nil:
		return mapping
	case total >= n && h.call.FilteredBy != 0: // the predicate's name alone could mean the opposite
		return [][]draw.Run{line(draw.Run{Text: p.say("filtered"), Ink: draw.Err, Bold: true})}
	case total < n && needsHeading:
		lines = append(lines, heading)
	}
	return slices.Concat(lines, predicate, mapping)
}

// wrapped returns a name in one line, or else in two.
func wrapped(name draw.Run, width float64) (lines [][]draw.Run) {
	if fits(width, name) {
		return append(lines, line(name))
	}
	pieces := halves(name.Text)
	if slices.ContainsFunc(pieces, func(s string) bool { return !fits(width, draw.Regular(s)) }) {
		pieces = halves(strings.ReplaceAll(name.Text, "Changed", "")) // "Or(Generation, Label)"
	}
	for _, name.Text = range pieces {
		lines = append(lines, line(name))
	}
	return lines
}
