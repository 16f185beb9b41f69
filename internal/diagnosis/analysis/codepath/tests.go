package codepath

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Result is how a test ended.
type Result uint8

// The results.
const (
	Unfinished Result = iota // it still runs, or the process ended first, as after a timeout
	Passed
	Failed
	Skipped
)

func (r Result) String() string { return [...]string{"unfinished", "passed", "failed", "skipped"}[r] }

// Test is a test, a subtest or a Ginkgo spec of one process.
type Test struct {
	ID, Parent int64  // Parent is 0 for a top-level test
	Name       string // as go test prints it, or the full text of a spec
	Begin, End uint64 // events; 0 if the recording does not have them
	Result     Result
	// Decided is the time in ns at which the test was seen to have failed, or at which its body returned. Its
	// cleanup comes later.
	Decided  int64
	Declared trace.Frame
	FailedAt trace.Frame // zero if it is unknown, as after t.Error
	// Callers holds the lines in test files that led to FailedAt, innermost first. After t.Helper, go test
	// prints one of them.
	Callers []trace.Frame
	Panic   []trace.Frame // the stack of the panic that ended it, innermost first, or nil
	Message string        // of its first failure, if that was recorded
	Detail  uint64        // the event whose path has the lines that it ran outside reconciles, or 0
}

// Tests returns the tests of a process in the order of their start. It reads every event.
func Tests(rec *trace.Recorder) (tests []Test) {
	if rec.Process.Hooks < 3 {
		return nil
	}
	index := map[int64]int{}
	details := map[int64]trace.Event{}
	cleanups := map[int64]int64{} // by test: when its deferred calls began, which older recorders did not notice
	for e := range rec.Range(rec.Oldest(), rec.Len()) {
		if e.Op == trace.TestDetail {
			details[e.A] = e
		}
		if isRequest := e.Op == trace.WriteSend || e.Op == trace.ReadSend; isRequest && e.B != 0 && cleanups[e.B] == 0 && followsFail(rec, e.Seq) {
			cleanups[e.B] = e.At
		}
		if e.Op != trace.TestBegin && e.Op != trace.TestEnd {
			continue
		}
		if _, known := index[e.A]; !known {
			index[e.A] = len(tests)
			tests = append(tests, Test{ID: e.A, Name: rec.Text(e.Val)})
		}
		t := &tests[index[e.A]]
		if e.Op == trace.TestEnd {
			t.Decided = e.At - min(max(e.B, 0), e.At)
			t.Message, t.Detail = rec.Text(details[e.A].Val), details[e.A].Seq
		}
		switch {
		case e.Op == trace.TestBegin:
			t.Begin, t.Parent, t.Declared = e.Seq, e.B, testLine(rec, e.Seq)
		case e.After&trace.TestFailed != 0:
			t.End, t.Result, t.FailedAt = e.Seq, Failed, testLine(rec, e.Seq)
			if at := cleanups[e.A]; at != 0 {
				t.Decided = min(t.Decided, at-1)
			}
			switch frames := rec.Frames(rec.SiteOf(e.Seq)); {
			case e.After&trace.TestPanicked != 0:
				t.Panic = frames
			case len(frames) > 1:
				t.Callers = frames[1:]
			}
		case e.After&trace.TestSkipped != 0:
			t.End, t.Result = e.Seq, Skipped
		default:
			t.End, t.Result = e.Seq, Passed
		}
	}
	return tests
}

// Nesting returns a function that reports whether a test is another one, or a subtest of it at any depth.
func Nesting(tests []Test) func(id, outer int64) bool {
	parents := map[int64]int64{}
	for _, t := range tests {
		if t.Parent < t.ID {
			parents[t.ID] = t.Parent
		}
	}
	return func(id, outer int64) bool {
		for id != 0 && id != outer {
			id = parents[id]
		}
		return id != 0
	}
}

// followsFail reports whether an event comes from a call that was deferred until after Ginkgo's Fail.
func followsFail(rec *trace.Recorder, seq uint64) bool {
	return slices.ContainsFunc(rec.Frames(rec.SiteOf(seq)), func(f trace.Frame) bool { return f.Func == "github.com/onsi/ginkgo/v2.Fail" })
}

// TestOf returns the ID of the test that made a request, and the line in its test file. Sent is the
// request's write.send or read.send event. The ID is 0 if no test made the request.
func TestOf(rec *trace.Recorder, sent uint64) (id int64, line trace.Frame) {
	if rec.Process.Hooks < 3 || sent < rec.Oldest() || sent > rec.Len() {
		return 0, trace.Frame{}
	}
	if e := rec.Event(sent); e.B != 0 && (e.Op == trace.WriteSend || e.Op == trace.ReadSend) {
		return e.B, testLine(rec, sent)
	}
	return 0, trace.Frame{}
}

// testLine returns the innermost frame of an event that is in a test file, or else its innermost frame.
func testLine(rec *trace.Recorder, seq uint64) (line trace.Frame) {
	for i, f := range rec.Frames(rec.SiteOf(seq)) {
		if strings.HasSuffix(f.File, "_test.go") {
			return f
		}
		if i == 0 {
			line = f
		}
	}
	return line
}
