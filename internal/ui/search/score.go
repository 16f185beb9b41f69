package search

import (
	"slices"
	"strings"
)

// Credit for a query word that is not a word of the passage itself.
const (
	partCredit   = 0.8  // it is part of an identifier in the passage
	topicCredit  = 0.65 // it occurs elsewhere in the topic
	lessonCredit = 0.35 // it occurs elsewhere in the lesson, which has far more words
)

// Weights of query words that occur nowhere. An unknown word suggests a subject that the
// course lacks. An unknown number or pair of Chinese characters is usually noise.
const (
	unknownWeight = 2.2
	noiseWeight   = 0.9
)

// Shortest unknown words, in bytes, that are matched approximately.
const (
	minPrefix = 3
	minInfix  = 5
	minTypo   = 6
)

// loneCredit discounts a subject that shares only one word with a longer query.
const loneCredit = 0.7

// verbatimScore ranks a topic first if the query is exactly one of its names or phrases.
const verbatimScore = 1.05

// word is one token of a query.
type word struct {
	forms  []string // the indexed tokens that it matches
	weight float64
}

func (w word) in(tokens []string) bool {
	return slices.ContainsFunc(w.forms, func(form string) bool { return slices.Contains(tokens, form) })
}

// parse turns a query into weighted words.
func (x *index) parse(query string) []word {
	var words []word
	all := tokens(query)
	if slices.Equal(all, []string{"not"}) {
		return nil
	}
	for i, token := range all {
		w := word{weight: unknownWeight}
		if rarity, ok := x.rarity[token]; ok {
			w = word{[]string{token}, rarity}
		} else if isHan(token) || token[0] <= '9' {
			w.weight = noiseWeight
		} else {
			w.forms = x.similar(token, i == len(all)-1, len(token) >= minInfix || len(all) == 1 && len(query) >= minInfix)
		}
		words = append(words, w)
	}
	return words
}

// similar returns the indexed tokens that an unknown token may mean. The last token of a query
// may be unfinished. If infix is set, the token may also be the middle of a word.
func (x *index) similar(token string, last, infix bool) []string {
	for _, matches := range []func(string) bool{
		func(known string) bool { return last && len(token) >= minPrefix && strings.HasPrefix(known, token) },
		func(known string) bool { return len(token) >= minTypo && oneTypoApart(known, token) },
		func(known string) bool { return infix && strings.Contains(known, token) },
	} {
		var forms []string
		for _, known := range x.vocabulary {
			if matches(known) {
				forms = append(forms, known)
			}
		}
		for known, group := range synonyms() {
			if group != stopWord && matches(known) {
				forms = append(forms, group)
			}
		}
		if len(forms) > 0 {
			return forms
		}
	}
	return nil
}

// match is how well a subject answers a query.
type match struct {
	*subject
	score float64 // about 1 if a passage equals the query
	named bool    // the query contains one of the subject's names
	whole bool    // the query contains all of one passage
	step  Step    // of the best passage
	text  string  // of the best passage
}

// match scores a subject by its best passage. The score is mostly the share of the query that
// the passage contains, and partly the share of the passage that the query contains.
func (x *index) match(s *subject, text string, query []word) match {
	best := match{subject: s}
	var present []word
	var total, absent float64
	for _, w := range query {
		total += w.weight
		if slices.ContainsFunc(w.forms, func(form string) bool { return s.tokens[form] }) {
			present = append(present, w)
		} else {
			absent += w.weight
		}
	}
	if len(present) == 0 {
		return best
	}
	elsewhere := lessonCredit
	if s.topic != nil {
		elsewhere = topicCredit
	}
	for _, p := range s.passages {
		found, direct := 0.0, 0
		for _, w := range present {
			switch {
			case w.in(p.tokens):
				found += w.weight
				direct++
			case w.in(p.parts):
				found += w.weight * partCredit
			default:
				found += w.weight * elsewhere
			}
		}
		ofQuery, ofPassage := found/total, x.share(p.tokens, present)
		if s.topic != nil && direct >= 2 && ofPassage >= 0.5 {
			ofQuery = found / (total - absent/2) // the other words are probably details of the user's case
		} else if len(present) == 1 && len(query) > 2 {
			ofQuery *= loneCredit
		}
		score := p.weight * ofQuery * (0.7 + 0.3*ofPassage)
		switch {
		case s.topic == nil || ofPassage < 1:
		case strings.EqualFold(p.text, text):
			score, best.named = verbatimScore, best.named || p.name
		case len(p.tokens) == 1 && !p.name && strings.Contains(p.text, " "):
			continue // without its stop words, the phrase is too general
		case p.name: // a pasted log line or call has many words besides the name
			score, best.named = 0.65+0.4*ofQuery, true
		case len(p.tokens) > 1:
			score = 0.3 + 0.7*ofQuery
		}
		best.whole = best.whole || ofPassage == 1
		if score > best.score {
			best.score, best.step, best.text = score, p.step, p.text
		}
	}
	return best
}

// share returns the weighted fraction of tokens that the query contains.
func (x *index) share(tokens []string, query []word) float64 {
	var found, total float64
	for _, token := range tokens {
		rarity := x.rarity[token]
		total += rarity
		if slices.ContainsFunc(query, func(w word) bool { return slices.Contains(w.forms, token) }) {
			found += rarity
		}
	}
	return found / total
}
