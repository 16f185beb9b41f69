package plan

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
)

// Outline returns the headings that a class sees, as Markdown: the title, and the name of each stop by the line of its
// block. A stop without a heading has "". All other text is the teacher's notes.
func Outline(name, text string) (title string, headings map[int]string) {
	outline := post.ReadOutline(name, text)
	parts := shownParts(withoutCommentedParts(outline.Parts))
	markdown := func(p post.Part) string {
		if p.Level == 0 {
			return ""
		}
		return strings.Repeat("#", p.Level) + " " + p.Text
	}
	if i := titleIndex(parts, declaredTitle(outline) != ""); i >= 0 {
		title = markdown(parts[i])
		parts = slices.Delete(parts, i, i+1)
	}
	headings = map[int]string{}
	blocks, starts := findStops(parts)
	for n, at := range blocks {
		headings[parts[at].Line] = markdown(parts[starts[n]])
	}
	return title, headings
}

// withoutCommentedParts removes the parts inside a comment that starts in the middle of a line. A class still has such
// stops, but their author may take them for hidden.
func withoutCommentedParts(parts []post.Part) (kept []post.Part) {
	for i := 0; i < len(parts); i++ {
		p := parts[i]
		kept = append(kept, p)
		_, isOpen := cutComments(p.Text)
		isCode := p.IsListing || p.Block != nil
		startsLine := strings.HasPrefix(strings.TrimSpace(p.Text), "<!--") // shownParts removes such a comment
		if isOpen && !isCode && !startsLine {
			// Without an end, it is no comment, and hides nothing.
			i += 1 + slices.IndexFunc(parts[i+1:], endsComment)
		}
	}
	return kept
}
