package changes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

func TestANamespaceLeadsToWhatBlocksIt(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	due := func(minutes int) string { return now.Add(-time.Duration(minutes) * time.Minute).Format(time.RFC3339) }
	namespace := func(name string, minutes int, messages ...string) string {
		conditions := []string{`{"status":"False","message":"All is well"}`, `{"status":"True"}`}
		for _, m := range messages {
			conditions = append(conditions, fmt.Sprintf(`{"status":"True","message":%q}`, m))
		}
		return fmt.Sprintf(`{"apiVersion":"v1","kind":"Namespace","metadata":{"name":%q,"deletionTimestamp":%q},
			"spec":{"finalizers":["kubernetes"]},"status":{"conditions":[%s]}}`, name, due(minutes), strings.Join(conditions, ","))
	}
	widget := func(namespace, name string, minutes int) string {
		return fmt.Sprintf(`{"metadata":{"namespace":%q,"name":%q,"deletionTimestamp":%q,"finalizers":["x/%[2]s"],"managedFields":[
			{"manager":"other","fieldsV1":{"f:metadata":{"f:finalizers":{"v:\"x/other\"":{}}}}},
			{"manager":"op","fieldsV1":{"f:metadata":{"f:finalizers":{"v:\"x/%[2]s\"":{}}}}}]}}`, namespace, name, due(minutes))
	}
	const blocked = "The deletion of Namespace shop waits for Widget a, which waits for x/a. (op → Widget a: its finalizer x/a is not removed; op added the finalizer)"
	const own = "The deletion of Widget shop/a waits for x/a."
	many := []string{namespace("shop", 9)}
	for _, name := range strings.Split("gfedcba", "") {
		many = append(many, widget("shop", name, 9))
	}
	for _, c := range []struct {
		name    string
		objects []string
		named   []Genuine
		want    string
	}{
		{"an object", []string{namespace("shop", 9), widget("shop", "a", 9)}, nil, blocked},
		{"the longest wait first", []string{namespace("shop", 9, "Some remain."), widget("shop", "a", 9), widget("shop", "A", 1)}, nil,
			blocked + " Widget shop/A waits for x/A. The Namespace reports: Some remain"},
		{"many objects", many, nil, blocked + " Widget shop/b waits for x/b. Widget shop/c waits for x/c. Widget shop/d waits for x/d. " +
			"Widget shop/e waits for x/e. Other objects that wait for finalizers: 2"},
		{"an object elsewhere", []string{namespace("web", 9), widget("shop", "a", 9)}, nil, own + "|The deletion of Namespace web waits for kubernetes."},
		{"a recent deletion of the Namespace", []string{namespace("shop", 1), widget("shop", "a", 9)}, nil, own},
		{"an object with the name of a namespace", []string{widget("", "shop", 9), widget("shop", "a", 9)}, nil, "The deletion of Widget shop waits for x/shop.|" + own},
		{"only conditions", []string{namespace("shop", 9, "Some remain", "x/a in\n1 instance")}, nil,
			"The deletion of Namespace shop is blocked: x/a in 1 instance. The Namespace reports: Some remain"},
		{"one cause in two Namespaces", []string{namespace("a", 9, "Discovery failed"), namespace("b", 9, "Discovery failed")}, nil,
			"The deletion of Namespace a is blocked: Discovery failed. Objects: a, b"},
		{"two causes", []string{namespace("a", 9, "One"), namespace("b", 9, "Two")}, nil, "The deletion of Namespace a is blocked: One.|The deletion of Namespace b is blocked: Two."},
		{"contents of two Namespaces", []string{namespace("shop", 9), widget("shop", "a", 9), namespace("web", 9), widget("web", "a", 9)}, nil,
			blocked + "|" + strings.Replace(blocked, "shop", "web", 1)},
		{"many conditions", []string{namespace("shop", 9, "1", "2", "3", "4", "5", "6")}, nil,
			"The deletion of Namespace shop is blocked: 5. The Namespace reports: 1 The Namespace reports: 2 The Namespace reports: 3 The Namespace reports: 4"},
		{"only metadata", []string{`{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","deletionTimestamp":"` + due(9) + `"}}`, widget("shop", "a", 9)}, nil, blocked},
		{"a cut that names both", []string{namespace("shop", 9), widget("shop", "a", 9)},
			[]Genuine{{Kind: KindStuck, Severity: evidence.Warning, Object: Ref{Kind: "Namespace", Name: "shop"}}, {Kind: KindStuck, Severity: evidence.Warning, Object: Ref{Group: "example.com", Kind: "Widget", Namespace: "shop", Name: "a"}}}, blocked + "|" + own},
	} {
		t.Run(c.name, func(t *testing.T) {
			tracker := New()
			for _, o := range c.objects {
				tracker.Add(Event{Type: TypeScanned, At: now, Object: parse(t, o)})
			}
			if c.named != nil {
				tracker.Restrict(c.named)
			}
			s := tracker.Summary(0)
			var got []string
			for _, f := range s.Findings {
				worded := Words{Lang: "en"}.Explain(f, now)
				if len(worded.Chain.Links) > 0 {
					worded.Headline += " (" + worded.Chain.Line(0) + ")"
				}
				got = append(got, strings.Join(append([]string{worded.Headline}, worded.Facts...), " "))
			}
			if !sameSet(got, strings.Split(c.want, "|")) || s.Changes > 0 || s.Snapshot != nil {
				t.Errorf("got %d changes and\n%s\nwant\n%s", s.Changes, strings.Join(got, "|"), c.want)
			}
		})
	}
}

