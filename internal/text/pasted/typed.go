package pasted

import (
	"strings"
	"unicode"
)

// lookalikes maps characters outside the full-width ASCII block to the syntax that they stand for.
var lookalikes = map[rune]string{
	'【': "[", '】': "]", '〔': "[", '〕': "]", '《': "<", '》': ">", '、': ",", '。': ".", '…': "...",
	'“': `"`, '”': `"`, '„': `"`, '‘': "'", '’': "'",
	'‐': "-", '‑': "-", '–': "-", '−': "-", '—': "--", '⇒': "=>", '×': "x",
}

// IsInvisible reports whether a character has no width.
func IsInvisible(r rune) bool {
	return r == '\u200b' || r == '\u200e' || r == '\u200f' || r == '\u2060' || r == '\ufeff' || r == '\u00ad'
}

// TrimSpace is like strings.TrimSpace, but also removes invisible characters.
func TrimSpace(s string) string {
	return strings.TrimFunc(s, func(r rune) bool { return unicode.IsSpace(r) || IsInvisible(r) })
}

// ASCII replaces lookalike characters, except those in keep.
func ASCII(s string, keep map[rune]bool) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII || r == '\t' }) {
		return s
	}
	var b strings.Builder
	for _, r := range s {
		switch {
		case keep[r]:
			b.WriteRune(r)
		case IsInvisible(r):
		case unicode.IsSpace(r):
			b.WriteByte(' ')
		case r >= '！' && r <= '～':
			b.WriteRune(r - '！' + '!')
		case lookalikes[r] != "":
			b.WriteString(lookalikes[r])
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
