// Package samplecode prepares the sample controller of a pipeline lesson for the code pane. It folds
// error checks, marks the lesson's bug and compares the bug with its fix.
package samplecode

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
)

// Bug is a faulty version of one of the controller's functions.
type Bug struct {
	Version string // for core.Own
	Fix     string // the version that fixes the bug, or "" for the controller's own function
	Line    string // the faulty line is the last one with this text
}

var bugs = []Bug{
	{Version: core.DoneLast, Line: "c.queue.Done(key)"},
	{Version: core.DoneSkipped, Line: "return false"},
	{Version: core.NeverForgets, Line: "if result.RequeueAfter > 0 {"},
	{Version: core.TooEarly, Line: "for range workers {"},
	{Version: core.GoesOn, Line: "for c.next(ctx) {"},
	{Version: core.Asserts, Fix: core.Unwraps, Line: "pod := obj.(*v1.Pod)"},
}

// BugIn returns the first bug among the versions of functions, or nil. Taking keys after a shutdown
// is how a queue is drained, so it is a bug only if an informer runs.
func BugIn(versions []string, informer bool) *Bug {
	for i, bug := range bugs {
		if slices.Contains(versions, bug.Version) && (informer || bug.Version != core.GoesOn) {
			return &bugs[i]
		}
	}
	return nil
}

// Options says which controller to show, and how.
type Options struct {
	Versions []string   // of the functions that run at this step; see core.Own
	Original []string   // of the functions that ran at the start
	Config   sim.Config // for the rate limiter
	Informer bool
	Columns  int
	Unfolded bool
	Opened   loopplay.Folds
	Running  gocode.Range // the lines that the step highlights
	Flipped  bool         // the user toggled the diff; by default, only a fix is shown as a diff
}

// Listing returns the controller that runs, or its diff. The caller sets BugText.
func Listing(o Options) loopplay.Code {
	c := loopplay.Code{File: "controller.go", Line: -1, Bug: -1, Unfolded: o.Unfolded}
	bug := BugIn(o.Versions, o.Informer)
	before, after := o.Original, o.Versions
	if bug != nil {
		before, after = o.Versions, bug.fixed(o.Versions)
	}
	c.HasDiff = BugIn(before, o.Informer) != nil
	c.IsFix = c.HasDiff && bug == nil
	c.Diff = c.HasDiff && c.IsFix != o.Flipped
	if c.Diff {
		c.Lines = gocode.Diff(show(before, !o.Unfolded), show(after, !o.Unfolded))
	} else {
		c.Lines = show(o.Versions, !o.Unfolded)
	}
	c.Unfold(o.Opened, o.Running)
	for i, line := range c.Lines {
		c.Lines[i].Text = withKind(withLimiter(line.Text, o.Config), o.Config.ObjectKind())
		if bug != nil && c.Running(i) != 0 && strings.TrimSpace(line.Text) == bug.Line {
			c.Bug = i
		}
	}
	if c.Diff && c.Bug >= 0 && c.Lines[c.Bug].Number != 0 {
		c.Bug = -1 // the fix keeps the line, and the lines around it now make it right
	}
	c.Wrap(o.Columns)
	return c
}

// fixed returns the versions with the fix in place of the bug.
func (b *Bug) fixed(versions []string) (fixed []string) {
	for _, version := range versions {
		if version == b.Version {
			version = b.Fix
		}
		if version != "" {
			fixed = append(fixed, version)
		}
	}
	return fixed
}

// show returns the controller's lines. With fold, it leaves out each error check that no step can highlight.
func show(versions []string, fold bool) (shown []gocode.ShownLine) {
	places := core.Own(versions...).Places
	lines := places[0].Func.Lines
	for i := 0; i < len(lines); i++ {
		if indent, isCheck := strings.CutSuffix(lines[i], "if err != nil {"); fold && isCheck {
			end := i
			for !strings.HasPrefix(lines[end], indent+"}") {
				end++
			}
			if !slices.ContainsFunc(places, func(p core.Place) bool { return p.Line >= i && p.Line <= end }) {
				call := &shown[len(shown)-1]
				call.Folded, call.Check = true, lines[call.Number-1:end+1]
				i = end
				continue
			}
		}
		shown = append(shown, gocode.ShownLine{Text: lines[i], Number: i + 1, OldNumber: i + 1})
	}
	return shown
}
