//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/figure"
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
