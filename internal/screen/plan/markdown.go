package plan

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
)

// This file removes what a class must not see from the parts of a plan.

// shownParts leaves out everything from a line that starts a comment to the end of that comment, which is how an author
// disables a stop. Headings lose their comments and anchors.
func shownParts(all []post.Part) (parts []post.Part) {
	for i := 0; i < len(all); i++ {
		p := all[i]
		switch {
		case p.Level > 0:
			p.Text = withoutComments(withoutAnchor(p.Text))
		case strings.HasPrefix(strings.TrimSpace(p.Text), "<!--"):
			end := slices.IndexFunc(all[i:], endsComment)
			if end < 0 {
				return parts
			}
			i += end
			continue
		}
		parts = append(parts, p)
	}
	return parts
}

func endsComment(p post.Part) bool { return strings.Contains(p.Text, "-->") }

// withoutAnchor removes the id that Hugo and MkDocs read from the end of a heading.
func withoutAnchor(heading string) string {
	if text, _, ok := strings.CutLast(heading, " {#"); ok && strings.HasSuffix(heading, "}") {
		return text
	}
	return heading
}

// commentStart returns the index of the first "<!--" of a line that is not in inline code, or -1.
func commentStart(line string) int {
	for i := 0; i < len(line); i++ {
		rest := line[i:]
		if strings.HasPrefix(rest, "<!--") {
			return i
		}
		if ticks := len(rest) - len(strings.TrimLeft(rest, "`")); ticks > 0 {
			i += ticks - 1
			if length := strings.Index(rest[ticks:], rest[:ticks]); length >= 0 {
				i += length + ticks
			}
		}
	}
	return -1
}

// cutComments returns a line without its HTML comments, and whether the last of them is still open.
func cutComments(line string) (text string, isOpen bool) {
	var kept strings.Builder
	for start := commentStart(line); start >= 0; start = commentStart(line) {
		kept.WriteString(line[:start])
		var isClosed bool
		if _, line, isClosed = strings.Cut(line[start:], "-->"); !isClosed {
			return kept.String(), true
		}
	}
	return kept.String() + line, false
}

// withoutComments returns the text of a heading as the class may see it.
func withoutComments(heading string) string {
	text, _ := cutComments(heading)
	return strings.TrimSpace(text)
}
