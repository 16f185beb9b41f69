package changes

import (
	"fmt"
	"strings"
	"testing"
)

func TestProblemsThatObjectsReport(t *testing.T) {
	reported := func(w *world) string {
		s, words := w.Summary(0), Words{Lang: "en"}
		if allClear := strings.HasPrefix(words.NoFindings(s), "No problem"); allClear != (s.Reported.Count == 0) {
			t.Errorf("the verdict is %q", words.NoFindings(s))
		}
		return strings.Join(words.Reported(s.Reported), "\n")
	}
	waiting := func(w *world, name string, owner *thing) *thing {
		pod := w.create(kcm, "Pod", name, owner)
		pod.set("kubelet/status", "status.containerStatuses", container(0, "ImagePullBackOff", ""))
		return pod
	}
	const line = "Container app of Pod shop/p could not start: ImagePullBackOff."
	check(t, reported, []ruleCase{
		{"two Pods of one owner", line, func(w *world, o *thing) {
			waiting(w, "p", o)
			waiting(w, "q", o)
		}},
		{"it recovers", "", func(w *world, o *thing) {
			waiting(w, "p", o).set("kubelet/status", "status.containerStatuses", container(0, "", ""))
		}},
		{"it is deleted", "", func(w *world, o *thing) { waiting(w, "p", o).send(TypeDeleted) }},
		{"its Job succeeds", "", func(w *world, _ *thing) {
			job := w.create("op", "Job.batch", "j", nil)
			waiting(w, "p", job)
			job.set(kcm, "status.completionTime", scanTime)
		}},
		{"a finding quotes it", "", restarts("Pod", second, "CrashLoopBackOff", "Error", 7, 8)},
		{"a condition beside a counter", "Widget shop/a reported Ready=False: NoQuorum.", func(w *world, o *thing) {
			o.set("op/status", "status.conditions", []any{fields{"type": "Ready", "status": "False", "reason": "NoQuorum"}})
			w.every(10*second, 6, func(i int) { o.set("op/status", "status.retries", i) })
		}},
	})
	w := newWorld(t)
	w.every(ms, maxReported+2, func(i int) { waiting(w, fmt.Sprint("p", i), nil) })
	if got := reported(w); !strings.HasSuffix(got, "\nand 2 more") || w.SummaryIn("other", 0).Reported.Count > 0 {
		t.Errorf("got %q", got)
	}
}
