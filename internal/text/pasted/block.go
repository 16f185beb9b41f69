package pasted

import (
	"cmp"
	"strings"
	"unicode/utf8"
)

// maxInterruption limits the lines of other text that can be inside an object.
const maxInterruption = 8

// In place of a line, clean can return one of these.
const (
	ended   = ""             // the block ends before the line
	removed = string(escape) // no line is left with this character
)

// block is a run of YAML or JSON documents with one margin.
type block struct {
	margin     string
	isJSON     bool
	afterBlank bool
	isOpen     bool // the last line of JSON did not end its document

	values     Values
	owed       int  // removed lines that have no replacement yet
	hasMarker  bool // a --- line came before
	hasVersion bool // the document has had its apiVersion
	takesItems bool // an unindented dash would continue the document
	inItems    bool // the last unindented line had a dash
}

// clean returns what the parser gets for a line. text starts with the line.
func (b *block) clean(line, text string) (string, Cause) {
	following := text[len(line):]
	line, hasMargin := TrimMargin(line, b.margin)
	if hasMargin && b.values.Continues(line) {
		b.afterBlank = false
		return line, none
	}
	content := strings.TrimSpace(line)
	isAttached := !b.afterBlank
	b.afterBlank = content == ""
	if content == "" {
		return cmp.Or(strings.ReplaceAll(line, "\u00a0", " "), "\n"), none
	}
	line = plainIndent(line, content)
	if b.isJSON && isJSONLine(content) {
		b.isOpen = line[0] == ' ' || endsIn(content, "[{,")
		return withoutPrompt(line, content), none
	}
	isNested := hasMargin && !b.isJSON && startsWithAny(line, " ", "\t")
	switch {
	case isNested && b.values.Continues(line):
		return line, none
	case content == "..." && !isNested && b.endsDocument(following):
		return removed, none
	case isElision(content) && (b.isJSON || !b.values.isData(line, strings.TrimPrefix(following, b.margin))):
		return removed, Elision
	case isNested:
		return b.nested(line, content)
	case IsWarning(content):
		b.afterBlank = !isAttached
		return removed, none
	case isFailure(content):
		return removed, Failure
	case b.isJSON:
		return b.besideJSON(content, text, isAttached)
	case !hasMargin:
		return b.outdented(content, text, isAttached)
	}
	return b.topLevel(line, text, isAttached)
}

// plainRun takes the indented lines at the start of text that clean would return unchanged, and returns their size
// and number. They are nearly all the lines of kubectl's output.
func (b *block) plainRun(text string) (size, lines int) {
	if b.margin != "" || b.owed > 0 {
		return 0, 0
	}
	for ; ; lines++ {
		line := text[size : size+strings.IndexByte(text[size:], '\n')+1]
		content := strings.TrimLeft(line, " ")
		isIndented := len(line)-len(content) >= 2 && content[0] > ' ' && content[0] < utf8.RuneSelf
		switch {
		case !isIndented, b.isJSON && !isJSONLine(content):
			return size, lines
		case b.isJSON, b.values.Continues(line):
		case isPlainField(content):
			b.values.Add(line)
			b.takesItems = b.inItems
		default:
			return size, lines
		}
		b.afterBlank, b.isOpen = false, true
		size += len(line)
	}
}

func isPlainField(content string) bool {
	startsKey := content[0] >= 'a' && content[0] <= 'z'
	colon := strings.IndexByte(content, ':')
	endsKey := colon >= 0 && content[colon+1] <= ' '
	return startsKey && endsKey && !strings.Contains(content, "...")
}

// renumber returns the text for a result of clean. An empty line inside a YAML string would change the string, so
// lines that are removed there are replaced after its end. before is the state before the line.
func (b *block) renumber(line string, cause Cause, before Values) string {
	if line == removed {
		if before.indent > 0 && cause != Elision {
			b.owed++
			return ""
		}
		line = "\n"
	}
	if b.owed == 0 || before.Continues(line) {
		return line
	}
	if cause == Elision || strings.TrimSpace(line) != "" {
		line = strings.Repeat(Comment+"\n", b.owed) + line
		b.owed = 0
	}
	return line
}

