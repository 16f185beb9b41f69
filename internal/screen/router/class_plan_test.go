package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

func newClass(t *testing.T) (c *classroom, presenter, attendee *inRoom) {
	c = &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	return c, c.enter(true, "#present=1"), c.enter(false, "#")
}

// stopHash returns the link to a lesson or an exercise within a built-in plan.
func stopHash(s scenarios.Stop, of string) route.Hash {
	if s.Exercise != nil {
		return route.Hash{Page: "play", Exercise: s.Exercise.ID, Of: of}
	}
	return route.Hash{Page: "lesson", Lesson: s.Lesson.ID, Of: of}
}

func TestAttendeesFollowEveryScreenOfEveryPlan(t *testing.T) {
	screens := []string{"#p=home", "#p=tour&step=heap&of=queue", "#p=tour&step=all", "#p=load&load.workers=7"}
	for _, plan := range scenarios.Paths() {
		screens = append(screens, "#p=start&step=4&of="+plan.ID, "#p=quiz&of="+route.ClassQuiz+plan.ID)
		for _, stop := range plan.Stops {
			screens = append(screens, stopHash(stop, plan.ID).String())
		}
	}
	for _, source := range append(link.Cases[:], link.Sample) {
		screens = append(screens, "#p=controller&rec="+source, "#p=controller&rec="+source+"&ctrl=web&item=a%2Fb&finding=1&tab=evidence&time=2.5")
	}
	screens = append(screens, "#s=owns&step=3&informer=Pod", "#program=sample", "#s=owns&turn="+corepath.Actions(scenarios.Find("owns"))[0].ID)
	c, presenter, attendee := newClass(t)
	for _, link := range screens {
		c.says(presenter, screen.Opened{Hash: link})
		c.tell()
		if at := presenter.Class.SharedLink(); at == "" || attendee.Class.SharedLink() != at || presenter.Class.Unshared() || attendee.Notice() != "" {
			t.Errorf("%s: the presenter shares %q, and the attendee is at %q; notice %q", link, at, attendee.Class.SharedLink(), attendee.Notice())
		}
		if line := attendee.Class.ClassScreen().Line(); !strings.HasPrefix(line, "You are following") && !attendee.Class.Voting() {
			t.Errorf("%s: the attendee reads %q", link, line)
		}
	}
}

func TestAttendeesAreToldOfAScreenThatTheyCannotFollow(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for _, link := range []string{"#p=teach&of=loop", "#p=course", "#p=controller&rec=file", "#p=changes", "#p=quiz&of=missed"} {
		c.says(presenter, screen.Opened{Hash: "#s=owns&step=2"})
		c.tell()
		if line := attendee.Class.ClassScreen().Line(); line != words("en", "class.following") {
			t.Errorf("before %s, the attendee reads %q", link, line)
		}
		c.says(presenter, screen.Opened{Hash: link})
		c.tell()
		if attendee.Class.ClassScreen().Line() != words("en", "class.unshared") || presenter.Class.ClassScreen().Line() != words("en", "class.unshared") || attendee.Class.SharedLink() != "p=lesson&s=owns&step=2" {
			t.Errorf("%s: the attendee reads %q at %s, and the presenter %q", link, attendee.Class.ClassScreen().Line(), attendee.Class.SharedLink(), presenter.Class.ClassScreen().Line())
		}
	}
}

func TestAnAttendeeWhoActsOnASharedScreenStillFollows(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for link, act := range map[string]screen.Msg{
		"#p=start&step=1":          starthere.StartAction{Action: "delete 0"},
		"#p=quiz&of=class-loop":    quiz.Answer{Option: 0},
		"#p=controller&rec=case-1": screen.Opened{Hash: "#p=controller&rec=case-1&item=web"},
	} {
		c.says(presenter, screen.Opened{Hash: link})
		c.tell()
		if c.says(attendee, act); !attendee.Class.Model.Follows {
			t.Errorf("%s: %#v ends following", link, act)
		}
	}
}

// A presenter's remote has one key. It leads through every screen of a plan, with or without the projector.
func TestPageDownLeadsThroughEveryPlan(t *testing.T) {
	for _, plan := range scenarios.Paths() {
		for _, mode := range []string{"", "&present=1"} {
			p, reached := opened("#motion=none&p="+corepath.Opening(&plan).Page+"&of="+plan.ID+mode), 1
			finished := func() bool { _, asks := p.Quiz.Model.Current(); return p.Hash.Page == "quiz" && !asks }
			for presses := 0; presses < 400 && !finished(); presses++ {
				for _, e := range p.Update(start, screen.Key{Name: "PageDown"}) {
					if visit, ok := e.(effect.Visit); ok {
						p.Update(start, screen.Opened(visit))
						reached++
					}
				}
				if at := p.Course.PlanPlace(); at.ID != plan.ID || at.N != reached || p.InRoom() != (mode != "") {
					t.Fatalf("%s%s: %s is screen %d of the plan, want %d", plan.ID, mode, p.Hash, at.N, reached)
				}
			}
			if !finished() || reached != len(plan.Stops)+2 {
				t.Errorf("%s%s: PageDown stops at %s", plan.ID, mode, p.Hash)
			}
		}
	}
}
