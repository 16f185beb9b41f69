//go:build browser

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// playProbes adds state(), which has each figure's step and a "+" while it plays, and see(n), which scrolls to one.
const playProbes = figureProbes + `
window.state = () => figures().map((_, n) => (part(n, ".shown").dataset.step ?? "call") + (part(n, "#play.playing") ? "+" : "")).join(" ");
window.see = (n) => figures()[n].scrollIntoView({ block: "center" });
window.callButton = (n, label) => [...part(n, "#calls").querySelectorAll("button")].find((b) => b.textContent === label);
window.caption = (n) => part(n, ".shown .caption").textContent;`

// spreadFigures returns a script that keeps the figures of a page out of each other's view, from one of them on.
func spreadFigures(from int) string {
	return fmt.Sprintf(`{ const sheet = new CSSStyleSheet(); sheet.replaceSync("main > p:nth-of-type(n+%d) { height: 900px }"); document.adoptedStyleSheets = [sheet]; }`, from+1)
}

// blogHost serves a page's folder below a sub-path, as a plain host does: without compression, caching or a type
// for WebAssembly. It counts the downloads of the app's program.
type blogHost struct {
	URL       string // of the page
	downloads atomic.Int32
	// intercept can answer a request itself.
	intercept atomic.Pointer[func(http.ResponseWriter, *http.Request) bool]
}

