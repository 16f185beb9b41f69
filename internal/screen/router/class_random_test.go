package router_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/server/room"
)

// draftStop is a stop that a teacher keeps editing. All ask a question with the same id, and some with the same words.
type draftStop struct {
	key                    string // names the stop for the test, and is in its first step
	name, wording, options int    // the versions of those parts
	before, after          int    // steps around the question
}

func (s draftStop) String() string {
	return stopText(fmt.Sprintf("%s v%d", s.key, s.name), fmt.Sprintf("Add %s\n%s? next Who gets it, take %d? => W1 v%d | W2 v%[4]d | nobody v%[4]d\nW1 Get%s",
		s.key, strings.Repeat("Add x\n", s.before), s.wording, s.options, strings.Repeat("\nAdd y", s.after)))
}

// device is a browser tab with its connection.
type device struct {
	*router.Router
	local, tab map[string]string // its storage
	url        string
	id         room.ID // 0 without a connection
	seen       int     // the version of its last view
}

// randomClass is a room, a presenter, a speaker view and attendees, with the ballots that the room has accepted.
type randomClass struct {
	t    *testing.T
	rnd  *rand.Rand
	now  time.Time
	log  []string
	room *room.Room

	secret             string
	stops              []draftStop
	presenter, speaker *device
	attendees          []*device
	made               int                           // stops and servers so far
	accepted           map[string]map[*device]string // by question
}

func (c *randomClass) fatalf(format string, args ...any) {
	c.t.Helper()
	c.t.Fatalf("%s\nafter: %s", fmt.Sprintf(format, args...), strings.Join(c.log[max(0, len(c.log)-12):], ", "))
}

// load starts the app in a tab, as a reload does.
func (c *randomClass) load(d *device) *device {
	c.room.Leave(d.id)
	d.Router = playerIn(func(name string) string { return d.tab[name] + d.local[name] })
	c.send(d, screen.Opened{Hash: d.url})
	c.connect(d)
	return d
}

func (c *randomClass) connect(d *device) {
	d.id, d.seen = 0, 0
	c.send(d, class.Connected{Run: d.Class.Model.Run})
	c.deliver(d)
}

// reconnect opens another connection. The room has not noticed that the old one is dead.
func (c *randomClass) reconnect(d *device) {
	c.send(d, class.Disconnected{Run: d.Class.Model.Run})
	c.send(d, class.Rejoin{})
	c.connect(d)
}

func (c *randomClass) open(secret, url string, local map[string]string) *device {
	return c.load(&device{local: local, tab: map[string]string{class.CodeKey: "ABC234", class.SecretKey: secret}, url: url})
}

func (c *randomClass) send(d *device, m screen.Msg) {
	c.now = c.now.Add(time.Second)
	for _, e := range d.Update(c.now, m) {
		switch e := e.(type) {
		case effect.Visit:
			d.url = e.Hash
			defer c.send(d, screen.Opened(e))
		case effect.Save:
			d.url = e.Hash
		case effect.Keep:
			map[bool]map[string]string{true: d.tab, false: d.local}[e.Tab][e.Name] = e.Text
		case effect.Get:
			if digest, ok := strings.CutPrefix(e.URL, class.URL+"/files/"); ok {
				defer c.send(d, effect.Got{What: e.What, Code: 200, Body: c.room.File(digest)})
			}
		case class.Send:
			if err := c.take(d, []byte(e.Text)); err != nil {
				c.fatalf("the room refuses %s: %v", e.Text, err)
			}
		}
	}
}

func (c *randomClass) take(d *device, message []byte) (err error) {
	if d.id != 0 {
		return c.room.Take(d.id, message, c.now)
	}
	from := netip.MustParseAddr("192.0.2.1")
	if err = c.room.Knock(from, c.now); err == nil {
		d.id, _, err = c.room.Join(message, from, c.now)
	}
	return err
}

func (c *randomClass) deliver(d *device) {
	if d.id == 0 {
		return
	}
	if frame, version := c.room.Frame(d.id); version != d.seen {
		d.seen = version
		c.send(d, class.Frame{Run: d.Class.Model.Run, Frame: frame})
	}
}

func (c *randomClass) settle() {
	for range 3 {
		for _, d := range append([]*device{c.presenter, c.speaker}, c.attendees...) {
			c.deliver(d)
		}
	}
}

