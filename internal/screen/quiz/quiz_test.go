package quiz

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// user takes a quiz through its view.
type user struct {
	Screen
	t       *testing.T
	records []Record
}

func newUser(t *testing.T, env Env, id string) *user {
	return &user{t: t, Screen: Screen{
		Model:       Start(env, id, 3),
		Env:         env,
		Teller:      tell.Teller{Say: text.For("en").Text, Lang: "en"},
		Link:        func(to Place) string { return to.Page + "/" + to.Lesson + to.Of },
		LessonTitle: func(l *scenarios.Lesson) string { return l.ID },
	}}
}

func (u *user) send(msg any) {
	for _, e := range u.Update(u.Env, msg) {
		switch e := e.(type) {
		case Record:
			u.records = append(u.records, e)
		case effect.Focus:
			if domtest.Find("id", e.ID, u.View()...) == nil {
				u.t.Errorf("after %T the focus goes to %s, which is not shown", msg, e.ID)
			}
		}
	}
}

func (u *user) click(act string) { u.send(domtest.Click(u.t, "data-act", act, u.View()...)) }

func (u *user) offers(act string) bool { return domtest.Find("data-act", act, u.View()...) != nil }

// answer clicks the button of an option, and goes on.
func (u *user) answer(option int) {
	q, _ := u.Current()
	key := strconv.Itoa(slices.Index(u.Order(q), option) + 1)
	u.send(domtest.Click(u.t, "data-answer", key, u.View()...))
	u.click("quiz-next")
}

func TestAnAttemptIsScoredOnceAndItsRetryIsNot(t *testing.T) {
	u := newUser(t, userWhoMissed(), "queue")
	first := u.Questions[0]
	u.answer(1)
	for range MaxQuestions - 1 {
		u.answer(0)
	}
	for i, r := range u.records {
		if want := (Record{u.Questions[i], u.Picked[i], i == MaxQuestions-1}); r != want {
			t.Errorf("record %d is %+v, want %+v", i, r, want)
		}
	}
	if score := domtest.Text(domtest.Find("id", QuestionID, u.View()...)); !strings.Contains(score, "7") {
		t.Errorf("the score is %q, want 7 right answers", score)
	}
	if domtest.Find("data-lesson", first.Lesson.ID, u.View()...) == nil {
		t.Errorf("the result has no link to %s", first.Lesson.ID)
	}

	u.click("quiz-again")
	u.answer(0)
	if want := []Record{{Question: first}}; !slices.Equal(u.records[MaxQuestions:], want) {
		t.Errorf("the retry records %+v, want %+v", u.records[MaxQuestions:], want)
	}
	if u.offers("quiz-again") {
		t.Error("a retry is offered without a wrong answer")
	}
	if u.click("quiz-anew"); u.Seed != 4 || len(u.Questions) != MaxQuestions || u.Repeat {
		t.Errorf("a new quiz has seed %d and %d questions, and Repeat is %v", u.Seed, len(u.Questions), u.Repeat)
	}
}

func TestInvalidAnswersAreIgnored(t *testing.T) {
	u := newUser(t, userWhoMissed(), "queue")
	for _, msg := range []any{Answer{-2}, Answer{9}, Next{}, Retry{}, Answer{1}, Answer{0}} {
		u.send(msg)
	}
	if !slices.Equal(u.Picked, []int{1}) || u.At != 0 || len(u.records) != 1 {
		t.Errorf("picked %v at question %d with %d records, want only option 1", u.Picked, u.At, len(u.records))
	}
}

func TestARemoteLeadsThroughAProjectedQuizAndRecordsNothing(t *testing.T) {
	env := userWhoMissed()
	env.InRoom, env.Teaching = true, true
	u := newUser(t, env, route.ClassQuiz+scenarios.Paths()[0].ID)
	u.Closing = []scenarios.Reply{{Text: "Why a key?", Answer: "To merge events."}}
	u.send(u.Key(env, "1"))
	for range 2*len(u.Questions) - 1 {
		u.send(u.Key(env, "PageDown"))
	}
	if shown := domtest.Text(u.View()...); !strings.Contains(shown, "Why a key?") {
		t.Errorf("the end lacks the closing question: %s", shown)
	}
	if len(u.records) > 0 || u.offers("result") || u.offers("quiz-again") {
		t.Errorf("a projected quiz has %d records, or offers the teacher's own result", len(u.records))
	}
}

func TestKeys(t *testing.T) {
	u := newUser(t, userWhoMissed(), "queue")
	order := u.Order(u.Questions[0])
	check := func(keys map[string]any) {
		t.Helper()
		for key, want := range keys {
			if got := u.Key(u.Env, key); got != want {
				t.Errorf("with %d answers, %s sends %#v, want %#v", len(u.Picked), key, got, want)
			}
		}
	}
	check(map[string]any{"2": Answer{order[1]}, "0": nil, "9": nil, "Enter": nil, "ArrowRight": nil})
	u.send(Answer{0})
	check(map[string]any{"2": nil, "Enter": Next{}, "ArrowRight": Next{}, "PageDown": Next{}})
}

func TestTheQuizOfMissedQuestionsCanBeEmpty(t *testing.T) {
	u := newUser(t, userWhoMissed(), route.MissedQuiz)
	if shown := domtest.Text(u.View()...); !strings.Contains(shown, u.Teller.Say("quiz.none")) || u.offers("quiz-anew") {
		t.Errorf("an empty quiz shows %q", shown)
	}
}
