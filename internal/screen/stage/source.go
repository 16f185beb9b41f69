package stage

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagram"
	listings "github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	lines "github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Source is the panel with client-go's source.
type Source struct {
	*Stage
	Panel      sourceState
	sourceSeen sourceSeen
}

// ListingsWhat names the request for the listings.
const ListingsWhat = "listings"

// sourceState is the panel's model, and its position in the run.
type sourceState struct {
	sourcepanel.Model
	place       sourcePlace // to which Hash.Line refers
	key         sourceKey   // of Step
	line        string      // Hash.Line after the previous message
	IsLinked    bool        // this message has opened a link
	isRequested bool
	isChosen    bool // the user chose Hash.Func, so it holds for this step only
}

// sourcePlace identifies a step of a timeline, or of a change that Live follows.
type sourcePlace struct {
	Line         *timeline.Timeline
	step, change int
}

// sourceKey is everything that a step's listings depend on.
type sourceKey struct {
	place                sourcePlace
	library              *listings.Library
	plan, function, lang string
}

// SourcePlaceOf returns the step that is shown, or the zero value if it can have no listing.
func (sr *Source) SourcePlaceOf() sourcePlace {
	switch {
	case sr.IsStreaming():
		step := sr.Stream.FollowedStep()
		return sourcePlace{step: step.Number, change: step.Change}
	case sr.Detailed() && !sr.isCompared():
		return sourcePlace{Line: sr.Head().Line, step: sr.Head().Step}
	}
	return sourcePlace{}
}

// OffersSource reports whether the panel is open, or the user can open it.
func (sr *Source) OffersSource() bool {
	hasRoom := !sr.Hash.Embed || sr.ShowsSource()
	return hasRoom && sr.SourcePlaceOf() != sourcePlace{}
}

func (sr *Source) ShowsSource() bool {
	switch {
	case sr.SourcePlaceOf() == sourcePlace{}:
		return false
	case sr.ShowsLoop():
		return sr.Loop.showsTabs() && sr.Loop.loopTab() == loopplay.SourceTab
	case !sr.Has().Guided || sr.HasLoop():
		return sr.Hash.Code == sourcepanel.Tab
	}
	return sr.Code.SideTab() == loopplay.CodeTab && sr.Code.CodeTab() == sourcepanel.Tab
}

func (sr *Source) openSource() {
	sr.Hash.Code = sourcepanel.Tab
	sr.Code.aboutOf = ""
	if sr.ShowsLoop() {
		sr.Loop.Tab = loopplay.SourceTab
	}
}

// SourcePanel returns the panel with client-go's source, or nil if it is closed.
func (sr *Source) SourcePanel() *sourcepanel.Model {
	if !sr.ShowsSource() {
		return nil
	}
	return &sr.Panel.Model
}

// WantListings requests the text of the listings once.
func (sr *Source) WantListings() {
	if s := &sr.Panel; !s.isRequested {
		s.isRequested = true
		sr.Emit(effect.Get{What: ListingsWhat, URL: sr.Env.Web + listings.File})
	}
}

// Sync brings the panel up to date with the playhead and the link.
func (sr *Source) Sync() {
	s := &sr.Panel
	h := &sr.Hash
	was := *s
	from := sr.momentOf()
	s.place = sr.SourcePlaceOf()
	s.Position = 0
	s.IsLinked = false
	switch {
	case sr.IsStreaming() && (s.place != was.place || was.IsLinked): // a link cannot name a followed change
		h.Line, h.Func = "", ""
	case was.IsLinked || was.place == sourcePlace{}: // a link's file can arrive later
		s.isChosen = s.isChosen && h.Func == was.key.function
		namesOtherTab := h.Code != "" && h.Code != sourcepanel.Tab
		if h.Line != "" || h.Func != "" && !namesOtherTab {
			sr.openSource()
		}
	case s.place != was.place && s.isChosen:
		h.Line, h.Func = "", ""
	case s.place != was.place || !sr.ShowsSource() || sr.Head().Part > 0:
		h.Line = ""
	}
	if !sr.ShowsSource() {
		return
	}
	sr.WantListings()
	if sr.SourceStep() != nil {
		sr.findLine(from)
	}
}

// findLine stands at the link's line. If the link has moved within the step, as in a class, the tokens follow.
func (sr *Source) findLine(from lineMoment) {
	s := &sr.Panel
	h := &sr.Hash
	s.Position = s.Step.Find(h.Line)
	switch {
	case s.Position == 0:
		if h.Line != "" && h.Line != s.line { // the app's own links to another engine or step keep the line
			sr.Say(tell.Message("listing.link.line", "line", route.Short(h.Line)), true)
		}
		h.Line = ""
	case sr.Head().Part > 0:
		sr.Head().SeekPart(0)
	case from.isInside && from != sr.momentOf():
		sr.Walked = Walk{What: lineWalk, moment: from.Moment}
	case sr.Walked.What != lineWalk:
		sr.Walked = Walk{}
	}
	s.line = h.Line
}

// SourceStep returns the listings of the step that is shown, or nil if there is none or the text is loading.
func (sr *Source) SourceStep() *listings.Step {
	s := &sr.Panel
	key := sourceKey{sr.SourcePlaceOf(), s.Library, sr.Plan(), sr.Hash.Func, sr.Lang()}
	switch {
	case key == s.key:
	case s.Library == nil || key.place == sourcePlace{}:
		s.Step = nil
	case sr.IsStreaming():
		s.Step = sr.Stream.FollowedStep().Listings(s.Library, key.function)
	default:
		author := sr.AuthorOf(sr.Head().Step)
		author.Func = cmp.Or(key.function, author.Func)
		s.Step = listings.NewStep(s.Library, stepview.Walk(sr.Head().Line, sr.Head().Step), key.plan, author)
	}
	s.key = key
	return s.Step
}

// AuthorOf returns what the scenario says about a step. A branch has only what holds for the whole scenario.
func (sr *Source) AuthorOf(step int) upstream.Author {
	const wholeScenario = -1
	h := sr.Head()
	isPress := sr.IsPressed() && step > sr.LessonStep()
	if isPress || h.Run == nil && step > h.Told() {
		step = wholeScenario
	}
	return cmp.Or(h.Run, h.BaseRun).Author(step, sr.Lang())
}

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
	if sr.ShowsLoop() {
		sr.Loop.Tab = loopplay.SourceTab // the next step may open on another tab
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
