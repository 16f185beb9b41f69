package search

import (
	"maps"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/ondemand"
	"github.com/informerscope/informerscope/scenarios"
)

// How much a match counts, by the kind of text.
const (
	topicWeight   = 1.0
	titleWeight   = 0.95
	captionWeight = 0.85
	detailWeight  = 0.75 // quiz text, commands and sources, which a result does not quote
)

// proseWeight discounts words that no topic or glossary entry uses: they are seldom technical terms.
const proseWeight = 0.7

// subject is something that a search can return. Exactly one of the pointers is set.
type subject struct {
	topic    *Topic
	term     *scenarios.Term
	lesson   *scenarios.Lesson
	exercise *scenarios.Exercise

	passages []passage
	tokens   map[string]bool // of all passages
}

// passage is one indexed text of a subject.
type passage struct {
	text   string
	tokens []string
	parts  []string // tokens inside its identifiers
	weight float64
	name   bool // identifies the subject, whatever else the query contains
	step   Step // in a lesson
}

type index struct {
	subjects   []*subject
	rarity     map[string]float64 // inverse document frequency of each token
	vocabulary []string           // sorted
}

// courseIndex is built by the first search.
var courseIndex = sync.OnceValue(newIndex)

func init() { ondemand.Translations.OnLoad(func() { courseIndex = sync.OnceValue(newIndex) }) }

func newIndex() *index {
	x := &index{rarity: map[string]float64{}}
	add := func(s *subject) *subject {
		s.tokens = map[string]bool{}
		x.subjects = append(x.subjects, s)
		return s
	}
	for _, t := range topics() {
		s := add(&subject{topic: t})
		s.add(passage{weight: topicWeight, name: true}, t.names...)
		s.add(passage{weight: topicWeight}, t.phrases...)
		for _, lang := range scenarios.Languages {
			s.add(passage{weight: topicWeight}, t.Title(lang))
		}
	}
	for _, l := range scenarios.InOrder() {
		add(&subject{lesson: l}).addLesson(l)
	}
	for _, t := range scenarios.Glossary() {
		s := add(&subject{term: t})
		for _, lang := range scenarios.Languages {
			s.add(passage{weight: titleWeight}, t.Names(lang)...)
		}
	}
	for _, e := range scenarios.Exercises() {
		s := add(&subject{exercise: e})
		for _, lang := range scenarios.Languages { // hints would give the solution away
			s.add(passage{weight: titleWeight}, e.Text(lang, "title"), e.Text(lang, "goal"))
		}
	}
	counts, keywords := map[string]float64{}, map[string]bool{}
	for _, s := range x.subjects {
		for token := range s.tokens {
			counts[token]++
			keywords[token] = keywords[token] || s.topic != nil || s.term != nil
		}
	}
	for token, n := range counts {
		// The offset keeps a word that occurs once, by chance, from outweighing the rest of a query.
		x.rarity[token] = math.Log(1 + float64(len(x.subjects))/(n+5))
		if !keywords[token] {
			x.rarity[token] *= proseWeight
			if isHan(token) {
				x.rarity[token] /= 2 // pairs overlap, so each character counts twice
			}
		}
	}
	x.vocabulary = slices.Sorted(maps.Keys(counts))
	return x
}

// add indexes each text as a copy of p.
func (s *subject) add(p passage, texts ...string) {
	for _, text := range texts {
		if p.tokens, p.parts = tokens(text), tokens(splitIdentifiers(text)); len(p.tokens) == 0 {
			continue
		}
		p.text = text
		s.passages = append(s.passages, p)
		for _, token := range slices.Concat(p.tokens, p.parts) {
			s.tokens[token] = true
		}
	}
}

func (s *subject) addLesson(l *scenarios.Lesson) {
	seen := map[string]bool{}
	add := func(step Step, weight float64, texts ...string) {
		for _, text := range texts {
			if !seen[text] {
				seen[text] = true
				s.add(passage{weight: weight, step: step}, text)
			}
		}
	}
	start := firstStep(l)
	for _, lang := range scenarios.Languages {
		add(start, titleWeight, l.Text(lang, "title"), l.Text(lang, "question"))
		for n, it := range l.Items {
			step := Step{Lesson: l, N: n}
			add(step, captionWeight, step.Caption(lang))
			for _, side := range l.Sides() {
				variant := Step{Lesson: l, N: n, Queue: side.Queue}
				add(variant, captionWeight, variant.Caption(lang))
				variant.Engine = side.Engine
				add(variant, detailWeight, variant.Caption(lang))
			}
			if g := it.Gate; g != nil {
				add(step, detailWeight, l.Text(lang, g.ID))
				for i, option := range l.Options(lang, g.ID) {
					add(step, detailWeight, option+" "+l.Why(lang, g.ID, i))
				}
			}
		}
	}
	for n, it := range l.Items {
		add(Step{Lesson: l, N: n}, detailWeight, it.Label)
		for _, call := range it.Calls {
			add(Step{Lesson: l, N: n}, detailWeight, call.Command.String())
		}
	}
	add(start, captionWeight, l.ID, strings.Join(l.Tags, " "))
	add(start, detailWeight, strings.Join(slices.Concat(l.Sources, l.Engines), " "))
}
