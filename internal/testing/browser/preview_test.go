//go:build browser

package browser

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// holdWasm delays requests for the WebAssembly binary until releaseWasm() is called.
const holdWasm = `{
	const real = fetch, released = new Promise((release) => { window.releaseWasm = release; });
	window.fetch = (url, ...rest) => String(url).includes("app.wasm") ? released.then(() => real(url, ...rest)) : real(url, ...rest);
}`

func plainCaption(id string, step int, lang string) string {
	l := scenarios.Find(id)
	return text.Plain(l.Said(lang, l.Items[step].Beat, l.Engines[len(l.Engines)-1]))
}

func TestPreviewStepsAndTheAppTakesOver(t *testing.T) {
	t.Parallel()
	const image = `document.querySelector("#boot-still img")`
	// The link is damaged on purpose: the preview and the app must both see the repaired one.
	p := Open(t, Serve(t).URL+"/?embed&amp;s=forgotten-done&amp;step=taken).", Options{Width: 640, Height: 360, Before: holdWasm})
	has(p, "#boot-said", plainCaption("forgotten-done", 1, "en"))
	first, history := Eval[string](p, image+".src"), Eval[int](p, "history.length")
	next := Eval[[]float64](p, `(({x, y, width, height}) => [x + width / 2, y + height / 2])(document.getElementById("boot-next").getBoundingClientRect())`)
	p.Key(kb.ArrowLeft + kb.ArrowLeft + kb.ArrowRight) // The second key is ignored at step 0.
	for range 3 {
		p.ClickAt(next[0], next[1])
	}
	Eval[bool](p, `document.getElementById("boot-back").click(), true`)
	has(p, "#boot-said", plainCaption("forgotten-done", 3, "en"))
	p.Wait(image + ".complete && " + image + ".naturalWidth > 100")
	if Eval[string](p, image+".src") == first || Eval[int](p, "history.length") != history {
		t.Error("stepping must change the diagram and add no history entry")
	}
	p.Shot("preview-before")

	Eval[bool](p, "releaseWasm(), true")
	p.Ready().Wait(`document.querySelector("[data-role=position]").textContent.includes("3 of") && document.activeElement.dataset.act === "step"`)
	p.Shot("preview-after")
	p.ClickAt(next[0], next[1])
	p.Key(kb.ArrowRight)
	p.Wait(`location.hash.includes("step=5")`)
}

func TestPreviewFollowsTheLink(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	for _, c := range []struct{ name, link, want string }{
		{"question", "s=S02&step=2", `next.ariaDisabled === "true"`},
		{"questions-off", "s=S02&step=2&predict=0&theme=dark", `next.ariaDisabled === "false"`},
		{"no-controls", "embed&s=S02&controls=none&narrate=off", `!next && !document.getElementById("boot-said")`},
		{"other-engine", "embed&s=two-fifos&engine=classic", `!next`},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := Open(t, site.URL+"/#"+c.link, Options{Width: 1366, Height: 650, Before: holdWasm})
			p.Wait("informerscope.still > 0")
			if !Eval[bool](p, `((next) => `+c.want+`)(document.getElementById("boot-next"))`) {
				t.Errorf("want %s", c.want)
			}
			p.Shot("preview-" + c.name)
		})
	}
}

func TestBrokenPreviewDoesNotBlockTheApp(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	site.File("/web/dist/stills/forgotten-done/embed.en.json", http.StatusOK, "application/json", "{}")
	Open(t, site.URL+"/#embed&s=forgotten-done&lang=en", Options{Width: 640, Height: 360}).Ready()
}

func TestPreviewInTheWebComponent(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	html := strings.NewReplacer("PAGE", site.URL, "ATTRS", `lang="zh" theme="dark"`, "MORE", "").Replace(elementPage)
	p := Open(t, site.Page("/article.html", html), Options{Before: holdWasm})
	p.Wait("window.loaded")
	Eval[bool](p, "lesson.querySelector('button').click(), true")
	p.Wait("frames[0].document.getElementById('boot-next')")
	p.Key(kb.ArrowRight)
	p.Wait("frames[0].location.hash.endsWith('step=4')")
	p.Shot("preview-element")
	Eval[bool](p, "frames[0].releaseWasm(), true")
	p.Wait("last('step')?.index === 4")
}

// The server here sends no CORS header and compresses nothing.
func TestEmbedOnAPlainStaticServer(t *testing.T) {
	t.Parallel()
	static := httptest.NewServer(http.FileServer(http.Dir(Root(t))))
	t.Cleanup(static.Close)
	const report = `if (parent === window) addEventListener("message", (e) => { window.inner = e.data.inner ?? window.inner; });
		else setInterval(() => parent.postMessage({inner: {running: window.informerscope?.running, wasm: window.informerscope?.wasm}}, "*"), 100);`
	var snippet string
	for _, way := range share.Ways {
		if way.Name == "embed" {
			snippet = share.Excerpt{Frame: static.URL + "/#embed&s=forgotten-done"}.Fill(way.Text)
		}
	}
	p := Open(t, Serve(t).Page("/post.html", snippet), Options{Before: report})
	p.Wait("window.inner?.running > 0")
	if got := Eval[string](p, "inner.wasm"); got != static.URL+"/web/dist/app.wasm.gz" {
		t.Errorf("the app was loaded from %s, want app.wasm.gz", got)
	}
}

func TestOpaqueOriginErrorNamesTheHeader(t *testing.T) {
	t.Parallel()
	files := http.FileServer(http.Dir(Root(t)))
	static := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "sandbox allow-scripts") // like the iframe attribute
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(static.Close)
	p := Open(t, static.URL+"/#embed&s=forgotten-done&step=2", Options{Width: 640, Height: 360, Allow: []string{"CORS policy", "ERR_FAILED"}})
	has(p, "#boot-error", "Access-Control-Allow-Origin: *")
	has(p, "#boot-error", "allow-same-origin")
	p.Shot("boot-sandboxed")
}

func TestDownloadFallsBackToTheOtherFile(t *testing.T) {
	t.Parallel()
	const measure = `WebAssembly.instantiateStreaming = async (r) => { window.magic = await (await r.blob()).slice(1, 4).text(); await new Promise(() => {}); };`
	for _, c := range []struct {
		broken, want string
		status       int
	}{
		{"app.wasm.gz", "app.wasm", http.StatusOK}, // a host that answers every URL with its front page
		{"app.wasm", "app.wasm.gz", http.StatusNotFound},
	} {
		site := Serve(t)
		site.File("/web/dist/"+c.broken, c.status, "text/html", "<html>")
		p := Open(t, site.URL, Options{Before: measure, Allow: []string{"404"}})
		p.Wait(`window.magic === "asm" && informerscope.wasm.endsWith("` + c.want + `")`)
	}
}
