package search

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/course/lessonload"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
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

// The values of Coverage, as the fields of a topic spell them.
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
	// Load shows the problem with thousands of objects, or is nil. A symptom leads there instead of to its step.
	Load *lessonload.Load
	// Finding is the kind of finding that reports the problem in a real controller, or "".
	Finding string

	order   int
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

// Symptoms returns the common problems that the home page lists. Each has only its first step.
func Symptoms() []*Topic { return slices.Clone(symptoms()) }
