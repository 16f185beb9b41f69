package loop

import (
	"path"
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

// paintWrite draws the track through Reconcile and back to the API server, and the chosen write.
func (p controllerPainter) paintWrite() {
	y := p.workerY
	way := []point{pt(p.getX-p.token, y), pt(p.writeX, y), p.junction(p.server)}
	request := pt(p.reconcile.X+p.pad+p.token/2, y)
	door := pt(p.server.Right()+p.gutter/2+3, y)
	badge := pt(p.server.Right(), y)
	p.tracks.Lay(pt(p.getX, y), way[1], way[2])
	diagram.PaintTrack(&p.rails, p.trackWidth(), way...)
	if p.vertical {
		door = pt(p.writeX, p.server.Bottom()+p.gutter/2+3)
		badge = pt(p.writeX, p.reconcile.Y+p.token)
		p.sign(pt(p.writeX, p.reconcile.Y), upwards)
	} else {
		p.sign(pt((request.X+p.readX)/2, y), leftwards)
		if !p.view.Intro.NoWatch {
			p.sign(pt(p.getX, p.reconcile.Y+p.token/2), downwards)
		}
		p.write(p.above(p.server.Right(), p.reconcile.X, y), draw.Middle, line(grey(p.say("writes"))))
	}
	p.stop(requestPlace, request)
	p.stop(doorPlace, door)
	for _, c := range p.controllers {
		p.legs = append(p.legs, leg{op: trace.WriteSend, component: c.id, badge: badge})
	}
	isSubject, room := p.about(writePart, ""), p.writeRoom()
	words := room.Inset(layout.Insets{Left: p.pad})
	lines, isWrite := p.writeLines(words.W)
	if lines == nil || p.isIntro() {
		return
	}
	p.emphasise(isSubject, part{what: writePart}, func() {
		room.W = min(room.W, max(draw.Width(lines[0], p.size), draw.Width(lines[1], p.size))+2*p.pad)
		room = between(room.X, room.Y-1, room.Right(), min(room.Bottom()+1, p.reconcile.Bottom()-1))
		if plate := box(&p.back, room, 6, draw.Plate, draw.None); isSubject {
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
			p.Box(door.X-p.token/2, p.server.Bottom()-3, p.token, 6, 2, draw.Err, draw.None, 0)
		} else {
			p.barrier(pt(p.server.Right(), door.Y), draw.Err)
			tip, turn := p.reconcile.X-4, p.server.Right()+8
			p.Path(diagram.Rounded(pt(tip-8, at.Y-7), pt(turn, at.Y-7), pt(turn, at.Y+7), pt(tip, at.Y+7)), draw.Err, 2)
			p.Arrow(tip, at.Y+7, rightwards, draw.Err, 6)
		}
	default:
		return
	}
	c.Token = p.fitted(c.Token, min(p.firstSeatX()-at.X, longNameW))
	at.X += (c.Token.Width(p.token) - p.token) / 2
	p.put(&c, requestPlace, at)
}

// firstSeatX returns the left edge of the leftmost key at a worker, or the middle of the workers' room.
func (p controllerPainter) firstSeatX() float64 {
	x := p.workerRoom().Centre().X
	for i := range p.flow.Items {
		if it := &p.flow.Items[i]; it.ID != "" && strings.HasPrefix(it.Place, workerPlace) {
			x = min(x, it.Rect.X)
		}
	}
	return x
}

// writeLines returns two lines about the chosen write, or else about the writes that wait in the client's rate
// limiter, or nil.
func (p controllerPainter) writeLines(width float64) (lines [][]draw.Run, isWrite bool) {
	writer := p.writer()
	for i := range p.controllers {
		if wait := p.throttled(&p.controllers[i]); wait != "" && (writer == nil || p.about(writePart, "")) {
			return [][]draw.Run{line(draw.Regular(p.say("throttled.where"))), line(draw.Bold(wait))}, false
		}
	}
	if writer == nil {
		return nil, false
	}
	call, outcome, effect := p.describeWrite(p.language, p.lastWrite)
	if p.writes > 1 {
		call = draw.Number(p.writes) + "× " + call
	}
	if !fits(width, draw.Regular(call)) {
		key := keyName(p.rec, p.Analysis.Writes[p.lastWrite].Object)
		call = p.shortCall(strings.TrimSuffix(call, "("+key+")"), path.Base(key), width)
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
		sender.Text = " · " + label(p.rec, writer.id)
	}
	if isEarlier := p.writes == 0; isEarlier && !p.simulated { // the cause of the reconcile that is drawn beside it
		number := p.Analysis.Reconciles[p.Analysis.Writes[p.lastWrite].Reconcile].Number
		sender.Text += " · " + p.say("reconcile", "n", draw.Number(int(number)))
	}
	return [][]draw.Run{line(draw.Regular(call)), firstFitting(width, line(result, sender), line(result))}, true
}

// shortCall returns a call that fits in a width. It drops a name that it would have to cut too much.
func (p controllerPainter) shortCall(method, name string, width float64) string {
	const readable = 70 // px
	rest := width - draw.TextWidth(method+"()", minText, false, false)
	if rest < readable && !fits(rest, draw.Regular(name)) {
		return method
	}
	return method + "(" + p.flow.Style.Names.Fit(draw.Regular(name), minText, rest) + ")"
}
