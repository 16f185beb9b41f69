package player

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

var pageDown = Key{Name: "PageDown"}

func (c *classroom) do(p *inRoom, messages ...Msg) {
	c.t.Helper()
	for _, m := range messages {
		c.says(p, m)
		c.tell()
	}
}

func (p *inRoom) shared() string { return p.app().Class.SharedLink() }

func (p *inRoom) state() url.Values { return p.app().Current().(screen.Shared).SharedState() }

// wantInStep checks that the attendees, and one who joins now, have the presenter's screen and state.
func (c *classroom) wantInStep(what string, presenter *inRoom, attendees ...*inRoom) {
	c.t.Helper()
	late := c.enter(false, "#")
	for _, p := range append(attendees, late) {
		if p.shared() != presenter.shared() || !p.Class.Follows {
			c.t.Fatalf("%s: the presenter is at\n%s\nand an attendee at\n%s\nfollows: %v", what, presenter.shared(), p.shared(), p.Class.Follows)
		}
	}
	c.leave(late)
}

func (c *classroom) leave(p *inRoom) {
	c.room.Leave(p.id)
	c.people = slices.DeleteFunc(c.people, func(q *inRoom) bool { return q == p })
	c.tell()
}

func TestAClassFollowsTheHomePage(t *testing.T) {
	c, presenter, attendee := newClass(t)
	model := attendee.Home
	for _, m := range []Msg{home.Slide{Name: "workers", Value: "5"}, home.Slide{Name: "fail", Value: "40"}, home.Change{Key: "web"}, home.Step{}, home.Play{On: true}} {
		presenter.Home.Update(m)
		c.do(presenter, class.StateChanged{})
		c.wantInStep("home", presenter, attendee)
	}
	if state := attendee.state(); state.Get("workers") != "5" || state.Get("fail") != "40" || attendee.Home != model {
		t.Errorf("the attendee has %v; the same run: %v", state, attendee.Home == model)
	}
	attendee.Home.Update(home.Slide{Name: "workers", Value: "1"})
	c.do(attendee, NextTheme{})
	if presenter.state().Get("workers") != "5" || !attendee.Class.Follows || presenter.Class.View.Browsing != 0 {
		t.Errorf("after an attendee's slider, the presenter has %v and sees %+v", presenter.state(), presenter.Class.View)
	}
	if presenter = c.reload(presenter); presenter.state().Get("workers") != "5" {
		t.Errorf("after a reload, the presenter has %v", presenter.state())
	}
}

func TestAClassFollowsTheTour(t *testing.T) {
	c, presenter, attendee := newClass(t)
	c.do(presenter, Opened{Hash: "#p=tour&step=dirty&present=1"})
	for _, m := range []Msg{pageDown, tour.Step{}, tour.Step{}, tour.Flip{}, tour.Play{On: true}, pageDown, pageDown, Key{Name: "PageUp"}} {
		c.do(presenter, m)
		c.wantInStep("tour", presenter, attendee)
		if got, want := attendee.app().Tour.Narration(), presenter.app().Tour.Narration(); got != want {
			t.Errorf("after %#v, the attendee has %q, and the presenter %q", m, got, want)
		}
	}
	if state := attendee.state(); attendee.app().Tour.Name() != "dirty" || state.Get("on") != "true" {
		t.Errorf("PageUp leads to stop %d with %v, want the dirty set switched on", attendee.Hash.Step, state)
	}
}

func TestAClassFollowsALoad(t *testing.T) {
	c, presenter, attendee := newClass(t)
	finish := func() {
		for _, p := range []*inRoom{presenter, attendee} {
			for p.app().HasTimer("underload") {
				c.do(p, Rang{Name: "underload"})
			}
		}
	}
	for _, m := range []Msg{Opened{Hash: "#p=load"}, Opened{Hash: "#p=load&load.workers=3&load.speed=10"}, underload.Play{}, underload.Play{On: true}, Opened{Hash: "#p=load&load.workers=0"}} {
		c.do(presenter, m)
		finish()
		c.wantInStep("load", presenter, attendee)
		if got, want := attendee.app().Load, presenter.app().Load; got.Headline() != want.Headline() || got.Now() != want.Now() {
			t.Errorf("after %#v, the attendee has %q at %v, and the presenter %q at %v", m, got.Headline(), got.Now(), want.Headline(), want.Now())
		}
	}
}

