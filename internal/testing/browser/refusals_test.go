//go:build browser

package browser

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/server/gate"
)

const fifthStep = "#s=dirty-and-processing&predict=0&step=5"

// refuseHistory makes history writes throw, as WebKit's do above its rate limit, until allowHistory is set.
const refuseHistory = `for (const name of ["pushState", "replaceState"]) {
	const real = history[name].bind(history);
	history[name] = (...all) => { if (!window.allowHistory) throw new DOMException("too many calls", "SecurityError"); real(...all); };
}`

// fillStorage fills both storages until not even one more character fits.
const fillStorage = `for (const store of [localStorage, sessionStorage]) {
	for (let size = 1 << 22, n = store.length; size >= 1;) try { store.setItem("f" + n++, "x".repeat(size)); } catch { size >>= 1; }
	try { for (;;) store.setItem("f1", (store.getItem("f1") ?? "") + "x"); } catch {}
}`

// denyAll returns a Permissions-Policy that denies every feature that the browser knows.
func denyAll(t *testing.T, site *Site) string {
	features := Eval[[]string](Open(t, site.Page("/empty.html", "<title>Empty</title>"), Options{}), "document.featurePolicy.features()")
	policy := strings.Join(features, "=(), ") + "=()"
	if !strings.Contains(policy, "gamepad=()") {
		t.Fatalf("the policy lacks gamepad: %s", policy)
	}
	return policy
}

// withHeader serves a page with one more header than the app has.
func withHeader(site *Site, path, html, name, value string) string {
	header := http.Header{}
	if path == "/" {
		gate.SetPageHeaders(header)
	}
	maps.Copy(header, http.Header{name: {value}})
	site.mu.Lock()
	defer site.mu.Unlock()
	site.own[path] = own{http.StatusOK, "text/html; charset=utf-8", html, header}
	return site.URL + path
}

func TestALessonAndAnEmbedGoOnWhenTheBrowserRefuses(t *testing.T) {
	t.Parallel()
	violations := []string{"Permissions policy violation", "Permissions-Policy header"}
	for name, c := range map[string]struct {
		policy bool
		before string
	}{
		"a policy that denies everything": {policy: true},
		"refused history writes":          {before: refuseHistory},
		"full storage":                    {before: fillStorage},
	} {
		t.Run(name, func(t *testing.T) {
			app, blog, policy := Serve(t), Serve(t), "interest-cohort=()"
			if c.policy {
				policy = denyAll(t, blog)
			}
			opts := Options{WebGL: c.policy, Before: c.before, Allow: violations}

			embed := strings.NewReplacer("%SRC%", app.URL+"/#embed&"+fifthStep[1:], "%ATTR%", "").Replace(hostPage)
			p := Open(t, withHeader(blog, "/post", embed, "Permissions-Policy", policy), opts)
			embedRuns(p, "embed-refused")
			p.ClickAt(400, 110)
			for step := 6; step <= 8; step++ {
				p.Key(kb.ArrowRight)
				p.Wait(fmt.Sprintf(`reports.some((m) => m.type === "step" && m.index === %d)`, step))
			}

			p = Open(t, withHeader(app, "/", string(informerscope.IndexHTML), "Permissions-Policy", policy)+fifthStep+"&token=abc", opts).Ready()
			p.Click("step")
			at(p, 6, 10, "en")
			p.Key(kb.End)
			at(p, 10, 10, "en")
			p.Click("share")
			p.Wait(`/step=/.test(document.querySelector("#share[open] #share-snippet").value)`)
			p.Click("copy-snippet")
			p.Key(kb.Escape)
			p.Key("f")
			p.Key(kb.Escape)
			p.Follow("p=controller&rec=sample")
			p.waitForText(".v-root", "Controllers")
			p.Click("lang")
			p.Wait(`document.documentElement.lang.startsWith("zh")`)
			if c.policy && !Eval[bool](p, `!!document.querySelector(".stage > canvas")`) {
				t.Error("the policy ended WebGL")
			}
			if got := Eval[string](p, `informerscopeStorage.tab.get("informerscope.token")`); got != "abc" {
				t.Errorf("the token is %q, want abc", got)
			}
		})
	}
}

func TestTheURLCatchesUpWhenHistoryWritesAreAllowedAgain(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/"+fifthStep, Options{Before: refuseHistory}).Ready()
	p.Click("step")
	p.Click("step")
	at(p, 7, 10, "en")
	if got := Eval[string](p, "location.hash"); got != fifthStep {
		t.Fatalf("the URL is %s, so the write was not refused", got)
	}
	Eval[bool](p, "window.allowHistory = true")
	p.Skip(time.Second)
	p.Wait("location.hash === informerscopeAddress.hash()")
	p.Reload()
	at(p, 7, 10, "en")

	// Search opens its result with a new history entry.
	entries := Eval[int](p, "history.length")
	p.Shortcut('/')
	p.Wait(`document.activeElement.type === "search"`)
	p.Key("tombstone" + kb.Enter)
	p.Wait(`!document.querySelector("dialog[open]") && !informerscopeAddress.hash().includes("dirty-and-processing")`)
	Eval[bool](p, "window.allowHistory = true")
	p.Skip(time.Second)
	p.Wait(fmt.Sprintf("history.length === %d && location.hash === informerscopeAddress.hash()", entries+1))

	// A page whose writes are always refused stops trying.
	Eval[bool](p, `(window.allowHistory = false, informerscopeAddress.replace(location.hash + "&theme=dark"), true)`)
	p.Skip(time.Minute)
	rests(p, "a page without history writes")
}

