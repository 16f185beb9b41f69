package plan

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// This file finds the headings and blocks of a plan line by line, because the Markdown parser of package post is too
// large for the web app. A test compares the two.

// part is a heading, a block, or a line of other text.
type part struct {
	line  int
	level int // of a heading, or 0
	text  string
	block *figure.Block
}

// splitLines returns the lines of a file, whichever system has saved it.
func splitLines(source string) []string {
	unix := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimPrefix(source, "\ufeff"))
	return strings.Split(unix, "\n")
}

// field is a value of the front matter.
type field struct {
	value string
	line  int
}

// readFrontMatter returns the top-level fields of YAML or TOML front matter, and its number of lines.
func readFrontMatter(lines []string) (fields map[string]field, length int) {
	first := max(slices.IndexFunc(lines, func(line string) bool { return strings.TrimSpace(line) != "" }), 0)
	marker := strings.TrimSpace(lines[first])
	if marker != "---" && marker != "+++" {
		return nil, 0
	}
	fields = map[string]field{}
	for i := first + 1; i < len(lines); i++ {
		line := strings.Replace(strings.TrimRight(lines[i], " \t"), "：", ":", 1)
		at := strings.IndexAny(line, ":=")
		switch {
		case line == marker || line == "...":
			return fields, i + 1
		case at > 0 && !strings.ContainsAny(strings.TrimRight(line[:at], " "), " \t`"):
			value := strings.TrimSpace(lines[i][len(lines[i])-len(strings.TrimLeft(lines[i][at:], ":=：")):])
			fields[strings.ToLower(strings.TrimSpace(line[:at]))] = field{unquoted(value), i + 1}
		case len(fields) == 0 && line != "" && line[0] != '#': // the marker was a horizontal rule
			return nil, 0
		}
	}
	return nil, 0
}

// unquoted returns a value without its quotes and its comment. A handout prints the title.
func unquoted(value string) string {
	for _, quote := range []string{`"`, `'`} {
		rest, isQuoted := strings.CutPrefix(value, quote)
		if text, _, isClosed := strings.Cut(rest, quote+" #"); isQuoted && isClosed {
			return text
		}
		if text, isClosed := strings.CutSuffix(rest, quote); isQuoted && isClosed {
			return text
		}
	}
	value, _, _ = strings.Cut(value, " # ")
	return strings.TrimSpace(value)
}

// readParts splits the lines from index first on. It leaves out HTML comments, which is how an author disables a stop.
func readParts(name string, lines []string, first int) (parts []part) {
	for i := first; i < len(lines); i++ {
		line := lines[i]
		trimmed := strings.TrimSpace(line)
		marker, info := openingFence(line)
		level, heading := cutHeading(line)
		switch {
		case strings.HasPrefix(trimmed, "<!--"):
			i = endOf(lines, i, func(line string) bool { return strings.Contains(line, "-->") })
		case strings.HasPrefix(strings.ToLower(trimmed), "<pre"):
			end := endOf(lines, i, func(line string) bool { return strings.Contains(strings.ToLower(line), "</pre>") })
			parts, i = append(parts, part{line: i + 1, text: strings.Join(lines[i:end+1], "\n")}), end
		case marker != "":
			end := endOf(lines, i+1, func(line string) bool { return closesFence(line, marker) })
			fenced := part{line: i + 1, text: strings.Join(lines[i:end+1], "\n")}
			fenced.block = readBlock(name, fenced, info)
			parts, i = append(parts, fenced), end
		case level > 0:
			parts = append(parts, part{line: i + 1, level: level, text: withoutComments(heading)})
		case isUnderline(trimmed) && endsInLoneLine(parts, i):
			last := &parts[len(parts)-1]
			last.level, last.text = 1+strings.Count(trimmed[:1], "-"), withoutComments(last.text)
		default:
			parts = append(parts, part{line: i + 1, text: line})
		}
	}
	return parts
}

// commentStart returns the index of the first "<!--" of a line that is not in inline code, or -1.
func commentStart(line string) int {
	for i := 0; i < len(line); i++ {
		rest := line[i:]
		if strings.HasPrefix(rest, "<!--") {
			return i
		}
		if ticks := len(rest) - len(strings.TrimLeft(rest, "`")); ticks > 0 {
			i += ticks - 1
			if length := strings.Index(rest[ticks:], rest[:ticks]); length >= 0 {
				i += length + ticks
			}
		}
	}
	return -1
}

