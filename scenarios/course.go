package scenarios

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// Part is a stretch of the course; its title is the page's message "course.<ID>".
type Part struct {
	ID      string
	Lessons []*Lesson
}

// partIDs are the parts of the course in order. Each lesson names its part in its course section.
var partIDs = []string{"queue", "informer", "controller", "queue-more", "informer-more", "priority", "loop", "practice"}

// stageIDs are the same for the core path.
var stageIDs = []string{"loop", "inside", "faults"}

// Place is where the lesson stands in the course, its part and its place in it: "2.3". It can
// change, so a link or a file names the id or the Number, and a text cites the title.
// A lesson that is not of the course has its own number.
func (l *Lesson) Place() string {
	if of := Find(l.ID); of != nil && of.place != "" {
		return of.place
	}
	return l.Number
}

// Cited replaces each reference to a known lesson, such as {S07}, with its quoted title in a language.
func Cited(lang, text string) string {
	return citeRefs(lang, text, func(number string) string {
		if l := Find(number); l != nil {
			return l.Text(lang, "title")
		}
		return ""
	})
}

func citedAll(lang string, texts []string) (cited []string) {
	for _, text := range texts {
		cited = append(cited, Cited(lang, text))
	}
	return cited
}

// Dangling says which lessons a text names that are not there, or by a number that no reader sees.
func Dangling(text string) []string { return append(unknown(text), unseen(text)...) }

func unknown(text string) (bad []string) {
	for _, number := range referredNumbers(text) {
		if Index().Find(number) == nil {
			bad = append(bad, "there is no lesson "+number)
		}
	}
	return bad
}

func unseen(text string) (bad []string) {
	for _, n := range bareNumbers(text) {
		bad = append(bad, n+" is an internal lesson number: write {"+n+"} to show its title")
	}
	return bad
}

// Course returns all lessons, in the parts and the order in which to take them.
func Course() []Part { return course.Get().parts.Get() }

// CorePath returns the stages of the core path. The title of a stage is the message "core.<ID>".
func CorePath() []Part { return course.Get().parseGroups(Index().Stages) }

// grouped sorts lessons into the parts that their entries of one kind name. It panics on an unknown part,
// because the lessons are embedded.
func grouped(lessons []*coursefile.Summary, kind string, ids []string) []coursefile.Group {
	parts := make([]coursefile.Group, len(ids))
	order := map[*coursefile.Summary]int{}
	for _, l := range lessons {
		for _, entry := range l.Section.Of(kind) {
			i := slices.Index(ids, entry.ID)
			if i < 0 {
				panic(failure(l.File, entry.Line, "", fmt.Errorf("%s: unknown %q%s", kind, entry.ID, suggest.Instead(entry.ID, ids))))
			}
			parts[i].Lessons = append(parts[i].Lessons, l)
			order[l] = entry.Order
		}
	}
	for i, id := range ids {
		parts[i].ID = id
		listsort.Stable(parts[i].Lessons, func(a, b *coursefile.Summary) int { return cmp.Compare(order[a], order[b]) })
	}
	return parts
}

// InOrder is the course without its parts.
func InOrder() []*Lesson { return course.Get().parse(Index().InOrder) }

// Next is the lesson that follows l in the course; nil after the last one.
func Next(l *Lesson) *Lesson {
	if l == nil || !l.Ours() {
		return nil
	}
	all := Index().InOrder
	if i := Index().Position(l.ID); i >= 0 && i+1 < len(all) {
		return Find(all[i+1].ID)
	}
	return nil
}

// Before are the lessons to know first.
func (l *Lesson) Before() []*Lesson {
	var out []*Lesson
	for _, number := range l.After {
		if b := Find(number); b != nil {
			out = append(out, b)
		}
	}
	return out
}

// PartOf is the part that a lesson stands in, and its number, from 1; nil of one that is not of the course.
func PartOf(l *Lesson) (n int, p *Part) {
	parts := Course()
	for i := range parts {
		if slices.Contains(parts[i].Lessons, l.origin()) {
			return i + 1, &parts[i]
		}
	}
	return 0, nil
}
