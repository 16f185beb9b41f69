package player

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	lines "github.com/informerscope/informerscope/internal/upstream/walk"
	"github.com/informerscope/informerscope/wasm/draw"
)

// walk is how the playhead came to where it is, when the way there is to be seen: by a step, back
// by one, or by a part of a step. The zero value is a jump.
type walk struct {
	what   string       // "step", "back", "part", "unpart", "line", "swap"
	moment lines.Moment // of the line that it left
	from   *state.State
	events []trace.Event
	wait   time.Duration // before the events, for which nothing happens
}

// motion is what is on its way to the stage. It runs only while something moves.
type motion struct {
	what string // as in Move; "" is nothing
	then *Move  // what moves after time has passed

	long bool // the result is seconds away

	outside *loop.Diagram // where an opening starts; nil is the empty loop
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
	case opens:
		p.emit(p.openingMove(was.picture.loop, is.picture))
	case p.motion.what == "open" && isPipeline && resized: // the new lesson's stage has another size
		p.emit(p.openingMove(p.motion.outside, is.picture))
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
	showsTime := k.loop == nil && !p.Hash.Frame.SkipIdle && !closeup.HasClock(p.draw(k).Shapes)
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
	before := p.stepView(w.from, p.subjectOf(h.Step-1, 0))
	before.N--
	width, height := before.View.Size()
	at := h.Line.Step(h.Step - 1).At
	return Move{What: "time", Ms: timeMs / speed, W: width, H: height, Title: p.Spoken(), Frame: func(ms float64) []draw.Shape {
		before.View.Now = at + int64(min(ms*speed/timeMs, 1)*float64(w.wait))
		return before.Draw().Shapes
	}}
}

// moves is what moves between the two states of the walk.
func (p *Player) moves(k pictureKey) Move {
	if p.Compared() != nil {
		return p.comparisonMove(p.draw(k).Picture)
	}
	if p.walked.what == lineWalk {
		return lineMove(p)
	}
	if p.walked.what == swapWalk {
		return swapMove(p)
	}
	w, speed := p.walked, p.Head.Speed
	var end diagram.Picture
	switch {
	case w.what == "back" || w.what == "unpart":
		end, speed = undoneStep(p).Draw(), rewind
	case p.Live != nil:
		step := p.stepView(p.Head.Now, k.subject)
		step.View.Prev, step.Events = w.from, w.events
		end = step.Draw()
	case p.Hash.Frame.SkipIdle && closeup.HasClock(p.draw(k).Shapes):
		step := shownStep(p)
		step.View.Began += int64(w.wait)
		end = step.Draw()
	default:
		end = p.draw(k).step
	}
	return playback(w.what, Picture{end.Shapes, end.W, end.H, p.Spoken()}, end.Acts(), speed)
}

// undoneStep returns the step or the part that a walk back has left, as it was drawn.
func undoneStep(p *Player) stepview.Step {
	h, w := p.Head, p.walked
	n, part := h.Step+1, 0
	if w.what == "unpart" {
		n, part = h.Step, h.Part+1
	}
	step := p.stepView(w.from, p.subjectOf(n, part))
	step.N, step.Part, step.Events = n, part, w.events
	v := &step.View
	v.Prev = h.Now
	if part == 0 && step.Line != nil {
		v.Began, v.Now = h.At(), h.Line.Step(n).At
		v.Detail.Asked = h.Run != nil && h.Run.Asks(n)
		v.Options.Sizer = h.Line.Sizer(n)
	}
	return step
}

// rewind is the speed of a step back.
const rewind = -2

// playback plays the acts that lead to a picture. A negative speed starts at their end.
func playback(what string, end Picture, acts []diagram.Act, speed float64) Move {
	frames := diagram.NewSequence(end.Shapes, acts)
	length, start := frames.Ms, 0.0
	if speed < 0 {
		start = length
	}
	return Move{
		What: what, Ms: length / math.Abs(speed), W: end.W, H: end.H, Title: end.Title,
		Frame:  func(ms float64) []draw.Shape { return frames.Shapes(start + ms*speed) },
		Layers: func(ms float64) diagram.Frame { return frames.Frame(start + ms*speed) },
	}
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
