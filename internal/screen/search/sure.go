package search

import "slices"

const (
	// The best match is an answer only if it accounts for this much of the query.
	minFit          = 0.78
	minPhraseFit    = 0.62 // for a topic, if the query contains one of its phrases or names
	minThinFit      = 0.7  // the same, if that is one name or only a few common words
	minUnrivaledFit = 0.58 // the same, if no other topic reaches minRivalShare
	clearFit        = 0.85 // if another topic matches about as well

	minPartScore  = 0.77 // for a query that has only a part of a phrase
	minProseScore = 0.67 // a lower score means that the words are scattered over a lesson

	minRivalShare = 0.7 // of the best score, for a topic that casts doubt on a weak match
)

// sure reports whether the evidence is strong enough to list the best match first, and to open it on Enter.
func sure(matches []match) bool {
	return (matches[0].answers() || unrivaled(matches)) && !contested(matches)
}

// answers reports whether the match accounts for enough of the query to be its answer.
func (m match) answers() bool {
	switch {
	case m.offTopic:
		return false
	case m.topic != nil && m.topic.Screen != "": // a screen answers no question about controllers
		return m.fit >= minFit
	case m.topic != nil && m.topic.general && m.fit < clearFit: // nearly every question has its words
		return false
	case m.topic != nil && !m.phrased: // a note has words that do not identify its topic
		return false
	case m.topic != nil && !m.whole: // the rest of a phrase can change its meaning
		return m.fit == 1 && m.score >= minPartScore
	case m.topic != nil && m.thin && !m.negated:
		return m.fit >= minThinFit
	case (m.topic != nil || m.title && m.whole) && !m.negated:
		return m.fit >= minPhraseFit
	}
	return m.fit >= minFit && m.score >= minProseScore && !m.lone
}

// unrivaled reports whether the best match is a topic whose phrase makes up most of the query, and
// no other topic comes close.
func unrivaled(matches []match) bool {
	top := matches[0]
	if top.topic == nil || top.topic.Screen != "" || top.topic.general || !top.phrased || !top.whole || top.offTopic || top.negated || top.thin {
		return false
	}
	return top.fit >= minUnrivaledFit && !hasRival(matches, minRivalShare)
}

// hasRival reports whether another topic reaches a share of the best score.
func hasRival(matches []match, share float64) bool {
	top := matches[0]
	return slices.ContainsFunc(matches[1:], func(m match) bool {
		// A phrase that is a part of the best one is no other reading of the query.
		part := len(m.passage) < len(top.passage) && !slices.ContainsFunc(m.passage, func(token string) bool { return !slices.Contains(top.passage, token) })
		return m.topic != nil && m.topic != top.topic && !part && m.score >= share*top.score
	})
}

// contested reports whether another topic matches about as well as the best one, which leaves a
// part of the query unexplained. The query can then be about either.
func contested(matches []match) bool {
	top := matches[0]
	return top.topic != nil && top.fit < clearFit && hasRival(matches, minTopicShare)
}
