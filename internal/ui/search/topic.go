package search

import (
	"cmp"
	_ "embed" // topics.txt
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/ui/start"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// Step identifies one step of a lesson, or of "Start here" if Lesson is nil.
type Step struct {
	Lesson *scenarios.Lesson
	N      int
	// Queue and Engine select a variant of the lesson. They are empty for its default.
	Queue, Engine string
}

// Caption returns the caption that was written for the step, or "" if it has none.
func (s Step) Caption(lang string) string {
	if s.Lesson == nil {
		key := "start." + start.IDs()[s.N]
		return text.In(lang, key) + " " + text.In(lang, key+".more")
	}
	l := s.Lesson.On(s.Queue)
	return l.Said(lang, l.Items[s.N].Beat, cmp.Or(s.Engine, l.Engines[len(l.Engines)-1]))
}

// StartTitle returns the title of the lesson of "Start here" that contains the step.
func (s Step) StartTitle(lang string) string {
	lesson, _ := slices.BinarySearch(start.Lessons(), s.N+1)
	return text.In(lang, "start.lesson."+strconv.Itoa(lesson))
}

// firstStep returns the lesson's first step that has a caption.
func firstStep(l *scenarios.Lesson) Step {
	return Step{Lesson: l, N: max(0, slices.IndexFunc(l.Items, func(it scenarios.Item) bool { return it.Beat != "" }))}
}

// Coverage says how much of a topic the lessons show.
type Coverage string

// The values of Coverage, as topics.txt spells them.
const (
	Covered       Coverage = "covered"
	PartlyCovered Coverage = "partly"
	Told          Coverage = "told" // the topic's note answers it, but no lesson shows it
	NotCovered    Coverage = "missing"
)

// Topic is a problem or a feature that users look for.
type Topic struct {
	ID       string
	Coverage Coverage
	// Steps explain the topic, best first. If it is Told or NotCovered, they are only related.
	Steps []Step
	// Terms are glossary entries that support the note.
	Terms []*scenarios.Term
	// Screen is the page of the web app that the topic is about, or "".
	Screen string
	// Finding is the kind of finding that reports the problem in a real controller, or "".
	Finding string

	symptom bool
	general bool // an overview, which must match nearly all of a query
	wrapper bool // its messages usually have a more specific cause
	errors  []message
	names   []string          // API names, which identify the topic in any query
	phrases []string          // ways to describe the topic
	texts   map[string]string // "title.en", "note.zh"
}

// Title names the topic in plain text.
func (t *Topic) Title(lang string) string { return cmp.Or(t.texts["title."+lang], t.texts["title.en"]) }

// Note is a short answer, or says what the lessons leave out. A covered topic may have none.
func (t *Topic) Note(lang string) string { return cmp.Or(t.texts["note."+lang], t.texts["note.en"]) }

// Symptoms returns the common problems that the home page lists. Each has at least one step.
func Symptoms() []*Topic {
	return slices.DeleteFunc(slices.Clone(topics()), func(t *Topic) bool { return !t.symptom })
}

//go:embed topics.txt
var topicsFile string

var topics = sync.OnceValue(builtInTopics)

func builtInTopics() []*Topic {
	all, err := parseTopics(topicsFile)
	if err != nil {
		panic(err) // the file is embedded, and a test parses it
	}
	return all
}

// parseTopics reads the format described at the top of topics.txt.
func parseTopics(file string) ([]*Topic, error) {
	var all []*Topic
	for i, line := range strings.Split(file, "\n") {
		key, value, _ := strings.Cut(line, ": ")
		switch {
		case line == "" || line[0] == '#':
		case key == "topic" || key == "symptom" || key == "overview" || key == "wrapper":
			all = append(all, &Topic{ID: value, Coverage: Covered, symptom: key == "symptom", general: key == "overview", wrapper: key == "wrapper", texts: map[string]string{}})
		case len(all) == 0:
			return nil, fmt.Errorf("topics.txt:%d: %q comes before the first topic", i+1, key)
		default:
			if err := all[len(all)-1].set(key, value); err != nil {
				return nil, fmt.Errorf("topics.txt:%d: %w", i+1, err)
			}
		}
	}
	return all, nil
}

func (t *Topic) set(key, value string) error {
	list := strings.Split(value, " | ")
	switch key {
	case "names":
		t.names = append(t.names, list...)
	case "phrases":
		for _, phrase := range list {
			t.phrases = append(t.phrases, expand(phrase)...)
		}
	case "error":
		module, pattern, _ := strings.Cut(value, ": ")
		for pattern := range strings.SplitSeq(pattern, " | ") {
			t.errors = append(t.errors, newMessage(module, pattern))
		}
	case "screen":
		t.Screen = value
	case "finding":
		t.Finding = value
	case "steps":
		for ref := range strings.FieldsSeq(value) {
			step, err := parseStep(ref)
			if err != nil {
				return err
			}
			t.Steps = append(t.Steps, step)
		}
	case "terms":
		for id := range strings.FieldsSeq(value) {
			i := slices.IndexFunc(scenarios.Glossary(), func(t *scenarios.Term) bool { return t.ID == id })
			if i < 0 {
				return fmt.Errorf("unknown glossary entry %q", id)
			}
			t.Terms = append(t.Terms, scenarios.Glossary()[i])
		}
	case "title", "answer", string(PartlyCovered), string(Told), string(NotCovered):
		if len(list) != len(scenarios.Languages) {
			return fmt.Errorf("%s needs one text for each of %v", key, scenarios.Languages)
		}
		if key == "answer" {
			key = "note"
		} else if key != "title" {
			t.Coverage, key = Coverage(key), "note"
		}
		for i, lang := range scenarios.Languages {
			t.texts[key+"."+lang] = list[i]
		}
	default:
		return fmt.Errorf("unknown field %q", key)
	}
	return nil
}

// expand returns every wording of a phrase in which slashes separate alternative words.
func expand(phrase string) []string {
	all := []string{""}
	for word := range strings.FieldsSeq(phrase) {
		var longer []string
		for _, head := range all {
			for alternative := range strings.SplitSeq(word, "/") {
				longer = append(longer, strings.TrimSpace(head+" "+alternative))
			}
		}
		all = longer
	}
	return all
}

// parseStep resolves "lesson@step". If the lesson runs on both queues, "/queue" may follow.
func parseStep(ref string) (Step, error) {
	rest, queue, _ := strings.Cut(ref, "/")
	id, beat, _ := strings.Cut(rest, "@")
	if n := slices.Index(start.IDs(), beat); id == start.Page && n >= 0 {
		return Step{N: n}, nil
	}
	l := scenarios.Find(id)
	if l == nil {
		return Step{}, fmt.Errorf("unknown lesson %q", id)
	}
	n := slices.IndexFunc(l.Items, func(it scenarios.Item) bool { return it.Beat == beat })
	if n < 0 || beat == "" {
		return Step{}, fmt.Errorf("lesson %s has no step %q", id, beat)
	}
	if queue != "" && !slices.Contains(l.Queues, queue) {
		return Step{}, fmt.Errorf("lesson %s does not run on queue %q", id, queue)
	}
	return Step{Lesson: l, N: n, Queue: queue}, nil
}
