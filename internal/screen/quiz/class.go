package quiz

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Class is what a quiz needs from the class that the user may be in.
type Class interface {
	IsPresenter() bool
	// FollowsState reports whether the user follows a presenter, who sends the screen's state.
	FollowsState() bool
	// QuizBallot returns the options of the open question, in an order, as a vote.
	QuizBallot(q Question, order []int) *dom.Node
	// QuizResults returns the class's votes on some questions, or nil if the user does not present.
	QuizResults([]Question) *dom.Node
	// SharedLessons returns the presenter's own scenarios that the screen needs.
	SharedLessons() []*scenarios.Lesson
	// ClassNumber identifies the class that the user teaches, or is 0.
	ClassNumber() int
}

// isForRoom reports whether the attempt is a class's, and not the user's own.
func (p *Page) isForRoom() bool { return p.InRoom() || p.Class.IsPresenter() || p.Class.FollowsState() }

// OpenQuestion returns the question that waits for its answer, if the screen is open and has one.
func (p *Page) OpenQuestion() (q Question, ok bool) {
	if _, answered := p.Model.Answered(); answered || !p.Shows(p) {
		return Question{}, false
	}
	return p.Model.Current()
}

// Moment numbers the questions and their answers, from 0.
func (p *Page) Moment() int { return p.Model.At + len(p.Model.Picked) }

// SharedState implements [screen.Shared]. It names the questions, because the seed alone does not choose them.
func (p *Page) SharedState() url.Values {
	m := &p.Model
	state := url.Values{"q": m.attempt().Questions}
	state.Set("at", strconv.Itoa(m.At))
	state.Set("answered", strconv.Itoa(len(m.Picked)))
	state.Set("reorder", strconv.FormatBool(m.Reorder))
	state.Set("unfolded", strconv.Itoa(p.unfolded))
	return state
}

// SetSharedState implements [screen.Shared]. The user keeps their own answers to the questions that are over.
func (p *Page) SetSharedState(state url.Values) {
	at, _ := strconv.Atoi(state.Get("at"))
	answered, _ := strconv.Atoi(state.Get("answered"))
	if answered < 0 || answered > MaxQuestions {
		return
	}
	shared := attempt{Seed: p.Hash.Seed, Questions: state["q"], At: at, Reorder: state.Get("reorder") == "true"}
	var own attempt
	_ = json.Unmarshal([]byte(p.Kept(p.attemptKey())), &own) // a damaged one has no answers
	shared.Picked = slices.Repeat([]int{Skipped}, answered)
	for i, id := range shared.Questions[:min(answered, len(shared.Questions))] {
		if n := slices.Index(own.Questions, id); n >= 0 && n < len(own.Picked) {
			shared.Picked[i] = own.Picked[n]
		}
	}
	if m, ok := shared.model(p.Hash.Of, p.sharedQuestions(shared.Questions)); ok {
		p.Model = m
		p.unfolded, _ = strconv.Atoi(state.Get("unfolded"))
		p.keepAttempt()
		p.linkResult()
	}
}

// sharedQuestions returns the questions among which the presenter has chosen those with some ids. An attendee has no plan
// to take them from.
func (p *Page) sharedQuestions(ids []string) []Question {
	if env := p.QuizEnv(); p.Hash.Of != ownQuiz || env.own != nil {
		return knownQuestions(env, p.Hash.Of)
	}
	lessons := p.Class.SharedLessons()
	for _, id := range ids[:min(len(ids), MaxQuestions)] {
		lessonID, _, _ := strings.Cut(id, "/")
		if l := route.BuiltIn(lessonID); l != nil {
			lessons = append(lessons, l)
		}
	}
	return Questions(lessons...)
}

// stopName tells the quizzes of the teacher's own plan apart. A class's quiz keeps its name if a save moves it.
func (p *Page) stopName() string {
	own, n := p.Course.OwnPlan(), p.Hash.Stop
	if !p.isForRoom() {
		return strconv.Itoa(n)
	}
	if own == nil || n < 1 || n > len(own.Stops) {
		return ""
	}
	return own.Stops[n-1].ID
}

// followPlan keeps the quiz at its question when the teacher saves the plan.
func (p *Page) followPlan() {
	env := p.QuizEnv()
	if env.own == nil || env.own == p.plan {
		return
	}
	p.plan = env.own
	if m, ok := p.Model.attempt().model(ownQuiz, knownQuestions(env, ownQuiz)); ok {
		p.Model = m
	} else {
		p.Model = Start(env, ownQuiz, p.Model.Seed)
	}
}

// Forget drops the attempt of a class that has ended.
func (p *Page) Forget() {
	if !p.Shows(p) {
		p.Model = Model{}
		return
	}
	p.Model, p.unfolded = Start(p.QuizEnv(), p.Model.Of, p.Model.Seed), 0
	p.keepAttempt()
}

// TakeVote makes an attendee's vote the answer to a question, if the class has finished that question.
func (p *Page) TakeVote(asked Question, picked string) {
	i := p.Model.answerTo(asked)
	if i < 0 {
		return
	}
	q := p.Model.Questions[i]
	option := slices.Index(q.Gate.Options, picked)
	if option < 0 { // the teacher has changed the answers
		return
	}
	p.Model.Picked[i] = option
	p.Course.RecordQuiz(p.Model, Record{Question: q, Option: option})
	p.keepAttempt()
	p.linkResult()
}

// The messages of a presenter's remote, besides Next.
type (
	// back asks the answered question again, or returns to the answer before it.
	back struct{}
	// unfold shows the answer to the next closing question.
	unfold struct{}
)

func (p *Page) remoteKey(name string) screen.Msg {
	if !p.isForRoom() || p.Class.FollowsState() {
		return nil
	}
	_, isAsked := p.Model.Current()
	switch name {
	case "PageUp", "ArrowLeft":
		return back{}
	case "PageDown", "ArrowRight":
		if !isAsked && p.unfolded < len(p.QuizScreen().Closing) {
			return unfold{}
		}
	}
	return nil
}

func (p *Page) back() {
	m := &p.Model
	switch _, answered := m.Answered(); {
	case p.unfolded > 0:
		p.unfolded--
	case answered:
		m.Picked = m.Picked[:m.At]
	case m.At > 0:
		m.At--
	}
	p.keepAttempt()
	p.linkResult()
}
