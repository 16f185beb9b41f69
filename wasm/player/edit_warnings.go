package player

import (
	"slices"

	"github.com/informerscope/informerscope/scenarios"
)

// subjectWarnings are those of one scenario in one language. Finding them runs the scenario again.
type subjectWarnings struct {
	file *scenarios.Lesson
	lang string
	all  []*scenarios.Error
}

// Warnings returns the lines of the scenario that are valid but probably do not do what the author expects.
func (e *Editor) Warnings(lang string) []*scenarios.Error {
	if e.file == nil {
		return nil
	}
	if ranQuickly := e.shown && e.work <= editWork; !ranQuickly {
		return e.file.Warnings(lang)
	}
	if e.subjects.file != e.file || e.subjects.lang != lang {
		e.subjects = subjectWarnings{e.file, lang, e.file.SubjectWarnings(lang)}
	}
	return slices.Concat(e.file.Warnings(lang), e.subjects.all)
}
