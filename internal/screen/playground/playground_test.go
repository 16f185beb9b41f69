package playground

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// testStage is a playground with a single pipeline, on a stage of some size.
type testStage struct {
	t *testing.T
	*timeline.Session
	Model
	lang, plan, object string
	w, h               float64
	allow              []string
	isPhone            bool
}

func newStage(t *testing.T, set settings.Settings, commands ...string) *testStage {
	t.Helper()
	session, err := NewSession(sim.Newest(), set)
	if err != nil {
		t.Fatal(err)
	}
	s := &testStage{t: t, Session: session, lang: "en", plan: pipeline.Workqueue, w: 1310, h: 480}
	s.run(commands...)
	return s
}

func fresh(t *testing.T, commands ...string) *testStage {
	t.Helper()
	return newStage(t, settings.WithObjects(settings.ClientGo()), commands...)
}

func (s *testStage) run(commands ...string) {
	s.t.Helper()
	for _, command := range commands {
		line, err := sim.ParseLine(command)
		if err == nil {
			_, err = s.Do(s.Branch().Last(), line)
		}
		if err != nil {
			s.t.Fatalf("%s: %v", command, err)
		}
	}
}

func sayIn(lang string) Say {
	return func(key string, args ...string) string { return text.In(lang, key, args...) }
}

// show returns the controls at the newest step, with the diagram below them.
func (s *testStage) show() (*Controls, []draw.Shape) {
	b, say := s.Branch(), sayIn(s.lang)
	actions := Pipeline{State: b.Line.At(b.Last()), Now: b.World.Now(), Cluster: b.World.Cluster() != nil, Allow: s.allow, Fresh: b.Last() == 0,
		Keys: []string{"web", "a"}, Key: "web", Names: []string{"web", "db", "p1"}, Object: s.object, Say: say}
	v := scene.View{Plan: s.plan, Text: say, Now: actions.Now, Options: pipeline.Options{W: s.w, H: s.h, Links: true, Controls: actions.Room()}}
	if s.isPhone {
		v.Layout, v.Options = scene.Phone, pipeline.Options{Controls: pipeline.Controls{Areas: true}}
	}
	if b.Last() > 0 {
		v.Prev = b.Line.At(b.Last() - 1)
	}
	v.Options.Controls.Cluster = actions.Cluster
	shapes := scene.Build(actions.State, v)
	slots := unscaledSlots(shapes, s.w, s.h)
	return &Controls{Model: s.Model, Groups: actions.Groups(slots), Slots: slots, ByPart: s.isPhone, Say: say}, shapes
}

// unscaledSlots returns the slots in the coordinates of the shapes.
func unscaledSlots(shapes []draw.Shape, w, h float64) []Slot {
	slots := Slots(shapes, w, h, w+2*scene.Margin, h+2*scene.Margin)
	for i := range slots {
		slots[i].X -= scene.Margin
		slots[i].Y -= scene.Margin
	}
	return slots
}

func (s *testStage) controls() *Controls {
	c, _ := s.show()
	return c
}

// buttons returns the visible buttons and menus below some nodes.
func buttons(nodes ...*dom.Node) (all []*dom.Node) {
	for _, n := range nodes {
		switch {
		case n.Has("hidden"):
		case n.Tag() == "button", n.Tag() == "select":
			all = append(all, n)
		default:
			all = append(all, buttons(n.Children()...)...)
		}
	}
	return all
}

func acts(c *Controls) (all []string) {
	for _, b := range buttons(c.Overlay(), c.List()) {
		act, _ := b.Lookup("data-act")
		all = append(all, act)
	}
	return all
}

// reachable returns the commands that a user can reach by choosing parts and opening menus.
func reachable(c *Controls) (all []sim.Command) {
	seen := map[[2]string]bool{}
	var visit func(Model)
	visit = func(m Model) {
		shown := [2]string{m.Part, m.Menu}
		if seen[shown] {
			return
		}
		seen[shown] = true
		c.Model = m
		for _, b := range buttons(c.Overlay(), c.List()) {
			if b.Tag() == "select" {
				continue
			}
			msg, next := b.Handler("click")(dom.Event{}), m
			if do, ok := msg.(Do); ok {
				all = append(all, do.Command)
			}
			next.Update(msg)
			visit(next)
		}
	}
	visit(c.Model)
	return all
}

