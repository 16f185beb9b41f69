package class

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// roomAsks reports whether the class votes on the lesson's next question.
func (mb *Member) roomAsks() bool { return mb.Gate() != nil && mb.Model.RoomAsks(mb.ClassEnv()) }

// follow shows the presenter's screen. If that is the step after a vote, it says whether the vote was right.
func (mb *Member) follow(to Follow) {
	q, wasOpen := mb.openQuestion()
	if to.Link != "" && mb.awaitFiles(to) {
		return
	}
	picked := "" // by its text, because the file with the answer has the options in another order
	if wasOpen && to.VoteEnded && to.Vote >= 0 && to.Vote < len(q.Gate.Options) {
		picked = q.Gate.Options[mb.choices(q)[to.Vote]]
	}
	wasInQuiz, score := mb.Shows(mb.Quiz), mb.Ask
	if to.Link != "" {
		shown := mb.Hash.Turn
		mb.openShared(to.Link, mb.display())
		if mb.InTurn() && mb.Hash.Turn != shown && mb.Head().Part == 0 {
			mb.PlayTurn()
		}
	}
	if mb.Model.View.Question > 0 { // a vote ends the attendee's own action
		mb.EndTurn()
	}
	switch {
	case !wasOpen || !to.VoteEnded:
	case wasInQuiz && mb.Shows(mb.Quiz):
		mb.Quiz.TakeVote(q, picked)
	case !wasInQuiz:
		mb.showVerdict(q, picked, score)
	}
	mb.Ask.Open = mb.roomAsks()
}

// showVerdict says whether an attendee's vote was right, if the step after its question is shown. score is the state
// of the lesson's questions during the vote.
func (mb *Member) showVerdict(q quiz.Question, picked string, score stage.Ask) {
	l, step := mb.lessonOnStage()
	if l == nil || step != q.Step {
		return
	}
	gate := l.Items[step].Gate
	if gate == nil || plan.Question(q).Key() != (plan.Question{Lesson: l, Gate: gate}).Key() {
		return
	}
	if q.Gate.Sealed { // the step has come with another file, but continues the same lesson
		mb.Ask = score
		mb.Head().Seek(step - 1)
		mb.GoTo(step)
	}
	if option := slices.Index(gate.Options, picked); option >= 0 {
		mb.Lesson.Answered(gate, step, option)
	} else {
		mb.Lesson.Told(gate, step)
	}
}

// openShared opens the presenter's link with the display settings of another link.
func (mb *Member) openShared(fragment string, display route.Hash) {
	digests := digestsIn(fragment)
	fragment, state := splitState(fragment)
	h, _ := route.Parse(fragment)
	if len(digests) == 1 && h.File {
		mb.hold(digests[0], &h)
	}
	if mb.Model.Leads && h.Program != "" {
		h.Program = mb.withOwnComments(h.Program)
	}
	if x := scenarios.ExerciseNamed(h.Exercise); x != nil && !mb.Model.Leads && mb.Playground.HasDraft(x) {
		h = withoutWork(h) // the exercise then opens the attendee's draft
	}
	if !mb.staysFor(h) || display != mb.display() {
		route.SetDisplay(&h, display)
		mb.Send(screen.Opened{Hash: h.String()})
	}
	if shared, ok := mb.Current().(screen.Shared); ok && len(state) > 0 {
		shared.SetSharedState(state)
	}
	mb.Quiet = false
	mb.Opening = false // so that the address bar is updated
	mb.ByItself = true
	if mb.Head() != nil {
		mb.Head().Playing = false
	}
}

// hold makes a scenario of the presenter the file that a link opens.
func (mb *Member) hold(digest string, h *route.Hash) {
	if f := mb.shelf.find(digest); f != nil {
		mb.Files.Hold(f.File)
	}
	if _, ok := mb.Files.Held(); ok {
		h.Lesson = mb.Files.File().Lesson.ID
	}
}

// staysFor reports whether opening a link would only restart a running graph, or replace an attendee's work.
func (mb *Member) staysFor(to route.Hash) bool {
	if mb.Playground.InExercise() {
		return mb.showsExerciseOf(to) && !mb.Model.Leads && mb.Playground.HasDraft(mb.Head().Exercise)
	}
	_, hasState := mb.Current().(screen.Shared)
	return hasState && !mb.Hash.Stage() && mb.sharedHash() == to
}

func (mb *Member) showsExerciseOf(h route.Hash) bool {
	isSame := h.Page == mb.Hash.Page && h.Exercise == mb.Hash.Exercise && h.Source() == mb.Hash.Source()
	return mb.Playground.InExercise() && isSame
}

// withoutWork returns the link to the start of an exercise.
func withoutWork(h route.Hash) route.Hash {
	h.Program, h.Inline, h.If = "", "", ""
	h.Step = 0
	return h
}

// place returns the link without what an attendee can change and still follow, such as the selection within a step.
func (mb *Member) place() string {
	h := mb.sharedHash()
	if mb.Playground.InExercise() || mb.Shows(mb.Quiz) {
		h = withoutWork(h)
	}
	h.Part = 0
	h.View = ""
	h.Lanes = ""
	h.Token = ""
	h.Zone = ""
	h.Informer = ""
	h.Controller = ""
	h.Line = ""
	h.Func = ""
	h.Stop = 0
	h.Turn = "" // an action returns to its step
	h.Viewer = link.Link{Source: h.Viewer.Source}
	return h.String()
}

// Sync compares what is shown with what the class has, after each message.
func (mb *Member) Sync() {
	c := mb.Model
	if c == nil || c.Speaks {
		return
	}
	env := mb.ClassEnv()
	if c.Leads {
		if c.hasJoined { // until then, the screen is not yet the class's
			env.Poll = mb.syncPoll()
		}
		mb.keepPlace()
		mb.tellPlanProblem()
	}
	switch {
	case c.State != Here:
	case c.Leads:
		link := mb.SharedLink()
		mb.sendFiles(link)
		mb.carry(c.Present(env, link))
	default:
		mb.carry(c.Observe(mb.place(), !mb.ByItself))
		mb.carry(c.reportSolved(mb.hasSolved()))
	}
}

// hasSolved reports whether an attendee has solved the presenter's exercise.
func (mb *Member) hasSolved() bool {
	if !mb.Playground.HasSolved() {
		return false
	}
	h, _ := route.Parse(mb.Model.View.Link)
	return mb.showsExerciseOf(h) && slices.Equal(digestsIn(mb.Model.View.Link), mb.sharedFiles())
}
