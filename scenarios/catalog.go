package scenarios

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/lazy"
	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// catalog has the built-in lessons, and parses each on first use. The zero value has no lessons.
// The functions in this file panic on an invalid lesson, because the files are embedded and a test parses them all.
type catalog struct {
	index   coursefile.Index
	lessons map[*coursefile.Summary]*lazy.Value[*Lesson]
	parts   *lazy.Value[[]Part]
}

// Index returns the course's table of contents without parsing a lesson. [Find] parses one lesson, and [List],
// [InOrder] and [Course] parse all. The type is internal to this module, and its API can change.
func Index() coursefile.Index { return course.Get().index }

// IsOnCorePath reports whether l is one of the course's lessons that a beginner takes in order. l can be nil.
func (l *Lesson) IsOnCorePath() bool {
	return l != nil && l.Ours() && slices.Contains(Index().CorePath, Index().Find(l.ID))
}

func readCatalog() catalog {
	entries, err := files.ReadDir(strings.TrimSuffix(lessonFolder, "/"))
	if err != nil {
		panic("scenarios: " + err.Error())
	}
	c := catalog{lessons: map[*coursefile.Summary]*lazy.Value[*Lesson]{}}
	var summaries []*coursefile.Summary
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".iq") {
			continue
		}
		text, _ := readFile(lessonFolder + e.Name())
		s := summarize("scenarios/"+lessonFolder+e.Name(), text)
		summaries = append(summaries, s)
		c.lessons[s] = lazy.New(func() *Lesson { return parseBuiltIn(s, text) })
	}
	c.index = newIndex(summaries)
	c.parts = lazy.New(func() []Part { return c.parseGroups(c.index.Parts) })
	return c
}

func summarize(file, text string) *coursefile.Summary {
	lines, sectionLines := cutCourseSection(strings.Split(unixLines(text), "\n"))
	section, err := readCourseSection(file, len(lines), sectionLines)
	if err != nil {
		panic(err)
	}
	return coursefile.Summarize(file, lines, section)
}

// newIndex sorts the lessons, and sets the part and the place of each.
func newIndex(lessons []*coursefile.Summary) coursefile.Index {
	listsort.Stable(lessons, func(a, b *coursefile.Summary) int {
		return cmp.Or(cmp.Compare(len(a.Number), len(b.Number)), strings.Compare(a.Number, b.Number))
	})
	x := coursefile.Index{
		ByNumber: lessons,
		Parts:    grouped(lessons, coursefile.Part, partIDs),
		Stages:   grouped(lessons, coursefile.Core, stageIDs),
	}
	for i, part := range x.Parts {
		for k, s := range part.Lessons {
			s.Part = part.ID
			s.Place = strconv.Itoa(i+1) + "." + strconv.Itoa(k+1)
		}
		x.InOrder = append(x.InOrder, part.Lessons...)
	}
	for _, stage := range x.Stages {
		x.CorePath = append(x.CorePath, stage.Lessons...)
	}
	for _, class := range classes {
		x.Plans = append(x.Plans, class.id)
	}
	return x
}

func parseBuiltIn(s *coursefile.Summary, text string) *Lesson {
	l, err := Parse(s.File, text)
	if err != nil {
		panic(err)
	}
	l.place = s.Place
	translateBuiltIn(l, lessonFolder+l.ID)
	return l
}

func (c catalog) parse(summaries []*coursefile.Summary) (lessons []*Lesson) {
	for _, s := range summaries {
		lessons = append(lessons, c.lessons[s].Get())
	}
	return lessons
}

func (c catalog) parseGroups(groups []coursefile.Group) (parts []Part) {
	for _, g := range groups {
		parts = append(parts, Part{ID: g.ID, Lessons: c.parse(g.Lessons)})
	}
	return parts
}
