//go:build browser

package browser

import (
	"context"
	"image"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/viewserver"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// openedTab clicks the embed's link to the whole app, and returns the new tab.
func openedTab(p *Page) *Page {
	p.T.Helper()
	const anchor = `[...f.contentDocument.querySelectorAll("a[target=_blank]")].find((a) => a.checkVisibility() && a.origin === origin)`
	p.Wait("f.contentWindow.informerscope.running > 0 && " + anchor)
	p.Settle()
	opened := chromedp.WaitNewTarget(p.Ctx, func(info *target.Info) bool { return info.Type == "page" })
	at := Eval[[2]float64](p, `((a, f) => [f.x + a.x + a.width / 2, f.y + a.y + a.height / 2])(`+anchor+`.getBoundingClientRect(), f.getBoundingClientRect())`)
	p.ClickAt(at[0], at[1])
	select {
	case id := <-opened:
		ctx, cancel := chromedp.NewContext(p.Ctx, chromedp.WithTargetID(id))
		p.T.Cleanup(cancel)
		if err := chromedp.Do(ctx); err != nil {
			p.T.Fatal(err)
		}
		tab := &Page{T: p.T, Ctx: ctx}
		tab.Wait("window.informerscope.running > 0")
		return tab
	case <-time.After(patience):
		p.T.Fatal("the embed opened no tab")
		return nil
	}
}

func TestAnEmbedOpensAWorkingTab(t *testing.T) {
	t.Parallel()
	const releasedSandbox = `sandbox="allow-scripts allow-same-origin allow-popups allow-downloads"`
	for name, c := range map[string]struct {
		sandbox, opener string
		prints          bool
	}{
		"the snippet, with Cross-Origin-Opener-Policy": {link.Sandbox, "same-origin", true},
		"a snippet of an older release":                {releasedSandbox, "unsafe-none", false},
	} {
		t.Run(name, func(t *testing.T) {
			site := Serve(t)
			withHeader(site, "/", string(informerscope.IndexHTML), "Cross-Origin-Opener-Policy", c.opener)
			p := Open(t, host(site, "/#embed&"+fifthStep[1:], c.sandbox), Options{})
			waitForEmbed(p)
			Eval[bool](p, inFrame(`(document.querySelector("#figure-more").click(), true)`))
			tab := openedTab(p)
			focus := func(hash, selector string) {
				Eval[string](tab, "location.hash = "+strconv.Quote(hash))
				tab.Wait(`((el) => (el.focus(), document.activeElement === el))(document.querySelector(` + strconv.Quote(selector) + `))`)
			}

			focus("p=course", "#find")
			tab.Key("tombstone" + kb.Enter)
			tab.Wait(`/[#&]s=/.test(location.hash)`)

			focus("program=sample", "[data-act=show-settings]")
			tab.Key(kb.Enter)
			focus("program=sample", "[data-act=loop-command] input")
			tab.Key("run until idle" + kb.Enter)
			tab.Wait(`/z=.*idle/.test(location.hash)`)

			focus("p=teach&of=loop", "[data-act=print]")
			Eval[bool](tab, `(addEventListener("beforeprint", () => { window.printed = true; }), true)`)
			tab.Key(kb.Enter)
			if c.prints {
				tab.Wait("window.printed")
			} else {
				tab.waitForText(".notice", "If no print dialog opened")
			}
		})
	}
}

// Chromium takes the oldest WebGL context away when a page creates its 17th.
func TestAnEvictedCanvasLeavesTheStage(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/"+fifthStep, Options{WebGL: true, Dark: true}).Ready()
	Eval[int](p, `(window.contexts = Array.from({length: 17}, () => document.createElement("canvas").getContext("webgl2"))).length`)
	p.Wait(`document.querySelector("#stage > svg") && !document.querySelector("#stage canvas")`)
	p.Emulate(Options{Width: 1100, Height: 700, DPR: 1, Dark: true})
	p.Click("step")
	at(p, 6, 10, "en")
	p.Settle()
	corner := Eval[image.Point](p, `(({x, y}) => ({X: Math.ceil(x) + 2, Y: Math.ceil(y) + 2}))(stage.getBoundingClientRect())`)
	if r, g, b, _ := p.Shot("evicted-canvas").At(corner.X, corner.Y).RGBA(); r+g+b > 3*0x6000 {
		t.Errorf("the dark stage is light: #%02x%02x%02x", r>>8, g>>8, b>>8)
	}
}

// trackRequests lists the page's requests for the recording, with whether each is still open.
const trackRequests = `window.requests = [];
	const realFetch = fetch;
	window.fetch = (url, how) => {
		if (!String(url).includes("v1/recording")) return realFetch(url, how);
		const request = {open: true, held: !url.includes("wait=0")};
		requests.push(request);
		return realFetch(url, how).finally(() => { request.open = false; });
	};`

// growingRecording serves a folder with the first half of a recording, and returns the function that writes the rest.
func growingRecording(t *testing.T, transient bool) (server *viewserver.Server, finish func()) {
	dir, data := t.TempDir(), syntheticRecording(t, 20000)
	segment, err := os.Create(filepath.Join(dir, "000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { segment.Close() })
	write := func(part []byte) {
		if _, err := segment.Write(part); err != nil {
			t.Fatal(err)
		}
	}
	write(data[:len(data)/2])
	server, err = viewserver.Start(viewserver.Config{Path: dir, Transient: transient, Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web"))})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return server, func() { write(data[len(data)/2:]) }
}

const (
	controllerCounts = `document.querySelector('.v-controllers').textContent`
	holdsRequest     = "requests.some((r) => r.open && r.held)"
)

func TestAHiddenViewerHoldsNoRequest(t *testing.T) {
	t.Parallel()
	server, finish := growingRecording(t, false)
	p := Open(t, server.URL, Options{Before: trackRequests, Allow: []string{"ERR_CONNECTION_REFUSED"}})
	p.Wait(holdsRequest + " && " + controllerCounts)
	half := strconv.Quote(Eval[string](p, controllerCounts))

	show := p.Hide()
	p.Wait("requests.every((r) => !r.open)")
	sent := Eval[int](p, "requests.length")
	finish()
	p.Skip(time.Minute)
	if now := Eval[int](p, "requests.length"); now != sent {
		t.Errorf("the hidden tab sent %d requests", now-sent)
	}
	show()
	p.Wait(controllerCounts + " !== " + half + " && " + holdsRequest)

	// The tab cannot know what it missed if the server stops meanwhile.
	show = p.Hide()
	p.Wait("requests.every((r) => !r.open)")
	server.Close()
	show()
	p.waitForText(".v-root", "The server is unreachable")
}

// The viewer of run stops with the command, often while the user looks at the terminal.
func TestAHiddenViewerGetsTheEndOfARun(t *testing.T) {
	t.Parallel()
	server, finish := growingRecording(t, true)
	p := Open(t, server.URL, Options{Before: trackRequests})
	p.Wait(holdsRequest + " && " + controllerCounts)
	half := strconv.Quote(Eval[string](p, controllerCounts))
	show := p.Hide()
	p.Wait("!" + holdsRequest + " && !requests.at(-1).held")
	finish()
	server.Close()
	show()
	p.waitForText(".where", "· recording ·")
	p.waitForText(".v-root h1", synthetic.HotKey)
	p.Wait(controllerCounts + " !== " + half)
}

func TestSevenViewerTabsOpen(t *testing.T) {
	t.Parallel()
	server, _ := growingRecording(t, false)
	p := Open(t, server.URL, Options{Before: trackRequests})
	p.Wait(holdsRequest)
	for range 6 {
		ctx, cancel := chromedp.NewContext(p.Ctx, chromedp.WithNewWindow(false))
		t.Cleanup(cancel)
		if err := chromedp.Do(ctx); err != nil {
			t.Fatal(err)
		}
		tab := &Page{T: t, Ctx: ctx}
		tab.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
			_, err := cdp.Call(ctx, t, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: trackRequests})
			return err
		}), chromedp.Navigate(server.URL))
		tab.Wait(holdsRequest)
	}
}
