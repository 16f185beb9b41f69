//go:build browser

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
)

// Other tests rely on this, because they get the profiles that earlier tests have used.
func TestAPageFindsNothingThatAnotherPageStored(t *testing.T) {
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "max-age=3600")
		if r.URL.Path == "/cached" {
			fmt.Fprint(w, requests.Add(1))
		}
	}))
	defer server.Close()
	const store = `(async () => {
		localStorage.a = sessionStorage.a = 1;
		document.cookie = "a=1; max-age=3600";
		await caches.open("a");
		await new Promise((done) => { indexedDB.open("a").onsuccess = done });
		return (await fetch("/cached")).text();
	})()`
	const stored = `(async () => [localStorage.length, sessionStorage.length, document.cookie.split("=").length - 1,
		(await caches.keys()).length, (await indexedDB.databases()).length].join(" "))()`
	pages := 0
	visit := func(t *testing.T) *Page {
		p := Open(t, server.URL, Options{})
		if got := Eval[string](p, stored); got != "0 0 0 0 0" {
			t.Errorf("a new page finds %s items", got)
		}
		pages++
		if got := Eval[string](p, store); got != fmt.Sprint(pages) {
			t.Errorf("page %d got the cached response of page %s", pages, got)
		}
		if got := Eval[string](p, stored); got != "1 1 1 1 1" {
			t.Errorf("the page has stored %s items, want one of each", got)
		}
		return p
	}
	first := visit(t)
	used := map[any]bool{chromedp.FromContext(first.Ctx).BrowserContextID: true}
	for range 3 {
		t.Run("while the first is open", func(t *testing.T) {
			used[chromedp.FromContext(visit(t).Ctx).BrowserContextID] = true
		})
	}
	if maxProfiles > 0 && len(used) != 2 {
		t.Errorf("the pages used %d profiles, want 2", len(used))
	}
}
