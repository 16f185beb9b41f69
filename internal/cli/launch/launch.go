// Package launch opens a URL in the user's browser.
package launch

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"os/exec"
	"runtime"
	"sync/atomic"
)

// Opener returns the command that opens a URL in the default browser.
func Opener(goos string) []string {
	switch goos {
	case "darwin":
		return []string{"open"}
	case "windows":
		return []string{"rundll32", "url.dll,FileProtocolHandler"}
	}
	return []string{"xdg-open"}
}

// OnDesktop reports whether the user would see a browser that this process starts. Without a
// desktop, xdg-open would run a text browser in the terminal.
func OnDesktop(goos string, getenv func(string) string) bool {
	if getenv("SSH_CONNECTION") != "" {
		return false
	}
	return goos == "darwin" || goos == "windows" || getenv("DISPLAY") != "" || getenv("WAYLAND_DISPLAY") != ""
}

// Browser opens url and reports any error to failed. It does not wait, because some openers only
// exit with the browser.
func Browser(url string, failed func(error)) {
	line := append(Opener(runtime.GOOS), url)
	cmd := exec.Command(line[0], line[1:]...)
	detach(cmd)
	if err := cmd.Start(); err != nil {
		failed(err)
		return
	}
	go func() {
		if err := cmd.Wait(); err != nil {
			failed(fmt.Errorf("%s: %w", line[0], err))
		}
	}()
}

// RedirectOnce returns a random path and a handler that redirects the first request for that path
// to target. It keeps a token in target out of the browser's arguments, which other users can read.
func RedirectOnce(next http.Handler, target string) (path string, handler http.Handler) {
	path = "/open/" + rand.Text()
	var to atomic.Pointer[string] // nil after use, so that the token does not stay in memory
	to.Store(&target)
	return path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && r.URL.Path == path {
			if target := to.Swap(nil); target != nil {
				w.Header().Set("Cache-Control", "no-store")
				http.Redirect(w, r, *target, http.StatusSeeOther)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}