func hostBlog(t *testing.T, page string) *blogHost {
	h := &blogHost{}
	files := http.StripPrefix("/my/blog", http.FileServer(http.Dir(filepath.Dir(page))))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		if intercept := h.intercept.Load(); intercept != nil && (*intercept)(w, r) {
			return
		}
		if strings.Contains(r.URL.Path, ".wasm") {
			h.downloads.Add(1)
			w.Header().Set("Content-Type", "application/octet-stream")
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	h.URL = server.URL + "/my/blog/" + filepath.Base(page)
	return h
}

// hurry skips time until a condition holds.
func hurry(p *Page, condition string) {
	p.T.Helper()
	p.Wait(`(` + condition + `) || (skipTime(500), false)`)
}

func assertIdle(p *Page) {
	p.T.Helper()
	p.Skip(time.Second)
	before := p.Meter()
	p.Skip(time.Minute)
	if after := p.Meter(); after.Frames != before.Frames || after.Timers != before.Timers || after.Pending != 0 {
		p.T.Errorf("an idle post went from %+v to %+v", before, after)
	}
}

func TestFiguresPlayOnceWhenTheyComeIntoView(t *testing.T) {
	t.Parallel()
	const steps = "\nAdd web\nW1 Get\nAdd web\nW1 Done"
	const question = "\nAdd web\nW1 Get\n? q What does a second Add of the same key do now? => It marks the key dirty | It queues the key\n?! Yes. | No.\nAdd web"
	page := figurePage(t, steps, steps+"\nW1 Get", "autoplay: false"+steps, "step: 2"+steps, question, "screen: home", "create soup")
	blog := hostBlog(t, page)
	p := Open(t, blog.URL, Options{Width: 720, Height: 1000, Before: playProbes + spreadFigures(1)})
	p.Wait(allFiguresPlay)

	// Two are in view, and the second waits on its last step.
	p.Wait(`/^\d\+ 5 4 2 2 1 1$/.test(state())`)
	hurry(p, `/^4 [12]\+/.test(state())`)
	runScript(p, `scrollBy(0, figures()[1].getBoundingClientRect().bottom - 100)`)
	p.Wait(`state().startsWith("4 5 ")`) // its last sight is its point
	runScript(p, `see(6)`)
	p.Wait(`/^4 [1-4] /.test(state())`)
	runScript(p, `window.pausedAt = part(1, ".shown").dataset.step`)
	hurry(p, `part(6, "#play.playing") && part(6, ".shown .wide [data-effect][transform]")`) // its only step is a whole trip
	hurry(p, `!state().includes("+")`)
	runScript(p, `see(1)`)
	hurry(p, `part(1, "#play.playing") && part(1, ".shown").dataset.step >= pausedAt && pausedAt < 5`)

	// A control ends it for good.
	runScript(p, `part(1, "#back").click(); window.pausedAt = part(1, ".shown").dataset.step; see(4)`)
	hurry(p, `part(4, ".asking")`)
	runScript(p, `see(5)`)
	hurry(p, `part(5, ".clip")`)
	runScript(p, `part(5, "#play").click()`)
	assertIdle(p)
	p.Wait(`part(5, ".clip") && !state().includes("+")`)
	runScript(p, `part(5, "#play").click()`)
	hurry(p, `!part(5, ".clip")`)
	for n := range 7 {
		runScript(p, fmt.Sprintf(`see(%d)`, n))
		p.Settle()
		assertIdle(p)
	}
	p.Wait(`state() === "4 " + pausedAt + " 4 2 2 1 1"`)
	if shift := Eval[float64](p, "shift"); shift != 0 || blog.downloads.Load() != 0 {
		t.Errorf("the layout shift is %v, and the app was downloaded %d times", shift, blog.downloads.Load())
	}

	calm := Open(t, blog.URL, Options{Width: 720, Height: 1000, ReducedMotion: true, Before: playProbes})
	calm.Wait(allFiguresPlay)
	assertIdle(calm)
	calm.Wait(`state() === "4 5 4 2 3 1 1"`)
}

func TestLinksInThePostMoveItsFigures(t *testing.T) {
	t.Parallel()
	page := figurePage(t, "id: retry\nplayable: false\n\nAdd web\nW1 Get\n@taken Taken.\nW1 Done", "id: retry-tour\nscreen: tour\napp: false")
	p := Open(t, "file://"+page+"#retry-taken", Options{Width: 720, Height: 600, Before: playProbes})
	p.Wait(figuresPlay + ` && state() === "2 2"`)
	follow := func(fragment string) {
		runScript(p, `document.querySelector("main > p").appendChild(Object.assign(document.createElement("a"), { href: "`+fragment+`" })).click()`)
	}
	follow("#retry-1")
	hurry(p, `state() === "1 2" && location.hash === "#retry-taken"`)
	follow("#retry-tour-without")
	p.Wait(`state() === "1 1" && part(1, ".clip") && figures()[1].getBoundingClientRect().bottom <= innerHeight + 1`)
	runScript(p, `location.hash = "#retry-last"`)
	p.Wait(`state() === "3 1"`)
	// Without scripts, the browser goes to these.
	p.Wait(`["retry", "retry-taken", "retry-3"].every((id) => Math.abs(document.getElementById(id).getBoundingClientRect().top - figures()[0].getBoundingClientRect().top) < 30)`)
}

func TestBackReturnsFromADistantFigure(t *testing.T) {
	t.Parallel()
	page := figurePage(t, "playable: false\nautoplay: false\nid: retry\n\nAdd web\nW1 Get\nW1 Done")
	p := Open(t, "file://"+page, Options{Width: 720, Height: 600, Before: playProbes + spreadFigures(0)})
	p.Wait(figuresPlay)
	runScript(p, `const link = document.body.appendChild(Object.assign(document.createElement("a"), { href: "#retry-2", textContent: "Get" }));
		link.scrollIntoView(); window.readAt = scrollY; link.click()`)
	p.Wait(`state() === "2" && readAt > 500 && Math.abs(figures()[0].getBoundingClientRect().top) < 30`)
	runScript(p, `history.back()`)
	p.Wait(`window.readAt === scrollY && location.hash === ""`)
}

func pressCall(p *Page, n int, label, wantCaption string) {
	p.T.Helper()
	p.Wait(fmt.Sprintf(`callButton(%d, %q)?.checkVisibility()`, n, label))
	runScript(p, fmt.Sprintf(`callButton(%d, %q).click()`, n, label))
	p.Wait(fmt.Sprintf(`caption(%d).includes(%q)`, n, wantCaption))
}

func TestTryItContinuesOnTheApp(t *testing.T) {
	t.Parallel()
	blog := hostBlog(t, figurePage(t, "workers: W1\nAdd web", "figure: indexer", "screen: home\nnames: invoice", "screen: tour\nstep: dirty"))
	// The first call needs no app, and the second one waits for it.
	release := make(chan struct{})
	blog.intercept.Store(new(func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, ".wasm") {
			select {
			case <-release:
			case <-r.Context().Done():
			}
		}
		return false
	}))
	p := Open(t, blog.URL, Options{Width: 720, Height: 700, ReducedMotion: true, Before: playProbes + spreadFigures(0) + axeSource(t)})
	p.Wait(allFiguresPlay)
	runScript(p, `part(0, "#try").click()`)
	pressCall(p, 0, "Add web-2", "web-2 goes to the back")
	p.Wait(`part(0, "#app-status").textContent.endsWith(" 2%")`) // the iframe has answered
	runScript(p, `callButton(0, "W1: Get").click()`)
	p.Wait(`part(0, "#calls").ariaBusy === "true" && part(0, "#app-status").textContent === "Loading the simulator: 2%"`)
	p.Skip(11 * time.Second)
	p.Wait(`part(0, "#app-status").textContent.includes("still loading")`)
	close(release)
	p.Wait(`caption(0).includes("W1 takes web.") && !part(0, "#app-status").textContent`)
	for range 4 {
		pressCall(p, 0, "Add web", "dirty")
		pressCall(p, 0, "W1: Done", "Done")
		pressCall(p, 0, "W1: Get", "W1 takes")
	}

	runScript(p, `window.before = caption(0); part(0, "#calls input").focus()`)
	p.Key("no good" + kb.Enter)
	p.Wait(`part(0, "#app-status.problem")?.textContent.startsWith("A key has")`)
	runScript(p, `part(0, "#calls input").value = ""`)
	p.Key("invoice" + kb.ArrowLeft + kb.Enter)
	p.Wait(`caption(0).includes("invoice") && part(0, ".shown .wide [data-key=invoice]") && getComputedStyle(part(0, ".shown .wide [data-key=invoice]")).fill !== "rgb(0, 0, 0)"`)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe-core finds %q", found)
	}
	runScript(p, `callButton(0, "Undo").click()`)
	p.Wait(`caption(0) === before`)
	runScript(p, `callButton(0, "Reset").click()`)
	p.Wait(`state().startsWith("1 ")`)
	assertIdle(p)

	if n := blog.downloads.Load(); n != 1 {
		t.Errorf("the calls downloaded %d programs", n)
	}

	// The screens start with what the reader has chosen, and each takes the place of the app before it.
	const inApp = `((n, selector) => part(n, ".running iframe")?.contentDocument.querySelector(selector))`
	runScript(p, `see(2); const slider = part(2, "[name=workers]"); slider.value = 4; for (const type of ["input", "change"]) slider.dispatchEvent(new Event(type, { bubbles: true }))`)
	p.Wait(inApp + `(2, "[name=workers]")?.value === "5" && ` + inApp + `(2, "[data-key=invoice-1]") && frames.length === 0`)
	for _, width := range []int{342, 600, 680} {
		runScript(p, fmt.Sprintf(`document.querySelector("main").style.width = "%dpx"`, width))
		p.Wait(`((box) => box.ownerDocument.defaultView.innerWidth === figures()[2].clientWidth && box.scrollHeight <= box.clientHeight)(` + inApp + `(2, ".home.front"))`)
	}
	runScript(p, `document.body.style.color = "white"`)
	p.Wait(inApp + `(2, "html[data-theme=dark] [name=workers]")?.value === "5"`)
	runScript(p, `see(3); part(3, "#switch").click(); part(3, "#switch").click()`)
	p.Wait(inApp + `(3, "[data-stop=dirty] [role=switch][aria-checked=true]") && !part(2, "iframe") && part(2, ".main").checkVisibility()`)
	runScript(p, `see(1); part(1, "#try").click()`)
	p.Wait(`part(1, "#results")`)
	runScript(p, `part(1, "#calls input").value = "pie"; part(1, "#calls form").requestSubmit()`)
	p.Wait(`caption(1).includes("pie") && !part(3, "iframe")`)
	if n := blog.downloads.Load(); n != 2 {
		t.Errorf("got %d downloads, want one for the calls and one for the screens", n)
	}
}

