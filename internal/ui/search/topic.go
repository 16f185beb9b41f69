package search

import (
	"cmp"
	_ "embed" // topics.txt
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/scenarios"
)

// Step identifies one step of a lesson.
type Step struct {
	Lesson *scenarios.Lesson
	N      int
	// Queue and Engine select a variant of the lesson. They are empty for its default.
	Queue, Engine string
}

// Caption returns the caption that was written for the step, or "" if it has none.
func (s Step) Caption(lang string) string {
	l := s.Lesson.On(s.Queue)
	return l.Said(lang, l.Items[s.N].Beat, cmp.Or(s.Engine, l.Engines[len(l.Engines)-1]))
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
	NotCovered    Coverage = "missing"
)

// Topic is a problem or a feature that users look for.
type Topic struct {
	ID       string
	Coverage Coverage
	// Steps explain the topic, best first. If it is not covered, they are only related.
	Steps []Step

	start   int // the lesson of "Start here" that answers it, counted from 1, or 0
	symptom bool
	names   []string          // API names and error messages, which identify the topic in any query
	phrases []string          // ways to describe the topic
	texts   map[string]string // "title.en", "note.zh"
}

// Title names the topic in plain text.
func (t *Topic) Title(lang string) string { return cmp.Or(t.texts["title."+lang], t.texts["title.en"]) }

// Note says what the lessons leave out. It is empty for a covered topic.
func (t *Topic) Note(lang string) string { return cmp.Or(t.texts["note."+lang], t.texts["note.en"]) }

// Symptoms returns the common problems that the home page lists. Each has at least one step.
func Symptoms() []*Topic {
	return slices.DeleteFunc(slices.Clone(topics()), func(t *Topic) bool { return !t.symptom })
}

// RuntimePath returns a reading order for users of kubebuilder and controller-runtime.
func RuntimePath() []*scenarios.Lesson {
	var path []*scenarios.Lesson
	for _, id := range []string{"control-loop", "status-loop", "generation-predicate", "owns", "conflict", "duplicate-children", "finalizers", "reconcile-result", "requeue-after"} {
		path = append(path, scenarios.Find(id))
	}
	return path
}

//go:embed topics.txt
var topicsFile string

var topics = sync.OnceValue(func() []*Topic {
	all, err := parseTopics(topicsFile)
	if err != nil {
		panic(err) // the file is embedded, and a test parses it
	}
	return all
})

// parseTopics reads the format described at the top of topics.txt.
func parseTopics(text string) ([]*Topic, error) {
	var all []*Topic
	for i, line := range strings.Split(text, "\n") {
		key, value, _ := strings.Cut(line, ": ")
		switch {
		case line == "" || line[0] == '#':
		case key == "topic" || key == "symptom":
			all = append(all, &Topic{ID: value, Coverage: Covered, symptom: key == "symptom", texts: map[string]string{}})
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
		t.phrases = append(t.phrases, list...)
	case "start":
		var err error
		t.start, err = strconv.Atoi(value)
		return err
	case "steps":
		for ref := range strings.FieldsSeq(value) {
			step, err := parseStep(ref)
			if err != nil {
				return err
			}
			t.Steps = append(t.Steps, step)
		}
	case "title", string(PartlyCovered), string(NotCovered):
		if len(list) != len(scenarios.Languages) {
			return fmt.Errorf("%s needs one text for each of %v", key, scenarios.Languages)
		}
		if key != "title" {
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

// parseStep resolves "lesson@step". If the lesson runs on both queues, "/queue" may follow.
func parseStep(ref string) (Step, error) {
	rest, queue, _ := strings.Cut(ref, "/")
	id, beat, _ := strings.Cut(rest, "@")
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
