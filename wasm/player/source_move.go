package player

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	lines "github.com/informerscope/informerscope/internal/upstream/walk"
)

// lineWalk is the way from one line of a listing to another.
const lineWalk = "line"

// lineMoment is the moment within a step that the diagram shows. The zero value is the whole step.
type lineMoment struct {
	lines.Moment
	isInside bool
}

func momentOf(p *Player) lineMoment {
	s := &p.sourcePanel
	if s.Position == 0 || p.Hash.Line == "" || s.place != sourcePlaceOf(p) {
		return lineMoment{}
	}
	return lineMoment{s.Step.Moment(s.Position), true}
}

// forwardSource handles a message of the panel, and reports whether it is one.
func forwardSource(p *Player, msg any) bool {
	s := &p.sourcePanel
	switch m := msg.(type) {
	case sourcepanel.Move:
		moveLine(p, m)
	case sourcepanel.Jump:
		if step := sourceStep(p); step != nil {
			goLine(p, min(m.Position, step.Len()))
		}
	case sourcepanel.Choose:
		p.Hash.Func, p.Hash.Line, s.isChosen = m.Func, "", true
	case sourcepanel.Unfold:
		s.Unfolded = !s.Unfolded
	case sourcepanel.Retry:
		s.Library, s.isRequested = nil, false
	case sourcepanel.Toggle:
		if showsSource(p) {
			p.Hash.Code = ""
		} else {
			openSource(p)
		}
	default:
		return false
	}
	return true
}

// moveLine goes to a neighbouring line, which can be in a neighbouring step. It opens a closed panel instead.
func moveLine(p *Player, move sourcepanel.Move) {
	s := &p.sourcePanel
	if !showsSource(p) || sourceStep(p) == nil {
		openSource(p)
		return
	}
	if position := s.Target(move); position > 0 {
		goLine(p, position)
		return
	}
	was, line := s.place, p.Hash.Line
	switch {
	case move.By < 0:
		p.mode().back()
	case p.Gate() != nil: // its answers would appear under the pointer, in the place of Next line
		p.mode().seek(p.Head.Step + 1)
	default:
		p.mode().next()
	}
	p.Hash.Line = line // it stays if there is no such step
	p.followSelection()
	followSource(p)
	if s.place == was || sourceStep(p) == nil || s.Step.Len() == 0 {
		return
	}
	if move.By < 0 {
		goLine(p, s.Step.Len())
		return
	}
	goLine(p, 1)
	if p.Live == nil { // the API server can act before the first line
		p.walked = walk{what: lineWalk, moment: s.Step.Walk.Start}
	}
}

// goLine pauses at a position of the step. If the diagram changes between two lines, its tokens move.
func goLine(p *Player, position int) {
	s := &p.sourcePanel
	if c, _ := p.Controls(); c.Playing {
		p.mode().toggle()
	}
	if p.Head.Part > 0 {
		p.Head.SeekPart(0)
	}
	from := momentOf(p)
	p.Ask.Open, p.walked = false, walk{}
	p.Hash.Line, s.Position = s.Step.Link(position), position
	if momentOf(p) == from {
		return // a token that is on its way goes on
	}
	p.stop()
	p.painted = pictureKey{}
	if from.isInside {
		p.walked = walk{what: lineWalk, moment: from.Moment}
	}
}

// finishLines plays the rest of a step that stands at a line, and reports whether there was a rest.
func finishLines(p *Player) bool {
	s := &p.sourcePanel
	hasRest := momentOf(p).isInside && s.Position < s.Step.Len()
	if hasRest {
		goLine(p, 0)
	}
	return hasRest
}

// drawSpan returns the diagram at a moment of the step, with the motion from an earlier moment.
func drawSpan(p *Player, from, to lines.Moment) diagram.Picture {
	step := p.stepView(p.Shown(), p.subject())
	if p.Live != nil {
		step.Origin, step.Events = p.LiveScreen().FollowedStep().Stretch()
	}
	return step.Span(from, to)
}

// lineMove returns the motion from the previous line to the current one.
func lineMove(p *Player) Move {
	s := &p.sourcePanel
	from, to, speed := p.walked.moment, s.Step.Moment(s.Position), p.Head.Speed
	if to.Before(from) {
		from, to, speed = to, from, rewind
	}
	end := drawSpan(p, from, to)
	return playback(lineWalk, Picture{end.Shapes, end.W, end.H, p.Spoken()}, end.Acts(), speed)
}
