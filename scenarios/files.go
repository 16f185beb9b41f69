//go:build !ondemand

package scenarios

import (
	"embed"

	"github.com/informerscope/informerscope/internal/text/lazy"
)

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
	course       = lazy.New(readCatalog)
	exercises    = lazy.New(practised)
	paths        = lazy.New(walked)
	glossary     = lazy.New(written)
	lessonLabels = lazy.New(readLessonLabels)
)
