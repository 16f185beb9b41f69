package story

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

const (
	minErrorText = 8 // how many bytes of its own a format needs to identify an error
	maxSkips     = 4 // the branches that are marked for a missing write
)

var (
	lastWord    = regexp.MustCompile(`[A-Z][a-z0-9]+$`) // code calls a PersistentVolumeClaim a claim
	errorFormat = regexp.MustCompile(`(?:Errorf|[eE]rrors\.New|Wrapf?)\((?:\w+, )?("(?:[^"\\]|\\.)*")`)
	formatVerb  = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)
)

// WithSourceMarks returns a copy of some lines with the marks that need the source. Lookup can be nil.
func (t *Teller) WithSourceMarks(lines *Lines, lookup excerpt.Lookup) *Lines {
	l := *lines
	l.Marks = slices.Clone(l.Marks)
	madeError := l.failure != "" && t.markErrorText(&l, lookup)
	if l.lacksWrite && !madeError { // an error skips every later write
		t.markSkippedWrites(&l, lookup)
	}
	if l.write.Line != 0 {
		l.Later = t.laterSkips(&l, lookup)
	}
	if l.explainsTest {
		t.markDecisions(&l, lookup)
	}
	return &l
}

// markDecisions marks the conditions that led to the main marks, and the statements that computed them.
func (t *Teller) markDecisions(l *Lines, lookup excerpt.Lookup) {
	outcome := origin.Outcome{Fields: l.changed}
	for _, m := range l.Marks {
		if m.IsMain() {
			outcome.Reached = append(outcome.Reached, m.Frame())
		} else if m.Kind == "skip" {
			outcome.Guards = append(outcome.Guards, m.Frame())
		}
		if m.Kind == "return" && l.ofHelper {
			outcome.Results = append(outcome.Results, m.Frame())
		}
	}
	for _, line := range origin.Decisions(l.Path, outcome, func(f codepath.Func) []string { return sourceOf(f, lookup) }) {
		m := Mark{Kind: string(line.Role), Func: line.Func, Line: line.Number}
		m.Func = l.Path.FuncAt(m.Frame())
		if line.Role == origin.Decides {
			m.Text = t.say("mark.decision")
		}
		l.mark(m)
	}
}

func placeOf(f codepath.Func, line int) string {
	return excerpt.Position(Mark{Func: f, Line: line}.Frame())
}

func skippedWrites(path codepath.Path, lookup excerpt.Lookup) []origin.Skip {
	return origin.SkippedWrites(path, func(f codepath.Func) []string { return sourceOf(f, lookup) })
}

func mentionsKind(code, kind string) bool {
	return strings.Contains(strings.ToLower(code), strings.ToLower(lastWord.FindString(kind)))
}

// preferKind returns the calls that mention a kind of object, or all calls if none does.
func preferKind(skips []origin.Skip, kind string) []origin.Skip {
	isOther := func(s origin.Skip) bool { return !mentionsKind(s.Text, kind) }
	if related := slices.DeleteFunc(slices.Clone(skips), isOther); len(related) > 0 {
		return related
	}
	return skips
}

// markSkippedWrites marks the last branches that left out a call which can write. If some of those calls mention
// the kind of the object that the test was reading, it takes only those.
func (t *Teller) markSkippedWrites(l *Lines, lookup excerpt.Lookup) {
	marked := 0
	for _, s := range slices.Backward(preferKind(skippedWrites(l.Path, lookup), l.kind)) {
		place := placeOf(s.Func, s.Line)
		m := Mark{"skip", l.Path.FuncAt(Mark{Func: s.Func, Line: s.Guard}.Frame()), s.Guard, t.say("mark.skip", "call", explain.Safe(s.Call), "place", place)}
		i := slices.IndexFunc(l.Marks, func(old Mark) bool { return old.Func == m.Func && old.Line == m.Line })
		switch {
		case i < 0 && marked < maxSkips:
			l.mark(m)
			marked++
		case i < 0:
		case l.Marks[i].Kind == "branch", l.Marks[i].Kind == "skip": // the first call that it left out wins
			l.Marks[i] = m
		case l.Marks[i].Kind == "fork":
			l.skippingForks = append(l.skippingForks, m.Func)
		}
	}
}

// markErrorText marks the lines that ran and make the text of the reconcile's error. That finds an error which was
// kept in a variable and returned much later. It reports whether there is such a line.
func (t *Teller) markErrorText(l *Lines, lookup excerpt.Lookup) (found bool) {
	for _, f := range l.Path.Funcs() {
		for i, text := range sourceOf(f, lookup) {
			m := Mark{"return", f, f.First + i, t.say("mark.error")}
			if makesError(text, l.failure) && l.Path.Ran(f.File, m.Line) && l.Path.FuncAt(m.Frame()) == f {
				l.mark(m)
				found = true
			}
		}
	}
	return found
}

func makesError(line, message string) bool {
	match := errorFormat.FindStringSubmatch(line)
	if match == nil {
		return false
	}
	format, _ := strconv.Unquote(match[1]) // an invalid literal is too short
	pieces := formatVerb.Split(format, -1)
	isMissing := func(piece string) bool { return !strings.Contains(message, piece) }
	return len(strings.Join(pieces, "")) >= minErrorText && !slices.ContainsFunc(pieces, isMissing)
}
