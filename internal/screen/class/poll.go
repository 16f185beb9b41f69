package class

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// A poll is one vote on a question. The presenter names it and says what it is about. The server counts its ballots,
// and returns that description with the counts, so no ballot depends on what the presenter's screen shows by then.

// poll is that description.
type poll struct {
	votes.Result
	Choices []int // for each option of the tally, the number by which attendees vote for it
}

// asking is the presenter's open poll.
type asking struct {
	poll
	question quiz.Question
	sent     string // on this connection
}

// openQuestion returns the question that waits for its answer, in a quiz or a lesson. ok is false if there is none.
func (mb *Member) openQuestion() (q quiz.Question, ok bool) {
	if mb.QuestionOpen() {
		return quiz.Question{Lesson: mb.Head().Lesson, Step: mb.Head().Step + 1, Gate: mb.Gate()}, true
	}
	return mb.Quiz.OpenQuestion()
}

// isBuiltIn reports whether attendees have a question in their app, and not from a file.
func (mb *Member) isBuiltIn(q quiz.Question) bool { return q.Lesson.Ours() && !mb.Shows(mb.Editor) }

// choices returns a question's options in the order in which ballots number them. For an own question, that order
// must not depend on which option is right.
func (mb *Member) choices(q quiz.Question) []int {
	order := q.Gate.Order()
	if mb.isBuiltIn(q) {
		for i := range order {
			order[i] = i
		}
	}
	return order
}

// describe returns the poll on the open question, without its name.
func (mb *Member) describe(q quiz.Question) (p poll) {
	t := &p.Tally
	*t = votes.Tally{Question: plan.Question(q).Key(), Text: q.Text(mb.Lang()), InQuiz: mb.Shows(mb.Quiz)}
	order := q.Gate.Order()
	t.Stop = text.Plain(mb.LessonTitle(q.Lesson))
	if t.InQuiz {
		order, t.Stop = mb.Quiz.Model.Order(q), quiz.Title(mb.T, mb.Hash.Of)
	}
	if at := mb.Course.PlanPlace(); at.Plan != nil {
		p.File, p.Title = at.Plan.File, at.Plan.Title
		if mb.Course.ShowsStop(at.Stop()) {
			t.Stop = at.Stop().Name
			if !t.InQuiz {
				t.Question = at.Stop().KeyOf(plan.Question(q))
			}
		}
	}
	p.Class = mb.class
	texts, choices := q.Lesson.Options(mb.Lang(), q.Gate.ID), mb.choices(q)
	for _, option := range order {
		t.Options = append(t.Options, votes.Option{Text: texts[option], IsRight: option == 0})
		p.Choices = append(p.Choices, slices.Index(choices, option))
	}
	return p
}

// count sets the votes, which are by choice.
func (p *poll) count(byChoice []int) {
	if len(byChoice) != len(p.Choices) {
		return
	}
	for position, choice := range p.Choices {
		p.Tally.Options[position].Votes = byChoice[choice]
	}
}

// subject returns how the name of each poll on a question starts. It changes with the set of options, so a ballot never
// counts for an answer that its voter did not see. Attendees know a built-in question by it.
func (mb *Member) subject(q quiz.Question, t votes.Tally) string {
	sum := scenarios.Lot(len(q.Gate.Options), t.Question+strconv.FormatBool(t.InQuiz))
	for _, option := range q.Gate.Options {
		sum += scenarios.Lot(0, option)
	}
	subject := strconv.FormatUint(uint64(sum), 36) + "/"
	if mb.isBuiltIn(q) {
		return plan.Question(q).Key() + "/" + subject
	}
	return "/" + subject
}

// syncPoll tells the server about the presenter's open question, and returns the name of its poll, or "".
func (mb *Member) syncPoll() string {
	a := &mb.asking
	if a.question.Gate != nil && mb.showsAnswer(a.question) {
		a.Tally.IsFinal = true
		mb.Results.Close(a.Tally.Vote)
		mb.sendPoll()
	}
	q, isOpen := mb.openQuestion()
	if !isOpen || len(q.Gate.Options) > plan.MaxAnswers {
		*a = asking{}
		return ""
	}
	name := a.Tally.Vote
	a.poll, a.question = mb.describe(q), q
	if subject := mb.subject(q, a.Tally); !strings.HasPrefix(name, subject) {
		name = mb.Results.Begin(a.File, subject)
	}
	a.Tally.Vote = name
	mb.sendPoll()
	return name
}

// sendPoll sends the poll's description if that is new, with the ballots that a restarted server lacks.
func (mb *Member) sendPoll() {
	a := &mb.asking
	about, _ := json.Marshal(a.poll) // of strings and numbers
	if string(about) == a.sent || mb.Model.State != Here {
		return
	}
	a.sent = string(about)
	mb.carry(mb.Model.send(map[string]any{
		"type": "poll", "poll": a.Tally.Vote, "options": len(a.Choices), "data": json.RawMessage(about), "ballots": mb.Results.Ballots(a.Tally.Vote),
	}))
}

// record stores the server's latest results.
func (mb *Member) record(results []result) {
	for _, r := range results {
		r.About.count(r.Votes)
		t := &r.About.Tally
		t.IsFinal, t.Ballots = t.IsFinal || r.Revealed, r.Ballots
		mb.Results.Record(r.About.Result)
	}
}

// showsAnswer reports whether the presenter has gone past a question.
func (mb *Member) showsAnswer(q quiz.Question) bool {
	if mb.Shows(mb.Quiz) {
		return mb.asking.Tally.InQuiz && mb.Quiz.Model.HasAnswered(q)
	}
	h := mb.Head()
	return h != nil && h.Lesson == q.Lesson && h.Step >= q.Step
}

// ClassNumber implements [quiz.Class].
func (mb *Member) ClassNumber() int {
	isTeacher := mb.IsPresenter() || mb.InRoom() && mb.Model == nil
	if !isTeacher {
		return 0
	}
	file := ""
	if at := mb.Course.PlanPlace(); at.Plan != nil {
		file = at.Plan.File
	}
	return mb.Results.Number(file)
}

// HasNewClass reports whether another class has begun since the previous message, which another tab can cause.
func (mb *Member) HasNewClass() bool {
	number := mb.ClassNumber()
	return number != 0 && number != mb.class
}

// beginClass keeps the votes and the answers of the previous class out of a new one.
func (mb *Member) beginClass() {
	isFirst := mb.class == 0
	if mb.class = mb.ClassNumber(); isFirst {
		return
	}
	mb.asking = asking{}
	// A class also ends after a long break, and that must not move the projector.
	if mb.Results.WasEnded() {
		mb.Ask = stage.Ask{Open: mb.Ask.Open}
		mb.Quiz.Forget()
	}
}
