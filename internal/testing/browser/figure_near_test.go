//go:build browser

package browser

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// longPost returns 30 blocks. Block n has the id fn and the key kn.
func longPost() (blocks []string) {
	for n := range 30 {
		blocks = append(blocks, fmt.Sprintf("id: f%d\nplayable: false\ncode: false\n\nAdd k%d\nW1 Get\nW1 Done", n, n))
	}
	return blocks
}

// nearProbes adds stepOf(n), which is undefined until figure n is mounted, the files that it has loaded, and
// addLink(fragment), which adds a link to the start of the page.
const nearProbes = playProbes + `
window.stepOf = (n) => part(n, ".player .shown")?.dataset.step;
window.loaded = (n) => performance.getEntriesByType("resource").map((e) => e.name).filter((url) => url.includes(figures()[n].getAttribute("src").slice(0, -3)));
window.addLink = (href) => document.querySelector("h1").appendChild(Object.assign(document.createElement("a"), { href, textContent: "." }));`

// printPage prints as a reader does, with the events that emulated media lack.
func printPage(p *Page) {
	p.T.Helper()
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, page.PrintToPDF, page.PrintToPDFParams{})
		return err
	}))
}

func TestALongPostLoadsWhatItsReaderSees(t *testing.T) {
	t.Parallel()
	blog := hostBlog(t, figurePage(t, longPost()...))
	options := Options{Width: 720, Height: 700, DPR: 1, ReducedMotion: true, Before: nearProbes}
	open := func(t *testing.T, fragment, before string) *Page {
		o := options
		o.Before, o.Allow = o.Before+before, []string{"503", "cannot load"}
		return Open(t, blog.URL+fragment, o)
	}
	// A browser chooses the distance for lazy images itself. Chromium's is at most 2,500 px.
	const farOnesWait = `figures().every((f, n) => { const { top, bottom } = f.getBoundingClientRect(), far = Math.max(top - innerHeight, -bottom);
		return (far < 1001 || stepOf(n) === undefined) && (far < 2600 || loaded(n).length === 0); })`

	t.Run("scrolling", func(t *testing.T) {
		p := open(t, "", "")
		p.Wait(`stepOf(0) && stepOf(3) && figures()[3].getBoundingClientRect().top > innerHeight`)
		assertIdle(p)
		p.Wait(farOnesWait + ` && figures()[15].getBoundingClientRect().top > innerHeight + 2600`)
		runScript(p, `window.height = document.body.scrollHeight; see(20)`)
		p.Wait(`stepOf(20) && stepOf(22) && stepOf(18) && !stepOf(10) && !stepOf(29) && shift === 0 && document.body.scrollHeight === height`)
		assertIdle(p)
	})
	t.Run("a column that scrolls", func(t *testing.T) {
		p := open(t, "", `document.adoptedStyleSheets = [new CSSStyleSheet()]; document.adoptedStyleSheets[0].replaceSync("main { height: 100vh; overflow: auto }")`)
		p.Wait(`stepOf(0)`)
		runScript(p, `see(20)`)
		p.Wait(`stepOf(22) && !stepOf(29)`)
	})
	t.Run("links", func(t *testing.T) {
		p := open(t, "#f25-1", "")
		p.Wait(`stepOf(25) === "1" && !stepOf(12)`)
		runScript(p, `addLink("#f12-2").click()`)
		p.Wait(`stepOf(12) === "2" && Math.abs(figures()[12].getBoundingClientRect().top) < 30`)
		// A router changes the URL without an event, or not at all.
		runScript(p, `const link = addLink("#f18-1"); link.onclick = (event) => event.preventDefault(); link.click()`)
		p.Wait(`stepOf(18) === "1"`)
	})
	t.Run("keyboard", func(t *testing.T) {
		p := open(t, "", "")
		p.Wait(`stepOf(0)`)
		runScript(p, `const text = figures()[19].parentElement.nextElementSibling; text.tabIndex = 0; text.focus({ preventScroll: true })`)
		p.Key(kb.Tab)
		p.Wait(`part(20, "#play:focus-visible") && !figures()[20].hasAttribute("tabindex")`)
		p.Key(kb.ArrowLeft)
		p.Wait(`stepOf(20) === "2"`)
	})
	t.Run("hidden", func(t *testing.T) {
		p := open(t, "", `document.adoptedStyleSheets = [new CSSStyleSheet()]; document.adoptedStyleSheets[0].replaceSync(":is(div:has(> #f1), div:has(> #f25)):not(.open) > * { display: none !important }")`)
		p.Wait(`stepOf(1) && !stepOf(25)`)
		runScript(p, `figures()[25].parentElement.className = "open"; see(25)`)
		p.Wait(`part(25, ".shown .wide")?.checkVisibility()`)
	})
	t.Run("print", func(t *testing.T) {
		p := open(t, "", "")
		p.Wait(`stepOf(0)`)
		printPage(p)
		printed := options
		printed.Print = true
		p.Emulate(printed)
		p.Wait(`figures().every((f) => { const img = f.querySelector("img"); return img.naturalWidth > 0 && img.checkVisibility() && f.scrollHeight <= f.clientHeight + 1; })`)
	})
	t.Run("a failed download", func(t *testing.T) {
		p := open(t, "", "")
		p.Wait(`stepOf(3)`)
		blog.intercept.Store(new(func(w http.ResponseWriter, r *http.Request) bool {
			isScript := strings.HasSuffix(r.URL.Path, ".js")
			if isScript {
				w.WriteHeader(http.StatusServiceUnavailable)
			}
			return isScript
		}))
		runScript(p, `see(20)`)
		p.Wait(`loaded(20).some((url) => url.endsWith(".js")) && !stepOf(20) && figures()[20].querySelector("img").checkVisibility()`)
		runScript(p, `see(0)`)
		p.Settle()
		blog.intercept.Store(nil)
		runScript(p, `see(20)`)
		p.Wait(`stepOf(20)`)
	})
}

