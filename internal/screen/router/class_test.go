package router_test

import (
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

// inRoom is a player with its place in a room.
type inRoom struct {
	*router.Router
	id      room.ID
	seen    int      // the version of its view
	got     []string // every frame and download
	storage map[string]string
	visited string // the last link that the app put into the address bar by itself
	saved   string // the last download

	otherTabs []*inRoom // of its browser
}

// classroom is a room with a presenter, the first, and followers, all without a network between them.
type classroom struct {
	t      *testing.T
	room   *room.Room
	people []*inRoom
	now    time.Time
}

func (c *classroom) enter(lead bool, link string) *inRoom {
	c.t.Helper()
	kept := map[string]string{class.CodeKey: "ABC234"}
	if lead {
		kept[class.SecretKey] = "the-secret"
	}
	return c.openTab(kept, link)
}

// reload replaces p with a new player that has the same browser storage.
func (c *classroom) reload(p *inRoom) *inRoom {
	c.room.Leave(p.id)
	c.people = slices.DeleteFunc(c.people, func(q *inRoom) bool { return q == p })
	return c.openTab(p.storage, "#")
}

func (c *classroom) openTab(kept map[string]string, link string) *inRoom {
	c.t.Helper()
	p := &inRoom{storage: kept, Router: playerIn(func(name string) string { return kept[name] })}
	c.people = append(c.people, p)
	c.says(p, screen.Opened{Hash: link})
	c.says(p, class.Connected{Run: p.Class.Model.Run})
	c.tell()
	return p
}

// says gives a player a message and the room what comes of it.
func (c *classroom) says(p *inRoom, m screen.Msg) {
	c.t.Helper()
	c.now = c.now.Add(time.Second)
	for _, e := range p.Update(c.now, m) {
		switch e := e.(type) {
		case effect.Visit: // as the shell does
			p.visited = e.Hash
			c.says(p, screen.Opened(e))
		case effect.Keep:
			p.storage[e.Name] = e.Text
		case effect.Get:
			if digest, ok := strings.CutPrefix(e.URL, class.URL+"/files/"); ok {
				p.got = append(p.got, string(c.room.File(digest)))
				defer c.says(p, effect.Got{What: e.What, Code: 200, Body: c.room.File(digest)})
			}
		case effect.Download:
			p.saved = e.Text
		case speaker.Broadcast:
			for _, other := range p.otherTabs {
				defer c.says(other, speaker.Heard(e))
			}
		case class.Send:
			var err error
			from := netip.MustParseAddr("192.0.2.1")
			if p.id == 0 {
				if err = c.room.Knock(from, c.now); err == nil {
					p.id, _, err = c.room.Join([]byte(e.Text), from, c.now)
				}
			} else {
				err = c.room.Take(p.id, []byte(e.Text), c.now)
			}
			if err != nil {
				c.t.Fatalf("the room does not take %s: %v", e.Text, err)
			}
		}
	}
}

// tell tells everybody what is new.
func (c *classroom) tell() {
	c.t.Helper()
	for _, p := range c.people {
		if frame, version := c.room.Frame(p.id); version != p.seen {
			p.seen, p.got = version, append(p.got, string(frame))
			c.says(p, class.Frame{Run: p.Class.Model.Run, Frame: frame})
		}
	}
}

// Whatever a presenter does, those who follow are where they are, and nothing is said that the room does not take. Who looks around
// is left alone, and returns at once.
func TestFollowersAreWhereThePresenterIs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	lessons := scenarios.List()
	compared, voted, apart := 0, 0, 0
	for seed := range uint64(12) {
		rnd := rand.New(rand.NewPCG(seed, 2))
		c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
		link := func() string { return "#s=" + lessons[rnd.IntN(len(lessons))].ID }
		p := c.enter(true, link()+"&theme=dark&lang=en")
		f := c.enter(false, "#lang=zh&theme=hc")
		g := c.enter(false, "#p=course")
		for i := range 120 {
			var m screen.Msg
			switch k := rnd.IntN(20); {
			case k < 8:
				m = stage.Proceed{}
			case k < 10:
				m = stage.Back{}
			case k == 10:
				m = stage.Seek{N: rnd.IntN(12)}
			case k == 11:
				m = screen.Opened{Hash: link()}
			case k == 12:
				m = stage.Explain{Zone: "queue"}
			case k == 13:
				m = stage.OnPart{}
			case k == 14:
				m = stage.WhatIf{}
			case k == 15:
				m = screen.Opened{Hash: "#p=course"}
			case k == 16:
				m = class.Reveal{}
			case k == 17:
				m = router.NextTheme{}
			case k == 18:
				m = screen.Key{Name: "1"}
			default:
				m = stage.Toggle{}
			}
			c.says(p, m)
			c.tell()
			if at := p.Class.SharedLink(); at != "" && len(at) <= class.MaxLink {
				for _, q := range []*inRoom{f, g} {
					if q.Class.Model.Follows && q.place() != p.place() {
						t.Fatalf("seed %d, message %d %T: the presenter is at %s, a follower at %s", seed, i, m, p.place(), q.place())
					}
				}
				compared++
				if !g.Class.Model.Follows && g.place() != p.place() {
					apart++
				}
				if !f.Class.Model.Follows {
					t.Fatalf("seed %d, message %d %T: a follower stopped to follow by itself", seed, i, m)
				}
				if open := p.Ask.Open && p.Gate() != nil; f.Class.Voting() != open {
					t.Fatalf("seed %d, message %d %T: the presenter asks %v, a follower votes %v", seed, i, m, open, f.Class.Voting())
				}
			}
			if f.Hash.Lang != "zh" || f.Hash.Theme != "hc" {
				t.Fatalf("seed %d: a follower reads in %q and %q, want what they chose", seed, f.Hash.Lang, f.Hash.Theme)
			}
			switch rnd.IntN(6) {
			case 0, 5:
				if f.Class.Voting() {
					voted++
					c.says(f, quiz.Answer{Option: rnd.IntN(len(f.Gate().Order()))})
				}
			case 1:
				c.says(f, class.Lost{})
			case 2:
				c.says(g, stage.Proceed{})
			case 3:
				c.says(g, class.Return{})
				if at := p.Class.SharedLink(); at != "" && g.place() != p.place() && len(at) <= class.MaxLink {
					t.Fatalf("seed %d: who returns is at %s, the presenter at %s", seed, g.place(), p.place())
				}
			}
			c.tell()
		}
	}
	if compared < 500 || voted < 10 || apart < 50 {
		t.Errorf("%d moments were compared, %d votes given, and %d times somebody was elsewhere: too few to mean anything", compared, voted, apart)
	}
}

