package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// writer returns the drawn controller that made the chosen write, or nil.
func (f *frame) writer() *controller {
	if i := f.controllerIndex(controllerOf(f.Analysis, f.Analysis.Writes[f.lastWrite].Reconcile)); i >= 0 {
		return &f.controllers[i]
	}
	return nil
}

// writtenRow returns the drawn kind of the chosen write, or nil.
func (f *frame) writtenRow() *row {
	for _, r := range f.rows {
		if r.resource == f.Analysis.Writes[f.lastWrite].Resource {
			return r
		}
	}
	return nil
}

// writeToken returns the object that a write carries. It is grey while the API server has not named it.
func (p *painter) writeToken(id analysis.WriteID) diagram.Token {
	w := &p.Analysis.Writes[id]
	if w.Object == 0 || w.GeneratesName() && !w.Accepted() {
		return diagram.Token{Key: label(p.rec, w.Resource), Ink: draw.Text2, Label: "+"}
	}
	t := p.tokenOf(w.Resource, w.Object)
	t.Crossed = w.Verb == trace.VerbDelete
	return t
}

// writeRoom returns the room for the label of a write, between the read and the track.
func (l *places) writeRoom() rect {
	r := l.reconcile
	bottom := l.workerY - l.token/2 - diagram.BadgeReach + 1 - l.air/2
	if l.isTower {
		bottom = r.Bottom() - l.stripH() - 1
	}
	top := r.Y + l.readY(r.W) + l.token/2
	if l.hasTallBlock() {
		top = l.stateRoom().Bottom() + 1
	}
	return between(r.X+l.pad-1, top, min(r.Right(), l.arm.X)-l.pad+1, bottom)
}

// paintWrite draws the track through Reconcile and back to the API server, and the chosen write.
func (p controllerPainter) paintWrite() {
	y := p.workerY
	top := pt(p.returnX, p.queueParts[0].RowY(0))
	if p.isIntro() {
		top = p.introSeat()
	}
	way := []point{top, pt(top.X, y), pt(p.writeX, y), p.junction(p.server)}
	request := pt(p.reconcile.X+p.pad+p.token/2, y)
	door := pt(p.server.Right()+p.gutter/2+3, y)
	badge := pt(p.server.Right(), y)
	p.tracks.Lay(way...)
	diagram.PaintTrack(&p.rails, p.trackWidth(), way...)
	if !p.vertical || !p.isIntro() {
		p.sign(pt((request.X+top.X)/2, y), leftwards)
	}
	if p.vertical {
		door = pt(p.writeX, p.server.Bottom()+p.gutter/2+3)
		badge = pt(p.writeX, p.reconcile.Y+p.token)
		p.sign(pt(p.writeX, p.reconcile.Y), upwards)
	} else {
		p.write(p.above(p.server.Right(), p.reconcile.X, y), draw.Middle, line(grey(p.say("writes"))))
	}
	p.stop(requestPlace, request)
	p.stop(doorPlace, door)
	for _, c := range p.controllers {
		p.legs = append(p.legs, leg{op: trace.WriteSend, component: c.id, badge: badge})
	}
	if p.isIntro() {
		return
	}
	isSubject, room := p.about(writePart, ""), p.writeRoom()
	words := room.Inset(layout.Even(lanePad, 0))
	lines, isWrite := p.writeLines(words.W, p.linesIn(words.H))
	if lines == nil {
		return
	}
	words.Y = words.Bottom() - float64(len(lines))*p.lineH
	overlap := room.Y + staleReach - words.Y
	touchesOutline := overlap > 0 && p.wasStale(p.shownRead())
	hasBadgeBelow := isWrite && p.effect(p.lastWrite) == analysis.Rejected
	if touchesOutline && !hasBadgeBelow {
		words.Y += overlap
		room.H += overlap
	}
	p.emphasise(isSubject, part{what: writePart}, func() {
		widest := 0.0
		for _, runs := range lines {
			widest = max(widest, draw.Width(runs, p.size))
		}
		room = between(room.X, words.Y-1, room.X+min(room.W, widest+2*p.pad), room.Bottom()+1)
		if plate := box(&p.stations, room, 6, draw.Plate, draw.None); isSubject { // an uncached read passes below it
			plate.Fill = draw.Lit
		}
		p.outlineIf(isSubject, room, 6)
		p.write(words, draw.Start, lines...)
		if isWrite {
			p.paintRequest(request, door)
		}
	})
}

