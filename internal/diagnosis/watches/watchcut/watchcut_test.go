package watchcut

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

var start = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// loop returns a watch in which a timestamp changes once a second for a minute.
func loop(t *testing.T) *Watch {
	w := New()
	for i := range 60 {
		at := start.Add(time.Duration(i) * time.Second)
		raw := fmt.Appendf(nil, `{"metadata":{"name":"a","namespace":"shop","resourceVersion":"%d"},"status":{"at":%q}}`, i+1, at.Format(time.RFC3339))
		object, err := changes.ParseObject(raw, changes.Type{APIVersion: "example.com/v1", Kind: "Widget"})
		if err != nil {
			t.Fatal(err)
		}
		w.Add(watchfile.Entry{Event: changes.Event{Type: changes.TypeModified, At: at, Object: object}})
	}
	return w
}

// A rule that needs more evidence than a cut has sees the same as today's rule does in a shorter cut.
func TestACutSaysWhenItsFindingIsNoLongerFound(t *testing.T) {
	w := loop(t)
	whole := w.Finding(w.Tracker.Findings()[0])
	if s := replay(whole).Summary(0); len(s.Findings) != 1 || len(s.Missing) != 0 {
		t.Fatalf("the cut has the findings %+v and misses %+v", s.Findings, s.Missing)
	}
	const notice = "The original watch had a hot-loop warning for Widget shop/a."
	words := changes.Words{Lang: "en"}
	for _, c := range []struct{ entries, findings int }{{5, 0}, {10, 1}} { // nothing, and only a note
		shorter := New()
		for _, e := range whole[:c.entries] {
			shorter.Add(e)
		}
		for name, tracker := range map[string]*changes.Tracker{"cut": shorter.Tracker, "cut of the cut": replay(shorter.Between(nil, time.Time{}, time.Time{}))} {
			s := tracker.Summary(0)
			if len(s.Findings) != c.findings || !strings.HasPrefix(words.Notices(s)[0], notice) || !strings.Contains(words.NoFindings(s), "no longer found") {
				t.Errorf("%s, %d entries: findings %+v, notices %q, verdict %q", name, c.entries, s.Findings, words.Notices(s), words.NoFindings(s))
			}
			if got := tracker.Warnings(); !slices.Equal(got, []string{changes.KindLoop}) {
				t.Errorf("%s, %d entries: --fail-on sees %q", name, c.entries, got)
			}
		}
	}
}

func TestACutDoesNotMissASymptom(t *testing.T) {
	for symptom, missing := range map[bool]int{true: 0, false: 1} {
		w := loop(t)
		named := append(w.Tracker.Genuine(""), changes.Genuine{Kind: changes.KindRecreate, Severity: "warning", Object: changes.Ref{Kind: "Pod", Name: "p"}, Symptom: symptom})
		if s := replay(w.cut(part{to: len(w.Entries)}, named)).Summary(0); len(s.Findings) != 1 || len(s.Missing) != missing {
			t.Errorf("symptom %v: the cut has %d findings and misses %+v", symptom, len(s.Findings), s.Missing)
		}
	}
}

func TestAPeriodNamesOnlyTheFindingsThatItShows(t *testing.T) {
	for seconds, want := range map[int]string{2: "", 7: "note", 30: "warning"} {
		s := replay(loop(t).Between(nil, start, start.Add(time.Duration(seconds)*time.Second))).Summary(0)
		got := ""
		for _, f := range s.Findings {
			got += string(f.Severity)
		}
		if got != want || len(s.Missing) > 0 {
			t.Errorf("%d seconds: got %q, want %q; missing %+v", seconds, got, want, s.Missing)
		}
	}
}