func TestAFigureSaysWhyTheAppCannotStart(t *testing.T) {
	t.Parallel()
	page := figurePage(t, "Add web\nW1 Get", "screen: tour")
	refuse := func(part string, status int, body string) func(http.ResponseWriter, *http.Request) bool {
		return func(w http.ResponseWriter, r *http.Request) bool {
			if !strings.Contains(r.URL.Path, part) {
				return false
			}
			w.WriteHeader(status)
			fmt.Fprint(w, body)
			return true
		}
	}
	header := func(name, value string) func(http.ResponseWriter, *http.Request) bool {
		return func(w http.ResponseWriter, _ *http.Request) bool {
			w.Header().Set(name, value)
			return false
		}
	}
	const csp = "Content-Security-Policy"
	for _, c := range []struct {
		name, want string
		intercept  func(http.ResponseWriter, *http.Request) bool
	}{
		{"disk", "from a disk", nil},
		{"no page", "missing", refuse("/app-", http.StatusNotFound, "Not found")},
		{"no program", "missing", refuse(".wasm", http.StatusOK, "<!doctype html>A host's fallback page")},
		{"no frames", csp, header(csp, "frame-src 'none'")},
		{"no requests", csp, header(csp, "connect-src 'none'")},
		{"no WebAssembly", csp, header(csp, "script-src 'self'")},
		{"denied", "does not answer", header("X-Frame-Options", "DENY")},
	} {
		t.Run(c.name, func(t *testing.T) {
			blog, url := hostBlog(t, page), "file://"+page
			if c.intercept != nil {
				blog.intercept.Store(&c.intercept)
				url = blog.URL
			}
			p := Open(t, url, Options{Height: 1200, ReducedMotion: true, Before: playProbes, Allow: []string{""}})
			p.Wait(figuresPlay)
			wait := (*Page).Wait
			if c.name == "denied" { // only a timeout finds this out
				wait = hurry
			}
			runScript(p, `part(0, "#try").click()`)
			wait(p, fmt.Sprintf(`part(0, "#app-status.problem")?.textContent.includes(%q)`, c.want))
			pressCall(p, 0, "Add web", "dirty again")
			runScript(p, `part(1, "#switch").click()`)
			wait(p, fmt.Sprintf(`part(1, "#app-status.problem")?.textContent.includes(%q) && state() === "call 1"`, c.want))
			if c.name == "no program" { // the next call tries again
				blog.intercept.Store(nil)
				pressCall(p, 0, "W1: Done", "Done requeues")
			}
		})
	}
}

