package quiz

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Page is the screen of a quiz.
type Page struct {
	*screen.Context
	Model       Model
	Course      Course
	LessonTitle func(*scenarios.Lesson) string
	Class       Class

	unfolded int           // how many of the closing questions show their answers
	attempt  screen.Stored // under attemptKey
	plan     *plan.Plan    // the version of the teacher's own plan that Model is from
}

// Course is what a quiz needs from the course, which keeps the user's progress.
type Course interface {
	Missed(Question) bool
	TimesTaken(quizID string) int
	RecordQuiz(Model, Record)
	Teaching() bool
	Onward() (link, title string)
	WantNotes()
	OwnPlan() *plan.Plan
	Note(id string) (n scenarios.Note, loaded, failed bool)
	DrawQuestion(elementID string, q Question)
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch msg.(type) {
	case back:
		p.back()
	case unfold:
		p.unfolded++
	case screen.Open:
		p.open()
	case screen.Changed:
		p.followPlan()
		if Plan(p.Hash.Of) != nil && p.Model.Presented(p.QuizEnv()) {
			p.Course.WantNotes() // for the closing questions
		}
	case Answer, Next, Retry, Restart, startOver:
		p.updateModel(msg)
	default:
		return false
	}
	return true
}

// Link implements [screen.Screen].
func (p *Page) Link(h *route.Hash) { h.Seed = p.Model.Seed }

// Key implements [screen.Keyed].
func (p *Page) Key(name string) screen.Msg {
	if m := p.remoteKey(name); m != nil {
		return m
	}
	return p.Model.Key(p.QuizEnv(), name)
}

func (p *Page) QuizEnv() Env {
	env := Env{Missed: p.Course.Missed, InRoom: p.isForRoom(), Teaching: p.Course.Teaching() || p.Class.IsPresenter()}
	if p.Hash.Of == ownQuiz {
		env.own, env.ownStop = p.Course.OwnPlan(), p.Hash.Stop
	}
	return env
}

func (p *Page) updateModel(msg any) {
	if p.FollowOtherTabs() { // the message was meant for a question that is no longer open
		return
	}
	p.unfolded = 0
	before := p.Model.stored()
	for _, e := range p.Model.Update(p.QuizEnv(), msg) {
		if answer, ok := e.(Record); ok {
			p.Course.RecordQuiz(p.Model, answer)
		} else {
			p.Carry(e, nil)
		}
	}
	if !p.Shows(p) {
		return
	}
	if p.Model.stored() != before { // a tab without answers must not delete those of another
		p.keepAttempt()
	}
	p.linkResult()
}

// FollowOtherTabs continues the open attempt where another tab has taken it, and reports whether that has changed it.
func (p *Page) FollowOtherTabs() bool {
	if !p.Shows(p) || p.isForRoom() {
		return false
	}
	text, isChanged := p.attempt.Read(p.Context, p.attemptKey())
	if !isChanged || text == p.Model.stored() {
		return false
	}
	other, isValid := restore(p.QuizEnv(), p.Model.Of, text)
	_, isUnfinished := p.Model.Current()
	switch {
	case isValid && other.Seed == p.Model.Seed:
		p.Model = other
	case text == "" && isUnfinished && p.Model.stored() != "": // the user has started over, or reset their progress
		p.Model = Start(p.QuizEnv(), p.Model.Of, p.Model.Seed)
	default:
		return false
	}
	return true
}

// attemptKey names the attempt in the browser's storage. A projector's attempt belongs to one class, and is not the
// teacher's own.
func (p *Page) attemptKey() string {
	key := attemptPrefix + p.Hash.Of
	if p.Hash.Of == ownQuiz { // a plan can have several
		key += "." + p.stopName()
	}
	if p.isForRoom() {
		key += ".room" + strconv.Itoa(p.Class.ClassNumber())
	}
	return key
}

func (p *Page) keepAttempt() {
	if p.isForRoom() {
		p.Emit(effect.Keep{Name: p.attemptKey(), Text: p.Model.stored(), Tab: true})
	} else {
		p.attempt.Write(p.Context, p.attemptKey(), p.Model.stored())
		p.Emit(effect.Keep{Name: p.attemptKey() + tabSuffix, Text: p.Model.stored(), Tab: true})
	}
}

// tabSuffix names a tab's own copy of its attempt.
const tabSuffix = ".tab"

// storedAttempts returns the attempts that the page can continue, best first. All tabs share the last one. If that has
// another seed, it has replaced this tab's attempt, which is then still in the tab's copy.
func (p *Page) storedAttempts() []Model {
	text, _ := p.attempt.Read(p.Context, p.attemptKey())
	shared, ok := restore(p.QuizEnv(), p.Hash.Of, text)
	if !ok {
		return nil
	}
	if own, ok := restore(p.QuizEnv(), p.Hash.Of, p.Kept(p.attemptKey()+tabSuffix)); ok && own.Seed != shared.Seed {
		return []Model{own, shared}
	}
	return []Model{shared}
}

// linkResult puts the seed of a finished quiz into the address, which would otherwise start the next quiz.
func (p *Page) linkResult() {
	if _, asked := p.Model.Current(); !asked && p.URL != p.CurrentLink() {
		p.URL = p.CurrentLink()
		p.Emit(effect.Save{Hash: p.URL})
	}
}

// QuizScreen returns the quiz for display.
func (p *Page) QuizScreen() Screen {
	s := Screen{Model: p.Model, Env: p.QuizEnv(), Teller: p.Teller(), LessonTitle: p.LessonTitle, Today: p.Today()}
	s.isLed, s.unfolded = p.Class.FollowsState(), p.unfolded
	if s.isLed || p.Class.IsPresenter() {
		s.ballot = p.Class.QuizBallot
	}
	if _, isAsked := s.Current(); !isAsked {
		s.results = p.Class.QuizResults(s.Questions)
		s.onward, _ = p.Course.Onward()
	}
	s.Link = func(to Place) string {
		return p.Href(route.Hash{Page: to.Page, Lesson: to.Lesson, Of: to.Of, Step: to.Step})
	}
	if plan := Plan(s.Of); plan != nil {
		note, _, _ := p.Course.Note(plan.ID)
		s.Closing = note.Ask
	}
	return s
}

// open continues the attempt that has the link's seed or, without a seed, an unfinished one. Otherwise it starts a quiz.
func (p *Page) open() {
	h := &p.Hash
	h.Of = cmp.Or(h.Of, scenarios.Course()[0].ID)
	h.Step = 0 // a class numbers the moments of its quiz
	isOpenAttempt := h.Seed != 0 && h.Seed == p.Model.Seed && h.Of == p.Model.Of
	if isOpenAttempt && h.Of != ownQuiz { // the teacher's own plan can have several quizzes
		p.FollowOtherTabs()
		return
	}
	p.unfolded, p.attempt = 0, screen.Stored{}
	for _, last := range p.storedAttempts() {
		_, isUnfinished := last.Current()
		if h.Seed == last.Seed || h.Seed == 0 && isUnfinished {
			h.Seed = last.Seed
			p.Model = last
			return
		}
	}
	h.Seed = cmp.Or(h.Seed, p.Course.TimesTaken(h.Of)+1)
	p.Model = Start(p.QuizEnv(), h.Of, h.Seed)
}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	s := p.QuizScreen()
	if q, ok := s.Current(); ok {
		p.Shell.Later(func() { p.Course.DrawQuestion(DiagramID, q) })
	}
	return screen.View{Title: Title(p.T, p.Hash.Of), BodyClass: "quiz", Body: s.View()}
}
