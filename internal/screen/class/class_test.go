package class

import (
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

const (
	firstStep  = "p=lesson&s=dirty-and-processing&step=2"
	secondStep = "p=lesson&s=dirty-and-processing&step=3"
)

var question = quiz.Questions(scenarios.Find("dirty-and-processing"))[0]

var choices = []int{0, 1, 2, 3}

// classroom connects tabs to the server's room without a network.
type classroom struct {
	t    *testing.T
	room *room.Room
	tabs []*tab
}

// tab is a host whose screen is only a link.
type tab struct {
	Screen
	in      *classroom
	id      room.ID
	storage map[string]string
	link    string
	ended   []Follow // those that ended a vote
}

func newClassroom(t *testing.T) (presenter, attendee *tab) {
	c := &classroom{t: t, room: room.New("ABC234", "secret")}
	return c.open(map[string]string{CodeKey: "abc234", SecretKey: "secret"}), c.open(map[string]string{CodeKey: "abc234"})
}

func (c *classroom) open(storage map[string]string) *tab {
	m, _ := Join(func(key string) string { return storage[key] })
	env := Env{Now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Say: text.For("en").Text, Options: len(question.Gate.Options)}
	b := &tab{Screen: Screen{Model: m, Env: env}, in: c, storage: storage}
	c.tabs = append(c.tabs, b)
	b.send(Connected{})
	return b
}

func (b *tab) send(msg any) {
	b.carry(b.Update(b.Env, msg))
	b.in.broadcast()
}

func (c *classroom) broadcast() {
	for _, b := range c.tabs {
		frame, _ := c.room.Frame(b.id)
		b.carry(b.Update(b.Env, Frame{Frame: frame}))
	}
}

func (b *tab) carry(effects []effect.Effect) {
	for _, e := range effects {
		switch e := e.(type) {
		case Send:
			b.toServer([]byte(e.Text))
		case effect.Keep:
			b.storage[e.Name] = e.Text
		case CloseQuestion:
			b.Env.Asking = false
		case Follow:
			if e.Link != "" {
				b.link = e.Link
			}
			if e.VoteEnded {
				b.ended = append(b.ended, e)
			}
			b.Env.Asking = b.RoomAsks(b.Env)
			b.Observe(b.link, false)
		}
	}
}

func (b *tab) toServer(message []byte) {
	var err error
	if b.id == 0 {
		b.id, _, err = b.in.room.Join(message, netip.MustParseAddr("192.0.2.1"), b.Env.Now)
	} else {
		err = b.in.room.Take(b.id, message, b.Env.Now)
	}
	if err != nil {
		b.in.t.Fatalf("the room rejects %s: %v", message, err)
	}
}

func (b *tab) present(link string, asking bool) {
	b.Env.Asking = asking
	b.carry(b.Present(b.Env, link))
	b.in.broadcast()
}

func (b *tab) click(attribute, value string) {
	b.in.t.Helper()
	b.send(domtest.Click(b.in.t, attribute, value, b.Bar(), b.Ballot(question, "en", choices), b.CodeDialog()))
}

func (b *tab) wantLine(key string) {
	b.in.t.Helper()
	if got, want := domtest.Text(b.Bar()), b.Env.Say(key); !strings.Contains(got, want) {
		b.in.t.Errorf("the bar says %q, want %q", got, want)
	}
}

func TestAnAttendeeFollowsUntilTheyGoElsewhere(t *testing.T) {
	presenter, attendee := newClassroom(t)
	attendee.wantLine("class.waiting")
	presenter.present(firstStep, false)
	attendee.Observe(firstStep, true)
	attendee.wantLine("class.following")

	attendee.Observe("p=play", true)
	presenter.present(secondStep, false)
	attendee.wantLine("class.around")
	if attendee.link != firstStep {
		t.Errorf("an attendee who looks around was taken to %s", attendee.link)
	}
	if attendee.click("data-act", "class-return"); attendee.link != secondStep {
		t.Errorf("the attendee returned to %s, want %s", attendee.link, secondStep)
	}
}

func TestAttendeesStayWhileThePresentersScreenCannotBeShared(t *testing.T) {
	for _, link := range []string{"", strings.Repeat("x", MaxLink+1)} {
		presenter, attendee := newClassroom(t)
		presenter.present(firstStep, false)
		presenter.present(link, false)
		attendee.wantLine("class.unshared")
		if attendee.link != firstStep {
			t.Errorf("the attendee is at %.60s, want %s", attendee.link, firstStep)
		}
	}
}

func TestVotesAreHiddenUntilRevealedAndThenFinal(t *testing.T) {
	presenter, attendee := newClassroom(t)
	presenter.present(firstStep, true)
	attendee.click("data-answer", "2")
	option := question.Gate.Order()[1]
	if votes, total := presenter.Votes(presenter.Env); total != 1 || votes[option] != 1 {
		t.Fatalf("the presenter sees the votes %v, want one for option %d", votes, option)
	}
	presenter.Projected = true
	tabs := []*tab{presenter, attendee}
	showsVotes := func(b *tab) bool { return domtest.Find("class", "votes", b.Ballot(question, "en", choices)) != nil }
	if slices.ContainsFunc(tabs, showsVotes) {
		t.Error("the projector or the attendee shows the votes before they are revealed")
	}
	presenter.click("data-act", "class-reveal")
	if !showsVotes(presenter) || !showsVotes(attendee) {
		t.Error("the projector or the attendee hides the revealed votes")
	}
	attendee.click("data-answer", "1")
	presenter.present(secondStep, false)
	if want := []Follow{{secondStep, true, option}}; !slices.Equal(attendee.ended, want) || attendee.Vote != NoVote {
		t.Errorf("the vote ends with %v and leaves option %d, want %v and none", attendee.ended, attendee.Vote, want)
	}
}

func TestAReloadKeepsTheAttendeesResponses(t *testing.T) {
	presenter, attendee := newClassroom(t)
	presenter.present(firstStep, true)
	attendee.send(quiz.Answer{Option: 1})
	attendee.click("data-act", "class-lost")
	c := attendee.in
	c.room.Leave(attendee.id)
	c.tabs = c.tabs[:1]
	reloaded := c.open(attendee.storage)
	if reloaded.Vote != 1 || !reloaded.IsLost() || presenter.View.Lost != 1 || presenter.View.Followers != 1 {
		t.Errorf("the attendee has %+v, and the presenter %+v", reloaded.Model, presenter.View)
	}
}

func TestReconnectsBackOffUpToALimit(t *testing.T) {
	_, attendee := newClassroom(t)
	for _, seconds := range []time.Duration{1, 2, 4, 8, 16, 30, 30} {
		backoff := seconds * time.Second
		timer := attendee.Update(attendee.Env, Disconnected{Reason: "broken"})[0].(effect.Timer)
		if timer.After < backoff || timer.After >= backoff*3/2 {
			t.Errorf("the tab waits %v, want %v and at most half as much more", timer.After, backoff)
		}
	}
	attendee.wantLine("class.away")
}

func TestAnAttendeeWithAWrongCodeIsToldToAsk(t *testing.T) {
	_, attendee := newClassroom(t)
	attendee.Update(attendee.Env, Disconnected{Reason: "WrongCode"})
	attendee.wantLine("class.ended")
}

func TestAClassThatIsOverIsNotRetried(t *testing.T) {
	for msg, line := range map[any]string{Disconnected{Reason: "WrongCode"}: "class.restarted", Disconnected{Reason: "Taken"}: takenOver, Probed{Status: 404}: "class.none"} {
		presenter, _ := newClassroom(t)
		if got := presenter.Update(presenter.Env, msg); !slices.Equal(got, []effect.Effect{effect.StopTimer(Timer)}) {
			t.Errorf("%#v has the effects %v", msg, got)
		}
		presenter.wantLine(line)
		if offered := domtest.Find("data-act", "class-again", presenter.Bar()) != nil; offered != (line == takenOver) {
			t.Errorf("after %#v, the button to join again is offered: %v", msg, offered)
		}
	}
}

func TestInvalidFramesAreIgnored(t *testing.T) {
	presenter, attendee := newClassroom(t)
	presenter.present(firstStep, false)
	for _, frame := range []string{"", "{", `{"v":2,"link":"p=play"}`} {
		if attendee.Update(attendee.Env, Frame{Frame: []byte(frame)}); attendee.View.Link != firstStep {
			t.Errorf("after the frame %q the link is %q", frame, attendee.View.Link)
		}
	}
}

func TestLeavingForgetsTheCodeAndTheSecret(t *testing.T) {
	presenter, _ := newClassroom(t)
	presenter.click("data-act", "class-leave")
	if m, _ := Join(func(key string) string { return presenter.storage[key] }); m != nil || presenter.storage[SecretKey] != "" {
		t.Errorf("the storage still has %v", presenter.storage)
	}
}

func TestAQRCodeIsOfferedOnlyForAnAddressThatPhonesReach(t *testing.T) {
	presenter, _ := newClassroom(t)
	presenter.click("data-act", "class-code")
	for site, want := range map[string]bool{
		"http://10.0.0.5:8350/": true, "https://scope.example.com/lessons/": true, "http://[2001:db8::1]:8350/": true,
		"http://127.0.0.1:8350/": false, "http://localhost:8350/": false, "http://[::1]:8350/": false,
	} {
		presenter.Site = site
		if got := domtest.Find("class", "qr", presenter.CodeDialog()) != nil; got != want {
			t.Errorf("at %s the dialog has a QR code: %v", site, got)
		}
	}
}
