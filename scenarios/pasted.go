package scenarios

import (
	"strings"

	"github.com/informerscope/informerscope/internal/objectfields"
	"github.com/informerscope/informerscope/internal/pasted"
)

// unwrapped returns a scenario's lines without what was copied along with the scenario or with its objects. Every
// line keeps its number.
func unwrapped(typed []string) []string {
	lines, isFenced := pasted.TrimStart(typed, startsScenario)
	structure := structureIn(lines)
	isCommand := func(text string) bool { return isStep(text) || isCall(structure, text) }
	isOwn := func(text string) bool { return isScenarioLine(text) || isCall(structure, text) }
	objectfields.MarkPasted(lines, structure != "", isCommand, isOwn)
	pasted.TrimEnd(lines, isFenced, isOwn)
	return lines
}

func startsScenario(text string) bool {
	key, _, found := strings.Cut(normalizeHeader(trimSpace(text)), ":")
	_, isHeader := HeaderNamed(key)
	opensDeclaration := startsDeclaration(text) && strings.Contains(text, "{")
	return found && isHeader || opensDeclaration
}

// isScenarioLine reports whether a line's text has the syntax of a scenario.
func isScenarioLine(text string) bool {
	word, _ := firstWord(text)
	switch word {
	case "#", "|", "}", "----", "==", "====", "?", "?!", "!", "step", "solution:":
		return true
	}
	if strings.HasPrefix(word, "@") || strings.HasPrefix(word, "hint:") || startsScenario(text) {
		return true
	}
	p := parser{nameChars: map[rune]bool{}}
	return isStep(p.normalizeCommand(text))
}
