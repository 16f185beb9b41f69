package loop_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// rooms are the stages of a wide window, a 700 px post, a 640×360 embed and a phone.
var rooms = []loop.View{
	{Layout: scene.Wide, W: 880, H: 440, Lang: "en"},
	{Layout: scene.Wide, W: 700, H: 380, Lang: "zh"},
	{Layout: scene.Embed, Lang: "en"},
	{Layout: scene.Phone, Lang: "zh"},
}

func motionOf(d *loop.Diagram) motiontest.Motion {
	return motiontest.Motion{Still: d.Shapes, Moves: d.Trips()}
}

// stations returns the itinerary without the numbers of its components.
func stations(m motiontest.Motion) string {
	return regexp.MustCompile(` \d+\b`).ReplaceAllString(m.Itinerary(), "")
}

func isSample(m motiontest.Motion, lang string) bool {
	says := func(move diagram.Move) bool {
		return strings.Contains(words(move.Shapes, ""), text.In(lang, "loop.sample"))
	}
	return slices.ContainsFunc(m.Moves, says)
}

// visit returns the box to which an event brings a token, or "".
func visit(e trace.Event) string {
	switch e.Op {
	case trace.StorePut:
		if isResync := e.A == e.B; !isResync {
			return pipeline.InformerBox
		}
	case trace.StoreDel:
		return pipeline.InformerBox
	case trace.QueueAdd, trace.HeapAdd:
		if staysAside := e.Op == trace.QueueAdd && e.Actor == 0; !staysAside {
			return pipeline.QueueBox
		}
	case trace.QueueGet:
		return pipeline.QueueBox
	case trace.CacheGet:
		return pipeline.WorkersPart
	}
	return ""
}

// orderFault returns the first event whose token does not arrive in its box after those of the events before it.
func orderFault(at loop.Moment, d *loop.Diagram, m motiontest.Motion) string {
	rec, trips := at.System.Recorder(), m.Trips()
	for seq := at.From + 1; seq <= at.To; seq++ {
		e := rec.Event(seq)
		box, isVisit := d.Parts[visit(e)]
		if !isVisit {
			continue
		}
		key := at.TokenKey(rec.ComponentOf(e.Part), rec.Text(e.Key))
		i := slices.IndexFunc(trips, func(trip diagram.Move) bool {
			end := trip.Path[len(trip.Path)-1]
			return trip.Shapes[0].Key == key && box.Overlaps(layout.Square(layout.Point{X: end.X, Y: end.Y}, 1))
		})
		if i < 0 {
			return fmt.Sprintf("%v does not bring %s to %s: %s", e.Op, key, visit(e), stations(m))
		}
		trips = trips[i+1:]
	}
	return ""
}

// agrees reports whether the drawn objects and keys are those of the core after an event.
func agrees(shapes []draw.Shape, at loop.Moment, seq uint64) bool {
	rec := at.System.Recorder()
	for i := range shapes {
		s := &shapes[i]
		hit, _ := loop.Target(s.ID)
		if !diagram.IsBody(s) || hit.Kind != "obj" && hit.Kind != "key" {
			continue
		}
		core := at.System.At(hit.Component, seq)
		key, _ := rec.Lookup(hit.Key)
		if hit.Kind == "key" {
			k, _ := core.Key(key)
			_, waits := core.Waiting(key)
			if k.Bits == 0 && !waits {
				return false
			}
			continue
		}
		it, exists := core.Store.Get(key)
		if !exists {
			it, exists = core.Server.Objects.Get(key)
		}
		label := words(shapes, s.ID+"\x00") + " "
		hasOtherVersion := strings.Contains(label, "@") && !strings.Contains(label, "@"+rec.Object(it.Object).RV+" ")
		if exists != s.Fill.IsToken() && s.H >= diagram.SmallToken || hasOtherVersion {
			return false
		}
	}
	return true
}

// truthFault checks that the states of a motion are states of the core, in their order.
func truthFault(at loop.Moment, m motiontest.Motion) string {
	seq := at.From
	for i := range m.Moves {
		for hold := &m.Moves[i]; hold.Kind == diagram.Hold && !agrees(hold.Shapes, at, seq); {
			if seq++; seq > at.To {
				return "a state never occurred: " + words(hold.Shapes, "")
			}
		}
	}
	return ""
}

// checkMotion checks every step in every room, and returns the number of trips.
func checkMotion(t *testing.T, name string, line *timeline.Timeline) (trips int) {
	t.Helper()
	for room, v := range rooms {
		for n := 1; n <= line.Last(); n++ {
			at := line.Loop(n, 0)
			d := loop.Build(at, v)
			m := motionOf(d)
			faults := m.GeometryFaults()
			if room == 0 && !isSample(m, v.Lang) {
				faults = append(faults, orderFault(at, d, m))
			}
			if room == 0 {
				faults = append(faults, truthFault(at, m))
			}
			if fault := cmp.Or(faults...); fault != "" {
				t.Errorf("%s, step %d at %v px: %s", name, n, d.W, fault)
			}
			trips += len(m.Trips())
		}
	}
	return trips
}