// An iframe's writes count against the limit of its host page.
func TestQuickStepsStayBelowTheRateLimitOfHistoryWrites(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/"+fifthStep, Options{ReducedMotion: true, Before: `window.writes = [];
		const real = history.replaceState.bind(history);
		history.replaceState = (...all) => { writes.push(performance.now()); real(...all); };`}).Ready()
	Eval[bool](p, quickSteps(151))
	at(p, 6, 10, "en")
	p.Wait("location.hash === informerscopeAddress.hash()")
	if most := Eval[int](p, "Math.max(...writes.map((from) => writes.filter((at) => at >= from && at < from + 10000).length))"); most > 51 {
		t.Errorf("%d writes in 10 s, want at most about half of WebKit's 100", most)
	}
	p.Reload()
	at(p, 6, 10, "en")
}

// quickSteps steps forward and back in turn, n times in all.
func quickSteps(n int) string {
	return fmt.Sprintf(`(async () => {
		for (let i = 0; i < %d; i++) {
			document.body.dispatchEvent(new KeyboardEvent("keydown", {key: i %% 2 ? "ArrowLeft" : "ArrowRight", bubbles: true}));
			await informerscope.settled();
		}
		return true;
	})()`, n)
}

func TestFullStorageKeepsTheProgressThatItHas(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/"+fifthStep, Options{}).Ready()
	p.Key(kb.ArrowLeft)
	p.Key(kb.ArrowRight)
	const stored = `localStorage.getItem("informerscope.done")`
	p.Wait(stored)
	before := Eval[string](p, stored)
	Eval[bool](p, "{"+fillStorage+"}; true")
	p.Follow("s=three-adds-one-job&predict=0")
	p.Reload()
	p.Key(kb.ArrowRight)
	p.Wait(`["dirty-and-processing", "three-adds-one-job"].every((id) => informerscopeStorage.local.get("informerscope.done").includes(id))`)
	if got := Eval[string](p, stored); got != before {
		t.Errorf("the stored progress is %q, and was %q", got, before)
	}
}

func TestTheDiagramIsSVGIfTheBrowserRefusesACanvas(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]string{
		"getContext throws": `HTMLCanvasElement.prototype.getContext = () => { throw new DOMException("denied", "SecurityError"); };`,
		"pixels are hidden": `CanvasRenderingContext2D.prototype.getImageData = (x, y, w, h) => new ImageData(new Uint8ClampedArray(4 * w * h).fill(255), w);`,
		"the context is lost before the first frame": `const get = HTMLCanvasElement.prototype.getContext;
			HTMLCanvasElement.prototype.getContext = function (kind, ...rest) {
				const gl = get.call(this, kind, ...rest);
				if (this.isConnected && kind === "webgl2") gl.getExtension("WEBGL_lose_context")?.loseContext();
				return gl;
			};`,
	} {
		t.Run(name, func(t *testing.T) {
			p := Open(t, Serve(t).URL+"/"+fifthStep, Options{WebGL: true, Before: before})
			p.Wait(`informerscope.running > 0 && document.querySelector("#stage > svg") && !document.querySelector("#stage canvas")`)
			p.Emulate(Options{Width: 1000, Height: 700, DPR: 1})
			p.Click("step")
			at(p, 6, 10, "en")
			p.Wait(`document.querySelector("#stage > svg") && !document.querySelector("#stage canvas, #boot-error")`)
		})
	}
}

func TestAnExceptionOfTheBrowserEndsOnlyItsFeature(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/"+fifthStep, Options{Allow: []string{"informerscope:"}, Before: `
		HTMLDialogElement.prototype.showModal = () => { window.refused = true; throw new DOMException("denied", "NotAllowedError"); };`}).Ready()
	p.Key("?")
	p.Wait("window.refused")
	p.Click("step")
	at(p, 6, 10, "en")
}

func TestAnEmbedIgnoresMessagesThatHaveNoJSON(t *testing.T) {
	t.Parallel()
	p := Open(t, host(Serve(t), "/#embed&"+fifthStep[1:], ""), Options{})
	embedRuns(p, "embed-before-messages")
	Eval[bool](p, `{ const cycle = {}; cycle.self = cycle;
		for (const data of [cycle, {id: 1n}, {protocol: "informerscope/1", type: "step", id: 1, n: 1}]) f.contentWindow.postMessage(data, "*"); }; true`)
	p.Wait(`reports.some((m) => m.type === "step" && m.index === 6)`)
}

func TestLiveStreamsItsWatchIfTheBrowserRefusesAWebSocket(t *testing.T) {
	t.Parallel()
	page, _, _ := strings.Cut(startServer(t, "--demo"), "#")
	p := Open(t, page+"#p=live&res=pods", Options{Before: `window.WebSocket = function () { throw new DOMException("insecure", "SecurityError"); };
		window.watches = [];
		const real = fetch;
		window.fetch = (url, how) => { if (/watch=/.test(url)) watches.push(how.signal); return real(url, how); };`}).Ready()
	p.Wait(`/[1-9]\d* objects/.test(document.querySelector(".kick").innerText) && watches.some((w) => !w.aborted)`)

	show := p.Hide()
	p.Wait("watches.every((w) => w.aborted)")
	show()
	p.Wait("watches.some((w) => !w.aborted)")
	openDetails(p)
	was := Eval[string](p, "document.querySelector('table.state').innerText")
	p.Wait(fmt.Sprintf("document.querySelector('table.state').innerText !== %q", was))
}