func (c *randomClass) save() {
	text := "# Week 3\n\n"
	for _, s := range c.stops {
		text += s.String()
	}
	p, err := plan.Read(plan.Source{Name: "week3.md", Text: text + stopText("Quiz", "screen: quiz"), Lang: "en"})
	if err != nil {
		c.fatalf("%v", err)
	}
	c.room.SetPlan([]byte(p.JSON()), "")
}

// question returns the question that is open on a device, the key of its stop, and its name for the test.
func (d *device) question() (q quiz.Question, stop, name string) {
	q, inQuiz := d.Quiz.OpenQuestion()
	if !inQuiz && !d.QuestionOpen() {
		return q, "", ""
	}
	if !inQuiz {
		q = quiz.Question{Lesson: d.Head().Lesson, Gate: d.Gate()}
	}
	stop = q.Lesson.Items[1].Calls[0].Command.Key
	_, version, _ := strings.Cut(q.Gate.Options[0], " ")
	return q, stop, fmt.Sprintf("%s %s %t", stop, version, inQuiz)
}

// vote casts a ballot. The presenter does not hear of it at once.
func (c *randomClass) vote(d *device) {
	q, _, name := d.question()
	if _, _, asked := c.presenter.question(); name != asked {
		c.fatalf("the presenter asks %q, and an attendee sees %q", asked, name)
	}
	if name == "" || c.room.View(d.id).Revealed {
		return
	}
	option := c.rnd.IntN(len(q.Gate.Options))
	c.send(d, quiz.Answer{Option: option})
	if c.accepted[name] == nil {
		c.accepted[name] = map[*device]string{}
	}
	c.accepted[name][d] = q.Gate.Options[option]
}

// edit changes the plan, and reports whether the open question must stay as it is. It adds stops only above the
// presenter's, and moves none past it, so that the class is asked each question once.
func (c *randomClass) edit() (keepsQuestion bool) {
	_, asked, _ := c.presenter.question()
	done := min(c.presenter.Hash.Stop-1, len(c.stops))
	i := c.rnd.IntN(len(c.stops))
	s := &c.stops[i]
	kind := c.rnd.IntN(9)
	c.log = append(c.log, fmt.Sprintf("edit %d of %s", kind, s.key))
	switch kind {
	case 0:
		s.name++
	case 1:
		s.wording++
	case 2:
		s.before = c.rnd.IntN(3)
	case 3:
		s.after = c.rnd.IntN(3)
	case 4:
		s.name, s.after = s.name+1, c.rnd.IntN(3)
	case 5:
		s.options++
		return s.key != asked
	case 6:
		c.made++
		c.stops = slices.Insert(c.stops, c.rnd.IntN(done+1), draftStop{key: fmt.Sprint("new", c.made)})
	case 7:
		c.rnd.Shuffle(done, func(i, j int) { c.stops[i], c.stops[j] = c.stops[j], c.stops[i] })
	case 8:
		isShown := i == done || s.key == asked
		if !isShown && len(c.stops) > 2 && c.presenter.Hash.Page != "quiz" || asked != "" && !isShown {
			c.stops = slices.Delete(c.stops, i, i+1)
		}
	}
	return true
}

// restart replaces the server. The presenter opens its link in a new tab, before or after the attendees are back.
func (c *randomClass) restart(whileDown func()) {
	c.deliver(c.presenter) // a server that writes nothing to disk can keep only what has left it
	c.made++
	c.secret = fmt.Sprint("secret", c.made)
	c.room = room.New("ABC234", c.secret)
	whileDown()
	c.save()
	c.attendees = slices.DeleteFunc(c.attendees, func(*device) bool { return c.rnd.IntN(12) == 0 })
	back := []func(){func() { c.presenter = c.open(c.secret, "#", c.presenter.local) }}
	for _, d := range c.attendees {
		d.id = 0
		back = append(back, []func(){func() { c.reconnect(d) }, func() { c.load(d) }}[c.rnd.IntN(2)])
	}
	c.rnd.Shuffle(len(back), func(i, j int) { back[i], back[j] = back[j], back[i] })
	for _, f := range back {
		f()
	}
	c.speaker = c.open(c.secret, "#p=speaker", map[string]string{})
}