func sameSet(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

func TestAListShowsANamespaceAndItsContentsAsOneFinding(t *testing.T) {
	tracker := New()
	for _, o := range []string{`{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","deletionTimestamp":"2026-03-01T12:00:00Z"}}`,
		`{"metadata":{"namespace":"shop","name":"a","deletionTimestamp":"2026-03-01T12:00:00Z","finalizers":["x/a"]}}`} {
		tracker.Add(Event{Object: parse(t, o)})
	}
	if found := tracker.Findings(); len(found) != 1 || found[0].Severity != evidence.Note || found[0].Obstacles == nil {
		t.Errorf("got %+v", found)
	}
	tracker.Add(Event{Object: parse(t, `{"metadata":{"namespace":"shop","name":"b","creationTimestamp":"2026-03-01T13:00:00Z","deletionTimestamp":"2026-03-01T13:00:00Z","finalizers":["x/b"]}}`)})
	if found := tracker.Findings(); len(found) != 1 || found[0].Severity != evidence.Warning {
		t.Errorf("after an hour, with another object that has just been deleted: %+v", found)
	}
}

func TestOnlyAFinishedScanClearsUnchangedObjects(t *testing.T) {
	tracker, words := New(), Words{Lang: "en"}
	tracker.Unlisted()
	for _, step := range []struct {
		state   Notice
		notices string
	}{
		{Notice{Reason: ScanPending, Subject: "pods", Needed: true}, "[{scan-pending pods  true}]"},
		{Notice{Reason: ScanPending, Subject: "jobs", Needed: true}, "[{scan-pending jobs, pods  true}]"},
		{Notice{Reason: ScanFailed, Subject: "pods", Detail: "410"}, "[{scan-pending jobs  true} {scan-failed pods 410 false}]"},
		{Notice{Reason: ScanDone, Subject: "jobs"}, "[{scan-failed pods 410 false}]"},
		{Notice{Reason: ScanDone, Subject: "pods"}, "[]"},
	} {
		tracker.NoteScan(step.state)
		s := tracker.Summary(0)
		allClear := words.NoFindings(s) == "No problem was found."
		if fmt.Sprint(s.Notices) != step.notices || allClear != (step.notices == "[]") || len(tracker.Unwatched()) != strings.Count(step.notices, "true") {
			t.Errorf("after %v: %v, %s", step.state, s.Notices, words.NoFindings(s))
		}
	}
}

func TestScannedHoldsOnlyWaitingObjectsWithoutEvents(t *testing.T) {
	tracker := New()
	object := func(name, finalizers string) Object {
		return parse(t, `{"metadata":{"name":"`+name+`","deletionTimestamp":"2026-03-01T12:00:00Z","finalizers":[`+finalizers+`]}}`)
	}
	tracker.Listed(object("listed", `"x"`))
	tracker.Add(Event{Type: TypeModified, Object: object("changed", `"x"`)})
	for _, o := range []Object{object("changed", `"x"`), object("free", ""), object("waits", `"x"`)} {
		tracker.Add(Event{Type: TypeScanned, Object: o})
	}
	if got := tracker.Scanned(); len(got) != 1 || got[0].Ref.Name != "waits" {
		t.Errorf("got %v", got)
	}
	for i := range maxUnscanned + 1 {
		tracker.NoteScan(Notice{Reason: ScanPending, Subject: fmt.Sprint(i)})
	}
	if len(tracker.unscanned) != maxUnscanned {
		t.Errorf("%d resources are kept", len(tracker.unscanned))
	}
}
