package story

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

const maxForks = 4 // the branches that a comparison marks

// Lines is the path of one reconcile, beside that of another which got further.
type Lines struct {
	Path   codepath.Path
	Notice string // why lines are missing, or ""
	// Marks has the returns, the branches that led to them, and the forks, in the order of their lines.
	Marks []Mark

	failure    string        // the reconcile's error or a test's message, or ""
	lacksWrite bool          // a test may have failed because this path sent no write
	kind       string        // of the object that the test was reading, or ""
	called     codepath.Func // whose results a test checks, or the zero Func

	explainsTest bool     // so the decisions behind the main marks are marked too
	ofHelper     bool     // and so are the statements behind its returned values
	changed      []string // and those behind these fields of the write

	skippingForks []codepath.Func // have a fork that left out a write

	// Later has sentences about the writes that were skipped after the marked one. WithSourceMarks adds them.
	Later          []string
	write          Mark      // that the lines lead to, or the zero Mark
	writer, latest Reconcile // of the marked write, and the last before a failure; zero outside reconciles

	Compared   Reconcile
	Comparison string // a sentence, or "" if there is no Compared
}

// Mark is a remark on one line of source code.
type Mark struct {
	Kind string // return, branch, fork, skip, write, panic, call, decision or input
	Func codepath.Func
	Line int
	Text string
}

// Frame returns the marked line.
func (m Mark) Frame() trace.Frame {
	return trace.Frame{Func: m.Func.Name, File: m.Func.File, Line: m.Line}
}

// Path returns the blocks that a reconcile ran.
func (r Reconcile) Path() codepath.Path {
	return codepath.Of(r.Process.Rec, uint64(r.Process.Reconciles[r.ID].End))
}

// pathID is equal for the reconciles of one process that ran the same blocks.
func (r Reconcile) pathID() trace.ID {
	return r.Process.Rec.SiteOf(uint64(r.Process.Reconciles[r.ID].End))
}

func (r Reconcile) key() *analysis.Key { return &r.Process.Keys[r.Process.Reconciles[r.ID].Key] }

func (r Reconcile) controller() string {
	return r.Process.Rec.Components()[r.Process.Controllers[r.key().Controller].Component].Name
}

func (r Reconcile) wrote() bool { return r.Process.LastWrite(r.ID, analysis.Changed) != 0 }

// returnedAt says where a reconcile returned, or "".
func (t *Teller) returnedAt(r Reconcile) string {
	var places []string
	returns := r.Path().Returns()
	for _, b := range returns[max(0, len(returns)-2):] {
		places = append(places, excerpt.Position(trace.Frame{File: b.Func.File, Line: b.First}))
	}
	if len(places) == 0 {
		return ""
	}
	returned := t.say("returned", "place", strings.Join(places, " → "))
	if origins := r.origins(); len(origins) > 0 {
		return t.say("returned.after", "fact", returned, "place", excerpt.Position(origins[len(origins)-1].Frame()))
	}
	return returned
}

// origins returns the earlier returns at which an error or a requeue can have begun, outermost first.
func (r Reconcile) origins() []codepath.Block {
	its, path := &r.Process.Reconciles[r.ID], r.Path()
	returns, origins := path.Returns(), path.Origins()
	switch {
	case its.Outcome == analysis.Succeeded, len(returns) == 0:
		return nil
	case its.Errored() && !path.BranchTo(returns[len(returns)-1]).Taken(): // that last call made the error
		return nil
	case !its.Errored(): // a function that only computes a condition or a delay returns at its end
		return slices.DeleteFunc(origins, func(b codepath.Block) bool { return !path.BranchTo(b).Taken() })
	}
	if failed := r.Process.FailedWrite(r.ID); failed != 0 { // the error begins in the function that wrote
		wrote := path.FuncAt(r.Process.Frame(r.Process.Writes[failed].Site))
		isIn := func(b codepath.Block) bool { return b.Func == wrote }
		if i := slices.IndexFunc(origins, isIn); i >= 0 || slices.ContainsFunc(returns, isIn) {
			return origins[:i+1]
		}
	}
	return origins
}

// Lines returns the lines that a reconcile ran. If other is the zero Reconcile, it chooses one to compare with.
func (t *Teller) Lines(r, other Reconcile) *Lines {
	l := t.resultLines(r)
	if len(l.Path.Blocks) == 0 {
		return l
	}
	if other.Process == nil {
		other = t.further(r, l.Path)
	}
	if other.Process != nil {
		t.compare(l, r, other)
	}
	sort.SliceStable(l.Marks, func(i, j int) bool {
		a, b := &l.Marks[i], &l.Marks[j]
		return cmp.Or(strings.Compare(a.Func.File, b.Func.File), a.Line-b.Line) < 0
	})
	return l
}

