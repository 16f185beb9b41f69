package site

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
)

// answersPage names the page of the manual below which the site lists search's short answers.
const answersPage = "answers"

// answerGroup is one section of that page.
type answerGroup struct {
	ID, Title string
	Answers   []answer
}

type answer struct {
	ID, Question, Text string
	Steps              []link // the steps that show the answer
}

// answers groups the short answers by the part of the course that shows them.
func (p page) answers() []answerGroup {
	basics := answerGroup{ID: "start", Title: p.T("docs.group.start")}
	other := answerGroup{ID: "other", Title: p.T("docs.answers.other")}
	parts := make([]answerGroup, len(scenarios.Course()))
	groupOf := map[*scenarios.Lesson]*answerGroup{nil: &basics} // a step of "Start here" has no lesson
	for i, part := range scenarios.Course() {
		parts[i] = answerGroup{ID: part.ID, Title: p.T("course." + part.ID)}
		for _, l := range part.Lessons {
			groupOf[l] = &parts[i]
		}
	}
	for _, topic := range search.Answers() {
		a := answer{ID: topic.ID, Question: topic.Title(p.Lang), Text: topic.Note(p.Lang)}
		group := &other
		if topic.Coverage != search.Told {
			group = groupOf[topic.Steps[0].Lesson]
			a.Steps = p.stepLinks(topic.Steps)
		}
		group.Answers = append(group.Answers, a)
	}
	return slices.Concat([]answerGroup{basics}, parts, []answerGroup{other})
}

// stepLinks links to the steps in the web app. Of several steps in one lesson, it keeps the first.
func (p page) stepLinks(steps []search.Step) (links []link) {
	for _, step := range steps {
		var title string
		if step.Lesson == nil {
			title = step.StartTitle(p.Lang)
		} else {
			title = lessonTitle(step.Lesson, p.Lang)
		}
		if !slices.ContainsFunc(links, func(l link) bool { return l.Text == title }) {
			hash := strings.TrimPrefix(player.StepHash(step).String(), "#")
			links = append(links, link{title, p.App(hash)})
		}
	}
	return links
}
