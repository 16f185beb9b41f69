package hookruntime

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

type fakeT struct {
	name    string
	failed  bool
	cleanup func()
}

func (t *fakeT) Name() string     { return t.name }
func (t *fakeT) Failed() bool     { return t.failed }
func (t *fakeT) Skipped() bool    { return false }
func (t *fakeT) Cleanup(f func()) { t.cleanup = f }

// runTest runs a marked function as package testing does.
func runTest(r *recorder, name string, body func(*fakeT)) {
	t, done := &fakeT{name: name}, make(chan bool)
	go func() {
		defer close(done)
		defer func() { _ = recover(); t.cleanup() }()
		defer r.test(t)()
		body(t)
	}()
	<-done
}

func thisLine() int {
	_, _, line, _ := runtime.Caller(1)
	return line
}

func describeTests(rec *trace.Recorder) (list []string) {
	for _, t := range codepath.Tests(rec) {
		list = append(list, fmt.Sprint(t.Parent, " ", t.Name, " ", t.Result, " ", t.FailedAt.Line))
	}
	for _, e := range events(rec, trace.WriteSend) {
		id, line := codepath.TestOf(rec, e.Seq)
		list = append(list, fmt.Sprint("write by ", id, " ", line.Line != 0))
	}
	return list
}

func TestTests(t *testing.T) {
	r := testRecorder(t, 1)
	write := func() { succeed(r, request("https://h", "DELETE "+podPath, nil), asJSON(testPod())) }
	runTest(r, "TestUnit", func(t *fakeT) { r.test(t)() })
	if _, err := os.Stat(r.log.dir); err == nil {
		t.Error("a test that uses no hook created the directory")
	}
	var fatal, panicked int
	runTest(r, "TestWeb", func(*fakeT) {
		runTest(r, "TestWeb/fatal", func(t *fakeT) {
			defer write()
			write()
			t.failed, fatal = true, thisLine()+1
			runtime.Goexit()
		})
		runTest(r, "TestWeb/panic", func(*fakeT) { panicked = thisLine(); panic("planned") })
		reconcile(r.NewQueue("web", false), "a", write)
		write()
	})
	write()
	rec, _ := load(t, r)
	want := []string{"0 TestUnit passed 0", "0 TestWeb passed 0", fmt.Sprint("2 TestWeb/fatal failed ", fatal), fmt.Sprint("2 TestWeb/panic failed ", panicked),
		"write by 3 true", "write by 3 true", "write by 0 false", "write by 2 true", "write by 0 false"}
	if got := describeTests(rec); !slices.Equal(got, want) || len(r.scopes)+len(r.tests) != 0 {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if callers := codepath.Tests(rec)[2].Callers; len(callers) != 1 { // runTest called the body
		t.Errorf("the failed line has the callers %v", callers)
	}
	if tests := codepath.Tests(rec); tests[2].Panic != nil || len(tests[3].Panic) == 0 || tests[3].Panic[0].Line != panicked || tests[3].Message != "panic: planned" {
		t.Errorf("t.Fatal has the panic %v, and the panic is %+v", tests[2].Panic, tests[3])
	}
	writes := events(rec, trace.WriteSend)
	if at := codepath.Tests(rec)[2].Decided; at < writes[0].At || at >= writes[1].At {
		t.Errorf("the failure at %d is not between the write at %d and the cleanup at %d", at, writes[0].At, writes[1].At)
	}
}

type codeLocation struct {
	FileName   string
	LineNumber int
}

// specReport has the fields of Ginkgo's SpecReport that the recorder reads.
type specReport struct {
	State            string
	LeafNodeLocation codeLocation
	Failure          struct {
		Location         codeLocation
		TimelineLocation struct{ Time time.Time }
	}
	SpecEvents []specEvent
}

type specEvent struct {
	NodeType         string
	TimelineLocation struct{ Time time.Time }
}

func (specReport) FullText() string { return "Widget becomes ready" }

func TestSpecs(t *testing.T) {
	r := testRecorder(t, 1)
	runTest(r, "TestSuite", func(*fakeT) {
		r.reportSpec(specReport{State: "pending"}, false)
		r.reportSpec(specReport{State: "pending"}, true)
		report := specReport{LeafNodeLocation: codeLocation{"a_test.go", 5}}
		r.reportSpec(report, false)
		report.State, report.Failure.Location, report.Failure.TimelineLocation.Time = "timedout", codeLocation{"a_test.go", 9}, time.Now()
		succeed(r, request("https://h", "DELETE "+podPath, nil), asJSON(testPod()))
		r.reportSpec(report, true)
	})
	rec, _ := load(t, r)
	if got := describeTests(rec); !slices.Equal(got, []string{"0 TestSuite passed 0", "1 Widget becomes ready failed 9", "write by 2 true"}) {
		t.Errorf("got %q", got)
	}
	if spec := codepath.Tests(rec)[1]; spec.Declared.Line != 5 || spec.Decided >= events(rec, trace.WriteSend)[0].At {
		t.Errorf("%+v does not fail before its cleanup", spec)
	}
}

func TestAPassedSpecEndsBeforeItsCleanup(t *testing.T) {
	r := testRecorder(t, 1)
	runTest(r, "TestSuite", func(*fakeT) {
		report := specReport{}
		r.reportSpec(report, false)
		for _, node := range []string{"It", "AfterEach"} {
			event := specEvent{NodeType: node}
			event.TimelineLocation.Time = time.Now()
			report.SpecEvents = append(report.SpecEvents, event)
			succeed(r, request("https://h", "DELETE "+podPath, nil), asJSON(testPod()))
			event.TimelineLocation.Time = time.Now()
			report.SpecEvents = append(report.SpecEvents, event)
		}
		report.State = "passed"
		r.reportSpec(report, true)
	})
	rec, _ := load(t, r)
	if spec := codepath.Tests(rec)[1]; spec.Result != codepath.Passed || spec.Decided >= events(rec, trace.WriteSend)[1].At {
		t.Errorf("%+v does not pass before its cleanup", spec)
	}
}

func TestSecretInTheNameOfASubtest(t *testing.T) {
	for _, value := range []string{"open the door", "open_the door\tnow", "open\u3000the door", "open the\x01door"} {
		var secrets secretSet
		secrets.addValue([]byte(value))
		t.Run(value, func(t *testing.T) {
			if got := secrets.redact(t.Name(), maxErrorBytes); strings.Contains(got, "door") {
				t.Errorf("recorded %q", got)
			}
		})
	}
}

func TestALogIsTheMessageOnlyJustBeforeFail(t *testing.T) {
	r := testRecorder(t, 1)
	runTest(r, "TestNear", func(*fakeT) {
		r.reportLog("TestNear", "1 != 2")
		r.reportFailure("TestNear", "")
	})
	runTest(r, "TestFar", func(*fakeT) {
		r.reportLog("TestFar", "deleting")
		succeed(r, request("https://h", "DELETE "+podPath, nil), asJSON(testPod()))
		r.reportFailure("TestFar", "")
	})
	rec, _ := load(t, r)
	if tests := codepath.Tests(rec); tests[0].Message != "1 != 2" || tests[1].Message != "" {
		t.Errorf("got %+v", tests)
	}
}
