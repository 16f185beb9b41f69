package router_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/domtest"
)

// picks returns the answer that has a text.
func (p *inRoom) picks(text string) quiz.Answer {
	q, inQuiz := p.Quiz.OpenQuestion()
	if !inQuiz {
		q.Gate = p.Gate()
	}
	return quiz.Answer{Option: slices.Index(q.Gate.Options, text)}
}

func (p *inRoom) ballots() int {
	_, n := p.Class.LiveTally().Count()
	return n
}

// twoQuestions has the word LATER in everything that follows from its first answer, and LAST after its second.
var twoQuestions = stopText("Billing", `Add a
W1 Get
Add a
@again It is added again.
? twice Can W2 take it? => No | Yes | Maybe
?! LATER why. | LATER why not.
W2 Get => blocked
@waits LATER it waits.
? then And after Done? => Queued | Gone
?! LAST why.
W1 Done
@done LAST caption.`)

func TestNoRouteTakesAnAttendeePastAnOpenQuestion(t *testing.T) {
	key := func(name string) screen.Msg { return screen.Key{Name: name} }
	for name, stop := range map[string]struct {
		text, link string
		step       int
	}{
		"built in": {stopText("Dirty", "lesson: dirty-and-processing"), "s=dirty-and-processing", 2},
		"own":      {twoQuestions, "s=scenario&src=file", 3},
	} {
		open := func(format string) screen.Msg { return screen.Opened{Hash: fmt.Sprintf(format, stop.link)} }
		for _, route := range [][]screen.Msg{
			{stage.Next{}, stage.Next{}}, {stage.Proceed{}, stage.Proceed{}}, {key("0")}, {key("End")}, {key("PageDown"), key("PageDown")},
			{screen.Key{Name: "ArrowRight", Shift: true}}, {key("p"), key("PageDown"), key("PageDown")}, {stage.Toggle{}},
			{stage.Seek{N: stop.step + 1}}, {key("g"), stage.Seek{N: 5}}, {stage.Back{}, stage.Next{}, stage.Next{}, stage.Next{}},
			{stage.WhatIf{}, stage.Next{}}, {stage.Back{}, calls.Call{Commands: "W2 Get"}}, {open("#%s&step=5")}, {open("#%s&predict=0&step=2"), stage.Next{}, stage.Next{}},
			{open("#p=play&%s&step=5")}, {open("#p=handout&%s")}, {screen.Opened{Hash: "#p=edit&s=dirty-and-processing"}},
			{screen.Opened{Hash: "#p=quiz&of=class-queue"}}, {screen.Opened{Hash: "#p=teach&of=queue"}},
		} {
			if isOtherLesson := name == "own" && strings.Contains(fmt.Sprint(route), "p=edit"); isOtherLesson {
				continue
			}
			for _, browses := range []bool{false, true} {
				c, presenter, _ := classWithPlan(t, stop.text)
				attendee := c.enter(false, "#")
				if c.press(presenter, stop.step+1); browses {
					c.do(attendee, class.Around{})
				}
				for _, m := range route {
					c.do(attendee, m)
					if attendee.Hash.Page != "lesson" || attendee.Head().Step > stop.step || attendee.HasVerdict() {
						t.Fatalf("%s: after %#v, the attendee is at %s", name, route, attendee.CurrentLink())
					}
				}
				// An answer is a vote, wherever the attendee gives it.
				if !attendee.QuestionOpen() {
					t.Fatalf("%s: after %#v, the question is closed at %s", name, route, attendee.CurrentLink())
				}
				c.do(attendee, key("1"))
				if attendee.HasVerdict() || len(attendee.Ask.Answered) > 0 || presenter.ballots() != 1 {
					t.Fatalf("%s: after %#v, an answer gives %+v and %d ballots", name, route, attendee.Ask, presenter.ballots())
				}
			}
		}
	}
}

