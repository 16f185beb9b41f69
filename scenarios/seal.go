package scenarios

import (
	"encoding/hex"
	"errors"
	"hash/fnv"
	"reflect"
	"slices"
	"strings"
)

// A class's attendees get a sealed copy of the presenter's scenario, which ends at the next question.

// The lines that only a sealed copy has.
const (
	sealedLine = "? (sealed)"      // the answers above are not in their author's order
	hiddenLine = "? (hidden step)" // stands for a step that the copy leaves out
)

// A Seal says how much of a scenario a copy has. Its value is a letter, for use in links.
type Seal string

// The seals. A quiz asks in any order, so each of its questions has a copy without the other questions.
const (
	SealRest     Seal = "r" // all before the question, and the question without its answer
	SealLater    Seal = "l" // only the question, without its answer
	SealOpen     Seal = "o" // the same, with the steps before it and their last caption
	SealAnswered Seal = "a" // the same, with its answer and explanations
)

// Digest returns 32 hexadecimal digits that identify a file and its translation. It does not resist forgery.
func Digest(name, text, prose string) string {
	sum := fnv.New128a()
	sum.Write([]byte(name + "\x00" + text + "\x00" + prose))
	return hex.EncodeToString(sum.Sum(nil))
}

// Sealed returns the scenario and its translation without the answer to the question before a step. The copy has the
// same number of steps, and plays the same run up to that question. It is an error if the step has no question.
func (l *Lesson) Sealed(step int, seal Seal) (text, prose string, err error) {
	if step < 1 || step >= len(l.Items) || l.Items[step].Gate == nil {
		return "", "", errors.New("scenarios: the step has no question to seal")
	}
	l = l.withSettledEngine()
	s := sealer{Lesson: l, step: step, seal: seal, shown: step - 1}
	if seal == SealLater {
		s.shown = 0
	}
	// A scenario takes its workers and much else from all of its steps, so a shorter one can need headers for them.
	// Where no header says it, the hidden commands must stay, although without their results and captions.
	cut, bare := s.lines(false), s.lines(true)
	workers, others := s.headers()
	for _, lines := range [][]string{slices.Concat(workers, cut), slices.Concat(workers, others, cut), slices.Concat(others, cut), bare,
		slices.Concat(s.header("engines", l.Engines...), bare)} {
		text = strings.Join(slices.Concat(s.title(), lines), "\n") + "\n"
		if sealed, err := Parse(l.File, text); err == nil && s.startsLike(sealed) {
			return text, s.translation(sealed), nil
		}
	}
	return "", "", errors.New("scenarios: " + l.File + " cannot be played without its answers")
}

// sealer makes one sealed copy.
type sealer struct {
	*Lesson
	seal  Seal
	step  int // after the question
	shown int // the last step that the copy has
}

// lines returns the copy's lines. Its hidden steps are bare commands, or else placeholders.
func (s sealer) lines(keepsCommands bool) (out []string) {
	lines := unwrapped(s.Lesson.lines)
	declared := declarations(lines)
	firstHidden, asked := s.Items[s.shown+1].Line, s.Items[s.step].Line
	isAssertion, hasQuestion, hasCaption := false, false, false
	skipped := 0 // the open braces of a variant that is left out
	for i, line := range lines {
		word, rest := firstWord(trimSpace(line))
		isHidden := i+1 >= firstHidden
		isAssertion = word != "" && (isAssertion || strings.Trim(word, "-") == "")
		if keepsCommands && i+1 == asked {
			out = append(out, s.question()...)
		}
		switch {
		case declared != nil && declared[i] != "":
			// A variant that is not deployed yet is often the fix that the question asks for.
			name, _ := firstWord(strings.Replace(rest, "{", " ", 1))
			isUnused := word == "variant" && !keepsCommands && !s.deploys(name)
			if isUnused || skipped > 0 {
				skipped += strings.Count(declared[i], "{") - strings.Count(declared[i], "}")
				continue
			}
		case i+1 == s.Lesson.headers["orders"]: // it names a step, and says what follows
			continue
		case isHidden && (!keepsCommands || isAssertion):
			continue
		case word == "?":
			id, _ := firstWord(rest)
			if hasQuestion = s.keepsText(id); !hasQuestion {
				continue
			}
		case word == "?!" && !hasQuestion:
			continue
		case word == "==":
			if id, _ := firstWord(rest); !s.keepsText(id) {
				continue
			}
		case word == "@@bug" && !hasCaption:
			continue
		case strings.HasPrefix(word, "@@"):
			if isHidden && word != "@@view" { // a view can decide what the handlers do
				continue
			}
		case strings.HasPrefix(word, "@"):
			id, _, _ := strings.Cut(strings.Trim(word, "@!"), "/")
			if hasCaption = s.keepsText(id); !hasCaption {
				continue
			}
		case isHidden && word == "step" && strings.ContainsAny(rest, "{｛"):
			line = "step … {"
		case isHidden && word != "|":
			line = withoutResult(line)
		}
		out = append(out, line)
	}
	if keepsCommands {
		return out
	}
	out = append(out, "") // ends the header, or a step's assertions
	for n := s.shown + 1; n < len(s.Items); n++ {
		if n == s.step {
			out = append(out, s.question()...)
		}
		out = append(out, hiddenLine)
	}
	return out
}

