package text

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Span is a piece of a caption in one style.
type Span struct {
	Text               string
	Bold, Italic, Code bool
}

// Spans parses the markup of a caption: **bold**, *italic* and `code`. An unpaired star or
// backtick is text. So is a star inside code, a single star inside bold, and one that is
// not at the edge of a phrase: obj.(*v1.Pod), containers[*].image, 2*3*4, *.go.
func Spans(line string) []Span {
	var spans []Span
	for i, part := range splitAtPairs(line, "**", boldEdge) {
		bold := i%2 == 1
		pieces := []string{part}
		if !bold {
			pieces = splitAtPairs(part, "*", italicEdge)
		}
		for j, piece := range pieces {
			add := func(s string, code bool) {
				if s != "" {
					spans = append(spans, Span{Text: s, Bold: bold, Italic: j%2 == 1, Code: code})
				}
			}
			for strings.Count(piece, "`") >= 2 {
				cut := strings.SplitN(piece, "`", 3)
				add(cut[0], false)
				add(cut[1], true)
				piece = cut[2]
			}
			add(piece, false)
		}
	}
	return spans
}

// splitAtPairs splits s at the pairs of marks that are outside code, so that every second part is emphasised. edge
// says what a mark between two texts can do.
func splitAtPairs(s, mark string, edge func(before, after string) (opens, closes bool)) (parts []string) {
	from, opened := 0, -1
	for i := 0; i < len(s); i++ {
		if s[i] == '`' {
			i += strings.IndexByte(s[i+1:], '`') + 1
		}
		if !strings.HasPrefix(s[i:], mark) {
			continue
		}
		switch opens, closes := edge(s[from:i], s[i+len(mark):]); {
		case closes && opened >= 0:
			parts = append(parts, s[from:opened], s[opened+len(mark):i])
			from, opened = i+len(mark), -1
			i = from - 1
		case opens:
			opened = i
			i += len(mark) - 1
		}
	}
	return append(parts, s[from:])
}

// neighbours returns the characters on each side of a mark. The ends of a line count as spaces.
func neighbours(before, after string) (last, next rune) {
	last, next = ' ', ' '
	if before != "" {
		last, _ = utf8.DecodeLastRuneInString(before)
	}
	if after != "" {
		next, _ = utf8.DecodeRuneInString(after)
	}
	return last, next
}

func isAlphanumeric(r rune) bool {
	return r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r))
}

// boldEdge rules out powers such as 2**10, patterns such as **/*.go, and pointers such as **T.
func boldEdge(before, after string) (opens, closes bool) {
	last, next := neighbours(before, after)
	isPattern := last == '/' && next == '/'
	precedesOperand := isAlphanumeric(next) && (last == ' ' || isAlphanumeric(last))
	standsAlone := after != "" && last == ' ' && next == ' '
	isOperator := precedesOperand || standsAlone
	isOddStar := next == '*' && !strings.HasPrefix(after, "**") // as in **web-***
	startsWord := !isAlphanumeric(last) && !strings.ContainsRune("/-*", last)
	startsText := next != ' ' && next != '/' && !strings.HasPrefix(after+" ", "* ")
	return startsWord && startsText, !isPattern && !isOperator && !isOddStar
}

// italicEdge accepts only stars that enclose whole words. Chinese has no spaces around them.
func italicEdge(before, after string) (opens, closes bool) {
	last, next := neighbours(before, after)
	isAny := func(r rune, chars string) bool { return r >= utf8.RuneSelf || strings.ContainsRune(chars, r) }
	name := strings.TrimLeftFunc(after, isAlphanumeric)
	isGoType := len(name) > 1 && name[0] == '.' && unicode.IsUpper(rune(name[1])) // as in *v1.Pod
	startsText := isAlphanumeric(next) || isAny(next, "`{")
	endsText := isAlphanumeric(last) || isAny(last, "`}).,:!?")
	endsPhrase := isAny(next, ` .,:;!?)"'-`) || strings.ContainsRune("。：！？", last)
	isQuoted := unicode.In(last, unicode.Pi, unicode.Ps) && unicode.In(next, unicode.Pf, unicode.Pe) // as in “*”
	if isGoType || isQuoted {
		return false, false
	}
	return startsText && isAny(last, ` ("`), endsText && endsPhrase
}

// Plain returns a caption without the markup that Spans parses.
func Plain(line string) string {
	var b strings.Builder
	for _, span := range Spans(line) {
		b.WriteString(span.Text)
	}
	return b.String()
}
