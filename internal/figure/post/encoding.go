package post

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// charset says how a post's bytes stand for characters.
type charset uint8

const (
	utf8Text charset = iota
	// western has ASCII with single other bytes, as in Windows-1252. Its figures must be ASCII too.
	western
	// unreadable has whole words that are not UTF-8, as in GBK, so neither its language nor its blocks can be read.
	unreadable
)

// encodingOf returns a post's encoding, and the offset of its first byte that is not UTF-8.
func encodingOf(source []byte) (e charset, offset int) {
	const wordBytes = 4 // that are not ASCII
	var valid, invalid, run, longest int
	for i, r := range string(source) {
		_, size := utf8.DecodeRune(source[i:])
		switch {
		case r <= unicode.MaxASCII:
			// The second byte of a character in Big5 or Shift JIS can look like ASCII.
			if i > 0 && source[i-1] <= unicode.MaxASCII {
				run = 0
			}
			continue
		case size > 1:
			valid++
		case invalid == 0:
			offset, invalid = i, 1
		default:
			invalid++
		}
		run += size
		longest = max(longest, run)
	}
	// Text in GBK is valid UTF-8 only here and there, by accident.
	hasFewDamagedBytes := valid > 4*invalid
	switch {
	case invalid == 0, hasFewDamagedBytes:
		return utf8Text, 0
	case longest < wordBytes:
		return western, offset
	}
	return unreadable, offset
}

// encode returns a line of HTML or Markdown as the post can hold it.
func (e charset) encode(line string) string {
	if e == utf8Text {
		return line
	}
	var out strings.Builder
	for _, r := range line {
		if r > unicode.MaxASCII {
			fmt.Fprintf(&out, "&#%d;", r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.String()
}

// hidesFence reports whether a post in UTF-16 or UTF-32 has a block.
func hidesFence(source []byte) bool {
	if !bytes.Contains(source, []byte{0}) {
		return false
	}
	withoutZeros := bytes.ReplaceAll(source, []byte{0}, nil)
	return len(findLookalikes(source)) == 0 && len(findLookalikes(withoutZeros)) > 0
}
