package hookruntime

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// maxEscapings is how often a text can have been quoted, as when %q prints an error that holds JSON.
const maxEscapings = 3

// unescapedText is a text with some escaping undone.
type unescapedText struct {
	text    string
	origins []int32 // the offset in the original of each byte and of the end; nil for the original
}

func (u unescapedText) origin(i int) int {
	if u.origins == nil {
		return i
	}
	return int(u.origins[i])
}

// An escapeReader decodes the escape that text starts with. Its width is 0 if there is none.
type escapeReader func(text string) (decoded string, width int)

// eachUnescaping visits the text, and what it was before each escaping that it may have gone through.
func eachUnescaping(text string, visit func(unescapedText)) {
	u := unescapedText{text: text}
	for n := 0; ; n++ {
		visit(u)
		if strings.Contains(u.text, "%") {
			visit(u.undo(readPercent))
		}
		if strings.Contains(u.text, "+") {
			visit(u.undo(readQuery))
		}
		if strings.Contains(u.text, "[") {
			visit(u.undo(readByte))
		}
		if n == maxEscapings || !strings.Contains(u.text, `\`) {
			return
		}
		u = u.undo(readBackslash)
	}
}

func (u unescapedText) undo(read escapeReader) unescapedText {
	text, origins := make([]byte, 0, len(u.text)), make([]int32, 0, len(u.text)+1)
	for i := 0; i < len(u.text); {
		decoded, width := read(u.text[i:])
		if width == 0 {
			decoded, width = u.text[i:i+1], 1
		}
		for text = append(text, decoded...); len(origins) < len(text); {
			origins = append(origins, int32(u.origin(i)))
		}
		i += width
	}
	return unescapedText{string(text), append(origins, int32(u.origin(len(u.text))))}
}

// readBackslash reads an escape of Go or JSON.
func readBackslash(text string) (string, int) {
	if len(text) < 2 || text[0] != '\\' {
		return "", 0
	}
	if text[1] == '/' || text[1] == '\'' {
		return text[1:2], 2
	}
	if len(text) >= 12 && text[1] == 'u' && text[6:8] == `\u` {
		high, _ := strconv.ParseUint(text[2:6], 16, 16) // 0 is not a surrogate
		low, _ := strconv.ParseUint(text[8:12], 16, 16)
		if r := utf16.DecodeRune(rune(high), rune(low)); r != utf8.RuneError {
			return string(r), 12
		}
	}
	r, multibyte, tail, err := strconv.UnquoteChar(text, '"')
	switch {
	case err != nil:
		return "", 0
	case multibyte:
		return string(r), len(text) - len(tail)
	}
	return string([]byte{byte(r)}), len(text) - len(tail)
}

// readPercent reads an escape in the path or password of a URL.
func readPercent(text string) (string, int) {
	if len(text) >= 3 && text[0] == '%' {
		if b, err := strconv.ParseUint(text[1:3], 16, 8); err == nil {
			return string([]byte{byte(b)}), 3
		}
	}
	return "", 0
}

func readQuery(text string) (string, int) {
	if text[0] == '+' {
		return " ", 1
	}
	return readPercent(text)
}

// readByte reads an element of a []byte as %v and %#v print it: "104 " or "0x68, ".
func readByte(text string) (string, int) {
	if text[0] < '0' || text[0] > '9' {
		return "", 0
	}
	if len(text) > len("0x68, ") {
		text = text[:len("0x68, ")]
	}
	end := strings.IndexAny(text, " ,]}")
	if end < 0 {
		return "", 0
	}
	b, err := strconv.ParseUint(text[:end], 0, 8)
	if err != nil {
		return "", 0
	}
	rest := strings.TrimPrefix(strings.TrimPrefix(text[end:], ","), " ")
	return string([]byte{byte(b)}), len(text) - len(rest)
}
