//go:build browser

package browser

import (
	"context"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
)

// Each running test has a browser to itself, in which all its pages are: two tests beside each other would take
// the focus from one another in one. A browser that a test has left serves the next.
var (
	browsers sync.Mutex
	idle     []*instance
	leases   = map[string]*lease{} // by the name of the test that is no subtest
	closers  []func()
)

// instance is a running browser.
type instance struct {
	ctx context.Context

	mu       sync.Mutex
	profiles int            // in use or spare
	spare    []*warmProfile // the most recently used is last
}

type lease struct {
	browser *instance
	pages   int
}

// chromium lends the browser of a test to one page of it.
func chromium(t testing.TB) *instance {
	t.Helper()
	name, _, _ := strings.Cut(t.Name(), "/")
	browsers.Lock()
	defer browsers.Unlock()
	l := leases[name]
	if l == nil {
		if len(idle) == 0 {
			idle = append(idle, start(t))
		}
		l = &lease{browser: idle[0]}
		idle, leases[name] = idle[1:], l
	}
	l.pages++
	t.Cleanup(func() {
		browsers.Lock()
		defer browsers.Unlock()
		if l.pages--; l.pages == 0 {
			idle = append(idle, l.browser)
			delete(leases, name)
		}
	})
	return l.browser
}

// softwareCompositing leaves only WebGL on the emulated GPU, as Chromium does on a machine without a GPU.
var softwareCompositing = chromedp.Flag("disable-gpu-compositing", true)

// cpuSavers let a browser run on about one core. Benchmarks run without them.
var cpuSavers = []chromedp.ExecAllocatorOption{
	softwareCompositing,
	// A page starts in the process of its profile's keeper.
	chromedp.Flag("process-per-site", true),
	// Optimizing a WebAssembly function pays off only if many pages call it often.
	chromedp.Flag("js-flags", "--wasm-tiering-budget=100000000"),
}

// start starts a browser, which ends with the process.
func start(t testing.TB) *instance {
	t.Helper()
	dir, err := os.MkdirTemp("", "informerscope-chromium-")
	if err != nil {
		t.Fatal(err)
	}
	opts := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.NoSandbox,
		chromedp.UserDataDir(dir),
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("use-angle", "swiftshader"),
		chromedp.Flag("enable-unsafe-swiftshader", true),
		chromedp.Flag("lang", "en-US"),
		// The first two are chromedp's defaults. The others would start a renderer for the toolbar of every window.
		chromedp.Flag("disable-features", "Translate,BlinkGenPropertyTrees,"+
			"PreloadTopChromeWebUI,InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,WebUIOmniboxAimPopup"),
	)
	if path := os.Getenv("CHROME"); path != "" {
		opts = append(opts, chromedp.ExecPath(path))
	}
	ctx, _ := chromedp.NewExecAllocator(context.Background(), append(opts, cpuSavers...)...)
	ctx, stop := chromedp.NewContext(ctx)
	if err := chromedp.Do(ctx); err != nil {
		stop()
		t.Fatalf("browser: chromium did not start (run tools/need chromium, or set CHROME): %v", err)
	}
	closers = append(closers, func() { chromedp.Cancel(ctx); stop(); os.RemoveAll(dir) })
	return &instance{ctx: ctx}
}

// Close ends the browsers; TestMain calls it last.
func Close() {
	for _, f := range closers {
		f()
	}
	os.RemoveAll(built.dir)
}
