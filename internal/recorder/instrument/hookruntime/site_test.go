package hookruntime

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
)

// descend calls leaf through one of three kinds of call for each step of path.
func descend(path []int, leaf func()) {
	switch {
	case len(path) == 0:
		leaf()
	case path[0] == 0:
		descend(path[1:], leaf)
	case path[0] == 1:
		defer descend(path[1:], leaf)
	default:
		done := make(chan bool)
		go func() { descend(path[1:], leaf); close(done) }()
		<-done
	}
}

func TestCachedSitesMatchTheRuntime(t *testing.T) {
	const seed = 1
	r, random := testRecorder(t, 1), rand.New(rand.NewPCG(seed, 0))
	sites := map[*callSite]bool{}
	for range 2000 {
		path := make([]int, random.IntN(2*callStackDepth))
		for i := range path {
			path[i] = random.IntN(2 + len(path)%2)
		}
		descend(path, func() {
			site, pcs := r.caller(), make([]uintptr, 100)
			sites[site] = true
			var want []stackFrame
			for frames, more := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs)]), true; more && len(want) < maxSiteFrames; {
				var f runtime.Frame
				if f, more = frames.Next(); !isLibrary(f.Function) {
					want = append(want, stackFrame{f.Function, f.File, f.Line})
				}
			}
			if !slices.Equal(site.Frames, want) {
				t.Errorf("seed %d, path %v:\n got %v\nwant %v", seed, path, site.Frames, want)
			}
		})
	}
	if len(sites) > 1500 {
		t.Errorf("%d of 2000 calls missed the cache", len(sites))
	}
}
