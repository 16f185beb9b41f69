package redact

import "strings"

// findElement hides the text at i of an XML element with a sensitive name. It also reads a name and a value in
// two elements, as in <name>db.password</name><value>abc</value>.
func (s *credentialSearch) findElement(name extent, i int) {
	content, next := s.elementText(s.at(name), i)
	if next == 0 {
		return
	}
	s.hideIf(s.fieldOf(name), content)
	if s.at(name) != "name" && s.at(name) != "key" {
		return
	}
	if start := s.tagEnd(s.skipSpace(next, ""), "value"); start > 0 {
		value, _ := s.elementText("value", start)
		s.hideIf(Field{}.Item(s.at(content)).Member("value"), value)
	}
}

// elementText returns the text at i of an element, and the position after its end tag. It returns zero values if
// the element holds other elements or has no end tag.
func (s *credentialSearch) elementText(name string, i int) (content extent, next int) {
	content = extent{s.skipSpace(i, ""), 0}
	end := content.from
	for content.to = end; end < len(s.text) && s.bracketLength(end, '<') == 0 && s.allowance >= 0; {
		content.to = end + 1
		end = s.skipSpace(content.to, "")
	}
	if next = s.tagEnd(end, "/"+name); next == 0 {
		return extent{}, 0
	}
	return content, next
}

// tagEnd returns the position after <name> at i, or 0 if another text is there.
func (s *credentialSearch) tagEnd(i int, name string) int {
	opening := s.bracketLength(i, '<')
	if opening == 0 || !s.has(i+opening, name) {
		return 0
	}
	i += opening + len(name)
	if closing := s.bracketLength(i, '>'); closing > 0 {
		return i + closing
	}
	return 0
}

// bracketLength returns the length of the bracket < or > at i, or 0 if there is none. The API server writes
// these brackets as \u003c and \u003e.
func (s *credentialSearch) bracketLength(i int, bracket byte) int {
	if s.peek(i) == bracket {
		return 1
	}
	code := "u003c"
	if bracket == '>' {
		code = "u003e"
	}
	if end := s.skip(i, `\`); end > i && s.has(end, code) {
		return end + len(code) - i
	}
	return 0
}

func (s *credentialSearch) followsOpeningBracket(i int) bool {
	return s.peek(i-1) == '<' || strings.HasSuffix(s.text[:i], `\u003c`)
}
