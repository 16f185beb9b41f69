package samplecode

import (
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/text"
)

// changes returns the changed lines of a diff, without comments.
func changes(c loopplay.Code) (lines []string) {
	for _, line := range c.Lines {
		switch code := strings.TrimSpace(line.Text); {
		case strings.HasPrefix(code, "//"):
		case line.Number == 0:
			lines = append(lines, "-"+code)
		case line.OldNumber == 0:
			lines = append(lines, "+"+code)
		}
	}
	return lines
}

func TestEachBugIsMarkedAndComparedWithItsFix(t *testing.T) {
	wants := map[string]struct{ function, fix string }{
		core.DoneLast:     {"next", "+defer c.queue.Done(key)"},
		core.DoneSkipped:  {"next", "+defer c.queue.Done(key)"},
		core.NeverForgets: {"next", "+c.queue.Forget(key)"},
		core.TooEarly:     {"Run", "+if cache.WaitForCacheSync(ctx.Done(), c.synced) {"},
		core.GoesOn:       {"work", "+for ctx.Err() == nil && c.next(ctx) {"},
		core.Asserts:      {"OnDelete", "+t, ok := obj.(cache.DeletedFinalStateUnknown)"},
	}
	for _, bug := range bugs {
		want, o := wants[bug.Version], Options{Versions: []string{bug.Version}, Informer: true, Columns: 60}
		c := Listing(o)
		if c.Bug < 0 || c.Diff || !c.HasDiff {
			t.Fatalf("%s: faulty line %d, shown as a diff %v, has a diff %v", bug.Version, c.Bug, c.Diff, c.HasDiff)
		}
		declaration := c.Bug
		for !strings.HasPrefix(c.Lines[declaration].Text, "func ") {
			declaration--
		}
		if got := c.Lines[declaration].Text; !strings.Contains(got, ") "+want.function+"(") {
			t.Errorf("%s is marked in %q, want %s", bug.Version, got, want.function)
		}
		for _, lang := range text.Langs() {
			if key := "code.bug." + bug.Version; strings.Contains(text.In(lang, key), key) {
				t.Errorf("%s has no message in %s", key, lang)
			}
		}

		o.Flipped = true
		compared := Listing(o)
		if !slices.Contains(changes(compared), want.fix) {
			t.Errorf("%s: the comparison is %q, want %q", bug.Version, changes(compared), want.fix)
		}
		if removed := slices.Contains(changes(compared), "-"+bug.Line); removed != (compared.Bug >= 0) {
			t.Errorf("%s: the fix removes the faulty line: %v, but the comparison marks line %d", bug.Version, removed, compared.Bug)
		}
		fixed := Listing(Options{Versions: bug.fixed(o.Versions), Original: o.Versions, Informer: true, Columns: 60})
		if fixed.Bug >= 0 || !slices.Equal(changes(fixed), changes(compared)) {
			t.Errorf("%s: the fixed controller shows %q and marks line %d", bug.Version, changes(fixed), fixed.Bug)
		}
	}
}

func TestAHealthyControllerHasNoMark(t *testing.T) {
	for _, versions := range [][]string{nil, {core.Unwraps}, {core.GoesOn}} {
		if c := Listing(Options{Versions: versions, Original: versions, Columns: 60, Flipped: true}); c.Bug >= 0 || c.HasDiff || changes(c) != nil {
			t.Errorf("%v: faulty line %d, changes %q", versions, c.Bug, changes(c))
		}
	}
}

func TestFoldingKeepsEveryLineThatRuns(t *testing.T) {
	for _, bug := range bugs {
		o := Options{Versions: []string{bug.Version}, Columns: 60}
		folded := Listing(o)
		for _, place := range core.Own(bug.Version).Places {
			found := false
			for i, line := range folded.Lines {
				found = found || folded.Running(i) == place.Line+1 && line.Text == place.Func.Lines[place.Line]
			}
			if !found {
				t.Errorf("%s: line %d is folded, but %v highlights it", bug.Version, place.Line+1, place.Op)
			}
		}
		o.Unfolded = true
		whole, source := Listing(o), "package controller\n"
		for _, line := range whole.Lines {
			source += line.Text + "\n"
		}
		if _, err := parser.ParseFile(token.NewFileSet(), "", source, 0); err != nil || len(whole.Lines) <= len(folded.Lines) {
			t.Errorf("%s: %d lines unfolded and %d folded: %v", bug.Version, len(whole.Lines), len(folded.Lines), err)
		}
	}
}
