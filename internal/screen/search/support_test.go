package search

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

// citation is a text in a pinned library that supports a short answer.
type citation struct{ module, file, quote string }

// citations reads testdata/citations.txt, by topic.
func citations(t *testing.T) map[string][]citation {
	data, err := os.ReadFile("testdata/citations.txt")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]citation{}
	for line := range strings.Lines(string(data)) {
		if line[0] == '#' {
			continue
		}
		f := strings.SplitN(strings.TrimSpace(line), " ", 4)
		if len(f) < 4 || !slices.ContainsFunc(topics(), func(t *Topic) bool { return t.ID == f[0] }) {
			t.Fatalf("want a topic, a module, a file and a text: %s", line)
		}
		all[f[0]] = append(all[f[0]], citation{f[1], f[2], f[3]})
	}
	return all
}

// linkedText returns the captions of the lessons, and the glossary entries, that a topic links to.
func linkedText(topic *Topic) string {
	var texts []string
	for _, step := range topic.Steps {
		steps := len(start.IDs())
		if step.Lesson != nil {
			steps = len(step.Lesson.Items)
			texts = append(texts, step.Lesson.Text("en", "question"))
		}
		for step.N = range steps {
			texts = append(texts, step.Caption("en"))
		}
	}
	for _, term := range topic.Terms {
		texts = append(append(texts, term.Text("en")), term.Names("en")...)
	}
	return strings.Join(texts, "\n")
}

// facts matches the API names and numbers of a text.
var facts = regexp.MustCompile(`\b(\w*[a-z][A-Z]\w*|API[A-Z]\w+|\d+(\.\d+)?)\b`)

// minSupport is the share of a short answer's words that its lessons and glossary entries must use.
const minSupport = 0.6

// A test cannot judge a claim. It can check that an answer still links to texts about the same things,
// and that each API name and number in it comes from those texts or from the libraries.
func TestShortAnswersAreSupported(t *testing.T) {
	cited := citations(t)
	for _, topic := range topics() {
		note := topic.Note("en")
		if note == "" || topic.Screen != "" || topic.Coverage == NotCovered || topic.ID == "hot-key" { // these describe Informerscope
			continue
		}
		if !strings.HasSuffix(topic.Title("en"), "?") && !topic.symptom && topic.errors == nil && topic.Coverage != PartlyCovered {
			t.Errorf("%s: the title must be the question, the symptom or the error that the note answers", topic.ID)
		}
		support := linkedText(topic)
		for _, c := range cited[topic.ID] {
			support += "\n" + c.quote
		}
		for _, m := range topic.errors {
			support += "\n" + m.pattern
		}
		for _, fact := range facts.FindAllString(note, -1) {
			if !strings.Contains(support, fact) {
				t.Errorf("%s: no linked lesson, glossary entry or citation mentions %s", topic.ID, fact)
			}
		}
		if topic.Coverage == PartlyCovered { // the note says what the lessons leave out
			continue
		}
		if topic.Coverage == Told {
			if cited[topic.ID] == nil && topic.errors == nil {
				t.Errorf("%s: no lesson shows the answer, so it needs a citation", topic.ID)
			}
			continue
		}
		words, known := tokens(note), tokens(support)
		missing := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(known, word) })
		if float64(len(missing)) > (1-minSupport)*float64(len(words)) {
			t.Errorf("%s: the linked texts lack too many words of the answer: %v", topic.ID, missing)
		}
	}
}

func TestCitationsAreInThePinnedLibraries(t *testing.T) {
	if runtime.GOOS == "js" || testing.Short() {
		t.Skip("starts the go command, and downloads the libraries")
	}
	dirs := map[string]string{}
	for topic, all := range citations(t) {
		for _, c := range all {
			if dirs[c.module] == "" {
				dirs[c.module] = moduleDir(t, c.module)
			}
			if data, err := os.ReadFile(filepath.Join(dirs[c.module], c.file)); err != nil || !strings.Contains(string(data), c.quote) {
				t.Errorf("%s: %s/%s lacks %q (%v)", topic, c.module, c.file, c.quote, err)
			}
		}
	}
}

// A query can match the opposite of a stored question, so a bare yes or no would mislead anyone who skims.
func TestAnAnswerStartsWithItsFact(t *testing.T) {
	bare := regexp.MustCompile(`^(?:(?:Yes|No|Not|Never|Usually not|Often it does not)\b[^.:,]{0,12}[.:,]|(?:通常|默认)?(?:是的?|不是|不?会|不?可以|不?能|不?需要|没有)[。，：])`)
	for _, topic := range topics() {
		for _, lang := range scenarios.Languages {
			if note := topic.Note(lang); bare.MatchString(note) {
				t.Errorf("%s: %q makes sense only after its question", topic.ID, note)
			}
		}
	}
}
