// Package notes holds the short texts beside the lines of a listing.
//
// A line without indentation names a function. Each indented line below it has a key, the English text and the
// Chinese text, separated by " | ". A key is a line number with its branch and variant, such as 296+/stray. A
// listing writes "true" or "false" before the note of a branch. {name} stands for a value of the walk.
//
// Below the word "remarks", the keys are names, and the texts are sentences about a whole call or step.
package notes

import (
	"embed"
	"strings"
)

//go:embed *.txt
var files embed.FS

// All returns the content of every file.
func All() string {
	var all strings.Builder
	entries, _ := files.ReadDir(".")
	for _, entry := range entries {
		text, _ := files.ReadFile(entry.Name())
		all.Write(text)
	}
	return all.String()
}
