package changes

import (
	"slices"
	"testing"
)

func TestForbiddenResourcesHaveOneOrder(t *testing.T) {
	want := []string{"deployments.apps", "pods", "daemonsets.apps", "nodes", "apps.example.com", "jobs.batch"}
	for first := range want {
		tracker := New()
		for _, resource := range slices.Backward(slices.Concat(want[first:], want[:first])) {
			tracker.Notify(Notice{Reason: NoticeForbidden, Subject: resource})
		}
		if got := tracker.Summary(0).Notices[0].Subjects(); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
