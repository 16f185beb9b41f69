// Package columns measures text in the columns of a terminal.
package columns

import "golang.org/x/text/width"

// Width returns the columns of a text. A wide character, such as a Chinese one, takes two, and an escape sequence that
// sets a colour takes none.
func Width(text string) (n int) {
	isInEscape := false
	for _, r := range text {
		switch kind := width.LookupRune(r).Kind(); {
		case r == '\x1b':
			isInEscape = true
		case isInEscape:
			isInEscape = r != 'm'
		case kind == width.EastAsianWide, kind == width.EastAsianFullwidth:
			n += 2
		default:
			n++
		}
	}
	return n
}
