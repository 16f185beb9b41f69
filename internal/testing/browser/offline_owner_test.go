//go:build browser

package browser

import (
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// sharedFolder is a site with files of the owner's beside it. Each of those answers with its query and a version.
type sharedFolder struct {
	flaky
	version int
	deleted int // the status of sw.js, if the owner has deleted it
}

func (s *sharedFolder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	version, deleted, gone := s.version, s.deleted, s.gone
	s.mu.Unlock()
	switch name := strings.TrimPrefix(r.URL.Path, "/docs/iq/"); {
	case gone:
		panic(http.ErrAbortHandler)
	case name == "sw.js" && deleted != 0:
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(deleted)
	case name == "own-worker.js":
		w.Header().Set("Content-Type", "text/javascript")
	case strings.Contains(name, "own"):
		w.Header().Set("Cache-Control", "no-store")
		w.Write([]byte(r.URL.RawQuery + " " + strconv.Itoa(version)))
	default:
		s.flaky.ServeHTTP(w, r)
	}
}

func serveSharedFolder(t *testing.T) (folder *sharedFolder, url string) {
	tree, err := today()
	folder = &sharedFolder{flaky: flaky{dir: writtenTo(t, tree, err)}}
	srv := httptest.NewServer(folder)
	t.Cleanup(srv.Close)
	return folder, srv.URL + "/docs/iq/"
}

var failedRequests = Options{Allow: []string{"Failed to load resource", "ERR_"}}

func TestTheWorkerLeavesTheOwnersFilesAlone(t *testing.T) {
	t.Parallel()
	folder, url := serveSharedFolder(t)
	p := Open(t, url+"course/", failedRequests)
	p.Wait(controlled)
	get := func(name string) string {
		return Eval[string](p, `fetch("`+url+name+`").then((r) => r.text(), () => "failed")`)
	}
	names := []string{"assets/own.js", "assets/own-0123456789ab.js", "own", "docs/own.html", "s/dirty-and-processing/own.svg", "v1/own.iq"}
	for version := range 2 {
		folder.set(func() { folder.version = version })
		for _, name := range names {
			query := "v=" + strconv.Itoa(version)
			if got, want := get(name+"?"+query), query+" "+strconv.Itoa(version); got != want {
				t.Errorf("%s?%s is %q, want %q", name, query, got, want)
			}
		}
	}
	folder.set(func() { folder.gone = true })
	for _, name := range names {
		if got := get(name + "?v=2"); got != "failed" {
			t.Errorf("offline, %s?v=2 is %q", name, got)
		}
	}
	for _, cached := range Eval[[]string](p, cachedURLs) {
		if strings.Contains(cached, "/own") {
			t.Errorf("%s was cached", cached)
		}
	}
}

func TestDeletingTheWorkerRemovesItFromTheBrowser(t *testing.T) {
	t.Parallel()
	folder, url := serveSharedFolder(t)
	// The owner's page has none of the site's scripts, so there the worker must remove itself.
	for page, status := range map[string]int{"own": http.StatusNotFound, "course/": http.StatusForbidden, "docs/own.html": http.StatusOK} {
		folder.set(func() { folder.deleted = 0 })
		p := Open(t, url+"course/", failedRequests)
		p.Wait(controlled)
		Eval[bool](p, `caches.open("another's").then(() => true)`)
		folder.set(func() { folder.deleted = status })
		p.Do(chromedp.Navigate(url + page))
		p.Wait(`(Promise.all([navigator.serviceWorker.getRegistrations(), caches.keys()]).then((all) => { window.left = String(all.flat()); }), window.left === "another's")`)
	}
}

func TestTheSiteDoesNotReplaceTheOwnersWorker(t *testing.T) {
	t.Parallel()
	_, url := serveSharedFolder(t)
	p := Open(t, url+"own", Options{Before: `console.info = (text) => { window.said = text; };`})
	Eval[bool](p, `navigator.serviceWorker.register("own-worker.js").then(() => navigator.serviceWorker.ready).then(() => true)`)
	p.Do(chromedp.Navigate(url))
	p.Wait(`window.said.includes("its own service worker")`)
	if got := Eval[string](p, `navigator.serviceWorker.getRegistration().then((r) => (r.installing ?? r.waiting ?? r.active).scriptURL)`); got != url+"own-worker.js" {
		t.Errorf("the worker is %s", got)
	}
}
