package pasted

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	digits  = "0123456789"
	spacing = " \t\r\u00a0\u3000"
)

// CutMargin returns a line's indentation and Markdown quote marks, and its text without trailing spaces.
func CutMargin(line string) (margin, text string) {
	text = strings.TrimLeft(line, spacing+">")
	return line[:len(line)-len(text)], strings.TrimSpace(text)
}

// TrimMargin removes a margin from a line, and reports whether the line has it. A blank line needs only a part of it.
func TrimMargin(line, margin string) (string, bool) {
	rest, ok := strings.CutPrefix(line, margin)
	if !ok && strings.HasPrefix(margin, strings.TrimRight(line, spacing+"\n")) {
		return line[len(strings.TrimSuffix(line, "\n")):], true
	}
	return rest, ok
}

func startsWithAny(text string, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(text, prefix) })
}

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

func startsIn(text, ascii string) bool { return text != "" && strings.IndexByte(ascii, text[0]) >= 0 }

func endsIn(text, chars string) bool {
	last, _ := utf8.DecodeLastRuneInString(text)
	return strings.ContainsRune(chars, last)
}

// IsPrompt reports whether a line's text starts with the prompt of a shell, or with a command that prints objects.
func IsPrompt(text string) bool {
	text += " "
	if startsWithAny(text, "$ ", "% ", "^C", "PS ", "PS>", "kubectl ", "oc ", "k get ", "k logs ", "k describe ", "❯", "➜", "λ ", "╭", "╰", "┌", "└") {
		return true
	}
	end := strings.IndexAny(text, "$#%>❯\ue0b0")
	if end <= 0 || strings.ContainsAny(text[:end], `"<={`) {
		return false
	}
	place := text[:end]
	isPlace := strings.ContainsAny(place[1:], `@:\`) || strings.ContainsAny(place, "~/") || strings.Contains(place, "sh-")
	_, size := utf8.DecodeRuneInString(text[end:])
	endsPrompt := text[end+size] == ' ' || strings.Contains(place, `:\`)
	isName := text[end] == '$' && !strings.Contains(strings.TrimSpace(place), " ")
	command := strings.TrimSpace(text[end+size:])
	isComment := strings.HasPrefix(text[end-1:], " #") && command != "" && !containsAny(command, "kubectl ", " get ", "cat ")
	if isComment || strings.Contains(place, ": ") {
		return false
	}
	return (isPlace || isName) && endsPrompt
}

// IsRootPrompt reports whether a line's text, which looks like a comment, has a command.
func IsRootPrompt(text string) bool {
	command, found := strings.CutPrefix(text, "# ")
	return found && IsPrompt(command)
}

// IsAbovePrompt reports whether a line's text is the first of a prompt with two lines.
func IsAbovePrompt(text, next string) bool {
	return containsAny(text, "~", " /", " on ") && !strings.Contains(text, "=") && startsWithAny(next+" ", "$ ", "% ", "❯", "➜", "λ ")
}

// IsProse reports whether a line's text is a sentence or an HTML tag.
func IsProse(text string) bool {
	isTag := strings.HasPrefix(text, "<") && endsIn(text, ">")
	isHarmless := !isElision(text) && !isFailure(text)
	return (isTag || endsIn(text, ".:!?。：！？")) && isHarmless
}

// IsWarning reports whether kubectl printed a line's text beside a complete result.
func IsWarning(text string) bool {
	return startsWithAny(text, "Warning: ", "warning: ", "WARNING: ", "No resources found") || isKlog(text, "IWE")
}

// isFailure reports whether kubectl printed a line's text in place of a result.
func isFailure(text string) bool {
	text = strings.TrimPrefix(text, "kubectl : ") // PowerShell adds this
	return startsWithAny(text, "error: ", "Error from server", "Unable to connect", "The connection to the server") || isKlog(text, "F")
}

func isKlog(text, levels string) bool {
	return startsIn(text, levels) && hasShape(text[1:], "0000 00:")
}

// isLog reports whether another program logged a line's text.
func isLog(text string) bool {
	text = strings.TrimPrefix(text, "[")
	return hasShape(text, "0000-00-00") || hasShape(text, "0000/00/00") || strings.HasPrefix(text, "Error: ")
}

// hasShape reports whether text starts with shape, in which 0 stands for any digit.
func hasShape(text, shape string) bool {
	if len(text) < len(shape) {
		return false
	}
	for i, want := range []byte(shape) {
		isDigit := text[i] >= '0' && text[i] <= '9'
		if text[i] != want && (want != '0' || !isDigit) {
			return false
		}
	}
	return true
}

// isElision reports whether a line's text stands for lines that were left out, such as "...", "# ..." or "<snip>".
func isElision(text string) bool {
	if strings.IndexByte(text, ':') >= 0 && !startsWithAny(text, "...", "…", "(") {
		return false
	}
	note := strings.TrimLeft(text, "#/* ")
	if strings.Trim(note, ".…⋮ -[]<>(){},*/") == "" {
		return containsAny(note, "..", ". .", "…", "⋮")
	}
	if strings.ContainsAny(note, `"'`) || strings.HasPrefix(note, "- ") {
		return false
	}
	hasDots := startsWithAny(note, "...", "…")
	if hasDots && note == text {
		return true
	}
	isValue := note == text && note[0] < utf8.RuneSelf && !strings.Contains(note, " ")
	isShort := strings.Count(note, " ") < 3 && !isValue && !endsIn(note, "：")
	isSetOff := hasDots || isShort || startsWithAny(note, "[", "<", "(", "--")
	words := strings.ReplaceAll(strings.ToLower(note), "snippet", "")
	return isSetOff && containsAny(words, "snip", "omitted", "truncated", "elided", "trimmed", "brevity", "省略")
}

