package text

import "strings"

// Span is a piece of a caption in one style.
type Span struct {
	Text               string
	Bold, Italic, Code bool
}

// Spans parses the markup of a caption: **bold**, *italic* and `code`. An unpaired star or
// backtick is text. So is a star inside code, or a single star inside bold: obj.(*v1.Pod).
func Spans(line string) []Span {
	var spans []Span
	for i, part := range splitOutsideCode(line, "**") {
		bold := i%2 == 1
		pieces := splitOutsideCode(part, "*")
		if bold || len(pieces)%2 == 0 {
			pieces = []string{part}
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

// splitOutsideCode splits s at each sep that is not between a pair of backticks.
func splitOutsideCode(s, sep string) (parts []string) {
	from := 0
	for i := 0; i < len(s); i++ {
		if s[i] == '`' {
			i += strings.IndexByte(s[i+1:], '`') + 1
		} else if strings.HasPrefix(s[i:], sep) {
			parts = append(parts, s[from:i])
			from = i + len(sep)
			i = from - 1
		}
	}
	return append(parts, s[from:])
}

// Plain returns a caption without the markup that Spans parses.
func Plain(line string) string {
	var b strings.Builder
	for _, span := range Spans(line) {
		b.WriteString(span.Text)
	}
	return b.String()
}
