package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

// explainHelper shows the functions that a test called outside any reconcile.
func (q *inquiry) explainHelper(last act) {
	if q.Write != last.write || q.Write == 0 && !q.isReadByHelper(last) {
		q.describeWrite()
	}
	q.showHelper(last)
}

// isReadByHelper reports whether an act is a read outside the test files. The test then checks a function's result,
// which need not be about that object.
func (q *inquiry) isReadByHelper(x act) bool {
	return x.read != nil && !strings.HasSuffix(q.a.Frame(x.read.Site).File, "_test.go")
}

// showHelper chooses the marks among the lines that a test ran outside any reconcile.
func (q *inquiry) showHelper(last act) {
	lines := &Lines{Path: codepath.Of(q.a.Rec, q.test.Detail)}
	q.markStack(lines, "panic", q.test.Panic)
	wroteLast := q.Write != 0 && q.a.Writes[q.Write].Sent > q.lastEdit().seq
	switch {
	case len(lines.Path.Blocks) == 0:
		return
	case len(lines.Marks) > 0:
	case wroteLast && !q.ChecksResult:
		q.showWrite(Reconcile{}, lines)
		return
	default:
		q.markHelperReturns(lines)
		lines.lacksWrite, lines.kind, lines.failure = true, q.a.ObjectKind(last.resource), q.test.Message
		if len(lines.Marks) > 0 {
			lines.called = lines.Marks[len(lines.Marks)-1].Func
		}
		if q.isReadByHelper(last) {
			lines.kind = ""
			if last.read.Code/100 == 2 { // the functions that only fetched the object did not decide the result
				lines.Marks = slices.DeleteFunc(lines.Marks, func(m Mark) bool { return m.Func != lines.called })
			}
		}
		if wroteLast { // the last helper may only have fetched what an earlier one wrote
			q.markWrite(lines, q.a, q.Write)
		}
	}
	q.Failure.Lines, q.LinesTitle = lines, q.say("lines.helper")
}

// markHelperReturns marks where the functions that made the test's last request returned, or else any function. A
// path does not tell several calls apart, so it takes the return that was new last.
func (q *inquiry) markHelperReturns(lines *Lines) {
	markLast := func(matches func(codepath.Block) bool) {
		for _, b := range slices.Backward(lines.Path.Blocks) {
			if b.Kind == trace.BlockReturn && matches(b) {
				lines.mark(Mark{"return", b.Func, b.First, q.say("mark.return")})
				return
			}
		}
	}
	for _, x := range slices.Backward(q.acts) {
		for _, frame := range q.a.UserFrames(q.a.Rec.SiteOf(uint64(x.seq))) {
			f := lines.Path.FuncAt(frame)
			markLast(func(b codepath.Block) bool { return b.Func == f })
		}
		if len(lines.Marks) > 0 {
			return
		}
	}
	markLast(func(codepath.Block) bool { return true })
}
