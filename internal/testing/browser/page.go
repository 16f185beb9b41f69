//go:build browser

package browser

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Options say how a Page is opened; the zero value is 1280×800, pixel ratio 1, light theme.
type Options struct {
	Width, Height int64
	DPR           float64
	Dark          bool // prefers-color-scheme
	ReducedMotion bool
	ForcedColors  bool
	Touch         bool
	Print         bool
	WebGL         bool   // without it the app draws SVG, which takes much less CPU than software WebGL
	Before        string // script that runs before any of the page's
	// Allow names texts that may stand in console errors of this page.
	Allow []string
}

// Page is a tab.
type Page struct {
	T    testing.TB
	Ctx  context.Context
	opts Options
	// webGL is fixed by Open; Emulate replaces opts.
	webGL bool

	mu     sync.Mutex
	errors []string
	log    []string
}

// noWebGL makes a page behave as in a browser without WebGL.
const noWebGL = `{ const get = HTMLCanvasElement.prototype.getContext;
	HTMLCanvasElement.prototype.getContext = function (kind, ...rest) { return kind.includes('webgl') ? null : get.call(this, kind, ...rest) } }
`

// alwaysWebGL is true in benchmarks, which measure what users get.
var alwaysWebGL bool

// patience bounds every single wait. It only ends a test that hangs: on a busy machine, one run of axe-core
// or one gallery can take more than 40 seconds.
const patience = 2 * time.Minute

// Open opens url in a new tab with its own storage, and closes it with the test. A console
// error, an uncaught exception or a refused request fails the test, unless allowed.
func Open(t testing.TB, url string, opts Options) *Page {
	t.Helper()
	ctx, console, cancel := chromium(t).openTab(t)
	return startPage(t, url, opts, ctx, console, cancel)
}

// OpenTab opens url in another tab with the same options, which shares p's local storage.
func (p *Page) OpenTab(url string) (tab *Page, closeTab func()) {
	p.T.Helper()
	ctx, console, cancel := newTab(p.T, p.Ctx, chromedp.WithNewWindow(true))
	return startPage(p.T, url, p.opts, ctx, console, cancel), cancel
}

// startPage prepares a new tab, and opens url in it.
func startPage(t testing.TB, url string, opts Options, ctx context.Context, console iter.Seq2[chromedp.ConsoleMessage, error], cancel func()) *Page {
	t.Helper()
	if opts.Width == 0 {
		opts.Width, opts.Height = 1280, 800
	}
	if opts.DPR == 0 {
		opts.DPR = 1
	}
	p := &Page{T: t, Ctx: ctx, opts: opts, webGL: opts.WebGL || alwaysWebGL}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for m, err := range console {
			if err != nil {
				return
			}
			p.mu.Lock()
			line := fmt.Sprintf("%s: %s (%s:%d)", m.Type, m.Text, m.URL, m.Line+1)
			p.log = append(p.log, line)
			if m.Type == chromedp.ConsoleError || m.IsException() {
				// A server that was started after the page closes before it, once the test has ended.
				closed := t.Context().Err() != nil && strings.Contains(m.Text, "net::ERR_")
				if !closed && !allowed(line, opts.Allow) {
					p.errors = append(p.errors, line)
				}
			}
			p.mu.Unlock()
		}
	}()
	t.Cleanup(func() {
		for _, e := range p.Errors() {
			t.Errorf("console %s", e)
		}
		if t.Failed() {
			for _, l := range p.Log() {
				t.Log("console ", l)
			}
		}
		cancel()
		<-done
	})
	p.disableInspection()
	p.Emulate(opts)
	script := actionsScript + clockScript + meterScript
	if !p.webGL {
		script += noWebGL
	}
	p.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script + opts.Before})
		return err
	}))
	p.do(chromedp.Navigate(url))
	return p
}

// disableInspection turns off the DevTools domains that chromedp enables and no test uses. They would track
// every node, style sheet and response. Failed requests still reach the console.
func (p *Page) disableInspection() {
	p.T.Helper()
	p.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		for _, domain := range []string{"CSS", "DOM", "Network"} {
			if err := t.Call(ctx, domain+".disable", cdp.Empty{}, nil); err != nil {
				return err
			}
		}
		return nil
	}))
}

// always is what any page's console may say: host pages of tests have no icon, and a lesson
// whose still is not drawn shows its placeholder.
var always = []string{"/favicon.ico", "/stills/"}

func allowed(line string, allow []string) bool {
	for _, a := range append(allow, always...) {
		if strings.Contains(line, a) {
			return true
		}
	}
	return false
}

// Emulate sets viewport, pixel ratio, theme and motion; it may be called again later.
func (p *Page) Emulate(o Options) {
	p.T.Helper()
	p.opts = o
	on := func(b bool, yes, no string) string {
		if b {
			return yes
		}
		return no
	}
	viewport := []chromedp.EmulateViewportOption{chromedp.EmulateScale(o.DPR)}
	if o.Touch {
		viewport = append(viewport, chromedp.EmulateTouch)
	}
	media := emulation.SetEmulatedMediaParams{
		Media: on(o.Print, "print", ""),
		Features: []*emulation.MediaFeature{
			{Name: "prefers-color-scheme", Value: on(o.Dark, "dark", "light")},
			{Name: "prefers-reduced-motion", Value: on(o.ReducedMotion, "reduce", "no-preference")},
			{Name: "forced-colors", Value: on(o.ForcedColors, "active", "none")},
		},
	}
	p.do(chromedp.EmulateViewport(o.Width, o.Height, viewport...),
		chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
			_, err := cdp.Call(ctx, t, emulation.SetEmulatedMedia, media)
			return err
		}))
}

