package loopplay

import "github.com/informerscope/informerscope/internal/diagram/loop"

// Action is something that a user does in a panel. Its comment describes the value that comes with it.
type Action string

// The actions.
const (
	Select     Action = "select"     // the ID of a loop.Hit
	Explain    Action = "explain"    // a key, or "" to follow the active key
	Controller Action = "controller" // a controller, or "" to follow the active one
	Cause      Action = "cause"      // the number of the cause to mark in the diagram
	Seek       Action = "seek"       // the Seq of an event
	Close      Action = "close"      // none: returns from a pipeline to the control loop
	Plan       Action = "plan"       // one of scene.Plans
	ToggleWhy  Action = "why"        // none: shows or hides the panels in an embed
	ShowTab    Action = "tab"        // one of Panel.Tabs
	ToggleFold Action = "fold"       // none: folds or unfolds the code's error checks
	ToggleDiff Action = "diff"       // none: shows or hides the fix as a diff
	ToggleEdit Action = "edit"       // none: shows or hides the playground's editor
	Type       Action = "type"       // the text of the editor
	Apply      Action = "apply"      // none: runs the text of the editor
	Preset     Action = "preset"     // a program, see Source
	Command    Action = "command"    // a line of a scenario
)

// The tabs beside the diagram.
const (
	CodeTab   = "code"
	SourceTab = "source"
	WhyTab    = "why"
	StateTab  = "state"
	AboutTab  = "about" // only in a lesson
)

// Panel is everything that the panels show.
type Panel struct {
	Diagram    *loop.Diagram
	Selection  loop.Selection
	Pipeline   string // names the open pipeline; "" while the control loop is shown
	Plan       string // of the open pipeline
	Priorities bool   // the open pipeline has the priority queue, which has its own terms
	WhyOpen    bool   // in an embed
	Tabs       []string
	Tab        string
	Code       Code
	Commands   []Group // in the playground
	Editor     *Editor // in the playground and in exercises
}

// Editor is the text area for a controller's declarations.
type Editor struct {
	Text     string
	Revision int // changes when Text is replaced rather than typed
	Open     bool
	Err      error // why Text could not run
}

// Replace sets the text.
func (e *Editor) Replace(text string) { e.Text, e.Revision, e.Err = text, e.Revision+1, nil }

// Element ids.
const (
	PanelID  = "loop-panel"
	TabID    = "loop-tab-" // followed by the tab
	RichID   = "loop-rich"
	CloseID  = "loop-close"
	EditorID = "loop-editor"
	CheckID  = "error-check-" // followed by an index in Code.Lines
	CodeID   = "loop-code"
)
