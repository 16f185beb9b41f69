package scenarios

import (
	"regexp"
	"strings"
)

// chineseReference also matches the words and spaces around a reference, which suit only a number.
var chineseReference = regexp.MustCompile(`第 ?\{S\d+\} ?课| ?\{S\d+\} ?`)

// Cited replaces each reference to a lesson, such as {S07}, with the lesson's quoted title in a language.
// It leaves a reference to an unknown lesson unchanged.
func Cited(lang, text string) string {
	if !strings.Contains(text, "{S") {
		return text
	}
	pattern := reference
	if lang == "zh" {
		pattern = chineseReference
	}
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		l := Find(reference.FindStringSubmatch(match)[1])
		if l == nil {
			return match
		}
		return "“" + strings.Trim(l.Text(lang, "title"), "“”") + "”"
	})
}

func citedAll(lang string, texts []string) (cited []string) {
	for _, text := range texts {
		cited = append(cited, Cited(lang, text))
	}
	return cited
}
