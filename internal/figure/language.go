package figure

import (
	"strings"
	"unicode"
)

// LanguageOf returns "zh" if a post with this text and these blocks is in Chinese, and otherwise "en".
func LanguageOf(text string, blocks []string) string {
	han := count(text, unicode.Han)
	for _, b := range blocks {
		han += count(b, unicode.Han)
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
