package player

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

func newClass(t *testing.T) (c *classroom, presenter, attendee *inRoom) {
	c = &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	return c, c.enter(true, "#present=1"), c.enter(false, "#")
}

func TestAttendeesFollowEveryScreenOfEveryPlan(t *testing.T) {
	screens := []string{"#p=home", "#p=tour&step=heap&of=queue", "#p=tour&step=all", "#p=load&load.workers=7"}
	for _, plan := range scenarios.Paths() {
		screens = append(screens, "#p=start&step=4&of="+plan.ID, "#p=quiz&of="+ClassQuiz+plan.ID)
		for _, stop := range plan.Stops {
			screens = append(screens, StopHash(stop, plan.ID).String())
		}
	}
	for _, source := range append(link.Cases[:], link.Sample) {
		screens = append(screens, "#p=controller&rec="+source, "#p=controller&rec="+source+"&ctrl=web&item=a%2Fb&finding=1&tab=evidence&time=2.5")
	}
	screens = append(screens, "#s=owns&step=3&informer=Pod", "#program=sample", "#s=owns&turn="+corepath.Actions(scenarios.Find("owns"))[0].ID)
	c, presenter, attendee := newClass(t)
	for _, screen := range screens {
		c.says(presenter, Opened{Hash: screen})
		c.tell()
		if at := presenter.app().Class.SharedLink(); at == "" || attendee.app().Class.SharedLink() != at || presenter.Unshared() || attendee.Notice() != "" {
			t.Errorf("%s: the presenter shares %q, and the attendee is at %q; notice %q", screen, at, attendee.app().Class.SharedLink(), attendee.Notice())
		}
		if line := attendee.ClassLine(); !strings.HasPrefix(line, "You are following") && !attendee.Voting() {
			t.Errorf("%s: the attendee reads %q", screen, line)
		}
	}
}

func TestAttendeesAreToldOfAScreenThatTheyCannotFollow(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for _, screen := range []string{"#p=teach&of=loop", "#p=course", "#p=controller&rec=file", "#p=changes", "#p=quiz&of=missed"} {
		c.says(presenter, Opened{Hash: "#s=owns&step=2"})
		c.tell()
		if line := attendee.ClassLine(); line != words("en", "class.following") {
			t.Errorf("before %s, the attendee reads %q", screen, line)
		}
		c.says(presenter, Opened{Hash: screen})
		c.tell()
		if attendee.ClassLine() != words("en", "class.unshared") || presenter.ClassLine() != words("en", "class.unshared") || attendee.app().Class.SharedLink() != "p=lesson&s=owns&step=2" {
			t.Errorf("%s: the attendee reads %q at %s, and the presenter %q", screen, attendee.ClassLine(), attendee.app().Class.SharedLink(), presenter.ClassLine())
		}
	}
}

func TestAnAttendeeWhoActsOnASharedScreenStillFollows(t *testing.T) {
	c, presenter, attendee := newClass(t)
	for screen, act := range map[string]Msg{
		"#p=start&step=1":          StartAction{Action: "delete 0"},
		"#p=quiz&of=class-loop":    Answer{Option: 0},
		"#p=controller&rec=case-1": Opened{Hash: "#p=controller&rec=case-1&item=web"},
	} {
		c.says(presenter, Opened{Hash: screen})
		c.tell()
		if c.says(attendee, act); !attendee.Class.Follows {
			t.Errorf("%s: %#v ends following", screen, act)
		}
	}
}

// A presenter's remote has one key. It leads through every screen of a plan, with or without the projector.
func TestPageDownLeadsThroughEveryPlan(t *testing.T) {
	for _, plan := range scenarios.Paths() {
		for _, mode := range []string{"", "&present=1"} {
			p, reached := opened("#motion=none&p="+corepath.Opening(&plan).Page+"&of="+plan.ID+mode), 1
			finished := func() bool { _, asks := p.Asked(); return p.Hash.Page == "quiz" && !asks }
			for presses := 0; presses < 400 && !finished(); presses++ {
				for _, e := range p.Update(start, Key{Name: "PageDown"}) {
					if visit, ok := e.(Visit); ok {
						p.Update(start, Opened(visit))
						reached++
					}
				}
				if in, n := p.PlanStop(); in == nil || in.ID != plan.ID || n != reached || p.InRoom() != (mode != "") {
					t.Fatalf("%s%s: %s is screen %d of the plan, want %d", plan.ID, mode, p.Hash, n, reached)
				}
			}
			if !finished() || reached != len(plan.Stops)+2 {
				t.Errorf("%s%s: PageDown stops at %s", plan.ID, mode, p.Hash)
			}
		}
	}
}