func TestAFigureLoadsOneLayoutUntilItNeedsTheOther(t *testing.T) {
	t.Parallel()
	blog := hostBlog(t, figurePage(t, "app: false\n\nAdd web\nW1 Get\nW1 Done", "playable: false\nview: sequence\n\nAdd web\nW1 Get", "screen: home\napp: false"))
	for _, widths := range [][2]int{{340, 680}, {680, 340}} {
		first, second := "narrow", "wide"
		if widths[0] > widths[1] {
			first, second = second, first
		}
		shows := func(layout string) string {
			return `figures().every((_, n) => [...part(n, ".shown figure")?.querySelectorAll(":scope > svg") ?? []].filter((svg) => svg.checkVisibility() && svg.querySelector("text")).map((svg) => svg.classList[0]).join() === "` + layout + `")`
		}
		options := Options{Width: int64(widths[0]) + 32, Height: 1600, Before: nearProbes + spreadFigures(3)}
		p := Open(t, blog.URL, options)
		p.Wait(shows(first) + ` && figures().every((_, n) => loaded(n).filter((url) => url.endsWith(".js")).length === 1)`)
		runScript(p, `for (const n of [0, 1, 2]) part(n, "#back").click()`)

		// While the other layout is on its way, the figure keeps its picture and its step.
		release := make(chan struct{})
		blog.intercept.Store(new(func(http.ResponseWriter, *http.Request) bool { <-release; return false }))
		runScript(p, fmt.Sprintf(`window.steps = state(); document.querySelector("main").style.width = "%dpx"`, widths[1]))
		p.Wait(`new Promise(requestAnimationFrame).then(() => ` + shows(first) + `)`)
		close(release)
		p.Wait(shows(second) + ` && state() === steps`)
		runScript(p, `see(2); part(2, "#play").click()`)
		p.Wait(`part(2, ".shown .` + second + ` .clip text")`)

		// The listings come with the code, also for the result of a call.
		p = Open(t, blog.URL, options)
		p.Wait(figuresPlay + ` && !part(0, ".lines")`)
		runScript(p, `part(0, "#try").click()`)
		pressCall(p, 0, "Add web", "web")
		runScript(p, `part(0, "#code").click()`)
		p.Wait(`part(0, ".coding .shown .code[data-paused*=web] .lines") && part(0, "svg.wide + svg.narrow")`)
	}
}

func TestFiguresWithAccentedLettersLoadTheWholeFontsOnce(t *testing.T) {
	t.Parallel()
	const block = "playable: false\ncode: false\n\nAdd web\n@added "
	// widths(text) is the same only if the same font draws the text.
	const probes = nearProbes + `window.widths = (text) => ["400", "700"].map((weight) =>
		Object.assign(document.createElement("canvas").getContext("2d"), { font: weight + " 100px informerscope-text, monospace" }).measureText(text).width).join();
		window.common = String.fromCharCode(...Array.from({ length: 95 }, (_, i) => i + 32)) + "AVATAR office ©°±µ·×–—‘’“”•…‹›€↑↓−";`
	plain := Open(t, hostBlog(t, figurePage(t, block+"Added.")).URL, Options{Before: probes})
	plain.Wait(figuresPlay + ` && document.fonts.size === 2 && document.fonts.ready.then(() => widths("é") !== widths("e"))`)
	accented := Open(t, hostBlog(t, figurePage(t, block+"Déjà vu.", block+"Grüße.")).URL, Options{Before: probes})
	accented.Wait(figuresPlay + ` && document.fonts.size === 4 && document.fonts.ready.then(() => widths("é") === widths("e"))`)
	if got, want := Eval[string](plain, `widths(common)`), Eval[string](accented, `widths(common)`); got != want {
		t.Errorf("the common characters are %s px wide, and %s px in the whole fonts", got, want)
	}
}