func TestADraggedSliderIsSentEveryHundredMillisecondsAndAtItsEnd(t *testing.T) {
	c, presenter, attendee := newClass(t)
	sends, waits := 0, false
	for i := range 240 { // two seconds at 120 Hz
		presenter.Home.Update(home.Slide{Name: "takes", Value: (time.Duration(400+100*(i%40)) * time.Millisecond).String()})
		c.now = c.now.Add(time.Second / 120)
		for _, e := range presenter.Update(c.now, class.StateChanged{}) {
			if _, isSend := e.(Send); isSend {
				sends++
			}
			_, waits = e.(Timer)
		}
	}
	if sends < 15 || sends > 20 || !waits {
		t.Fatalf("the presenter sent %d messages in two seconds; the last value waits for a timer: %v", sends, waits)
	}
	if c.do(presenter, Rang{Name: "class-show"}); attendee.state().Get("takes") != "4300" {
		t.Errorf("the attendee ends with %v", attendee.state())
	}
}

func TestADamagedStateOpensTheScreen(t *testing.T) {
	c, presenter, attendee := newClass(t)
	state := url.Values{
		"q": {"nothing/x"}, "at": {"-9"}, "answered": {"99999999999"}, "click": {"web_-1s", "nobody_1s", "web_999h", ""}, "clicks": {"99999999999"},
		"workers": {"many"}, "key": {"<b>"}, "hints": {"99"}, "_at": {"soon"}, "_from": {"-1h"}, "_plays": {"3"}, "question": {"?"},
	}
	for _, page := range []string{"p=home", "p=tour", "p=tour&step=all", "p=load", "p=quiz&of=class-queue&seed=1", "p=play&ex=owed-while-held"} {
		for _, written := range []string{url.QueryEscape(state.Encode()), "%zz"} {
			if err := c.room.Take(presenter.id, []byte(`{"v":1,"type":"show","options":0,"link":"`+page+"&state="+written+`"}`), c.now); err != nil {
				t.Fatal(err)
			}
			frame, _ := c.room.Frame(attendee.id)
			if c.says(attendee, ClassFrame{Run: attendee.Class.Run, Frame: frame}); !strings.HasPrefix(attendee.shared(), page) {
				t.Errorf("%s: the attendee is at %s", page, attendee.shared())
			}
		}
	}
}

func TestBothSidesAreToldOfAScreenThatCannotBeFollowedAtTheStart(t *testing.T) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	presenter, attendee := c.enter(true, "#p=teach&of=queue"), c.enter(false, "#")
	if attendee.ClassLine() != words("en", "class.unshared") || presenter.ClassLine() != words("en", "class.unshared") {
		t.Errorf("the attendee reads %q, and the presenter %q", attendee.ClassLine(), presenter.ClassLine())
	}
}

func TestFollowingGivesNoAccessToACluster(t *testing.T) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	const token = "informerscope.token"
	presenter := c.openTab(map[string]string{class.CodeKey: "ABC234", class.SecretKey: "the-secret", token: "sesame"}, "#p=live&key=shop%2Fpayroll")
	stranger := c.enter(false, "#")
	colleague := c.openTab(map[string]string{class.CodeKey: "ABC234", token: "sesame"}, "#")
	if frame, _ := c.room.Frame(stranger.id); strings.Contains(string(frame), "sesame") || strings.Contains(string(frame), "payroll") {
		t.Errorf("an attendee gets %s", frame)
	}
	if want := words("en", "class.token"); presenter.ClassLine() != want || stranger.ClassLine() != want || colleague.ClassLine() != words("en", "class.following") {
		t.Errorf("the presenter reads %q, an attendee %q, and one with the token %q", presenter.ClassLine(), stranger.ClassLine(), colleague.ClassLine())
	}
}

// The whole workqueue plan, with one key. Each question is asked, tallied and answered.
func TestPageDownRunsAPlanWithItsVotes(t *testing.T) {
	c, presenter, right := newClass(t)
	wrong := c.enter(false, "#lang=zh")
	c.do(presenter, Opened{Hash: "#p=tour&of=queue&present=1&motion=none"})
	questions := 0
	for presses := 0; presenter.Hash.Page != "quiz" || presenter.Quiz.At < len(presenter.Quiz.Questions); presses++ {
		if presses > 300 {
			t.Fatalf("PageDown stops at %s", presenter.shared())
		}
		if right.Voting() {
			questions++
			asked := presenter.shared()
			c.do(right, Answer{Option: 1}, Answer{Option: 0})
			c.do(wrong, Answer{Option: 1})
			c.do(presenter, pageDown)
			if votes, total := wrong.Votes(); presenter.shared() != asked || total != 2 || votes[0] != 1 || votes[1] != 1 {
				t.Fatalf("%s: PageDown leads to %s, and the class sees the votes %v", asked, presenter.shared(), votes)
			}
		}
		c.do(presenter, pageDown)
		if presenter.visited != "" && !strings.Contains(presenter.visited, "present=1") {
			t.Fatalf("a reload of %q would end the presentation", presenter.visited)
		}
		for _, p := range []*inRoom{right, wrong} {
			if p.shared() != presenter.shared() || !p.Class.Follows {
				t.Fatalf("the presenter is at %s, and an attendee at %s", presenter.shared(), p.shared())
			}
		}
	}
	if want := len(quiz.Questions(scenarios.PathNamed("queue").Lessons()...)) + len(presenter.Quiz.Questions); questions != want {
		t.Errorf("the class voted on %d questions, want %d", questions, want)
	}
	if right.Quiz.Right() != len(right.Quiz.Questions) || wrong.Quiz.Right() != 0 {
		t.Errorf("the attendees have %d and %d right answers in the quiz", right.Quiz.Right(), wrong.Quiz.Right())
	}
}

