//go:build ondemand

package scenarios

import (
	"embed"

	"github.com/informerscope/informerscope/internal/ondemand"
)

//go:embed *.iq glossary.md
var files embed.FS

//go:embed exercises/*.iq
var exerciseFiles embed.FS

var labelsZH, languageZH, errorsZH string

func init() {
	ondemand.Translations.OnLoad(func() {
		for _, l := range course {
			translateBuiltIn(l, l.ID)
		}
		for _, x := range exercises {
			translateBuiltIn(x.Lesson, "exercises/"+x.ID)
		}
		glossary = written()
		labelsZH, _ = Files("labels.zh.txt")
		languageZH, _ = Files("language.zh.txt")
		errorsZH, _ = Files("errors.zh.txt")
		errorClauses["zh"] = readLabels(errorsZH)
		labels["zh"], explanations["zh"] = readLabels(labelsZH), readExplanations(languageZH)
	})
}