func TestAFreshPlaygroundHasTwoObjectsAndOneSuggestion(t *testing.T) {
	s := fresh(t)
	c := s.controls()
	want := "update-web delete-web update-db delete-db create partition more-watch key add more-queue add-after get-W1 get-W2"
	if got := strings.Join(acts(c), " "); got != want {
		t.Errorf("the tab order is\n%s, want\n%s", got, want)
	}
	var suggested []string
	for _, b := range buttons(c.Overlay()) {
		if class, _ := b.Lookup("class"); class == "suggested" {
			title, _ := b.Lookup("title")
			suggested = append(suggested, title)
		}
	}
	if !slices.Equal(suggested, []string{"update web"}) {
		t.Errorf("suggested are %q, want update web", suggested)
	}
	if now := s.Branch().Line.At(0); len(now.Queue) != 0 || len(now.Store.Items) != 2 || now.At != 0 {
		t.Errorf("it starts at %d ns with %d queued keys and %d cached objects, want 0, 0 and 2", now.At, len(now.Queue), len(now.Store.Items))
	}
}

func TestAnActionIsShownOnlyWhenItIsPossible(t *testing.T) {
	for _, c := range []struct{ commands, shown, hidden string }{
		{"Add a; W1 Get", "done-W1 fail-W1 more-worker:W1 get-W2", "get-W1 done-W2"},
		{"W1 Get", "get-W2", "get-W1 done-W1"},
		{"partition", "heal", "partition"},
		{"delete web", "update-db create", "update-web delete-web"},
		{"Add a; W1 Get; W1 panic", "restart", "update-web add add-after get-W2 done-W1"},
	} {
		got := acts(fresh(t, strings.Split(c.commands, "; ")...).controls())
		for _, act := range strings.Fields(c.shown + " " + c.hidden) {
			if want := slices.Contains(strings.Fields(c.shown), act); slices.Contains(got, act) != want {
				t.Errorf("after %q, %s is shown: %v, want %v", c.commands, act, !want, want)
			}
		}
	}
}

func TestEveryButtonOfTheSimulatorIsReachable(t *testing.T) {
	for _, plan := range append([]string{"phone"}, scene.Plans...) {
		var commands []sim.Command
		for _, command := range []string{"W1 Get", "partition", "Pause"} {
			s := fresh(t, "Add a", command)
			if s.isPhone = plan == "phone"; !s.isPhone {
				s.plan = plan
			}
			commands = append(commands, reachable(s.controls())...)
		}
		for _, group := range []sim.Group{sim.AtQueue, sim.AtWorker, sim.AtServer} {
			for _, b := range sim.Buttons(group) {
				matches := func(c sim.Command) bool {
					hasArguments := c.After == b.Command.After && c.Code == b.Command.Code && c.Text == b.Command.Text
					return c.Verb == b.Command.Verb && hasArguments && (c.Actor != "") == (group == sim.AtWorker)
				}
				if !slices.ContainsFunc(commands, matches) {
					t.Errorf("%s: %s of the %s cannot be reached", plan, b.Act, group.Name())
				}
			}
		}
	}
}

func TestTheSimulatorAcceptsEveryOfferedAction(t *testing.T) {
	for seed := range uint64(6) {
		random := rand.New(rand.NewPCG(seed, 0))
		s := newStage(t, settings.WithObjects(settings.Settings{}).With("queue", sim.Queues()[seed%2]))
		for range 40 {
			commands := reachable(s.controls())
			for _, c := range commands {
				if err := s.Branch().World.Refuses(c); err != nil {
					t.Fatalf("seed %d, step %d: %s is offered, but: %v", seed, s.Branch().Last(), c, err)
				}
			}
			s.run(commands[random.IntN(len(commands))].String())
			if s.Branch().World.Refuses(Deliver) == nil {
				s.run(Deliver.String())
			}
		}
	}
}

// exerciseStage returns an exercise with a single pipeline at its start.
func exerciseStage(t *testing.T, x *scenarios.Exercise) *testStage {
	t.Helper()
	w, err := x.Begin(x.Engines[len(x.Engines)-1])
	if err != nil {
		t.Fatal(err)
	}
	line := timeline.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, name := range x.Workers {
			s.AddWorker(name)
		}
	})
	return &testStage{t: t, Session: timeline.NewSession(w, line, []sim.Point{w.Point()}, false), lang: "en", plan: x.View, w: 958, h: 480, allow: x.Allow}
}

