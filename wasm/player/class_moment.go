package player

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// This file translates between the player's screens and the links that a class shares.

// resume takes a presenter who has reloaded the page to the screen of the class.
func (p *Player) resume(link string) {
	if p.Hash.Page == "home" && link != "" {
		p.goWith(link)
	}
	p.Ask.Open = p.moment() == link && p.roomAsks()
}

func (p *Player) roomAsks() bool { return p.Class.RoomAsks(p.classEnv()) }

// followClass shows the presenter's screen. If that is the step after a vote, it says whether the vote was right.
func (p *Player) followClass(to class.Follow) {
	head, gate := p.Head, p.Gate()
	answerStep := -1
	if to.VoteEnded && p.QuestionOpen() {
		answerStep = head.Step + 1
	}
	if shown := p.Hash.Turn; to.Link != "" {
		p.goWith(to.Link)
		if p.InTurn() && p.Hash.Turn != shown && p.Head.Part == 0 {
			p.playTurn()
		}
	}
	if p.Class.View.Question > 0 { // a vote ends the attendee's own action
		p.endTurn()
	}
	if answerStep >= 0 && p.Head == head && head.Step == answerStep {
		if to.Vote >= 0 {
			p.answered(gate, answerStep, to.Vote)
		} else {
			p.Ask.Told = answerStep
		}
	}
	p.Ask.Open = p.roomAsks()
}

// goWith shows a moment of somebody else's the way this page's reader wants to see it.
func (p *Player) goWith(moment string) {
	h, _ := Parse(moment)
	k := p.Hash.elsewhere()
	h.Lang, h.Theme, h.Embed, h.Code, h.Side, h.Speed, h.Predict, h.Present, h.Frame = k.Lang, k.Theme, k.Embed, k.Code, k.Side, k.Speed, k.Predict, k.Present, k.Frame
	Opened{h.String()}.do(p)
	p.quiet, p.opening, p.byItself = false, false, true // the address follows
	if p.Head != nil {
		p.Head.Playing = false
	}
}

// place is the moment without what leads the eye within a step: who looks there still follows.
func (p *Player) place() string {
	h, _ := Parse(p.moment())
	h.Part, h.View, h.Token, h.Zone, h.Informer, h.Controller = 0, "", "", "", "", ""
	h.Line, h.Func = "", ""
	h.Turn = "" // an action returns to its step
	h.Viewer = viewerLink{Source: h.Viewer.Source}
	return h.String()
}

// handsOn reports whether the screen is one that a class shares, but in which each attendee acts alone.
func (p *Player) handsOn() bool {
	h := p.Hash
	if link.IsDiagnosis(h.Page) {
		return link.IsPublished(h.Viewer.Source)
	}
	isPathPage := corepath.Stop{Page: h.Page}.Position() > 0
	return isPathPage || h.Page == "quiz" && h.Of != quiz.Missed
}

// moment is the link to what is shown, without how its reader wants to see it; "" where there is nothing to be shared.
func (p *Player) moment() string {
	staged := p.Hash.Stage() && (p.Head != nil || p.Hash.Page == "live") && p.Hash.Page != "trace"
	if !staged && !p.handsOn() {
		return ""
	}
	h := p.Hash
	h.Part = 0
	p.mode().address(&h)
	p.textOf(&h)
	h.Lang, h.Theme, h.Embed, h.Code, h.Side, h.Speed, h.Predict, h.Present, h.Frame = "", "", false, "", "", "", "", false, Frame{}
	if h.Page == "edit" {
		h.Page = "lesson"
	}
	if h.File && h.Src == "" && h.Packed == "" {
		if p.File == nil || p.File.packed == "" {
			return ""
		}
		h.Lesson, h.Packed = "", p.File.packed
	}
	return strings.TrimPrefix(h.String(), "#")
}

// inClass compares what is shown with what the class has, after each message.
func (p *Player) inClass() {
	c := p.Class
	if c == nil || c.State != class.Here {
		return
	}
	if c.Leads {
		p.packOwn()
		p.carryClass(c.Present(p.classEnv(), p.moment()))
	} else {
		p.carryClass(c.Observe(p.place(), !p.byItself))
	}
}

// packOwn packs the scenario that a presenter has opened, once: if it is short, a link brings it to the class.
func (p *Player) packOwn() {
	if f := p.File; f != nil && f.Lesson != nil && f.packs == 0 && p.OwnFile() {
		p.runs++
		f.packs = -p.runs // the editor's have numbers of their own
		p.emit(editor.Compress{N: f.packs, Text: f.Text})
	}
}

// byItself reports whether a message comes by itself, and not from the reader.
func byItself(m Msg) bool {
	switch m.(type) {
	case class.Connected, class.Frame, class.Disconnected, effect.Got, live.WatchOpened, live.WatchFrame, live.WatchClosed, Arrived, Resized, Preferred, Started, FileRead, effect.Hidden:
		return true
	}
	return false
}

// Unshared reports whether a presenter looks at what the class cannot see. Before the class has begun,
// the pages for reading do not count.
func (p *Player) Unshared() bool {
	c := p.Class
	if c == nil || !c.Leads {
		return false
	}
	if showing := p.Hash.Stage() && p.Head != nil || link.IsDiagnosis(p.Hash.Page); !showing && c.View.Link == "" {
		return false
	}
	return !class.CanShare(p.moment())
}