func TestTryItContinuesOnAHostedApp(t *testing.T) {
	t.Parallel()
	// It needs only its own program. A site for embeds lacks that one.
	for _, missing := range []string{"app.wasm", "figure.wasm"} {
		t.Run("without "+missing, func(t *testing.T) {
			t.Parallel()
			app := Serve(t)
			for _, suffix := range []string{"", ".gz"} {
				app.File("/web/dist/"+missing+suffix, http.StatusNotFound, "text/plain", "")
			}
			tryOnHostedApp(t, app)
		})
	}
}

func tryOnHostedApp(t *testing.T, app *Site) {
	index, err := os.ReadFile(filepath.Join(Root(t), "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	app.Page("/v1/", strings.ReplaceAll(string(index), `"web/`, `"/web/`))
	p := Open(t, "file://"+figurePage(t, "lang: zh\nbase: "+app.URL+"\n\nAdd web"), Options{ReducedMotion: true, Before: playProbes})
	p.Wait(figuresPlay)
	runScript(p, `part(0, "#try").click()`)
	p.Wait(`part(0, "#calls input")?.checkVisibility() && part(0, "#results")`)
	runScript(p, `part(0, "#calls input").value = "pie"; part(0, "#calls form").requestSubmit()`)
	p.Wait(`caption(0).includes("pie 排到队尾")`)
}

// A later player must not leave its figures to the player of an earlier release.
func TestAFigureKeepsItsPlayerBesideAnOlderOne(t *testing.T) {
	t.Parallel()
	const olderPlayer = `customElements.define("informerscope-figure", class extends HTMLElement {});`
	p := Open(t, "file://"+figurePage(t, "Add web\nW1 Get\nAdd web\nW1 Done\nW1 Get"), Options{Before: olderPlayer})
	p.Wait(`document.querySelector("informerscope-figure-5")?.shadowRoot?.querySelector("#play.playing")`)
}

// exampleBlocks returns the blocks of the example post.
func exampleBlocks(t *testing.T) (blocks []string) {
	post, err := os.ReadFile(filepath.Join(Root(t), "docs/guides/informer-and-workqueue.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile("(?s)```informerscope\n(.*?)\n```").FindAllSubmatch(post, -1) {
		blocks = append(blocks, string(match[1]))
	}
	return blocks
}

// tryFigure is a function that starts the app of figure n, and reports whether it has answered.
const tryFigure = `((n) => {
	if (part(n, "#run")) return part(n, ".running") || part(n, "#run").click();
	if (!part(n, ".trying")) return void part(n, "#try").click();
	if (caption(n).includes("invoice") || part(n, ".shown [data-key$=invoice]")) return true;
	part(n, "#calls input").value = "invoice";
	if (part(n, "#calls").ariaBusy !== "true") part(n, "#calls form button").click();
})`
