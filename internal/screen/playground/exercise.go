package playground

import (
	"slices"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Exercise adds a goal, hints and a solution to the playground, if Playhead.Exercise is set. It starts at step 0.
type Exercise struct{ *Page }

// Practice is the user's progress in an exercise.
type Practice struct {
	Hints   int  // shown so far
	Told    bool // the solution was shown
	Reached bool
	At      int // the step at which it was reached
	Used    int // calls until then
	// Borrowed is true if the work did not start from nothing or from the user's own, but from someone's link.
	Borrowed bool

	recorded applied // the work that recordWork saw last
}

// isOwn reports whether the work is all the user's.
func (is Practice) isOwn() bool { return !is.Told && !is.Borrowed }

type (
	// Hint shows the next hint of the exercise.
	Hint struct{}
	// Solve restarts the exercise and plays its solution.
	Solve struct{}
	// Anew restarts the exercise.
	Anew struct{}
)

func (Hint) do(ex *Exercise) {
	if h := ex.Head(); h != nil && h.Exercise != nil {
		ex.Practice.Hints = min(ex.Practice.Hints+1, h.Exercise.Hints)
		ex.record()
	}
}

func (Solve) do(ex *Exercise) {
	ex.solve()
	if ex.Practice.Told && ex.Head() != nil {
		ex.record()
		ex.draft = ex.currentDraft() // looking at the solution leaves the user's own attempt in the storage
	}
}

func (ex *Exercise) solve() {
	if ex.Head().Fixing() {
		ex.Practice.Told = true
		ex.Loop.Editor.Replace(ex.Head().Exercise.Fixed())
		ex.applyProgram()
		return
	}
	if !ex.restart() {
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

func (Anew) do(ex *Exercise) { ex.restart() }

// restart starts the exercise again, and reports whether it could. The hints stay visible.
func (ex *Exercise) restart() bool {
	if ex.Head() == nil || ex.Head().Exercise == nil {
		return false
	}
	ex.rest()
	ex.isStartedOver = true
	ex.Hash.Program = ""
	head, err := ex.openExercise(ex.Head().Exercise, ex.Head().Engine)
	if err != nil {
		ex.Say(screen.Refusal(err), true)
		return false
	}
	head.Speed = ex.Head().Speed
	ex.SetHead(head)
	ex.Practice = Practice{Hints: ex.Practice.Hints}
	return true
}

// openExercise starts an exercise of either kind.
func (ex *Exercise) openExercise(x *scenarios.Exercise, engine string) (*stage.Playhead, error) {
	if engine == "" {
		x = x.Settled()
	}
	on, engine := x.OnEngine(engine)
	if x = on.Exercise(); x.Program() != nil {
		return ex.openProgram(x)
	}
	return newExercise(x, engine)
}

// newExercise returns the playhead at the start of an exercise.
func newExercise(x *scenarios.Exercise, engine string) (*stage.Playhead, error) {
	w, err := x.Begin(engine)
	if err != nil {
		return nil, err
	}
	h := &stage.Playhead{Engine: engine, Speed: 1, Exercise: x}
	line := timeline.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, name := range x.Workers {
			s.AddWorker(name)
		}
	})
	h.Session = timeline.NewSession(w, line, []sim.Point{w.Point()}, false)
	h.Follow(0)
	return h, nil
}

// startPractice finds out whose work the link has, and whether its commands have reached the goal.
func (ex *Exercise) startPractice() {
	ex.Practice = Practice{Told: ex.draft.told}
	if ex.Head().Exercise != nil {
		ex.recall()
	}
	if h := ex.Head(); h.Fixing() {
		ex.checkGoal()
	} else if h.Exercise != nil {
		for n := 1; n <= h.Step && !ex.Practice.Reached; n++ {
			ex.checkGoalAt(n, h.Line.At(n))
		}
	}
}

// checkGoal checks the goal at the current step. A goal that was reached stays reached.
func (ex *Exercise) checkGoal() {
	if h := ex.Head(); h.Exercise != nil && !ex.Practice.Reached {
		ex.checkGoalAt(h.Step, h.Whole)
	}
}

func (ex *Exercise) checkGoalAt(n int, s *state.State) {
	h := ex.Head()
	failsTests := h.Fixing() && len(h.BaseRun.Failures) > 0
	missesGoal := !h.Fixing() && !h.Exercise.Reached(h.Engine, h.Line.At(0), s)
	if failsTests || missesGoal {
		return
	}
	ex.Practice.Reached = true
	ex.Practice.At = n
	ex.Practice.Used = ex.used(n)
	if ex.Practice.isOwn() {
		ex.record()
	}
}

// refuses reports whether the exercise forbids a command, and if so shows a notice.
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

// Used returns the number of calls up to the current step. Steps of actors do not count.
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

// Achieved returns the message that the goal is reached, or "" if it is not.
func (ex *Exercise) Achieved() string {
	switch {
	case !ex.Practice.Reached:
		return ""
	case !ex.Practice.isOwn():
		return ex.T("ex.told")
	case ex.Head().Fixing():
		return ex.T("loop.exercise.passed")
	}
	return ex.Count("ex.reached", ex.Practice.Used)
}
