package files

import (
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file has the files of a class: a plan that is dropped on the app, and the scenarios that a plan or a presenter supplies.

// PlanChosen reports that the user has opened a Markdown file that is a class plan.
type PlanChosen struct{ Name, Text string }

// isPlan reports whether a file is a plan, and not a scenario that was pasted with its fence. Text around a single
// block makes it a plan, because attendees receive a scenario's whole file. The editor takes any single block.
func (ld *Loader) isPlan(f *File, err error) bool {
	blocks, hasText := plan.CountBlocks(f.Name, f.Text)
	hasOneStop := blocks == 1 && (hasText || err != nil)
	return blocks > 1 || hasOneStop && !ld.Has().Editor
}

// Held returns the open scenario as a class passes it on. ok is false if there is none.
func (ld *Loader) Held() (f plan.File, ok bool) {
	if !ld.hasScenario() {
		return plan.File{}, false
	}
	open := ld.File()
	return plan.File{Name: open.Name, Text: open.Text, Prose: open.Prose}, true
}

// Hold makes a scenario the user's own file, which the link src=file then opens. It does nothing if that is the file
// already, or if the scenario does not parse.
func (ld *Loader) Hold(f plan.File) {
	if open, ok := ld.Held(); ok && open == f && ld.File().from == "" {
		return
	}
	l, _ := f.Parse() // a broken translation leaves the English
	if l == nil {
		return
	}
	// Its warnings are for its author, and not for a class.
	ld.file = &File{Name: f.Name, Text: f.Text, Prose: f.Prose, Lesson: l, announced: true}
	ld.reading++
	ld.Emit(effect.Keep{Name: fileKey, Tab: true, Text: f.Name + "\n" + f.Text})
	// Two scenarios can have one id, and so one link.
	ld.Stop()
	ld.SetHead(nil)
	ld.Canvas.Forget()
	ld.URL = ""
}
