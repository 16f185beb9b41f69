package redact

import (
	"sort"
	"strings"
)

// Hidden replaces a credential.
const Hidden = "***"

// maxRereads limits how often the rules read each byte, on average. The rest of a text that needs more is hidden.
const maxRereads = 32

// Text hides the credentials in a message, a command line or a configuration file. The text can quote JSON, YAML
// or Go values, with any level of escaping. A second call changes nothing.
func Text(text string) string {
	s := newCredentialSearch(text)
	s.scan()
	return s.shown()
}

// Text hides the value of the field as a whole, or else the credentials in it.
func (f Field) Text(value string) string {
	if f.hides(value) {
		return Hidden
	}
	return Text(value)
}

// JSON is like Text for a JSON value. The result shown is for display, and can be invalid JSON. Compare the
// result hidden of two values to learn whether a credential changed, and never print it.
func (f Field) JSON(value string) (shown, hidden string) {
	s := newCredentialSearch(value)
	if f.mayHide() {
		s.hideValue(0, f, 0)
	}
	s.scan()
	var parts []string
	shown = s.replaced(func(credential string) string {
		parts = append(parts, credential)
		return Hidden
	})
	sort.Strings(parts)
	return shown, strings.Join(parts, "\x00")
}

// extent is a part of the text.
type extent struct{ from, to int }

// credentialSearch finds the credentials in one text.
type credentialSearch struct {
	text  string
	found []extent
	// allowance is the number of bytes that the rules may still read.
	allowance int
	// passwordFlag is the short flag that takes a password in the latest program, whose name ends at programEnd.
	passwordFlag string
	programEnd   int
	quotesSecret bool
}

func newCredentialSearch(text string) credentialSearch {
	return credentialSearch{text: text, allowance: maxRereads * (len(text) + maxFieldName), quotesSecret: quotesSecretObject(text)}
}

// scan applies the rules to each word.
func (s *credentialSearch) scan() {
	for i := 0; i < len(s.text); {
		if s.allowance < 0 {
			s.hide(extent{i, len(s.text)})
			return
		}
		next, known := i+1, len(s.found)
		switch c := s.text[i]; {
		case c == '\\':
			next = i + s.escapeLength(i)
		case c == '@':
			s.findDataSource(i)
		case c == '*':
			if end := s.markEnd(i); end > 0 {
				s.hide(extent{i, end})
				next = end
			}
		case isNameByte(c):
			word := extent{i, s.nameEnd(i)}
			s.findFormat(word)
			s.findArgument(word)
			s.findAssignment(word)
			next = word.to
		}
		// The text between a name and its credential holds no other.
		if len(s.found) == known+1 && s.found[known].to > next && s.found[known].from-next <= len(`": "`) {
			next = s.found[known].to
		}
		i = next
	}
}

// markEnd returns the end of the mark at i, such as ***7***, or 0 if there is none. A mark stands for a credential
// in a file, so it is shown and compared like one.
func (s *credentialSearch) markEnd(i int) int {
	if !s.has(i, Hidden) {
		return 0
	}
	number := i + len(Hidden)
	if end := s.skip(number, "0123456789"); end > number && s.has(end, Hidden) {
		return end + len(Hidden)
	}
	return 0
}

func (s *credentialSearch) hide(part extent) {
	if part.from < part.to && !isPlaceholder(s.at(part)) {
		s.found = append(s.found, part)
	}
}

// shown returns the text without the credentials.
func (s *credentialSearch) shown() string {
	return s.replaced(func(string) string { return Hidden })
}

// replaced returns the text with a replacement for each credential.
func (s *credentialSearch) replaced(replace func(credential string) string) string {
	if len(s.found) == 0 {
		return s.text
	}
	var b strings.Builder
	done := 0
	for _, part := range merged(s.found) {
		b.WriteString(s.text[done:part.from])
		b.WriteString(replace(s.at(part)))
		done = part.to
	}
	b.WriteString(s.text[done:])
	return b.String()
}

// merged sorts some parts, and joins those that overlap or touch. It reuses their memory.
func merged(parts []extent) []extent {
	sort.Slice(parts, func(i, j int) bool { return parts[i].from < parts[j].from })
	joined := parts[:0]
	for _, part := range parts {
		last := len(joined) - 1
		if last < 0 || part.from > joined[last].to {
			joined = append(joined, part)
		} else if part.to > joined[last].to {
			joined[last].to = part.to
		}
	}
	return joined
}
