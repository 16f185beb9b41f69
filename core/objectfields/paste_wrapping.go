package objectfields

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// wrapping returns the number of lines at the start that were copied along with an object: prompts, warnings,
// sentences and at most maxFences fences. It also returns the last of those fences.
func wrapping(lines []string, maxFences int, isOwn func(string) bool) (n int, fence string) {
	continues := false // the last line was a part of a shell command
	for i, line := range lines {
		_, text := pasted.CutMargin(unmarked(line))
		isAbovePrompt := i+1 < len(lines) && pasted.IsAbovePrompt(text, unmarked(lines[i+1]))
		switch {
		case text == "":
			continue
		case pasted.IsFence(text) && maxFences > 0:
			fence = line
			maxFences--
		case continues, pasted.IsRootPrompt(text):
		case isOwn(text), startsSection(text):
			return n, fence
		case pasted.IsPrompt(text), isAbovePrompt, pasted.IsWarning(text):
		case !pasted.IsProse(text), isMarked(line):
			return n, fence
		}
		n = i + 1
		continues = !pasted.IsFence(text) && strings.ContainsAny(text[len(text)-1:], "\\`")
	}
	return n, fence
}

func isMarked(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), "|") }

func remove(lines []string) { copy(lines, slices.Repeat([]string{pasted.Comment}, len(lines))) }

// unwrapMarked removes what was copied along with an object whose lines all have their "|" marks.
func unwrapMarked(lines []string) {
	if end := slices.IndexFunc(lines, func(line string) bool { return !isMarked(line) }); end >= 0 {
		lines = lines[:end]
	}
	if !slices.ContainsFunc(lines, func(line string) bool { return startsSection(unmarked(line)) }) {
		return // a stored scenario can have any text there
	}
	for i, line := range lines {
		text := strings.TrimPrefix(strings.TrimSpace(line), "| ")
		isWrapping := pasted.IsFence(text) || pasted.IsPrompt(text) || pasted.IsWarning(text)
		if indent(text) == 0 && isWrapping {
			lines[i] = pasted.Comment
		}
	}
}
