package router_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

func stopText(name, block string) string {
	return "## " + name + "\n\n```informerscope\n" + block + "\n```\n\nPRIVATE notes of " + name + ".\n\n"
}

func ownStop(key string) string {
	return stopText("Own "+key, fmt.Sprintf("Add %s\nW1 Get\nAdd %[1]s\n? next Can W2 take `%[1]s`? => No | Yes | Later\nW2 Get", key))
}

// everyKind has two scenarios in a row that share their id and their question's id.
var everyKind = []string{
	stopText("Tour", "screen: tour\nstep: dirty"), ownStop("invoice"), ownStop("refund"),
	stopText("Backoff", "lesson: backoff-ladder\nfrom: 3\nto: 6"), stopText("Home", "screen: home"), stopText("Exercise", "exercise: owed-while-held"),
	stopText("Load", "load: polling"), stopText("Live", "screen: live"), stopText("Quiz", "screen: quiz"), stopText("Start", "screen: start\nfrom: 11"),
}

func (c *classroom) serve(stops ...string) {
	c.t.Helper()
	p, err := plan.Read(plan.Source{Name: "week3.md", Text: "# PRIVATE week\n\n" + strings.Join(stops, ""), Lang: "en"})
	if err != nil {
		c.room.SetPlan(nil, err.Error())
	} else {
		c.room.SetPlan([]byte(p.JSON()), "")
	}
	c.settle()
}

// settle delivers frames, and fires the timers that pace them, until nothing is left to send.
func (c *classroom) settle() {
	for range 3 {
		c.tell()
		for _, p := range c.people {
			for _, timer := range []string{"cue", "class-show"} {
				if p.HasTimer(timer) {
					c.says(p, effect.Rang{Name: timer})
				}
			}
		}
	}
}

func classWithPlan(t *testing.T, stops ...string) (c *classroom, presenter, phone *inRoom) {
	c = &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	c.serve(stops...)
	presenter = c.enter(true, "#motion=none")
	c.do(presenter, screen.Key{Name: "p"})
	phone = c.enter(true, "#p=speaker")
	c.settle()
	return c, presenter, phone
}

func (p *inRoom) reads() string {
	var words []string
	for _, node := range p.Current().View().Body {
		words = append(words, domtest.Text(node))
	}
	return strings.Join(words, "\n")
}

func (p *inRoom) stopName() string {
	if at := p.Course.PlanPlace(); at.Plan != nil {
		return at.Stop().Name
	}
	return p.Hash.Page
}

func (p *inRoom) results() (rows []string) {
	classes := p.Class.Results.Classes()
	for _, t := range votes.HardestFirst(classes[len(classes)-1].Tallies) {
		right, all := t.Count()
		rows = append(rows, fmt.Sprintf("%s#%d %d/%d", t.Stop, t.Round, right, all))
	}
	return rows
}

func (c *classroom) press(p *inRoom, times int) {
	for range times {
		c.says(p, pageDown)
		c.settle()
	}
}

func TestASpeakerViewRunsAPlanWithEveryKindOfStop(t *testing.T) {
	c, presenter, phone := classWithPlan(t, everyKind...)
	attendees := []*inRoom{c.enter(false, "#"), c.enter(false, "#lang=zh")}
	var visited []string
	for presses := 0; presenter.Hash.Page != route.VotesPage; presses++ {
		if visited = slices.Compact(append(visited, presenter.stopName())); presses > 100 {
			t.Fatalf("Next stops at %s", presenter.Hash)
		}
		c.settle()
		if !strings.Contains(phone.reads(), "notes of "+presenter.stopName()) || !presenter.InRoom() {
			t.Fatalf("at %s, the speaker view reads\n%s", presenter.Hash, phone.reads())
		}
		for i, a := range attendees {
			if a.shared() != presenter.shared() || !a.Class.Model.Follows || a.Notice() != "" {
				t.Fatalf("the presenter is at\n%s\nand an attendee at\n%s\nwith the notice %q", presenter.shared(), a.shared(), a.Notice())
			}
			// The first attendee is always right, and the second only about the refund.
			q, _ := a.Quiz.OpenQuestion()
			if g := a.Gate(); g != nil {
				q.Gate = g
			}
			if a.Class.Voting() && strings.Contains(q.Gate.Question, "refund") {
				c.do(a, quiz.Answer{Option: 0})
			} else if a.Class.Voting() {
				c.do(a, quiz.Answer{Option: i})
			}
		}
		c.press(phone, 1)
	}
	if want := []string{"Tour", "Own invoice", "Own refund", "Backoff", "Home", "Exercise", "Load", "Live", "Quiz", "Start"}; !slices.Equal(visited, want) {
		t.Errorf("the class has seen %q", visited)
	}
	want := []string{"Own invoice#1 1/2", "Backoff#1 1/2", "Quiz#1 1/2", "Quiz#1 1/2", "Own refund#1 2/2", "Quiz#1 2/2"}
	if got := presenter.results(); !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
	for _, a := range attendees {
		if all := strings.Join(a.got, "") + fmt.Sprint(a.storage); strings.Contains(all, "PRIVATE") {
			t.Error("an attendee has received the teacher's text")
		}
		if c.do(a, screen.Opened{Hash: "#p=speaker"}); !strings.Contains(a.reads(), a.T("speaker.refused")) {
			t.Errorf("an attendee's speaker view reads %q", a.reads())
		}
	}
}

