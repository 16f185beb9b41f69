// Package start is "Start here": three short lessons for a reader who has only used kubectl.
//
// Each step runs its own simulation of one controller. The picture shows only the parts that the
// captions have introduced, and every number in it comes from the simulator. The model does no
// I/O: [Page] calls Do and Tick, and displays the result of View.
package start

import (
	_ "embed" // program.txt
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/loop"
)

// PageName is the value of the URL parameter p that opens the lessons.
const PageName = "start"

// In a class plan, the last step opens the lesson with the full diagram, at the step that introduces its parts.
const (
	Onward     = "control-loop"
	OnwardStep = 1
)

// Pace is the shortest time between two calls of Tick.
const Pace = 800 * time.Millisecond

// The actions of a view's buttons. The host handles Back and Next.
const (
	Back       = "back"
	Next       = "next"
	Change     = "change" // followed by a space and the Pod's position; every step that offers Delete offers it
	Delete     = "delete" // the last Pod, unless a space and a position follow
	Fewer      = "fewer"
	More       = "more"
	Power      = "power"      // stops or starts the controller
	Connection = "connection" // cuts or restores the watch
)

// The range of the number of Pods that the reader can ask for.
const minPods, maxPods = 1, loop.IntroPods

//go:embed program.txt
var program string

// Model is the state of one step.
type Model struct {
	// N is the number of the step, counted from 0 across all lessons.
	N int

	step
	world *sim.World
	err   error // of the first command that failed
	acted bool
	edits int             // the reader's changes of Pods
	held  map[string]bool // by actor

	moment loop.Moment // From is the start of the latest action

	counts
	earlier counts // before the latest action
	seen    int    // records of the engine's history
	wrote   script.Op
	written int // writes of the latest reconcile
	changes int // since a worker last took the name
}

// counts is what Reconcile has read.
type counts struct {
	compared      bool // it has counted the Pods since the reader's last change
	wanted, found int
	fetches       int // lists of Pods from the API server
}

// Open returns step n, or the nearest step that exists.
func Open(n int) *Model {
	n = min(max(n, 0), len(steps)-1)
	world, err := sim.New(sim.Config{Engine: sim.Newest(), Queue: sim.PriorityQueue, Program: program})
	if err != nil {
		panic(err) // the program is embedded, and a test opens every step
	}
	m := &Model{N: n, step: steps[n], world: world, held: map[string]bool{}}
	m.moment = loop.Moment{System: state.NewSystem(world.Recorder()), Analysis: analysis.New(world.Recorder()), Run: &loop.Run{}}
	m.observe()
	for line := range strings.SplitSeq(m.setup, ";") {
		if line = strings.TrimSpace(line); line != "" {
			m.run(line)
		}
	}
	m.beginAction()
	return m
}

// Do carries out an action of the reader. It ignores one that the step does not offer now.
func (m *Model) Do(action string) {
	if !m.offers(action) {
		return
	}
	// A step can open in the middle of a reconcile. A cut in the middle of one would hide its write.
	if !m.acted || action == Connection {
		m.run("run until idle")
	}
	m.acted = true
	m.beginAction()
	switch verb, slot, _ := strings.Cut(action, " "); {
	case verb == Change:
		m.edits++
		m.run("kubectl patch " + podKind + " " + m.podAt(slot) + " spec.edits=" + strconv.Itoa(m.edits))
	case verb == Delete:
		m.run("kubectl delete " + podKind + " " + m.podAt(slot))
	case verb == Fewer:
		m.run("kubectl patch Widget web spec.replicas=" + strconv.Itoa(m.wants()-1))
	case verb == More:
		m.run("kubectl patch Widget web spec.replicas=" + strconv.Itoa(m.wants()+1))
	case verb == Power && m.engine().Running():
		m.run("stop")
	case verb == Power:
		m.run("start")
	case m.held[podWatch]:
		m.run("release " + podWatch)
	default:
		m.run("hold " + podWatch)
	}
	if m.err != nil { // the simulator limits restarts and events
		*m = *Open(m.N)
	}
}

func (m *Model) offers(action string) bool {
	verb, slot, _ := strings.Cut(action, " ")
	switch {
	case verb == Change:
		return slices.Contains(m.actions, Delete) && m.podAt(slot) != ""
	case !slices.Contains(m.actions, verb):
		return false
	case verb == Delete:
		return m.podAt(slot) != ""
	case verb == Fewer:
		return m.wants() > minPods
	case verb == More:
		return m.wants() < maxPods
	}
	return true
}

// Busy reports whether the controller is still responding to the reader, so that Tick is due.
func (m *Model) Busy() bool { return m.acted && m.err == nil && (m.due() || m.awaitsPoll()) }

// Tick runs the simulation up to the next action that the picture shows.
func (m *Model) Tick() {
	m.beginAction()
	if m.awaitsPoll() && !m.due() {
		m.run("run for 1s")
		return
	}
	for shown := false; !shown && m.due() && m.err == nil; {
		shown = m.run("step")
	}
}

func (m *Model) engine() *engine.Engine { return m.world.Loop() }

func (m *Model) shows(part string) bool { return slices.Contains(m.parts, part) }

func (m *Model) polls() bool { return m.engine().Variant().Name == "polling" }

// awaitsPoll reports whether a polling controller has yet to see what the reader did.
func (m *Model) awaitsPoll() bool {
	isUnseen := m.acted && !m.compared
	return m.polls() && (isUnseen || len(m.pods()) != m.wants())
}

// due reports whether an actor can act without waiting.
func (m *Model) due() bool {
	return slices.ContainsFunc(m.engine().Actors(), func(a *engine.Actor) bool {
		at, _, ok := a.Next()
		return ok && at <= m.world.Now() && !m.held[a.Name]
	})
}

func replicas(o *apiserver.Object) int {
	value, _ := o.Field("spec.replicas")
	return script.ToInt(value)
}

func (m *Model) wants() int { return replicas(m.engine().Server().Get("Widget", "web")) }

func (m *Model) pods() (names []string) {
	for _, o := range m.engine().Server().List(podKind, nil) {
		names = append(names, o.Name)
	}
	return names
}

func podName(slot int) string { return "p" + strconv.Itoa(slot+1) }

// slots returns the names of the Pods that exist or are wanted.
func (m *Model) slots() (names []string) {
	for i := range maxPods {
		if i < m.wants() || slices.Contains(m.pods(), podName(i)) {
			names = append(names, podName(i))
		}
	}
	return names
}

// podAt returns the Pod in a position, or "" if it is missing. The position "" means the last Pod.
func (m *Model) podAt(slot string) string {
	if pods := m.pods(); slot == "" && len(pods) > 0 {
		return slices.Max(pods)
	}
	i, err := strconv.Atoi(slot)
	if err != nil || !slices.Contains(m.pods(), podName(i)) {
		return ""
	}
	return podName(i)
}

// beginAction starts the events that the picture plays.
func (m *Model) beginAction() {
	m.moment.From = m.world.Recorder().Len()
	m.earlier = m.counts
}

// run gives the simulator a command, and reports whether the picture shows what it did.
func (m *Model) run(line string) (shown bool) {
	c, err := sim.ParseCommand(line)
	if err == nil {
		err = m.world.Do(c)
	}
	if m.err == nil {
		m.err = err
	}
	return m.observe()
}
