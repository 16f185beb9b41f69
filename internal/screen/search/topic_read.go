package search

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/screen/course/lessonload"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

var topics = sync.OnceValue(builtInTopics)

// builtInTopics returns the lessons' symptoms and the topics of topics.txt, sorted by their order fields. It
// panics on an error, because the files are embedded and a test reads them.
func builtInTopics() (all []*Topic) {
	add := func(topics []*Topic, err error) {
		if err != nil {
			panic(err)
		}
		all = append(all, topics...)
	}
	for _, l := range scenarios.List() {
		add(lessonSymptoms(l))
	}
	add(parseTopics(topicsFile, all))
	listsort.Stable(all, byOrder)
	return all
}

func byOrder(a, b *Topic) int { return cmp.Compare(a.order, b.order) }

var symptoms = sync.OnceValue(builtInSymptoms)

// builtInSymptoms reads the lessons' symptoms without the other topics, so that the home page parses only the
// lessons that it links to.
func builtInSymptoms() (all []*Topic) {
	for _, s := range scenarios.Index().ByNumber {
		for _, entry := range s.Section.Of(coursefile.Symptom) {
			t, err := lessonTopic(scenarios.Find(s.ID), withFirstStep(entry))
			if err != nil {
				panic(err)
			}
			all = append(all, t)
		}
	}
	listsort.Stable(all, byOrder)
	return all
}

// withFirstStep returns a copy of an entry whose steps field names only its first step.
func withFirstStep(entry coursefile.Entry) coursefile.Entry {
	entry.Fields = slices.Clone(entry.Fields)
	for i, f := range entry.Fields {
		if f.Key == "steps" {
			entry.Fields[i].Value = strings.Fields(f.Value)[0]
		}
	}
	return entry
}

// lessonSymptoms reads the symptoms in a lesson's file and its translations.
func lessonSymptoms(l *scenarios.Lesson) (all []*Topic, err error) {
	for _, entry := range l.CourseSection("en").Of(coursefile.Symptom) {
		t, err := lessonTopic(l, entry)
		if err != nil {
			return nil, err
		}
		all = append(all, t)
	}
	return all, nil
}

// lessonTopic reads an English entry and its translations.
func lessonTopic(l *scenarios.Lesson, english coursefile.Entry) (*Topic, error) {
	t := newTopic(english)
	for _, lang := range scenarios.Languages {
		from := origin{file: l.File, lesson: l.ID, langs: []string{lang}}
		entry := english
		if lang != "en" {
			from.file = strings.TrimSuffix(l.File, "iq") + lang + ".md"
			entry = l.CourseSection(lang).Find(english.Kind, english.ID)
		}
		if err := t.read(from, entry); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// parseTopics reads the text of topics.txt, and returns its topics. A symptom entry adds its fields to one of symptoms.
func parseTopics(file string, symptoms []*Topic) (all []*Topic, err error) {
	from := origin{file: "topics.txt", langs: scenarios.Languages}
	var section coursefile.Section
	for i, line := range strings.Split(file, "\n") {
		if err := section.ReadLine(i+1, line); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", from.file, i+1, err)
		}
	}
	for _, entry := range section {
		t := newTopic(entry)
		if t.symptom {
			i := slices.IndexFunc(symptoms, func(s *Topic) bool { return s.ID == t.ID })
			if i < 0 {
				return nil, fmt.Errorf("%s: no lesson has the symptom %q", from.file, t.ID)
			}
			t = symptoms[i]
		} else {
			all = append(all, t)
		}
		if err := t.read(from, entry); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// origin describes the file that has a topic's fields.
type origin struct {
	file   string
	lesson string   // the lesson of a step that is written as @ID
	langs  []string // of each title and note
}

func newTopic(e coursefile.Entry) *Topic {
	return &Topic{
		ID:       e.ID,
		Coverage: Covered,
		order:    e.Order,
		symptom:  e.Kind == coursefile.Symptom,
		general:  e.Kind == coursefile.Overview,
		wrapper:  e.Kind == coursefile.Wrapper,
		texts:    map[string]string{},
	}
}

func (t *Topic) read(from origin, e coursefile.Entry) error {
	for _, f := range e.Fields {
		if err := t.set(from, f.Key, f.Value); err != nil {
			return fmt.Errorf("%s:%d: %w", from.file, f.Line, err)
		}
	}
	return nil
}

func (t *Topic) set(from origin, key, value string) error {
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
	case "load-of":
		if l := scenarios.Find(value); l != nil {
			t.Load = lessonload.Of(l)
		}
		if t.Load == nil {
			return fmt.Errorf("%q is not a lesson with a load entry", value)
		}
	case "finding":
		t.Finding = value
	case "steps":
		for ref := range strings.FieldsSeq(value) {
			if strings.HasPrefix(ref, "@") {
				ref = from.lesson + ref
			}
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
		if len(list) != len(from.langs) {
			return fmt.Errorf("%s needs one text for each of %v", key, from.langs)
		}
		if key == "answer" {
			key = "note"
		} else if key != "title" {
			t.Coverage, key = Coverage(key), "note"
		}
		for i, lang := range from.langs {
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
	if n := slices.Index(start.IDs(), beat); id == start.PageName && n >= 0 {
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
