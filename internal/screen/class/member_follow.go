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

// resume takes a presenter who has reloaded the page to the screen of the class.
func (mb *Member) resume(link string) {
	if mb.Hash.Page == "home" && link != "" {
		mb.openShared(link)
	}
	mb.Ask.Open = mb.SharedLink() == link && mb.roomAsks()
}

func (mb *Member) roomAsks() bool { return mb.Model.RoomAsks(mb.ClassEnv()) }

// follow shows the presenter's screen. If that is the step after a vote, it says whether the vote was right.
func (mb *Member) follow(to Follow) {
	head := mb.Head()
	gate := mb.Gate()
	answerStep := -1
	if to.VoteEnded && mb.QuestionOpen() {
		answerStep = head.Step + 1
	}
	if to.Link != "" {
		shown := mb.Hash.Turn
		mb.openShared(to.Link)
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

// openShared opens the presenter's link with this user's display settings.
func (mb *Member) openShared(fragment string) {
	h, _ := route.Parse(fragment)
	route.SetDisplay(&h, mb.Hash.Elsewhere())
	mb.Send(screen.Opened{Hash: h.String()})
	mb.Quiet = false
	mb.Opening = false // so that the address bar is updated
	mb.ByItself = true
	if mb.Head() != nil {
		mb.Head().Playing = false
	}
}

// place returns the link without the selection within a step, which an attendee can change and still follow.
func (mb *Member) place() string {
	h, _ := route.Parse(mb.SharedLink())
	h.Part = 0
	h.View = ""
	h.Token = ""
	h.Zone = ""
	h.Informer = ""
	h.Controller = ""
	h.Line = ""
	h.Func = ""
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

// packOwn compresses the presenter's local scenario once, so that a link can carry it if it is short.
func (mb *Member) packOwn() {
	f := mb.Files.File()
	isScenario := f != nil && f.Lesson != nil
	if isScenario && f != mb.packed.file && mb.OwnFile() {
		mb.Runs++
		mb.packed = packedFile{file: f, n: -mb.Runs} // the editor uses positive numbers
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
	showing := mb.Hash.Stage() && mb.Head() != nil || link.IsDiagnosis(mb.Hash.Page)
	if !showing && c.View.Link == "" {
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
		mb.carry(c.Present(mb.ClassEnv(), mb.SharedLink()))
	} else {
		mb.carry(c.Observe(mb.place(), !mb.ByItself))
	}
}

// SharedLink returns the current link without display settings, or "" if a class cannot share the screen.
func (mb *Member) SharedLink() string {
	staged := mb.Playing() && !route.PageOf(mb.Hash.Page).Private
	if !staged && !mb.handsOn() {
		return ""
	}
	h := *mb.Hash
	h.Part = 0
	mb.Current().Link(&h)
	route.SetDisplay(&h, route.Hash{})
	h.Own = "" // the server passes on only the parameters that it knows
	h.Page = cmp.Or(route.PageOf(h.Page).PlayedAs, h.Page)
	if h.File && h.Src == "" && h.Packed == "" {
		if mb.packed.file != mb.Files.File() || mb.packed.text == "" {
			return ""
		}
		h.Lesson = ""
		h.Packed = mb.packed.text
	}
	return strings.TrimPrefix(h.String(), "#")
}
