package changes

import (
	"testing"
	"time"
)

func TestCoverageSaysSinceWhenARowIsWatched(t *testing.T) {
	start := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	pods, replicaSets := Type{APIVersion: "v1", Kind: "Pod"}, Type{APIVersion: "apps/v1", Kind: "ReplicaSet"}
	pod := Row{Object: Ref{Kind: "Pod", Namespace: "shop"}}
	replicaSet := Row{Object: Ref{Group: "apps", Kind: "ReplicaSet", Namespace: "shop"}}
	tracker := New()
	check := func(name string, row Row, want string) {
		t.Helper()
		late, watched := tracker.Summary(0).Coverage(row)
		got := Time(late)
		if !watched {
			got = "not watched"
		}
		if got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
	check("a source without watches", pod, "")

	tracker.StartWatch(pods, "", start)
	tracker.StartWatch(Type{APIVersion: "v1", Kind: "Node"}, "", start.Add(sameStart))
	check("before the first list", replicaSet, "not watched")
	tracker.StartWatch(replicaSets, "shop", start.Add(time.Minute))
	tracker.StartWatch(pods, "", start.Add(time.Hour))
	check("a relist", pod, "")
	check("a watch that started with the first", Row{Object: Ref{Kind: "Node"}}, "")
	check("a later watch", replicaSet, "12:01:00")
	check("a group", Row{Object: pod.Object, Kinds: []Count{{Name: "ReplicaSet"}, {Name: "Pod"}}}, "12:01:00")
	check("another namespace", Row{Object: Ref{Group: "apps", Kind: "ReplicaSet", Namespace: "bank"}}, "not watched")
	check("another API group", Row{Object: Ref{Group: "example.com", Kind: "Pod"}}, "not watched")
	if late := tracker.SummaryIn("bank", 0).LateWatches(); late != nil {
		t.Errorf("bank has the late watches %v of shop", late)
	}

	tracker.StopWatch(pods, "")
	check("a stopped watch", pod, "not watched")
	tracker.StartWatch(pods, "", start.Add(time.Hour))
	check("a restarted watch", pod, "13:00:00")
	if s := tracker.Summary(0); len(s.LateWatches()) != 2 || !s.Since().Equal(start) {
		t.Errorf("the late watches are %v since %v, want two groups since %v", s.LateWatches(), s.Since(), start)
	}
}
