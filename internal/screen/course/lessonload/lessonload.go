// Package lessonload links a lesson to the load that shows its subject with thousands of objects.
package lessonload

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// Load is the load entry of a lesson's course section.
type Load struct {
	Settings load.Settings
	lesson   *scenarios.Lesson
}

// Of returns the load of a built-in lesson, or nil. It panics on an invalid entry, because a test reads all entries.
func Of(l *scenarios.Lesson) *Load {
	entries := l.CourseSection("en").Of(coursefile.Load)
	if len(entries) == 0 || !l.Ours() {
		return nil
	}
	settings, err := read(entries[0])
	if err != nil {
		panic(fmt.Errorf("%s:%d: %w", l.File, entries[0].Line, err))
	}
	return &Load{settings, l}
}

func read(entry coursefile.Entry) (load.Settings, error) {
	question, ok := load.QuestionOf(entry.ID)
	s := question.Settings()
	if !ok {
		return s, fmt.Errorf("unknown question %q", entry.ID)
	}
	for _, setting := range strings.Fields(entry.Get("settings")) {
		name, value, _ := strings.Cut(setting, "=")
		if field := load.FieldOf(name); field == nil || field.Set(&s, value) != nil {
			return s, fmt.Errorf("invalid setting %q", setting)
		}
	}
	return s, nil
}

// Label returns the question that the load answers.
func (l *Load) Label(lang string) string {
	return l.lesson.CourseSection(lang).Find(coursefile.Load, l.Settings.Question).Get("label")
}

// Hash returns the link to the load.
func (l *Load) Hash() route.Hash { return route.LoadHash(l.Settings) }

// Anchor returns the link as an element.
func (l *Load) Anchor(c *screen.Context) *dom.Node {
	label := c.T("loadfile.link", "question", l.Label(c.Lang()))
	return dom.A().DataSet("to", route.LoadPage).Href(c.Href(l.Hash())).Text(label)
}
