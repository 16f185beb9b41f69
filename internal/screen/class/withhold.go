package class

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// This file keeps an attendee before the answer to the class's open question. It checks the screen that a message has
// led to, before that is drawn, so it covers every key, button and link.

// Prepare runs after each message, before any other part looks at the screen.
func (mb *Member) Prepare() {
	if mb.HasNewClass() {
		mb.beginClass()
	}
	mb.stopAtSeal()
	if mb.IsAttendee() && mb.Model.State == Here {
		mb.carry(mb.Model.Observe(mb.place(), !mb.ByItself))
	}
	if !mb.IsInVote() {
		return
	}
	if mb.passesVote() && mb.shelf.awaited == nil {
		mb.Model.Follows = true
		mb.URL, mb.Walked = "", stage.Walk{} // the address can still be that of the question
		mb.follow(Follow{Link: mb.Model.held.Link})
		mb.sayWithheld()
	}
	// The page hides what would give the answer away only while the question is open.
	if g := mb.Gate(); g != nil && mb.isWithheld(quiz.Question{Lesson: mb.LessonShown(), Gate: g}) {
		mb.Ask.Open = true
	}
}

// stopAtSeal returns to the question at which a sealed copy ends. The copy has no answer, even after the class.
func (mb *Member) stopAtSeal() {
	l, step := mb.lessonOnStage()
	if l == nil {
		return
	}
	last := slices.IndexFunc(l.Items, func(it scenarios.Item) bool { return it.Gate != nil && it.Gate.Sealed }) - 1
	if last >= 0 && step > last {
		mb.Mode().Seek(last)
		mb.Walked, mb.Ask.Open = stage.Walk{}, true
		mb.sayWithheld()
	}
}

func (mb *Member) sayWithheld() {
	mb.Quiet = false
	mb.Say(tell.Message("attendee.withheld"), false)
}

// lessonOnStage returns the lesson or the what-if on the stage, and the last of that lesson's steps that is shown.
func (mb *Member) lessonOnStage() (l *scenarios.Lesson, step int) {
	switch l = mb.LessonShown(); {
	case l == nil:
		return nil, 0
	case mb.Head().Base != nil:
		return l, min(mb.Head().Step, mb.Head().Told())
	}
	return l, mb.LessonStep()
}

// heldPoll returns the name of the poll whose answer an attendee waits for, or "".
func (mb *Member) heldPoll() string {
	if !mb.IsAttendee() {
		return ""
	}
	return mb.Model.held.Poll
}

// IsInVote reports whether an attendee waits for the answer to the class's question.
func (mb *Member) IsInVote() bool { return mb.heldPoll() != "" }

// isHeld reports whether the class votes on a question of a built-in lesson. See [Member.subject].
func (mb *Member) isHeld(q quiz.Question) bool {
	return q.Lesson != nil && !mb.Hash.File && strings.HasPrefix(mb.heldPoll(), q.Lesson.ID+"/"+q.Gate.ID+"/")
}

// isWithheld reports whether only the presenter can show the answer to a question on the screen.
func (mb *Member) isWithheld(q quiz.Question) bool {
	isInQuiz := mb.Shows(mb.Quiz) && mb.IsInVote()
	return q.Gate.Sealed || isInQuiz || mb.isHeld(q)
}

// passesVote reports whether an attendee's screen could show the answer to the question that the class votes on.
func (mb *Member) passesVote() bool {
	vote, _ := route.Parse(mb.Model.held.Link)
	h := mb.Hash
	switch {
	case mb.Shows(mb.Quiz): // another quiz can ask the same question
		_, isAsked := mb.Quiz.OpenQuestion()
		return !mb.Model.Follows || h.Of != vote.Of || !isAsked
	case h.Page == "handout", h.Page == "teach": // they list answers
		return true
	case h.File && vote.File: // the copy is sealed, but a what-if or a call could run the hidden step
		return h.Page != vote.Page || mb.InTurn()
	}
	l, step := mb.lessonOnStage()
	if l == nil {
		return false
	}
	for _, q := range quiz.Questions(l) {
		if mb.isHeld(q) {
			return step >= q.Step || h.Page != "lesson" || mb.InTurn()
		}
	}
	return false
}

// takeAnswer reports whether an answer belongs to the class, and so must not be graded. An attendee who gives it while
// browsing returns to the presenter, and votes.
func (mb *Member) takeAnswer(m quiz.Answer) bool {
	q, isOpen := mb.openQuestion()
	if !isOpen {
		return false
	}
	if !mb.Voting() && !mb.isWithheld(q) {
		return false
	}
	if !mb.Voting() {
		mb.Apply(Return{})
	}
	asked, _ := mb.openQuestion()
	isCurrent := mb.shelf.awaited == nil && isSameQuestion(asked.Gate, q.Gate)
	if mb.Voting() && isCurrent {
		mb.Apply(quiz.Answer{Option: slices.Index(mb.choices(q), m.Option)})
	} else {
		mb.sayWithheld()
	}
	return true
}

func isSameQuestion(a, b *scenarios.Gate) bool {
	return a != nil && a.Question == b.Question && slices.Equal(a.Options, b.Options)
}
