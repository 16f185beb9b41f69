package class

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// This file translates between the player's screens and the links that a class shares.

// resume takes a presenter who has reloaded the page to the screen of the class.
func (mb *Member) resume(link string) {
	if mb.Hash.Page == "home" && link != "" {
		mb.goWith(link)
	}
	mb.Ask.Open = mb.SharedLink() == link && mb.roomAsks()
}

func (mb *Member) roomAsks() bool { return mb.Model.RoomAsks(mb.ClassEnv()) }

// followClass shows the presenter's screen. If that is the step after a vote, it says whether the vote was right.
func (mb *Member) followClass(to Follow) {
	head, gate := mb.Head(), mb.Gate()
	answerStep := -1
	if to.VoteEnded && mb.QuestionOpen() {
		answerStep = head.Step + 1
	}
	if shown := mb.Hash.Turn; to.Link != "" {
		mb.goWith(to.Link)
		if mb.InTurn() && mb.Hash.Turn != shown && mb.Head().Part == 0 {
			mb.PlayTurn()
		}
	}
	if mb.Model.View.Question > 0 { // a vote ends the attendee's own action
		mb.EndTurn()
	}
	if answerStep >= 0 && mb.Head() == head && head.Step == answerStep {
		if to.Vote >= 0 {
			mb.Lesson.Answered(gate, answerStep, to.Vote)
		} else {
			mb.Ask.Told = answerStep
		}
	}
	mb.Ask.Open = mb.roomAsks()
}

// goWith shows a moment of somebody else's the way this page's reader wants to see it.
func (mb *Member) goWith(moment string) {
	h, _ := route.Parse(moment)
	k := mb.Hash.Elsewhere()
	h.Lang, h.Theme, h.Embed, h.Code, h.Side, h.Speed, h.Predict, h.Present, h.Frame = k.Lang, k.Theme, k.Embed, k.Code, k.Side, k.Speed, k.Predict, k.Present, k.Frame
	mb.Send(screen.Opened{Hash: h.String()})
	mb.Quiet, mb.Opening, mb.ByItself = false, false, true // the address follows
	if mb.Head() != nil {
		mb.Head().Playing = false
	}
}

// place is the moment without what leads the eye within a step: who looks there still follows.
func (mb *Member) place() string {
	h, _ := route.Parse(mb.SharedLink())
	h.Part, h.View, h.Token, h.Zone, h.Informer, h.Controller = 0, "", "", "", "", ""
	h.Line, h.Func = "", ""
	h.Turn = "" // an action returns to its step
	h.Viewer = link.Link{Source: h.Viewer.Source}
	return h.String()
}

// handsOn reports whether the screen is one that a class shares, but in which each attendee acts alone.
func (mb *Member) handsOn() bool {
	h := *mb.Hash
	if link.IsDiagnosis(h.Page) {
		return link.IsPublished(h.Viewer.Source)
	}
	return route.PageOf(h.Page).HandsOn && h.Of != quiz.Missed
}

// packOwn packs the scenario that a presenter has opened, once: if it is short, a link brings it to the class.
func (mb *Member) packOwn() {
	if f := mb.Files.File(); f != nil && f.Lesson != nil && f != mb.packed.file && mb.OwnFile() {
		mb.Runs++
		mb.packed = packedFile{file: f, n: -mb.Runs} // the editor's have numbers of their own
		mb.Emit(editor.Compress{N: mb.packed.n, Text: f.Text})
	}
}

// Unshared reports whether a presenter looks at what the class cannot see. Before the class has begun,
// the pages for reading do not count.
func (mb *Member) Unshared() bool {
	c := mb.Model
	if c == nil || !c.Leads {
		return false
	}
	if showing := mb.Hash.Stage() && mb.Head() != nil || link.IsDiagnosis(mb.Hash.Page); !showing && c.View.Link == "" {
		return false
	}
	return !CanShare(mb.SharedLink())
}

// Sync compares what is shown with what the class has, after each message.
func (mb *Member) Sync() {
	c := mb.Model
	if c == nil || c.State != Here {
		return
	}
	if c.Leads {
		mb.packOwn()
		mb.carryClass(c.Present(mb.ClassEnv(), mb.SharedLink()))
	} else {
		mb.carryClass(c.Observe(mb.place(), !mb.ByItself))
	}
}

// SharedLink is the link to what is shown, without how its reader wants to see it; "" where there is nothing to be shared.
func (mb *Member) SharedLink() string {
	staged := mb.Playing() && !route.PageOf(mb.Hash.Page).Private
	if !staged && !mb.handsOn() {
		return ""
	}
	h := *mb.Hash
	h.Part = 0
	mb.Current().Link(&h)
	h.Lang, h.Theme, h.Embed, h.Code, h.Side, h.Speed, h.Predict, h.Present, h.Frame = "", "", false, "", "", "", "", false, route.Frame{}
	h.Page = cmp.Or(route.PageOf(h.Page).PlayedAs, h.Page)
	if h.File && h.Src == "" && h.Packed == "" {
		if mb.packed.file != mb.Files.File() || mb.packed.text == "" {
			return ""
		}
		h.Lesson, h.Packed = "", mb.packed.text
	}
	return strings.TrimPrefix(h.String(), "#")
}
