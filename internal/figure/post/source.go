package post

import (
	"bytes"
	"sort"
	"strconv"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
)

// EncodingError is the error for a post or a plan that is not in UTF-8.
type EncodingError struct {
	Name string
	Line int
}

// In returns the message in a language.
func (e *EncodingError) In(lang string) string {
	return e.Name + ":" + strconv.Itoa(e.Line) + ": " + text.In(lang, "input.encoding")
}

// Error returns the message in both languages, because the post's own cannot be read.
func (e *EncodingError) Error() string { return e.In("en") + "\n" + e.In("zh") }

// source is the text of a post or a plan, ready for the Markdown parser. lines and body have the offsets of that text.
type source struct {
	lines    []byte // each ends in "\n"
	body     []byte // lines, with spaces in the place of the front matter
	front    frontmatter.Matter
	lineEnds []int
}

func newSource(text string) source {
	s := source{lines: []byte(text)}
	for i, c := range s.lines {
		if c == '\r' && !bytes.HasPrefix(s.lines[i:], []byte("\r\n")) {
			s.lines[i] = '\n'
		}
		if s.lines[i] == '\n' {
			s.lineEnds = append(s.lineEnds, i)
		}
	}
	s.front, s.body = frontmatter.Read(string(s.lines)), bytes.Clone(s.lines)
	for i := range len(s.front.Source) {
		if s.body[i] != '\n' {
			s.body[i] = ' '
		}
	}
	return s
}

func (s source) lineAt(offset int) int { return sort.SearchInts(s.lineEnds, offset) + 1 }