func TestAReloadWithoutTheServerLeavesTheQuestionOpen(t *testing.T) {
	c, presenter, attendee := classAt(t, "#s=dirty-and-processing&step=2")
	c.press(presenter, 1)
	offline := &inRoom{storage: attendee.storage, Router: playerIn(func(name string) string { return attendee.storage[name] })}
	c.says(offline, screen.Opened{Hash: "#s=dirty-and-processing&step=3"})
	c.says(offline, quiz.Answer{})
	if offline.Head().Step != 2 || !offline.QuestionOpen() || offline.Notice() != offline.T("attendee.withheld") {
		t.Errorf("the attendee is at %s, and reads %q", offline.CurrentLink(), offline.Notice())
	}
}

func TestAnAttendeeCanBrowseElsewhereDuringAVoteAndAnywhereAfterIt(t *testing.T) {
	c, presenter, attendee := classAt(t, "#s=dirty-and-processing&step=2")
	c.press(presenter, 1)
	if c.do(attendee, screen.Opened{Hash: "#s=owns&step=4"}); attendee.Hash.Lesson != "owns" {
		t.Errorf("during the vote, another lesson leads to %s", attendee.CurrentLink())
	}
	c.press(presenter, 2)
	if c.do(attendee, screen.Opened{Hash: "#s=dirty-and-processing&step=5"}); attendee.Head().Step != 5 {
		t.Errorf("after the answer, step 5 leads to %s", attendee.CurrentLink())
	}
}

func TestAttendeesGetAnAnswerOnlyWhenItIsShown(t *testing.T) {
	c, presenter, _ := classWithPlan(t, twoQuestions, stopText("Quiz", "screen: quiz"))
	right, wrong := c.enter(false, "#"), c.enter(false, "#")
	lacks := func(p *inRoom, words ...string) {
		t.Helper()
		for _, word := range words {
			if all := strings.Join(p.got, "\n") + fmt.Sprint(p.storage); strings.Contains(all, word) {
				t.Fatalf("at %s, an attendee has %q in\n%s", presenter.Hash, word, all)
			}
		}
	}
	c.do(wrong, screen.Key{Name: "End"}, quiz.Answer{})
	c.press(presenter, 4)
	c.do(right, right.picks("No"))
	c.do(wrong, wrong.picks("Yes"))
	c.press(presenter, 1)
	lacks(wrong, "LATER", "LAST", "W2 Get", "blocked", "Gone")
	if !slices.Equal(right.Head().Lesson.Workers, []string{"W1", "W2"}) || right.Head().Line.Last() != 5 {
		t.Errorf("the attendee's copy has the workers %q and %d steps", right.Head().Lesson.Workers, right.Head().Line.Last())
	}
	right.Window.Painter = true
	c.says(presenter, pageDown)
	if c.tell(); startedMove(right.Router) != "step" {
		t.Errorf("the answer's step has the motion %q", startedMove(right.Router))
	}
	lacks(wrong, "LAST", "W1 Done")
	for attendee, want := range map[*inRoom]string{right: "Correct", wrong: "LATER why not"} {
		if got := attendee.Lesson.Heard(); !strings.Contains(got, want) {
			t.Errorf("an attendee hears %q, want %q", got, want)
		}
	}
	c.press(presenter, 1)
	c.do(right, right.picks("Queued"))
	if c.press(presenter, 2); right.Ask.Right != 2 || len(right.Ask.Answered) != 2 {
		t.Errorf("the attendee's score is %+v", right.Ask)
	}

	c.press(presenter, 1)
	late := c.enter(false, "#")
	for range 2 {
		q, _ := presenter.Quiz.OpenQuestion()
		lacks(late, map[string]string{"twice": "LATER why", "then": "LAST"}[q.Gate.ID])
		c.do(late, class.Around{}, screen.Key{Name: "ArrowRight"})
		c.do(late, late.picks(q.Gate.Options[0]))
		seen, _ := late.Quiz.OpenQuestion()
		if domtest.Text(late.Class.QuizBallot(seen, late.Quiz.Model.Order(seen)))[:12] != domtest.Text(presenter.Class.QuizBallot(q, presenter.Quiz.Model.Order(q)))[:12] {
			t.Error("the attendee has the answers in another order than the projector")
		}
		c.press(presenter, 3)
	}
	if late.Quiz.Model.Right() != 2 {
		t.Errorf("the attendee's quiz has the answers %v", late.Quiz.Model.Picked)
	}
	if got, want := presenter.results(), []string{"Billing#1 1/2", "Billing#1 1/1", "Quiz#1 1/1", "Quiz#1 1/1"}; !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
}