func TestBackLeadsToTheEndOfThePreviousStop(t *testing.T) {
	c, presenter, phone := classWithPlan(t, everyKind[3], everyKind[4])
	c.do(presenter, screen.Opened{Hash: "#p=home&stop=2&present=1"})
	c.says(phone, screen.Key{Name: "PageUp"})
	if c.settle(); presenter.stopName() != "Backoff" || presenter.Head().Step != 6 {
		t.Errorf("Back leads to %s", presenter.CurrentLink())
	}
}

func TestASaveKeepsTheClassAtItsStopAndItsVote(t *testing.T) {
	c, presenter, phone := classWithPlan(t, ownStop("invoice"), ownStop("refund"))
	attendee := c.enter(false, "#")
	c.press(presenter, 4)
	c.do(attendee, quiz.Answer{Option: 1})
	question := attendee.Class.Model.View.Question

	c.serve(ownStop("invoice"), stopText("Broken", "Ad a"))
	if !strings.Contains(phone.reads(), "week3.md:") || presenter.Notice() != "" || strings.Contains(strings.Join(attendee.got, ""), "week3.md") {
		t.Errorf("after a broken save, the projector says %q, and the speaker view\n%s", presenter.Notice(), phone.reads())
	}
	c.serve(ownStop("refund"), everyKind[4], strings.Replace(ownStop("invoice"), "PRIVATE", "Newer", 1))
	if words := phone.reads(); presenter.Hash.Stop != 3 || !strings.Contains(words, "Newer notes") || strings.Contains(words, "week3.md:") {
		t.Errorf("after a reordering, the presenter is at %s, and the speaker view reads\n%s", presenter.Hash, words)
	}
	if !attendee.Class.Voting() || attendee.Class.Model.View.Question != question || presenter.Class.Model.View.Votes[1] != 1 {
		t.Errorf("the vote has become %+v", presenter.Class.Model.View)
	}
	c.serve(strings.Replace(ownStop("invoice"), "Can W2", "May W2", 1))
	if g := attendee.Gate(); presenter.Hash.Stop != 1 || g == nil || !strings.HasPrefix(g.Question, "May W2") {
		t.Errorf("after an edit, the presenter is at %s, and the attendee's question is %v", presenter.Hash, g)
	}
	c.serve(strings.Replace(ownStop("invoice"), "Can W2", "Will W2", 1)) // the link stays the same
	if g := attendee.Gate(); !attendee.Class.Voting() || !strings.HasPrefix(g.Question, "Will W2") {
		t.Errorf("after another edit, the attendee's question is %v", g)
	}
}

func TestAPlanAndItsResultsSurviveAReloadAndARestart(t *testing.T) {
	c, presenter, _ := classWithPlan(t, ownStop("invoice"), ownStop("refund"))
	attendee := c.enter(false, "#")
	c.press(presenter, 4)
	c.do(attendee, quiz.Answer{Option: 1})
	c.press(presenter, 7)
	c.do(attendee, quiz.Answer{Option: 1})
	if presenter = c.reload(presenter); presenter.stopName() != "Own refund" || !presenter.Ask.Open {
		t.Fatalf("after a reload, the presenter is at %s", presenter.Hash)
	}

	// The teacher reorders the file while the server is down, and opens the new link in a new tab.
	kept := maps.Clone(presenter.storage)
	kept[class.SecretKey], kept["informerscope.file"] = "another-secret", ""
	c.room, c.people = room.New("ABC234", "another-secret"), nil
	c.serve(ownStop("refund"), ownStop("invoice"))
	presenter = c.openTab(kept, "#")
	attendee = c.enter(false, "#")
	c.settle()
	if presenter.stopName() != "Own refund" || !attendee.Class.Voting() || !strings.Contains(attendee.Gate().Question, "refund") {
		t.Fatalf("after a restart, the presenter is at %s, and the attendee at %s", presenter.Hash, attendee.Hash)
	}
	c.do(attendee, quiz.Answer{Option: 0})
	c.press(presenter, 2)

	hardest := votes.HardestFirst(presenter.Class.Results.Classes()[0].Tallies)[0]
	c.do(presenter, votes.Reopen{Question: hardest.Question})
	if c.settle(); presenter.stopName() != "Own invoice" || !attendee.Class.Voting() {
		t.Fatalf("the hardest question reopens at %s", presenter.Hash)
	}
	c.do(attendee, quiz.Answer{Option: 0})
	if got, want := presenter.results(), []string{"Own invoice#1 0/1", "Own refund#1 1/2", "Own invoice#2 1/1"}; !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
}

