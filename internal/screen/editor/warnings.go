package editor

import (
	"slices"

	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/scenarios"
)

// subjectWarnings are those of one scenario in one language. Finding them runs the scenario again.
type subjectWarnings struct {
	file *scenarios.Lesson
	lang string
	all  []*scenarios.Error
}

// Warnings returns the lines of the scenario that are valid but probably do not do what the author expects.
func (m *Model) Warnings(lang string) []*scenarios.Error {
	if m.File == nil {
		return nil
	}
	if ranQuickly := m.Shown && m.runner.work <= batchWork; !ranQuickly {
		return m.File.Warnings(lang)
	}
	if m.subjects.file != m.File || m.subjects.lang != lang {
		all := append(m.File.SubjectWarnings(lang), m.File.FuncWarnings(lang, stepview.Called)...)
		m.subjects = subjectWarnings{m.File, lang, all}
	}
	return slices.Concat(m.File.Warnings(lang), m.subjects.all)
}
