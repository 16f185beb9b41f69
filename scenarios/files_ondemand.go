//go:build ondemand

package scenarios

import (
	"embed"

	"github.com/informerscope/informerscope/internal/text/chinese"
	"github.com/informerscope/informerscope/internal/text/lazy"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

//go:embed lessons/*.iq glossary.md
var files embed.FS

//go:embed exercises/*.iq
var exerciseFiles embed.FS

var labelsZH, languageZH, errorsZH string

// These are empty until LoadCourse runs.
var (
	course       *lazy.Value[catalog]
	exercises    *lazy.Value[[]*Exercise]
	paths        *lazy.Value[[]Path]
	glossary     *lazy.Value[[]*Term]
	lessonLabels *lazy.Value[map[labelKey]string]
)

// LoadCourse makes the lessons, exercises and glossary available. The linker leaves them out of a program that does not call it.
func LoadCourse() {
	course = lazy.New(readCatalog)
	exercises = lazy.New(practised)
	paths = lazy.New(walked)
	glossary = lazy.New(written)
	lessonLabels = lazy.New(readLessonLabels)
	ondemand.Translations.OnLoad(func() {
		// Anything that is parsed later gets its translation then.
		for _, lesson := range course.Peek().lessons {
			if l := lesson.Peek(); l != nil {
				translateBuiltIn(l, lessonFolder+l.ID)
			}
		}
		for _, x := range exercises.Peek() {
			translateBuiltIn(x.Lesson, "exercises/"+x.ID)
		}
		glossary = lazy.New(written)
		lessonLabels = lazy.New(readLessonLabels)
	})
}

func init() {
	ondemand.Translations.OnLoad(func() {
		labelsZH, _ = ondemand.Translations.Read("scenarios/labels.zh.txt")
		languageZH, _ = ondemand.Translations.Read("scenarios/language.zh.txt")
		errorsZH, _ = ondemand.Translations.Read("scenarios/errors.zh.txt")
		errorClauses["zh"] = chinese.ReadPatterns(errorsZH)
		labels["zh"], explanations["zh"] = chinese.ReadPatterns(labelsZH), readExplanations(languageZH)
	})
}