func (c *classroom) drop(p *inRoom, name, text string) {
	f, err := files.ReadFile(name, text, nil)
	for _, e := range p.Update(c.now, files.FileChosen{Name: name, Size: len(text)}) {
		if read, ok := e.(effect.Read); ok {
			c.says(p, files.FileRead{N: read.N, Name: name, File: f, Err: err})
		}
	}
}

func TestADroppedPlanRunsWithASecondWindowAndNoServer(t *testing.T) {
	c := &classroom{t: t, now: start}
	tab := func() *inRoom {
		kept := map[string]string{}
		return &inRoom{storage: kept, Router: playerIn(func(name string) string { return kept[name] })}
	}
	projector, window := tab(), tab()
	projector.otherTabs, window.otherTabs = []*inRoom{window}, []*inRoom{projector}
	c.says(projector, screen.Opened{Hash: "#motion=none"})
	if c.drop(projector, "a.md", everyKind[4]+stopText("Broken", "Ad a")); !strings.HasPrefix(projector.Notice(), "a.md:12: ") {
		t.Errorf("a broken plan says %q", projector.Notice())
	}
	c.drop(projector, "a.md", "---\nminutes: 20\n---\n"+everyKind[6]+ownStop("invoice")+everyKind[8])
	if projector.visited != "#p=teach&of=own&motion=none" || projector.Notice() != "" {
		t.Fatalf("a plan opens %s with the notice %q", projector.visited, projector.Notice())
	}
	c.says(window, screen.Opened{Hash: "#p=speaker"})
	var visited []string
	for range 12 {
		c.says(window, pageDown)
		visited = slices.Compact(append(visited, projector.stopName()))
	}
	if words := window.reads(); !slices.Equal(visited, []string{"Load", "Own invoice", "Quiz"}) || !strings.Contains(words, "The end of the plan") {
		t.Errorf("the projector has shown %q, and the speaker view reads\n%s", visited, words)
	}
	if projector.storage["informerscope.done"] != "" {
		t.Errorf("the teacher's own questions count as progress: %q", projector.storage["informerscope.done"])
	}
}

func TestAPresentedDetourReturnsToThePlan(t *testing.T) {
	c, presenter, _ := newClass(t)
	c.do(presenter, screen.Opened{Hash: "#s=backoff-ladder&of=backoff-ladder,three-adds-one-job&present=1"})
	c.drop(presenter, "mine.iq", "Add a\n")
	if c.press(presenter, 2); presenter.Hash.Lesson != "three-adds-one-job" || presenter.Notice() != "" {
		t.Errorf("PageDown leads to %s with the notice %q", presenter.Hash, presenter.Notice())
	}
}

func TestEveryStopOfABuiltInPlanIsFoundOnEveryQueue(t *testing.T) {
	for _, path := range scenarios.Paths() {
		for i, stop := range path.Stops {
			h := stopHash(stop, path.ID)
			queues := []string{""}
			if stop.Lesson != nil {
				queues = stop.Lesson.Queues
			}
			for _, h.Queue = range queues {
				if n := opened(h.String()).Course.PlanPlace().N; n != i+2 {
					t.Errorf("%s is stop %d, want %d", h, n, i+2)
				}
			}
		}
		if n := opened("#p=play&of=" + path.ID).Course.PlanPlace().N; n != 0 {
			t.Errorf("a playground is stop %d of %s", n, path.ID)
		}
	}
}

func TestTheLargestScenarioReachesAttendees(t *testing.T) {
	c, presenter, attendee := newClass(t)
	text := "Add a\n? next Who takes it? => W1 | W2\nW1 Get\n"
	chapter := func(n int) string { return fmt.Sprintf("== %04d %s\n", n, strings.Repeat("<", 500)) } // JSON needs six bytes for each
	var chapters strings.Builder
	for n := range (scenarios.MaxBytes - len(text)) / len(chapter(0)) {
		chapters.WriteString(chapter(n))
	}
	text += chapters.String()
	c.drop(presenter, "large.iq", text)
	if c.press(presenter, 2); presenter.Class.Unshared() || !attendee.Class.Voting() {
		t.Fatalf("the presenter reads %q and %q, and the attendee is at %s", presenter.Class.ClassScreen().Line(), presenter.Notice(), attendee.Hash)
	}
	c.do(attendee, attendee.picks("W1"))
	if c.press(presenter, 2); attendee.Files.File().Text != text || attendee.Ask.Right != 1 {
		t.Errorf("after the answer, the attendee is at %s with %+v", attendee.Hash, attendee.Ask)
	}
}

