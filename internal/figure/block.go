package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/scenarios"
)

// Language marks a code block as a figure.
const Language = "informerscope"

// sources are the options that take the place of a scenario in the block.
var sources = []string{"figure", "lesson", "exercise", "file", "screen"}

// Block is the content of a code block.
type Block struct {
	// File and Line are the place of the opening fence, for messages.
	File string
	Line int

	Text     string            // between the fences
	Settings map[string]string // the options, as typed
	Scenario string            // Text without the options; "" if the block names its source

	problem *Problem
	// These count lines from the opening fence.
	problemLine   int
	settingLines  map[string]int
	scenarioLines []int
}

// ReadBlock separates the options at the start of a block from its scenario. Job reports what is wrong with them.
func ReadBlock(text string) *Block { return readBlock(text, false) }

// ReadLinkedBlock is like ReadBlock, for a block that its post links to.
func ReadLinkedBlock(text string) *Block { return readBlock(text, true) }

func readBlock(text string, isLinked bool) *Block {
	b := &Block{Text: text, Settings: map[string]string{}, settingLines: map[string]int{}}
	lines := slices.Collect(strings.Lines(text))
	head, hasSource := readHead(lines)
	isLoad := !hasSource && slices.ContainsFunc(lines[:head], loadfile.Is) // it has its own keys
	known := slices.Concat(sources, optionNames())
	if hasSetting(lines[:head], "screen") {
		known = slices.Concat(known, homeParameters, liveParameters)
	}
	keepsID := !hasSource && (isLoad || hasOwnID(lines, head, isLinked))
	var scenario strings.Builder
	for i, line := range lines {
		key, value := cutSetting(line)
		_, isHeader := scenarios.HeaderNamed(key)
		isOurs := i < head && key != "" && (hasSource || !isHeader)
		switch {
		case i < head && isMarker(line):
		case i < head && key == "id" && !keepsID:
			b.problem = b.set(key, value, i+1)
		case isOurs && slices.Contains(known, key):
			b.problem = b.set(key, value, i+1)
		case isOurs && !isLoad:
			b.problem = unknownOption(key, known, hasSource)
		case hasSource && isContent(line):
			b.problem = NewProblem("block.only-options")
		case !hasSource:
			scenario.WriteString(line)
			b.scenarioLines = append(b.scenarioLines, i+1)
			if i < head && key == "id" && isID(value) { // the scenario's id names the figure too
				b.Settings[key], b.settingLines[key] = value, i+1
			}
		}
		if b.problem != nil {
			b.problemLine = i + 1
			return b
		}
	}
	b.Scenario = scenario.String()
	if !hasSource && !slices.ContainsFunc(strings.Split(b.Scenario, "\n"), isContent) {
		b.problem = NewProblem("block.empty")
	}
	return b
}

func hasSetting(lines []string, name string) bool {
	return slices.ContainsFunc(lines, func(line string) bool {
		key, _ := cutSetting(line)
		return key == name
	})
}

// hasOwnID reports whether a block's id is also the header of its scenario, which then implies no settings. An id that
// is there for links must not change the figure. Without links, a title or the step "start" marks a lesson that is
// written in full.
func hasOwnID(lines []string, head int, isLinked bool) bool {
	starts := func(line string) bool { return strings.HasPrefix(strings.TrimLeft(line, " \t{"), "start") }
	isInFull := hasSetting(lines[:head], "title") || slices.ContainsFunc(lines[head:], starts)
	return isInFull && !isLinked
}

// Refuse marks a block as broken, for a fault of its fences.
func (b *Block) Refuse(problem *Problem) { b.problem, b.problemLine = problem, 0 }

// IsRefused reports whether the block's fences or options have a mistake, which Job then returns.
func (b *Block) IsRefused() bool { return b.problem != nil }

func isContent(line string) bool {
	line = strings.TrimSpace(pasted.ASCII(line, nil))
	return line != "" && line[0] != '#'
}

// isMarker reports whether a line is one of those that surround the options of a Mermaid block, or a YAML document.
func isMarker(line string) bool { return pasted.TrimSpace(line) == pasted.DocumentMarker }

// readHead returns the number of lines before the first step, and whether one of them names a source.
func readHead(lines []string) (n int, hasSource bool) {
	for i, line := range lines {
		key, _ := cutSetting(line)
		if key == "" && isContent(line) && !isMarker(line) {
			return i, hasSource
		}
		hasSource = hasSource || slices.Contains(sources, key)
	}
	return len(lines), hasSource
}

func unknownOption(key string, options []string, hasSource bool) *Problem {
	if owner := screenWith(key); owner != "" {
		return badOption(key, "screen.only", "screen", owner)
	}
	similar := slices.Clone(options)
	if !hasSource {
		for _, header := range scenarios.Headers() {
			similar = append(similar, header.Key)
		}
	}
	return NewProblem("block.unknown", "key", strconv.Quote(key), "instead", cmp.Or(near(key, similar), NewProblem("expected", "values", options)))
}

func (b *Block) set(key, value string, line int) *Problem {
	isSet := func(key string) bool { return b.Settings[key] != "" }
	switch {
	case isSet(key):
		return badOption(key, "block.twice")
	case slices.Contains(sources, key) && slices.ContainsFunc(sources, isSet):
		return NewProblem("block.two-sources")
	case value == "":
		return badOption(key, "block.no-value")
	}
	b.Settings[key], b.settingLines[key] = value, line
	return nil
}
