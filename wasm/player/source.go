package player

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/stepview"
	"github.com/informerscope/informerscope/internal/upstream"
	listings "github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file keeps the panel with client-go's source at the playhead. source_move.go handles its messages.

// listingsWhat names the request for the listings.
const listingsWhat = "listings"

// sourceState is what the player keeps for the panel.
type sourceState struct {
	sourcepanel.Model
	place       sourcePlace // to which Hash.Line refers
	key         sourceKey   // of Step
	line        string      // Hash.Line after the previous message
	isLinked    bool        // this message has opened a link
	isRequested bool
	isChosen    bool // the user chose Hash.Func, so it holds for this step only
}

// sourcePlace identifies a step of a timeline, or of a change that Live follows.
type sourcePlace struct {
	line         *model.Timeline
	step, change int
}

// sourceKey is everything that a step's listings depend on.
type sourceKey struct {
	place                sourcePlace
	library              *listings.Library
	plan, function, lang string
}

// sourcePlaceOf returns the step that is shown, or the zero value if it can have no listing.
func sourcePlaceOf(p *Player) sourcePlace {
	switch {
	case p.Live != nil:
		step := p.LiveScreen().FollowedStep()
		return sourcePlace{step: step.Number, change: step.Change}
	case p.Detailed() && p.Compared() == nil:
		return sourcePlace{line: p.Head.Line, step: p.Head.Step}
	}
	return sourcePlace{}
}

// offersSource reports whether the panel is open, or the user can open it.
func offersSource(p *Player) bool {
	hasRoom := !p.Hash.Embed || showsSource(p)
	return hasRoom && sourcePlaceOf(p) != sourcePlace{}
}

func showsSource(p *Player) bool {
	switch {
	case sourcePlaceOf(p) == sourcePlace{}:
		return false
	case p.showsLoop():
		isInView := p.Layout() != "embed" || p.HasCode() || p.loop.whyOpen
		return isInView && p.loopTab() == loopplay.SourceTab
	case p.Hash.Page != "lesson" || p.hasLoop():
		return p.Hash.Code == sourcepanel.Tab
	}
	return p.SideTab() == loopplay.CodeTab && p.CodeTab() == sourcepanel.Tab
}

func openSource(p *Player) {
	p.Hash.Code, p.aboutOf = sourcepanel.Tab, ""
	if p.showsLoop() {
		p.loop.tab = loopplay.SourceTab
	}
}

// SourcePanel returns the panel with client-go's source, or nil if it is closed. The type is internal to this
// module, and its API can change.
func SourcePanel(p *Player) *sourcepanel.Model {
	if !showsSource(p) {
		return nil
	}
	return &p.sourcePanel.Model
}

// wantListings requests the text of the listings once.
func wantListings(p *Player) {
	if s := &p.sourcePanel; !s.isRequested {
		s.isRequested = true
		p.emit(Get{What: listingsWhat, URL: p.env.Web + listings.File})
	}
}

// followSource brings the panel up to date with the playhead and the link.
func followSource(p *Player) {
	s, h := &p.sourcePanel, &p.Hash
	was := *s
	from := momentOf(p)
	s.place, s.Position, s.isLinked = sourcePlaceOf(p), 0, false
	switch {
	case p.Live != nil && (s.place != was.place || was.isLinked): // a link cannot name a followed change
		h.Line, h.Func = "", ""
	case was.isLinked || was.place == sourcePlace{}: // a link's file can arrive later
		s.isChosen = s.isChosen && h.Func == was.key.function
		namesOtherTab := h.Code != "" && h.Code != sourcepanel.Tab
		if h.Line != "" || h.Func != "" && !namesOtherTab {
			openSource(p)
		}
	case s.place != was.place && s.isChosen:
		h.Line, h.Func = "", ""
	case s.place != was.place || !showsSource(p) || p.Head.Part > 0:
		h.Line = ""
	}
	if !showsSource(p) {
		return
	}
	wantListings(p)
	if sourceStep(p) != nil {
		findLine(p, from)
	}
}

// findLine stands at the link's line. If the link has moved within the step, as in a class, the tokens follow.
func findLine(p *Player, from lineMoment) {
	s, h := &p.sourcePanel, &p.Hash
	s.Position = s.Step.Find(h.Line)
	switch {
	case s.Position == 0:
		if h.Line != "" && h.Line != s.line { // the app's own links to another engine or step keep the line
			p.say(tell.Message("listing.link.line", "line", short(h.Line)), true)
		}
		h.Line = ""
	case p.Head.Part > 0:
		p.Head.SeekPart(0)
	case from.isInside && from != momentOf(p):
		p.walked = walk{what: lineWalk, moment: from.Moment}
	case p.walked.what != lineWalk:
		p.walked = walk{}
	}
	s.line = h.Line
}

// sourceStep returns the listings of the step that is shown, or nil if there is none or the text is loading.
func sourceStep(p *Player) *listings.Step {
	s := &p.sourcePanel
	key := sourceKey{sourcePlaceOf(p), s.Library, p.Plan(), p.Hash.Func, p.Lang()}
	switch {
	case key == s.key:
	case s.Library == nil || key.place == sourcePlace{}:
		s.Step = nil
	case p.Live != nil:
		s.Step = p.LiveScreen().FollowedStep().Listings(s.Library, key.function)
	default:
		author := authorOf(p, p.Head.Step)
		author.Func = cmp.Or(key.function, author.Func)
		s.Step = listings.NewStep(s.Library, stepview.Walk(p.Head.Line, p.Head.Step), key.plan, author)
	}
	s.key = key
	return s.Step
}

// authorOf returns what the scenario says about a step. A branch has only what holds for the whole scenario.
func authorOf(p *Player, step int) upstream.Author {
	const wholeScenario = -1
	h := p.Head
	isPress := isPressed(p) && step > p.lessonStep()
	if isPress || h.Run == nil && step > h.Told() {
		step = wholeScenario
	}
	return cmp.Or(h.Run, h.BaseRun).Author(step, p.Lang())
}
