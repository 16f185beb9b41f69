package pasted

import (
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/text/charset"
)

// IsGoComment reports whether a line's text is a // comment.
func IsGoComment(text string) bool { return strings.HasPrefix(text, "//") }

// MarksGoProgram reports whether a line is a package clause, or starts the function main.
func MarksGoProgram(line string) bool {
	if !containsAny(line, "package", "func") {
		return false
	}
	_, text := CutMargin(charset.TrimMark(Uncolour(line)))
	if end := strings.IndexAny(text, ";/{"); end >= 0 {
		text = text[:end]
	}
	words := strings.Fields(text)
	if len(words) == 2 && words[0] == "package" {
		return !strings.ContainsFunc(words[1], isOutsideIdentifier)
	}
	return len(words) > 1 && words[0] == "func" && strings.Join(words[1:], "") == "main()"
}

func isOutsideIdentifier(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// IsGoFile reports whether a text starts like a Go program, below any comments.
func IsGoFile(text string) bool {
	for {
		text = strings.TrimSpace(charset.TrimMark(text))
		switch {
		case IsGoComment(text), strings.HasPrefix(text, "```go"):
			_, text, _ = strings.Cut(text, "\n")
		case strings.HasPrefix(text, "/*"):
			_, text, _ = strings.Cut(text, "*/")
		default:
			line, _, _ := strings.Cut(text, "\n")
			return MarksGoProgram(line)
		}
	}
}