func TestTokensOfEveryLessonKeepToTheirTracks(t *testing.T) {
	trips, i := 0, 0
	eachLoopLesson(t, func(l *scenarios.Lesson, line *timeline.Timeline) {
		if i++; !testing.Short() || i%10 == 0 {
			trips += checkMotion(t, l.ID, line)
		}
	})
	if t.Logf("%d trips", trips); trips < 200 {
		t.Error("too few tokens moved")
	}
}

func randomScenario(seed uint64) string {
	dice := rand.New(rand.NewPCG(86, seed))
	pick := func(from ...string) string { return from[dice.IntN(len(from))] }
	name := pick("a", "web-", "prometheus-kube-prometheus-stack-alertmanager-")
	source := "id: random\n\nkind Widget spec.x:int status.seen:int\nobject Widget " + name + "{1.." + pick("2", "3", "6", "17") + "}\n" +
		"controller widget {\nFor Widget" + pick("", " with GenerationChanged") + "\n" + pick("", "Owns Pod\n") +
		"MaxConcurrentReconciles " + pick("1", "2", "12") + "\nReconcile {\nw = Get Widget\n" +
		pick("", "try Create Pod name=name owner=w\n") + "w.status.seen = w.spec.x\nStatus.Update w\n" +
		pick("return", "Sleep 1s", "return RequeueAfter 3s") + "\n}\n}\n" +
		pick("", "controller audit {\nFor Widget\nReconcile {\nw = Get Widget\n}\n}\n") + "\nstart\n"
	for i := range 12 {
		patch := fmt.Sprintf("kubectl patch Widget %s%s spec.x=%d", name, pick("1", "2"), i)
		source += pick(patch, patch, patch, "run for 1s", "run for 1s", "run for 2s", "lag Widget 2s", "restart", "resync",
			fmt.Sprintf("kubectl create Widget extra-%d\nrun for 1s\nkubectl delete Widget extra-%[1]d", i)) + "\n"
	}
	return source
}

func TestTokensOfRandomScenariosKeepToTheirTracks(t *testing.T) {
	seeds, trips := uint64(24), 0
	if testing.Short() {
		seeds = 2
	}
	for seed := range seeds {
		trips += checkMotion(t, fmt.Sprint("seed ", seed), play(t, randomScenario(seed)))
	}
	if t.Logf("%d trips", trips); trips < 200 {
		t.Error("too few tokens moved")
	}
}

func TestEachIdeaHasItsTrip(t *testing.T) {
	const lap = "web queue>worker, web worker>server, web server>watch, web watch>cache, web cache>gate, web handler>add, web worker>held, web held>queue, "
	for _, c := range []struct {
		idea, id string
		step     int
		want     string // a regular expression
	}{
		{"a write comes back as an event", "status-loop", 2, "^web worker>server, web server>watch$"},
		{"a read comes from the cache", "status-loop", 4, "web queue>worker, web cache>read$"},
		{"a hot loop circles", "status-loop", 6, lap + lap[:len(lap)-2]},
		{"a filtered event ends at the gate", "status-loop", 11, "^web watch>cache, web cache>gate$"},
		{"a child's event becomes its owner's key", "owns", 7, "web-0 cache>gate, web handler>add, web worker>held$"},
		{"a conflict bounces back", "conflict", 8, "web worker>door, web door>request, web worker>add, web add>heap, web heap>add, web add>queue"},
	} {
		for _, v := range rooms {
			got := stations(motionOf(loop.Build(lesson(t, c.id).Loop(c.step, 0), v)))
			if !regexp.MustCompile(c.want).MatchString(got) {
				t.Errorf("%s, layout %d: the trips are %s", c.idea, v.Layout, got)
			}
		}
	}
}

func TestBoxesStayStillWhileThePartsDo(t *testing.T) {
	for _, id := range []string{"owns", "status-loop", "duplicate-children", "conflict"} {
		line := lesson(t, id)
		for _, v := range rooms {
			first := loop.Build(line.Loop(1, 0), v).Parts
			for n := 2; n <= line.Last(); n++ {
				if got := loop.Build(line.Loop(n, 0), v).Parts; !maps.Equal(got, first) {
					t.Errorf("%s, step %d: the boxes moved from %v to %v", id, n, first, got)
				}
			}
		}
	}
}

func TestActsMakeTheSameFramesInAnyOrder(t *testing.T) {
	dice, line := rand.New(rand.NewPCG(86, 0)), lesson(t, "owns")
	several := 0
	for n := 1; n <= line.Last(); n++ {
		pic := loop.Build(line.Loop(n, 0), loop.View{}).Picture()
		moves, acts := pic.Trips(), pic.Acts()
		several += min(len(acts)-1, 1)
		frames := diagram.NewSequence(pic.Shapes, acts)
		for range 8 {
			ms := dice.Float64() * frames.Ms * 1.1
			if got, want := fmt.Sprint(frames.Frame(ms).Shapes), fmt.Sprint(diagram.At(pic.Shapes, moves, ms)); got != want {
				t.Fatalf("step %d at %v ms:\n%s\nwant\n%s", n, ms, got, want)
			}
		}
	}
	if several < 3 {
		t.Errorf("only %d steps have several acts", several)
	}
}
