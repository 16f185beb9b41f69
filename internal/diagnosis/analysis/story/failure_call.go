package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// A test that reads no object after it has called a helper checks that helper's result. The helper's later writes
// usually follow from its first, so this file explains the first.

const maxCallWrites = 5 // that are listed

// callerOf returns the line in a test file that called the helper behind a request, or the zero Frame.
func (q *inquiry) callerOf(x act) trace.Frame {
	inHelper := false
	for _, frame := range q.a.UserFrames(q.a.Rec.SiteOf(uint64(x.seq))) {
		inTest := strings.HasSuffix(frame.File, "_test.go")
		if inTest && inHelper {
			return frame
		}
		inHelper = !inTest
	}
	return trace.Frame{}
}

// writesOfCall returns the writes of the call of a helper that made a test's last request, in order.
func (q *inquiry) writesOfCall(last act) (writes []analysis.WriteID) {
	caller := q.callerOf(last)
	for _, x := range slices.Backward(q.acts) {
		if !x.own {
			continue
		}
		// Each row of a table makes its call from the same line, but usually with a new fake.
		if q.callerOf(x) != caller || x.object.Fake != last.object.Fake {
			break
		}
		if x.write != 0 && !q.a.IsEvent(x.resource) {
			writes = append(writes, x.write)
		}
	}
	slices.Reverse(writes)
	return writes
}

// explainCall lists the writes of a helper. It shows the lines behind the first, or behind the last if that failed.
func (q *inquiry) explainCall(writes []analysis.WriteID) {
	q.Write = writes[0]
	if last := writes[len(writes)-1]; q.a.Writes[last].Failed() {
		q.Write = last
	}
	hidden := 0
	for i, id := range writes {
		if i < maxCallWrites || id == q.Write || q.showsAll {
			q.add("call", "write", q.withPaths(q.x.Write(id), id))
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		q.add("call", "more", q.say("call.more", "count", explain.Count(hidden)))
	}
	q.promote(q.objectOfWrite(q.Write))
	lines := &Lines{Path: codepath.Of(q.a.Rec, q.test.Detail), failure: q.test.Message}
	if len(lines.Path.Blocks) == 0 {
		return
	}
	q.showWrite(Reconcile{}, lines)
	if len(writes) > 1 && q.Write == writes[0] {
		q.LinesTitle = q.say("lines.first")
	}
	if len(lines.Marks) > 0 {
		q.markReturnAfter(lines, lines.Marks[len(lines.Marks)-1])
		q.markLaterCall(lines)
	}
}

// markReturnAfter marks where a function returned after a call. A path does not tell several runs of the function
// apart, so it marks nothing unless only one return can be meant.
func (q *inquiry) markReturnAfter(lines *Lines, call Mark) {
	returns := slices.DeleteFunc(slices.Clone(lines.Path.Blocks), func(b codepath.Block) bool {
		return b.Kind != trace.BlockReturn || b.Func != call.Func || b.Last < call.Line
	})
	if len(returns) == 1 && returns[0].First != call.Func.End {
		lines.mark(Mark{"return", call.Func, returns[0].First, q.say("mark.return")})
	}
}

// markLaterCall marks the return of a function that first ran after the marked ones had ended. The test can be
// checking its result, although it made no request.
func (q *inquiry) markLaterCall(lines *Lines) {
	blocks, marked := lines.Path.Blocks, lines.Marked()
	end := len(blocks)
	for !slices.Contains(marked, blocks[end-1].Func) {
		end--
	}
	later := codepath.Path{Blocks: blocks[end:], Truncated: lines.Path.Truncated}
	root := later.Root()
	isTailCall := strings.HasSuffix("."+root.Name, "."+blocks[end-1].Call)
	if isTailCall || later.IsLiteral(root) { // a literal can be deferred
		return
	}
	for _, b := range later.Returns() {
		lines.mark(Mark{"return", b.Func, b.First, q.say("mark.return")})
		q.LinesTitle = q.say("lines.helper")
	}
}
