package plan

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// BuiltIn is a plan of built-in lessons and exercises.
type BuiltIn struct {
	// ID names one of scenarios.Paths. It can also list the ids of lessons and exercises, with commas between them.
	ID   string
	Lang string
	// Notes has the teacher notes by the id of a lesson or a plan. It is nil until they are downloaded.
	Notes map[string]scenarios.Note
}

// Read returns the plan that Markdown describes, or nil if the id is unknown.
func (b BuiltIn) Read() *Plan {
	p, _ := Read(Source{Name: b.FileName(), Text: b.Markdown(), Lang: b.Lang, isBuiltIn: true}) // only an empty plan fails
	return p
}

// FileName returns the name under which the plan is downloaded.
func (b BuiltIn) FileName() string {
	if scenarios.PathNamed(b.ID) == nil {
		return "plan.md"
	}
	return b.ID + "-plan.md"
}

// Markdown returns the plan as the file that a teacher starts from, or "" if the id is unknown.
func (b BuiltIn) Markdown() string {
	w := &writer{BuiltIn: b}
	if path := scenarios.PathNamed(b.ID); path != nil {
		w.writePath(path)
		return w.String()
	}
	ids := strings.Split(b.ID, ",")
	w.frontMatter("")
	w.paragraph("# " + w.say("plan.untitled"))
	for _, id := range ids {
		s := scenarios.Stop{Exercise: scenarios.ExerciseNamed(id), Lesson: scenarios.Find(id)}
		if s.Exercise == nil && s.Lesson == nil {
			return ""
		}
		w.writeStop(s, "")
	}
	return w.String()
}

type writer struct {
	BuiltIn
	strings.Builder
}

func (w *writer) say(key string, args ...string) string { return text.In(w.Lang, key, args...) }

func (w *writer) paragraph(markdown string) {
	if w.Len() > 0 {
		w.WriteString("\n")
	}
	w.WriteString(markdown + "\n")
}

// frontMatter marks the file as a plan, so that render never publishes the notes that a teacher adds.
func (w *writer) frontMatter(fields string) {
	w.paragraph("---\nplan: true\n" + fields + "lang: " + w.Lang + "\n---")
}

func (w *writer) stop(heading, block string) {
	w.paragraph("## " + heading)
	w.paragraph(figure.Fenced(block))
}

func (w *writer) writePath(path *scenarios.Path) {
	w.frontMatter("minutes: " + strconv.Itoa(path.Minutes) + "\n")
	w.paragraph("# " + w.say("path."+path.ID))
	w.paragraph(w.say("path." + path.ID + ".about"))

	opening := corepath.Opening(path).Page
	block := "screen: " + opening
	// A short opening is only the last lesson of "Start here", as a reminder.
	if lessons := start.Lessons(); opening == start.PageName && path.Opening.Minutes < corepath.StartMinutes {
		block += "\nfrom: " + strconv.Itoa(lessons[len(lessons)-1])
	}
	w.stop(w.say(opening+".opening"), block)
	w.replies("", w.Notes[path.ID].Show)

	for i, s := range path.Stops {
		options := ""
		continuesStart := i == 0 && opening == start.PageName
		if continuesStart && s.Lesson != nil && s.Lesson.ID == start.Onward {
			options = "\nfrom: " + strconv.Itoa(start.OnwardStep)
		}
		w.writeStop(s, options)
	}
	w.stop(w.say("quiz.class", "class", w.say("path."+path.ID)), "screen: "+QuizPage)
	w.replies("teach.end", w.Notes[path.ID].Ask)
}

func (w *writer) writeStop(s scenarios.Stop, options string) {
	if x := s.Exercise; x != nil {
		w.stop(w.say("ex.named", "title", x.Text(w.Lang, "title")), "exercise: "+x.ID)
		return
	}
	w.stop(s.Lesson.Text(w.Lang, "title"), "lesson: "+s.Lesson.ID+options)
	note := w.Notes[s.Lesson.ID]
	w.replies("teach.show", note.Show)
	w.replies("teach.ask", note.Ask)
	w.replies("teach.wrong", note.Wrong)
}

// replies writes a list below its title, which can be "". The title is not a heading, because those name the stops.
func (w *writer) replies(title string, all []scenarios.Reply) {
	if len(all) == 0 {
		return
	}
	if title != "" {
		w.paragraph("**" + w.say(title) + "**")
	}
	var items []string
	for _, r := range all {
		items = append(items, "- "+r.Text+"\n  - "+r.Answer)
	}
	w.paragraph(strings.Join(items, "\n"))
}
