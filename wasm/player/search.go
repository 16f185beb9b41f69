package player

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/search/funcsearch"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

// Found is the result of the course page's search. An empty query matches everything.
type Found struct {
	all     bool
	lang    string
	results search.Results
}

// Found runs the course page's search.
func (p *Player) Found() Found {
	return Found{all: strings.TrimSpace(p.Find) == "", lang: p.Lang(), results: search.Find(p.Find)}
}

func (f Found) index(l *scenarios.Lesson) int {
	return slices.IndexFunc(f.results.Steps, func(s search.Step) bool { return s.Lesson == l })
}

// Lesson reports whether the lesson is among the results.
func (f Found) Lesson(l *scenarios.Lesson) bool { return f.all || f.index(l) >= 0 }

// Line returns the caption of the lesson's matching step as plain text, or "" if there is none.
func (f Found) Line(l *scenarios.Lesson) string {
	if i := f.index(l); i >= 0 {
		return plain(f.results.Steps[i].Caption(f.lang))
	}
	return ""
}

// Exercise reports whether the exercise is among the results.
func (f Found) Exercise(x *scenarios.Exercise) bool {
	return f.all || slices.Contains(f.results.Exercises, x)
}

// Terms returns the matching glossary entries. An empty query has none.
func (f Found) Terms() []*scenarios.Term { return f.results.Terms }

// FindOpen opens the best result of the search dialog, or of the course page if the dialog is
// closed. It does nothing if the results come with a note that the user should read first.
type FindOpen struct{}

func (FindOpen) do(p *Player) {
	query := p.Find
	if p.Lookup.Panel == SearchPanel {
		query = p.Lookup.Query
	}
	if functions := funcsearch.Find(query); functions.Leads {
		ShowLookup{}.do(p)
		p.follow(p.Link(FuncHash(functions.Hits[0].Place)))
		return
	}
	if r := search.Find(query); r.Covered() && len(r.Steps) > 0 && !slices.ContainsFunc(r.Topics, hasGap) {
		ShowLookup{}.do(p)
		p.follow(p.Link(StepHash(r.Steps[0])))
	}
}

func hasGap(t search.TopicMatch) bool { return t.Coverage != search.Covered }

// StepHash returns the link to a search result.
func StepHash(s search.Step) Hash {
	if s.Lesson == nil {
		return Hash{Page: starthere.Page, Step: s.N}
	}
	return Hash{Page: "lesson", Lesson: s.Lesson.ID, Step: s.N, Queue: s.Queue, Engine: s.Engine}
}

// FuncHash returns the link to a function's listing. The type of at is internal to this module, and can change.
func FuncHash(at funcsearch.Place) Hash {
	h := Hash{Page: "lesson", Step: at.Step, Engine: at.Engine, Queue: at.Queue, Code: sourcepanel.Tab, Func: at.Func.Name}
	if at.Lesson == nil {
		h.Lesson = at.Figure.ID
	} else {
		h.Lesson = at.Lesson.ID
	}
	return h
}

// Stood returns the course page's query at the time the page was opened. Rendering the current
// query instead would overwrite what the user is typing.
func (p *Player) Stood() string { return p.stood }
