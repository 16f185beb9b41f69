// Package search finds the lessons and stored answers that match a query in English or Chinese.
//
// It indexes "Start here", the lessons, the exercises, the glossary and the topics, which are in
// topics.txt.
// Topics add what users type and lessons do not say: API names, error messages, symptoms, findings
// and screens. They also give short answers, and name subjects that no lesson covers.
// Words are stemmed and mapped through synonyms.txt,
// and rare words count more than common ones.
//
// The package does no I/O and is safe for concurrent use.
package search

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	maxQuery   = 4000 // bytes; a longer query finds nothing
	maxTerms   = 3
	maxRelated = 3

	minScore         = 0.3  // lower scores are chance matches
	minShare         = 0.55 // of the best score
	minTopicShare    = 0.9  // the same for a topic that competes with the best
	minRelatedShare  = 0.8  // the same for a related question below an answer
	minExtraScore    = 0.66 // for glossary entries and exercises
	laterRelatedStep = 0.7  // replaces laterStep without an answer, so that the results are about several topics
	looseProse       = 0.8  // discount for texts other than topics, if there is no answer
	laterStep        = 0.9  // discount for each further step of a topic or lesson of a glossary entry
)

// Results holds what a query matches. Each list is ordered best first.
type Results struct {
	// Topics has the topic that the query asks about, if the evidence is strong.
	Topics []TopicMatch
	// Related are other topics with a short answer. Their questions only resemble the query.
	Related []*Topic
	// Steps has at most one step per lesson.
	Steps     []Step
	Terms     []*scenarios.Term
	Exercises []*scenarios.Exercise

	// Unsure is set if no result is clearly the answer.
	Unsure bool
	// LessonsLead is set if no short answer matches better than the lessons, so that the steps come first.
	LessonsLead bool
	// Defines is set if the query is a name of the first of Terms.
	Defines bool
}

// TopicMatch is a topic that a query asks about.
type TopicMatch struct {
	*Topic
	// As is the API name or error message in the query that identified the topic, or "".
	As string
}

// Covered reports whether the lessons or exercises answer the query. If not, any steps are only related.
func (r Results) Covered() bool {
	if len(r.Topics) > 0 && !r.Topics[0].shown() {
		return false
	}
	return len(r.Steps)+len(r.Exercises) > 0 && !r.Unsure
}

// AllTopics returns Topics and Related as one list, best first.
func (r Results) AllTopics() []TopicMatch {
	all := slices.Clone(r.Topics)
	for _, t := range r.Related {
		all = append(all, TopicMatch{Topic: t})
	}
	return all
}

func (t *Topic) shown() bool {
	return t.Screen == "" && (t.Coverage == Covered || t.Coverage == PartlyCovered)
}

// Find searches the course. A lesson's place ("2.3"), number or hyphenated id finds only that
// lesson and its exercises.
func Find(query string) Results {
	query = strings.Join(strings.Fields(query), " ")
	if query == "" || len(query) > maxQuery {
		return Results{}
	}
	lower := strings.ToLower(query)
	if l := scenarios.Find(lower); l != nil && (lower != l.ID || strings.Contains(query, "-")) {
		r := lessonResults(l)
		if i := slices.IndexFunc(topics(), func(t *Topic) bool { return t.Finding == lower }); i >= 0 {
			r.Topics = []TopicMatch{{Topic: topics()[i]}}
		}
		return r
	}
	matches, bestStep := courseIndex().rank(query)
	if errors := quoted(query); len(errors) > 0 {
		matches = withMessage(errors[0], matches, query)
	}
	if len(matches) == 0 {
		return Results{}
	}
	top := matches[0]
	r := Results{Unsure: !sure(matches)}
	if r.Unsure {
		preferTopics(matches)
	}
	r.LessonsLead = yieldToLessons(matches)
	r.collect(matches, bestStep)
	defines := func(t *scenarios.Term) bool {
		return slices.ContainsFunc(matches, func(m match) bool { return m.term == t && m.whole && m.fit > minTopicShare })
	}
	if i := slices.IndexFunc(r.Terms, defines); i >= 0 {
		r.Terms[0], r.Terms[i], r.Defines = r.Terms[i], r.Terms[0], true
	}
	if top.topic != nil && top.topic.Coverage == NotCovered && !r.Unsure {
		r.Steps, r.Exercises = slices.Clone(top.topic.Steps), nil
	}
	if !r.Covered() && (top.fit < minPhraseFit || len(r.Topics) > 0) {
		r.Steps = r.Steps[:min(len(r.Steps), maxRelated)]
	}
	return r
}