// paintRequest draws a write that has not reached an object, and the bar that a rejected one has bounced off.
func (p controllerPainter) paintRequest(at, door point) {
	c := card{Card: flow.Card{ID: "request", Token: p.writeToken(p.lastWrite)}}
	switch p.effect(p.lastWrite) {
	case analysis.InFlight:
	case analysis.NoResponse:
		c.Token.Hollow = true
	case analysis.Rejected:
		c.Token.Failed = true
		if p.vertical {
			p.Box(door.X-diagram.SmallToken/2, p.server.Bottom()-3, diagram.SmallToken, 6, 2, draw.Err, draw.None, 0)
		} else {
			p.barrier(pt(p.server.Right(), door.Y), draw.Err)
			tip, turn := p.reconcile.X-4, p.server.Right()+8
			p.Path(diagram.Rounded(pt(tip-8, at.Y-7), pt(turn, at.Y-7), pt(turn, at.Y+7), pt(tip, at.Y+7)), draw.Err, 2)
			p.Arrow(tip, at.Y+7, rightwards, draw.Err, 6)
		}
	default:
		return
	}
	at.X += (c.Token.Width(p.token) - p.token) / 2
	p.put(&c, requestPlace, at)
}

// writeLines returns two to n lines about the chosen write, or else about the writes that wait in the client's rate
// limiter, or nil.
func (p controllerPainter) writeLines(width float64, n int) (lines [][]draw.Run, isWrite bool) {
	writer := p.writer()
	for i := range p.controllers {
		if wait := p.throttled(&p.controllers[i]); wait != "" && (writer == nil || p.about(writePart, "")) {
			return append(broken(draw.Regular(p.say("throttled.where")), width), broken(draw.Bold(wait), width)...), false
		}
	}
	if writer == nil {
		return nil, false
	}
	call, outcome, effect := p.describeWrite(p.language, p.lastWrite)
	if p.writes > 1 {
		call = draw.Number(p.writes) + "× " + call
	}
	if effect == analysis.NoResponse && p.components[writer.id].terminating {
		outcome = "context canceled"
	}
	result := draw.Bold(outcome)
	if effect == analysis.Rejected {
		result.Ink = draw.Err
	}
	sender := grey("")
	if len(p.controllers) > 1 {
		sender.Text = " · " + p.nameOf(writer.id)
	}
	if isEarlier := p.writes == 0; isEarlier && !p.simulated { // the cause of the reconcile that is drawn beside it
		number := p.Analysis.Reconciles[p.Analysis.Writes[p.lastWrite].Reconcile].Number
		sender.Text += " · " + p.say("reconcile", "n", draw.Number(int(number)))
	}
	answer := firstFitting(width, line(result, sender), line(result))
	if fits(width, draw.Regular(call)) {
		return [][]draw.Run{line(draw.Regular(call)), answer}, true
	}
	// The name gets its own lines, or else stands before the result, or else is left to the caption.
	name := p.label(p.Analysis.Writes[p.lastWrite].Object)
	verb := broken(draw.Regular(strings.TrimSuffix(call, "("+name+")")), width)
	if lines = slices.Concat(verb, broken(draw.Regular(name), width)); len(lines) < n {
		return append(lines, answer), true
	}
	return append(verb[:min(len(verb), max(1, n-1))], firstFitting(width, line(draw.Regular(name+"  "), result), answer)), true
}
