package pipeline

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// rooms are the stages of a wide window, a 700 px post, a 640×360 embed and a phone.
var rooms = []struct {
	w, h float64
	lang string
}{{920, 504, "en"}, {684, 380, "zh"}, {624, 252, "en"}, {374, 448, "zh"}}

func viewIn(room int, plan string, steps []Step) View {
	v := View{Plan: plan, TextSize: 13, Text: text.For(rooms[room].lang).Text, Options: Options{W: rooms[room].w, H: rooms[room].h}}
	v.Sizer = &Sizer{Enlarge: true, Steps: func() []Step { return steps }}
	if v.roomy() {
		v.TextSize = 14
	}
	return v
}

func stepsOf(t *testing.T, l *scenarios.Lesson, engine string) (steps []Step) {
	t.Helper()
	var prev *state.State
	run, err := l.Play(engine, func(_ int, s *state.State, _, _ int, _ *scenarios.Run) {
		steps = append(steps, Step{State: s.Clone(), Prev: prev})
		prev = steps[len(steps)-1].State
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(run.Recorder.Components()) > 1 {
		return nil // a control loop has another diagram
	}
	for i := range steps {
		steps[i].Now, steps[i].Began, steps[i].Subject = run.Steps[i].At, run.Steps[max(0, i-1)].At, l.Items[i].Subject
	}
	return steps
}

// checkMotion checks every step in every room, and returns the number of trips.
func checkMotion(t *testing.T, name, plan string, steps []Step) (trips int) {
	t.Helper()
	for room := range rooms {
		v := viewIn(room, plan, steps)
		for n := 1; n < len(steps); n++ {
			m := motionOf(steps[n], v)
			faults := m.GeometryFaults()
			if fault := m.orderFault(); fault != "" && !m.isSample() {
				faults = append(faults, fault)
			}
			if fault := m.truthFault(); fault != "" {
				faults = append(faults, fault)
			}
			if faults != nil {
				t.Errorf("%s, step %d, %s at %v px: %s", name, n, plan, v.W, faults[0])
			}
			trips += len(m.Trips())
		}
	}
	return trips
}

func pipelineLessons(t *testing.T) (all []*scenarios.Lesson) {
	all = append(all, scenarios.List()...)
	figures, _ := filepath.Glob("../../figure/catalog/scenarios/*.iq")
	if len(figures) == 0 {
		t.Fatal("the gallery has moved")
	}
	for _, name := range figures {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if l := parsed(t, name, string(source)); l.Structure() == "" { // only a close-up draws a lone structure
			all = append(all, l)
		}
	}
	return all
}

func parsed(t *testing.T, name, source string) *scenarios.Lesson {
	t.Helper()
	l, err := scenarios.Parse(name, source)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestTokensOfEveryLessonKeepToTheirTracks(t *testing.T) {
	trips := 0
	for i, l := range pipelineLessons(t) {
		if testing.Short() && i%10 != 0 {
			continue
		}
		for _, engine := range l.Engines {
			trips += checkMotion(t, l.ID+" on "+engine, viewname.Around(l.View), stepsOf(t, l, engine))
		}
	}
	if t.Logf("%d trips", trips); trips < 200 {
		t.Error("too few tokens moved")
	}
}

// randomScenario returns some steps of one to four random commands.
func randomScenario(t *testing.T, seed uint64) (steps []Step) {
	dice := rand.New(rand.NewPCG(84, seed))
	pick := func(from ...int) int { return from[dice.IntN(len(from))] }
	c := system{objects: pick(2, 3, 6, 17), indexes: pick(0, 1, 2), handlers: pick(1, 1, 2), workers: pick(1, 2, 3, 12),
		engine: []string{"classic", "ordered", "atomic"}[dice.IntN(3)], queue: []string{"", "", sim.PriorityQueue}[dice.IntN(3)],
		name: nameStyles[dice.IntN(4)]}
	w, do := c.start(t)
	for i := range c.objects {
		do(fmt.Sprintf("create %s@%d node-a", c.name(i), i+1))
	}
	steps = []Step{{State: simtest.Fold(w)}}
	do("start")
	do("run until idle")
	for rv := 100; len(steps) < 12; {
		steps = append(steps, Step{State: simtest.Fold(w), Prev: steps[len(steps)-1].State})
		for range 1 + dice.IntN(4) {
			rv++
			key, worker := c.name(dice.IntN(c.objects)), fmt.Sprint("W", 1+dice.IntN(min(c.workers, 3)))
			update := fmt.Sprintf("update %s@%d node-%c", key, rv, 'a'+dice.IntN(3))
			commands := []string{update, update, "delete " + key, "run until idle", "run until idle", "reflector read", "Add " + key,
				worker + " Get", worker + " Get", worker + " fail", worker + " ok", fmt.Sprintf("AddAfter %s %ds", key, 1+dice.IntN(9)),
				fmt.Sprintf("run until t=%ds", len(steps))}
			do(commands[dice.IntN(len(commands))])
		}
	}
	return steps
}

func TestTokensOfRandomScenariosKeepToTheirTracks(t *testing.T) {
	seeds, trips := uint64(48), 0
	if testing.Short() {
		seeds = 3
	}
	for seed := range seeds {
		plan := []string{All, Workqueue, FIFO, All, Store, Heap, All, Tree}[seed%8]
		trips += checkMotion(t, fmt.Sprint("seed ", seed), plan, randomScenario(t, seed))
	}
	if t.Logf("%d trips", trips); trips < 200 {
		t.Error("too few tokens moved")
	}
}

func TestAMotionStartsFromThePreviousStep(t *testing.T) {
	checked := 0
	for i, l := range pipelineLessons(t) {
		if testing.Short() && i%10 != 0 {
			continue
		}
		steps := stepsOf(t, l, l.Engines[len(l.Engines)-1])
		for room := range rooms {
			v := viewIn(room, viewname.Around(l.View), steps)
			for n := 1; n < len(steps); n++ {
				m := motionOf(steps[n], v)
				if !m.startsWithATrip() {
					continue
				}
				checked++
				if fault := m.startFault(Draw(steps[n-1], v)); fault != "" {
					t.Errorf("%s, step %d at %v px: %s", l.ID, n, v.W, fault)
				}
			}
		}
	}
	if t.Logf("%d motions", checked); checked < 50 {
		t.Error("too few motions start with a trip")
	}
}
