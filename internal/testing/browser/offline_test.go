//go:build browser

package browser

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	informerscope "github.com/informerscope/informerscope"
)

// flaky serves a folder below a path until its network is taken away.
type flaky struct {
	mu   sync.Mutex
	dir  string
	gone bool

	cleanURLs bool     // redirect x.html to x
	requests  []string // paths of all GET requests
}

// apiPaths return 200, as if a cluster were behind the same host.
var apiPaths = []string{"api/v1/pods", "apis/apps/v1/deployments", "v1/apis/apps/v1/deployments", "informerscope/v1/info", "v1/informerscope/v1/info"}

func (f *flaky) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.gone {
		panic(http.ErrAbortHandler) // the connection breaks
	}
	w.Header().Set("Content-Security-Policy", strict+"; require-trusted-types-for 'script'")
	w.Header().Set("Cache-Control", "no-store") // so that nothing but the worker can have kept it
	if r.Method == http.MethodGet {
		f.requests = append(f.requests, r.URL.Path)
	}
	switch at := r.URL.Path; {
	case slices.Contains(apiPaths, strings.TrimPrefix(at, "/docs/iq/")):
		w.Write([]byte("{}"))
		return
	case at == "/outside":
		w.Write([]byte("<!doctype html><title>Outside the site</title>"))
		return
	case f.cleanURLs && path.Ext(at) == ".html":
		http.Redirect(w, r, strings.TrimSuffix(at, ".html"), http.StatusPermanentRedirect)
		return
	case f.cleanURLs && path.Ext(at) == "" && !strings.HasSuffix(at, "/"):
		r.URL.Path += ".html"
	}
	http.StripPrefix("/docs/iq", http.FileServer(http.Dir(f.dir))).ServeHTTP(w, r)
}