// plainIndent replaces the no-break spaces with which web pages indent.
func plainIndent(line, content string) string {
	rest := strings.TrimLeft(line, " ")
	if rest[0] < utf8.RuneSelf {
		return line
	}
	at := strings.Index(line, content)
	return strings.Repeat(" ", utf8.RuneCountInString(line[:at])) + line[at:]
}

func isJSONLine(content string) bool {
	switch content[0] {
	case '"', '}', ']':
		return true
	case '{':
		return !startsWithAny(content, "{...", "{ ...", "{code", "{noformat")
	case '[':
		return CanBeJSON(content[1:]) && !IsPrompt(content)
	}
	return CanBeJSON(content)
}

// withoutPrompt removes the prompt that follows JSON without a final line break.
func withoutPrompt(line, content string) string {
	isOutermost := line[0] == '{' || line[0] == '}'
	if !isOutermost || len(line) >= lookahead && !endsIn(line, "\n") {
		return line
	}
	end := strings.LastIndexByte(content, '}') + 1
	tail := content[end:]
	if tail == "" || strings.Contains(tail, `"`) {
		return line
	}
	if IsPrompt(tail) || IsFence(tail) {
		return content[:end] + "\n"
	}
	return line
}

// endsDocument reports whether a "..." is YAML's end marker, which goes with start markers.
func (b *block) endsDocument(following string) bool {
	_, next, _ := firstText(following)
	isMarked := b.hasMarker || strings.HasPrefix(next, "---")
	return !b.isJSON && isMarked && !b.resumes(following)
}

// nested takes an indented line of YAML.
func (b *block) nested(line, content string) (string, Cause) {
	isPrompt := !strings.HasPrefix(line, "  ") && !startsWithAny(content, "- ", "#") && IsPrompt(content)
	if isPrompt || strings.HasPrefix(content, "```") {
		return ended, none
	}
	b.takesItems = b.inItems || b.takesItems && content[0] == '#'
	return b.keep(line, content)
}

// keep takes a line of YAML that has syntax.
func (b *block) keep(line, content string) (string, Cause) {
	if key, value, found := strings.Cut(line, ":\u00a0"); found && isField(strings.TrimLeft(key, " -")+":") && !strings.ContainsAny(key, `:"'`) {
		line = key + ": " + value
	}
	b.values.Add(line)
	if endsIn(content, ".]}>)") {
		key, value := cutKey(strings.TrimPrefix(content, "- "))
		isDots := strings.Trim(value, "[]{} ") == "..." // kubectl would put this string in quotes
		isSection := line[0] != ' ' && isMapKey(key)
		isText := value == "..." && b.values.holdsText(key)
		if isDots && !isText || isSection && isElision(value) {
			return line, Elision
		}
	}
	return line, none
}

// outdented takes a line that lacks the margin of the YAML before it.
func (b *block) outdented(content, text string, isAttached bool) (string, Cause) {
	_, following := cutLine(text)
	if _, content = CutMargin(content); IsFence(content) || IsPrompt(content) || startOf(text, false) != nil {
		return ended, none
	}
	switch resumes := b.resumes(following); {
	case resumes && strings.HasPrefix(content, "#"):
		return removed, none
	case resumes, isAttached && isField(content) && !isLabel(content, following):
		return removed, Unclear
	}
	return ended, none
}