func TestVoteAndLostSurviveReload(t *testing.T) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	presenter, f := c.enter(true, "#s=dirty-and-processing"), c.enter(false, "#")
	for i := 0; i < 20 && !f.Class.Voting(); i++ {
		c.says(presenter, stage.Proceed{})
		c.tell()
	}
	c.says(f, quiz.Answer{Option: 1})
	c.says(f, class.Lost{})
	for _, when := range []string{"before", "after"} {
		f = c.reload(f)
		if f.Class.Model.Vote != 1 || !f.Class.Model.IsLost() || !f.Class.Voting() {
			t.Fatalf("reload %s the reveal: attendee has %+v", when, f.Class.Model)
		}
		if v := presenter.Class.Model.View; v.Followers != 1 || v.Votes[1] != 1 || v.Lost != 1 {
			t.Fatalf("reload %s the reveal: presenter sees %+v", when, v)
		}
		c.says(presenter, class.Reveal{})
	}
}

func TestLabelSelectorReachesAttendees(t *testing.T) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	presenter, f := c.enter(true, "#p=live&selector=a.io%2Fapp%20in%20%28x%2Cy%29%2C%21canary"), c.enter(false, "#")
	if got := f.Class.SharedLink(); got != presenter.Class.SharedLink() || !strings.Contains(got, "canary") {
		t.Errorf("attendee is at %q, presenter at %q", got, presenter.Class.SharedLink())
	}
}

// place returns the shared link without what leads the eye within a step.
func (p *inRoom) place() string {
	h, _ := route.Parse(p.Class.SharedLink())
	h.Part = 0
	h.View, h.Token, h.Zone = "", "", ""
	return h.String()
}
