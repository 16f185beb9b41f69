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
	shown = s.shown()
	var parts []string
	for _, part := range s.found {
		parts = append(parts, value[part.from:part.to])
	}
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

func (s *credentialSearch) hide(part extent) {
	if part.from < part.to && !isPlaceholder(s.at(part)) {
		s.found = append(s.found, part)
	}
}

// shown returns the text without the credentials.
func (s *credentialSearch) shown() string {
	found := s.found
	if len(found) == 0 {
		return s.text
	}
	sort.Slice(found, func(i, j int) bool { return found[i].from < found[j].from })
	var b strings.Builder
	done := 0
	for i, part := range found {
		if i == 0 || part.from > done {
			b.WriteString(s.text[done:part.from])
			b.WriteString(Hidden)
		}
		if part.to > done {
			done = part.to
		}
	}
	b.WriteString(s.text[done:])
	return b.String()
}