// disturb does something that must leave the open question as it is.
func (c *randomClass) disturb() {
	_, _, before := c.presenter.question()
	wasRevealed := c.room.View(c.presenter.id).Revealed
	keepsQuestion := true
	attendee := c.attendees[c.rnd.IntN(len(c.attendees))]
	disturbances := []struct {
		name string
		do   func()
	}{
		{"save", func() { keepsQuestion = c.edit(); c.save() }},
		{"save", func() { keepsQuestion = c.edit(); c.save() }},
		{"save and reload", func() { keepsQuestion = c.edit(); c.save(); c.load(c.presenter) }},
		{"presenter reloads", func() { c.load(c.presenter) }},
		{"presenter reconnects", func() { c.reconnect(c.presenter) }},
		{"attendee reloads", func() { c.load(attendee) }},
		{"attendee reconnects", func() { c.reconnect(attendee) }},
		{"restart", func() { c.restart(func() {}) }},
		{"save and restart", func() { c.restart(func() { keepsQuestion = c.edit() }) }},
	}
	d := disturbances[c.rnd.IntN(len(disturbances))]
	c.log = append(c.log, d.name)
	d.do()
	c.settle()
	if _, _, now := c.presenter.question(); keepsQuestion && now != before {
		c.fatalf("the open question was %q, and is %q", before, now)
	}
	if keepsQuestion && len(c.accepted[before]) > 0 && c.room.View(c.presenter.id).Revealed != wasRevealed {
		c.fatalf("the votes on %q were revealed: %t, and that has changed", before, wasRevealed)
	}
}

func (c *randomClass) isOver() bool {
	return c.presenter.Hash.Page == "quiz" && c.presenter.Quiz.Pace().IsOver
}

// checkResults compares the stored results with the accepted ballots.
func (c *randomClass) checkResults() {
	var stored struct {
		Classes []struct {
			Tallies []struct {
				InQuiz  bool
				Round   int
				Options []struct {
					Text  string
					Votes int
				}
			}
		}
	}
	_ = json.Unmarshal([]byte(c.presenter.local["informerscope.votes"]), &stored) // nothing is stored before the first step
	var got, want []string
	for _, class := range stored.Classes {
		for _, t := range class.Tallies {
			var ballots []string
			for _, o := range t.Options {
				ballots = append(ballots, slices.Repeat([]string{o.Text}, o.Votes)...)
			}
			if t.Round > 1 && strings.HasSuffix(ballots[0], " v0") {
				c.fatalf("a question that was asked once has round %d", t.Round)
			}
			got = append(got, fmt.Sprint(t.InQuiz, slices.Sorted(slices.Values(ballots))))
		}
	}
	for name, ballots := range c.accepted {
		want = append(want, fmt.Sprint(strings.HasSuffix(name, "true"), slices.Sorted(maps.Values(ballots))))
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		c.fatalf("the results are\n%q\nbut the room has accepted\n%q", got, want)
	}
}

func TestEveryAcceptedBallotIsInTheResultsOnce(t *testing.T) {
	ballots := 0
	for seed := range uint64(16) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c := &randomClass{t: t, rnd: rand.New(rand.NewPCG(seed, 1)), now: start, secret: "secret", accepted: map[string]map[*device]string{}}
			c.room, c.stops = room.New("ABC234", c.secret), []draftStop{{key: "a"}, {key: "b"}, {key: "c", wording: 100}}
			c.save()
			c.presenter = c.open(c.secret, "#motion=none", map[string]string{})
			c.send(c.presenter, screen.Key{Name: "p"})
			c.speaker = c.open(c.secret, "#p=speaker", map[string]string{})
			for turns := 0; !c.isOver(); turns++ {
				if turns > 200 {
					c.fatalf("the class never ends, and is at %s", c.presenter.url)
				}
				for len(c.attendees) < 4 {
					c.attendees = append(c.attendees, c.open("", []string{"#", "#lang=zh"}[len(c.attendees)%2], map[string]string{}))
				}
				c.settle()
				for _, d := range c.attendees {
					if c.rnd.IntN(3) == 0 {
						c.vote(d)
					}
				}
				if c.rnd.IntN(2) == 0 {
					c.disturb()
				} else {
					c.log = append(c.log, "next")
					c.send([]*device{c.presenter, c.speaker}[c.rnd.IntN(2)], pageDown)
				}
				c.settle()
				c.checkResults()
			}
			for _, accepted := range c.accepted {
				ballots += len(accepted)
			}
		})
	}
	if !t.Failed() && ballots < 120 {
		t.Errorf("only %d ballots were cast", ballots)
	}
}
