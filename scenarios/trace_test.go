package scenarios

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/goldentext"
)

// maxListedEvents is the longest step whose events a golden file lists one by one.
const maxListedEvents = 60

// The files in testdata/traces were written natively, and this test also runs under GOOS=js GOARCH=wasm.
func TestTracesAreTheSameOnEveryPlatform(t *testing.T) {
	texts := map[string]string{}
	for _, l := range List() {
		var steps goldentext.Steps
		for _, engine := range l.Engines {
			r, err := l.Run(engine)
			if err != nil {
				t.Fatal(err)
			}
			next := r.Recorder.Oldest()
			for n, step := range r.Steps {
				if n == len(r.Steps)-1 {
					step.To = r.Recorder.Len()
				}
				var events []trace.Event
				for ; next <= step.To; next++ {
					events = append(events, r.Recorder.Event(next))
				}
				steps.Add(engine, n, step.Label, describeEvents(r.Recorder, events))
			}
		}
		texts[l.ID] = steps.String()
	}
	goldentext.Dir(t, "testdata/traces", texts)
}

// describeEvents lists events, or counts them by part and op if there are too many. A count comes with the
// mean time of its events, which changes if any of them is delayed, and with the last event.
func describeEvents(rec *trace.Recorder, events []trace.Event) string {
	var b strings.Builder
	fmt.Fprintf(&b, "events: %d", len(events))
	if len(events) <= maxListedEvents {
		for _, e := range events {
			b.WriteString("\n  " + eventLine(rec, e))
		}
		return b.String()
	}
	type total struct {
		count, times int64
		last         trace.Event
	}
	totals := map[string]total{}
	for _, e := range events {
		op := rec.Parts()[e.Part].Name + " " + e.Op.String()
		sum := totals[op]
		totals[op] = total{sum.count + 1, sum.times + e.At, e}
	}
	for _, op := range slices.Sorted(maps.Keys(totals)) {
		sum := totals[op]
		if sum.count == 1 {
			b.WriteString("\n  once: " + eventLine(rec, sum.last))
			continue
		}
		fmt.Fprintf(&b, "\n  %d times, mean time %v, last: %s", sum.count, time.Duration(sum.times/sum.count), eventLine(rec, sum.last))
	}
	return b.String()
}

// eventLine gives an event's cause as a distance, so that a new event does not change every later line.
func eventLine(rec *trace.Recorder, e trace.Event) string {
	cause := rec.CauseOf(e.Seq)
	return strings.Replace(rec.Line(e), fmt.Sprint(" cause=", cause), fmt.Sprint(" cause=-", e.Seq-cause), 1)
}

func TestAReplayedLessonGivesTheSameTrace(t *testing.T) {
	for _, l := range List() {
		for _, engine := range l.Engines {
			r, err := l.Run(engine)
			if err != nil {
				t.Fatal(err)
			}
			again, err := sim.Replay(l.Config(engine), r.World.Log(), -1)
			if err != nil {
				t.Fatalf("%s on %s: %v", l.ID, engine, err)
			}
			if a, b := r.Recorder.WriteText(), again.Recorder().WriteText(); a != b {
				t.Errorf("%s on %s: the replay differs:\n%s\nwas\n%s", l.ID, engine, b, a)
			}
		}
	}
}

func TestALessonSurvivesItsTraceFile(t *testing.T) {
	l := Find("gone-relist")
	r, err := l.Run("classic")
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := r.Recorder.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	back, err := trace.ReadJSON(&file)
	if err != nil {
		t.Fatal(err)
	}
	if back.WriteText() != r.Recorder.WriteText() {
		t.Error("the trace differs after writing and reading")
	}
}
