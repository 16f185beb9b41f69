//go:build browser

package browser

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/site/postapp"
)

// blocksPage writes a page without a build step, and returns its path. The paragraph after block n has the id pn.
func blocksPage(t *testing.T, blocks ...string) string {
	t.Helper()
	web := os.DirFS(filepath.Join(Root(t), "web"))
	app, err := postapp.Read(web, figure.AppWithScreens)
	if err != nil {
		t.Fatal(err)
	}
	script, err := postapp.Script(web, app)
	if err != nil {
		t.Fatal(err)
	}
	post := articleHead + `<script src="` + script.Name + `"></script>`
	for n, block := range blocks {
		post += fmt.Sprintf(`<pre class="informerscope">%s</pre><p id="p%d" style="height:400px">Text.</p>`, block, n)
	}
	dir := t.TempDir()
	for _, f := range append(app.Files, script, figure.File{Name: "post.html", Data: []byte(post)}) {
		if err := os.WriteFile(filepath.Join(dir, f.Name), f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, "post.html")
}

func TestTheScriptTagDrawsBlocksAsTheyComeNear(t *testing.T) {
	t.Parallel()
	// Without scroll anchoring, as in some browsers, only the script can keep the reader's place.
	const probes = nearProbes + `
		document.adoptedStyleSheets = [new CSSStyleSheet()];
		document.adoptedStyleSheets[0].replaceSync("* { overflow-anchor: none }");
		window.text = (n) => document.getElementById("p" + n);
		window.figureAt = (n) => text(n)?.previousElementSibling.querySelector("informerscope-figure");
		window.stepAt = (n) => figureAt(n)?.shadowRoot.querySelector(".player .shown")?.dataset.step;`
	options := Options{Width: 720, Height: 700, DPR: 1, ReducedMotion: true, Before: probes}
	p := Open(t, hostBlog(t, blocksPage(t, longPost()...)).URL+"#f24-1", options)
	const rests = ` && !document.querySelector("progress")`
	p.Wait(`stepAt(24) === "1" && stepAt(23) && stepAt(25) && Math.abs(figureAt(24).getBoundingClientRect().top) < 30 && !figureAt(0) && !figureAt(29)` + rests)

	runScript(p, `text(12).scrollIntoView()`)
	p.Wait(`stepAt(12) && stepAt(11) && stepAt(13) && !figureAt(18)` + rests)
	if top := Eval[float64](p, `text(12).getBoundingClientRect().top`); top < -3 || top > 3 {
		t.Errorf("the reader's text has moved by %v px", top)
	}

	runScript(p, `addLink("#f4-2").click()`)
	p.Wait(`stepAt(4) === "2" && Math.abs(figureAt(4).getBoundingClientRect().top) < 30` + rests)

	runScript(p, `text(17).tabIndex = 0; text(17).focus({ preventScroll: true })`)
	p.Key(kb.Tab)
	p.Wait(`figureAt(18)?.shadowRoot.querySelector("#play:focus")` + rests)
	p.Settle()
	assertIdle(p)

	// The page is printed right after this event.
	runScript(p, `window.left = document.querySelectorAll("pre").length;
		addEventListener("beforeprint", () => window.printed = figures().filter((f) => f.querySelector(":scope > svg text") || f.querySelector("img").naturalWidth > 0).length)`)
	printPage(p)
	if left, printed := Eval[int](p, "left"), Eval[int](p, "printed"); left == 0 || printed != 30 {
		t.Errorf("with %d blocks undrawn, %d of 30 figures print", left, printed)
	}
	runScript(p, `text(29).scrollIntoView()`)
	p.Wait(`stepAt(29)`)
}

func TestTheScriptTagDrawsInAWorkerIfItCan(t *testing.T) {
	t.Parallel()
	url := hostBlog(t, blocksPage(t, "lang: zh\nAdd coffee\nW1 Get")).URL
	const isDrawn = `/\p{Script=Han}/u.test(part(0, ".player .shown .caption")?.textContent) && part(0, "#code:not([hidden])")`

	p := Open(t, url, Options{ReducedMotion: true, Before: playProbes + keepsDrawings})
	p.Wait(isDrawn + ` && window.drawnByWorker?.includes("coffee")`)
	p.Wait(tryFigure + "(0)")
	assertIdle(p)

	const hasNoWorker = `window.Worker = class { constructor() { throw new Error("no worker") } };`
	Open(t, url, Options{ReducedMotion: true, Before: playProbes + hasNoWorker, Allow: []string{"no worker"}}).Wait(isDrawn)
}

// A link in a screen of a post opens that copy of the app as a page of its own.
func TestTheAppBesideAPostFindsItsFiles(t *testing.T) {
	t.Parallel()
	post := blocksPage(t)
	apps, _ := filepath.Glob(filepath.Join(filepath.Dir(post), "app-*.htm"))
	folder, _ := path.Split(hostBlog(t, post).URL)
	// The copy has no player, so its editor shows images.
	options := Options{ReducedMotion: true, Before: keepsDrawings, Allow: []string{path.Base(standalone.AssetsFile)}}
	p := Open(t, folder+filepath.Base(apps[0])+"#s=dirty-and-processing&step=1&code=client-go&lang=en", options).Ready()
	p.Wait(`document.querySelector('.source-lines')?.textContent.includes('.shuttingDown')`)

	p.Follow("p=edit&lang=zh")
	p.Wait(editText + ` !== '' && document.body.innerText.includes('复制代码块')`)
	typesInto(p, "Add coffee")
	p.Wait(`document.querySelector('edit-post > img')?.src.includes('coffee') && window.drawnByWorker`)
}
