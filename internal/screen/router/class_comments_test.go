package router_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/server/room"
)

const commented = "# SECRET\nworkers: W1 W2 # SECRET\n\nAdd invoice\n// SECRET\n? next Who takes it? => W1 | nobody\nW1 Get\n"

// checkReceived checks that an attendee has received a text, and no comment.
func checkReceived(t *testing.T, attendee *inRoom, want string) {
	t.Helper()
	if got := strings.Join(attendee.got, "\n"); strings.Contains(got, "SECRET") || !strings.Contains(got, want) {
		t.Errorf("the attendee should get %q and no comment, but got\n%s", want, got)
	}
	if attendee.Head() == nil {
		t.Errorf("the attendee is at %s, without a run", attendee.Hash)
	}
}

func TestAttendeesGetNoCommentsOfAPlan(t *testing.T) {
	c, presenter, _ := classWithPlan(t, stopText("Bug <!-- SECRET -->", commented), stopText("Quiz", "screen: quiz"))
	attendee := c.enter(false, "#")
	c.settle()
	checkReceived(t, attendee, "Add invoice")
	for presses := 0; presenter.stopName() != "Quiz" && presses < 20; presses++ {
		c.press(presenter, 1)
	}
	late := c.enter(false, "#")
	c.settle()
	if got := strings.Join(late.got, "\n"); strings.Contains(got, "SECRET") || len(late.Quiz.Model.Questions) != 1 {
		t.Errorf("at the quiz, an attendee gets\n%s\nand has the questions %v", got, late.Quiz.Model.Questions)
	}
}

func TestAttendeesGetNoCommentsOfTheEditor(t *testing.T) {
	c, presenter := openEditor(t, true, "#p=edit")
	attendee := c.enter(false, "#")
	c.writes(presenter, "code: true # SECRET\n"+commented)
	c.settle()
	checkReceived(t, attendee, "Add invoice")
	if block := presenter.Share.CodeBlock(); strings.Count(block, "SECRET") != 4 {
		t.Errorf("the presenter's block has lost comments:\n%s", block)
	}
}

func TestAttendeesGetNoCommentsOfADroppedScenario(t *testing.T) {
	c, presenter, attendee := newClass(t)
	c.drop(presenter, "mine.iq", commented)
	c.settle()
	checkReceived(t, attendee, "Add invoice")
	presenter = c.reload(presenter)
	c.settle()
	checkReceived(t, attendee, "Add invoice")
	if held, _ := presenter.Files.Held(); held.Text != commented {
		t.Errorf("after a reload, the presenter has %q", held.Text)
	}
}

func TestAttendeesGetNoCommentsOfAController(t *testing.T) {
	program := strings.Replace(loopplay.Source(loopplay.Sample), "For Widget", "For Widget # SECRET", 1)
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	presenter, attendee := c.enter(true, "#p=play&program="+url.QueryEscape(program)), c.enter(false, "#")
	c.settle()
	checkReceived(t, attendee, "For+Widget")
	if presenter = c.reload(presenter); presenter.Hash.Program != program {
		t.Errorf("after a reload, the presenter has\n%s", presenter.Hash.Program)
	}
}
