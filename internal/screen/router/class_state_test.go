package router_test

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

var pageDown = screen.Key{Name: "PageDown"}

func (c *classroom) do(p *inRoom, messages ...screen.Msg) {
	c.t.Helper()
	for _, m := range messages {
		c.says(p, m)
		c.tell()
	}
}

var filesInLink = regexp.MustCompile(`&files=[^&]*`)

// shared returns the shared link without its files, of which attendees have sealed copies.
func (p *inRoom) shared() string { return filesInLink.ReplaceAllString(p.Class.SharedLink(), "") }

func (p *inRoom) state() url.Values { return p.Current().(screen.Shared).SharedState() }

// wantInStep checks that the attendees, and one who joins now, have the presenter's screen and state.
func (c *classroom) wantInStep(what string, presenter *inRoom, attendees ...*inRoom) {
	c.t.Helper()
	late := c.enter(false, "#")
	for _, p := range append(attendees, late) {
		if p.shared() != presenter.shared() || !p.Class.Model.Follows {
			c.t.Fatalf("%s: the presenter is at\n%s\nand an attendee at\n%s\nfollows: %v", what, presenter.shared(), p.shared(), p.Class.Model.Follows)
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
	model := attendee.Home.Model
	for _, m := range []screen.Msg{home.Slide{Name: "workers", Value: "5"}, home.Slide{Name: "fail", Value: "40"}, home.Change{Key: "web"}, home.Step{}, home.Play{On: true}} {
		presenter.Home.Model.Update(m)
		c.do(presenter, class.StateChanged{})
		c.wantInStep("home", presenter, attendee)
	}
	if state := attendee.state(); state.Get("workers") != "5" || state.Get("fail") != "40" || attendee.Home.Model != model {
		t.Errorf("the attendee has %v; the same run: %v", state, attendee.Home.Model == model)
	}
	attendee.Home.Model.Update(home.Slide{Name: "workers", Value: "1"})
	c.do(attendee, router.NextTheme{})
	if presenter.state().Get("workers") != "5" || !attendee.Class.Model.Follows || presenter.Class.Model.View.Browsing != 0 {
		t.Errorf("after an attendee's slider, the presenter has %v and sees %+v", presenter.state(), presenter.Class.Model.View)
	}
	if presenter = c.reload(presenter); presenter.state().Get("workers") != "5" {
		t.Errorf("after a reload, the presenter has %v", presenter.state())
	}
}

func TestAClassFollowsTheTour(t *testing.T) {
	c, presenter, attendee := newClass(t)
	c.do(presenter, screen.Opened{Hash: "#p=tour&step=dirty&present=1"})
	for _, m := range []screen.Msg{pageDown, tour.Step{}, tour.Step{}, tour.Flip{}, tour.Play{On: true}, pageDown, pageDown, screen.Key{Name: "PageUp"}} {
		c.do(presenter, m)
		c.wantInStep("tour", presenter, attendee)
		if got, want := attendee.Tour.Narration(), presenter.Tour.Narration(); got != want {
			t.Errorf("after %#v, the attendee has %q, and the presenter %q", m, got, want)
		}
	}
	if state := attendee.state(); attendee.Tour.Name() != "dirty" || state.Get("on") != "true" {
		t.Errorf("PageUp leads to stop %d with %v, want the dirty set switched on", attendee.Hash.Step, state)
	}
}

func TestAClassFollowsALoad(t *testing.T) {
	c, presenter, attendee := newClass(t)
	finish := func() {
		for _, p := range []*inRoom{presenter, attendee} {
			for p.HasTimer("underload") {
				c.do(p, effect.Rang{Name: "underload"})
			}
		}
	}
	for _, m := range []screen.Msg{screen.Opened{Hash: "#p=load"}, screen.Opened{Hash: "#p=load&load.workers=3&load.speed=10"}, underload.Play{}, underload.Play{On: true}, screen.Opened{Hash: "#p=load&load.workers=0"}} {
		c.do(presenter, m)
		finish()
		c.wantInStep("load", presenter, attendee)
		if got, want := attendee.Load, presenter.Load; got.Headline() != want.Headline() || got.Now() != want.Now() {
			t.Errorf("after %#v, the attendee has %q at %v, and the presenter %q at %v", m, got.Headline(), got.Now(), want.Headline(), want.Now())
		}
	}
}

func TestADraggedSliderIsSentEveryHundredMillisecondsAndAtItsEnd(t *testing.T) {
	c, presenter, attendee := newClass(t)
	sends, waits := 0, false
	for i := range 240 { // two seconds at 120 Hz
		presenter.Home.Model.Update(home.Slide{Name: "takes", Value: (time.Duration(400+100*(i%40)) * time.Millisecond).String()})
		c.now = c.now.Add(time.Second / 120)
		for _, e := range presenter.Update(c.now, class.StateChanged{}) {
			if _, isSend := e.(class.Send); isSend {
				sends++
			}
			_, waits = e.(effect.Timer)
		}
	}
	if sends < 15 || sends > 20 || !waits {
		t.Fatalf("the presenter sent %d messages in two seconds; the last value waits for a timer: %v", sends, waits)
	}
	if c.do(presenter, effect.Rang{Name: "class-show"}); attendee.state().Get("takes") != "4300" {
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
			if c.says(attendee, class.Frame{Run: attendee.Class.Model.Run, Frame: frame}); !strings.HasPrefix(attendee.shared(), page) {
				t.Errorf("%s: the attendee is at %s", page, attendee.shared())
			}
		}
	}
}

func TestBothSidesAreToldOfAScreenThatCannotBeFollowedAtTheStart(t *testing.T) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	presenter, attendee := c.enter(true, "#p=teach&of=queue"), c.enter(false, "#")
	if attendee.Class.ClassScreen().Line() != words("en", "class.unshared") || presenter.Class.ClassScreen().Line() != words("en", "class.unshared") {
		t.Errorf("the attendee reads %q, and the presenter %q", attendee.Class.ClassScreen().Line(), presenter.Class.ClassScreen().Line())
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
	if want := words("en", "class.token"); presenter.Class.ClassScreen().Line() != want || stranger.Class.ClassScreen().Line() != want || colleague.Class.ClassScreen().Line() != words("en", "class.following") {
		t.Errorf("the presenter reads %q, an attendee %q, and one with the token %q", presenter.Class.ClassScreen().Line(), stranger.Class.ClassScreen().Line(), colleague.Class.ClassScreen().Line())
	}
}

// The whole workqueue plan, with one key. Each question is asked, tallied and answered.
func TestPageDownRunsAPlanWithItsVotes(t *testing.T) {
	c, presenter, right := newClass(t)
	wrong := c.enter(false, "#lang=zh")
	c.do(presenter, screen.Opened{Hash: "#p=tour&of=queue&present=1&motion=none"})
	questions := 0
	for presses := 0; presenter.Hash.Page != "quiz" || presenter.Quiz.Model.At < len(presenter.Quiz.Model.Questions); presses++ {
		if presses > 300 {
			t.Fatalf("PageDown stops at %s", presenter.shared())
		}
		if right.Class.Voting() {
			questions++
			asked := presenter.shared()
			c.do(right, quiz.Answer{Option: 1}, quiz.Answer{Option: 0})
			c.do(wrong, quiz.Answer{Option: 1})
			c.do(presenter, pageDown)
			if votes, total := wrong.Class.Model.Votes(wrong.Class.ClassEnv()); presenter.shared() != asked || total != 2 || votes[0] != 1 || votes[1] != 1 {
				t.Fatalf("%s: PageDown leads to %s, and the class sees the votes %v", asked, presenter.shared(), votes)
			}
		}
		c.do(presenter, pageDown)
		if presenter.visited != "" && !strings.Contains(presenter.visited, "present=1") {
			t.Fatalf("a reload of %q would end the presentation", presenter.visited)
		}
		for _, p := range []*inRoom{right, wrong} {
			if p.shared() != presenter.shared() || !p.Class.Model.Follows {
				t.Fatalf("the presenter is at %s, and an attendee at %s", presenter.shared(), p.shared())
			}
		}
	}
	if want := len(quiz.Questions(scenarios.PathNamed("queue").Lessons()...)) + len(presenter.Quiz.Model.Questions); questions != want {
		t.Errorf("the class voted on %d questions, want %d", questions, want)
	}
	if right.Quiz.Model.Right() != len(right.Quiz.Model.Questions) || wrong.Quiz.Model.Right() != 0 {
		t.Errorf("the attendees have %d and %d right answers in the quiz", right.Quiz.Model.Right(), wrong.Quiz.Model.Right())
	}
}

func TestTheTallyNeverStopsThePresenter(t *testing.T) {
	c, presenter, attendee := newClass(t)
	c.do(presenter, screen.Opened{Hash: "#s=dirty-and-processing&step=2"})
	c.says(presenter, pageDown)
	c.says(presenter, pageDown) // before the server has answered
	c.tell()
	if c.tell(); !attendee.Class.Model.View.Revealed || presenter.Head().Step != 2 {
		t.Errorf("two quick presses lead to step %d; the class sees %+v", presenter.Head().Step, attendee.Class.Model.View)
	}
	c.do(presenter, screen.Opened{Hash: "#s=dirty-and-processing&step=5"})
	for range 3 { // the server no longer answers
		c.now = c.now.Add(time.Second)
		presenter.Update(c.now, pageDown)
	}
	if presenter.Head().Step != 6 {
		t.Errorf("without the server, three presses lead to step %d, want 6", presenter.Head().Step)
	}
	c, presenter, attendee = newClass(t)
	c.leave(attendee)
	if c.do(presenter, screen.Opened{Hash: "#s=dirty-and-processing&step=2"}, pageDown, pageDown); presenter.Head().Step != 3 {
		t.Errorf("without attendees, two presses lead to step %d, want 3", presenter.Head().Step)
	}
}

func TestAClassQuizIsOneQuiz(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for _, q := range quiz.Questions(scenarios.PathNamed("queue").Lessons()...)[4:] {
		attendee.Course.Progress().Answer(q, 1) // on their own, these come first
	}
	c.do(presenter, screen.Opened{Hash: "#p=quiz&of=class-queue&present=1"})
	if !slices.Equal(attendee.Quiz.Model.Questions, presenter.Quiz.Model.Questions) {
		t.Fatalf("the attendee has other questions than the presenter")
	}
	c.do(attendee, quiz.Answer{Option: 0}, screen.Key{Name: "ArrowRight"})
	if c.wantInStep("after a vote", presenter, attendee); !attendee.Class.Voting() {
		t.Fatal("an attendee's key has ended the vote")
	}
	c.do(presenter, pageDown, pageDown)
	attendee = c.reload(attendee)
	if picked, _ := attendee.Quiz.Model.Answered(); picked != 0 || len(attendee.Quiz.Model.Picked) != 1 {
		t.Errorf("after a reload, the attendee has the answers %v", attendee.Quiz.Model.Picked)
	}
	c.do(presenter, pageDown)
	c.do(attendee, quiz.Answer{Option: 2})
	presenter = c.reload(presenter)
	c.tell()
	if votes, total := presenter.Class.Model.Votes(presenter.Class.ClassEnv()); presenter.Quiz.Model.At != 1 || total != 1 || votes[2] != 1 {
		t.Errorf("after a reload, the presenter is at question %d with the votes %v", presenter.Quiz.Model.At, votes)
	}
	c.do(presenter, screen.Key{Name: "PageUp"})
	if c.wantInStep("after PageUp", presenter, attendee); attendee.Quiz.Model.At != 0 || attendee.Class.Voting() {
		t.Errorf("after PageUp, the attendee is at question %d", attendee.Quiz.Model.At)
	}
	if attendee.storage["informerscope.quiz.class-queue"] != "" {
		t.Error("the class's quiz has replaced the attendee's own attempt")
	}
}

func TestAnExerciseCountsSolutionsAndKeepsDrafts(t *testing.T) {
	c, presenter, solver := newClass(t)
	trier, watcher := c.enter(false, "#"), c.enter(false, "#")
	const link = "#p=play&ex=owed-while-held&of=queue&present=1"
	c.do(presenter, screen.Opened{Hash: link})
	solution := scenarios.ExerciseNamed("owed-while-held").Solution()
	for _, line := range solution {
		c.do(solver, playground.RunCommand{Command: line.Command})
	}
	c.do(trier, playground.RunCommand{Command: solution[0].Command})
	work := trier.Hash.Inline
	wantSolved := func(when string) {
		t.Helper()
		if c.tell(); !strings.HasPrefix(presenter.Class.ClassScreen().Line(), "solved: 1 of 3") || presenter.Class.Model.View.Browsing != 0 {
			t.Errorf("%s, the presenter reads %q", when, presenter.Class.ClassScreen().Line())
		}
	}
	wantSolved("at first")
	solver, trier = c.reload(solver), c.reload(trier)
	wantSolved("after a reload")
	for !presenter.Playground.Practice.Reached {
		c.do(presenter, pageDown)
	}
	wantSolved("after the presenter's solution")
	if work == "" || trier.Hash.Inline != work || watcher.shared() != presenter.shared() {
		t.Errorf("the presenter's solution leaves the work %q of %q, and another attendee at %s", trier.Hash.Inline, work, watcher.shared())
	}
	c.do(presenter, pageDown)
	if c.wantInStep("after the exercise", presenter, solver, trier, watcher); presenter.Hash.Page != "lesson" || presenter.Class.Model.View.Solved != 0 {
		t.Errorf("after the exercise, the presenter is at %s with %+v", presenter.shared(), presenter.Class.Model.View)
	}
	c.do(presenter, screen.Opened{Hash: link})
	wantSolved("back at the exercise")
	if trier.Hash.Inline != work || watcher.Hash.Inline != "" {
		t.Errorf("back at the exercise, the attendees have %q and %q", trier.Hash.Inline, watcher.Hash.Inline)
	}
}

func TestAttendeesWhoLeaveDuringAnExerciseReturnAfterIt(t *testing.T) {
	c, presenter, early := newClass(t)
	ahead, alone := c.enter(false, "#"), c.enter(false, "#")
	c.do(early, class.Around{})
	c.do(presenter, screen.Opened{Hash: "#p=play&ex=owed-while-held&of=queue&present=1"})
	c.do(ahead, screen.Opened{Hash: "#s=forget-and-done&step=4"})
	c.do(alone, class.Around{})
	if c.do(presenter, pageDown); ahead.Class.Model.Follows || alone.Class.Model.Follows {
		t.Error("a hint has brought an attendee back")
	}
	c.do(presenter, screen.Opened{Hash: "#s=forget-and-done&of=queue&present=1"})
	c.wantInStep("after the exercise", presenter, ahead, alone)
	if c.tell(); early.Class.Model.Follows || presenter.Class.Model.View.Browsing != 1 {
		t.Errorf("an attendee who left earlier follows: %v; the presenter sees %+v", early.Class.Model.Follows, presenter.Class.Model.View)
	}
}

// restart replaces the room, and returns a new tab of the presenter's browser with the new link.
func (c *classroom) restart(code string, presenter *inRoom, pause time.Duration) *inRoom {
	c.t.Helper()
	attendees := slices.DeleteFunc(c.people, func(p *inRoom) bool { return p == presenter })
	c.room, c.people = room.New(code, "another-secret"), nil
	c.says(presenter, class.Disconnected{Run: presenter.Class.Model.Run, Reason: "WrongCode"})
	if line := presenter.Class.ClassScreen().Line(); line != words("en", "class.restarted") {
		c.t.Errorf("the presenter reads %q", line)
	}
	if code == presenter.Class.Model.Code {
		c.people = attendees
	}
	for _, p := range c.people {
		p.id, p.seen = 0, 0
		c.says(p, class.Disconnected{Run: p.Class.Model.Run})
		c.says(p, class.Rejoin{})
		c.says(p, class.Connected{Run: p.Class.Model.Run})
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
		c.do(presenter, screen.Opened{Hash: link + "&present=1&theme=dark"})
		for range presses {
			c.do(presenter, pageDown)
		}
		before, wasVoting := presenter.shared(), attendee.Class.Voting()
		presenter = c.restart("ABC234", presenter, time.Minute)
		if presenter.shared() != before || !presenter.InRoom() || presenter.Hash.Theme != "dark" || attendee.Class.Voting() != wasVoting {
			t.Errorf("%s: the presenter continues at %s, want %s; the class votes: %v", link, presenter.CurrentLink(), before, attendee.Class.Voting())
		}
		c.wantInStep(link, presenter, attendee)
	}
}

func TestARestartWithAnotherCodeOrOnAnotherDay(t *testing.T) {
	c, presenter, _ := newClass(t)
	c.do(presenter, screen.Opened{Hash: "#s=owns&step=3"})
	if presenter = c.restart("XYZ789", presenter, time.Minute); presenter.Head() == nil || presenter.Class.ClassScreen().Line() != words("en", "class.newCode") {
		t.Errorf("with a new code, the presenter is at %s and reads %q", presenter.shared(), presenter.Class.ClassScreen().Line())
	}
	if presenter = c.restart("XYZ789", presenter, 24*time.Hour); presenter.Hash.Page != "home" {
		t.Errorf("the next day's class starts at %s", presenter.shared())
	}
}
