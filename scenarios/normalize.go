package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// Input methods, word processors and chat programs change punctuation and spaces. This file converts
// the syntax of a line back to ASCII before the parser reads it. Captions, questions, titles, labels
// and object bodies stay as typed.

func invisible(r rune) bool { return pasted.IsInvisible(r) }

func isSpace(r rune) bool { return unicode.IsSpace(r) || invisible(r) }

func trimSpace(s string) string { return pasted.TrimSpace(s) }

func ascii(s string, keep map[rune]bool) string { return pasted.ASCII(s, keep) }

// firstWord returns the first word converted to ASCII, and the rest of s as typed.
func firstWord(s string) (word, rest string) {
	i := strings.IndexFunc(s, unicode.IsSpace)
	if i < 0 {
		i = len(s)
	}
	return ascii(s[:i], nil), trimSpace(s[i:])
}

var (
	quotedWord  = regexp.MustCompile("(^|[ \\[{(=,:])[\"'`]([^\"'`\\\\ :]+)[\"'`]")
	callSyntax  = regexp.MustCompile(`^(\+\S+ )?(?:(\S+)(?: calls | |\.))?([A-Z][A-Za-z]+)[(（](.*)[)）]( .*)?$`)
	answerBar   = regexp.MustCompile(`[\t\p{Zs}]\|[\t\p{Zs}]|｜`)
	answerArrow = regexp.MustCompile(`[=＝][>＞》]|⇒`)
)

// unquote removes the quotes around words. Words with a colon keep them, because "a:5" names a key
// while a:5 is a key with a priority.
func unquote(s string) string {
	if !strings.ContainsAny(s, "\"'`") {
		return s
	}
	return quotedWord.ReplaceAllString(s, "$1$2")
}

// normalizeHeader returns a header line in the form "key: value".
func normalizeHeader(line string) string {
	if word, _ := firstWord(line); word == "#" {
		return "# "
	}
	i := strings.IndexAny(line, ":：")
	if i < 0 {
		return line
	}
	key := strings.ToLower(trimSpace(ascii(line[:i], nil)))
	value, ok := strings.CutPrefix(line[i:], ":")
	if !ok {
		value = strings.TrimPrefix(value, "：")
	}
	key = cmp.Or(headerAliases[key], key)
	if _, known := HeaderNamed(key); !known {
		return line
	}
	switch key {
	case "title", "question", "goal", "explanation", "unverified", "tags", "sources":
		return key + ":" + value
	case "indexes", "transform":
		value = objectpath.Tidy(value)
	}
	value, _, _ = strings.Cut(ascii(value, nil), " # ")
	value = strings.TrimSpace(unquote(value))
	if strings.HasPrefix(value, "[") && strings.HasSuffix(value, "]") { // a YAML list
		value = value[1 : len(value)-1]
	}
	// A comma separates items, except in a number, or before a handler's resync period or an index's next field.
	var b strings.Builder
	const digits = "0123456789"
	hasNumbers := slices.Contains([]string{"limiter", "pages", "resync", "seed"}, key)
	for i, part := range strings.Split(value, ",") {
		isInNumber := hasNumbers && strings.TrimRight(b.String(), digits) != b.String() && strings.IndexAny(part, digits) == 0
		part = strings.TrimSpace(part)
		isPath := strings.HasPrefix(part, ".") || strings.HasPrefix(part, "split(")
		option := key == "handlers" && strings.HasPrefix(part, "resync") || key == "indexes" && isPath
		if i > 0 && option || isInNumber {
			b.WriteString("," + part)
		} else {
			b.WriteString(" " + part)
		}
	}
	return key + ":" + b.String()
}

// normalizeBody returns a line below the header in the form that bodyLine reads.
func (p *parser) normalizeBody(line string) string {
	word, rest := firstWord(line)
	switch {
	case line == "":
		return ""
	case word == "#":
		return "#"
	case p.expect:
		return p.normalizeAssertions(line)
	case rest == "" && strings.Trim(word, "-") == "" && (len(word) >= 4 || word != line):
		return "----"
	case word == "|":
		p.noteValues(line)
		return "| " + bodyText(line)
	case strings.HasPrefix(word, "@"):
		return strings.TrimSpace(word + " " + rest)
	case word == "?!":
		return "?! " + answerBar.ReplaceAllString(rest, " | ")
	case word == "==" || word == "?":
		id, text := firstWord(rest)
		if word == "?" {
			text = normalizeQuestion(text)
		}
		return strings.TrimSpace(word + " " + id + " " + text)
	case strings.HasPrefix(word, "hint:"):
		return "hint:" + strings.TrimLeft(line[strings.IndexAny(line, ":："):], ":：")
	case word == "step" && strings.HasSuffix(rest, "{"):
		return "step " + rest
	case word == "step" && strings.HasSuffix(rest, "｛"):
		return "step " + strings.TrimSuffix(rest, "｛") + "{"
	}
	if command, yaml, ok := strings.Cut(line, " | "); ok && strings.ContainsAny(yaml, ":：") {
		p.noteValues(yaml)
		return p.normalizeCommand(command) + " | " + yaml
	}
	return p.normalizeCommand(line)
}