// CanBeJSON reports whether a line can be part of a JSON text. A JSON string never spans lines.
func CanBeJSON(line string) bool {
	line = strings.TrimSpace(line)
	if line == "" || startsIn(line, `"{}[],:`) {
		return true
	}
	if end := strings.IndexAny(line, ",]}"); end >= 0 {
		line = strings.TrimSpace(line[:end])
	}
	isNumber := hasShape(strings.TrimPrefix(line, "-"), "0") && strings.Trim(line, digits+".eE+-") == ""
	return isNumber || slices.Contains([]string{"true", "false", "null"}, line)
}

// isDebris reports whether a line's text is what remains of damaged data.
func isDebris(text string) bool {
	endsValue := startsIn(text, "}]") || endsIn(text, "}") || strings.HasSuffix(text, `",`)
	return (endsValue || containsAny(text, "\x00", `":`)) && !IsPrompt(text)
}

// cutKey splits a line's text that starts with a YAML key of one word. Otherwise the key is "".
func cutKey(text string) (key, value string) {
	key, value, found := strings.Cut(text, ":")
	key = strings.Trim(key, `"' `)
	isForeign := func(r rune) bool {
		isAlphanumeric := unicode.IsLetter(r) || unicode.IsDigit(r)
		return r >= utf8.RuneSelf || !isAlphanumeric && !strings.ContainsRune("_-./<", r)
	}
	isJoined := value != "" && !startsWithAny(value, " ", "\t", "\u00a0")
	if !found || isJoined || strings.ContainsFunc(key, isForeign) {
		return "", ""
	}
	return key, strings.TrimSpace(value)
}

// isField reports whether a line's text starts with a key in the style of the Kubernetes API.
func isField(text string) bool {
	key, _ := cutKey(text)
	isLowerCase := key != "" && !unicode.IsUpper(rune(key[0]))
	return isLowerCase && !IsWarning(text) && !isFailure(text)
}

// sections are the usual keys at the top of an object, a list or a watch event.
var sections = []string{"apiVersion", "kind", "metadata", "spec", "status", "data", "items", "object"}

// isMapKey reports whether a key at the top of an object never has a string as its value.
func isMapKey(key string) bool { return key == "metadata" || key == "spec" || key == "status" }

// firstText returns the first line of text that is neither blank nor a warning, and text from that line on.
func firstText(text string) (margin, content, from string) {
	for line := range strings.Lines(text) {
		if margin, content = CutMargin(line); content != "" && !IsWarning(content) {
			return margin, content, text
		}
		text = text[len(line):]
	}
	return "", "", ""
}
