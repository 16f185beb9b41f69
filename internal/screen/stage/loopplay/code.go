package loopplay

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// Code is a controller as Go.
type Code struct {
	File  string
	Lines []gocode.ShownLine
	Rows  []timeline.Row // Row.Line is an index in Lines, as the following are
	Line  int            // the current line, or -1
	Bug   int            // the faulty line, or -1

	BugText  string
	Unfolded bool
	IsFix    bool // the running variant is not the original
	HasDiff  bool // another variant differs in this file
	Diff     bool // Lines is a diff from the original
}

// CodeOptions says how to show the code.
type CodeOptions struct {
	MainLine bool // marks the line that explains the whole step, instead of its last line
	Columns  int
	Unfolded bool
	Opened   Folds
	Flipped  string // the file whose diff the user toggled; by default, only a fix is shown as a diff
	BugLine  int    // in the scenario, or 0
	BugText  string
}

// CodePane keeps a listing from step to step, because most steps only move the current line. The zero value is
// ready to use.
type CodePane struct {
	program *script.Program
	running *gocode.Listing
	options CodeOptions
	folded  Code // with no current line
	shown   Code
}

// At returns the Go of the controller that a diagram explains.
func (p *CodePane) At(program *script.Program, d *loop.Diagram, o CodeOptions) Code {
	at := d.Position()
	if o.MainLine {
		at = d.MainPosition()
	}
	if program != p.program || at.File != p.folded.File || o != p.options {
		running := gocode.Find(program, at.File)
		if running == nil {
			return Code{}
		}
		*p = CodePane{program: program, running: running, options: o, folded: listing(program, running, at.File, o)}
	}
	c, faulty := p.folded, 0
	if o.BugLine != 0 {
		faulty = faultyLine(p.running, o)
	}
	c.Unfold(o.Opened, gocode.Range{First: at.Line, Last: at.Line})
	for i := range c.Lines {
		number := c.Running(i)
		if number != 0 && number == at.Line {
			c.Line = i
		}
		if number != 0 && number == faulty {
			c.Bug = i
		}
	}
	c.Rows = p.shown.Rows
	if !slices.EqualFunc(c.Lines, p.shown.Lines, func(a, b gocode.ShownLine) bool { return a.Text == b.Text }) {
		c.Wrap(o.Columns)
	}
	p.shown = c
	return c
}

// listing returns the lines of the running file, or its diff.
func listing(program *script.Program, running *gocode.Listing, file string, o CodeOptions) Code {
	c := Code{File: file, Line: -1, Bug: -1, BugText: o.BugText, Unfolded: o.Unfolded, IsFix: path.Dir(file) != "."}
	original, fix := gocode.Find(program, path.Base(file)), running
	if !c.IsFix {
		preferred := cmp.Or(program.Variant("fixed"), program.Variants[len(program.Variants)-1])
		fix = gocode.Find(program, preferred.Name+"/"+file)
	}
	c.HasDiff = original != nil && fix != nil && original.String() != fix.String()
	c.Diff = c.HasDiff && c.IsFix != (o.Flipped == file)
	isShort := countFolded(running.Show(true)) <= maxOpenChecks
	show := func(l *gocode.Listing) []gocode.ShownLine {
		if isShort {
			return withoutFolds(l.Show(!o.Unfolded))
		}
		return l.Show(!o.Unfolded)
	}
	if c.Lines = show(running); c.Diff {
		c.Lines = gocode.Diff(show(original), show(fix))
	}
	return c
}

// faultyLine returns the line that a bug's note is about. A statement of a scenario can become several
// lines of Go, so the call whose name begins the note comes before the statement's own call.
func faultyLine(l *gocode.Listing, o CodeOptions) int {
	name, _, _ := strings.Cut(o.BugText, " ")
	for i, line := range l.Lines {
		if line.Source == o.BugLine && strings.Contains(line.Text, "."+name+"(") {
			return i + 1
		}
	}
	return l.LineOf(o.BugLine)
}

// Running returns the number of Lines[i] in the running variant, or 0 if only the other variant has it
// or i is -1.
func (c *Code) Running(i int) int {
	if i < 0 || i >= len(c.Lines) {
		return 0
	}
	if c.IsFix {
		return c.Lines[i].Number
	}
	return c.Lines[i].OldNumber
}

// Wrap lays Lines out as Rows.
func (c *Code) Wrap(columns int) {
	f := &core.Func{}
	for _, line := range c.Lines {
		f.Lines = append(f.Lines, line.Text)
	}
	c.Rows = timeline.Rows(f, columns)
}
