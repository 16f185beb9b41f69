package conformance

import (
	"runtime/debug"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/cache/gated"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// runs are the versions of client-go that these tests run on, newest first: under tools/with-newest, and without.
var runs = []versions.Version{upstream.ClientGoVersion, upstream.MinimumClientGo}

// linked is the version of client-go in this test binary.
var linked = func() versions.Version {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if m.Path == upstream.ClientGo.Path {
				return versions.Version(m.Version)
			}
		}
	}
	panic("the build information of the test binary does not name client-go")
}()

var (
	// Only the newest client-go must have all that ours has. An older one may lack names.
	linksNewest = linked == runs[0]
	// hasPause reports whether the linked client-go's queues have Pause and Resume.
	hasPause = linked.Minor() >= machine.PauseSince
)

// canRun reports whether feature gates can make a version of client-go work like an engine. No gate controls
// whether a batch repeats a key. Every version can run "workqueue", which has no informer.
func canRun(v versions.Version, engine string) bool {
	e := machine.EngineNamed(engine)
	if e == nil {
		return true
	}
	hasBatches := e.Batch > 1
	return e.Since <= v.Minor() && (!hasBatches || e.Repeats == v.Engine().Repeats)
}

// comparedHere returns the engines that the linked client-go can run. The other run compares the rest.
func comparedHere(engines []string) []string {
	return slices.DeleteFunc(slices.Clone(engines), func(name string) bool { return !canRun(linked, name) })
}

// newestRun returns the newest of the runs that compares an engine, or "" if none does.
func newestRun(engine string) versions.Version {
	for _, v := range runs {
		if canRun(v, engine) {
			return v
		}
	}
	return ""
}

func TestEveryEngineIsComparedInSomeRun(t *testing.T) {
	if !slices.Contains(runs, linked) {
		t.Errorf("the tests link client-go %s, want one of %v", linked, runs)
	}
	for _, name := range machine.EngineNames() {
		if newestRun(name) == "" {
			t.Errorf("none of client-go %v works like the engine %s: add a run with a version that does", runs, name)
		}
	}
}

func TestGatedSelectsTheEngineOfTheLinkedClientGo(t *testing.T) {
	if got, want := gated.Engine().String(), linked.Engine().Name; got != want {
		t.Errorf("with client-go %s, gated selects %s, want %s", linked, got, want)
	}
}
