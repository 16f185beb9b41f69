//go:build browser

package browser

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

const deploymentChain = "apps/v1/deployments,apps/v1/replicasets,pods"

func TestLiveShowsABadImageInAChain(t *testing.T) {
	t.Parallel()
	for name, o := range map[string]Options{"wide": {Width: 1366, Height: 768}, "phone": {Width: 390, Height: 844}} {
		t.Run(name, func(t *testing.T) {
			o.ReducedMotion = true
			p, cluster := liveDemo(t, "&ns=shop&res="+deploymentChain, o)
			p.Wait(stageSays("frontend"))
			hasObjects(p, countIn(t, cluster, "shop", "deployments", "replicasets", "pods")) // a rollout inside the initial lists would be no news
			if name == "phone" {
				p.Click("demo-more")
			}
			p.Click("demo-bad-image")
			has(p, "[data-role=acted]", "set image")
			cluster.Skip(5 * time.Second)
			has(p, "h1", "is rolling out")
			has(p, "h1", "is in ImagePullBackOff")
			p.Wait(stageSays("ImagePullBackOff"))
			if Eval[bool](p, `document.documentElement.scrollWidth > innerWidth || !!document.querySelector('.live-more[open]')`) {
				t.Error("the buttons overflow, or their menu has stayed open")
			}

			p.Click("details")
			has(p, "[data-role=states] li", "failing")
			Eval[bool](p, `(document.querySelector('[data-role=states] button').focus(), true)`)
			p.Key(kb.Enter)
			has(p, ".inspect [data-state=failing]", "informerscope why pod/frontend-")
			has(p, ".inspect pre", "ImagePullBackOff")
			Eval[bool](p, axeSource(t)+";true")
			if found := p.violations(); len(found) > 0 {
				t.Errorf("axe found %q", found)
			}
		})
	}
}

// Frames of one page share the browser's connections as tabs do, and all of them are visible.
func TestLiveChainsWithoutWebSocketsShareTheBrowsersConnections(t *testing.T) {
	t.Parallel()
	const frames = 3 // with nine watches, on six connections
	url, cluster := serveDemo(t, func(w http.ResponseWriter, r *http.Request) (answered bool) {
		switch {
		case r.URL.Path == "/frames":
			w.Header().Set("Content-Type", "text/html")
			for range frames {
				fmt.Fprintf(w, `<iframe width="640" height="360" src="/#p=live&embed=1&ns=shop&res=%s"></iframe>`, deploymentChain)
			}
		case r.Header.Get("Upgrade") != "":
			http.Error(w, "no upgrades here", http.StatusBadRequest)
		default:
			return false
		}
		return true
	})
	p := Open(t, url+"/frames", Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: []string{"WebSocket connection", "Failed to load resource"}})
	allSay := func(words string) {
		t.Helper()
		for i := range frames {
			p.Wait(fmt.Sprintf(`!!frames[%d].document.querySelector('h1')?.textContent.includes(%q)`, i, words))
		}
	}
	allSay("Pod")
	if _, err := cluster.Act("bad-image", "shop"); err != nil {
		t.Fatal(err)
	}
	cluster.Skip(5 * time.Second)
	allSay("ImagePullBackOff")
}

func stageSays(words string) string {
	return fmt.Sprintf(`document.querySelector('#stage').textContent.includes(%q)`, words)
}
