//go:build browser

package browser

import (
	"context"
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// A warmProfile is a browser context, which has its own storage and renderer processes. It holds one test page
// at a time, and is emptied for the next.
//
// Starting a renderer and compiling the app are about a third of the cost of loading a page. A profile therefore has a keeper: a
// tab that holds the compiled programs. V8 shares their machine code with a page in the same process that
// loads the same bytes. The page still downloads, instantiates and starts its program.
type warmProfile struct {
	keeper context.Context
	close  context.CancelFunc
}

// maxProfiles limits the profiles that a browser keeps, and so its memory. It is 0 in benchmarks, which
// measure what users get.
var maxProfiles = 4

const holdPrograms = `Promise.all(["app", "diagnosis"].map((name) => WebAssembly.compileStreaming(fetch("/web/dist/" + name + ".wasm"))))
	.then((modules) => (window.held = modules).length)`

// openTab opens a tab with empty storage and listens to its console.
func (b *instance) openTab(t testing.TB) (context.Context, iter.Seq2[chromedp.ConsoleMessage, error], context.CancelFunc) {
	t.Helper()
	p := b.takeProfile(t)
	if p == nil {
		return newTab(t, b.ctx, chromedp.WithNewBrowserContext())
	}
	ctx, console, closeTab := newTab(t, p.keeper, chromedp.WithNewWindow(false))
	return ctx, console, func() {
		closeTab()
		b.release(t, p)
	}
}

// takeProfile returns a spare or a new profile, or nil if the browser already has all that it may keep.
func (b *instance) takeProfile(t testing.TB) *warmProfile {
	t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	if last := len(b.spare) - 1; last >= 0 {
		p := b.spare[last]
		b.spare = b.spare[:last]
		return p
	}
	if b.profiles == maxProfiles {
		return nil
	}
	keeper, _, closeProfile := newTab(t, b.ctx, chromedp.WithNewBrowserContext())
	page := &Page{T: t, Ctx: keeper}
	page.do(chromedp.Navigate(Serve(t).Page("/keeper", "<title>keeper</title>")))
	Eval[int](page, holdPrograms)
	b.profiles++
	return &warmProfile{keeper: keeper, close: closeProfile}
}

// release keeps p for the next page if it can be emptied, and closes it otherwise.
func (b *instance) release(t testing.TB, p *warmProfile) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.Failed() || !p.empty() {
		p.close()
		b.profiles--
		return
	}
	b.spare = append(b.spare, p)
}

// empty deletes what pages have stored. It returns false if that fails, or if a page has left a tab or a
// service worker behind.
func (p *warmProfile) empty() bool {
	ctx, cancel := context.WithTimeout(p.keeper, patience)
	defer cancel()
	keeper := chromedp.FromContext(ctx)
	targets, err := chromedp.Targets(ctx)
	isLeftOver := func(info *target.Info) bool {
		endsWithItsPage := info.Type == "worker"
		return info.BrowserContextID == keeper.BrowserContextID && info.TargetID != keeper.Target.TargetID && !endsWithItsPage
	}
	if err != nil || slices.ContainsFunc(targets, isLeftOver) {
		return false
	}
	return chromedp.Do(ctx, chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		everything := storage.ClearDataForOriginParams{Origin: "*", StorageTypes: "all"}
		if _, err := cdp.Call(ctx, t, storage.ClearDataForOrigin, everything); err != nil {
			return err
		}
		_, err := cdp.Call(ctx, t, network.ClearBrowserCache, cdp.Empty{})
		return err
	})) == nil
}

// newTab opens a tab and listens to its console. A browser that does not answer is asked once more:
// chromedp itself would wait for ever.
func newTab(t testing.TB, parent context.Context, where chromedp.ContextOption) (context.Context, iter.Seq2[chromedp.ConsoleMessage, error], context.CancelFunc) {
	t.Helper()
	for range 2 {
		ctx, cancel := chromedp.NewContext(parent, where)
		opened := make(chan iter.Seq2[chromedp.ConsoleMessage, error], 1)
		go func() { opened <- chromedp.Console(ctx) }()
		select {
		case console := <-opened:
			return ctx, console, cancel
		case <-time.After(patience):
			t.Logf("browser: no new tab after %v", patience)
			cancel()
		}
	}
	t.Fatal("browser: chromium opens no new tab")
	panic("unreachable")
}
