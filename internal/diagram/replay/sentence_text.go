package replay

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// sentenceName returns the label of a user's name, without its namespace.
func sentenceName(key string) string {
	if _, name, _ := strings.Cut(key, "/"); name != "" && !analysis.IsStructKey(key) {
		key = name
	}
	return new(diagram.Names).Label(strings.Join(strings.Fields(key), " "))
}

// sentenceExcerpt puts a user's text on one line of some columns. It keeps more of the end, where a wrapped error
// has its cause and a generated name differs.
func sentenceExcerpt(s string, room int) string {
	s = text.Visible(strings.Join(strings.Fields(s), " "))
	if linebreak.Columns(s) <= room {
		return s
	}
	runes := []rune(s)
	head, tail, used := 0, len(runes), 1
	for ; used < room*2/5; head++ {
		used += linebreak.Columns(string(runes[head]))
	}
	for ; used+linebreak.Columns(string(runes[tail-1])) <= room; tail-- {
		used += linebreak.Columns(string(runes[tail-1]))
	}
	start, end := string(runes[:head]), string(runes[tail:])
	// Cut between words, if that loses little.
	const longestWord = 10
	if i := strings.LastIndexByte(start, ' '); i > 0 && len(start)-i <= longestWord {
		start = start[:i+1]
	}
	if i := strings.IndexByte(end, ' '); i > 0 && i <= longestWord {
		end = end[i:]
	}
	return start + "…" + end
}

// ordinal returns an ordinal number, such as "57th".
func (s *narration) ordinal(n int) string {
	suffix := "th"
	if n%10 <= 3 && n/10%10 != 1 {
		suffix = [...]string{"th", "st", "nd", "rd"}[n%10]
	}
	return s.count("ordinal."+suffix, n)
}