// topLevel takes an unindented line of YAML.
func (b *block) topLevel(line, text string, isAttached bool) (string, Cause) {
	content, following := strings.TrimSpace(line), text[len(b.margin)+len(line):]
	key, value := cutKey(content)
	switch {
	case strings.HasPrefix(content+" ", "--- "):
		*b = block{margin: b.margin, owed: b.owed, hasMarker: true, takesItems: true}
	case content[0] == '#': // a comment, a heading or root's prompt
		printsJSON := b.hasVersion && strings.HasPrefix(following, b.margin+`{"`)
		if printsJSON || b.startsAnother(following) {
			return ended, none
		}
	case IsFence(content), startsDescription(content), isLabel(content, following) && b.hasVersion:
		return ended, none
	case strings.HasPrefix(content+" ", "- ") && (b.takesItems || isAttached):
		b.inItems, b.takesItems = true, true
	case isAttached && isLog(content) && !IsPrompt(content):
		return removed, Stray
	case isField(content), key != "" && isAttached && !b.startsAnother(following):
		b.hasVersion = b.hasVersion || key == "apiVersion" || key == "object"
		b.inItems, b.takesItems = false, value == "" || startsWithAny(value, "#", "&")
	case IsPrompt(content), b.hasVersion && startOf(text, false) != nil:
		return ended, none
	case startsWithAny(content, "{", "}", "]", "[{"), content == "[":
	case isAttached && isBrokenYAML(line, following), b.resumes(following): // the parser names the fault
	default:
		return ended, none
	}
	return b.keep(line, content)
}

// startsAnother reports whether the next line with text starts an object, rather than continues one.
func (b *block) startsAnother(following string) bool {
	margin, next, from := firstText(following)
	if !b.hasVersion || margin != b.margin || strings.HasPrefix(next, "- ") {
		return false
	}
	for n := 0; n < maxAhead && from != ""; n++ {
		var line string
		line, from = cutLine(from)
		if own, content := CutMargin(line); own == margin {
			key, _ := cutKey(content)
			switch {
			case key == "apiVersion", n == 0 && content == "object:":
				return true
			case key == "" && !strings.HasPrefix(content, "- "), key > "apiVersion": // kubectl sorts the keys
				return false
			}
		}
	}
	return false
}

// isBrokenYAML reports whether a line without a key, directly after YAML, is damage rather than prose.
func isBrokenYAML(line, following string) bool {
	isCutKey := following == "" && isField(line+":")
	isMistyped := startsWithAny(line, sections...) && strings.ContainsAny(line, ":：")
	isLastOfDocument := strings.HasPrefix(following, "---")
	return isCutKey || isMistyped || isLastOfDocument || strings.Contains(line, "\x00")
}

// besideJSON takes a line that cannot be JSON.
func (b *block) besideJSON(content, text string, isAttached bool) (string, Cause) {
	line, following := cutLine(text)
	if _, unquoted := CutMargin(content); IsFence(unquoted) || IsPrompt(unquoted) || startOf(text, false) != nil {
		return ended, none
	}
	if startsWithAny(content, "#", "//", "---") {
		if b.resumes(following) {
			return removed, none
		}
		return ended, none
	}
	introduces := IsProse(content) || strings.Contains(content, " get ")
	isBetween := strings.HasPrefix(following, b.margin+"{") && !introduces
	interrupts := isAttached && (isBetween || isLog(content))
	isDamage := isDebris(content) || len(line) >= lookahead
	if interrupts || isDamage || b.resumes(following) {
		return removed, Stray
	}
	return ended, none
}

// resumes reports whether the current document goes on after a few lines of other text.
func (b *block) resumes(following string) bool {
	for range maxInterruption {
		_, next, from := firstText(following)
		_, following = cutLine(from)
		switch {
		case next == "", strings.HasPrefix(next, "---"), IsFence(next), IsPrompt(next), startsDescription(next):
			return false
		case b.isJSON && isJSONLine(next):
			return b.isOpen || startsWithAny(next, "}", "]")
		case !b.isJSON && strings.HasPrefix(next, "- apiVersion:"):
			return true
		case startOf(from, false) != nil:
			return false
		case !b.isJSON && isField(next) && !isLabel(next, following):
			return true
		}
	}
	return false
}
