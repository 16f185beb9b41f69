package markdown

import (
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text"
)

// Text returns Markdown for one line of plain text. Words that Markdown or GitHub would act on become
// code, because a backslash does not stop a mention or a reference to an issue.
func Text(s string) string {
	var b strings.Builder
	for s = strings.TrimSpace(text.Visible(s)); s != ""; {
		end := strings.IndexFunc(s, func(r rune) bool { return r == ' ' || r >= utf8.RuneSelf })
		if end == 0 {
			_, size := utf8.DecodeRuneInString(s)
			b.WriteString(s[:size])
			s = s[size:]
			continue
		}
		if end < 0 {
			end = len(s)
		}
		word := strings.TrimRight(s[:end], ".,;")
		if label := strings.TrimSuffix(word, ":"); isActive(label) {
			word = label
		}
		if isActive(word) || b.Len() == 0 && startsBlock(s[:end]) {
			b.WriteString(Code(word) + s[len(word):end])
		} else {
			b.WriteString(s[:end])
		}
		s = s[end:]
	}
	return b.String()
}

// isActive reports whether a word can be markup, a link, a mention, a reference or an emoji.
func isActive(word string) bool {
	lower := strings.ToLower(word)
	return strings.ContainsAny(word, "\\`*_~[]<>&|$@#") || strings.Count(word, ":") > 1 ||
		strings.Contains(word, "://") || strings.Contains(lower, "www.") || strings.Contains(lower, "gh-")
}

// startsBlock reports whether a word at the start of a line can begin a list or a rule.
func startsBlock(word string) bool {
	marker := strings.TrimLeft(word, "0123456789")
	return strings.Trim(word, "-+=") == "" || marker != word && (marker == "." || marker == ")")
}

// Code returns a code span with the text s.
func Code(s string) string {
	// A CI runner acts on "##[" anywhere in a line of its log.
	s = strings.ReplaceAll(text.Visible(s), "##[", "## [")
	fence := "`"
	for strings.Contains(s, fence) {
		fence += "`"
	}
	if s == "" || len(fence) > 1 {
		s = " " + s + " "
	}
	return fence + s + fence
}