// resultLines returns the path of a reconcile, with marks on the lines that led to its result.
func (t *Teller) resultLines(r Reconcile) *Lines {
	l := &Lines{Path: r.Path(), failure: r.Process.Rec.Text(r.Process.Reconciles[r.ID].Error)}
	state, skipped := codepath.Lines(r.Process.Rec)
	switch {
	case state == codepath.TooOld:
		l.Notice = t.say("lines.old")
	case r.Process.Reconciles[r.ID].End == 0:
		l.Notice = t.say("lines.running")
	case state == codepath.Off:
		l.Notice = t.say("lines.off")
	case len(skipped) > 0:
		l.Notice = t.say("lines.skipped", "packages", explain.Safe(strings.Join(skipped, ", ")))
	case l.Path.Truncated:
		l.Notice = t.say("lines.truncated")
	case len(l.Path.Blocks) == 0:
		l.Notice = t.say("lines.none")
	}
	if its := &r.Process.Reconciles[r.ID]; its.Outcome == analysis.Panicked {
		t.markStack(l, "panic", r.Process.UserFrames(its.Stack))
	}
	if len(l.Marks) == 0 {
		t.markReturns(l)
	}
	for _, b := range r.origins() {
		l.mark(Mark{"return", b.Func, b.First, t.say("mark.origin")})
	}
	return l
}

// mark adds a mark, unless its line has one or is in no function of the path.
func (l *Lines) mark(m Mark) {
	if m.Func.First != 0 && !slices.ContainsFunc(l.Marks, func(old Mark) bool { return old.Func == m.Func && old.Line == m.Line }) {
		l.Marks = append(l.Marks, m)
	}
}

// markWrite marks the line of a write and the calls that led to it.
func (t *Teller) markWrite(l *Lines, a *analysis.Analysis, id analysis.WriteID) {
	t.markStack(l, "write", a.UserFrames(a.Writes[id].Site))
}

// markStack marks the innermost line of a stack as a write or a panic, and the other lines as its calls.
func (t *Teller) markStack(l *Lines, event string, stack []trace.Frame) {
	kind, text := event, t.say("mark."+event)
	for _, frame := range stack {
		if f := l.Path.FuncAt(frame); f.First != 0 {
			l.mark(Mark{kind, f, frame.Line, text})
			kind, text = "call", t.say("mark.call."+event)
		}
	}
}

// IsMain reports whether the lines before a mark are worth reading, because they led to it.
func (m Mark) IsMain() bool { return m.Kind == "return" || m.isInStack() }

// IsDecision reports whether a mark is on a condition that led to a main mark, or on a statement that computed it.
func (m Mark) IsDecision() bool {
	return m.Kind == string(origin.Decides) || m.Kind == string(origin.Input)
}

// OnlyDecides reports whether a function has no marks but those of decisions.
func (l *Lines) OnlyDecides(f codepath.Func) bool {
	return !slices.ContainsFunc(l.Marks, func(m Mark) bool { return m.Func == f && !m.IsDecision() })
}

func (m Mark) isInStack() bool { return m.Kind == "write" || m.Kind == "panic" || m.Kind == "call" }

// Marked returns the functions with marks. A write or a panic and its callers come first, then the skipped
// writes and the function that a test called, and then the innermost return. Those that only computed a decision
// come last.
func (l *Lines) Marked() (funcs []codepath.Func) {
	add := func(f codepath.Func) {
		if !slices.Contains(funcs, f) {
			funcs = append(funcs, f)
		}
	}
	for _, m := range l.Marks {
		if m.isInStack() {
			add(m.Func)
		}
	}
	for _, m := range l.Marks {
		if m.Kind == "skip" || m.Func == l.called || slices.Contains(l.skippingForks, m.Func) {
			add(m.Func)
		}
	}
	for _, isFork := range [...]bool{false, true} {
		for _, f := range slices.Backward(l.Path.Funcs()) {
			if slices.ContainsFunc(l.Marks, func(m Mark) bool { return m.Func == f && !m.IsDecision() && (m.Kind == "fork") == isFork }) {
				add(f)
			}
		}
	}
	for _, m := range l.Marks {
		add(m.Func)
	}
	return funcs
}

func (t *Teller) markReturns(l *Lines) {
	mark := func(kind string, b codepath.Block, line int, message string, args ...string) {
		l.Marks = append(l.Marks, Mark{kind, b.Func, line, t.say("mark."+message, args...)})
	}
	returns := l.Path.Returns()
	for i, ret := range returns {
		branch := l.Path.BranchTo(ret)
		if branch.Taken() {
			// The function that returned just before the branch has often made the decision.
			if before := l.Path.Blocks[max(0, slices.Index(l.Path.Blocks, branch)-1)]; i == len(returns)-1 && before.Func != ret.Func && l.Path.BranchTo(before).Taken() && before.Kind == trace.BlockReturn {
				mark("return", before, before.First, "called", "place", excerpt.Position(trace.Frame{File: branch.Func.File, Line: branch.Branch}))
			}
			mark("branch", branch, branch.Branch, "branch")
		}
		mark("return", ret, ret.First, "return")
	}
	if len(returns) > 0 {
		return
	}
	root := l.Path.Root()
	for _, b := range slices.Backward(l.Path.Blocks) {
		if b.Func == root {
			mark("branch", b, b.First, "last")
			return
		}
	}
}