func TestAttendeesFollowThePresentedEditor(t *testing.T) {
	c, presenter := openEditor(t, true, "#p=edit&present=1")
	attendee := c.enter(false, "#")
	if c.press(presenter, 2); attendee.Head() == nil || attendee.Head().Step != 2 || !strings.Contains(attendee.Files.File().Text, "Add tea") {
		t.Fatalf("with the starter text, the attendee is at %s", attendee.Hash)
	}
	c.writes(presenter, "Add a\nW1 Get\n? next What now? => It waits | It is queued\nAdd a\n")
	if c.press(presenter, 2); !attendee.Class.Voting() || attendee.Gate().Question != "What now?" {
		t.Fatalf("after an edit, the attendee is at %s", attendee.Hash)
	}
	if c.do(attendee, quiz.Answer{Option: 0}); len(presenter.results()) != 1 {
		t.Errorf("the results are %q", presenter.results())
	}
}

func TestAQuestionWithTooManyAnswersIsAskedWithoutAVote(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for answers, isVote := range map[int]bool{room.MaxOptions: true, room.MaxOptions + 1: false} {
		c.drop(presenter, "many.iq", "? q Which? => 1"+strings.Repeat(" | 2", answers-1)+"\nAdd a\n")
		if c.press(presenter, 1); !presenter.Ask.Open || attendee.Class.Voting() != isVote {
			t.Errorf("with %d answers, the question is open: %t, and a vote: %t", answers, presenter.Ask.Open, attendee.Class.Voting())
		}
	}
}

func TestTheSpeakerViewHasTheNotesOfALessonWithoutAPlan(t *testing.T) {
	c, presenter, _ := newClass(t)
	phone := c.enter(true, "#p=speaker")
	c.do(presenter, screen.Opened{Hash: "#s=owns"}, effect.Got{What: "notes.en", Code: 200, Body: []byte(`{"owns":{"ask":[{"text":"Who owns it?","answer":"The Widget."}]}}`)})
	if c.settle(); !strings.Contains(phone.reads(), "Who owns it?") || presenter.Class.Unshared() {
		t.Errorf("the speaker view reads\n%s", phone.reads())
	}
}

func TestAScreenThatIsPresentedAfterLeavingThePlanReturnsToIt(t *testing.T) {
	for plan, want := range map[string]string{"#p=home&stop=1": "Own invoice", "#s=three-adds-one-job&of=queue": "dirty-and-processing"} {
		for _, detour := range []string{"#p=edit", "#s=owns", "#p=play&z=Add+a"} {
			c, presenter, _ := classWithPlan(t, everyKind[4], ownStop("invoice"))
			c.do(presenter, screen.Opened{Hash: plan}, screen.Opened{Hash: "#p=course"}, screen.Opened{Hash: detour}, screen.Key{Name: "p"}, screen.Key{Name: "End"}, pageDown)
			if presenter.stopName() != want && presenter.Hash.Lesson != want {
				t.Errorf("%s after %s leads to %s", detour, plan, presenter.Hash)
			}
		}
	}
}

func TestTheSpeakerViewCountsStepsAsTheProjectorDoes(t *testing.T) {
	c, presenter, phone := classWithPlan(t, everyKind[3])
	if c.press(presenter, 1); !strings.Contains(phone.reads(), "step 4 of 23") {
		t.Errorf("at step %d, the speaker view reads\n%s", presenter.Head().Step, phone.reads())
	}
}

func TestTextAroundALoneBlockNeverReachesAttendees(t *testing.T) {
	const block = "```informerscope\nAdd invoice\nW1 Get\n```\n"
	for name, text := range map[string]string{
		"below": block + "\nPRIVATE notes\n", "above": "PRIVATE notes\n\n" + block, "heading": "# PRIVATE\n\n" + block,
		"comment": block + "\n<!-- PRIVATE notes -->\n", "listing": block + "\n```sh\nPRIVATE\n```\n", "nothing": block,
	} {
		t.Run(name, func(t *testing.T) {
			c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
			presenter, attendee := c.enter(true, "#motion=none"), c.enter(false, "#")
			c.drop(presenter, "week3.md", text)
			if isPlan := presenter.Hash.Page == "teach"; isPlan != (text != block) {
				t.Fatalf("the file opens %s", presenter.Hash)
			}
			phone := c.enter(true, "#p=speaker")
			c.settle()
			c.press(phone, 2)
			if got := strings.Join(attendee.got, ""); !strings.Contains(got, "Add invoice") || strings.Contains(got, "PRIVATE") {
				t.Errorf("the presenter is at %s, and the attendee has received %s", presenter.Hash, got)
			}
		})
	}
}
