//go:build trials && unix

package runcmd

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

func TestFaultsOnRealAPIServer(t *testing.T) {
	p := pinned(t).with("faults")
	p.do("informerscope", "build", "--", "-o", "manager", "./faults")
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	for _, place := range []string{"reconcile", "handler", "predicate", "map", "worker"} {
		dir := filepath.Join(t.ArtifactDir(), "panic-"+place)
		_, stderr, code := p.try(runArgs(dir, "./manager", cluster.AdminKubeconfig, place)...)
		rec := p.load(segments(dir)...)
		var functions []string
		for _, e := range events(rec, trace.Stack) {
			if rec.Text(e.Val) == "panic" && rec.CauseOf(e.Seq) != 0 {
				functions = append(functions, rec.Frames(rec.SiteOf(e.Seq))[0].Func)
			}
		}
		if code != 2 || len(functions) == 0 || slices.ContainsFunc(functions, func(f string) bool { return f != "main.failIn" }) {
			t.Errorf("%s: exit code %d, panics in %q:\n%s", place, code, functions, stderr)
		}
	}

	// Both reads give up while the write is in flight, so they never wait for the cache.
	_, names := p.record("./manager", cluster.AdminKubeconfig, "slow-write")
	rec := p.load(names...)
	var remarks []string
	for _, e := range events(rec, trace.Annotation) {
		if rec.CauseOf(e.Seq) != 0 {
			remarks = append(remarks, rec.Text(e.Val))
		}
	}
	p.compare("waits", remarks, []string{"AwaitWrite", "SawWrite", "AwaitWrite", "SawWrite"}, false)
}

func TestALeaseThatIsLostAndRegained(t *testing.T) {
	p := supported[len(supported)-1].project(t).with("lease")
	_, names := p.record("go", "run", "-mod=mod", "./lease")
	var states []uint8
	for _, e := range events(p.load(names...), trace.LeaderState) {
		states = append(states, e.After)
	}
	if want := []uint8{trace.StateStarted, trace.StateReady, trace.StateFailed, trace.StateReady, trace.StateFailed}; !slices.Equal(states, want) {
		t.Errorf("got the states %v, want %v", states, want)
	}
}
