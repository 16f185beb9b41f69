package post

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/load/loadfile"
	"github.com/informerscope/informerscope/internal/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// Flags are the flags of render that a block can set.
var Flags = strings.Fields(`format plain lang theme layout view step from to code func line playable base animate seconds cut width scale
	sheet columns engine queue informer controller key anonymise`)

var (
	// sources are the options that take the place of a scenario in the block.
	sources  = []string{"figure", "lesson", "file"}
	options  = slices.Concat(sources, []string{"alt"}, Flags)
	switches = strings.Fields("plain code playable animate cut sheet anonymise")
	answers  = map[string]string{"true": "true", "on": "true", "yes": "true", "false": "false", "off": "false", "no": "false"}
)

// Block is a code block that becomes a figure.
type Block struct {
	Post     *Post
	Line     int    // of the opening fence
	Text     string // between the fences
	Options  map[string]string
	Scenario string // Text without the options; "" if the block names a figure, a lesson or a file

	place   place
	problem error
	// These count lines from the opening fence.
	problemLine   int
	optionLines   map[string]int
	scenarioLines []int
}

// Err returns what is wrong with the block's fences or options, or nil.
func (b *Block) Err() error {
	if b.problem == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", b.at(b.problemLine), b.problem)
}

func (b *Block) at(line int) string { return b.Post.Name + ":" + strconv.Itoa(b.Line+line) }

// Errorf returns an error at the line that names the block's source, or else at its opening fence.
func (b *Block) Errorf(format string, args ...any) error {
	line := cmp.Or(b.optionLines["file"], b.optionLines["figure"], b.optionLines["lesson"])
	return fmt.Errorf("%s: %w", b.at(line), fmt.Errorf(format, args...))
}

var setting = regexp.MustCompile(`^([A-Za-z][a-z-]*|[A-Z]+)\s*[:：](.*)`)

// cutSetting splits a line such as "step: 3". The key is "" for any other line.
func cutSetting(line string) (key, value string) {
	m := setting.FindStringSubmatch(strings.TrimSpace(line))
	if m == nil {
		return "", ""
	}
	key, value = strings.ToLower(m[1]), m[2]
	if key != "alt" {
		value, _, _ = strings.Cut(value, " # ")
	}
	value = strings.TrimSpace(value)
	for _, quote := range []string{`"`, "'"} {
		if parts := strings.Split(value, quote); len(parts) == 3 && parts[0]+parts[2] == "" {
			return key, parts[1]
		}
	}
	return key, value
}

func isContent(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && line[0] != '#'
}

// readOptions separates the options at the start of the block from its scenario.
func (b *Block) readOptions() {
	b.Options, b.optionLines = map[string]string{}, map[string]int{}
	lines := slices.Collect(strings.Lines(b.Text))
	head, hasSource := readHead(lines)
	var scenario strings.Builder
	for i, line := range lines {
		key, value := cutSetting(line)
		_, isHeader := scenarios.HeaderNamed(key)
		isOurs := i < head && key != "" && (hasSource || !isHeader)
		switch {
		case !utf8.ValidString(line):
			b.problem = errors.New("the line is not in UTF-8: save the post as UTF-8")
		case isOurs && slices.Contains(options, key):
			b.problem = b.setOption(key, value, i+1)
		case isOurs && (hasSource || !isLoad(lines[:head])):
			b.problem = unknownOption(key, hasSource)
		case hasSource && isContent(line):
			b.problem = errors.New("a block that names a figure, a lesson or a file can have only options: remove this line")
		case !hasSource:
			scenario.WriteString(line)
			b.scenarioLines = append(b.scenarioLines, i+1)
		}
		if b.problem != nil {
			b.problemLine = i + 1
			return
		}
	}
	b.Scenario = scenario.String()
	if !hasSource && !slices.ContainsFunc(strings.Split(b.Scenario, "\n"), isContent) {
		b.problem = errors.New(`the block has nothing to draw: write a step such as "Add web", or "figure: workqueue"`)
	}
}

// readHead returns the number of lines before the first step, and whether one of them names a source.
func readHead(lines []string) (n int, hasSource bool) {
	for i, line := range lines {
		key, _ := cutSetting(line)
		if key == "" && isContent(line) {
			return i, hasSource
		}
		hasSource = hasSource || slices.Contains(sources, key)
	}
	return len(lines), hasSource
}

// isLoad reports whether settings belong to a load scenario, which has its own keys.
func isLoad(settings []string) bool { return slices.ContainsFunc(settings, loadfile.Is) }

func unknownOption(key string, hasSource bool) error {
	known := slices.Clone(options)
	if !hasSource {
		for _, header := range scenarios.Headers() {
			known = append(known, header.Key)
		}
	}
	return fmt.Errorf("unknown option %q%s", key, cmp.Or(suggest.Near(key, known), ": expected "+suggest.Either(options)))
}

func (b *Block) setOption(key, value string, line int) error {
	isSet := func(key string) bool { return b.Options[key] != "" }
	switch {
	case isSet(key):
		return fmt.Errorf("%s is set twice: remove one line", key)
	case slices.Contains(sources, key) && slices.ContainsFunc(sources, isSet):
		return errors.New("a block shows one figure, lesson or file: move this line to another block")
	case value == "":
		return fmt.Errorf("%s has no value: add one, or remove the line", key)
	case slices.Contains(switches, key):
		answer, ok := answers[strings.ToLower(value)]
		if !ok {
			return fmt.Errorf("%s: %q: expected true or false", key, value)
		}
		value = answer
	}
	b.Options[key], b.optionLines[key] = value, line
	return nil
}

// ScenarioName is the name by which messages refer to the scenario in a block.
const ScenarioName = "stdin"

var (
	scenarioPlace = regexp.MustCompile(`(?m)^( *(?:[A-Za-z]+:? +)?)` + ScenarioName + `\b(?::(\d+))?`)
	otherLine     = regexp.MustCompile(`(on line |第 )(\d+)(:| 行)`)
	flagName      = regexp.MustCompile(`--([a-z]+)`)
)

// InPost converts the places in a message about the block's scenario into places in the post.
func (b *Block) InPost(message string) string {
	if b.Scenario == "" {
		return message
	}
	inBlock := func(number string) int {
		n, _ := strconv.Atoi(number)
		if n == 0 {
			return 0
		}
		return b.scenarioLines[min(n, len(b.scenarioLines))-1]
	}
	message = otherLine.ReplaceAllStringFunc(message, func(found string) string {
		m := otherLine.FindStringSubmatch(found)
		return m[1] + strconv.Itoa(b.Line+inBlock(m[2])) + m[3]
	})
	return scenarioPlace.ReplaceAllStringFunc(message, func(found string) string {
		m := scenarioPlace.FindStringSubmatch(found)
		return m[1] + b.at(inBlock(m[2]))
	})
}

// Explain returns a message of render with the line of the post that caused it, and with options in the place of flags.
func (b *Block) Explain(message string) string {
	if b.Scenario != "" && scenarioPlace.MatchString(message) {
		return b.InPost(message)
	}
	for _, m := range flagName.FindAllStringSubmatch(message, -1) {
		if line, isSet := b.optionLines[m[1]]; isSet {
			return b.at(line) + ": " + flagName.ReplaceAllString(message, "$1")
		}
	}
	return b.Errorf("%s", message).Error()
}
