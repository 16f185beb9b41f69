package post

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
)

var declaredLanguage = regexp.MustCompile(`(?i)^(en|zh)(?:\b|_)`)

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
func language(front, text string, blocks []*Block) string {
	if m := declaredLanguage.FindStringSubmatch(frontMatterValue(front, "lang", "language", "locale", "languagecode")); m != nil {
		return strings.ToLower(m[1])
	}
	text += frontMatterValue(front, "title")
	han := count(text, unicode.Han)
	for _, b := range blocks {
		han += count(b.Text, unicode.Han)
	}
	// Chinese about code has many English words, and an English post may quote a few Chinese ones.
	isMostlyHan := 3*han > len(strings.Fields(text))
	isJapanese := 4*count(text, unicode.Hiragana, unicode.Katakana) > han
	if isMostlyHan && !isJapanese {
		return "zh"
	}
	return "en"
}

func count(text string, scripts ...*unicode.RangeTable) (n int) {
	for _, r := range text {
		if r > unicode.MaxASCII && unicode.In(r, scripts...) {
			n++
		}
	}
	return n
}
