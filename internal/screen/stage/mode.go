package stage

import (
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Mode is a screen that shows the stage. [Idle] and [Story] have the defaults.
type Mode interface {
	// IsLoaded reports whether there is a run to show.
	IsLoaded() bool
	Features() Features

	Next()
	Back()
	Toggle()
	Seek(step int)
	// Stepped is called when the playhead has moved one step forward.
	Stepped()

	State() *state.State
	Time() int64 // of the diagram, ns
	Span() (first, last, at int)
	// Ahead returns the simulated time that Next skips.
	Ahead() time.Duration

	// DefaultPlan returns the part of the graph to show if the link names none. It is never the sequence.
	DefaultPlan() string
	// Detail adds to a view what only this screen knows.
	Detail(v *scene.View)
	// PipelineControls and LoopControls return the room that the screen's buttons need in a diagram.
	PipelineControls() pipeline.Controls
	LoopControls(scene.Layout) loop.Controls
	LoopCommands() []loopplay.Group
	// TakesLookups reports whether the user can select an index value.
	TakesLookups() bool
	// HasCallRow reports whether the screen has buttons for calls.
	HasCallRow() bool

	Title() string
	// Headline returns the two parts of the line above the caption, and the caption.
	Headline() (kick, rest, line string)
	// StepCaption returns the caption of any step of a run without a script.
	StepCaption(step int) string
	// Heard returns what a screen reader announces.
	Heard() string
	// About describes the step in plain text.
	About() string
}

// Features are the optional parts of the stage that a screen uses.
type Features struct {
	Guided     bool // a script's questions and actions, and tabs in the side column
	Questions  bool // only the questions of Guided
	Commands   bool // room for the user's commands
	Editor     bool // an editor takes the side column, and opens files
	Code       bool // the code pane
	Comparison bool // engines or queues side by side
	Branches   bool // the run can continue in the playground
}

// Stream is a run that is still going on. It replaces the playhead's timeline. See package live for the methods.
type Stream interface {
	Controls(plan string) Controls
	ScrubberFor(plan string, width, height float64) []draw.Shape
	ScrubKeyFor(plan string) any
	Readings() (all []state.Metrics, at, span int)
	Sizer() *pipeline.Sizer
	Legend() *diagram.Legend
	Moving() bool
	FollowedStep() follow.FollowedStep

	ShowsGraph(plan string) bool
	GraphKey() any
	GraphPicture() Picture
	Tooltips(ids []string) []string

	Filter(s *state.State, all []trace.ID) []trace.ID
	SelectRow(key string)
	ListRows()
	Inspect()
	Inspected() *dom.Node
	InspectedState() (node *dom.Node, isObject bool)
}

// Mode returns the open screen, or an idle mode if it has nothing to play.
func (st *Stage) Mode() Mode {
	mode, ok := st.Current().(Mode)
	if !ok || !mode.IsLoaded() {
		return Idle{st}
	}
	return mode
}

// Has returns the features of the open screen.
func (st *Stage) Has() Features {
	if mode, ok := st.Current().(Mode); ok {
		return mode.Features()
	}
	return Features{}
}

// IsStreaming reports whether the stage shows a [Stream].
func (st *Stage) IsStreaming() bool { return st.Stream != nil }

// Idle is the mode that shows and does nothing.
type Idle struct{ *Stage }

func (m Idle) IsLoaded() bool { return m.Head() != nil }

func (Idle) Next()                                   {}
func (Idle) Back()                                   {}
func (Idle) Toggle()                                 {}
func (Idle) Seek(int)                                {}
func (Idle) State() *state.State                     { return nil }
func (Idle) Time() int64                             { return 0 }
func (Idle) Span() (first, last, at int)             { return 0, 0, 0 }
func (Idle) DefaultPlan() string                     { return pipeline.Workqueue }
func (Idle) Detail(*scene.View)                      {}
func (Idle) Headline() (kick, rest, line string)     { return "", "", "" }
func (Idle) Heard() string                           { return "" }
func (Idle) About() string                           { return "" }
func (Idle) Link(*route.Hash)                        {}
func (Idle) Features() Features                      { return Features{} }
func (Idle) Stepped()                                {}
func (Idle) PipelineControls() pipeline.Controls     { return pipeline.Controls{} }
func (Idle) LoopControls(scene.Layout) loop.Controls { return loop.Controls{} }
func (Idle) LoopCommands() []loopplay.Group          { return nil }
func (Idle) TakesLookups() bool                      { return false }
func (Idle) HasCallRow() bool                        { return false }
func (Idle) Title() string                           { return "" }
func (Idle) StepCaption(int) string                  { return "" }
func (Idle) Ahead() time.Duration                    { return 0 }