func TestTheTallyNeverStopsThePresenter(t *testing.T) {
	c, presenter, attendee := newClass(t)
	c.do(presenter, Opened{Hash: "#s=dirty-and-processing&step=2"})
	c.says(presenter, pageDown)
	c.says(presenter, pageDown) // before the server has answered
	c.tell()
	if c.tell(); !attendee.Class.View.Revealed || presenter.Head.Step != 2 {
		t.Errorf("two quick presses lead to step %d; the class sees %+v", presenter.Head.Step, attendee.Class.View)
	}
	c.do(presenter, Opened{Hash: "#s=dirty-and-processing&step=5"})
	for range 3 { // the server no longer answers
		presenter.Update(c.now, pageDown)
	}
	if presenter.Head.Step != 6 {
		t.Errorf("without the server, three presses lead to step %d, want 6", presenter.Head.Step)
	}
	c, presenter, attendee = newClass(t)
	c.leave(attendee)
	if c.do(presenter, Opened{Hash: "#s=dirty-and-processing&step=2"}, pageDown, pageDown); presenter.Head.Step != 3 {
		t.Errorf("without attendees, two presses lead to step %d, want 3", presenter.Head.Step)
	}
}

func TestAClassQuizIsOneQuiz(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for _, q := range quiz.Questions(scenarios.PathNamed("queue").Lessons()...)[4:] {
		attendee.app().Course.Progress().Marks.Answer(q, false) // on their own, these come first
	}
	c.do(presenter, Opened{Hash: "#p=quiz&of=class-queue&present=1"})
	if !slices.Equal(attendee.Quiz.Questions, presenter.Quiz.Questions) {
		t.Fatalf("the attendee has other questions than the presenter")
	}
	c.do(attendee, Answer{Option: 0}, Key{Name: "ArrowRight"})
	if c.wantInStep("after a vote", presenter, attendee); !attendee.Voting() {
		t.Fatal("an attendee's key has ended the vote")
	}
	c.do(presenter, pageDown, pageDown)
	attendee = c.reload(attendee)
	if picked, _ := attendee.Quiz.Answered(); picked != 0 || len(attendee.Quiz.Picked) != 1 {
		t.Errorf("after a reload, the attendee has the answers %v", attendee.Quiz.Picked)
	}
	c.do(presenter, pageDown)
	c.do(attendee, Answer{Option: 2})
	presenter = c.reload(presenter)
	c.tell()
	if votes, total := presenter.Votes(); presenter.Quiz.At != 1 || total != 1 || votes[2] != 1 {
		t.Errorf("after a reload, the presenter is at question %d with the votes %v", presenter.Quiz.At, votes)
	}
	c.do(presenter, Key{Name: "PageUp"})
	if c.wantInStep("after PageUp", presenter, attendee); attendee.Quiz.At != 0 || attendee.Voting() {
		t.Errorf("after PageUp, the attendee is at question %d", attendee.Quiz.At)
	}
	if attendee.storage["informerscope.quiz.class-queue"] != "" {
		t.Error("the class's quiz has replaced the attendee's own attempt")
	}
}

func TestAnExerciseCountsSolutionsAndKeepsDrafts(t *testing.T) {
	c, presenter, solver := newClass(t)
	trier, watcher := c.enter(false, "#"), c.enter(false, "#")
	const link = "#p=play&ex=owed-while-held&of=queue&present=1"
	c.do(presenter, Opened{Hash: link})
	solution := scenarios.ExerciseNamed("owed-while-held").Solution()
	for _, line := range solution {
		c.do(solver, playground.RunCommand{Command: line.Command})
	}
	c.do(trier, playground.RunCommand{Command: solution[0].Command})
	work := trier.Hash.Inline
	wantSolved := func(when string) {
		t.Helper()
		if c.tell(); !strings.HasPrefix(presenter.ClassLine(), "solved: 1 of 3") || presenter.Class.View.Browsing != 0 {
			t.Errorf("%s, the presenter reads %q", when, presenter.ClassLine())
		}
	}
	wantSolved("at first")
	solver, trier = c.reload(solver), c.reload(trier)
	wantSolved("after a reload")
	for !presenter.Practice.Reached {
		c.do(presenter, pageDown)
	}
	wantSolved("after the presenter's solution")
	if work == "" || trier.Hash.Inline != work || watcher.shared() != presenter.shared() {
		t.Errorf("the presenter's solution leaves the work %q of %q, and another attendee at %s", trier.Hash.Inline, work, watcher.shared())
	}
	c.do(presenter, pageDown)
	if c.wantInStep("after the exercise", presenter, solver, trier, watcher); presenter.Hash.Page != "lesson" || presenter.Class.View.Solved != 0 {
		t.Errorf("after the exercise, the presenter is at %s with %+v", presenter.shared(), presenter.Class.View)
	}
	c.do(presenter, Opened{Hash: link})
	wantSolved("back at the exercise")
	if trier.Hash.Inline != work || watcher.Hash.Inline != "" {
		t.Errorf("back at the exercise, the attendees have %q and %q", trier.Hash.Inline, watcher.Hash.Inline)
	}
}

