package lesson

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// earns reports whether what the user does on this page is part of their progress. An embed without questions is only
// a figure.
func (p *Page) earns() bool {
	isFigure := p.Layout() == "embed" && !p.AsksInFrame()
	isOfCourse := p.showsLesson() && p.Head().Lesson.Ours()
	return isOfCourse && !isFigure && !p.InRoom()
}

// Stepped records a step that the user has taken, or that their class has. A link takes none, also if it plays.
func (p *Page) Stepped() {
	h := p.Head()
	isLinked := p.Opening && !p.Course.IsAttendee()
	playsByItself := p.Hash.Frame.Autoplay && h.Playing
	if p.earns() && !isLinked && !playsByItself {
		p.Course.Earn(func(done *progress.Record) { done.Step(h.Lesson, h.Step) })
	}
}

// Told shows the answer to the question before a step, which the user has not answered.
func (p *Page) Told(g *scenarios.Gate, step int) {
	p.Ask.Told = step
	p.record(g, quiz.Skipped)
}

func (p *Page) record(g *scenarios.Gate, option int) {
	if p.earns() {
		q := quiz.Question{Lesson: p.Head().Lesson, Gate: g}
		p.Course.Earn(func(done *progress.Record) { done.Answer(q, option) })
	}
}

// score returns the lesson's share of My results, or else the score of this visit.
func (p *Page) score() progress.Score {
	if p.earns() && !p.Course.IsAttendee() {
		return p.Course.Progress().First(p.Head().Lesson)
	}
	return progress.Score{Right: p.Ask.Right, Asked: len(p.Ask.Answered)}
}

// resumeLink links to the first thing that the user must still do to complete the lesson. It is nil if there is none.
func (p *Page) resumeLink() *dom.Node {
	if !p.earns() {
		return nil
	}
	step := p.Course.Progress().Remaining(p.Head().Lesson)
	if step == 0 {
		return nil
	}
	to := p.Hash
	to.Step, to.Part = step-1, 0
	if to.Predict == "0" {
		to.Predict = ""
	}
	return dom.A().DataSet("act", "resume").Href(to.String()).Text(p.Count("lesson.resume", to.Step))
}

// A tab stores the answers of its visit to a lesson, so that a reload or Back neither hides their results nor asks
// again. The text is Ask.Right, and then NAME:PLACE for each entry of Ask.Answered.

// answersKey returns the name of that text, or "" on a projector and in the editor.
func (p *Page) answersKey() string {
	if !p.showsLesson() || p.InRoom() {
		return ""
	}
	return "informerscope.answers." + p.Head().Lesson.ID
}

// answerName depends on the question's words, because the user's own files can have the same ids.
func answerName(q quiz.Question) string {
	words := q.Text("en") + strings.Join(q.Lesson.Options("en", q.Gate.ID), "\n")
	return " " + strconv.FormatUint(uint64(scenarios.Lot(q.Step, words)), 36) + ":"
}

func (p *Page) keepAnswers() {
	key := p.answersKey()
	if key == "" {
		return
	}
	text := strconv.Itoa(p.Ask.Right)
	for _, q := range quiz.Questions(p.Head().Lesson) {
		if place := p.Ask.Answered[q.Step]; place > 0 {
			text += answerName(q) + strconv.Itoa(place)
		}
	}
	p.Emit(effect.Keep{Name: key, Text: text, Tab: true})
}

// recallAnswers continues the tab's last visit to the lesson. A user who comes to the lesson's start from another page
// wants to take it again, and so starts a new visit.
func (p *Page) recallAnswers() {
	p.Ask = stage.Ask{}
	key := p.answersKey()
	if key == "" || p.Kept(key) == "" {
		return
	}
	if p.Head().Step == 0 && !p.IsFirstPage {
		p.Emit(effect.Keep{Name: key, Tab: true})
		return
	}
	stored := p.Kept(key)
	p.Ask.Answered = map[int]int{}
	for _, q := range quiz.Questions(p.Head().Lesson) {
		_, rest, _ := strings.Cut(stored, answerName(q))
		if place := leadingNumber(rest); place > 0 && place <= len(q.Gate.Options) {
			p.Ask.Answered[q.Step] = place
		}
	}
	p.Ask.Right = min(leadingNumber(stored), len(p.Ask.Answered))
}

// leadingNumber returns the number before the first space, or 0.
func leadingNumber(text string) int {
	word, _, _ := strings.Cut(text, " ")
	n, _ := strconv.Atoi(word)
	return max(n, 0)
}

// dropErasedAnswers lets the lesson ask again what a reset of the progress has erased.
func (p *Page) dropErasedAnswers() {
	if !p.earns() {
		return
	}
	for _, q := range quiz.Questions(p.Head().Lesson) {
		if !p.Course.Progress().HasAnswered(q) {
			delete(p.Ask.Answered, q.Step)
		}
	}
	p.Ask.Right = min(p.Ask.Right, len(p.Ask.Answered))
}
