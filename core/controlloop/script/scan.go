package script

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Error is a syntax or type error.
type Error struct {
	Line int // from 1
	Text string
}

func (e *Error) Error() string { return "line " + strconv.Itoa(e.Line) + ": " + e.Text }

// scanner reads one line at a time. It reports an error by panicking with an *Error, which Parse recovers.
type scanner struct {
	lines  []string
	line   int    // the current line, from 1
	rest   string // the unread part of that line
	tokens int    // read from that line
}

func (s *scanner) fail(format string, args ...any) {
	panic(&Error{s.line, fmt.Sprintf(format, args...)})
}

func (s *scanner) check(err error) {
	if err != nil {
		s.fail("%v", err)
	}
}

// code returns a line without its comment and surrounding spaces.
func code(line string) string {
	quoted := false
	for i := 0; i < len(line); i++ {
		switch c := line[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case !quoted && (c == '#' || strings.HasPrefix(line[i:], "//")) && (i == 0 || line[i-1] <= ' '):
			line = line[:i]
		}
	}
	return strings.TrimSpace(line)
}

// WithoutComment returns a line of a declaration as the parser reads it.
func WithoutComment(line string) string { return code(line) }

// Nesting returns the number of blocks that a line opens minus the number that it closes.
func Nesting(line string) (n int) {
	if line = code(line); strings.HasSuffix(line, "{") {
		n++
	}
	if strings.HasPrefix(line, "}") {
		n--
	}
	return n
}

// nextLine moves to the next line that is not empty.
func (s *scanner) nextLine() bool {
	s.endLine()
	for s.rest == "" && s.line < len(s.lines) {
		s.rest, s.tokens = code(s.lines[s.line]), 0
		s.line++
	}
	return s.rest != ""
}

func (s *scanner) endLine() {
	if s.rest != "" {
		s.fail("unexpected %q: remove it, or move it to its own line", s.rest)
	}
}

// block reads "{", calls each for every line, and reads "}".
func (s *scanner) block(each func()) {
	start := s.line
	s.want("{")
	for s.nextLine() {
		if s.accept("}") {
			return
		}
		each()
	}
	s.line = start
	s.fail("this block is not closed: add a line with }")
}

// peek returns the next token, or "" at the end of the line.
func (s *scanner) peek() string {
	rest := s.rest
	switch {
	case rest == "":
		return ""
	case rest[0] == '"':
		quoted, err := strconv.QuotedPrefix(rest)
		if err != nil {
			s.fail(`invalid string %s: close it with ", and write a backslash as \\`, rest)
		}
		return quoted
	case isWord(rest[:1]):
		rest, _, _ = strings.Cut(rest, "->")
		return rest[:len(rest)-len(strings.TrimLeft(strings.TrimPrefix(rest, "Status()"), wordChars))]
	case len(rest) > 1 && slices.Contains([]string{"==", "!=", "<=", ">=", "&&", "||", "->", ":="}, rest[:2]):
		return rest[:2]
	}
	_, size := utf8.DecodeRuneInString(rest)
	return rest[:size]
}

func (s *scanner) take() string {
	if s.tokens++; s.tokens > MaxTokens {
		s.fail("the line has more than %d words and operators: split it", MaxTokens)
	}
	token := s.peek()
	s.rest = strings.TrimSpace(s.rest[len(token):])
	return token
}

func (s *scanner) accept(token string) bool { return s.peek() == token && s.take() == token }

func (s *scanner) expected(what string) {
	if s.rest == "" {
		s.fail("the line ends too early: expected %s", what)
	}
	s.fail("unexpected %q: expected %s", s.peek(), what)
}

func (s *scanner) want(token string) {
	if !s.accept(token) {
		s.expected(token)
	}
}

func (s *scanner) word(what string) string {
	if !isWord(strings.Replace(s.peek(), "()", "", 1)) {
		s.expected(what)
	}
	return s.take()
}

// fields returns the rest of the line, split at spaces.
func (s *scanner) fields() []string {
	words := strings.Fields(s.rest)
	s.rest = ""
	return words
}

func (s *scanner) unknown(what, word string, known []string) {
	s.fail("unknown %s %q%s", what, word, suggest.Instead(word, known))
}

func (s *scanner) oneOf(what string, known ...string) string {
	if s.rest == "" {
		s.expected(suggest.Either(known))
	}
	word := s.take()
	if !slices.Contains(known, word) {
		s.unknown(what, word, known)
	}
	return word
}

func (s *scanner) quoted(example string) string {
	text, err := strconv.Unquote(s.peek())
	if err != nil || text == "" {
		s.expected(`a string such as "` + example + `"`)
	}
	s.take()
	return text
}

func (s *scanner) number(least, most int) int {
	n, rest, err := quantity.Cut(s.rest, quantity.Count)
	s.takeValue(rest, err, least <= n && n <= most, fmt.Sprintf("a whole number from %d to %d", least, most))
	return n
}

// rate reads a whole number per second.
func (s *scanner) rate(most int) int {
	n, rest, err := quantity.Cut(s.rest, quantity.Rate)
	isValid := n == math.Trunc(n) && 1 <= n && n <= float64(most)
	s.takeValue(rest, err, isValid, fmt.Sprintf("a whole number from 1 to %d", most))
	return int(n)
}

const maxDuration = 10_000 * time.Hour

func (s *scanner) duration() time.Duration { return s.durationIn(s.rest) }

// durationIn reads a duration that ends within head, a prefix of the unread text.
func (s *scanner) durationIn(head string) time.Duration {
	d, rest, err := quantity.Cut(head, quantity.Duration)
	s.takeValue(rest+s.rest[len(head):], err, 0 <= d && d <= maxDuration, "a duration such as 10s, up to 10000h")
	return d
}

// twoDurations reads the rest of the line. The first one is as short as possible, because 1m 90s is also one duration.
func (s *scanner) twoDurations() (first, second time.Duration) {
	head := s.rest
	for i, r := range s.rest[:min(len(s.rest), maxName)] {
		if r != ' ' && r != '\t' {
			continue
		}
		_, notFirst := quantity.Duration(s.rest[:i])
		_, notSecond := quantity.Duration(s.rest[i:])
		if notFirst == nil && notSecond == nil {
			head = s.rest[:i]
			break
		}
	}
	first = s.durationIn(head)
	s.accept(",")
	return first, s.duration()
}

// takeValue moves to the rest that quantity.Cut returned, or fails and says what is expected.
func (s *scanner) takeValue(rest string, err error, isValid bool, what string) {
	s.check(quantity.Explain(err, nil))
	if err != nil || !isValid {
		s.expected(what)
	}
	s.take() // a value counts as one token
	s.rest = strings.TrimSpace(rest)
}