// cutComments returns a line without its HTML comments, and whether the last of them is still open.
func cutComments(line string) (text string, isOpen bool) {
	var kept strings.Builder
	for start := commentStart(line); start >= 0; start = commentStart(line) {
		kept.WriteString(line[:start])
		var isClosed bool
		if _, line, isClosed = strings.Cut(line[start:], "-->"); !isClosed {
			return kept.String(), true
		}
	}
	return kept.String() + line, false
}

// withoutComments returns the text of a heading as the class may see it.
func withoutComments(heading string) string {
	text, _ := cutComments(heading)
	return strings.TrimSpace(text)
}

// endOf returns the index of the first line from start on that ends something, or else that of the last line.
func endOf(lines []string, start int, ends func(string) bool) int {
	if i := slices.IndexFunc(lines[start:], ends); i >= 0 {
		return start + i
	}
	return len(lines) - 1
}

// openingFence returns the backticks or tildes that open a code block, also in a list or a quote, and the text after them.
func openingFence(line string) (marker, info string) {
	rest := strings.TrimLeft(line, " \t>-*+.)0123456789")
	if !strings.HasPrefix(rest, "```") && !strings.HasPrefix(rest, "~~~") {
		return "", ""
	}
	info = strings.TrimLeft(rest, rest[:1])
	if isInlineCode := rest[0] == '`' && strings.Contains(info, "`"); isInlineCode {
		return "", ""
	}
	return rest[:len(rest)-len(info)], info
}

func closesFence(line, marker string) bool {
	rest := strings.TrimSpace(strings.TrimLeft(line, " \t>"))
	return strings.HasPrefix(rest, marker) && strings.Trim(rest, marker[:1]) == ""
}

// readBlock returns the block between two fences, or nil for a listing in another language.
func readBlock(name string, fenced part, info string) *figure.Block {
	words := strings.FieldsFunc(strings.ToLower(info), func(r rune) bool { return strings.ContainsRune(" \t{}.,:", r) })
	if len(words) == 0 {
		return nil
	}
	isOurs := words[0] == figure.Language
	if !isOurs && suggest.Similar(words[0], []string{figure.Language}) == "" {
		return nil
	}
	b, _ := figure.ReadAlone(fenced.text + "\n")
	if !isOurs { // as a listing, it would silently drop a stop from the class
		b.Refuse(figure.NewProblem("plan.language", "word", words[0]))
	}
	b.File, b.Line = name, fenced.line
	return b
}

// cutHeading returns the level and the text of a heading such as "## Backoff", or 0.
func cutHeading(line string) (level int, text string) {
	const deepest, codeIndent = 6, "    "
	trimmed := strings.TrimSpace(line)
	text = strings.TrimLeft(trimmed, "#")
	level = len(trimmed) - len(text)
	hasSpace := strings.TrimSpace(text) != text
	hasMarker := level > 0 && level <= deepest && hasSpace
	if !hasMarker || strings.HasPrefix(line, codeIndent) {
		return 0, ""
	}
	if open := strings.TrimRight(text, "#"); strings.HasSuffix(open, " ") { // "## Backoff ##", but not "## C#"
		text = open
	}
	if at := strings.LastIndex(text, " {#"); at > 0 && strings.HasSuffix(text, "}") { // an anchor of Hugo or MkDocs
		text = text[:at]
	}
	return level, strings.TrimSpace(text)
}

func isUnderline(line string) bool {
	return len(line) > 1 && (strings.Trim(line, "=") == "" || strings.Trim(line, "-") == "")
}

// endsInLoneLine reports whether the last part is a paragraph of one line with that number, which an underline turns
// into a heading.
func endsInLoneLine(parts []part, line int) bool {
	isText := func(fromEnd int) bool {
		if len(parts) < fromEnd {
			return false
		}
		p := parts[len(parts)-fromEnd]
		return p.level == 0 && strings.TrimSpace(p.text) != "" && !strings.Contains(p.text, "\n")
	}
	if !isText(1) || isText(2) {
		return false
	}
	last := parts[len(parts)-1]
	_, isItem := cutBullet(last.text)
	return last.line == line && !isItem
}

// cutBullet returns the text of an item of a list.
func cutBullet(line string) (text string, isItem bool) {
	marker, text, _ := strings.Cut(strings.TrimSpace(line), " ")
	isBullet := marker == "-" || marker == "*" || marker == "+"
	afterDigits := strings.TrimLeft(marker, "0123456789")
	isNumber := afterDigits != marker && (afterDigits == "." || afterDigits == ")")
	return text, isBullet || isNumber
}
