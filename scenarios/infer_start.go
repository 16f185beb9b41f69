package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// normalized returns a command as the parser reads it in a scenario without a header.
func normalized(command string) string {
	p := parser{l: &Lesson{}, nameChars: map[rune]bool{}}
	return p.normalizeCommand(command)
}

// startsBody reports whether a line's text can be the first one below the header.
func startsBody(text string) bool {
	word, rest := firstWord(text)
	isMarked := slices.Contains([]string{"==", "?", "!", "step"}, word) || strings.HasPrefix(word, "@")
	isDirective := isMarked && rest != ""
	isGoCode := isGoLine(text) && !pasted.IsGoComment(text)
	if isDirective || isGoCode || startsDeclaration(text) || isStep(normalized(text)) {
		return true
	}
	return isCall(state.LoneFIFO, text) || isCall(state.LoneIndexer, text)
}

// firstVerbs are the verbs that a scenario usually starts with.
var firstVerbs = []string{"add", "addafter", "addratelimited", "get", "create", "update", "delete", "start"}

// maxCommandWords is the length above which a line that is no command is taken for prose.
const maxCommandWords = 4

// resemblesStep reports whether a line's text is probably a mistyped first step.
func resemblesStep(text string) bool {
	text, _, _ = strings.Cut(text, " #")
	words := strings.Fields(strings.NewReplacer("(", " ", ";", " ").Replace(ascii(text, nil)))
	hasCommandLength := len(words) > 0 && len(words) <= maxCommandWords
	if !hasCommandLength || len(words[0]) > MaxName || strings.Contains(words[0], ":") {
		return false
	}
	isNear := func(verb string) bool { return suggest.Distance(strings.ToLower(words[0]), verb) <= 1 }
	return usualWorker.MatchString(words[0]) || slices.ContainsFunc(firstVerbs, isNear)
}

// endsHeader reports whether the current line is the first of the body, although no blank line is above it. below
// are the lines after it.
func (p *parser) endsHeader(below []string) bool {
	word, _ := firstWord(p.text)
	belongsInHeader := word == "" || word == "#" || strings.Contains(word, ":")
	if !p.isShort() || belongsInHeader || startsScenario(p.text) {
		return false
	}
	isAboveStep := len(below) > 0 && startsBody(trimSpace(below[0])) && suggest.Near(word, headerKeys) == ""
	return p.l.program != nil || startsBody(p.text) || resemblesStep(p.text) || isAboveStep
}

// impliedStructure returns the structure of a scenario without an id or a structure header: the one that has
// all of its calls as methods, or the Indexer if both do. It returns "" if a workqueue has them too.
func impliedStructure(lines []string) string {
	hasHeader := func(key string) bool { return headerIn(lines, key) != nil }
	describesPipeline := hasHeader("engines") || slices.ContainsFunc(pipelineHeaders, hasHeader)
	if hasHeader("id") || describesPipeline || slices.ContainsFunc(lines, startsDeclaration) {
		return ""
	}
	if structure, ok := structureOfGoCalls(lines); ok {
		return structure
	}
	canBeFIFO, canBeIndexer := !hasHeader("indexes"), !hasHeader("emit-replaced")
	hasCalls, hasWrites := false, false
	for _, line := range lines {
		line = trimSpace(line)
		word, _ := firstWord(line)
		// A structure accepts its methods in any letter case, but update and delete are writes to an API server.
		isLowerCase := word == strings.ToLower(word)
		ofFIFO, ofIndexer := isCall(state.LoneFIFO, line), isCall(state.LoneIndexer, line)
		switch {
		case !isLowerCase && (ofFIFO || ofIndexer):
			canBeFIFO, canBeIndexer, hasCalls = canBeFIFO && ofFIFO, canBeIndexer && ofIndexer, true
			hasWrites = hasWrites || strings.Contains(word, "Update") || strings.Contains(word, "Delete")
		case word != "#" && !strings.HasPrefix(word, "@") && isStep(normalized(line)):
			return ""
		}
	}
	switch {
	case hasWrites && canBeIndexer:
		return state.LoneIndexer
	case !hasCalls || canBeFIFO == canBeIndexer:
		return ""
	case canBeFIFO:
		return state.LoneFIFO
	}
	return state.LoneIndexer
}
