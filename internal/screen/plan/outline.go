package plan

import (
	"slices"
	"strings"
)

// Outline returns the headings that a class sees, as Markdown: the title, and the name of each stop by the line of its
// block. A stop without a heading has "". All other text is the teacher's notes. body has no front matter, and hasTitle
// says that the front matter had a title.
func Outline(body string, hasTitle bool) (title string, headings map[int]string) {
	lines := splitLines(body)
	parts := withoutCommentedParts(readParts("", lines, 0), lines)
	markdown := func(p part) string {
		if p.level == 0 {
			return ""
		}
		return strings.Repeat("#", p.level) + " " + p.text
	}
	if i := titleIndex(parts, hasTitle); i >= 0 {
		title = markdown(parts[i])
		parts = slices.Delete(parts, i, i+1)
	}
	headings = map[int]string{}
	blocks, starts := findStops(parts)
	for n, at := range blocks {
		headings[parts[at].line] = markdown(parts[starts[n]])
	}
	return title, headings
}

// withoutCommentedParts removes the parts inside a comment that starts in the middle of a line. A class still has such
// stops, but their author may take them for hidden.
func withoutCommentedParts(parts []part, lines []string) (kept []part) {
	hiddenUntil := 0 // a line number
	for _, p := range parts {
		if p.line <= hiddenUntil {
			continue
		}
		kept = append(kept, p)
		_, isOpen := cutComments(lines[p.line-1])
		if isListing := strings.Contains(p.text, "\n"); isOpen && !isListing {
			// Without an end, it is no comment, and hides nothing.
			hiddenUntil = p.line + 1 + slices.IndexFunc(lines[p.line:], func(line string) bool { return strings.Contains(line, "-->") })
		}
	}
	return kept
}
