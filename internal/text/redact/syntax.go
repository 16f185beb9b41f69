package redact

import "strings"

// The functions of this file read JSON, YAML, shell and Go syntax alike, because a message can mix them and can
// start or end anywhere. A quote or a line break can have any number of backslashes.

func isLowerByte(c byte) bool  { return 'a' <= c && c <= 'z' }
func isUpperByte(c byte) bool  { return 'A' <= c && c <= 'Z' }
func isDigitByte(c byte) bool  { return '0' <= c && c <= '9' }
func isLetterByte(c byte) bool { return isLowerByte(c) || isUpperByte(c) }

func isNameByte(c byte) bool {
	isSeparator := c == '_' || c == '-' || c == '.'
	return isLetterByte(c) || isDigitByte(c) || isSeparator
}

func isOneOf(c byte, set string) bool { return strings.IndexByte(set, c) >= 0 }

func (s *credentialSearch) at(part extent) string { return s.text[part.from:part.to] }

// peek returns the byte at i, or 0 outside the text and after the allowance is used up.
func (s *credentialSearch) peek(i int) byte {
	s.allowance--
	if i < 0 || i >= len(s.text) || s.allowance < 0 {
		return 0
	}
	return s.text[i]
}

func (s *credentialSearch) has(i int, prefix string) bool {
	return i >= 0 && i <= len(s.text) && strings.HasPrefix(s.text[i:], prefix)
}

// skip returns the first position from i whose byte is not in a set.
func (s *credentialSearch) skip(i int, set string) int {
	for isOneOf(s.peek(i), set) {
		i++
	}
	return i
}

func (s *credentialSearch) nameEnd(i int) int {
	for isNameByte(s.peek(i)) {
		i++
	}
	return i
}

// escapeLength returns the length of the backslashes at i, with the letters of an escape such as \n or \u0026.
func (s *credentialSearch) escapeLength(i int) int {
	end := s.skip(i, `\`)
	switch {
	case isOneOf(s.peek(end), "nrt"):
		end++
	case s.has(end, "u00") && end+len("u0026") <= len(s.text):
		end += len("u0026")
	}
	return end - i
}

// quoteLength returns the length of the quote at i with its backslashes, or 0 if there is none.
func (s *credentialSearch) quoteLength(i int) int {
	if end := s.skip(i, `\`); isOneOf(s.peek(end), "\"'`") {
		return end + 1 - i
	}
	return 0
}

// breakLength returns the length of the line break at i, or 0 if there is none.
func (s *credentialSearch) breakLength(i int) int {
	end := s.skip(i, `\`)
	c := s.peek(end)
	isEscaped := end > i && (c == 'n' || c == 'r')
	if c == '\n' || c == '\r' || isEscaped {
		return end + 1 - i
	}
	return 0
}

// skipSpace skips white space, line breaks and the bytes of a set.
func (s *credentialSearch) skipSpace(i int, set string) int {
	for {
		c := s.peek(i)
		switch {
		case isOneOf(c, " \t\n\r"), isOneOf(c, set):
			i++
		case s.has(i, "\u00a0"): // cmp.Diff indents with it
			i += len("\u00a0")
		case c == '\\' && isOneOf(s.peek(s.skip(i, `\`)), "nrt"):
			i += s.escapeLength(i)
		default:
			return i
		}
	}
}

// quoted returns the content of the string that starts at i, and the position after the string. A string
// without an end was truncated.
func (s *credentialSearch) quoted(i int) (content extent, next int) {
	size := s.quoteLength(i)
	if size == 0 { // the allowance is used up
		return extent{i, i}, len(s.text)
	}
	from, quote := i+size, s.text[i+size-1]
	slashes := 0
	for end := from; end < len(s.text); end++ {
		c := s.peek(end)
		// Each level of escaping doubles the backslashes, and adds one to those of a quote.
		if c == quote && slashes%(2*size) == size-1 {
			return extent{from, end + 1 - size}, end + 1
		}
		if slashes++; c != '\\' {
			slashes = 0
		}
	}
	return extent{from, len(s.text)}, len(s.text)
}

// bare returns the value without quotes that starts at i. Punctuation is part of it, unless the punctuation ends
// it or another name follows.
func (s *credentialSearch) bare(i int) extent {
	end := i
	for end < len(s.text) && !s.endsBare(end) {
		end++
	}
	for end > i && isOneOf(s.text[end-1], ",;:.)]}") && !isPlaceholder(s.text[i:end]) {
		end--
	}
	return extent{i, end}
}

func (s *credentialSearch) endsBare(i int) bool {
	switch c := s.peek(i); c {
	case ' ', '\t', '\n', '\r':
		return true
	case '\\', '"', '\'', '`':
		size := s.quoteLength(i)
		isAmpersand := c == '\\' && s.has(s.skip(i, `\`), "u0026")
		isClosingQuote := size > 0 && !isNameByte(s.peek(i+size))
		startsParameter := isAmpersand && s.startsMember(i+s.escapeLength(i))
		return isClosingQuote || startsParameter || s.breakLength(i) > 0
	case '&', ';', ',':
		return s.startsMember(i + 1)
	case '}', ']':
		return s.peek(i+1) == ','
	}
	return false
}

func (s *credentialSearch) startsMember(i int) bool {
	end := s.nameEnd(i)
	return end > i && isOneOf(s.peek(end), "=:") || s.quoteLength(i) > 0
}

// scalar returns the value at i without its quotes, and the position after it.
func (s *credentialSearch) scalar(i int) (value extent, next int) {
	if s.quoteLength(i) > 0 {
		return s.quoted(i)
	}
	value = s.bare(i)
	return value, value.to
}

// member reads a name and a colon at i. It returns the position of the value, or 0 if there is no such name.
func (s *credentialSearch) member(i int) (name string, value int) {
	word := extent{i, s.nameEnd(i)}
	next := word.to
	if s.quoteLength(i) > 0 {
		word, next = s.quoted(i)
	}
	if word.from == word.to || s.peek(next) != ':' || s.has(next, "://") {
		return "", 0
	}
	return s.at(word), s.skip(next+1, " \t")
}

// lineEnd returns the end of the line, or of the JSON string that holds the line.
func (s *credentialSearch) lineEnd(i int) int {
	for ; i < len(s.text) && s.breakLength(i) == 0; i++ {
		isQuote := s.text[i] == '"' && s.peek(i-1) != '\\'
		if isQuote && (i+1 == len(s.text) || isOneOf(s.peek(i+1), ",}]")) {
			break
		}
	}
	return i
}

// indentation returns the column of the word at i, or -1 if the word does not start a line of a longer text.
func (s *credentialSearch) indentation(i int) int {
	start := i
	for isOneOf(s.peek(start-1), " \t-") {
		start--
	}
	followsBreak := s.peek(start-1) == '\n' || s.has(start-2, `\n`)
	startsText := start == 0 || s.peek(start-1) == '"'
	if followsBreak || startsText && s.breakLength(s.lineEnd(i)) > 0 {
		return i - start
	}
	return -1
}
