package catalog

import (
	"sync"

	"github.com/informerscope/informerscope/scenarios"
)

// parsed holds the results of Scenario by id.
var parsed sync.Map

// Scenario returns the figure's scenario with its translations, or nil if there is no such figure. Do not modify it.
func (f Figure) Scenario() *scenarios.Lesson {
	known, ok := parsed.Load(f.ID)
	if !ok {
		_, l, _ := f.load() // a test loads every figure
		known, _ = parsed.LoadOrStore(f.ID, l)
	}
	return known.(*scenarios.Lesson)
}

// Title returns the figure's title in a language, or "" if there is no such figure.
func (f Figure) Title(lang string) string {
	if l := f.Scenario(); l != nil {
		return l.Text(lang, "title")
	}
	return ""
}
