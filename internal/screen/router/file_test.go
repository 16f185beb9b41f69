package router_test

import (
	"fmt"
	"math"
	"runtime"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// viewTrace replays a file, then draws and captions its last steps.
func viewTrace(t *testing.T, data string, steps int) {
	f, err := files.ReadFile("x.jsonl", data, nil)
	if err != nil || !f.IsTrace() {
		return
	}
	rec, _ := files.TraceOf(f)
	line, say := stage.NewTrace(rec).Line, text.For("en").Text
	for n := max(line.Last()-steps+1, 0); n <= line.Last(); n++ {
		s := line.At(n)
		for _, plan := range scene.Plans {
			if len(scene.Draw(s, line.Events(n), scene.View{Plan: plan, Text: say, Now: s.At, Prev: line.At(n - 1)}).Still()) == 0 {
				t.Errorf("step %d has no %s diagram", n, plan)
			}
		}
		tell.Teller{Say: say, Lang: "en"}.Tale(tell.Moment{Line: line, Step: n, State: s})
	}
}

// busyTrace returns a short trace that leaves something in every component, and its number of events.
func busyTrace(engine, queue string) (string, uint64) {
	l := must(scenarios.Parse("x.iq", "id: x\nengines: "+engine+"\nqueue: "+queue+"\nworkers: W1\nhandlers: h1\nserver: p1@5/n1\n\n"+
		"start\nrun until idle\nW1 Get\nAddRateLimited p1\nupdate p1\nreflector read\n"))
	rec := must(l.Run(engine)).Recorder
	var b strings.Builder
	must(0, rec.WriteJSON(&b))
	return b.String(), rec.Len()
}

func TestExtremeOperandsAreRejectedOrDrawn(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for engine, queue := range map[string]string{"classic": "client-go", "atomic": "priority"} {
		prefix, events := busyTrace(engine, queue)
		key, _ := must(trace.ReadJSON(strings.NewReader(prefix))).Lookup("p1")
		for _, op := range trace.Ops() {
			for _, operands := range []string{`"a":0`, `"a":-1,"b":1`, `"a":1,"b":-1`, `"before":255,"after":255`,
				fmt.Sprintf(`"a":%d,"b":1,"at":%[1]d`, math.MaxInt64), fmt.Sprintf(`"a":%d,"b":%[1]d`, math.MaxInt32)} {
				event := fmt.Sprintf(`{"seq":%d,"op":%q,"part":2,"key":%d,%s}`, events+1, op, key, operands)
				func() {
					defer func() {
						if r := recover(); r != nil {
							t.Errorf("%s on %s: %v", event, engine, r)
						}
					}()
					viewTrace(t, prefix+event, 1)
				}()
			}
		}
	}
}

func FuzzTraceIsReplayedAndDrawn(f *testing.F) {
	for engine, queue := range map[string]string{"classic": "client-go", "atomic": "priority"} {
		data, _ := busyTrace(engine, queue)
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data string) { viewTrace(t, data, 20) })
}

func allocatedBy(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func repeatedOp(op trace.Op, n int) *trace.Recorder {
	rec := trace.New(0)
	tap := rec.AddPart("fifo", "fifo atomic")
	for range n {
		tap.Note(trace.Step, 0, "step", 0, 0)
		tap.Numbers(op, rec.Intern("a"), 1, 1)
	}
	return rec
}

func TestOpeningATraceNeedsLinearMemory(t *testing.T) {
	for _, op := range []trace.Op{trace.FIFOPush, trace.NotePush, trace.HeapAdd, trace.Broken} {
		short, long := repeatedOp(op, 10_000), repeatedOp(op, 40_000)
		if a, b := allocatedBy(func() { stage.NewTrace(short) }), allocatedBy(func() { stage.NewTrace(long) }); b > 6*a {
			t.Errorf("%s: 4 times the events allocate %d times the memory", op, b/a)
		}
	}
}

func TestDrawingAnEarlyStepIgnoresLaterEvents(t *testing.T) {
	cost := func(steps int) uint64 {
		line := stage.NewTrace(repeatedOp(trace.LimitForget, steps)).Line
		s, view := line.At(2), scene.View{Text: text.For("en").Text, Prev: line.At(1)}
		return allocatedBy(func() { scene.Draw(s, line.Events(2), view).Still() })
	}
	if short, long := cost(10), cost(50_000); long > 2*short {
		t.Errorf("step 2 allocates %d bytes in a long trace and %d in a short one", long, short)
	}
}

func TestNoticesAreShownAfterAFileOpens(t *testing.T) {
	for data, want := range map[string]string{
		`{"format":"informerscope-trace","version":1}` + "\n" + `{"seq":1,"o`: "cut off at line 2",
		"apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n":                 "the controller is simulated",
		"id: x\nengines: atomic\n\ncreate p1\n| finalizers: [a]\n":            "Line 5: finalizers has no effect",
		"# HELP workqueue_depth depth\n":                                      "docs/guides/load.md",
	} {
		for _, start := range []string{"#p=home", "#src=../file"} {
			p := opened(start)
			f, err := files.ReadFile("file", data, nil)
			if start == "#p=home" {
				p.Update(noon, files.FileChosen{Name: "file", Size: len(data)})
			}
			for _, e := range p.Update(noon, files.FileRead{N: reading(p), Name: "file", File: f, Err: err}) {
				if visit, ok := e.(effect.Visit); ok {
					p.Update(noon, screen.Opened(visit))
				}
			}
			if !strings.Contains(p.Notice(), want) {
				t.Errorf("from %s the notice is %q, want %q", start, p.Notice(), want)
			}
		}
	}
}
