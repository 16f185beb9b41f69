package story

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// An object's last write can be correct, and a test can fail for lack of the next one. This file says what the code
// did after that write.

const (
	maxLater      = 2 // sentences about what followed a write
	maxLaterPaths = 4 // the different paths that are searched for them
)

var afterContext = regexp.MustCompile(`ctx, &?\w+[,)]`)

// laterSkips describes the last branches that left out another write of the object, after the marked one. It takes
// the calls that mention the object's kind, or have the same variable as the marked call.
func (t *Teller) laterSkips(l *Lines, lookup excerpt.Lookup) (sentences []string) {
	path, isWriter := l.Path, l.latest == l.writer
	if !isWriter {
		path = l.latest.Path()
	}
	variable := objectArgument(sourceLine(l.write.Func, l.write.Line, lookup))
	skips := slices.DeleteFunc(skippedWrites(path, lookup), func(s origin.Skip) bool {
		hasVariable := variable != "" && objectArgument(s.Text) == variable
		switch {
		case s.AfterError, !hasVariable && !mentionsKind(s.Text, l.kind):
			return true
		case isWriter:
			return !l.followsWrite(s.Func, s.Guard)
		}
		return l.Path.Ran(s.Func.File, s.Line) // that work was already done
	})
	skips = slices.CompactFunc(skips, func(a, b origin.Skip) bool { return a.Func == b.Func && a.Guard == b.Guard })
	for _, s := range skips[max(0, len(skips)-maxLater):] {
		sentences = append(sentences, t.say("later.skip", "call", explain.Safe(s.Call), "place", placeOf(s.Func, s.Line),
			"line", number(int64(s.Guard)), "code", explain.Safe(sourceLine(s.Func, s.Guard, lookup))))
	}
	return sentences
}

// objectArgument returns the start of a call's arguments, such as "ctx, instance", or "".
func objectArgument(code string) string {
	return strings.TrimRight(afterContext.FindString(code), ",)")
}

// sourceLine returns a line of a function without its indentation, or "".
func sourceLine(f codepath.Func, line int, lookup excerpt.Lookup) string {
	source := sourceOf(f, lookup)
	if i := line - f.First; i >= 0 && i < len(source) {
		return strings.TrimSpace(source[i])
	}
	return ""
}

// followsWrite reports whether a line first ran after the marked write.
func (l *Lines) followsWrite(f codepath.Func, line int) bool {
	blockOf := func(file string, line int) int {
		return slices.IndexFunc(l.Path.Blocks, func(b codepath.Block) bool { return b.Func.File == file && b.First <= line && line <= b.Last })
	}
	for _, m := range l.Marks {
		if m.isInStack() && m.Func == f {
			return line > m.Line
		}
	}
	return blockOf(f.File, line) > blockOf(l.write.Func.File, l.write.Line)
}

// AddLater adds a notice to a field for the statements that set it only in later reconciles of the writer's key, up to
// a time.
func (t *Teller) AddLater(field *Field, name string, writer Reconcile, until int64, lookup excerpt.Lookup) {
	a, written := writer.Process, writer.Path()
	saysNothingRan := func(notice string) bool { return notice == t.say("field.none") || notice == t.say("field.skipped") }
	var paths []trace.ID
	for _, id := range slices.Backward(writer.key().Reconciles) {
		r := Reconcile{a, id}
		if id == writer.ID || len(paths) == maxLaterPaths {
			return
		}
		if a.Offset+a.At(a.Reconciles[id].Start) > until || slices.Contains(paths, r.pathID()) {
			continue
		}
		paths = append(paths, r.pathID())
		message := "later.unsaved"
		if slices.ContainsFunc(a.WritesOf(id), func(w analysis.WriteID) bool { return savesField(a, w, name) }) {
			message = "later.sets" // in another object
		}
		for _, line := range t.Field(r.Path(), name, lookup).Lines {
			isNew := !written.Ran(line.Func.File, line.Number) && !field.RanLater(line)
			if line.Role != origin.Sets || !isNew {
				continue
			}
			field.later = append(field.later, line)
			field.Notices = slices.DeleteFunc(field.Notices, saysNothingRan)
			if len(field.later) <= maxLater {
				field.Notices = append(field.Notices, t.say(message, "number", number(int64(a.Reconciles[id].Number)),
					"place", placeOf(line.Func, line.Number), "code", line.Text))
			}
		}
	}
}

// RanLater reports whether AddLater found that a line ran.
func (f *Field) RanLater(line origin.Line) bool {
	return slices.ContainsFunc(f.later, func(other origin.Line) bool { return other.Func == line.Func && other.Number == line.Number })
}
