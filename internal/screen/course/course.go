// Package course keeps the user's progress and decides what comes next. It has the screens that list the lessons,
// the class plans and the results, and the last two stops of the core path.
package course

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Course is the user's way through the lessons.
type Course struct {
	*stage.Stage
	done       *progress.Record
	stored     screen.Stored    // the text of done
	erased     *progress.Record // by the last reset, until it is undone
	erasedWork []effect.Keep    // restores the quizzes and exercises of erased
	notes      teacherNotes
	plans      plans

	// IsAttendee reports whether the user follows another's class.
	IsAttendee func() bool
}

// Update handles a message of this package, and reports whether msg is one.
func (co *Course) Update(msg screen.Msg) bool {
	m, ok := msg.(interface{ do(*Course) })
	if ok {
		m.do(co)
	}
	return ok
}

var (
	recapPage = route.Add(route.Page{Name: corepath.RecapPage, HandsOn: true, StartsAtTop: true})
	labPage   = route.Add(route.Page{Name: corepath.LabPage, HandsOn: true, StartsAtTop: true})
)

// Pages has the views of the course's screens.
type Pages struct {
	*Course
	Search *search.Dialog
	Quiz   *quiz.Page
	// Chooser returns the button that opens a file.
	Chooser func() *dom.Node
	// Saved returns the status of the last download, and its text if the browser refused it.
	Saved func() (status, text tell.Saying)
}

// Screens returns the screens by the names of their pages.
func (p *Pages) Screens() map[string]screen.Screen {
	page := func(name, class string, body func() []*dom.Node) screen.Static {
		return func() screen.View { return screen.View{Title: p.T(name + ".title"), BodyClass: class, Body: body()} }
	}
	return map[string]screen.Screen{
		"course":  page("course", "course", p.list),
		"result":  page("result", "result", p.result),
		teachPage: watching{page("teach", "teach", p.teach), p.wantTaughtNotes},
		recapPage: page(recapPage, "lab", p.recap),
		labPage:   page(labPage, "lab", p.lab),
	}
}

// watching is a static screen that calls a function after each change.
type watching struct {
	screen.Static
	changed func()
}

func (w watching) Update(msg screen.Msg) bool {
	_, ok := msg.(screen.Changed)
	if ok {
		w.changed()
	}
	return ok
}
