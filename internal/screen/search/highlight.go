package search

import (
	"slices"
	"strings"
)

// Span is a part of a text.
type Span struct {
	Text  string
	Match bool // the query contains this word, another form of it or a synonym
}

// Highlighter returns a function that splits a text at the words that match query.
func Highlighter(query string) func(text string) []Span {
	var words []word
	if len(query) <= maxQuery && strings.TrimSpace(query) != "" {
		words = courseIndex().parse(query)
		for _, run := range runs(query) { // an idiom is one token, but a text shows its words
			words = append(words, word{forms: tokens(run)})
		}
	}
	matches := func(text string) bool {
		all := slices.DeleteFunc(tokens(text), func(token string) bool { return slices.Contains(functionWords, token) })
		return slices.ContainsFunc(words, func(w word) bool { return w.in(all) })
	}
	return func(text string) (spans []Span) {
		marked, end := make([]bool, len(text)), 0
		for _, run := range runs(text) {
			start := end + strings.Index(text[end:], run)
			end = start + len(run)
			for _, piece := range pieces(run) {
				if at := strings.Index(run, piece); matches(piece) {
					for i := range len(piece) {
						marked[start+at+i] = true
					}
				}
			}
		}
		for from, to := 0, 1; to <= len(text); to++ {
			if to == len(text) || marked[to] != marked[from] {
				spans = append(spans, Span{text[from:to], marked[from]})
				from = to
			}
		}
		return spans
	}
}

// pieces returns the parts of a run that can match a query word.
func pieces(run string) (all []string) {
	if !isHan(run) {
		return append(strings.Fields(splitIdentifiers(run)), run)
	}
	synonyms().segment(run, func(word string) { all = append(all, word) })
	return all
}
