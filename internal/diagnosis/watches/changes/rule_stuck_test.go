package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
)

func TestStuckRule(t *testing.T) {
	deleting := func(due, waited time.Duration, finalizers ...string) func(*world, *thing) {
		return func(w *world, o *thing) {
			o.set("op", "metadata.finalizers", finalizers, "metadata.deletionTimestamp", w.now.Add(due), "metadata.deletionGracePeriodSeconds", due.Seconds())
			w.wait(waited)
			w.create("user", "ConfigMap", "later", nil)
		}
	}
	checkRule(t, []ruleCase{
		{"minutes", `warning stuck-deletion/finalizer example.com/cleanup []`, deleting(0, 6*time.Minute, "example.com/cleanup")},
		{"minutes in a file", `warning stuck-deletion/finalizer example.com/cleanup []`, deleting(0, 6*time.Minute, "example.com/cleanup")},
		{"seconds", ``, deleting(0, 30*second, "example.com/cleanup")},
		{"no later time in a file", `note stuck-deletion/undated example.com/cleanup []`, deleting(0, 0, "example.com/cleanup")},
		{"grace period", ``, deleting(time.Hour, 30*time.Minute, "example.com/cleanup")},
		{"no finalizer", ``, deleting(0, time.Hour)},
		{"finished", ``, func(w *world, o *thing) {
			deleting(0, time.Hour, "example.com/cleanup")(w, o)
			o.send(TypeDeleted)
		}},
		{"grace period in a file", ``, deleting(time.Hour, 30*time.Minute, "example.com/cleanup")},
		{"just after the grace period in a file", `note stuck-deletion/undated example.com/cleanup []`, deleting(30*second, time.Minute, "example.com/cleanup")},
		{"deleted after the last time in a file", `note stuck-deletion/undated example.com/cleanup []`, func(w *world, o *thing) {
			o.set("op", "metadata.finalizers", []string{"example.com/cleanup"}, "metadata.deletionTimestamp", w.now.Add(time.Hour))
		}},
		{"not deleted", ``, func(_ *world, o *thing) { o.set("op", "metadata.finalizers", []string{"example.com/cleanup"}) }},
		{"Namespace", `warning stuck-deletion/finalizer kubernetes []`, func(w *world, widget *thing) {
			for _, o := range []*thing{widget, w.create("user", "Namespace", "shop", nil)} {
				o.set("user", "spec.finalizers", []string{"kubernetes"})
				deleting(0, time.Hour)(w, o)
			}
		}},
	})
}

var scanTime = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// scanDeletions returns a Tracker whose scan found the Widgets w0, w1 and so on, which have waited for these times.
func scanDeletions(t *testing.T, manager string, waited ...time.Duration) *Tracker {
	tracker := New()
	for i, d := range waited {
		tracker.Add(Event{Type: TypeScanned, At: scanTime, Object: parse(t, fmt.Sprintf(`{"metadata":{"namespace":"shop","name":"w%d",
			"deletionTimestamp":%q,"deletionGracePeriodSeconds":30,"finalizers":["x/a"],
			"managedFields":[{"manager":%q,"fieldsV1":{"f:metadata":{"f:finalizers":{"v:\"x/a\"":{}}}}}]}}`, i, scanTime.Add(-d).Format(time.RFC3339), manager))})
	}
	return tracker
}

func TestARecentDeletionIsNoAllClear(t *testing.T) {
	const soFar = "No problem was found so far. "
	for want, waited := range map[string][]time.Duration{
		"No problem was found.": {-time.Second, detect.MinStuck},
		soFar + "Widget shop/w0 is still being deleted. It is too early to call it stuck: that takes 5 min.": {0},
		soFar + "4 objects are still being deleted: Widget shop/w3, Widget shop/w0, Widget shop/w1 and 1 more. " +
			"It is too early to call them stuck: that takes 5 min.": {time.Minute, time.Minute, time.Second, detect.MinStuck - time.Second},
	} {
		if got := (Words{Lang: "en"}).NoFindings(scanDeletions(t, "op", waited...).Summary(0)); got != want {
			t.Errorf("after %v: got %q, want %q", waited, got, want)
		}
	}
}

func TestADeletionBeforeTheStartHasItsOwnTime(t *testing.T) {
	f := scanDeletions(t, "op", time.Hour).Findings()[0]
	for start, want := range map[time.Time]string{{}: "due at 2026-03-01T11:00:00Z", scanTime: "due at 2026-03-01T11:00:00Z", f.First: ""} {
		if o := (Words{Lang: "en"}).Explain(f, start).Occurrences[0]; o.Steps[0].Result != want || o.Earlier != (want != "") {
			t.Errorf("with the start at %v: %+v", start, o)
		}
	}
}

func TestAToolThatAppliedAFinalizerIsNotAtFault(t *testing.T) {
	const unknown = "the finalizer's controller"
	for manager, want := range map[string]string{"kubectl-client-side-apply": unknown, "helm": unknown, "": unknown, "helm-controller": "helm-controller"} {
		tracker := scanDeletions(t, manager, time.Hour)
		tracker.Add(Event{Type: TypeScanned, At: scanTime, Object: parse(t, `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","deletionTimestamp":"2026-03-01T11:00:00Z"}}`)})
		root := Words{Lang: "en"}.Explain(tracker.Findings()[0], scanTime).Chain.Links[0]
		if root.Writer != want || strings.HasSuffix(root.Change, manager+" added the finalizer") != (manager != "") {
			t.Errorf("%q: got %s", manager, root)
		}
	}
}
