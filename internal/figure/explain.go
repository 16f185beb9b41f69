package figure

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/text/lazy"
	"github.com/informerscope/informerscope/scenarios"
)

// ScenarioName is the name by which messages refer to the scenario in a block.
const ScenarioName = "stdin"

// The web app links this package, and should not compile these at its start.
var (
	scenarioPlace = lazy.New(func() *regexp.Regexp {
		return regexp.MustCompile(`(?m)^( *(?:[A-Za-z]+:? +)?)` + ScenarioName + `\b(?::(\d+))?`)
	})
	otherLine = lazy.New(func() *regexp.Regexp { return regexp.MustCompile(`(on line |第 )(\d+)(:| 行)`) })
)

func (b *Block) at(line int) string { return b.File + ":" + strconv.Itoa(b.Line+line) }

// Place returns the line that names the block's source, or else its opening fence, as in "post.md:12".
func (b *Block) Place() string {
	return b.at(cmp.Or(b.settingLines["file"], b.settingLines["figure"], b.settingLines["lesson"], b.settingLines["exercise"], b.settingLines["screen"]))
}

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
	message = otherLine.Get().ReplaceAllStringFunc(message, func(found string) string {
		m := otherLine.Get().FindStringSubmatch(found)
		return m[1] + strconv.Itoa(b.Line+inBlock(m[2])) + m[3]
	})
	return scenarioPlace.Get().ReplaceAllStringFunc(message, func(found string) string {
		m := scenarioPlace.Get().FindStringSubmatch(found)
		return m[1] + b.at(inBlock(m[2]))
	})
}

// Locate returns a warning of the block's figure with its place in the post.
func (b *Block) Locate(message string) string {
	if b.Scenario != "" && scenarioPlace.Get().MatchString(message) {
		return b.InPost(message)
	}
	option, _, _ := strings.Cut(message, " ") // a warning about an option starts with its name
	if line, isSet := b.settingLines[option]; isSet {
		return b.at(line) + ": " + message
	}
	return b.Place() + ": " + message
}

// Explain returns an error of Draw in the job's language, with the line of the post that caused it. The job must
// come from Block.Job.
func (j Job) Explain(err error) error {
	b, lang := j.block, j.Options.Lang
	if option, line := b.lateOption(err); option != "" {
		return errors.New(b.at(line) + ": " + badOption(option, "block.late").In(lang))
	}
	problem, isProblem := errors.AsType[*Problem](err)
	if !isProblem {
		return errors.New(b.Locate(inLanguage(err, lang)))
	}
	if line, isInBlock := b.settingLines[problem.Option]; isInBlock {
		return errors.New(b.at(line) + ": " + problem.In(lang))
	}
	dashes := ""
	if j.defaults.has(problem.Option) { // the user must change a flag
		dashes = "--"
	}
	return errors.New(b.Place() + ": " + problem.say(lang, dashes))
}

// lateOption returns the option and its line if err is about an option below the steps. Only the scenario's parser can
// tell such a line from a field of an object.
func (b *Block) lateOption(err error) (option string, line int) {
	e, ok := errors.AsType[*scenarios.Error](err)
	if !ok || e.File != ScenarioName || e.Line < 1 || e.Line > len(b.scenarioLines) {
		return "", 0
	}
	typed := strings.Split(b.Scenario, "\n")[e.Line-1]
	key, _ := cutSetting(typed)
	if _, isHeader := scenarios.HeaderNamed(key); isHeader || !slices.Contains(optionNames(), key) {
		return "", 0
	}
	return key, b.scenarioLines[e.Line-1]
}

func inLanguage(err error, lang string) string {
	if e, ok := errors.AsType[*scenarios.Error](err); ok {
		said := *e
		said.Text = scenarios.ErrorText(lang, e.Text)
		if said.Engine != "" {
			said.Engine, said.Text = "", NewProblem("on-engine", "engine", e.Engine, "why", said.Text).In(lang)
		}
		return said.Error()
	}
	if e, ok := errors.AsType[*unreadableError](err); ok {
		if message, ok := errors.AsType[*input.Message](e.cause); ok {
			return e.name + ": " + message.In(lang)
		}
	}
	return err.Error()
}