func TestAPhonesCaptionDoesNotAnswerTheVote(t *testing.T) {
	c, presenter, _ := classWithPlan(t, ownStop("invoice"))
	attendee := c.enter(false, "#")
	c.do(attendee, router.Resized{W: 390, H: 844, BoxW: 390, BoxH: 400})
	c.press(presenter, 3)
	_, _, before := attendee.Lesson.Headline()
	c.press(presenter, 1)
	if _, _, line := attendee.Lesson.Headline(); !strings.Contains(before, "Done") || strings.Contains(line, "Done") || !strings.HasPrefix(before, line) {
		t.Errorf("the caption %q is %q during the vote", before, line)
	}
}

func TestASealedCopyIsNotGradedAfterItsReaderHasLeft(t *testing.T) {
	c, _, _ := classWithPlan(t, twoQuestions)
	attendee := c.enter(false, "#")
	for _, m := range []screen.Msg{class.Leave{}, screen.Key{Name: "End"}, quiz.Answer{}, stage.Proceed{}} {
		c.says(attendee, m)
	}
	if attendee.Head().Step != 3 || len(attendee.Ask.Answered) > 0 || attendee.Notice() != attendee.T("attendee.withheld") {
		t.Errorf("the attendee is at %s with %+v, and reads %q", attendee.CurrentLink(), attendee.Ask, attendee.Notice())
	}
}

func TestAChangedQuestionKeepsItsBallotsWhileItKeepsItsAnswers(t *testing.T) {
	for edit, want := range map[[2]string][]string{
		{"Can W2", "May W2"}:     {"Own a#1 1/2"},
		{"No | Yes", "Yes | No"}: {"Own a#1 1/2"},
		{"Later", "Never"}:       {"Own a#2 0/1", "Own a#1 1/1"},
		{" | Later", ""}:         {"Own a#2 0/1", "Own a#1 1/1"},
		{"? next", "? other"}:    {"Own a#1 0/1", "Own a#1 1/1"},
	} {
		c, presenter, _ := classWithPlan(t, ownStop("a"))
		first, second := c.enter(false, "#"), c.enter(false, "#")
		c.press(presenter, 4)
		c.do(first, first.picks("No"))
		c.serve(strings.Replace(ownStop("a"), edit[0], edit[1], 1))
		c.do(second, second.picks("Yes"))
		if got := presenter.results(); !slices.Equal(got, want) || (first.Class.Model.Vote != class.NoVote) != (len(want) == 1) {
			t.Errorf("after %q, the results are %q, want %q; the first attendee has the vote %d", edit, got, want, first.Class.Model.Vote)
		}
	}
}

func TestAVoteGoesOnAfterADetourAndKeepsALateBallot(t *testing.T) {
	c, presenter, _ := classWithPlan(t, ownStop("a"), ownStop("b"))
	first, second := c.enter(false, "#"), c.enter(false, "#")
	c.press(presenter, 4)
	c.says(first, first.picks("No"))
	c.do(presenter, screen.Opened{Hash: "#p=home&present=1"}) // before it has heard of the ballot
	c.do(presenter, votes.Reopen{Question: presenter.Class.Results.Classes()[0].Tallies[0].Question})
	c.do(second, second.picks("Yes"))
	if got := presenter.results(); !slices.Equal(got, []string{"Own a#1 1/2"}) || first.Class.Model.Vote == class.NoVote {
		t.Errorf("the results are %q", got)
	}
}

