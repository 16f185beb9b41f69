// Package handout prints a class plan for its students. A handout has no teacher's notes, and only its last page has
// answers.
package handout

import (
	"cmp"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
)

// PageName is the page of a handout. The parameter of names a plan, and s or src names a single lesson.
var PageName = route.Add(route.Page{Name: route.HandoutPage, InPlans: true, StartsAtTop: true})

// Page is the screen of a handout.
type Page struct {
	*screen.Context
	// Plan returns the plan that the link names, or nil.
	Plan func() *plan.Plan
	// Files loads the lesson of the parameter src. A static site links to its own lessons in that way.
	Files *files.Loader

	sheet *sheet     // nil without a plan
	from  *plan.Plan // of the sheet
	made  int        // counts the sheets, so that the view can tell them apart
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch msg.(type) {
	case screen.Open:
		if p.Files.Missing() {
			p.Files.Bring()
		}
		p.follow()
	case screen.Changed: // the plan or the language can change while the page is open
		p.follow()
	case screen.Leave:
		p.StopTimer(PageName)
		p.sheet, p.from = nil, nil
	default:
		return false
	}
	return true
}

// Link implements [screen.Screen].
func (*Page) Link(*route.Hash) {}

// follow starts a new sheet if the plan or the language has changed.
func (p *Page) follow() {
	named := p.named()
	if named == nil {
		p.StopTimer(PageName)
		p.sheet, p.from = nil, nil
		return
	}
	hasSheet := p.sheet != nil && p.sheet.lang == p.Lang()
	isCurrent := hasSheet && (named == p.from || named.JSON() == p.from.JSON())
	p.from = named
	if isCurrent {
		return
	}
	p.sheet = newSheet(named, p.Lang(), p.PlainT)
	p.made++
	p.drawLater()
}

// drawLater draws one part on each tick of a timer, so that the page responds while a long plan is drawn.
func (p *Page) drawLater() {
	p.StartTimer(PageName, time.Millisecond, func() {
		p.sheet.drawNext()
		if !p.sheet.isDrawn() {
			p.drawLater()
		}
	})
}

func (p *Page) named() *plan.Plan {
	if !p.Hash.File {
		return p.Plan()
	}
	l := p.Files.FindLesson()
	if l == nil || p.Files.Missing() {
		return nil
	}
	f := p.Files.KeptFile()
	stop := &plan.Stop{
		Link: route.Hash{Page: "lesson", Lesson: l.ID, File: true}.String(),
		File: &plan.File{Name: f.Name, Text: f.Text, Prose: f.Prose},
	}
	if len(quiz.Questions(l)) == 0 { // a lesson's title often answers its questions
		stop.Name = cmp.Or(l.Text(p.Lang(), "title"), l.ID)
	}
	return &plan.Plan{Format: plan.Format, Stops: []*plan.Stop{stop}}
}