// bodyText returns a line of an object's YAML without its bar.
func bodyText(line string) string {
	chars := []rune(line)
	return string(chars[min(2, len(chars)):])
}

func normalizeQuestion(text string) string {
	question, answers, ok := strings.Cut(text, " => ")
	if !ok {
		at := answerArrow.FindStringIndex(text)
		if at == nil {
			return text
		}
		question, answers = text[:at[0]], text[at[1]:]
	}
	return question + " => " + answerBar.ReplaceAllString(answers, " | ")
}

// normalizeCommand also converts call syntax, such as AddAfter(a, 5s), to words.
func (p *parser) normalizeCommand(line string) string {
	if strings.Contains(line, "add-index ") || strings.HasPrefix(line, "AddIndexers ") {
		line = objectpath.Tidy(line)
	}
	words := strings.Fields(line)
	if len(words) == 1 && strings.HasPrefix(line, "+") && isStep(line+" run until idle") { // a wait on its own
		return line + " run until idle"
	}
	if strings.ContainsAny(line, "(（") && p.structure() == "" {
		if m := callSyntax.FindStringSubmatch(strings.Join(words, " ")); m != nil && !isVerb(m[2]) && isVerb(m[3]) {
			args := strings.NewReplacer(", priority ", " prio=", ",", " ", "，", " ").Replace(m[4])
			words = strings.Fields(m[1] + m[2] + " " + m[3] + " " + args + m[5])
		}
	}
	for i, word := range words {
		if p.isFieldValue(word) {
			continue
		}
		words[i] = unquote(ascii(word, nil))
		nonLatin := strings.ContainsFunc(words[i], func(r rune) bool { return r > unicode.MaxLatin1 && unicode.IsLetter(r) })
		if isQuantity(words[i]) || !nonLatin && !strings.ContainsFunc(trimSpace(word), invisible) {
			continue
		}
		// Punctuation in a name such as 订单（一）, or an invisible character in the middle of a word,
		// belongs to the name, in assertions too.
		words[i] = strings.Trim(word, "\"'`“”‘’")
		for _, r := range words[i] {
			p.nameChars[r] = true
		}
	}
	return strings.Join(words, " ")
}

func isVerb(word string) bool {
	_, ok := sim.VerbNamed(word)
	return ok
}

var assertionSpacing = strings.NewReplacer(", ", " ", " = ", "=", ": ", ":")

func (p *parser) normalizeAssertions(line string) string {
	if isStep(line) {
		return line // expectation reports the missing blank line
	}
	p.keepFieldValues(line)
	for _, comma := range "，、" { // these include their trailing space
		if !p.nameChars[comma] {
			line = strings.ReplaceAll(line, string(comma), ", ")
		}
	}
	line = unquote(ascii(line, p.nameChars))
	prefix := ""
	if head, rest, ok := strings.Cut(line, ":"); ok && !strings.Contains(head, "=") {
		prefix, line = strings.ReplaceAll(head, " ", "")+": ", strings.TrimSpace(rest)
	}
	return prefix + assertionSpacing.Replace(line)
}

// strayCharacter names the first non-ASCII symbol in a piece of syntax, as a suffix for an error.
func strayCharacter(syntax string) string {
	for _, r := range syntax {
		if r > unicode.MaxASCII && !unicode.IsLetter(r) && !unicode.IsMark(r) {
			return fmt.Sprintf(" (the line contains %q, %U)", r, r)
		}
	}
	return ""
}

// unixLines converts a text whose lines end in a bare carriage return.
func unixLines(text string) string {
	if strings.Contains(text, "\n") {
		return text
	}
	return strings.ReplaceAll(text, "\r", "\n")
}
