package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// unwrapped returns a scenario's lines without what was copied along with the scenario or with its objects. Every
// line keeps its number.
func unwrapped(typed []string) []string {
	lines, isFenced := pasted.TrimStart(typed, startsScenario)
	if headerIn(lines, "id") == nil {
		lines, isFenced = trimShortStart(typed)
	}
	structure := structureIn(lines)
	isCommand := func(text string) bool { return isStep(text) || isCall(structure, text) || isGoCallOf(structure, text) }
	isOwn := func(text string) bool { return isScenarioLine(text) || isCall(structure, text) }
	objectfields.MarkPasted(lines, structure != "", isCommand, isOwn)
	pasted.TrimEnd(lines, isFenced, isOwn)
	return lines
}

// isGoCallOf reports whether a line calls a structure in Go's syntax, with or without a comment.
func isGoCallOf(structure, text string) bool {
	c, ok := readGoCall(trimSpace(text))
	return ok && isCall(structure, c.text)
}

// trimShortStart is [pasted.TrimStart] for a scenario that may have no header. Prose above a fence can resemble a
// step, so a mistyped step starts the scenario only if nothing else does.
func trimShortStart(typed []string) (lines []string, isFenced bool) {
	typed = slices.Clone(typed)
	typed[0] = charset.TrimMark(typed[0])
	found := false
	lines, isFenced = pasted.TrimStart(typed, func(text string) bool {
		isIntroduction := strings.HasSuffix(ascii(trimSpace(text), nil), ":")
		found = startsScenario(text) || startsBody(text) && !isIntroduction
		return found
	})
	if !found {
		return pasted.TrimStart(typed, resemblesStep)
	}
	return lines, isFenced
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
	return isStep(normalized(text)) || isGoLine(text)
}