func TestAttendeesWhoLeaveDuringAnExerciseReturnAfterIt(t *testing.T) {
	c, presenter, early := newClass(t)
	ahead, alone := c.enter(false, "#"), c.enter(false, "#")
	c.do(early, Around{})
	c.do(presenter, Opened{Hash: "#p=play&ex=owed-while-held&of=queue&present=1"})
	c.do(ahead, Opened{Hash: "#s=forget-and-done&step=4"})
	c.do(alone, Around{})
	if c.do(presenter, pageDown); ahead.Class.Follows || alone.Class.Follows {
		t.Error("a hint has brought an attendee back")
	}
	c.do(presenter, Opened{Hash: "#s=forget-and-done&of=queue&present=1"})
	c.wantInStep("after the exercise", presenter, ahead, alone)
	if c.tell(); early.Class.Follows || presenter.Class.View.Browsing != 1 {
		t.Errorf("an attendee who left earlier follows: %v; the presenter sees %+v", early.Class.Follows, presenter.Class.View)
	}
}

// restart replaces the room, and returns a new tab of the presenter's browser with the new link.
func (c *classroom) restart(code string, presenter *inRoom, pause time.Duration) *inRoom {
	c.t.Helper()
	attendees := slices.DeleteFunc(c.people, func(p *inRoom) bool { return p == presenter })
	c.room, c.people = room.New(code, "another-secret"), nil
	c.says(presenter, ClassClosed{Run: presenter.Class.Run, Reason: "WrongCode"})
	if line := presenter.ClassLine(); line != words("en", "class.restarted") {
		c.t.Errorf("the presenter reads %q", line)
	}
	if code == presenter.Class.Code {
		c.people = attendees
	}
	for _, p := range c.people {
		p.id, p.seen = 0, 0
		c.says(p, ClassClosed{Run: p.Class.Run})
		c.says(p, Rejoin{})
		c.says(p, ClassOpened{Run: p.Class.Run})
	}
	c.tell()
	c.now = c.now.Add(pause)
	kept := map[string]string{class.CodeKey: code, class.SecretKey: "another-secret", class.PlaceKey: presenter.storage[class.PlaceKey]}
	tab := c.openTab(kept, "#")
	c.tell()
	return tab
}

func TestAfterARestartThePresenterContinues(t *testing.T) {
	for link, presses := range map[string]int{
		"#p=tour&of=queue": 3, "#s=dirty-and-processing&step=2&of=queue": 1, "#p=play&ex=owed-while-held&of=queue": 5,
		"#p=quiz&of=class-queue": 3, "#p=load&load.workers=3": 0, "#p=home&workers=5": 0,
	} {
		c, presenter, attendee := newClass(t)
		c.do(presenter, Opened{Hash: link + "&present=1&theme=dark"})
		for range presses {
			c.do(presenter, pageDown)
		}
		before, wasVoting := presenter.shared(), attendee.Voting()
		presenter = c.restart("ABC234", presenter, time.Minute)
		if presenter.shared() != before || !presenter.InRoom() || presenter.Hash.Theme != "dark" || attendee.Voting() != wasVoting {
			t.Errorf("%s: the presenter continues at %s, want %s; the class votes: %v", link, presenter.app().CurrentLink(), before, attendee.Voting())
		}
		c.wantInStep(link, presenter, attendee)
	}
}

func TestARestartWithAnotherCodeOrOnAnotherDay(t *testing.T) {
	c, presenter, _ := newClass(t)
	c.do(presenter, Opened{Hash: "#s=owns&step=3"})
	if presenter = c.restart("XYZ789", presenter, time.Minute); presenter.Head == nil || presenter.ClassLine() != words("en", "class.newCode") {
		t.Errorf("with a new code, the presenter is at %s and reads %q", presenter.shared(), presenter.ClassLine())
	}
	if presenter = c.restart("XYZ789", presenter, 24*time.Hour); presenter.Hash.Page != "home" {
		t.Errorf("the next day's class starts at %s", presenter.shared())
	}
}
