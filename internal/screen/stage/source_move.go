package stage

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

func (sr *Source) momentOf() lineMoment {
	s := &sr.Panel
	if s.Position == 0 || sr.Hash.Line == "" || s.place != sr.SourcePlaceOf() {
		return lineMoment{}
	}
	return lineMoment{s.Step.Moment(s.Position), true}
}

// update handles a message of the panel, and reports whether it is one.
func (sr *Source) update(msg any) bool {
	s := &sr.Panel
	switch m := msg.(type) {
	case sourcepanel.Move:
		sr.moveLine(m)
	case sourcepanel.Jump:
		if step := sr.SourceStep(); step != nil {
			sr.goLine(min(m.Position, step.Len()))
		}
	case sourcepanel.Choose:
		sr.Hash.Func = m.Func
		sr.Hash.Line = ""
		s.isChosen = true
	case sourcepanel.Unfold:
		s.Unfolded = !s.Unfolded
	case sourcepanel.Retry:
		s.Library = nil
		s.isRequested = false
	case sourcepanel.Toggle:
		if sr.ShowsSource() {
			sr.Hash.Code = ""
		} else {
			sr.openSource()
		}
	default:
		return false
	}
	return true
}

// moveLine goes to a neighbouring line, which can be in a neighbouring step. It opens a closed panel instead.
func (sr *Source) moveLine(move sourcepanel.Move) {
	s := &sr.Panel
	if !sr.ShowsSource() || sr.SourceStep() == nil {
		sr.openSource()
		return
	}
	if position := s.Target(move); position > 0 {
		sr.goLine(position)
		return
	}
	was := s.place
	line := sr.Hash.Line
	switch {
	case move.By < 0:
		sr.Mode().Back()
	case sr.Gate() != nil: // its answers would appear under the pointer, in the place of Next line
		sr.Mode().Seek(sr.Head().Step + 1)
	default:
		sr.Mode().Next()
	}
	sr.Hash.Line = line // it stays if there is no such step
	sr.Loop.Sync()
	sr.Sync()
	if s.place == was || sr.SourceStep() == nil || s.Step.Len() == 0 {
		return
	}
	if move.By < 0 {
		sr.goLine(s.Step.Len())
		return
	}
	sr.goLine(1)
	if !sr.IsStreaming() { // the API server can act before the first line
		sr.Walked = Walk{What: lineWalk, moment: s.Step.Walk.Start}
	}
}

// goLine pauses at a position of the step. If the diagram changes between two lines, its tokens move.
func (sr *Source) goLine(position int) {
	s := &sr.Panel
	if c, _ := sr.Transport.Controls(); c.Playing {
		sr.Mode().Toggle()
	}
	if sr.Head().Part > 0 {
		sr.Head().SeekPart(0)
	}
	from := sr.momentOf()
	sr.Ask.Open = false
	sr.Walked = Walk{}
	sr.Hash.Line = s.Step.Link(position)
	s.Position = position
	if sr.momentOf() == from {
		return // a token that is on its way goes on
	}
	sr.Stop()
	sr.Canvas.painted = pictureKey{}
	if from.isInside {
		sr.Walked = Walk{What: lineWalk, moment: from.Moment}
	}
}

// finishLines plays the rest of a step that stands at a line, and reports whether there was a rest.
func (sr *Source) finishLines() bool {
	s := &sr.Panel
	hasRest := sr.momentOf().isInside && s.Position < s.Step.Len()
	if hasRest {
		sr.goLine(0)
	}
	return hasRest
}

// drawSpan returns the diagram at a moment of the step, with the motion from an earlier moment.
func (sr *Source) drawSpan(from, to lines.Moment) diagram.Picture {
	step := sr.Canvas.ShownStep()
	if sr.IsStreaming() {
		step.Origin, step.Events = sr.Stream.FollowedStep().Stretch()
	}
	return step.Span(from, to)
}

// lineSpan returns the diagram with the motion between the previous line and the current one, and its speed.
func (sr *Source) lineSpan() (diagram.Picture, float64) {
	from, to := sr.Walked.moment, sr.Panel.Step.Moment(sr.Panel.Position)
	if to.Before(from) {
		return sr.drawSpan(to, from), rewind
	}
	return sr.drawSpan(from, to), sr.Head().Speed
}
