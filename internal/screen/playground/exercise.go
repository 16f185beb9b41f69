package playground

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Exercise adds a goal, hints and a solution to the playground.
type Exercise struct{ *Page }

// An exercise is the playground with a goal on it: Playhead.Exercise. Its step 0 is where it
// begins.

// Practice is how far the reader is with an exercise.
type Practice struct {
	Hints   int  // shown so far
	Told    bool // the solution was shown
	Reached bool
	At      int // the step at which it was reached
	Used    int // calls until then
}

type (
	// Hint shows the next hint of the exercise.
	Hint struct{}
	// Solve begins the exercise anew and plays its solution.
	Solve struct{}
	// Anew begins the exercise anew.
	Anew struct{}
)

func (Hint) do(ex *Exercise) {
	if h := ex.Head(); h != nil && h.Exercise != nil {
		ex.Practice.Hints = min(ex.Practice.Hints+1, h.Exercise.Hints)
	}
}

func (Solve) do(ex *Exercise) {
	if ex.Head().Fixing() {
		ex.Practice.Told = true
		ex.Loop.Editor.Replace(ex.Head().Exercise.Fixed())
		ex.applyProgram()
		return
	}
	if !ex.again() {
		return
	}
	h := ex.Head()
	for _, l := range h.Exercise.Solution() {
		if _, err := h.Session.Do(h.Session.Branch().Last(), l); err != nil {
			ex.Say(screen.Unable(err), true)
			return
		}
	}
	ex.Practice.Told = true
	h.Follow(0)
	ex.Mode().Toggle()
}

func (Anew) do(ex *Exercise) { ex.again() }

// again begins the exercise anew; the hints that were shown stay.
func (ex *Exercise) again() bool {
	if ex.Head() == nil || ex.Head().Exercise == nil {
		return false
	}
	ex.rest()
	ex.Hash.Program = ""
	head, err := ex.openExercise(ex.Head().Exercise, ex.Head().Engine)
	if err != nil {
		ex.Say(screen.Refusal(err), true)
		return false
	}
	head.Speed = ex.Head().Speed
	ex.SetHead(head)
	*ex.Practice = Practice{Hints: ex.Practice.Hints}
	return true
}

// openExercise starts an exercise of either kind.
func (ex *Exercise) openExercise(x *scenarios.Exercise, engine string) (*stage.Playhead, error) {
	if x.Program() != nil {
		return ex.openProgram(x)
	}
	return newExercise(x, engine)
}

// newExercise is the playground where an exercise begins, on an engine that it lists.
func newExercise(x *scenarios.Exercise, engine string) (*stage.Playhead, error) {
	if !slices.Contains(x.Engines, engine) {
		engine = x.Engines[len(x.Engines)-1]
	}
	w, err := x.Begin(engine)
	if err != nil {
		return nil, err
	}
	h := &stage.Playhead{Engine: engine, Speed: 1, Exercise: x}
	line := model.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, name := range x.Workers {
			s.AddWorker(name)
		}
	})
	h.Session = model.NewSession(w, line, []sim.Point{w.Point()}, false)
	h.Follow(0)
	return h, nil
}

// practise looks at an exercise that a link brought: its commands may have reached the goal.
func (ex *Exercise) practise() {
	*ex.Practice = Practice{}
	if h := ex.Head(); h.Fixing() {
		ex.achieved()
	} else if h.Exercise != nil {
		for n := 1; n <= h.Step && !ex.Practice.Reached; n++ {
			ex.achieve(n, h.Line.At(n))
		}
	}
}

// achieved sees whether the goal is reached at the step that is shown. Once it was, it stays so.
func (ex *Exercise) achieved() {
	if h := ex.Head(); h.Exercise != nil && !ex.Practice.Reached {
		ex.achieve(h.Step, h.Whole)
	}
}

func (ex *Exercise) achieve(n int, s *state.State) {
	h := ex.Head()
	if h.Fixing() && len(h.BaseRun.Failures) > 0 || !h.Fixing() && !h.Exercise.Reached(h.Engine, h.Line.At(0), s) {
		return
	}
	ex.Practice.Reached, ex.Practice.At, ex.Practice.Used = true, n, ex.used(n)
	counts := !ex.InRoom() && !ex.Practice.Told && !ex.Hash.File
	if done := ex.Course.Progress().Exercises; counts && !done[h.Exercise.ID] {
		done[h.Exercise.ID] = true
		ex.Course.KeepProgress()
	}
}

// refuses says of a command that the exercise does not allow it.
func (ex *Exercise) refuses(c sim.Command) bool {
	x := ex.Head().Exercise
	if x == nil || x.Allowed(c) {
		return false
	}
	ex.Say(tell.Message("ex.refused", "verb", text.Visible(tell.Middle(c.Verb, screen.MaxShown)), "allow", tell.Joined(x.Allow, "join.list")), true)
	return true
}

// Offers reports whether the playground has a button for the command: an exercise leaves out what
// it does not allow.
func (ex *Exercise) Offers(c sim.Command) bool {
	x := ex.Head().Exercise
	return x == nil || slices.Contains(x.Allow, c.Verb)
}

// Used is how many calls were made up to the step that is shown: steps of actors are none.
func (ex *Exercise) Used() int { return ex.used(ex.Head().Step) }

func (ex *Exercise) used(step int) (n int) {
	h := ex.Head()
	for _, step := range h.Session.Branch().Commands(0, step) {
		for _, c := range step {
			if slices.Contains(h.Exercise.Allow, c.Verb) {
				n++
			}
		}
	}
	return n
}

// Achieved says that the goal is reached; "" before it is.
func (ex *Exercise) Achieved() string {
	switch {
	case !ex.Practice.Reached:
		return ""
	case ex.Practice.Told:
		return ex.T("ex.told")
	case ex.Head().Fixing():
		return ex.T("loop.exercise.passed")
	}
	return ex.T("ex.reached", "n", strconv.Itoa(ex.Practice.Used))
}
