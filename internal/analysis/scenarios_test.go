package analysis_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/scenarios"
)

func play(t *testing.T, l *scenarios.Lesson) *analysis.Analysis {
	run, err := l.Run(l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(l.ID, err)
	}
	return analysis.Of(run.Recorder)
}

func TestLessons(t *testing.T) {
	want := map[string]string{
		"status-loop": "hot-loop/status", "conflict": "stale-read/conflict", "duplicate-children": "stale-read/duplicate",
		"get-hangs": "relist-storm/unsynced stuck-worker/cache", "controller-fight": "fight/field hot-loop/mutual",
		"the-bypass": "backoff-bypassed/events", "never-forgotten": "never-forgotten/success", "forgotten-done": "stuck-worker/done",
	}
	for _, l := range scenarios.List() {
		a := play(t, l)
		checkSentences(t, a)
		// A Done without a Get queues a key that nobody added.
		if a.Unexplained() != choose(l.ID == "done-without-get", 1, 0) {
			t.Errorf("%s: %d unexplained reconciles", l.ID, a.Unexplained())
		}
		var found []string
		for _, f := range a.Findings() {
			if f.Severity == analysis.Warning {
				found = append(found, string(f.Kind)+"/"+f.Variant)
			}
		}
		if got := strings.Join(slices.Compact(found), " "); got != want[l.ID] && (want[l.ID] != "" || l.Program() != nil) {
			t.Errorf("%s: got %q, want %q", l.ID, got, want[l.ID])
		}
		if delete(want, l.ID); l.Program() != nil {
			compareWithRecording(t, l.ID, a)
		}
	}
	if len(want) > 0 {
		t.Errorf("no such lessons: %v", want)
	}
}

// compareWithRecording hides the simulated server's events, which name each writer, and checks that the
// rules for recordings find the same writers.
func compareWithRecording(t *testing.T, name string, truth *analysis.Analysis) {
	var file bytes.Buffer
	if err := trace.NewWriter(&file, truth.Rec, trace.Source{}).Flush(); err != nil {
		t.Fatal(err)
	}
	server := regexp.MustCompile(fmt.Sprintf(`\n\[(%d|%d),`, trace.ServerPut, trace.ServerDel))
	f, err := trace.ReadFile(bytes.NewReader(server.ReplaceAll(file.Bytes(), []byte("\n[255,"))))
	if err != nil {
		t.Fatal(err)
	}
	f.Recorder.Process.Start = "2026-01-02T03:04:05Z"
	a := analysis.Of(f.Recorder)
	for id := range analysis.CauseID(len(a.Causes)) {
		if got, want := a.Link(id), truth.Link(id); got.Write != want.Write || got.From != want.From {
			t.Errorf("%s, cause %d: got %+v, want %+v", name, id, got, want)
		}
	}
}

func TestFindingsLinkToLessons(t *testing.T) {
	for _, c := range findingCases {
		for _, bug := range []bool{true, false} {
			o := newOperator("Widget", "")
			c.play(o, bug)
			for _, f := range analysis.Of(o.Rec).Findings() {
				if scenarios.Find(f.Lesson) == nil {
					t.Errorf("%s/%s links to the unknown lesson %q", f.Kind, f.Variant, f.Lesson)
				}
			}
		}
	}
}
