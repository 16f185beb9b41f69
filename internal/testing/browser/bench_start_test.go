//go:build browser && bench

package browser

import (
	"context"
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/tracing"
	"github.com/chromedp/chromedp"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// traceEvent is an event of a Chromium trace. Times are in microseconds.
type traceEvent struct {
	Name    string  `json:"name"`
	Process int     `json:"pid"`
	Thread  int     `json:"tid"`
	Start   float64 `json:"ts"`
	CPU     float64 `json:"tdur"`
}

// traceOf returns the tasks and the performance marks of all threads while f runs.
func traceOf(p *Page, f func()) (events []traceEvent) {
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		config := &tracing.TraceConfig{IncludedCategories: []string{"disabled-by-default-devtools.timeline", "blink.user_timing"}}
		_, err := cdp.Call(ctx, t, tracing.Start, tracing.StartParams{TraceConfig: config, TransferMode: "ReturnAsStream"})
		return err
	}))
	f()
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		completed := cdp.Events(ctx, t, tracing.TracingComplete)
		if _, err := cdp.Call(ctx, t, tracing.End, cdp.Empty{}); err != nil {
			return err
		}
		for done, err := range completed {
			if err == nil {
				events, err = readTraceStream(ctx, t, string(done.Stream))
			}
			return err
		}
		return nil
	}))
	return events
}

func readTraceStream(ctx context.Context, t *chromedp.Target, handle string) ([]traceEvent, error) {
	var text []byte
	var chunk struct {
		Data string `json:"data"`
		EOF  bool   `json:"eof"`
	}
	for !chunk.EOF {
		if err := t.Call(ctx, "IO.read", map[string]string{"handle": handle}, &chunk); err != nil {
			return nil, err
		}
		text = append(text, chunk.Data...)
	}
	var file struct{ TraceEvents []traceEvent }
	err := json.Unmarshal(text, &file)
	return file.TraceEvents, err
}

// markFirstFrame sets a performance mark when the app first draws with WebGL. It handles input by then.
const markFirstFrame = `{ const gl = WebGL2RenderingContext.prototype, draw = gl.drawElements;
	gl.drawElements = function (...args) {
		if (args[1] > 6) { window.firstFrame = performance.mark("first frame"); gl.drawElements = draw }
		return draw.apply(this, args) } }`

// measureStart opens a URL with empty caches, and adds the CPU time of the main thread's tasks up to the first frame.
func (c loadCosts) measureStart(t *testing.T, url string) {
	p := Open(t, "about:blank", Options{Before: markFirstFrame})
	events := traceOf(p, func() {
		p.Do(chromedp.Navigate(url))
		p.Wait("!!window.firstFrame")
	})
	i := slices.IndexFunc(events, func(e traceEvent) bool { return e.Name == "first frame" })
	if i < 0 {
		t.Fatal("the trace has no first frame")
	}
	frame := events[i]
	var longest, total float64
	var long []int
	for _, e := range events {
		onMainThread := e.Process == frame.Process && e.Thread == frame.Thread
		if e.Name != "RunTask" || !onMainThread || e.Start > frame.Start {
			continue
		}
		ms := e.CPU / 1000
		longest = max(longest, ms)
		total += ms
		if ms > 50 {
			long = append(long, int(ms))
		}
	}
	t.Logf("tasks over 50 ms: %v", long)
	c["longest task"] = append(c["longest task"], longest)
	c["all tasks"] = append(c["all tasks"], total)
	c["elapsed"] = append(c["elapsed"], Eval[float64](p, "firstFrame.startTime"))
}

// INFORMERSCOPE_BINARY names the binary to measure; the default is a new build. If INFORMERSCOPE_BASELINE names a
// build of an earlier commit, the two take turns.
func TestLongestTaskOfTheStart(t *testing.T) {
	const rounds = 5
	binaries := map[string]string{"current": os.Getenv("INFORMERSCOPE_BINARY")}
	if binaries["current"] == "" {
		binaries["current"] = binary(t)
	}
	if previous := baseline.Command(); previous != "" {
		binaries["previous"] = previous
	}
	builds := slices.Sorted(maps.Keys(binaries))
	urls := map[string]string{}
	for _, build := range builds {
		url := startCommand(t, exec.Command(binaries[build], "serve", "--demo", "--listen", "127.0.0.1:0"))
		urls[build], _, _ = strings.Cut(url, "#")
	}
	for _, page := range []struct{ name, link string }{
		{"workqueue", "#s=dirty-and-processing"},
		{"loop", "#s=control-loop"},
		{"embed", "#embed&s=dirty-and-processing"},
		{"home", ""},
	} {
		t.Run(page.name, func(t *testing.T) {
			costs := map[string]loadCosts{"current": {}, "previous": {}}
			for range rounds {
				for _, build := range builds {
					t.Run(build, func(t *testing.T) { costs[build].measureStart(t, urls[build]+page.link) })
				}
			}
			for _, build := range builds {
				c := costs[build]
				for _, what := range slices.Sorted(maps.Keys(c)) {
					t.Logf("%s, %s: median %.0f ms of %.0f", build, what, c.median(what), c[what])
				}
			}
		})
	}
}
