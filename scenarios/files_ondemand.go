//go:build ondemand

package scenarios

import (
	"embed"

	"github.com/informerscope/informerscope/internal/chinese"
	"github.com/informerscope/informerscope/internal/ondemand"
)

//go:embed lessons/*.iq glossary.md
var files embed.FS

//go:embed exercises/*.iq
var exerciseFiles embed.FS

var labelsZH, languageZH, errorsZH string

// These are empty until LoadCourse runs.
var (
	course    []*Lesson
	parts     []Part
	exercises []*Exercise
	paths     []Path
	glossary  []*Term
)

// LoadCourse parses the lessons, exercises and glossary. The linker leaves them out of a program that does not call it.
func LoadCourse() {
	course = sorted()
	parts = placed(planned(course))
	exercises = practised()
	paths = walked()
	glossary = written()
	ondemand.Translations.OnLoad(func() {
		for _, l := range course {
			translateBuiltIn(l, lessonFolder+l.ID)
		}
		for _, x := range exercises {
			translateBuiltIn(x.Lesson, "exercises/"+x.ID)
		}
		glossary = written()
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