func TestAnExerciseShowsItsCommandsAndNoOthers(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		if x.Program() != nil {
			continue
		}
		s := exerciseStage(t, x)
		for _, line := range x.Solution() {
			c, shapes := s.show()
			checkSlots(t, x.ID, c, shapes, s.w, s.h)
			offered := reachable(c)
			if i := slices.IndexFunc(offered, func(c sim.Command) bool { return !slices.Contains(x.Allow, c.Verb) }); i >= 0 {
				t.Errorf("%s offers %s", x.ID, offered[i])
			}
			isOffered := slices.ContainsFunc(offered, func(c sim.Command) bool { return c.Verb == line.Verb && c.Actor == line.Actor })
			if slices.Contains(x.Allow, line.Verb) && !isOffered {
				t.Errorf("%s does not offer %s at step %d", x.ID, line, s.Branch().Last())
			}
			s.run(line.String())
		}
	}
}

func TestTheFocusStaysNearAButtonThatIsGone(t *testing.T) {
	for _, c := range []struct{ commands, slot, was, want string }{
		{"Add a", "queue", "add", "add"},
		{"Add a; W1 Get", "worker:W1", "get-W1", "done-W1"},
		{"Add a; W1 Get; W1 Done", "worker:W1", "done-W1", "get-W1"},
		{"W1 Get", "worker:W1", "get-W1", "add"},
		{"partition", "watch", "partition", "heal"},
		{"delete db", "object:db", "delete-db", "create"},
	} {
		got := fresh(t, strings.Split(c.commands, "; ")...).controls().Refocus(Focused{ID: idPrefix + c.was, Slot: c.slot})
		if got != idPrefix+c.want {
			t.Errorf("after %q the focus goes from %s to %s, want %s", c.commands, c.was, got, c.want)
		}
	}
	s := fresh(t)
	s.Update(ShowMenu{"queue"})
	if got := s.controls().Refocus(Focused{ID: idPrefix + "more-queue", Slot: "queue"}); got != idPrefix+"add-limited" {
		t.Errorf("an open menu gives the focus to %s, want its first action", got)
	}
	s.Update(Do{})
	if got := s.controls().Refocus(Focused{ID: idPrefix + "forget", Slot: "queue", InMenu: true}); got != idPrefix+"more-queue" {
		t.Errorf("a closed menu gives the focus to %s, want its button", got)
	}
}

func TestATapListsTheActionsOfItsPart(t *testing.T) {
	s := fresh(t, "Add a", "W1 Get")
	s.isPhone = true
	_, shapes := s.show()
	const chooser = "part-server part-watch part-queue part-workers "
	for hit, want := range map[string]string{
		"obj:server:db":   "pod update-web delete-web create",
		"zone:area:watch": "partition more-watch",
		"key:a":           "key add more-queue add-after",
		"base:W2":         "done-W1 fail-W1 more-worker:W1 get-W2",
	} {
		s.Update(ShowPart{PartAt(shapes, hit)})
		if got := strings.Join(acts(s.controls()), " "); got != chooser+want {
			t.Errorf("a tap on %s lists %s, want %s", hit, got, chooser+want)
		}
	}
}

func TestTheChosenObjectHasButtonsAmongMany(t *testing.T) {
	s := fresh(t)
	for i := range 20 {
		s.run(fmt.Sprint("create p", i))
	}
	s.object = "p17"
	if got := acts(s.controls()); !slices.Contains(got, "update-p17") || !slices.Contains(got, ObjectChoice) {
		t.Errorf("the controls are %s, want update-p17 and the menu of objects", got)
	}
}

func TestOnlyAWriteAndItsRunAreADelivery(t *testing.T) {
	s := fresh(t, "update web")
	if !NeedsDelivery(sim.Command{Verb: "update"}, s.Branch().World) {
		t.Error("a write needs no delivery")
	}
	s.run(Deliver.String(), "Add a", Deliver.String())
	for n, want := range []bool{false, false, true, false, false} {
		if got := IsDelivery(s.Branch(), n); got != want {
			t.Errorf("step %d is a delivery: %v, want %v", n, got, want)
		}
	}
	if queue := s.Branch().Line.At(2).Queue; len(queue) != 1 {
		t.Errorf("the delivery queued %d keys, want 1", len(queue))
	}
}
