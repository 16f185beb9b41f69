//go:build browser && bench

package browser

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/informerscope/informerscope/internal/testing/timings"
)

// pageCost measures work, which returns when the page has drawn its result.
func pageCost(p *Page, work func()) (c timings.Cost) {
	const mark = "drawn"
	events := traceOf(p, func() {
		start := time.Now()
		work()
		c.Drawn = time.Since(start)
		runScript(p, `performance.mark("`+mark+`")`)
	})
	i := slices.IndexFunc(events, func(e traceEvent) bool { return e.Name == mark })
	if i < 0 {
		p.T.Fatal("the trace has no mark")
	}
	for _, e := range events {
		isOnMainThread := e.Process == events[i].Process && e.Thread == events[i].Thread
		if e.Name == "RunTask" && isOnMainThread {
			task := time.Duration(e.CPU) * time.Microsecond
			c.CPU, c.LongestTask = c.CPU+task, max(c.LongestTask, task)
		}
	}
	return c
}

// visitCost measures a page from the start of its download until a condition holds.
func visitCost(t *testing.T, url, isDrawn string) timings.Cost {
	p := Open(t, "about:blank", Options{ReducedMotion: true, Before: playProbes})
	return pageCost(p, func() {
		p.Do(chromedp.Navigate(url))
		p.Wait(isDrawn)
	})
}

// host serves the project's files, and returns their URL.
func (r timedRun) host(t *testing.T) string {
	server := httptest.NewServer(http.FileServer(http.Dir(r.project.Dir)))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

// serve starts the web app, and returns its URL.
func (r timedRun) serve(t *testing.T) string {
	url, _, _ := strings.Cut(startCommand(t, exec.Command(r.command, "serve", "--demo", "--listen", "127.0.0.1:0")), "#")
	return url
}

// readsOn scrolls to the first block that is not a figure yet, or else to the last figure, as a reader would.
const readsOn = `((document.querySelector("pre") ?? figures().at(-1)).scrollIntoView(), true)`

func (r timedRun) scriptTag(t *testing.T) timings.Cost {
	page, blocks := articleHead+`<script src="node_modules/informerscope/browser/informerscope.js"></script>`, r.Blocks(r.size)
	for _, block := range blocks {
		page += `<pre class="informerscope">` + html.EscapeString(block) + "</pre><p>Text.</p>"
	}
	r.project.Write("page.html", page)
	return visitCost(t, r.host(t)+"page.html", fmt.Sprintf(`%s && part(%d, ".player .shown")`, readsOn, len(blocks)-1))
}

// editor measures from pasting a block to its preview. It accepts the offer to draw a slow block.
func (r timedRun) editor(t *testing.T) timings.Cost {
	p := Open(t, r.serve(t)+"#p=edit&lang=en", Options{ReducedMotion: true})
	p.Wait(inPreview + `?.querySelector(".shown")`)
	runScript(p, "window.firstFigure = "+inPreview)
	const acceptsOffer = `(document.querySelector("[data-act=draw-slowly]:not([hidden])")?.click(), true)`
	return pageCost(p, func() {
		typesInto(p, r.Blocks(r.size)[0])
		p.Wait(acceptsOffer + ` && (figure => figure !== firstFigure && figure.querySelector(".shown"))(` + inPreview + `)`)
	})
}

// appHasDrawn holds once the app itself has painted a scenario or a load.
const appHasDrawn = `informerscope.running > 0 && (meter.triangles > 0 || ` + loadIsReady + `)`

// shownAfterDrop has the selector of what the app shows when it has read a file, by the file's extension.
var shownAfterDrop = map[string]string{".md": ".stop .still svg", ".jsonl": ".v-columns", ".json": ".o-root h1", ".yaml": ".o-root h1"}

func (r timedRun) app(t *testing.T) timings.Cost {
	switch {
	case r.Name == timings.TryIt:
		return r.tryIt(t)
	case r.Name == timings.BuiltInLesson:
		return visitCost(t, r.serve(t)+"#s=backoff-ladder", appHasDrawn)
	case r.Blocks != nil:
		return visitCost(t, r.serve(t)+"#iq="+inLink(r.Blocks(r.size)[0]), appHasDrawn)
	}
	return r.drop(t)
}

// inLink returns a scenario as the value of the link parameter iq.
func inLink(scenario string) string {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestSpeed) // the level is valid, and a buffer accepts every write
	w.Write([]byte(scenario))
	w.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// drop measures from dropping the input's only file on the running app.
func (r timedRun) drop(t *testing.T) (c timings.Cost) {
	p := Open(t, r.serve(t)+"#p=teach&lang=en", Options{ReducedMotion: true})
	p.Wait("informerscope.running > 0")
	for name, content := range r.Input(r.size) {
		runScript(p, "window.parts = []")
		for part := range slices.Chunk([]byte(content), 1<<20) { // the input is ASCII
			runScript(p, fmt.Sprintf("parts.push(%q)", part))
		}
		runScript(p, "window.input = new Blob(parts); delete window.parts")
		c = pageCost(p, func() {
			runScript(p, fmt.Sprintf("%s(input, %q)", dropFile, name))
			p.Wait(fmt.Sprintf("document.querySelector(%q)", shownAfterDrop[path.Ext(name)]))
		})
	}
	return c
}

// tryIt measures from pressing Try it to the result of a call that the figure has not stored.
func (r timedRun) tryIt(t *testing.T) timings.Cost {
	r.project.Run(`"$0" `+r.Args, r.command)
	r.project.Write("out/post.html", articleHead+r.project.Read("out/post.md"))
	p := Open(t, r.host(t)+"out/post.html", Options{ReducedMotion: true, Before: playProbes})
	p.Wait(figuresPlay)
	return pageCost(p, func() { p.Wait(tryFigure + "(0)") })
}
