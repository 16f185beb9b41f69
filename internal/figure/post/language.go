package post

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
)

var declaredLanguage = regexp.MustCompile(`(?i)^[ “‘]*(en|zh)(?:\b|_)`)

// prose returns the paragraphs and headings of a document.
func prose(document ast.Node, body []byte) string {
	var all strings.Builder
	_ = ast.Walk(document, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		if entering && node.Type() == ast.TypeBlock && !node.IsRaw() {
			all.Write(node.Lines().Value(body))
			all.WriteByte('\n')
		}
		return ast.WalkContinue, nil
	})
	return all.String()
}

// language returns "zh" for a Chinese post, and "en" for any other.
func language(front frontmatter.Matter, text string, blocks []*Block) (lang string, isUnsure bool) {
	const fewWords = 10
	declared := cmp.Or(front.Get("lang").Text, front.Get("language").Text, front.Get("locale").Text, front.Get("languageCode").Text)
	if m := declaredLanguage.FindStringSubmatch(declared); m != nil {
		return strings.ToLower(m[1]), false
	}
	var texts []string
	for _, b := range blocks {
		texts = append(texts, b.Text)
	}
	return figure.LanguageOf(text+front.Get("title").Text, texts), len(strings.Fields(text)) < fewWords
}
