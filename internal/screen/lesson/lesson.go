// Package lesson is the screen that plays a scenario: a lesson of the course, a figure, or the user's own file.
package lesson

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Page is the screen of a lesson.
type Page struct {
	stage.Story
	Files  *files.Loader
	Course *course.Course
	Turns  *Turns
	Class  Class
}

// Class is what a lesson's questions need from a class.
type Class interface {
	// Ballot returns a question as a vote of the class, or nil outside a class.
	Ballot(quiz.Question) *dom.Node
	IsPresenter() bool
	// Voting reports whether the user is an attendee who votes on the open question.
	Voting() bool
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Stay:
		p.dropErasedAnswers()
		return p.Stay(m.Was)
	case screen.Open, stage.Rerun:
		p.open()
	case quiz.Answer:
		p.answer(m)
	case Retry:
		m.do(p)
	default:
		return false
	}
	return true
}

func (*Page) Features() stage.Features {
	return stage.Features{Guided: true, Code: true, Comparison: true, Branches: true}
}

func (p *Page) TakesLookups() bool { return !p.HasLoop() && p.Turns.takesCalls() }

func (p *Page) HasCallRow() bool { return p.Turns.hasCallRow() }

func (p *Page) open() {
	if p.Files.Missing() {
		p.Files.Bring()
		return
	}
	found := p.Files.FindLesson()
	if found == nil && p.Hash.File {
		p.Files.NoFile()
		return
	}
	if found == nil {
		p.Say(screen.NoLesson(p.Hash.Lesson), true)
		found = scenarios.Find(scenarios.Index().ByNumber[0].ID)
		p.Hash = p.Hash.Instead(found.ID)
	}
	if found.Exercise() != nil {
		p.Hash.Page = "play"
		p.Reopen()
		return
	}
	p.checkQueue(found)
	was := p.Head()
	p.SetHead(nil)
	head, err := stage.NewLesson(found.On(p.Hash.Queue), p.Hash.Engine, p.Hash.Step)
	if err != nil {
		p.Say(screen.Refusal(err), true)
		return
	}
	p.SetHead(head)
	if was == nil || was.Lesson == nil || was.Lesson.On(found.Queue()) != found {
		p.recallAnswers()
	}
	p.Ask.Open = false
	p.dropErasedAnswers()
	if p.Hash.File && len(head.Run.Failures) > 0 {
		p.Say(func(t tell.Teller) string { return t.Failures(head.Run.Failures) }, true)
	}
}

// checkQueue reports and removes the link's queue if the lesson does not support it.
func (p *Page) checkQueue(found *scenarios.Lesson) {
	queue := p.Hash.Queue
	if queue == "" || slices.Contains(found.Queues, queue) {
		return
	}
	p.Hash.Queue = ""
	p.Say(func(t tell.Teller) string {
		return t.Problems([]tell.Problem{{Key: "link.queue", Name: "queue", Value: strconv.Quote(queue), Want: strings.Join(found.Queues, ", ")}})
	}, true)
}

// Next asks the next question or takes a step. In a class, it also leads on from the end of a lesson, because a
// presenter's remote has no other way to the next page.
func (p *Page) Next() {
	if p.Course.HasShownStop() && p.Head().Playing {
		p.Head().Playing = false
		return
	}
	isOver := p.Course.Teaching() && p.Ended() || p.Course.HasShownStop()
	if link, _ := p.Course.Onward(); isOver && link != "" {
		p.Follow(link)
		return
	}
	if p.asks() {
		return
	}
	skipsQuestion, skipped := p.QuestionOpen(), p.Gate()
	if skipsQuestion && !p.maySkip() {
		p.pointAtQuestion()
		return
	}
	p.Story.Next()
	if skipsQuestion {
		p.Told(skipped, p.Head().Step)
	}
}

func (p *Page) DefaultPlan() string {
	if l := p.Head().Lesson; l != nil && l.View != "" {
		return l.GraphView()
	}
	return pipeline.Workqueue
}

func (p *Page) Headline() (kick, rest, line string) {
	in := p.Head().Lesson
	kick = p.LessonTitle(in)
	rest = in.Text(p.Lang(), "question")
	line = p.Tale()
	if line == "" {
		line = "**" + cmp.Or(rest, in.Text(p.Lang(), "title"), in.ID) + "**"
		rest = ""
	}
	if p.QuestionOpen() { // a title often states the answer
		kick = stage.Numbered(corepath.OwnNumber(in), p.T("lesson.question"))
		rest = ""
		// After its bold point, a generated caption says what follows, which is often what the question asks.
		isGenerated := p.Head().Run.Steps[p.Head().Step].Beat == ""
		if end := strings.LastIndex(line, "**"); isGenerated && end > 0 {
			line = line[:end+len("**")]
		}
	}
	gate, picked := p.Verdict()
	wasJustAnswered := gate != nil && picked >= 0 && !p.QuestionOpen()
	if wasJustAnswered && p.AskPlace() == "wide" {
		rest = p.outcome(picked) // the explanation is in the side column, far from where the reader answered
	}
	if p.asksInCaption() {
		line = "**◆ " + p.openQuestion().Text(p.Lang()) + "**"
	}
	return kick, rest, line
}

func (p *Page) About() string { return text.Plain(p.Tale()) }

func (p *Page) Title() string { return p.LessonTitle(p.Head().Lesson) }

// Tale returns the caption of the current step.
func (p *Page) Tale() string {
	if p.InTurn() && p.Head().Part == 0 {
		return p.Turns.turnCaption()
	}
	return tell.WithVersion(p.Teller().Tale(p.Here()), p.Head().Lesson, p.Lang())
}

// Ended reports whether the end of a lesson is shown.
func (p *Page) Ended() bool {
	h := p.Head()
	isAtEnd := p.showsLesson() && h.Step > 0 && h.Last()
	return isAtEnd && !h.Playing && !p.InTurn()
}

// showsLesson reports whether the lesson page is open and has a lesson. It is false in the editor.
func (p *Page) showsLesson() bool {
	return p.Has().Guided && p.Head() != nil && p.Head().Lesson != nil
}
