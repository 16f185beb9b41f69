package diagnosis

import (
	_ "embed"
	"strings"
)

// titles has a line for each lesson and language: the id, the language and the title, separated by tabs.
// TestTitlesAreCurrent generates it, because this program links to lessons but does not contain them.
//
//go:embed titles.tsv
var titles string

// lessonTitle returns a lesson's title, or "" if there is no such lesson.
func lessonTitle(id, lang string) string {
	for line := range strings.Lines(titles) {
		if title, ok := strings.CutPrefix(line, id+"\t"+lang+"\t"); ok {
			return strings.TrimRight(title, "\r\n")
		}
	}
	return ""
}
