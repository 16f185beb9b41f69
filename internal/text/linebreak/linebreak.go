// Package linebreak breaks English and Chinese text into lines. Callers measure the text, in px or in columns.
package linebreak

import (
	"strings"
	"unicode/utf8"
)

const (
	// Closers are characters that never begin a line.
	Closers = "，。、；：？！）》”’…,.;:?!)]}"
	// openers are characters that never end a line.
	openers = "（《“‘「"
)

// IsWide reports whether r takes a full em: CJK, kana, hangul and full-width forms.
func IsWide(r rune) bool {
	return r >= 0x2E80 && r <= 0x9FFF || r >= 0xAC00 && r <= 0xD7AF || r >= 0xF900 && r <= 0xFAFF ||
		r >= 0xFE30 && r <= 0xFE4F || r >= 0xFF00 && r <= 0xFF60 || r >= 0x20000 && r <= 0x2FFFF
}

// A Rule reports whether a line can break between two characters.
type Rule func(before, after rune) bool

// AtSpaces allows a break only after spaces.
func AtSpaces(before, after rune) bool { return before == ' ' && after != ' ' }

// Anywhere also allows a break inside a word, unless it would separate Chinese punctuation from its text.
func Anywhere(before, after rune) bool {
	isChinese := IsWide(after) || IsWide(before)
	isAttached := isChinese && (isCloser(after) || strings.ContainsRune(openers, before))
	return after != ' ' && !isAttached
}

// BetweenWords allows a break after spaces and around Chinese characters, each of which counts as a word.
func BetweenWords(before, after rune) bool {
	if before < utf8.RuneSelf && after < utf8.RuneSelf {
		return AtSpaces(before, after)
	}
	isBoundary := before == ' ' || IsWide(before) || IsWide(after)
	return isBoundary && Anywhere(before, after)
}

func isCloser(r rune) bool { return strings.ContainsRune(Closers, r) }

// A Breaker fills each line with as much text as fits. It never splits a terminal's colour sequence.
type Breaker struct {
	Rule Rule
	Fits func(line string) bool // receives a prefix of the text that is being cut
	Hang bool                   // one closing mark of Chinese text may extend past the end of a line
}

// Cut returns the longest first line of s that fits, or the shortest if none does, and the remaining text.
// It drops the spaces between them.
func (b Breaker) Cut(s string) (line, rest string) {
	var (
		before   rune // the previous visible character
		end      int  // where a line that breaks here ends
		measured int  // the same, without a hanging mark
		inEscape bool
	)
	for i, r := range s {
		if inEscape || r == '\x1b' {
			inEscape = r != 'm'
			continue
		}
		if before != ' ' {
			end = i
		}
		if measured > 0 && b.Rule(before, r) {
			if line != "" && !b.Fits(s[:measured]) {
				break
			}
			line = s[:end]
		}
		if b.hangs(before, r) {
			measured = i
		} else if r != ' ' {
			_, size := utf8.DecodeRuneInString(s[i:])
			measured = i + size
		}
		before = r
	}
	if line == "" || b.Fits(s[:measured]) {
		return strings.TrimRight(s, " "), ""
	}
	return line, strings.TrimLeft(s[len(line):], " ")
}

func (b Breaker) hangs(before, r rune) bool {
	isChinese := IsWide(before) || IsWide(r)
	return b.Hang && isChinese && isCloser(r)
}

// Lines returns all lines of s. An empty text has one empty line.
func (b Breaker) Lines(s string) (lines []string) {
	for len(lines) == 0 || s != "" {
		var line string
		line, s = b.Cut(s)
		lines = append(lines, line)
	}
	return lines
}

// CutToFit is like Cut, but breaks a word that is wider than a line.
func (b Breaker) CutToFit(s string) (line, rest string) {
	if line, rest = b.Cut(s); b.Fits(line) {
		return line, rest
	}
	b.Rule = Anywhere
	return b.Cut(s)
}

// Columns estimates the length of a text on a page, in Latin letters. A wide character counts as two.
func Columns(text string) (n int) {
	for _, r := range text {
		n++
		if IsWide(r) {
			n++
		}
	}
	return n
}
