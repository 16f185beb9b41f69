//go:build browser

package browser

import (
	"image"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// Nodes belong to no namespace: the page leaves it out and says so, for a link as for a choice;
// a resource that is not served is answered with what to do.
func TestLiveSaysWhatANamespaceIsFor(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "&res=nodes&ns=default", Options{})
	field := `document.querySelector('[data-act=namespace]')`
	told := func() {
		t.Helper()
		has(p, ".notice", `nodes are cluster-scoped, so the namespace "default" is ignored`)
		has(p, ".kick", "nodes in the whole cluster: 4 objects")
		p.Wait(field + `.value === '' && ` + field + `.disabled && !location.hash.includes('ns=')`)
	}
	told()
	choose(p, "resource", "pods")
	p.Wait(`document.querySelector('.notice').hidden && !` + field + `.disabled && ` + field + `.value === 'default'`)
	for _, namespace := range []string{"shop", "default"} {
		Eval[bool](p, `(() => { const f = `+field+`; f.value = '`+namespace+`'; f.dispatchEvent(new Event('change', {bubbles: true})); return true })()`)
		has(p, ".kick", "pods in "+namespace+": ")
	}
	p.Wait(`document.querySelector('nav a[aria-current]').hash.includes('ns=default')`)
	choose(p, "resource", "nodes")
	told()
	Eval[bool](p, `(location.hash = '#p=live&res=secrets', true)`)
	has(p, headline, "Could not list secrets yet. This server has no such resource. To watch it, serve a real cluster with --resources secrets")
	has(p, headline, "The reflector keeps retrying. You can also choose another resource or namespace.")
	has(p, ".sr[role=status]", "Could not list secrets yet.")
}

func TestLiveInspectsAnObjectAndFiltersByLabel(t *testing.T) {
	t.Parallel()
	p, cluster := liveDemo(t, "&res=pods", Options{})
	openDetails(p)
	churn(p, cluster)
	p.Wait(`document.querySelector('.busiest small')?.innerText.includes('×')`)
	choose(p, "selector", "app=coredns")
	has(p, ".kick", ": 2 objects")
	Eval[bool](p, `(document.querySelector('table.state').scrollIntoView(), true)`)
	p.Wait(`document.querySelector('table.state [data-key*=coredns]') !== null`)
	Eval[bool](p, `(document.querySelector('table.state [data-key*=coredns]').click(), true)`)
	p.Wait(`document.querySelector('.side > .rest').scrollTop === 0`)
	p.Wait(`document.querySelector('[data-role=object] pre')?.innerText.includes('"labels"')`)
	choose(p, "selector", "app in (")
	has(p, headline, "Could not list pods")
	choose(p, "selector", "app=nothing")
	has(p, headline, "cached 0 matching Pods")
	has(p, ".kick", ": 0 objects")
	p.Wait(`location.hash.includes('selector=app')`)
}

// A link or Back to another resource leaves the controls in place: they are those of the new one.
func TestLiveControlsFollowALink(t *testing.T) {
	t.Parallel()
	page, _, _ := strings.Cut(startServer(t, "--demo"), "#") // the command, as users start it
	p := openLiveURL(t, page+"#p=live&res=pods", Options{WebGL: true, Width: 1280, Height: 800, DPR: .5})
	Eval[bool](p, `(location.hash = '#p=live&res=nodes', true)`)
	has(p, ".kick", "nodes in the whole cluster: 4 objects")
	before := p.Picture()
	knob(p, "workers", "3")
	p.Wait(`informerscope.where('base:W3')`)
	p.PictureAfter(before)
}

// The live region tells how things stand and then keeps quiet; frozen it tells the step that was
// gone to, and nothing by itself.
func TestLiveSpeaksSparingly(t *testing.T) {
	t.Parallel()
	p, cluster := liveDemo(t, "&res=pods", Options{})
	heard := `document.querySelector('.sr[role=status]').innerText`
	p.Wait(`/^pods: \d+ objects. Keys: \d+ queued, \d+ processing, \d+ delayed.$/.test(` + heard + `)`)
	Eval[bool](p, `(() => { const r = document.querySelector('.sr[role=status]'); window.heard = []; new MutationObserver(() => heard.push(r.innerText)).observe(r, {characterData: true, childList: true, subtree: true}); return true })()`)
	churn(p, cluster)
	p.Skip(4 * time.Second)
	p.Settle()
	if said := Eval[[]string](p, `window.heard`); len(said) > 1 {
		t.Errorf("in four seconds was heard %q", said)
	}
	p.Click("play")
	p.Wait(`/^paused at step \d+: /.test(` + heard + `)`)
	was := Eval[string](p, heard)
	churn(p, cluster)
	p.Skip(1500 * time.Millisecond)
	p.Settle()
	if now := Eval[string](p, heard); now != was {
		t.Errorf("frozen was heard %q after %q", now, was)
	}
	p.Key(kb.ArrowLeft)
	p.Wait(heard + ` !== ` + strconv.Quote(was) + ` && /^paused at step \d+: /.test(` + heard + `)`)
}

// The state table has its five columns in sight, with keys in the heap, too.
func TestLiveShowsTheWholeStateTable(t *testing.T) {
	t.Parallel()
	p, cluster := liveDemo(t, "&res=pods", Options{})
	openDetails(p)
	knob(p, "failure", "100%")
	knob(p, "duration", "0 ms")
	knob(p, "workers", "4")
	p.Settle()
	churn(p, cluster)
	p.Wait(`document.querySelector('table.state [data-col=heap] .wait') !== null`)
	for range 5 {
		box := Eval[[]float64](p, `(() => { const r = document.querySelector('.rows'); return [r.scrollWidth, r.clientWidth, document.querySelectorAll('table.state th[scope=col]').length] })()`)
		if box[0] > box[1] || box[2] != 5 {
			t.Fatalf("the state table is %v px of %v wide and has %v columns, want five in sight", box[0], box[1], box[2])
		}
		p.Skip(200 * time.Millisecond)
		p.Settle()
	}
}

func TestBothProgramsLinkBackToTheWatchedObjects(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "", Options{})
	choose(p, "resource", "apps/v1/deployments")
	choose(p, "selector", "app=coredns")
	returnBy := func(selector string) {
		t.Helper()
		link := `document.querySelector('` + selector + `')`
		p.Wait(link + `?.hash.includes('selector=app')`)
		Eval[bool](p, link+`.click(), true`)
		has(p, ".kick", "deployments in ")
		chosen(p, "selector", "app=coredns")
	}
	p.Click("changes")
	returnBy(".c-root a.v-tab")
	for _, page := range []string{"course", "controller"} {
		Eval[bool](p, `location.hash = '#p=`+page+`', true`)
		p.Wait(`document.querySelector('nav a[aria-current]')?.hash === '#p=` + page + `'`)
		returnBy(`nav a[href*="p=live"]`)
	}
}

func TestLiveShowsNoLessonWhileItCannotConnect(t *testing.T) {
	t.Parallel()
	withoutToken, _, _ := strings.Cut(startServer(t, "--demo", "--token", "blue-whale-42"), "#")
	p := Open(t, withoutToken+"#s=control-loop", Options{Width: 1366, Height: 768, Allow: []string{"Failed to load resource"}}).Ready()
	Eval[bool](p, `(location.hash = '#p=live', true)`)
	has(p, headline, "Enter the access token")
	for end := time.Now().Add(patience); Colours(p.Shot("unconnected"), image.Rect(100, 300, 1200, 600)) > 1; {
		if time.Now().After(end) {
			t.Fatal("the stage is not empty")
		}
	}
}
