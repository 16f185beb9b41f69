package search

import "slices"

// yieldToLessons reports whether the lessons match at least as well as any short answer. If the best short answer is
// outmatched, it changes places with its rival, so that the rival's lesson comes first.
func yieldToLessons(matches []match) bool {
	best := slices.IndexFunc(matches, func(m match) bool {
		_, isLesson := m.leadsTo()
		return isLesson || m.hasAnswer()
	})
	if best < 0 {
		return false
	}
	answer := matches[best]
	if !answer.hasAnswer() {
		return true
	}
	// The best lesson that either confirms or outmatches the answer decides.
	i := slices.IndexFunc(matches, func(m match) bool { return m.confirms(answer) || m.outmatches(answer) })
	if i < 0 || answer.fit >= clearFit || matches[i].confirms(answer) {
		return false
	}
	rival := matches[i]
	answer.score, rival.score = rival.score, answer.score
	matches[best], matches[i] = rival, answer
	return true
}

func (m match) hasAnswer() bool { return m.topic != nil && m.topic.hasAnswer() }

// confirms reports whether m is the text of a lesson that an answer links to.
func (m match) confirms(answer match) bool { return m.lesson != nil && answer.topic.linksTo(m.step) }

// linksTo reports whether one of the topic's steps is in the lesson of a step.
func (t *Topic) linksTo(step Step) bool {
	return slices.ContainsFunc(t.Steps, func(s Step) bool { return s.Lesson == step.Lesson })
}

// outmatches reports whether m leads to another lesson than an answer does, and explains the query as well. The scores
// cannot decide that, because a topic gets a bonus for a phrase and ignores a part of the words that it lacks.
func (m match) outmatches(answer match) bool {
	step, ok := m.leadsTo()
	if !ok || m.topic == answer.topic || m.score < minRivalShare*answer.score {
		return false
	}
	if answer.topic.linksTo(step) {
		return false
	}
	explainsMore := m.fit > answer.fit && m.answers() // a lesson has so many words that a weak match is chance
	// The query contains a whole, specific phrase or title, with a word that the answer's phrase leaves out.
	hasOtherWord := slices.ContainsFunc(m.passage, func(token string) bool { return !slices.Contains(answer.passage, token) })
	isOtherReading := m.whole && !m.thin && hasOtherWord
	return explainsMore || isOtherReading
}

// leadsTo returns the step that a match puts among the results. ok is false if it has none of its own.
func (m match) leadsTo() (step Step, ok bool) {
	if m.topic == nil {
		return m.step, m.term == nil && m.exercise == nil
	}
	if !m.topic.shown() {
		return Step{}, false
	}
	return m.topic.Steps[0], true
}
