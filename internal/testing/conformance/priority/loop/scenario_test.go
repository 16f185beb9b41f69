package loop

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
)

const root = "../../../../.."

var updateFlag = flag.Bool("lessons.update", false, "write scenarios/verified.loop.txt")

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	// Scripts panic on purpose, and the default error handler keeps a timestamp from outside the bubble.
	utilruntime.PanicHandlers, utilruntime.ErrorHandlers = nil, nil
	m.Run()
}

// simulation is what the simulator did with a scenario.
type simulation struct {
	program *script.Program
	initial *script.Variant
	queue   string
	history []*engine.Record
	steps   []step

	run       *scenarios.Run
	afterStep func() // if set, verify calls it at the end of each step
}

// step is the simulator's state at the end of a scenario step.
type step struct {
	at       time.Duration
	records  int
	objects  string
	due      map[string]time.Duration // the next action of each actor that has one
	timerDue bool
	halted   bool
	queued   map[string]int // by controller
	failures map[string]string
}

func stateOf(w *sim.World) step {
	e := w.Loop()
	looping, _ := e.Looping()
	s := step{
		at: time.Duration(w.Now()), records: len(e.History()), objects: string(e.Server().AppendFingerprint(nil)), halted: looping != "",
		due: map[string]time.Duration{}, queued: map[string]int{}, failures: map[string]string{},
	}
	for _, a := range e.Actors() {
		if at, _, ok := a.Next(); ok {
			s.due[a.Name] = time.Duration(at)
			s.timerDue = s.timerDue || a.Role == engine.Timer && at <= w.Now()
		}
	}
	for _, c := range e.Variant().Controllers {
		view := func(name string) string { return e.Value(must(engine.ParseView(e.Program(), c.Name+"."+name)), 0) }
		s.queued[c.Name], s.failures[c.Name] = len(strings.Fields(strings.Trim(view("q"), "[]"))), view("rq")
	}
	return s
}

// simulate plays a scenario on its newest informer engine. It ignores the scenario's assertions,
// so that only controller-runtime judges the result.
func simulate(t *testing.T, l *scenarios.Lesson) *simulation {
	informer := l.Engines[len(l.Engines)-1]
	s := &simulation{program: l.Program(), initial: l.Program().Variant(l.Config(informer).Variant), queue: l.Queue()}
	run, err := l.Play(informer, func(_ int, _ *state.State, _, _ int, r *scenarios.Run) { s.steps = append(s.steps, stateOf(r.World)) })
	if err != nil {
		t.Fatal(err)
	}
	s.run = run
	s.history, s.steps = run.World.Loop().History(), append(s.steps, stateOf(run.World))
	return s
}

var declaresController = regexp.MustCompile(`(?m)^controller \S+ \{`)

// scenarioFiles returns the control loop lessons, figures, exercises and test scenarios. An exercise
// is returned twice: with its solution and with its starting code.
func scenarioFiles(t *testing.T) (all []*scenarios.Lesson) {
	for _, dir := range []string{"testdata", root + "/scenarios", root + "/core/controlloop", root + "/internal/figure/catalog"} {
		check(filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(path) != ".iq" {
				return err
			}
			switch text, name := string(must(os.ReadFile(path))), filepath.Base(path); {
			case !declaresController.MatchString(text):
			case scenarios.IsExercise(text):
				x := must(scenarios.ParseExercise(name, text))
				all = append(all, x.Lesson, must(x.Attempt(x.Starter())).Lesson)
			default:
				all = append(all, must(scenarios.Parse(name, text)))
			}
			return nil
		}))
	}
	if len(all) == 0 {
		t.Fatal("found no control loop scenario")
	}
	return all
}

func TestScenarioFiles(t *testing.T) {
	var proof []string
	for _, l := range scenarioFiles(t) {
		t.Run(l.ID, func(t *testing.T) {
			compared := 0
			for _, queue := range l.Queues {
				compared += simulate(t, l.On(queue)).verify(t)
			}
			if lesson := scenarios.Find(l.ID); lesson != nil && lesson.Fingerprint() == l.Fingerprint() {
				proof = append(proof, l.ProofLine(l.Engines[len(l.Engines)-1], l.Library().Version, compared))
			}
		})
	}
	lessons := 0
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			lessons++
		}
	}
	versions.Prove(t.Errorf, root+"/scenarios/verified.loop.txt", proof, lessons, *updateFlag && !t.Failed())
}

// A replay skips the sync polls and relies on realController.synced. Here the polls run.
func TestWorkersWaitForEveryInformer(t *testing.T) {
	const body = "Reconcile {\nreturn\n}\n}\n"
	p := must(script.Parse("controller pod {\nFor Pod\n" + body + "controller secret {\nFor Secret\n" + body))
	synctest.Test(t, func(t *testing.T) {
		m := newManager(p, p.Variants[0], "priority", &server{}, nil)
		m.server.Create(&apiserver.Object{Kind: "Pod", Name: "a"})
		m.start(false)
		defer m.stop()
		expect := func(after string, want ...bool) {
			time.Sleep(time.Second)
			synctest.Wait()
			for i, c := range m.controllers {
				if started := c.queue.idle.waiting.Load() > 0; started != want[i] || c.synced() != want[i] {
					t.Errorf("after %s: %s has started=%v and synced=%v, want %v", after, c.Name, started, c.synced(), want[i])
				}
			}
		}
		list := func(f *informer) {
			f.receiveList()
			f.processUntil(f.HasSynced)
		}
		list(m.informers["Secret"])
		expect("the Secret list", false, false)
		list(m.informers["Pod"])
		expect("the Pod list", false, true)
		m.controllers[0].watches[0].take("a")
		expect("the Pod handler", true, true)
	})
}
