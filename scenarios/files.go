//go:build !ondemand

package scenarios

import "embed"

//go:embed lessons/*.iq lessons/*.md glossary*.md
var files embed.FS

//go:embed exercises
var exerciseFiles embed.FS

//go:embed labels.zh.txt
var labelsZH string

//go:embed language.zh.txt
var languageZH string

//go:embed errors.zh.txt
var errorsZH string

var (
	course    = sorted()
	parts     = placed(planned(course))
	exercises = practised()
	paths     = walked()
	glossary  = written()
)