func TestOneLessonAtTwoStopsHasTwoResults(t *testing.T) {
	const block = "lesson: dirty-and-processing\nfrom: 2\nto: 3"
	c, presenter, _ := classWithPlan(t, stopText("Before", block), stopText("After", block))
	attendee := c.enter(false, "#")
	for option := range 2 {
		c.press(presenter, 1)
		c.do(attendee, quiz.Answer{Option: option})
		c.press(presenter, 3)
	}
	if got := presenter.results(); !slices.Equal(got, []string{"After#1 0/1", "Before#1 1/1"}) {
		t.Errorf("the results are %q", got)
	}
	if c.do(presenter, votes.Reopen{Question: presenter.Class.Results.Classes()[0].Tallies[1].Question}); presenter.stopName() != "After" {
		t.Errorf("the second result reopens at %s", presenter.stopName())
	}
}

func TestANewClassStartsClean(t *testing.T) {
	for _, presses := range []int{0, 1, 2, 3} { // at the quiz's question, its votes, its answer and the next question
		for _, inOtherTab := range []bool{false, true} {
			c, presenter, _ := classWithPlan(t, ownStop("a"), ownStop("b"), stopText("Quiz", "screen: quiz"))
			attendee := c.enter(false, "#")
			c.press(presenter, 14)
			c.do(attendee, attendee.picks("No"))
			c.press(presenter, presses)
			presenter.Effects = nil
			presenter.Class.Results.End()
			presenter.storage[votes.Key] = presenter.Kept(votes.Key)
			if inOtherTab {
				presenter = c.reload(presenter)
			}
			c.do(presenter, screen.StorageChanged{})
			c.settle()
			if m := presenter.Quiz.Model; len(m.Picked) != 0 || presenter.ballots() != 0 || !attendee.Class.Voting() || attendee.Class.Model.Vote != class.NoVote {
				t.Fatalf("after %d presses, the new class has the answers %v and the view %+v", presses, m.Picked, presenter.Class.Model.View)
			}
			c.do(attendee, attendee.picks("Yes"))
			if classes := presenter.Class.Results.Classes(); len(classes) != 2 || !slices.Equal(presenter.results(), []string{"Quiz#1 0/1"}) || len(classes[0].Tallies) != 1 {
				t.Errorf("after %d presses, the classes are %+v", presses, classes)
			}
		}
	}
}

func TestADoubleTapOrAHeldKeyDoesNotCloseAVote(t *testing.T) {
	for _, gap := range []time.Duration{0, 200 * time.Millisecond, 900 * time.Millisecond} {
		c, presenter, _ := classWithPlan(t, ownStop("a"), stopText("Quiz", "screen: quiz"))
		attendee := c.enter(false, "#")
		for _, before := range []int{3, 2} { // presses that lead to the step before the question, and then before the quiz
			c.press(presenter, before)
			c.says(presenter, pageDown)
			c.now = c.now.Add(gap - time.Second)
			c.do(presenter, pageDown, screen.Key{Name: "PageDown", Repeat: true})
			if c.settle(); !attendee.Class.Voting() || attendee.Class.Model.View.Revealed {
				t.Fatalf("two taps within %v lead to %+v", gap, attendee.Class.Model.View)
			}
		}
	}
}

func TestSearchAndShareWaitForTheEndOfAVote(t *testing.T) {
	c, presenter, attendee := classAt(t, "#s=backoff-ladder&step=4")
	tools := func() (shown int) {
		attendee.Share.State.Open = true
		defer func() { attendee.Share.State.Open = false }()
		for _, isShown := range []bool{
			strings.Contains(domtest.Text(attendee.Search.SearchResults("backoff doubles")), "40"),
			strings.Contains(domtest.Text(attendee.Share.View()), ".iq"),
			attendee.Explorer.HasOrders(),
		} {
			if isShown {
				shown++
			}
		}
		return shown
	}
	if shown := tools(); shown != 3 {
		t.Fatalf("before the vote, the attendee has %d of 3 tools", shown)
	}
	if c.press(presenter, 1); !attendee.QuestionOpen() || tools() != 0 {
		t.Fatalf("during the vote, the attendee has %d tools", tools())
	}
	if c.press(presenter, 2); tools() != 3 {
		t.Errorf("after the vote, the attendee has %d of 3 tools", tools())
	}
}
