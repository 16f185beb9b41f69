package redact

import (
	"bytes"
	"encoding/json"
	"strings"
	"unicode/utf8"
)

// jsonText reads JSON by positions, without decoding it. After an error in the structure, isInvalid is set and
// every method returns the end of the data.
type jsonText struct {
	data      []byte
	isInvalid bool
}

func (t *jsonText) peek(i int) byte {
	if i < len(t.data) {
		return t.data[i]
	}
	return 0
}

func (t *jsonText) fail() (end int) {
	t.isInvalid = true
	return len(t.data)
}

func (t *jsonText) skipSpace(i int) int {
	for i < len(t.data) && t.data[i] <= ' ' {
		i++
	}
	return i
}

// stringEnd returns the position after the string that starts at start.
func (t *jsonText) stringEnd(start int) int {
	for i := start + 1; ; {
		length := bytes.IndexByte(t.data[i:], '"')
		if length < 0 {
			return t.fail()
		}
		i += length + 1
		isEscaped := false
		for before := i - 2; t.data[before] == '\\'; before-- {
			isEscaped = !isEscaped
		}
		if !isEscaped {
			return i
		}
	}
}

// valueEnd returns the position after the value that starts at i.
func (t *jsonText) valueEnd(i int) int {
	switch t.peek(i) {
	case '"':
		return t.stringEnd(i)
	case '{', '[':
		return t.containerEnd(i)
	}
	end := i
	for isNameByte(t.peek(end)) || t.peek(end) == '+' {
		end++
	}
	word := string(t.data[i:end])
	isNumber := end > i && strings.Trim(word, "0123456789+-.eE") == ""
	if !isNumber && word != "true" && word != "false" && word != "null" {
		return t.fail()
	}
	return end
}

func (t *jsonText) containerEnd(i int) int {
	for depth := 0; i < len(t.data); i++ {
		switch t.data[i] {
		case '"':
			i = t.stringEnd(i) - 1
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return t.fail()
}

// items calls read for each item of the list or object at start, and returns the position after that list. Read
// returns the position after its item.
func (t *jsonText) items(start int, read func(i int) int) int {
	closing := t.data[start] + (']' - '[') // also } for {
	i := t.skipSpace(start + 1)
	if t.peek(i) == closing {
		return i + 1
	}
	for {
		i = t.skipSpace(read(i))
		switch t.peek(i) {
		case closing:
			return i + 1
		case ',':
			i = t.skipSpace(i + 1)
		default:
			return t.fail()
		}
	}
}

// members is like items for an object. A key includes its quotes.
func (t *jsonText) members(start int, read func(key extent, value int) int) int {
	return t.items(start, func(i int) int {
		if t.peek(i) != '"' {
			return t.fail()
		}
		key := extent{i, t.stringEnd(i)}
		colon := t.skipSpace(key.to)
		if t.peek(colon) != ':' {
			return t.fail()
		}
		return read(key, t.skipSpace(colon+1))
	})
}

// content returns a scalar without its quotes.
func (t *jsonText) content(scalar extent) extent {
	if t.data[scalar.from] == '"' {
		return extent{scalar.from + 1, scalar.to - 1}
	}
	return scalar
}

// name returns a string as it is written, without its quotes.
func (t *jsonText) name(key extent) []byte { return t.data[key.from+1 : key.to-1] }

// decoded returns a part of a string without its escapes.
func (t *jsonText) decoded(part extent) string {
	text := string(t.data[part.from:part.to])
	if bytes.IndexByte(t.data[part.from:part.to], '\\') >= 0 {
		_ = json.Unmarshal([]byte(`"`+text+`"`), &text) // with a wrong escape, the text stays as it is
	}
	return text
}

// characterEnd returns the position after the character or the escape at i in a string.
func (t *jsonText) characterEnd(i int) int {
	switch {
	case t.data[i] != '\\':
		_, size := utf8.DecodeRune(t.data[i:])
		return i + size
	case t.peek(i+1) == 'u':
		return i + len(`\u0026`)
	}
	return i + len(`\n`)
}
