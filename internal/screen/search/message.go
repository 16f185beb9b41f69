package search

import (
	"regexp"
	"strings"
)

// message is an error or a log line of a library. Unlike a phrase, it matches only in its own
// word order, but anywhere in a query of any length.
type message struct {
	module  string   // has the text in its source
	pattern string   // "*" stands for a part that varies
	parts   []string // the flattened texts between the stars
	// continued matches if a short message is only the start of another sentence.
	continued *regexp.Regexp
}

// maxShortMessage is the length in words of a message that other errors can contain by chance.
const maxShortMessage = 3

func newMessage(module, pattern string) message {
	m := message{module: module, pattern: pattern}
	for part := range strings.SplitSeq(pattern, "*") {
		m.parts = append(m.parts, strings.TrimSuffix(flatten(part), " "))
	}
	if len(strings.Fields(pattern)) <= maxShortMessage {
		m.continued = regexp.MustCompile(`(?i)` + regexp.QuoteMeta(pattern) + ` (from|for|in|on|of|with) `)
	}
	return m
}

var (
	// logNoise matches the parts of a log line that say nothing about its cause: a header, URLs, source files and Go types.
	logNoise = regexp.MustCompile(`\b[EWIF]\d{4} [\d:.]+( +\d+\b)?|\bhttps?://\S+|\S+\.go:\d+|\*v\d\w*\.\w+`)
	// negativeQuestion matches an opening such as "Isn't", which negates nothing.
	negativeQuestion = regexp.MustCompile(`(?i)^\w+n['’]t (.*\?)$`)
	// getCall matches the method Get inside a sentence. The verb "get" is a stop word.
	getCall = regexp.MustCompile(`(\S[ .]|\p{Han})Get\b`)
)

// normalize removes the parts of a query that would match by chance.
func normalize(query string) string {
	query = negativeQuestion.ReplaceAllString(logNoise.ReplaceAllString(query, " "), "$1")
	return getCall.ReplaceAllString(query, "$1 read")
}

// flatten returns the words of text in lowercase, with one space before and after each.
func flatten(text string) string {
	return " " + strings.Join(runs(strings.ToLower(text)), " ") + " "
}

// in reports whether a flattened query contains the message.
func (m message) in(query string) bool {
	for _, part := range m.parts {
		at := strings.Index(query, part+" ")
		if at < 0 {
			return false
		}
		query = query[at+len(part):]
	}
	return true
}

// quoted returns the topics whose messages a query contains, in their order.
func quoted(query string) (matches []match) {
	flat := flatten(query)
	for _, t := range topics() {
		for _, m := range t.errors {
			if m.in(flat) && (m.continued == nil || !m.continued.MatchString(query)) {
				text := strings.ReplaceAll(m.pattern, "*", "…")
				matches = append(matches, match{subject: &subject{topic: t, phrased: true}, score: 1, fit: 1, whole: true, name: text})
				break
			}
		}
	}
	return matches
}
