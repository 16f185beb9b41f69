package pasted

import (
	"bytes"
	"strings"
)

const escape = '\x1b'

// colours removes a terminal's escape sequences from a text that arrives in pieces. Neither YAML nor JSON allows
// their first byte, so it is never part of a string.
type colours uint8

const (
	inText    colours = iota
	inEscape          // after ESC
	inControl         // after ESC [
	inTitle           // after ESC ]
)

// Uncolour returns text without a terminal's escape sequences.
func Uncolour(text string) string {
	if strings.IndexByte(text, escape) < 0 {
		return text
	}
	return string(new(colours).remove([]byte(text)))
}

// commandsTerminal reports whether a line has an escape sequence that does more than set a colour.
func commandsTerminal(line string) bool {
	for {
		_, sequence, found := strings.Cut(line, string(escape))
		if !found || !startsWithAny(strings.TrimLeft(sequence, "[;:"+digits), "m", "(B") {
			return found
		}
		line = sequence
	}
}

// remove overwrites text.
func (c *colours) remove(text []byte) []byte {
	if *c == inText && bytes.IndexByte(text, escape) < 0 {
		return text
	}
	kept := text[:0]
	for _, b := range text {
		switch {
		case b == escape:
			*c = inEscape
		case *c == inText, b == '\n':
			*c = inText
			kept = append(kept, b)
		case *c == inEscape && b == '[':
			*c = inControl
		case *c == inEscape && b == ']':
			*c = inTitle
		case *c == inEscape && b >= '0', *c == inControl && b >= '@', b == '\a':
			*c = inText
		}
	}
	return kept
}
