package player

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/phases"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

// walk is how the playhead came to where it is, when the way there is to be seen: by a step, back
// by one, or by a part of a step. The zero value is a jump.
type walk struct {
	what   string // "step", "back", "part", "unpart"
	from   *state.State
	events []trace.Event
	wait   time.Duration // before the events, for which nothing happens
}

// motion is what is on its way to the stage. It runs only while something moves.
type motion struct {
	what string // as in Move; "" is nothing
	then *Move  // what moves after time has passed

	long bool // the result is seconds away
}

// timeMs is how long passing time is shown, whatever its length: time is compressed, and the
// button said how much passes.
const timeMs = 450

// longMs is the duration above which an action keeps the caption of its result until the end.
const longMs = 1000

// stop ends what moves, and the wait for the next step.
func (p *Player) stop() {
	if p.motion.what != "" {
		p.motion = motion{}
		p.emit(Still{})
	}
	p.untimer("play")
}

// show lets the stage follow the playhead: along the way, where it walked, or at once. While
// something moves, what else has changed waits for its end.
func (p *Player) show(was, is look) {
	isPipeline := is.picture.page != "" && is.picture.loop == nil
	resized := is.picture.boxW != was.picture.boxW || is.picture.boxH != was.picture.boxH
	restyled := is.dress != was.dress || is.picture.layout != was.picture.layout || is.picture.reduced
	if restyled && p.InTurn() { // an action plays for too long to wait for its end
		p.stop()
	}
	switch opens := p.opens(was.picture, is.picture); {
	case opens, p.motion.what == "open" && isPipeline && resized: // the new lesson's stage has another size
		p.emit(p.openingMove(is.picture))
	case is.picture.page == "":
		p.stop()
		p.painted = pictureKey{}
	case p.walked.what != "" && !p.calm():
		p.emit(p.way(is.picture))
	case p.motion.what == "" && is.picture != p.painted:
		p.paint(is.picture)
	}
}

// paint shows the picture at hand.
func (p *Player) paint(k pictureKey) {
	p.painted = k
	p.emit(Show{})
}

// calm reports whether nothing is to move.
func (p *Player) calm() bool { return p.still() || !p.Window.Painter || p.Head == nil }

// way is the motion along which the playhead came: first time passes, then things move.
// Backwards the same moves are seen reversed, at twice the speed.
func (p *Player) way(k pictureKey) Move {
	m := p.moves(k)
	showsTime := k.loop == nil && !p.Hash.Frame.SkipIdle
	if w := p.walked; m.What == "step" && w.wait > 0 && showsTime {
		p.motion = motion{what: "time", then: &m}
		return p.passing(w)
	}
	p.motion = motion{what: m.What, long: m.Ms > longMs}
	return m
}

// passing shows that time passes in the state before the step.
func (p *Player) passing(w walk) Move {
	h, speed := p.Head, p.Head.Speed
	v := p.view(w.from)
	width, height := v.Size()
	at, before := h.Line.Step(h.Step-1).At, p.subjectOf(h.Step-1, 0)
	return Move{What: "time", Ms: timeMs / speed, W: width, H: height, Title: p.Spoken(), Frame: func(ms float64) []draw.Shape {
		v.Now = at + int64(min(ms*speed/timeMs, 1)*float64(w.wait))
		return p.emphasised(w.from, v, before).Shapes
	}}
}

// moves is what moves between the two states of the walk.
func (p *Player) moves(k pictureKey) Move {
	if k.loop != nil {
		if a := p.phases(); a != nil {
			return p.phasedMove(a, k)
		}
		return p.loopMove(k.loop)
	}
	w, speed := p.walked, p.Head.Speed
	if p.Compared() != nil {
		return p.comparisonMove(p.draw(k).Picture)
	}
	if w.what == "back" || w.what == "unpart" {
		before := p.Head.Now
		v := p.view(w.from)
		v.Prev = before
		if w.what == "back" && p.Hash.Page != "live" { // draw the step that is undone as it was drawn
			undone := p.Head.Step + 1
			k.subject = p.subjectOf(undone, 0)
			v.Subject = k.subject.named
			v.Began = p.Head.Line.Step(undone - 1).At
			v.Now = p.Head.Line.Step(undone).At
			v.Detail.Asked = p.Head.Run != nil && p.Head.Run.Asks(undone)
			v.Options.Sizer = p.Head.Line.Sizer(undone)
		}
		moves := scene.Trips(before, w.from, w.events, v)
		undone := Picture{Shapes: p.emphasised(w.from, v, k.subject).Shapes, Title: p.Spoken()}
		undone.W, undone.H = v.Size()
		return playback(w.what, undone, moves, rewind)
	}
	v := p.view(p.Head.Now)
	v.Prev = w.from
	pic := p.draw(k) // the picture at the end, which is shown when it is reached
	pic.Shapes = pic.bare
	return playback(w.what, pic.Picture, scene.Trips(w.from, p.Head.Now, w.events, v), speed)
}

// rewind is the speed of a step back.
const rewind = -2

// playback plays the moves that lead to a picture. A negative speed starts at their end.
func playback(what string, end Picture, moves []diagram.Move, speed float64) Move {
	length, start := diagram.Total(moves), 0.0
	if speed < 0 {
		start = length
	}
	frames := diagram.NewPlayback(end.Shapes, moves)
	return Move{
		What: what, Ms: length / math.Abs(speed), W: end.W, H: end.H, Title: end.Title,
		Frame:  func(ms float64) []draw.Shape { return diagram.At(end.Shapes, moves, start+ms*speed) },
		Layers: func(ms float64) diagram.Frame { return frames.At(start + ms*speed) },
	}
}

// phases returns the animation of a walk in a lesson that one transition cannot show, or nil.
func (p *Player) phases() *phases.Animation {
	switch h, what := p.Head, p.walked.what; {
	case h.Run == nil || p.Compared() != nil:
	case what == "step" && p.InTurn():
		return phases.OfAction(h.Line, h.Step)
	case what == "step":
		return phases.OfStep(h.Line, h.Step)
	case what == "back":
		return phases.OfStep(h.Line, h.Step+1)
	}
	return nil
}

func (p *Player) phasedMove(a *phases.Animation, k pictureKey) Move {
	a.Loop, a.Selection = p.loopView(), p.Hash.selection()
	start, speed, ms := 0.0, p.Head.Speed, a.Ms/p.Head.Speed
	if p.walked.what == "back" {
		start, speed, ms = a.Ms, rewind, a.Ms/-rewind
	}
	pic := p.draw(k)
	return Move{What: p.walked.what, Ms: ms, W: pic.W, H: pic.H, Title: pic.Title,
		Frame: func(ms float64) []draw.Shape { return a.Frame(start + ms*speed) }}
}

// Arrived says that what moved has come to its end.
type Arrived struct{}

func (Arrived) do(p *Player) {
	m := p.motion
	p.motion = motion{}
	switch {
	case m.then != nil:
		p.motion.what = m.then.What
		p.emit(*m.then)
	case m.what != "":
		p.painted = pictureKey{} // the end is painted whole
	}
}
