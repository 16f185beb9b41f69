package router_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

// classAt returns a class of a presenter and one attendee.
func classAt(t *testing.T, link string) (c *classroom, presenter, attendee *inRoom) {
	c = &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	return c, c.enter(true, link+"&lang=en"), c.enter(false, "#lang=en")
}

func TestAnAttendeeFollowsThroughEveryAction(t *testing.T) {
	votes := 0
	for _, l := range scenarios.InOrder() {
		for _, a := range corepath.Actions(l) {
			c, presenter, attendee := classAt(t, fmt.Sprintf("#s=%s&step=%d&present=1", l.ID, a.Step()))
			attendee.Window.Painter = true
			c.says(presenter, lesson.TakeTurn{ID: a.ID})
			c.tell()
			if attendee.Hash.Turn != a.ID || startedMove(attendee.Router) != "step" {
				t.Errorf("%s: the attendee is at %s with the motion %q", a.Label(), attendee.CurrentLink(), startedMove(attendee.Router))
			}
			c.says(presenter, stage.Proceed{})
			c.tell()
			c.says(attendee, lesson.TakeTurn{ID: a.ID})
			c.says(presenter, stage.Proceed{})
			c.tell()
			if attendee.Class.SharedLink() != presenter.Class.SharedLink() || attendee.Class.Voting() != presenter.QuestionOpen() {
				t.Errorf("%s: after their own action, the attendee is at %s, and votes: %v", a.Label(), attendee.CurrentLink(), attendee.Class.Voting())
			}
			if attendee.Class.Voting() {
				votes++
			}
		}
	}
	if votes == 0 {
		t.Error("no action is followed by a vote")
	}
}

func TestAnAttendeeWhoBrowsesIsCountedApartAndToldOfAVote(t *testing.T) {
	c, presenter, attendee := classAt(t, "#s=dirty-and-processing&step=2")
	counts := func(when, want string) {
		t.Helper()
		c.tell()
		if got := presenter.Class.Model.Counts(presenter.T); got != want {
			t.Errorf("%s, the presenter reads %q, want %q", when, got, want)
		}
	}
	const following, browsing = "attendees following: 1", "attendees following: 0 · browsing on their own: 1"
	c.says(attendee, stage.Back{})
	c.says(presenter, stage.Proceed{})
	counts("after a step back", browsing)
	if got := attendee.Class.ClassScreen().Line(); got != attendee.T("class.around.vote") {
		t.Errorf("during a vote, the attendee reads %q", got)
	}
	c.says(attendee, class.Return{})
	counts("after the return", following)
	c.says(attendee, class.Around{})
	counts("after the button", browsing)

	c.room.Leave(attendee.id)
	attendee.id, attendee.seen = 0, 0
	c.says(attendee, class.Disconnected{Run: attendee.Class.Model.Run})
	c.says(attendee, class.Rejoin{})
	c.says(attendee, class.Connected{Run: attendee.Class.Model.Run})
	c.tell()
	counts("on a new connection", browsing)
	c.reload(attendee)
	counts("after a reload", following)
}

func TestAnAttendeeFollowsToTheEndOfThePath(t *testing.T) {
	c, presenter, attendee := classAt(t, "#s=pipeline-under-load")
	for _, page := range []string{corepath.RecapPage, corepath.LabPage} {
		c.says(presenter, screen.Opened{Hash: "#lang=en&p=" + page})
		c.tell()
		if attendee.Hash.Page != page {
			t.Errorf("the presenter is at %s, and the attendee at %s", presenter.CurrentLink(), attendee.CurrentLink())
		}
	}
}

func TestAProjectorKeepsTheLessonsPositionDuringAnAction(t *testing.T) {
	p := opened("#s=control-loop&present=1&step=2")
	p.Update(noon, lesson.TakeTurn{ID: "create"})
	want := fmt.Sprintf("%d of %d", p.Detour.Action.Step(), p.Detour.Lesson.Line.Last())
	if shapes, _ := p.Scrubber.Draw(400); !strings.Contains(fmt.Sprint(shapes), want) {
		t.Errorf("the scrubber does not say %q: %v", want, shapes)
	}
}

// startedMove names the move that the last message started, or is "".
func startedMove(p *router.Router) (what string) {
	for _, e := range p.Effects {
		switch e := e.(type) {
		case effect.Move:
			what = e.What
		case effect.Show, effect.Still:
			what = ""
		}
	}
	return what
}
