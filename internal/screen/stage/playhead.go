package stage

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// Playhead is a position in a timeline: a step, or a part of a step. The zero value is not usable.
type Playhead struct {
	Lesson *scenarios.Lesson // nil in playground, trace and live mode
	Run    *scenarios.Run

	Session  *timeline.Session // of the playground; nil elsewhere
	Base     *scenarios.Lesson // the lesson that a playground left, or nil
	BaseRun  *scenarios.Run
	Exercise *scenarios.Exercise // of a playground with a goal; nil without
	Engine   string
	World    *sim.World
	Line     *timeline.Timeline

	Step    int
	Part    int          // of the step, from 1; 0 shows the whole step
	Parts   int          // how many transitions the step has
	Now     *state.State // at Step, or at the part of it
	Whole   *state.State // at Step
	Before  *state.State // at Step-1 or the part before, for ghosts and "was"
	Playing bool
	Speed   float64

	selection loop.Selection // decides which timeline Line is; see timeline.Timeline.Open

	rivals map[string]*Playhead // caches the run on other engines or queues
	aside  *timeline.Aside      // of a rival in the playground
	until  int                  // the last step of aside when this rival was created
}

// Speeds are what the speed control offers.
var Speeds = []float64{0.25, 0.5, 1, 2, 4, 8}

// NewLesson runs a lesson to its end, and seeks to a step. The default engine is the last that the lesson lists.
func NewLesson(l *scenarios.Lesson, engine string, step int) (*Playhead, error) {
	run, err := l.Open(engine)
	if err != nil {
		return nil, err
	}
	h := &Playhead{Lesson: run.Lesson, Run: run, Engine: run.Engine, World: run.World, Speed: 1}
	h.Line = timeline.Played(run)
	h.Seek(step)
	return h, nil
}

// NewTrace returns a playhead at the first step of a recorded run.
func NewTrace(rec *trace.Recorder) *Playhead {
	h := &Playhead{Speed: 1, Line: timeline.New(rec, 0, nil)}
	h.Line.CutSteps()
	h.Seek(0)
	return h
}

// NewWhatIf returns a playground whose commands branch off a lesson.
func NewWhatIf(l *scenarios.Lesson, engine string, step int) (*Playhead, error) {
	h, err := NewLesson(l, engine, step)
	if err != nil {
		return nil, err
	}
	h.Base = h.Lesson
	h.BaseRun = h.Run
	h.Lesson = nil
	h.Run = nil
	h.Session = timeline.NewSession(h.World, h.Line, Points(h.BaseRun), true)
	return h, nil
}

// Points returns where each step of a run ends in its World's log.
func Points(run *scenarios.Run) []sim.Point {
	all := make([]sim.Point, len(run.Steps))
	for i, st := range run.Steps {
		all[i] = st.Point
	}
	return all
}

// OnEngine returns the run's engine.
func (h *Playhead) OnEngine() string { return h.Engine }

// Queue returns the name of the run's workqueue, or "" if it is unknown.
func (h *Playhead) Queue() string {
	if h.World == nil {
		return ""
	}
	return h.World.Config().Queue
}

// Refused returns the step's command if this queue does not support it.
func (h *Playhead) Refused() (c sim.Command, ok bool) {
	if h.aside != nil {
		c, ok = h.aside.Refused[h.Step]
	}
	return c, ok
}

// Fixing reports whether the playhead shows the test of a fix-the-controller exercise.
func (h *Playhead) Fixing() bool { return h != nil && h.Exercise != nil && h.Exercise.Program() != nil }

// Seek goes to step n, clamped to the timeline.
func (h *Playhead) Seek(n int) {
	n = min(max(n, h.Line.First()), h.Line.Last())
	h.Line = h.Line.Open(n, h.selection)
	h.Step = n
	h.Part = 0
	h.Parts = len(h.Line.Parts(n))
	h.Now = h.Line.At(n)
	h.Whole = h.Now
	h.Before = h.Line.At(n - 1)
}

// SeekPart goes to the end of part k, or to the whole step for 0. k can exceed Parts if a compared engine has more
// parts, and the state then stays the same.
func (h *Playhead) SeekPart(k int) {
	h.Part = k
	h.Now, h.Before = h.Whole, h.Line.At(h.Step-1)
	if h.Part > 0 {
		h.Now = h.Line.AtPart(h.Step, h.Part)
	}
	if h.Part > 1 {
		h.Before = h.Line.AtPart(h.Step, h.Part-1)
	}
}

// Events returns the events of the current step or part.
func (h *Playhead) Events() []trace.Event {
	if h.Part > h.Parts {
		return nil
	}
	return h.Line.PartEvents(h.Step, h.Part)
}

// First and Last report whether there is no step before, and none after.
func (h *Playhead) First() bool { return h.Step == h.Line.First() }

func (h *Playhead) Last() bool { return h.Step == h.Line.Last() }

// At returns the time of the step in ns. Time returns that of the part, if one is shown.
func (h *Playhead) At() int64 { return h.Line.Step(h.Step).At }

func (h *Playhead) Time() int64 {
	if h.Part > 0 {
		return h.Now.At
	}
	return h.At()
}

// sizer returns the layout's sizes at the step.
func (h *Playhead) sizer() *pipeline.Sizer { return h.Line.Sizer(h.Step) }

// Wait returns the idle time before the next step.
func (h *Playhead) Wait() time.Duration {
	if h.Last() {
		return 0
	}
	return time.Duration(h.Line.Step(h.Step+1).At - h.At())
}

// Follow switches to the session's current branch, at step n.
func (h *Playhead) Follow(n int) {
	b := h.Session.Branch()
	h.World = b.World
	h.Line = b.Line
	h.Seek(n)
}

// Told returns the last step that a what-if's branch shares with its lesson, or -1 if there is no lesson.
func (h *Playhead) Told() int {
	if h.Base == nil {
		return -1
	}
	n := len(h.BaseRun.Steps) - 1
	for i := h.Session.Shown(); i > 0; i = h.Session.Branches()[i].Parent {
		n = min(n, h.Session.Branches()[i].Step)
	}
	return n
}