func (f *flaky) set(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

// What is kept for later does not stand in the program's way.
func TestTheWorkerWaitsForTheProgram(t *testing.T) {
	t.Parallel()
	_, url := writtenSite(t)
	p := Open(t, url+"v1/#s=dirty-and-processing&step=3", Options{Before: `const { register } = ServiceWorkerContainer.prototype;
		ServiceWorkerContainer.prototype.register = function (...all) { window.ranBefore = informerscope.running > 0; return register.apply(this, all); };`})
	p.Wait(controlled)
	if !Eval[bool](p, "ranBefore") {
		t.Error("the worker was registered, and began to fetch, before the program ran")
	}
}

const controlled = `navigator.serviceWorker.controller !== null`

// After one visit the site is there without a network; a newer one takes its place at the next visit, and
// drops what the older one kept and nothing else; a frame keeps nothing, and a cluster's answers pass by.
func TestTheSiteIsThereWithoutANetwork(t *testing.T) {
	t.Parallel()
	tree, err := today()
	f := &flaky{dir: writtenTo(t, tree, err)}
	srv := httptest.NewServer(f)
	t.Cleanup(srv.Close)
	url := srv.URL + "/docs/iq/"
	p := Open(t, url+"v1/#embed&s=dirty-and-processing", Options{Before: axeSource(t), Allow: []string{"Failed to load resource", "ERR_"}}).Ready()
	if n := Eval[int](p, `navigator.serviceWorker.getRegistrations().then((all) => all.length)`); n != 0 {
		t.Errorf("an embed registers %d workers", n)
	}

	p.Do(chromedp.Navigate(url + "course/")) // the home page would start the app
	p.Wait(controlled)
	p.Do(chromedp.Navigate(url + "s/dirty-and-processing/"))
	p.Wait(`document.querySelector("h1") && document.readyState === "complete"`)
	for _, api := range apiPaths {
		if !Eval[bool](p, `fetch("`+url+api+`").then((r) => r.ok)`) {
			t.Fatalf("GET %s failed", api)
		}
	}
	Eval[bool](p, `(document.querySelector("informer-scope button").click(), true)`)
	waitProgramCached(p, f.dir, "app") // this server does not compress
	Eval[bool](p, `caches.open("another's").then(() => true)`)
	f.set(func() {
		f.gone = true
		if slices.ContainsFunc(f.requests, func(at string) bool { return path.Ext(at) == ".wasm" }) {
			t.Error("the uncompressed binary was downloaded")
		}
	})

	p.Do(chromedp.Navigate(url + "v1/#s=three-adds-one-job&step=3"))
	p.Ready()
	p.Wait(`document.querySelector("[data-role=position]").innerText.startsWith("step 3")`)
	p.Do(chromedp.Navigate(url + "s/dirty-and-processing/")) // it was read
	p.Wait(`document.querySelector("informer-scope")`)
	p.Shot("offline-lesson")
	p.Do(chromedp.Navigate(url + "gallery/")) // and this was not
	p.Wait(`document.querySelector("h1").innerText === "You are offline"`)
	p.Shot("offline-gone")
	for _, v := range p.violations() {
		t.Errorf("the page in the place of one that was not read: %s", v)
	}
	for _, cached := range Eval[[]string](p, cachedURLs) {
		if slices.Contains(apiPaths, strings.TrimPrefix(cached, url)) {
			t.Errorf("the API response %s was cached", cached)
		}
	}

	// A newer site in the same place: the next visit shows it, and once no page of the older one is open, what
	// that one kept goes.
	tree, err = siteOf(bytes.Replace(informerscope.IndexHTML, []byte("<title>"), []byte(`<meta name="newer"><title>`), 1))
	newer := writtenTo(t, tree, err)
	f.set(func() { f.gone, f.dir = false, newer })
	was := strings.Join(Eval[[]string](p, `caches.keys()`), "\n")
	p.Do(chromedp.Navigate(url + "v1/#s=three-adds-one-job"))
	p.Ready()
	p.Wait(`document.querySelector("meta[name=newer]")`)
	p.Wait(`(navigator.serviceWorker.getRegistration().then((r) => { window.newer = !!r.waiting; }), window.newer)`)
	// A page outside the worker's scope can watch the caches without keeping the older worker alive.
	p.Do(chromedp.Navigate(srv.URL + "/outside"))
	p.Wait(`(caches.keys().then((names) => { window.kept = names; }), window.kept?.length === 2)`)
	kept := Eval[[]string](p, "window.kept")
	if len(kept) != 2 || !slices.Contains(kept, "another's") || strings.Join(kept, "\n") == was {
		t.Errorf("kept are %q, and before %q", kept, was)
	}
	f.set(func() { f.gone = true })
	p.Do(chromedp.Navigate(url + "v1/#p=course"))
	p.Wait(`informerscope.running > 0 && document.querySelector(".course ol")`)
}

// The server redirects x.html to x, as some static hosts do.
func TestVisitedDocsWorkOfflineWithoutDownloadingTheApp(t *testing.T) {
	t.Parallel()
	tree, err := today()
	f := &flaky{dir: writtenTo(t, tree, err), cleanURLs: true}
	srv := httptest.NewServer(f)
	t.Cleanup(srv.Close)
	url := srv.URL + "/docs/iq/"
	p := Open(t, url+"docs/quick-start.html", Options{Allow: []string{"Failed to load resource", "ERR_"}})
	p.Wait(controlled)
	waitCached(p, "/docs/quick-start$")
	p.Do(chromedp.Navigate(url + "docs/authors.html"))
	waitCached(p, "/docs/authors$")
	f.set(func() {
		f.gone = true
		if slices.ContainsFunc(f.requests, func(path string) bool { return strings.Contains(path, ".wasm") }) {
			t.Error("reading the docs downloaded the app")
		}
	})
	for _, page := range []string{"docs/quick-start.html", "docs/quick-start", "docs/authors.html?from=feed", "course/index.html", "course/"} {
		p.Do(chromedp.Navigate(url + page))
		if !Eval[bool](p, `!!document.querySelector("body.site h1") && getComputedStyle(document.body).display === "flex"`) {
			t.Errorf("%s or its stylesheet is missing offline", page)
		}
	}
}

// cachedURLs resolves to the URLs in all caches.
const cachedURLs = `caches.keys().then((names) => Promise.all(names.map(async (n) => (await caches.open(n)).keys()))).then((all) => all.flat().map((r) => r.url))`

// waitProgramCached waits until the .gz copy of a program of the site in dir is cached, or those of all its parts.
func waitProgramCached(p *Page, dir, program string) {
	p.T.Helper()
	names, _ := filepath.Glob(filepath.Join(dir, "v1/*/dist", program+".*wasm.gz"))
	if len(names) == 0 {
		p.T.Fatalf("the site has no program %s", program)
	}
	for _, name := range names {
		waitCached(p, filepath.Base(name)+"$")
	}
}

// waitCached waits until a cached URL matches a regular expression.
func waitCached(p *Page, pattern string) {
	p.T.Helper()
	p.Wait(`(` + cachedURLs + `.then((urls) => { window.cached = urls; }), window.cached?.some((url) => url.match("` + pattern + `")))`)
}
