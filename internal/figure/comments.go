package figure

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/scenarios"
)

// This file removes an author's comments from the texts that readers get.

// publicTexts returns the scenario and its translation for the files of a figure.
func (d *drafter) publicTexts() (scenario, translation string) {
	translation, _ = d.Source.translation() // the run has reported its error
	return scenarios.WithoutComments(d.scenario), scenarios.TranslationWithoutComments(translation)
}

// WithoutComments returns a block, or a scenario in any language, without its comments and without the text around its
// fences. The text can have mistakes.
func WithoutComments(text string) string {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	if len(openingFences(text)) > 0 {
		b, _ := ReadAlone(text)
		text = b.Text
	}
	lines := strings.Split(text, "\n")
	head, hasSource := readHead(lines)
	options := map[int]string{}
	for i, line := range lines {
		key, _ := cutSetting(line)
		_, isHeader := scenarios.HeaderNamed(key)
		isOption := key == "id" || !isHeader && slices.Contains(optionNames(), key)
		switch {
		case i < head && (isOption || hasSource && key != ""):
			options[i] = pasted.CutComment(line, func(line string) string {
				_, value := cutSetting(line)
				return value
			})
			lines[i] = pasted.Comment // a scenario does not know the option
		case hasSource && strings.TrimSpace(line) != "" && !isContent(line):
			lines[i] = pasted.Comment
		}
	}
	scenario := strings.Join(lines, "\n")
	if loadfile.Is(scenario) {
		scenario = loadfile.WithoutComments(scenario)
	} else {
		scenario = scenarios.WithoutComments(scenario)
	}
	lines = strings.Split(scenario, "\n")
	for i, option := range options {
		lines[i] = option
	}
	return strings.Join(lines, "\n")
}
