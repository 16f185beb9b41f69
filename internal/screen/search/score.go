package search

import (
	"slices"
	"strings"
)

// Credit for a query word that is not a word of the passage itself.
const (
	partCredit   = 0.8  // it is part of an identifier in the passage
	topicCredit  = 0.55 // it occurs elsewhere in the topic
	stepCredit   = 0.4  // it occurs in the topic's note, or in a step that the topic leads to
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

// minPhraseWeight is the weight that a phrase needs to identify a topic inside a longer query.
// Two common words, such as "object" and "reconcile", weigh less.
const minPhraseWeight = 3.2

// minFullWeight is the weight that a phrase needs to stand for a question without the query's other words.
const minFullWeight = 4.2

// minTermWeight is the weight of a word that keeps its topic among the closest results of any query.
const minTermWeight = 2.7

// phraseBonus is the least score of a phrase that makes up half of the query.
const phraseBonus = 0.25

// offTopicPenalty is the share of its score that a subject loses if it lacks every key word of the query.
const offTopicPenalty = 0.3

// verbatimScore ranks a topic first if the query is exactly one of its names or phrases.
const verbatimScore = 1.05

// word is one token of a query.
type word struct {
	forms  []string // the indexed tokens that it matches
	weight float64
	// function is set for one of functionWords.
	function bool
	// key is set for a word that names a subject.
	key bool
	// negates is the word that a negation applies to, or nil.
	negates *word
}

func (w word) in(tokens []string) bool {
	return slices.ContainsFunc(w.forms, func(form string) bool { return slices.Contains(tokens, form) })
}

func (w word) among(tokens map[string]bool) bool {
	return slices.ContainsFunc(w.forms, func(form string) bool { return tokens[form] })
}

// parse turns a query into weighted words.
func (x *index) parse(query string) []word {
	var words []word
	all := tokens(x.splitUnknown(normalize(query)))
	for i, token := range all {
		w := word{weight: unknownWeight}
		if rarity, ok := x.rarity[token]; ok {
			w = word{forms: []string{token}, weight: rarity, key: x.keys[token], function: slices.Contains(functionWords, token)}
		} else if isHan(token) || token[0] <= '9' {
			w.weight = noiseWeight
		} else {
			w.forms = x.similar(token, i == len(all)-1, len(token) >= minInfix || len(all) == 1 && len(query) >= minInfix)
		}
		words = append(words, w)
	}
	if at := slices.Index(all, negation); at >= 0 {
		for i := at + 1; i < len(all) && words[at].negates == nil; i++ {
			if w := &words[i]; len(w.forms) > 0 && !w.function && w.weight > noiseWeight {
				words[at].negates = w
			}
		}
	}
	return words
}

// splitUnknown replaces each CamelCase identifier that is not indexed by its words.
func (x *index) splitUnknown(query string) string {
	for _, run := range runs(query) {
		if parts := splitIdentifiers(run); parts != "" {
			if whole := tokens(run); len(whole) == 1 && x.rarity[whole[0]] == 0 && x.similar(whole[0], true, true) == nil {
				query = strings.Replace(query, run, parts, 1)
			}
		}
	}
	return query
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
		for known, group := range synonyms().groups {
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
	fit   float64 // the share of the query that the best passage accounts for
	whole bool    // the query contains all of one passage
	name  string  // the best passage, if it is a name or a message
	step  Step    // of the best passage
	title bool    // the best passage is the title or the question of a lesson
	lone  bool    // the subject has one of the query's words and lacks others
	// offTopic is set if the query names a subject that occurs nowhere in this one.
	offTopic bool
	// passage has the tokens of the best passage.
	passage []string
	// thin is set if the best passage is one name, or so few and common words that many different questions contain it.
	thin bool
	// negated is set if the query has a negation that the best passage lacks.
	negated bool
}

// match scores a subject by its best passage. The score is mostly the share of the query that
// the passage contains, and partly the share of the passage that the query contains.
func (x *index) match(s *subject, text string, query []word) match {
	best := match{subject: s}
	var present []word
	var total, absent, nearby, keys, lackedKeys float64
	content := 0
	for _, w := range query {
		if w.function && !s.phrased {
			total += w.weight / 2 // prose that happens to have the other words is no better than a phrase
			continue
		}
		total += w.weight
		if w.key {
			keys += w.weight
		}
		if !w.among(s.tokens) {
			absent += w.weight
			if !w.function && w.among(s.nearby) {
				nearby += w.weight
			} else if w.key {
				lackedKeys += w.weight
			}
		} else if present = append(present, w); !w.function {
			content++
		}
	}
	if content == 0 {
		return best
	}
	for _, p := range s.passages {
		found, direct := s.found(p, present)
		found += nearby * stepCredit
		ofPassage, weight := x.share(p.tokens, present)
		fit := found / total
		ofQuery, specific := fit, weight >= minPhraseWeight
		specific = specific && !(s.phrased && s.topic.general)
		if s.phrased && direct >= 2 && ofPassage == 1 && specific {
			ofQuery = found / (total - (absent-nearby*stepCredit)/2) // the other words are probably details of the user's case
		} else if content == 1 && len(query) > 2 {
			ofQuery *= loneCredit
		}
		score := p.weight * ofQuery * (0.7 + 0.3*ofPassage)
		switch {
		case p.weight >= titleWeight && s.lesson != nil && strings.EqualFold(p.text, text):
			score, fit = p.weight, 1
		case !s.phrased:
		case ofPassage < 1: // the rest of a phrase can change its meaning
			score = p.weight * ofQuery * (0.55 + 0.35*ofPassage)
		case strings.EqualFold(p.text, text):
			score, fit = verbatimScore, 1
		case len(p.tokens) == 1 && !p.name && hasStopWord(p.text):
			continue // without its stop words, the phrase is too general
		case p.name || len(p.tokens) == 1 && x.keys[p.tokens[0]]:
			score = 0.3 + 0.7*ofQuery
		case specific:
			bonus := phraseBonus * min(1, 2*weight/total) // a short phrase occurs in a long query by chance
			score = bonus + (1-bonus)*ofQuery
		case len(p.tokens) == 1 && weight >= minTermWeight:
			score = max(score, minScore)
		}
		if lackedKeys > 0 {
			score *= 1 - offTopicPenalty*lackedKeys/keys
		}
		if score > best.score {
			best = match{subject: s, score: score, fit: fit, whole: ofPassage == 1, step: p.step, title: p.weight == titleWeight, lone: content == 1 && absent > 0, offTopic: lackedKeys > 0, passage: p.tokens}
			best.thin = len(p.tokens) == 1 || weight < minFullWeight
			best.negated = slices.ContainsFunc(query, func(w word) bool { return w.negates != nil && !w.matches(p.tokens) })
			if p.name {
				best.name = p.text
			}
		}
	}
	return best
}

// matches reports whether a word of the query is in a passage. A negation must apply to a word of
// the passage: "start without a list" does not mean "does not start".
func (w word) matches(tokens []string) bool {
	return w.in(tokens) && (w.negates == nil || w.negates.in(tokens))
}

// found returns the credit for words of the subject in one of its passages, and how many are in the passage itself.
func (s *subject) found(p passage, words []word) (credit float64, direct int) {
	for _, w := range words {
		switch {
		case w.matches(p.tokens):
			credit += w.weight
			direct++
		case w.forms[0] == negation: // the query says the opposite of the passage
		case w.in(p.parts):
			credit += w.weight * partCredit
		case s.phrased:
			credit += w.weight * topicCredit
		default:
			credit += w.weight * lessonCredit
		}
	}
	return credit, direct
}

// share returns the weighted fraction of tokens that the query contains, and their total weight.
func (x *index) share(tokens []string, query []word) (share, total float64) {
	var found float64
	for _, token := range tokens {
		rarity := x.rarity[token]
		total += rarity
		if slices.ContainsFunc(query, func(w word) bool { return slices.Contains(w.forms, token) && w.matches(tokens) }) {
			found += rarity
		}
	}
	return found / total, total
}
