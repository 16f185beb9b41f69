// Package lessontitle gives the titles of the lessons to the diagnosis program, which links to lessons
// but does not contain them.
package lessontitle

import (
	"cmp"
	"encoding/base64"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// linked is the table in base 64. The linker sets it in the web app.
var linked string

// table has a line for each lesson and language: the id, the language and the title, separated by tabs.
func table() string {
	var lines strings.Builder
	for _, l := range scenarios.List() {
		for _, lang := range scenarios.Languages {
			lines.WriteString(l.ID + "\t" + lang + "\t" + l.Place() + " · " + l.Text(lang, "title") + "\n")
		}
	}
	return lines.String()
}

// LinkerFlag returns the flag that puts the titles into a program.
func LinkerFlag() string {
	return "-X github.com/informerscope/informerscope/internal/ui/lessontitle.linked=" + base64.StdEncoding.EncodeToString([]byte(table()))
}

// Of returns a lesson's position in the course and its title, or "" if there is no such lesson.
func Of(id, lang string) string {
	decoded, _ := base64.StdEncoding.DecodeString(linked) // LinkerFlag encoded it
	for line := range strings.Lines(cmp.Or(string(decoded), table())) {
		if title, ok := strings.CutPrefix(line, id+"\t"+lang+"\t"); ok {
			return strings.TrimSuffix(title, "\n")
		}
	}
	return ""
}
