package loadfile

import (
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// cleanLines returns a file's lines without comments and without what was copied along with the file. Every line
// keeps its number.
func cleanLines(text string) []string {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	lines, isFenced := pasted.TrimStart(strings.Split(strings.Map(visible, text), "\n"), isSetting)
	pasted.TrimEnd(lines, isFenced, isSetting)
	for i, line := range lines {
		line, _, _ = strings.Cut(line+" ", " # ")
		lines[i] = strings.TrimSpace(line)
		if strings.HasPrefix(strings.Map(ascii, lines[i]), pasted.Comment) {
			lines[i] = ""
		}
	}
	return lines
}

// WithoutComments returns a load scenario with nothing but its settings. Every line keeps its number.
func WithoutComments(text string) string {
	lines := cleanLines(text)
	for i, line := range lines {
		if key, _ := cutSetting(line); key != titleKey {
			lines[i] = pasted.CutComment(line, bare)
		}
	}
	return strings.Join(lines, "\n")
}

// cutSetting returns a line's key in lower case and its value. The key is "" if the line has no colon.
func cutSetting(line string) (key, value string) {
	for i, r := range line {
		if ascii(r) == ':' {
			key = strings.ToLower(strings.Map(ascii, line[:i]))
			return strings.TrimSpace(key), strings.TrimSpace(line[i+len(string(r)):])
		}
	}
	return "", ""
}

// bare returns a value without quotes and without a comment that lacks its spaces.
func bare(value string) string {
	value, _, _ = strings.Cut(strings.Map(ascii, value), "#")
	return strings.Trim(value, " \"'`“”‘’")
}

// visible drops invisible characters, and turns each kind of space into a plain one.
func visible(r rune) rune {
	switch {
	case strings.ContainsRune("\ufeff\u200b\u200e\u200f\u2060\u00ad", r):
		return -1
	case r != '\n' && unicode.IsSpace(r):
		return ' '
	}
	return r
}

// ascii undoes what input methods and word processors do to a character.
func ascii(r rune) rune {
	switch {
	case '！' <= r && r <= '～':
		return r - '！' + '!'
	case strings.ContainsRune("‐‑–−", r):
		return '-'
	}
	return r
}
