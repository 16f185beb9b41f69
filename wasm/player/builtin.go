package player

import (
	"github.com/informerscope/informerscope/internal/ui/figures"
	"github.com/informerscope/informerscope/scenarios"
)

// builtIn returns the lesson or the gallery's figure that the parameter s names, or nil.
func builtIn(id string) *scenarios.Lesson {
	if f, isFigure := figures.Find(id); isFigure {
		return f.Scenario()
	}
	return scenarios.Find(id)
}

// builtInSource returns the text of a result of builtIn, for an author to edit.
func builtInSource(l *scenarios.Lesson, lang string) (string, error) {
	if f, isFigure := figures.Find(l.ID); isFigure {
		return f.Source(lang)
	}
	return scenarios.Files(l.ID + ".iq")
}

// isFigure reports whether the link plays one of the gallery's figures.
func (h Hash) isFigure() bool {
	_, found := figures.Find(h.Lesson)
	return found && !h.File && h.Page == "lesson"
}
