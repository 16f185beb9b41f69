package loopplay

import (
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/controlloop/script"
	"github.com/informerscope/informerscope/internal/ui/loopview"
	"github.com/informerscope/informerscope/wasm/model"
)

// Action is something that a user does in a panel. Its comment describes the value that comes with it.
type Action string

// The actions.
const (
	Select     Action = "select"     // the ID of a loopview.Hit
	Explain    Action = "explain"    // a key, or "" to follow the active key
	Controller Action = "controller" // a controller, or "" to follow the active one
	Cause      Action = "cause"      // the number of the cause to mark in the diagram
	Seek       Action = "seek"       // the Seq of an event
	Close      Action = "close"      // none: returns from a pipeline to the control loop
	Plan       Action = "plan"       // one of scene.Plans
	ToggleWhy  Action = "why"        // none: shows or hides the panels in an embed
	ToggleEdit Action = "edit"       // none: shows or hides the playground's editor
	Type       Action = "type"       // the text of the editor
	Apply      Action = "apply"      // none: runs the text of the editor
	Preset     Action = "preset"     // a program, see Source
	Command    Action = "command"    // a line of a scenario
)

// Panel is everything that the panels show.
type Panel struct {
	Diagram   *loopview.Diagram
	Selection loopview.Selection
	Pipeline  string // names the open pipeline; "" while the control loop is shown
	Plan      string // of the open pipeline
	WhyOpen   bool   // in an embed
	Code      Code
	Commands  []Group // in the playground
	Editor    *Editor // in the playground and in exercises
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

// Code is a controller as Go.
type Code struct {
	File string
	Rows []model.Row
	Line int // the Row.Line of the current line, or -1
}

// CodeAt returns the Go of the controller that a diagram explains, wrapped to a number of columns.
func CodeAt(program *script.Program, d *loopview.Diagram, columns int) Code {
	at := d.Position()
	listing := gocode.Find(program, at.File)
	if listing == nil {
		return Code{}
	}
	f := &core.Func{}
	for _, line := range listing.Lines {
		f.Lines = append(f.Lines, strings.TrimRight(line.Text, "\t"))
	}
	return Code{at.File, model.Rows(f, columns), at.Line - 1}
}

// Element ids.
const (
	WhyID    = "loop-why"
	CloseID  = "loop-close"
	EditorID = "loop-editor"
	CodeID   = "loop-code"
)
