package class

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// handsOn reports whether the screen is one that a class shares, but in which each attendee acts alone.
func (mb *Member) handsOn() bool {
	h := mb.Hash
	if link.IsDiagnosis(h.Page) {
		return link.IsPublished(h.Viewer.Source)
	}
	return route.PageOf(h.Page).HandsOn && h.Of != route.MissedQuiz || mb.Playground.InExercise()
}

// needsToken reports whether the screen shows a cluster that attendees can read only with the server's token.
// The class never sends the token. The presenter has one if the server requires it.
func (mb *Member) needsToken() bool {
	if mb.Hash.Page != link.LivePage {
		return false
	}
	hasToken := mb.Kept(tokenKey) != ""
	if mb.Model.Leads {
		return hasToken
	}
	_, state := splitState(mb.Model.View.Link)
	return state.Has(lockedState) && !hasToken
}

// lockedState tells attendees that the presenter's screen needs the server's token.
const lockedState = "locked"

// Unshared reports whether a presenter looks at what the class cannot see.
func (mb *Member) Unshared() bool { return mb.IsPresenter() && !CanShare(mb.SharedLink()) }

// SharedLink returns the current link without display settings, or "" if a class cannot share the screen.
func (mb *Member) SharedLink() string {
	h := mb.sharedHash()
	if h.Page == "" {
		return ""
	}
	var state url.Values
	if shared, ok := mb.Current().(screen.Shared); ok {
		state = shared.SharedState()
	} else if mb.IsPresenter() && mb.needsToken() {
		state = url.Values{lockedState: {"true"}}
		h.Token = "" // it is the name of an object in the cluster
	}
	fragment := strings.Trim(h.String(), "#&")
	if names := mb.sharedFiles(); len(names) > 0 {
		fragment += filesParam + strings.Join(names, ".")
	}
	if len(state) > 0 {
		fragment += stateParam + url.QueryEscape(state.Encode())
	}
	return fragment
}

// sharedHash returns the shared link without the screen's state, or the zero Hash.
func (mb *Member) sharedHash() route.Hash {
	staged := mb.Playing() && !route.PageOf(mb.Hash.Page).Private
	if !staged && !mb.handsOn() {
		return route.Hash{}
	}
	h := mb.Hash
	h.Part = 0
	mb.Current().Link(&h)
	route.SetDisplay(&h, route.Hash{})
	h.Own = "" // the server passes on only the parameters that it knows
	h.Page = cmp.Or(route.PageOf(h.Page).PlayedAs, h.Page)
	if mb.Shows(mb.Quiz) {
		h.Step = mb.Quiz.Moment() // so that the server starts a new vote for each question
	}
	_, isOwn := mb.ownScenario()
	switch {
	case isOwn: // attendees download it as their own file
		h.Lesson, h.File, h.Src, h.Packed, h.Prose = "", true, "", "", ""
	case h.File && h.Src == "":
		return route.Hash{}
	}
	return h.WithoutComments()
}
