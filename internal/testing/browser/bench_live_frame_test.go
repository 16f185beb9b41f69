//go:build browser && bench

package browser

import (
	"context"
	"flag"
	"os"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"
)

var liveDuration = flag.Duration("live-duration", 20*time.Minute, "how long TestLiveMemoryIsFlat runs; its target is for 20m")

// busyLive opens Live on a cluster that sends rate events a second until the test ends.
func busyLive(t *testing.T, pods, rate int) *Page {
	c := &podCluster{pods: pods, hasOwners: true, changes: make(chan int)}
	c.rv.Store(int64(pods))
	url := c.serve(t, os.Getenv("INFORMERSCOPE_BINARY"))
	p := Open(t, url+"#p=live", Options{Width: 1366, Height: 768, Before: exposeMemory}).Ready()
	p.Wait(allKeysQueued(pods))
	go func() {
		due := time.Now()
		for i := 0; ; i++ {
			select {
			case c.changes <- i * 7919 % pods:
			case <-t.Context().Done():
				return
			}
			due = due.Add(time.Second / time.Duration(rate))
			time.Sleep(time.Until(due))
		}
	}()
	return p
}

// A frame's cost is all CPU time of the main thread, also for events and the DOM, divided by the painted frames.
func TestLiveFrameCostsLittleMoreOnALargeCluster(t *testing.T) {
	const rounds, target = 3, 2
	const warmUp, period = 6 * time.Second, 8 * time.Second
	costs := loadCosts{}
	measure := func(name string, pods, rate int) bool {
		return t.Run(name, func(t *testing.T) {
			p := busyLive(t, pods, rate)
			time.Sleep(warmUp)
			draws, busy := p.Meter().Draws, p.Busy()
			time.Sleep(period)
			busy = p.Busy() - busy
			draws = p.Meter().Draws - draws
			if draws == 0 {
				t.Fatal("no frame was painted")
			}
			t.Logf("%d Pods, %d events a second: %d frames took %v", pods, rate, draws, busy)
			costs[name] = append(costs[name], busy.Seconds()*1e3/float64(draws))
		})
	}
	for range rounds {
		if !measure("small", 50, 5) || !measure("large", 5_000, 100) {
			return
		}
	}
	ratio := costs.median("large") / costs.median("small")
	t.Logf("a frame: %.2f times, target %d (large %.2f ms, small %.2f ms)", ratio, target, costs["large"], costs["small"])
	if ratio > target {
		t.Error("a frame misses its target")
	}
}

// memoryOf returns the sizes that a leak would increase, after a garbage collection.
func memoryOf(p *Page) map[string]float64 {
	var heap struct {
		Used float64 `json:"usedSize"`
	}
	Eval[bool](p, `(meter.frameMs = [], true)`)
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		if err := t.Call(ctx, "HeapProfiler.collectGarbage", cdp.Empty{}, nil); err != nil {
			return err
		}
		return t.Call(ctx, "Runtime.getHeapUsage", cdp.Empty{}, &heap)
	}))
	return map[string]float64{
		"WebAssembly MB": Eval[float64](p, `wasmMemory.buffer.byteLength / 1e6`),
		"JavaScript MB":  heap.Used / 1e6,
		"elements":       Eval[float64](p, `document.querySelectorAll('*').length`),
	}
}

// The history takes five minutes to fill, so the end of the run is compared with its middle.
func TestLiveMemoryIsFlat(t *testing.T) {
	const samples, target = 10, 1.1
	p := busyLive(t, 5_000, 100)
	var all []map[string]float64
	for i := range time.Duration(samples) {
		time.Sleep(*liveDuration / samples)
		all = append(all, memoryOf(p))
		t.Logf("after %v: %v", (i+1)**liveDuration/samples, all[i])
	}
	for what := range all[0] {
		meanAround := func(i int) float64 { return (all[i-1][what] + all[i][what] + all[i+1][what]) / 3 }
		middle, end := meanAround(samples/2-1), meanAround(samples-2)
		if end > target*middle {
			t.Errorf("%s grew from %.1f to %.1f in the second half", what, middle, end)
		}
	}
}