// deploys reports whether a variant of the controllers runs in the steps that the copy has.
func (s sealer) deploys(variant string) bool {
	for n := range s.shown + 1 {
		if s.variantAt(n) == variant {
			return true
		}
	}
	return false
}

func withoutResult(command string) string {
	if at := answerArrow.FindStringIndex(command); at != nil {
		command = command[:at[0]]
	}
	command, _, _ = strings.Cut(command, " within ")
	return command
}

// keepsText reports whether the copy has the chapter, caption or earlier question with an id.
func (s sealer) keepsText(id string) bool {
	if s.seal != SealRest {
		return s.seal != SealLater && id == s.Items[s.shown].Beat
	}
	return slices.ContainsFunc(s.Items[:s.shown+1], func(it Item) bool {
		return id == it.Chapter || id == it.Beat || it.Gate != nil && id == it.Gate.ID
	})
}

// inOrder returns the question's answers, or their translations, in the order of the copy.
func (s sealer) inOrder(options []string) (ordered []string) {
	if s.seal == SealAnswered || len(options) == 0 {
		return options
	}
	for _, option := range s.Items[s.step].Gate.Order() {
		ordered = append(ordered, options[option])
	}
	return ordered
}

func (s sealer) question() []string {
	g := s.Items[s.step].Gate
	line := "? " + g.ID + " " + g.Question + " => " + strings.Join(s.inOrder(g.Options), " | ")
	switch whys := s.whys["en"][g.ID]; {
	case s.seal != SealAnswered:
		return []string{line, sealedLine}
	case whys != nil:
		return []string{line, "?! " + strings.Join(whys, " | ")}
	}
	return []string{line}
}

// header returns a header line, unless the scenario has it or the value is empty.
func (s sealer) header(key string, values ...string) []string {
	value := strings.Join(values, " ")
	if s.Lesson.headers[key] != 0 || value == "" {
		return nil
	}
	return []string{key + ": " + value}
}

// title returns the header that keeps a default title, which names the calls of all steps.
func (s sealer) title() []string { return s.header("title", s.titles["en"]) }

// headers returns the lines that say what the scenario takes from its steps.
func (s sealer) headers() (workers, others []string) {
	if s.program != nil {
		return nil, s.header("engines", s.Engines...)
	}
	if s.Structure() != "" {
		return nil, slices.Concat(s.header("structure", s.Structure()), s.header("indexes", s.config.Indexes...))
	}
	others = slices.Concat(s.header("engines", s.Engines...), s.header("view", s.View),
		s.header("handlers", s.config.Handlers...), s.header("indexes", s.config.Indexes...))
	return s.header("workers", s.Workers...), others
}

// startsLike reports whether a copy shows the same as the scenario, up to its first hidden step.
func (s sealer) startsLike(sealed *Lesson) bool {
	if len(sealed.Items) != len(s.Items) || sealed.Items[s.step].Gate == nil {
		return false
	}
	if s.seal == SealLater { // nothing of it is drawn
		return true
	}
	start := func(l *Lesson) (parts []any) {
		for _, it := range l.Items[:s.shown+1] {
			for _, c := range it.Calls {
				parts = append(parts, c.Wait, c.Command)
			}
			parts = append(parts, it.Label)
		}
		config := l.config
		config.Program = "" // its lines have moved
		return append(parts, l.ID, l.View, l.graph, l.Engines, l.Queues, config)
	}
	return reflect.DeepEqual(start(s.Lesson), start(sealed))
}

// translation returns the translated texts that a copy has, or "". It changes sealed.
func (s sealer) translation(sealed *Lesson) string {
	lang, id := Languages[1], s.Items[s.step].Gate.ID
	texts := map[string]string{"title": s.titles[lang]}
	gates, whys := map[string][]string{}, map[string][]string{}
	for _, kept := range sealed.order {
		if text := s.texts[lang][kept]; text != "" {
			texts[kept] = text
		}
		gates[kept], whys[kept] = s.gates[lang][kept], s.whys[lang][kept]
	}
	if gates[id] = s.inOrder(gates[id]); s.seal != SealAnswered {
		whys[id] = nil
	}
	sealed.texts[lang], sealed.gates[lang], sealed.whys[lang] = texts, gates, whys
	sealed.order = slices.DeleteFunc(sealed.order, func(id string) bool { return texts[id] == "" && gates[id] == nil })
	labels := sealed.stepLabels()
	sealed.labels[lang] = slices.DeleteFunc(slices.Clone(s.labels[lang]), func(own labelTranslation) bool { return !slices.Contains(labels, own.english) })
	return sealed.Prose(lang)
}
