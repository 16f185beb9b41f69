package lesson

import (
	"github.com/informerscope/informerscope/internal/screen/course/lessonload"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// loadLink returns the link to the lesson's load, if it has one. An embed shows only its own lesson.
func (p *Page) loadLink() []*dom.Node {
	load := lessonload.Of(p.Head().Lesson)
	if load == nil || p.Layout() == "embed" {
		return nil
	}
	return []*dom.Node{dom.P().Class("toquiz").Body(load.Anchor(&p.Context))}
}

// loadLinkBelowSide returns the link unless a question needs the room, or the box at the lesson's end has the link.
func (p *Page) loadLinkBelowSide() []*dom.Node {
	if p.QuestionOpen() || p.Ended() && p.AskPlace() == "wide" {
		return nil
	}
	return p.loadLink()
}
