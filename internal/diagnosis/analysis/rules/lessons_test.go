package rules_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/scenarios"
)

func play(t *testing.T, l *scenarios.Lesson) *analysis.Analysis {
	run, err := l.Run(l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(l.ID, err)
	}
	return analysis.Of(run.Recorder)
}

// TestLessons pins the findings of every lesson. Run it with -update after you change a lesson or a rule,
// and read the diff.
func TestLessons(t *testing.T) {
	var pinned strings.Builder
	for _, l := range scenarios.List() {
		a := play(t, l)
		checkSentences(t, a)
		checkEvidence(t, l.ID, a)
		// A Done without a Get queues a key that nobody added.
		if a.Unexplained() != choose(l.ID == "done-without-get", 1, 0) {
			t.Errorf("%s: %d unexplained reconciles", l.ID, a.Unexplained())
		}
		for _, f := range withSymptoms(a) {
			fmt.Fprintf(&pinned, "%s: %s %s/%s %d\n", l.ID, f.Severity, f.Kind, f.Variant, f.Count)
		}
		if l.Program() != nil {
			compareWithRecording(t, l.ID, a)
		}
	}
	golden.Holds(t, "testdata/lessons.txt", pinned.String())
}

func withSymptoms(a *analysis.Analysis) (all []analysis.Finding) {
	for _, f := range rules.Find(a) {
		all = append(append(all, f), f.Symptoms...)
	}
	return all
}

func TestLinkedLessonsProduceTheirFinding(t *testing.T) {
	// The simulator has no handler that drops a tombstone silently, and its outages are too short.
	// fan-out changes an unwatched input, but the rule does not report that change.
	shownOnly := map[string]bool{"dropped-event/tombstone": true, "dropped-event/unwatched": true, "watch-outage/": true,
		// These lessons show the same harm after a crash, with a new input, or in a field that the controller owns.
		"repeated-write/": true, "repeated-write/retry": true, "overwritten-change/": true,
		// The simulated server never answers with a 5xx, so the lesson uses a 403.
		"abandoned-write/": true}
	// In their lessons, these are the fix or the intended behaviour.
	harmless := map[string]bool{"stale-read/exists": true, "excess-requests/": true, "manager-failure/standby": true, "overwritten-change/": true}
	// The process has exited, so the step has no subject.
	wholeDiagram := map[string]bool{"crash/": true, "crash/handler": true}
	for _, rule := range rules.All {
		if rule.Lessons[""] == "" {
			t.Errorf("%s links to no lesson", rule.Kind)
		}
		for variant, ref := range rule.Lessons {
			id, step := evidence.SplitLesson(ref)
			l := scenarios.Find(id)
			if l == nil || step == 0 || step >= len(l.Items) || l.Items[step].Beat == "" {
				t.Errorf("%s links to %s, want a lesson's step with a caption, such as conflict@7", rule.Kind, ref)
				continue
			}
			if name := string(rule.Kind) + "/" + variant; !strings.HasPrefix(l.Items[step].Subject, "!") && !harmless[name] && !wholeDiagram[name] {
				t.Errorf("%s links to %s, whose subject is not marked as a fault", name, ref)
			}
			run, err := l.Run(l.Engines[len(l.Engines)-1])
			if err != nil {
				t.Fatal(err)
			}
			begun := func(o analysis.Occurrence) bool { return uint64(o.Seq) <= run.Steps[step].To }
			shown := slices.ContainsFunc(withSymptoms(analysis.Of(run.Recorder)), func(f analysis.Finding) bool {
				return f.Kind == rule.Kind && (variant == "" || f.Variant == variant || f.Lesson == id) && slices.ContainsFunc(f.Occurrences, begun)
			})
			if !shown && !rule.RecordedOnly && !shownOnly[string(rule.Kind)+"/"+variant] {
				t.Errorf("%s/%s links to %s, where it has not happened", rule.Kind, variant, ref)
			}
		}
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