// Hide puts another tab in front of the page, until show takes it away.
func (p *Page) Hide() (show func()) {
	p.T.Helper()
	front, done := chromedp.NewContext(p.Ctx, chromedp.WithNewWindow(false))
	ctx, cancel := context.WithTimeout(front, patience)
	defer cancel()
	if err := chromedp.Do(ctx, chromedp.Navigate("about:blank")); err != nil {
		p.T.Fatalf("browser: a second tab: %v", err)
	}
	p.Wait("document.hidden")
	return func() {
		p.T.Helper()
		done()
		p.Wait("!document.hidden")
	}
}

func (p *Page) do(steps ...chromedp.Action[chromedp.Void]) {
	p.T.Helper()
	ctx, cancel := context.WithTimeout(p.Ctx, patience)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		p.T.Fatalf("browser: %v\n%s", err, strings.Join(p.Log(), "\n"))
	}
}

// Do runs chromedp actions; an error ends the test.
func (p *Page) Do(steps ...chromedp.Action[chromedp.Void]) { p.T.Helper(); p.do(steps...) }

// Eval evaluates a JavaScript expression, awaiting a promise, and returns its value.
func Eval[T any](p *Page, js string) T {
	p.T.Helper()
	ctx, cancel := context.WithTimeout(p.Ctx, patience)
	defer cancel()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](js, chromedp.EvalAwaitPromise))
	if err != nil {
		p.T.Fatalf("browser: evaluating %s: %v\n%s", js, err, strings.Join(p.Log(), "\n"))
	}
	return v
}

// ClickAt clicks a point of the viewport.
func (p *Page) ClickAt(x, y float64) { p.T.Helper(); p.do(chromedp.MouseClickXY(x, y)) }

// Move moves the mouse to a point of the viewport.
func (p *Page) Move(x, y float64) {
	p.T.Helper()
	p.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y))
}

// Key presses keys, as chromedp/kb names them.
func (p *Page) Key(keys string) { p.T.Helper(); p.do(chromedp.KeyEvent(keys)) }

// Shortcut presses a character's key as a keyboard does: the character is typed only if the page does
// not prevent the default action. Key always types it.
func (p *Page) Shortcut(key rune) {
	p.T.Helper()
	events := kb.Encode(key)
	down, up := events[0], events[len(events)-1]
	down.Text = string(key)
	p.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		if _, err := cdp.Call(ctx, t, input.DispatchKeyEvent, *down); err != nil {
			return err
		}
		_, err := cdp.Call(ctx, t, input.DispatchKeyEvent, *up)
		return err
	}))
}

// Wheel turns the wheel over a point of the viewport, dy pixels down.
func (p *Page) Wheel(x, y, dy float64) {
	p.T.Helper()
	// The typed command leaves out a zero deltaX, which the browser refuses.
	wheel := cdp.Command[map[string]any, cdp.Empty]{Method: input.CommandDispatchMouseEvent}
	p.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, wheel, map[string]any{"type": "mouseWheel", "x": x, "y": y, "deltaX": 0, "deltaY": dy})
		return err
	}))
}

// Shot takes a screenshot of the viewport. With SHOTS set it is kept there as name.png.
func (p *Page) Shot(name string) image.Image {
	p.T.Helper()
	return p.shot(name, page.CaptureScreenshotParams{Format: page.CaptureScreenshotFormatPng})
}

// capture returns an encoded screenshot.
func (p *Page) capture(name string, params page.CaptureScreenshotParams) []byte {
	p.T.Helper()
	ctx, cancel := context.WithTimeout(p.Ctx, patience)
	defer cancel()
	res, err := chromedp.Run(ctx, func(ctx context.Context, t *chromedp.Target) (page.CaptureScreenshotResult, error) {
		return cdp.Call(ctx, t, page.CaptureScreenshot, params)
	})
	if err != nil {
		p.T.Fatalf("browser: screenshot %s: %v", name, err)
	}
	return res.Data
}

func (p *Page) shot(name string, params page.CaptureScreenshotParams) image.Image {
	p.T.Helper()
	data := p.capture(name, params)
	if dir := os.Getenv("SHOTS"); dir != "" {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			p.T.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name+".png"), data, 0o644); err != nil {
			p.T.Fatal(err)
		}
	}
	img, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		p.T.Fatalf("browser: screenshot %s: %v", name, err)
	}
	return img
}

// Colours counts the different colours of img within r, in viewport pixels times the
// pixel ratio.
func Colours(img image.Image, r image.Rectangle) int {
	seen := map[[3]uint32]bool{}
	r = r.Intersect(img.Bounds())
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for x := r.Min.X; x < r.Max.X; x++ {
			cr, cg, cb, _ := img.At(x, y).RGBA()
			seen[[3]uint32{cr, cg, cb}] = true
		}
	}
	return len(seen)
}

// Errors returns the console errors so far.
func (p *Page) Errors() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]string(nil), p.errors...)
}

// Log returns every console line so far.
func (p *Page) Log() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]string(nil), p.log...)
}
