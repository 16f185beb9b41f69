//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/render"
)

const articleHead = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Post</title><link rel="icon" href="data:,"><body style="margin:0 16px"><main style="max-width:680px"><h1>Post</h1>`

// figurePage renders some blocks between paragraphs, and returns the path of their page.
func figurePage(t *testing.T, blocks ...string) string {
	t.Helper()
	post := articleHead
	for _, block := range blocks {
		post += "\n\n```informerscope\n" + block + "\n```\n\n<p>Text.</p>"
	}
	in, out := filepath.Join(t.TempDir(), "post.md"), filepath.Join(t.TempDir(), "post.md")
	if err := os.WriteFile(in, []byte(post), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, _, stderr := clitest.Run(t, render.Command(os.DirFS(filepath.Join(Root(t), "web"))), "", "render", in, "-o", out); code != 0 {
		t.Fatal(stderr)
	}
	if err := os.Rename(out, out+".html"); err != nil {
		t.Fatal(err)
	}
	return out + ".html"
}

// figureProbes defines figures(), part(n, selector) for an element of figure n, and shift, the sum of layout shifts.
const figureProbes = `window.figures = () => [...document.querySelectorAll("informerscope-figure")];
window.part = (n, selector) => figures()[n].shadowRoot?.querySelector(selector);
window.shift = 0;
new PerformanceObserver((list) => list.getEntries().forEach((e) => shift += e.value)).observe({ type: "layout-shift", buffered: true });`

const figuresPlay = `document.readyState !== "loading" && figures().length > 0 && figures().every((_, n) => part(n, ".player .shown"))`

// allFiguresPlay is like figuresPlay, but also loads the figures that are far from the window.
const allFiguresPlay = `(figures().forEach((figure) => figure.mount?.()), ` + figuresPlay + `)`

func runScript(p *Page, statements string) {
	p.T.Helper()
	Eval[bool](p, `(() => { `+statements+`; return true; })()`)
}

func TestAPostReservesTheHeightOfItsFigures(t *testing.T) {
	t.Parallel()
	var blocks []string
	for _, block := range []string{"Add web\nW1 Get\nAdd web", "figure: indexer\nlang: zh", "figure: listeners", "figure: deltafifo-replace\nlang: zh",
		"figure: workqueue\ncode: true", "figure: delaying-queue\ncode: true\nlang: zh", "lesson: status-loop\ncode: true", "lesson: owns\nlang: zh"} {
		blocks = append(blocks, "playable: false\n"+block)
	}
	blocks = append(blocks, "screen: home", "screen: home\nsliders: fail\nlang: zh", "screen: tour\nstep: index\nlang: zh", "load: polling\nobjects: 300")
	p := Open(t, "file://"+figurePage(t, blocks...), Options{Width: 360, Height: 2000, ReducedMotion: true, Before: figureProbes})
	p.Wait(allFiguresPlay)
	if shift := Eval[float64](p, `new Promise(requestAnimationFrame).then(() => shift)`); shift != 0 {
		t.Errorf("the layout shift is %v", shift)
	}
	const problems = `figures().flatMap((figure, n) => {
		const found = new Set(), all = (selector) => [...figure.shadowRoot.querySelectorAll(selector)].filter((e) => e.checkVisibility());
		const ruler = figure.parentElement.appendChild(document.createElement("div"));
		ruler.style.height = figure.style.height;
		const reserved = ruler.offsetHeight, controls = part(n, ".controls"), top = controls.offsetTop;
		ruler.remove();
		if (!part(n, ".coding") && reserved - top - controls.offsetHeight > 46) found.add("leaves a gap");
		for (const dot of part(n, "#dots").children) {
			dot.click();
			if (Math.abs(figure.offsetHeight - reserved) > 1) found.add("is " + figure.offsetHeight + " px high instead of " + reserved);
			if (controls.offsetTop !== top) found.add("moves its controls");
			if (all(".main, .controls, .lines").some((e) => e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight + 1)) found.add("overflows");
			if (part(n, ".coding .shown .current") && !all(".lines .current").length) found.add("hides the current line");
			const smallest = Math.min(...all(".shown svg text").map((e) => parseFloat(getComputedStyle(e).fontSize) * e.getScreenCTM().a));
			if (figure.offsetWidth === 328 && smallest < 12) found.add("has text of " + smallest + " px");
		}
		return [...found].map((problem) => "figure " + n + " " + problem);
	})`
	for _, width := range []int{280, 328, 358, 420, 559, 560, 680, 900} {
		runScript(p, fmt.Sprintf(`document.querySelector("main").style = "width:%dpx"`, width))
		if width >= 560 {
			p.Wait(`figures().every((_, n) => part(n, "svg.wide"))`)
		}
		if found := Eval[[]string](p, `new Promise(requestAnimationFrame).then(() => `+problems+`)`); len(found) > 0 {
			t.Errorf("in a column of %d px: %s", width, strings.Join(found, "; "))
		}
	}
}

func TestAFigureInAPost(t *testing.T) {
	t.Parallel()
	page := figurePage(t, "Add web\nW1 Get", "structure: Indexer\nindexes: nodeName\n\nAdd web@1/node1")
	options := Options{Width: 720, Height: 1000, Dark: true, ReducedMotion: true, Before: figureProbes + axeSource(t), Allow: []string{"ERR_FILE_NOT_FOUND"}}
	p := Open(t, "file://"+page, options)
	p.Wait(figuresPlay + ` && !part(0, "#results, #listings") && document.fonts.size === 2`)

	// It follows the page, not the system, and ignores the page's other styles.
	p.Wait(`part(0, "[data-theme=light]")`)
	runScript(p, `document.body.style = "color: oklch(0.9 0 0); background: #111; letter-spacing: 3px; font: italic 30px serif"`)
	p.Wait(`part(0, "[data-theme=dark]") && (({ fontSize, fontStyle, letterSpacing }) => fontSize + fontStyle + letterSpacing)(getComputedStyle(part(0, ".caption"))) === "16pxnormalnormal"`)

	// Only the figure with the focus takes keys.
	runScript(p, `window.turned = 0; document.onkeydown = () => turned++`)
	p.Key(kb.ArrowRight)
	runScript(p, `part(0, "#back").click(); part(0, "#next").focus()`)
	p.Key(kb.ArrowRight)
	p.Wait(`turned === 1 && part(0, ".shown").dataset.step === "2"`)

	runScript(p, `part(0, "#try").click()`)
	p.Wait(`part(0, "#calls div button")?.checkVisibility()`)
	runScript(p, `part(0, "#calls div button").click()`)
	p.Wait(`part(0, "#next").textContent === "Continue"`)
	runScript(p, `part(0, "#try").click()`)
	p.Wait(`part(0, ".shown").dataset.step === "2" && !part(0, "#calls").checkVisibility()`)
	runScript(p, `part(1, ".shown .wide [data-call]").dispatchEvent(new MouseEvent("click", { bubbles: true }))`)
	p.Wait(`part(1, ".trying .shown .caption")?.textContent.includes("ByIndex")`)

	// A part that cannot be loaded says so, and loads at the next try.
	scripts := filepath.Join(filepath.Dir(page), "informerscope-figures")
	openCodeAfterMove := func(from, to string) {
		if err := os.Rename(from, to); err != nil {
			t.Fatal(err)
		}
		runScript(p, `part(0, "#more").focus()`)
		p.Key(kb.Enter + kb.Tab + kb.Enter)
	}
	openCodeAfterMove(scripts, scripts+"-gone")
	p.Wait(`part(0, "#said:not(.sr)")?.textContent.includes("could not be loaded")`)
	openCodeAfterMove(scripts+"-gone", scripts)
	p.Wait(`part(0, "#source .current")?.checkVisibility() && part(0, "#more:focus") && !part(0, "#menu").checkVisibility() && part(0, "#said.sr")`)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe-core finds %q", found)
	}

	runScript(p, `part(0, "#play").click()`)
	p.Wait(`part(0, "#play").textContent === "Pause"`)
	runScript(p, `part(0, "#play").click()`)
	before := p.Meter()
	p.Skip(time.Minute)
	if after := p.Meter(); after.Frames != before.Frames || after.Timers != before.Timers {
		t.Errorf("an idle post went from %+v to %+v", before, after)
	}

	options.Print, options.DPR = true, 1
	p.Emulate(options)
	p.Wait(`!part(0, ".main").checkVisibility() && [...document.images].every((img) => img.checkVisibility() && img.naturalWidth > 0 && img.alt)`)
}

func TestTheSnippetOfAFileFitsItsColumnAndGrows(t *testing.T) {
	t.Parallel()
	_, content, snippet := standaloneFile(t, "workqueue", "--playable=false")
	blog := Serve(t)
	blog.Page("/lesson.html", content)
	readable := strings.Replace(snippet, "allow-scripts", "allow-same-origin allow-scripts", 1)
	p := Open(t, blog.Page("/post", articleHead+readable+"<p>Text.</p>"), Options{Width: 360, Height: 800, Dark: true, Before: figureProbes})
	const fits = `[...frames[0].document.querySelectorAll("main, .shown figure, .code, .lines")].every((e) => e.scrollHeight <= e.clientHeight + 1)`
	p.Wait(`frames[0].document.querySelector(".player[data-theme=light]") && shift === 0 && ` + fits)
	runScript(p, `window.closedHeight = frames[0].innerHeight; document.body.style.color = "white"; frames[0].code.click()`)
	p.Wait(`frames[0].document.querySelector(".coding[data-theme=dark]") && frames[0].innerHeight > closedHeight + 150 && ` + fits)
	runScript(p, `frames[0].code.click()`)
	p.Wait(`frames[0].innerHeight === closedHeight`)

	runScript(p, `document.querySelector("iframe").style.height = "185px"`)
	p.Wait(`frames[0].enlarge.checkVisibility() && frames[0].enlarge.hash === "#step=4" && frames[0].document.querySelector(".shown .wide").clientWidth === 328 && ` + fits)
}

func TestAPostWithAStrictPolicyKeepsItsImage(t *testing.T) {
	t.Parallel()
	page := figurePage(t, "playable: false\n\nAdd web")
	content, err := os.ReadFile(page)
	if err == nil {
		const policy = `<meta http-equiv="Content-Security-Policy" content="style-src 'self'"><title>`
		err = os.WriteFile(page, []byte(strings.Replace(string(content), "<title>", policy, 1)), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	p := Open(t, "file://"+page, Options{Before: figureProbes, Allow: []string{"style-src"}})
	p.Wait(`part(0, "slot") && !part(0, ".main") && document.images[0].checkVisibility()`)
}