// withMessage puts the topic of a quoted message first. The other words of a log line match by
// chance, unless the query is a lesson's own text. But if the message wraps another and the query also
// has an API name, that name may be the cause, so neither topic is certain.
func withMessage(message match, matches []match, query string) []match {
	words := tokens(normalize(query))
	isName := func(p passage) bool { return p.name && len(p.tokens) == 1 && slices.Contains(words, p.tokens[0]) }
	named := slices.IndexFunc(matches, func(m match) bool { return slices.ContainsFunc(m.passages, isName) })
	if message.topic.wrapper && named >= 0 {
		cause := matches[named]
		cause.score, cause.offTopic = message.score, true
		return []match{cause, message}
	}
	return slices.Concat([]match{message}, slices.DeleteFunc(matches, func(m match) bool { return m.fit < minFit }))
}

// preferTopics reorders matches that all leave a part of the query unexplained. A lesson has so many
// words that it contains the others by chance more often than a topic does.
func preferTopics(matches []match) {
	for i, m := range matches {
		if m.topic == nil && !(m.title && m.whole) {
			matches[i].score *= looseProse
		}
	}
	listsort.Stable(matches, byScore)
}

// collect sorts matches into the lists of r.
func (r *Results) collect(matches []match, bestStep map[string]Step) {
	var steps []match
	for i, m := range matches {
		switch {
		case m.topic != nil:
			yields := r.LessonsLead && m.hasAnswer()
			if i == 0 && !r.Unsure && !yields {
				r.Topics = []TopicMatch{{m.topic, m.name}}
				r.Terms = slices.Clone(m.topic.Terms)
			} else if r.Unsure || m.score >= minRelatedShare*matches[0].score {
				r.relate(m.topic)
			}
			if m.topic.Coverage != NotCovered {
				steps = r.appendSteps(steps, m, m.topic.Steps)
			}
		case m.exercise == nil && m.term == nil:
			steps = append(steps, m)
		case m.score < minExtraScore:
		case m.exercise != nil:
			r.Exercises = append(r.Exercises, m.exercise)
		case len(r.Terms) < maxTerms:
			if !slices.Contains(r.Terms, m.term) {
				r.Terms = append(r.Terms, m.term)
			}
			var shown []Step
			for _, id := range m.term.Lessons {
				shown = append(shown, cmp.Or(bestStep[id], firstStep(scenarios.Find(id))))
			}
			m.score *= laterStep
			steps = r.appendSteps(steps, m, shown)
		}
	}
	listsort.Stable(steps, byScore)
	for _, m := range steps {
		if m.lesson != nil && m.title { // the title leads to the first step, but a topic knows the step with the answer
			i := slices.IndexFunc(steps, func(o match) bool { return o.phrased && o.step.Lesson == m.lesson })
			if i >= 0 {
				m = steps[i]
			}
		}
		if !slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Lesson == m.step.Lesson }) {
			r.Steps = append(r.Steps, m.step)
		}
	}
}

// rank returns the subjects that match well enough, best first, and the best step of each lesson by id.
func (x *index) rank(query string) (matches []match, bestStep map[string]Step) {
	words, top := x.parse(query), 0.0
	bestStep = map[string]Step{}
	for _, s := range x.subjects {
		m := x.match(s, query, words)
		if s.term != nil && len(query) >= minInfix && s.term.Called(strings.ToLower(query)) { // includes the entry's search aliases
			m.score, m.fit = max(m.score, minExtraScore), 1
		}
		if m.score < minScore || s.topic != nil && s.topic.Coverage == NotCovered && !m.whole {
			continue
		}
		if s.lesson != nil {
			bestStep[s.lesson.ID] = m.step
		}
		matches, top = append(matches, m), max(top, m.score)
	}
	listsort.Stable(matches, byScore)
	return slices.DeleteFunc(matches, func(m match) bool { return m.score < minShare*top }), bestStep
}

func byScore(a, b match) int { return cmp.Compare(b.score, a.score) }

// relate lists a topic among the related questions, if it has a short answer and there is room.
func (r *Results) relate(t *Topic) {
	listed := slices.Contains(r.Related, t) || len(r.Topics) > 0 && r.Topics[0].Topic == t
	if !listed && len(r.Related) < maxRelated && t.hasAnswer() {
		r.Related = append(r.Related, t)
	}
}

func (r *Results) appendSteps(to []match, m match, steps []Step) []match {
	discount := laterStep
	if r.Unsure {
		discount = laterRelatedStep
	}
	for _, m.step = range steps {
		to = append(to, m)
		m.score *= discount
	}
	return to
}

func lessonResults(l *scenarios.Lesson) Results {
	r := Results{Steps: []Step{{Lesson: l}}}
	for _, e := range scenarios.Exercises() {
		if slices.Contains(e.Before(), l) {
			r.Exercises = append(r.Exercises, e)
		}
	}
	return r
}
