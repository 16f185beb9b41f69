package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// figureCommand draws what a Go program does.
const figureCommand = "informerscope run --figure queue.html -- go run ."

// refuseGoProgram returns an error if a text is a Go program. Go in an object's YAML does not count, nor does Go in
// the prose around a scenario that has an id or a fence that names its language.
func refuseGoProgram(name, text string) error {
	typed := strings.SplitN(text[:min(len(text), MaxBytes)], "\n", MaxLines+1)
	typed = typed[:min(len(typed), MaxLines)]
	if !slices.ContainsFunc(typed, pasted.MarksGoProgram) {
		return nil
	}
	lines := unwrapped(typed)
	isLabelled := headerIn(lines, "id") != nil || slices.ContainsFunc(typed, opensScenarioFence)
	isSourceFile := pasted.IsGoFile(text) && !pasted.StartsWithFence(trimSpace(text)) // its strings can hold scenarios
	for i, line := range typed {
		isYAML := strings.HasPrefix(lines[i], "|")
		isProse := isLabelled && !isSourceFile && !pasted.MarksGoProgram(lines[i])
		if pasted.MarksGoProgram(line) && !isYAML && !isProse {
			return failure(name, i+1, "", fmt.Errorf("this is Go code: save it in a module and run %s", figureCommand))
		}
	}
	return nil
}

func opensScenarioFence(line string) bool {
	_, text := pasted.CutMargin(line)
	fence, ok := pasted.CutFence(text)
	language, _ := firstWord(trimSpace(fence.Info))
	return ok && (language == "iq" || language == "informerscope")
}