// further returns a reconcile of the same controller that got further than r, or the zero Reconcile. It
// prefers one that wrote, then the one that follows r's path longest, and then one of the same object.
func (t *Teller) further(r Reconcile, path codepath.Path) (best Reconcile) {
	type kind struct {
		path          trace.ID
		wrote, itsOwn bool
	}
	var bestScore []int
	object, _ := r.Process.KeyObject(r.Process.Reconciles[r.ID].Key)
	for _, a := range t.processes {
		tried := map[kind]bool{}
		for _, key := range a.Keys[1:] {
			if len(key.Reconciles) == 0 || (Reconcile{a, key.Reconciles[0]}).controller() != r.controller() {
				continue
			}
			name, _ := a.KeyObject(a.Reconciles[key.Reconciles[0]].Key)
			for _, id := range key.Reconciles {
				other := Reconcile{a, id}
				k := kind{other.pathID(), other.wrote(), name == object}
				if tried[k] || !a.Reconciles[id].OK() {
					continue
				}
				tried[k] = true
				theirs := other.Path()
				fork, differs := codepath.Diverge(path, theirs)
				if !differs || lastLine(theirs, fork.Func) <= lastLine(path, fork.Func) && (!k.wrote || r.wrote()) {
					continue
				}
				common := slices.IndexFunc(path.Blocks, func(b codepath.Block) bool { return !slices.Contains(theirs.Blocks, b) })
				score := []int{oneIf(k.wrote), cmp.Or(common+1, len(path.Blocks)+1), oneIf(k.itsOwn)}
				if slices.Compare(score, bestScore) > 0 {
					best, bestScore = other, score
				}
			}
		}
	}
	return best
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// lastLine returns the last line of a function that a path ran.
func lastLine(path codepath.Path, f codepath.Func) (line int) {
	for _, b := range path.Blocks {
		if b.Func == f {
			line = max(line, b.Last)
		}
	}
	return line
}

func (t *Teller) compare(l *Lines, r, other Reconcile) {
	a, its := other.Process, &other.Process.Reconciles[other.ID]
	which := "#" + number(int64(its.Number))
	who, remark := which, t.say("mark.fork", "who", which)
	if a != r.Process || its.Key != r.Process.Reconciles[r.ID].Key {
		who = t.say("compared.key", "number", which, "key", explain.Safe(a.KeyLabel(its.Key)))
		remark = t.say("mark.fork.other")
	}
	if test := t.testOf(other); test.Name != "" && test.ID != t.testOf(r).ID {
		who += " (" + explain.Safe(test.Name) + ")"
	}
	if a != r.Process {
		who += ", " + explain.Safe(a.Label())
	}
	var write string
	if other.wrote() {
		write = explain.New(a, t.lang).Write(a.LastWrite(other.ID, analysis.Changed)).Title
	}
	l.Compared, l.Comparison = other, explain.Join(t.say("compared", "who", who), write, t.returnedAt(other))
	forks := codepath.Forks(l.Path, other.Path())
	for _, fork := range forks[:min(len(forks), maxForks)] {
		l.Marks = slices.DeleteFunc(l.Marks, func(m Mark) bool { return m.Kind == "branch" && m.Func == fork.Func && m.Line == fork.Line })
		l.Marks = append(l.Marks, Mark{"fork", fork.Func, fork.Line, remark})
	}
}

// Line is one line of a function.
type Line struct {
	Number int
	Text   string
	Ran    bool
	Mark   Mark // the zero Mark if it has none
}

// Source returns the lines of a function that the path ran, or else a notice. Lookup can be nil.
func (t *Teller) Source(l *Lines, f codepath.Func, lookup excerpt.Lookup) (lines []Line, notice string) {
	var e trace.Excerpt
	if lookup != nil {
		e = lookup(trace.Frame{Func: f.Name, File: f.File, Line: f.First})
	}
	if len(e.Lines) == 0 && f.Hash != "" {
		place := Mark{Func: f, Line: f.First}
		if i := slices.IndexFunc(l.Marks, func(m Mark) bool { return m.Func == f }); i >= 0 {
			place = l.Marks[i]
		}
		return nil, excerpt.Notice(trace.Excerpt{Frame: place.Frame(), Notice: cmp.Or(e.Notice, excerpt.Missing)}, t.lang)
	}
	for _, line := range excerpt.Lines(e, 0, f.End-f.First) {
		lines = append(lines, Line{Number: line.Number, Text: line.Text, Ran: l.Path.Ran(f.File, line.Number)})
		for _, m := range l.Marks {
			if m.Func == f && m.Line == line.Number {
				lines[len(lines)-1].Mark = m
			}
		}
	}
	return lines, ""
}
