// Package charset turns the bytes of a file into text. A file is in UTF-8, unless a byte order mark says that it is in
// UTF-16. Nothing is guessed.
package charset

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Mark is the byte order mark in UTF-8.
const Mark = "\ufeff"

// NewReader returns the content of r without its byte order mark, and UTF-16 as UTF-8. All other bytes pass unchanged,
// so that the caller can report those that are not UTF-8.
func NewReader(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop)) // a UTF-8 decoder would replace them silently
}

// Error reports the first line that is not UTF-8.
type Error struct{ Line int }

func (e *Error) Error() string {
	return fmt.Sprintf("line %d is not in UTF-8: save it as UTF-8", e.Line)
}

// Text returns what [NewReader] reads from data, whether or not that is UTF-8.
func Text(data []byte) string {
	var text strings.Builder
	text.Grow(len(data))
	_, _ = io.Copy(&text, NewReader(bytes.NewReader(data))) // neither side can fail
	return text.String()
}

// Decode is like [Text], and checks the result. With an error, it returns what is legible of the text, which keeps its
// ASCII characters and its lines.
func Decode(data []byte) (string, *Error) {
	text, number := Text(data), 0
	for line := range strings.Lines(text) {
		number++
		// UTF-32, and UTF-16 without a mark, can be valid UTF-8 that is full of zero bytes.
		if !utf8.ValidString(line) || strings.Contains(line, "\x00") {
			return strings.ToValidUTF8(strings.ReplaceAll(text, "\x00", ""), ""), &Error{number}
		}
	}
	return text, nil
}

// HasMark reports whether [NewReader] changes a file that starts with head.
func HasMark(head []byte) bool {
	head = head[:min(len(head), len(Mark))]
	return Text(head) != string(head)
}

// TrimMark removes the mark from a text that is already in UTF-8, such as a paste, or a line of joined files.
func TrimMark[T string | []byte](text T) T {
	if len(text) >= len(Mark) && string(text[:len(Mark)]) == Mark {
		return text[len(Mark):]
	}
	return text
}
