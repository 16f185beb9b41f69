package class

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Member is this app's part in a class. It presents or follows any screen.
type Member struct {
	*stage.Stage
	Files      *files.Loader
	Lesson     *lesson.Page
	Playground *playground.Page
	Quiz       *quiz.Page
	Editor     *editor.Page
	Course     *course.Course
	Results    *votes.Log
	Model      *Model // nil outside a class

	kept        place // what the presenter stored last
	shelf       shelf
	asking      asking
	class       int        // the number of the class that the user teaches, or 0
	sentPlan    *plan.Plan // the server's, or nil
	planProblem string     // as the server said it last
}

// Ballot returns a lesson's question as a vote, or nil outside a class and for an attendee who browses alone.
func (mb *Member) Ballot(q quiz.Question) *dom.Node {
	if mb.Model == nil || mb.HasWandered() {
		return nil
	}
	return mb.ClassScreen().Ballot(q, mb.Lang(), mb.choices(q))
}

// QuizBallot implements [quiz.Class].
func (mb *Member) QuizBallot(q quiz.Question, order []int) *dom.Node {
	return mb.ClassScreen().ballot(q, mb.Lang(), mb.choices(q), order, nil)
}

// EnterClass joins the class that the link named. An embedded page is in no class.
func (mb *Member) EnterClass() {
	if m, effects := Join(mb.Kept); m != nil && !mb.Hash.Embed {
		mb.Model = m
		if m.Leads && mb.Hash.Page == route.SpeakerPage {
			m.Leads, m.Speaks = false, true
		}
		mb.carry(effects)
	}
}

// ClassEnv returns the app's state for the model.
func (mb *Member) ClassEnv() Env {
	env := Env{Now: mb.Now, Say: mb.T, Asking: mb.Ask.Open}
	if g := mb.Gate(); g != nil {
		env.Options = len(g.Options)
	} else if q, ok := mb.Quiz.OpenQuestion(); ok {
		env.Options, env.Asking = len(q.Gate.Options), true
	}
	return env
}

// Update handles a message of the class, and reports whether msg is one.
func (mb *Member) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case quiz.Answer:
		return mb.takeAnswer(m)
	case stage.Next, quiz.Next:
		return mb.takeStep(msg)
	case StateChanged:
		mb.Sync()
		mb.Quiet = true
		return true
	case Connected, Frame, Disconnected, Rejoin, Leave,
		Around, Return, Lost, Reveal, ToggleCode, CodeClosed:
		mb.Apply(msg)
		return true
	}
	return false
}

// takeStep reports whether the class takes a step at an open question, which would show the answer.
func (mb *Member) takeStep(step screen.Msg) bool {
	if mb.Model == nil {
		return false
	}
	if _, isQuiz := step.(quiz.Next); isQuiz && mb.FollowsState() {
		return true // the presenter moves the quiz on
	}
	if q, ok := mb.openQuestion(); ok && mb.isWithheld(q) { // a skip would count as the attendee's answer
		mb.sayWithheld()
		return true
	}
	effects, ok := mb.Model.tally(mb.ClassEnv())
	mb.carry(effects)
	return ok
}

// Apply passes a message to the model, if there is a class.
func (mb *Member) Apply(msg any) {
	if mb.Model == nil {
		mb.Quiet = true
		return
	}
	if lost, ok := msg.(Disconnected); ok && mb.Model.Leads && !mb.Model.isStale(lost) {
		mb.kept = place{}                       // so that it is stored again with the current time
		mb.shelf.sent, mb.asking.sent = nil, "" // the server may restart
	}
	mb.carry(mb.Model.Update(mb.ClassEnv(), msg))
}

func (mb *Member) carry(effects []effect.Effect) {
	c := mb.Model
	for _, e := range effects {
		switch e := e.(type) {
		case Connect:
			mb.Runs++
			c.Run = mb.Runs
			e.Run = mb.Runs
			mb.Emit(e)
		case Disconnect:
			mb.Emit(effect.Cancel{Run: c.Run})
		case Probe:
			mb.Emit(effect.Get{Run: c.Run, What: "class", URL: URL})
		case Resume:
			mb.resume(e.Link)
		case Follow:
			mb.follow(e)
		case planSent:
			mb.readPlan(e.json)
		case resultsSent:
			mb.record(e.results)
		case filesSent:
			mb.shelve(e.files)
		case planDue:
			mb.usePlan()
		case Pressed, Cued:
			mb.Send(e)
		case CloseQuestion:
			mb.Ask.Open = false
		case Left:
			mb.Model = nil
		default:
			mb.Carry(e, mb.timerFired)
		}
	}
}

func (mb *Member) timerFired(name string) {
	if name == showTimer {
		mb.Update(StateChanged{})
	} else {
		mb.Apply(Reconnect{})
	}
}

// ClassScreen returns the class for display. Its model is nil outside a class.
func (mb *Member) ClassScreen() Screen {
	if mb.Model == nil || mb.Model.Speaks {
		return Screen{}
	}
	isLedQuiz := mb.Shows(mb.Quiz) && mb.FollowsState()
	return Screen{Model: mb.Model, Env: mb.ClassEnv(), Site: mb.Env.Base,
		Unshared: mb.Unshared(), HandsOn: mb.handsOn() && !isLedQuiz, Projected: mb.Hash.Present,
		inExercise: mb.Playground.InExercise(), needsToken: mb.needsToken(), speakerLink: mb.SpeakerLink}
}

// Voting reports whether an option that is picked is a vote.
func (mb *Member) Voting() bool { return mb.Model != nil && mb.Model.Voting(mb.ClassEnv()) }

// Revealable reports whether there are votes that only the presenter sees.
func (mb *Member) Revealable() bool { return mb.Model != nil && mb.Model.CanReveal(mb.ClassEnv()) }

// ShowsVotesNext reports whether the presenter's next step shows the votes, and not yet the answer.
func (mb *Member) ShowsVotesNext() bool { return mb.Model != nil && mb.Model.mustTally(mb.ClassEnv()) }

// IsActive reports whether the app is in a class that has not ended.
func (mb *Member) IsActive() bool { return mb.Model != nil && mb.Model.State != Over }

// IsPresenter reports whether the app presents to a class, or did until the class ended.
func (mb *Member) IsPresenter() bool { return mb.Model != nil && mb.Model.Leads }

// FollowsState implements [quiz.Class].
func (mb *Member) FollowsState() bool { return mb.IsAttendee() && mb.Model.Follows }

func (mb *Member) IsAttendee() bool { return mb.IsActive() && !mb.Model.Leads && !mb.Model.Speaks }

// HasWandered reports whether an attendee has stopped following the presenter.
func (mb *Member) HasWandered() bool { return mb.IsAttendee() && !mb.Model.Follows }
