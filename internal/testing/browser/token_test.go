//go:build browser

package browser

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/viewserver"
)

const (
	accessToken = "blue-whale-42"
	tokenField  = `document.getElementById('access-token')`
	// selectedLink shows one workload of the demo cluster.
	selectedLink = "#p=live&ns=shop&workload=shop%2Frecommender"
)

// refusals lets the console have the server's 401.
var refusals = Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: []string{"WebSocket", "Failed to load resource"}}

// enterToken replaces the text of the token's field, and presses Enter.
func enterToken(p *Page, text string) {
	p.T.Helper()
	p.Wait(tokenField)
	Eval[bool](p, fmt.Sprintf(`(%s.value = %q, %[1]s.focus(), true)`, tokenField, text))
	p.Key(kb.Enter)
}

func wantTokenRefused(p *Page, text string) {
	p.T.Helper()
	enterToken(p, text)
	has(p, ".token-form [role=alert]", "does not accept this token")
}

// wantNoToken checks the address bar, the page and every text of the Share dialog.
func wantNoToken(p *Page) {
	p.T.Helper()
	const everything = `[location.href, document.documentElement.outerHTML, ...[...document.querySelectorAll('input, textarea')].map(e => e.value)].join()`
	p.Click("share")
	p.Wait(`document.getElementById('share').open`)
	for way := range Eval[int](p, `document.getElementById('share-way').options.length`) {
		choose(p, "way", Eval[string](p, fmt.Sprintf(`document.getElementById('share-way').options[%d].value`, way)))
		p.Settle()
		if all := Eval[string](p, everything); strings.Contains(all, accessToken) || !strings.Contains(all, "p=live") {
			p.T.Errorf("way %d of sharing has the token, or no link: %s", way, Eval[string](p, "location.href"))
		}
	}
	p.Click("share-close")
}

func TestALinkWithoutTheTokenAsksForItAndOpensItsView(t *testing.T) {
	t.Parallel()
	printed := startServer(t, "--demo", "--token", accessToken)
	origin, _, _ := strings.Cut(printed, "#")
	for i, answer := range []string{" " + accessToken + " ", "present  " + origin + "#class=ABCDEF&lead=X&p=changes&token=" + accessToken} {
		p := Open(t, origin+selectedLink, refusals)
		p.Wait(`document.activeElement === ` + tokenField)
		for _, wrong := range []string{"", "red-whale-42", "令牌", origin + "#token=red-whale-42"} {
			wantTokenRefused(p, wrong)
		}
		p.Shot("token-wrong")
		enterToken(p, answer)
		p.Wait(stageSays("recommender-") + "&&" + stageSays("Show all") + "&& !" + tokenField)
		p.Wait(fmt.Sprintf(`location.hash === %q`, selectedLink))
		if i == 0 {
			p.Reload()
			p.Wait(stageSays("recommender-"))
		} else {
			wantNoToken(p)
		}
	}
}

func TestTheTokenLeavesEveryPartOfTheURL(t *testing.T) {
	t.Parallel()
	origin, _, _ := strings.Cut(startServer(t, "--demo", "--token", accessToken), "#")
	for _, link := range []string{"#token=%s&p=live", "?token=%s#p=live", "?p=live&token=%s", "#p=live&amp;token=%s"} {
		p := openLiveURL(t, origin+fmt.Sprintf(link, accessToken), refusals)
		if got := Eval[string](p, "location.href"); got != origin+"#p=live" {
			t.Errorf("%s becomes %s", link, got)
		}
	}
}

func TestTheTokenCanBeEnteredInASandboxedFrame(t *testing.T) {
	t.Parallel()
	origin, _ := serveDemo(t, func(w http.ResponseWriter, r *http.Request) bool {
		needsToken := r.URL.Path == "/informerscope/v1/info" || r.URL.Path == "/api"
		switch {
		case r.URL.Path == "/host": // the app's own policy allows no frames
			fmt.Fprint(w, `<!doctype html><iframe id=live width=900 height=600 sandbox="allow-scripts allow-same-origin" src="/#embed&p=live"></iframe>`)
		case needsToken && r.Header.Get("Authorization") != "Bearer "+accessToken:
			w.WriteHeader(http.StatusUnauthorized)
		default:
			return false
		}
		return true
	})
	p := Open(t, origin+"/host", refusals)
	const field = `live.contentDocument.getElementById('access-token')`
	p.Wait(field)
	Eval[bool](p, `(`+field+`.focus(), true)`)
	p.Key(accessToken + kb.Enter)
	p.Wait(`live.contentDocument.querySelector('#stage').textContent.includes('recommender')`)
}

func TestLiveAsksForTheTokenOfARestartedServer(t *testing.T) {
	t.Parallel()
	first := exec.Command(binary(t), "serve", "--demo", "--listen", "127.0.0.1:0", "--token", "red-whale-42")
	printed := startCommand(t, first)
	p := openLiveURL(t, printed+"&p=live&res=nodes", refusals)
	if err := first.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	_ = first.Wait() // only its port matters
	address, _ := url.Parse(printed)
	printed = startServer(t, "--demo", "--listen", address.Host, "--token", accessToken)
	has(p, headline, "Enter the access token")
	has(p, headline, "Showing stale data")
	p.Shot("token-restarted")
	enterToken(p, printed)
	p.Wait(`!` + tokenField + ` && !/stale|token/.test(document.querySelector('` + headline + `').innerText)`)
	chosen(p, "resource", "nodes")
}

func TestTheDiagnosisPagesAskForTheToken(t *testing.T) {
	t.Parallel()
	origin, _, _ := strings.Cut(startServer(t, "--demo", "--token", accessToken), "#")
	p := Open(t, origin+"#p=changes", refusals)
	wantTokenRefused(p, "red-whale-42")
	p.Shot("token-changes")
	enterToken(p, accessToken)
	p.Wait(`document.querySelector('.c-notices') && !` + tokenField)

	server, err := viewserver.Start(viewserver.Config{
		Path: filepath.Join(Root(t), "web/samples/operator.rec"), Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web")),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	shared, _, _ := strings.Cut(server.URL, "&token=")
	p = Open(t, shared+"&finding=stale-read.duplicate", refusals)
	wantTokenRefused(p, accessToken)
	p.Shot("token-viewer")
	enterToken(p, server.URL)
	p.Wait(bugInSight)
}
