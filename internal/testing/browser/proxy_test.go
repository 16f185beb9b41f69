//go:build browser

package browser

import (
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
)

// Behind a proxy that lets plain requests through and no WebSocket, live mode reads watches as plain
// streams, follows, and says what the proxy lacks. The proxy also requires a login cookie.
func TestLiveFollowsBehindAProxyThatStopsWebSockets(t *testing.T) {
	t.Parallel()
	var sockets, streams atomic.Int64
	url, cluster := serveDemo(t, func(w http.ResponseWriter, r *http.Request) (answered bool) {
		_, noCookie := r.Cookie("session")
		switch {
		case r.URL.Path == "/":
			http.SetCookie(w, &http.Cookie{Name: "session", Value: "1", HttpOnly: true})
		case noCookie != nil && !strings.HasPrefix(r.URL.Path, "/web/"):
			http.Error(w, "log in first", http.StatusUnauthorized)
			return true
		case r.Header.Get("Upgrade") != "":
			sockets.Add(1)
			http.Error(w, "no upgrades here", http.StatusBadRequest)
			return true
		case r.URL.Query().Get("watch") != "":
			streams.Add(1)
		}
		return false
	})
	p := Open(t, url+"/#p=live&res=pods&lang=en", Options{ReducedMotion: true, Allow: []string{"WebSocket connection", "Failed to load resource"}}).Ready()
	has(p, ".notice", "proxy_http_version 1.1")
	p.Wait(`/\d+ objects/.test(document.querySelector('.kick').innerText)`)
	step := Eval[string](p, `document.querySelector('.kick').innerText + document.querySelector('#live-changes').innerText`)
	churn(p, cluster)
	p.Wait(`document.querySelector('.kick').innerText + document.querySelector('#live-changes').innerText !== ` + strconv.Quote(step))
	p.Shot("live-no-sockets")
	if sockets.Load() == 0 || streams.Load() == 0 {
		t.Errorf("%d sockets were tried and %d streams opened, want both", sockets.Load(), streams.Load())
	}
}
