//go:build browser && bench

package browser

import (
	"slices"
	"testing"
	"time"
)

// exposeMemory keeps the WebAssembly memory in window.wasmMemory. It never shrinks, so its size is the peak.
const exposeMemory = `{ const instantiate = WebAssembly.instantiateStreaming;
	WebAssembly.instantiateStreaming = (...args) => instantiate(...args).then(r => (window.wasmMemory = r.instance.exports.mem, r)) }`

// loadCosts holds the results of several loads, by what was measured.
type loadCosts map[string][]float64

func (c loadCosts) median(what string) float64 {
	return slices.Sorted(slices.Values(c[what]))[len(c[what])/2]
}

// measure opens Live in a new tab, and waits until the pods' keys are queued.
func (c loadCosts) measure(t *testing.T, url, index string, pods int) {
	p := Open(t, url+"#p=play", Options{Width: 1280, Height: 800, Before: exposeMemory}).Ready()
	busy, began := p.Busy(), time.Now()
	Eval[bool](p, `(location.hash = '#p=live&index=`+index+`', true)`)
	p.Wait(allKeysQueued(pods))
	c["elapsed s"] = append(c["elapsed s"], time.Since(began).Seconds())
	c["main thread s"] = append(c["main thread s"], (p.Busy() - busy).Seconds())
	c["WebAssembly MB"] = append(c["WebAssembly MB"], Eval[float64](p, `wasmMemory.buffer.byteLength / 1e6`))
	if index != "" {
		has(p, "[data-index=byImage]", "values: 281,")
	}
}

func TestLiveIndexByImageIsCheap(t *testing.T) {
	const pods, rounds, target = 20_000, 5, 1.3
	cluster := &podCluster{pods: pods, changes: make(chan int, rounds)}
	cluster.rv.Store(pods)
	url := cluster.serve(t, "")
	const image = "byImage=.spec.containers[*].image"
	// An index replaces the default ones, so the last variant adds two of them again.
	variants := []string{"", image, image + ",byNode=.spec.nodeName,byNamespace=.metadata.namespace"}
	costs := []loadCosts{{}, {}, {}}
	for round := range rounds {
		for i, index := range variants {
			cluster.changes <- round // so that the server cannot reuse its response
			if !t.Run("load", func(t *testing.T) { costs[i].measure(t, url, index, pods) }) {
				return
			}
		}
	}
	without := costs[0]
	for i, with := range costs[1:] {
		t.Log(variants[i+1])
		for _, what := range []string{"elapsed s", "main thread s", "WebAssembly MB"} {
			ratio := with.median(what) / without.median(what)
			t.Logf("%s: %.2f times, target %v (with %.2f, without %.2f)", what, ratio, target, with[what], without[what])
			if ratio > target {
				t.Errorf("%s misses its target", what)
			}
		}
	}
}
