//go:build browser

package browser

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/yuin/goldmark"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/site"
)

// documentedSnippets returns, as HTML, the snippets that embed a built-in lesson, from the README, the English guides
// and the reference of embeds. TestSnippetsAreTakenByTheirTools covers those that need another tool.
func documentedSnippets(t *testing.T) []string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(Root(t), "docs", "guides", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	fenced := regexp.MustCompile("(?ms)^```\\w*\n(.*?)^```")
	embeds := regexp.MustCompile(`^(<div[^>]*>)?(<iframe |<informer-scope scenario|\[!\[)`)
	found := map[string]bool{}
	for _, name := range append(names, filepath.Join(Root(t), "README.md"), filepath.Join(Root(t), "docs/reference/embed-api.md")) {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range fenced.FindAllSubmatch(text, -1) {
			snippet := m[1]
			if !embeds.Match(snippet) || !bytes.Contains(snippet, []byte("https://HOST/")) {
				continue
			}
			if snippet[0] == '[' {
				var html bytes.Buffer
				if err := goldmark.Convert(snippet, &html); err != nil {
					t.Fatal(err)
				}
				snippet = html.Bytes()
			}
			found[string(snippet)] = true
		}
	}
	snippets := slices.Sorted(maps.Keys(found))
	for _, kind := range []string{"<iframe", "<informer-scope", "<p><a"} {
		if !strings.Contains(strings.Join(snippets, ""), kind) {
			t.Fatalf("the docs have no snippet with %s", kind)
		}
	}
	return snippets
}

// readyScenario resolves to the id of the lesson that runs in the page's iframe.
const readyScenario = `new Promise((done) => {
	const { contentWindow } = document.querySelector("iframe");
	setInterval(() => contentWindow.postMessage({ protocol: "informerscope/1", type: "ping", id: 0 }, "*"), 100);
	addEventListener("message", (e) => e.source === contentWindow && e.data.type === "ready" && done(e.data.scenario));
})`

// The snippets are pasted into a page on another origin. The static server does not compress. Its
// only special header is the one that the docs require for embed.js, which is a module script.
func TestDocumentedSnippetsWorkOnEveryHost(t *testing.T) {
	t.Parallel()
	const lesson = "dirty-and-processing"
	tree, err := site.Make(t.Context(), site.Options{Index: informerscope.IndexHTML, Web: informerscope.Web,
		EmbedOnly: true, Quality: 1, Only: []string{lesson}})
	files := http.StripPrefix("/iq", http.FileServer(http.Dir(writtenTo(t, tree, err))))
	if n := len(tree.Names()); n > 200 {
		t.Errorf("an embed-only folder for one lesson has %d files, want at most 200", n)
	}
	static := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/iq/v1/embed.js" {
			w.Header().Set("Access-Control-Allow-Origin", "*")
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(static.Close)
	t.Run("steps before the app has loaded", func(t *testing.T) {
		const stallWasm = `{ const real = fetch; window.fetch = (url, init) => String(url).includes(".wasm") ? new Promise(() => {}) : real(url, init); }`
		p := Open(t, static.URL+"/iq/v1/#embed&s="+lesson+"&step=4", Options{Before: stallWasm})
		p.Wait(`document.querySelector("#boot-next")`)
		Eval[bool](p, `(document.querySelector("#boot-next").click(), true)`)
		p.Wait(`location.hash.includes("step=5") && document.querySelector("#boot-still img").naturalWidth > 0`)
		has(p, "#boot-said", plainCaption(lesson, 5, "en"))
	})
	served, _, _ := strings.Cut(startServer(t, "--demo"), "#")
	blog := Serve(t)
	p := Open(t, "about:blank", Options{})
	for _, host := range []string{static.URL + "/iq/", served} {
		for i, snippet := range documentedSnippets(t) {
			snippet = strings.ReplaceAll(snippet, "https://HOST/", host)
			t.Log(snippet)
			p.Do(chromedp.Navigate(blog.Page(fmt.Sprintf("/post-%d", i), `<!doctype html><html lang="en"><title>Post</title>`+snippet)))
			p.Wait(`[...document.images].every((img) => img.naturalWidth > 0)`)
			for _, link := range Eval[[]string](p, `[...document.links].map((a) => a.href)`) {
				expectOK(t, link)
			}
			if strings.Contains(snippet, "<informer-scope") {
				p.Wait(`document.querySelector("informer-scope button")`)
				Eval[bool](p, `(document.querySelector("informer-scope button").click(), true)`)
			} else if !strings.Contains(snippet, "<iframe") {
				continue
			}
			if got := Eval[string](p, readyScenario); got != lesson {
				t.Errorf("the iframe runs %q, want %s", got, lesson)
			}
		}
		for _, link := range []string{"#s=" + lesson, "v1/?s=" + lesson, "s/" + lesson + "/"} {
			p.Do(chromedp.Navigate("about:blank"))
			visit(p, host+link)
			p.Wait(`window.informerscope && location.hash.includes("s=` + lesson + `")`)
		}
	}
}

// visit starts a navigation without waiting for it, because a page that redirects never finishes loading.
func visit(p *Page, url string) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf(`(setTimeout(() => location.assign(%q)), true)`, url))
}

func expectOK(t *testing.T, url string) {
	t.Helper()
	resp, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if _, err := io.Copy(io.Discard, resp.Body); err != nil || resp.StatusCode != http.StatusOK {
		t.Errorf("GET %s: %s (error: %v)", url, resp.Status, err)
	}
}

func TestHomePageForwardsAppLinksAndDocsCopyCode(t *testing.T) {
	t.Parallel()
	_, url := writtenSite(t)
	p := Open(t, url+"docs/embed-api.html", Options{Before: `if (navigator.clipboard) navigator.clipboard.writeText = async (text) => { window.copied = text; };`})
	p.Wait(`document.querySelector(".copyable button")`)
	if Eval[bool](p, `[...document.querySelectorAll("pre")].some((e) => e.scrollWidth > e.clientWidth)`) {
		t.Error("a snippet overflows its box")
	}
	Eval[bool](p, `(document.querySelector(".copyable button").click(), true)`)
	p.Wait(`window.copied === document.querySelector(".copyable pre").textContent.trimEnd() && document.querySelector(".copyable button").innerText === "Copied"`)

	p.Do(chromedp.Navigate(url + "zh/?utm_source=feed#content"))
	p.Wait(`document.querySelector(".hero h1").innerText.includes("Kubernetes")`)
	const graph = `document.querySelector(".hero iframe")?.contentWindow`
	p.Wait(graph + `.informerscope?.running > 0 && ` + graph + `.document.querySelector(".app [data-act=pause]")?.ariaLabel === "暂停"`)
	p.Shot("site-home")
	visit(p, "#s=S02&step=4")
	p.Wait(`location.pathname.endsWith("/iq/v1/") && location.hash.includes("step=") && location.hash.includes("lang=zh")`)
}
