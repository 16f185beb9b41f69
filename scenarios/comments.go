package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// WithoutComments returns a scenario or an exercise as its readers get it: without comments, and without the text that
// was pasted around it. The result gives the same run, and every line keeps its number. The text can have mistakes.
func WithoutComments(text string) string {
	lines, section := cutCourseSection(unwrapped(strings.Split(unixLines(text), "\n")))
	removeYAMLComments(lines)
	declared, quotes := declarations(lines), bugQuotes(lines)
	for i, line := range lines {
		switch word, _ := firstWord(trimSpace(line)); {
		// A blank line would end the header or the assertions.
		case word == pasted.Comment, pasted.IsGoComment(trimSpace(line)):
			lines[i] = pasted.Comment
		case declared != nil && declared[i] != "":
			lines[i] = declarationWithoutComment(line, quotes)
		case startsScenario(line):
			lines[i] = pasted.CutComment(line, headerSetting)
		default:
			lines[i] = pasted.CutComment(line, goCallText)
		}
	}
	return strings.Join(slices.Concat(lines, sectionWithoutComments(section)), "\n")
}

// TranslationWithoutComments is like [WithoutComments] for a translation. Only its course section can have comments,
// because # starts a heading above it.
func TranslationWithoutComments(text string) string {
	lines, section := cutCourseSection(strings.Split(unixLines(text), "\n"))
	return strings.Join(slices.Concat(lines, sectionWithoutComments(section)), "\n")
}

func sectionWithoutComments(lines []string) []string {
	for i, line := range lines {
		if strings.HasPrefix(trimSpace(line), pasted.Comment) {
			lines[i] = pasted.Comment
		}
	}
	return lines
}

// headerSetting returns the key and the value of a header line.
func headerSetting(line string) string {
	setting, _, _ := strings.Cut(normalizeHeader(trimSpace(line)), " # ")
	return strings.TrimSpace(setting)
}

// goCallText returns a call in Go's syntax without its comment, and any other line as it is.
func goCallText(line string) string {
	if c, ok := readGoCall(trimSpace(line)); ok && stepSuffix.MatchString(c.suffix) {
		return c.text
	}
	return line
}

// bugQuotes returns the code that each @@bug line quotes.
func bugQuotes(lines []string) (quotes []string) {
	for _, line := range lines {
		if word, rest := firstWord(trimSpace(line)); word == "@@bug" {
			code, _, _ := cutBug(rest)
			quotes = append(quotes, code)
		}
	}
	return quotes
}

// declarationWithoutComment removes the comment of a controller's line. @@bug can find its line by words of that
// comment, so those stay. Readers get them with the @@bug line anyway.
func declarationWithoutComment(line string, quotes []string) string {
	code := pasted.CutComment(line, func(line string) string { return script.WithoutComment(ascii(line, nil)) })
	if code == line {
		return line
	}
	if trimSpace(code) == "" {
		return pasted.Comment
	}
	for _, quote := range quotes {
		if strings.Contains(ascii(line, nil), quote) && !strings.Contains(ascii(code, nil), quote) {
			code += " # " + quote
		}
	}
	return code
}

// removeYAMLComments removes the comments of the objects below and after commands.
func removeYAMLComments(lines []string) {
	var object []int // the indexes of its lines
	endObject := func() {
		var yaml []string
		for _, i := range object {
			yaml = append(yaml, bodyText(trimSpace(lines[i])))
		}
		for n, cut := range objectfields.CutComments(yaml) {
			switch {
			case cut == yaml[n]:
			case cut == "":
				lines[object[n]] = pasted.Comment
			default:
				lines[object[n]] = "| " + cut
			}
		}
		object = nil
	}
	for i, line := range lines {
		switch word, _ := firstWord(trimSpace(line)); {
		case word == "|":
			object = append(object, i)
		case word == "", word == pasted.Comment, pasted.IsGoComment(word): // an object goes on after these
		default:
			endObject()
			lines[i] = commandWithoutYAMLComment(line)
		}
	}
	endObject()
}

// commandWithoutYAMLComment handles a line such as "update p1 | spec: {replicas: 2} # comment".
func commandWithoutYAMLComment(line string) string {
	command, yaml, _ := strings.Cut(line, " | ")
	if !strings.Contains(yaml, "#") {
		return line
	}
	text := trimSpace(command)
	word, _ := firstWord(text)
	isProse := strings.ContainsAny(word, "@?:") || word == "==" // a caption, a question or a title can have a bar too
	isCommand := isStep(normalized(text)) || isCall(state.LoneFIFO, text) || isCall(state.LoneIndexer, text)
	_, isGoCall := readGoCall(text)
	if isGoCall || isCommand && !isProse {
		return strings.TrimSuffix(command+" | "+objectfields.CutComments([]string{yaml})[0], " | ")
	}
	return line
}
