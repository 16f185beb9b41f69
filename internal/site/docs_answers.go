package site

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/scenarios"
)

// localApp is the default URL of "informerscope serve". In the repository, the manual links to the
// lessons there. siteHref points those links at the site's own copy of the app.
const localApp = "http://127.0.0.1:8350/"

var emphasisEscapes = strings.NewReplacer("*", `\*`, "_", `\_`, "`", "\\`")

// markdownLiteral escapes plain text, such as a log line that contains *v1.Pod.
func markdownLiteral(text string) string { return emphasisEscapes.Replace(proseEscapes.Replace(text)) }

// answerGroup is one section of answers.md.
type answerGroup struct {
	ID, Title string
	Answers   []answer
}

// answer is one question and its answer, in Markdown.
type answer struct {
	ID, Question, Text string
	Steps              []link // the steps that show the answer
}

// Answers groups the short answers by the part of the course that shows them.
func (r reference) Answers() []answerGroup {
	basics := answerGroup{ID: "start", Title: r.T("docs.group.start")}
	other := answerGroup{ID: "other", Title: r.T("docs.answers.other")}
	parts := make([]answerGroup, len(scenarios.Course()))
	groupOf := map[*scenarios.Lesson]*answerGroup{nil: &basics} // a step of "Start here" has no lesson
	for i, part := range scenarios.Course() {
		parts[i] = answerGroup{ID: part.ID, Title: r.T("course." + part.ID)}
		for _, l := range part.Lessons {
			groupOf[l] = &parts[i]
		}
	}
	for _, topic := range search.Answers() {
		a := answer{ID: topic.ID, Question: markdownLiteral(topic.Title(r.Lang)), Text: markdownLiteral(topic.Note(r.Lang))}
		group := &other
		if topic.Coverage != search.Told {
			group = groupOf[topic.Steps[0].Lesson]
			a.Steps = r.stepLinks(topic.Steps)
		}
		group.Answers = append(group.Answers, a)
	}
	return slices.Concat([]answerGroup{basics}, parts, []answerGroup{other})
}

// stepLinks links to the steps in the web app. Of several steps in one lesson, it keeps the first.
func (r reference) stepLinks(steps []search.Step) (links []link) {
	for _, step := range steps {
		var title string
		if step.Lesson == nil {
			title = step.StartTitle(r.Lang)
		} else {
			title = lessonTitle(step.Lesson, r.Lang)
		}
		if !slices.ContainsFunc(links, func(l link) bool { return l.Text == title }) {
			hash := strings.TrimPrefix(search.StepHash(step).String(), "#")
			links = append(links, link{title, localApp + "#" + hash + "&lang=" + r.Lang})
		}
	}
	return links
}
