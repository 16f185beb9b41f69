//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// ownedWatch returns kubectl's output for a Pod that changes a few times.
func ownedWatch() (watch string) {
	for rv := range 4 {
		watch += fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"shop","name":"till","uid":"1","resourceVersion":"%d",`+
			`"ownerReferences":[{"kind":"Job","name":"checkout"}]}}`+"\n", rv+1)
	}
	return watch
}

func wantPlayerAtRest(p *Page, when string) {
	p.T.Helper()
	p.Settle()
	if from, to := meterWhileSkipping(p, 3*time.Second); to.Frames != from.Frames || to.Pending > 0 {
		p.T.Errorf("%s: %d frames ran and %d are requested", when, to.Frames-from.Frames, to.Pending)
	}
}

func TestATracePlaysAndRests(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	site.File("/pods.json", 200, "application/json", ownedWatch())
	p := Open(t, site.URL+"/#p=trace&src=pods.json", Options{Width: 1366, Height: 768, Before: taken})
	p.Wait(`document.querySelector('#trace-stage')?.textContent.includes('checkout') && document.querySelector('#replayer-timeline svg')`)
	p.Key(kb.Home)
	wantPlayerAtRest(p, "paused")

	at := Eval[[]float64](p, `(b => [b.x + b.width * .9, b.y + 9])(document.getElementById('replayer-timeline').getBoundingClientRect())`)
	p.ClickAt(at[0], at[1])
	p.Wait(`document.querySelector('[data-act=replay-seek]').value == 180`)
	p.Click("play")
	p.Wait(`document.querySelector('[data-act=replay-seek]').value == 200 && document.querySelector('[data-act=play]').title == 'Play'`)
	wantPlayerAtRest(p, "finished")
	press(p, ".notice > :last-child") // closes the notice that the file has no deletions
	for _, o := range []Options{{Width: 640, Height: 360}, {Width: 1366, Height: 768}} {
		p.Emulate(o)
		p.Wait(`(scrollTo(0, 0), document.documentElement.scrollWidth <= innerWidth) &&
			['#trace-stage', '#replayer-timeline', '[data-act=play]'].every(s => document.querySelector(s).getBoundingClientRect().bottom <= innerHeight)`)
	}

	p.Click("clip")
	p.Click("clip-svg")
	if name, svg := file(p, 1); name != "informerscope-clip.svg" || !strings.Contains(svg, "checkout") {
		t.Errorf("%s is %.80q", name, svg)
	}
	Eval[bool](p, axeSource(t)+";true")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe found %q", found)
	}
	p.Click("trace-steps")
	p.Wait(`document.querySelector('[data-act=scrub]').value > 20 && document.querySelector('#stage').textContent.includes('till')`)
}

func TestLivePlaysAndSavesItsHistory(t *testing.T) {
	t.Parallel()
	p := quiet(t, 2, Options{Width: 1366, Height: 768})
	Eval[bool](p, "(() => {"+taken+"; return true })()")
	knob(p, "failure", "0%")
	p.Click("play")
	Eval[bool](p, `(quiet.tell('MODIFIED', 1), true)`)
	p.Skip(20 * time.Second)
	p.Click("clip")
	wantPlayerAtRest(p, "paused")
	p.Click("anonymise")
	p.Click("clip-html")
	if _, html := file(p, 1); strings.Contains(html, "ns-1") || strings.Contains(html, "pod-0001") || !strings.Contains(html, "simulated") {
		t.Error("the clip has real names, or lacks its note")
	}
	has(p, "[data-role=saved]", "informerscope-clip.html")
	p.Click("clip-close")
	p.Click("play")
	p.Wait(`document.querySelector('[data-act=resume]') && document.querySelector('[data-act=play]').title == 'Pause'`)
	p.Wait(`!document.querySelector('[data-act=resume]') && document.querySelector('#scrub svg')`)
}

func TestATraceFromLivePlaysAsLiveLooked(t *testing.T) {
	t.Parallel()
	url, _, _ := strings.Cut(startServer(t, "--demo"), "#")
	p := Open(t, url+"#p=live&res=deployments,replicasets,pods", Options{Width: 1366, Height: 768, Before: taken}).Ready()
	p.Wait(`document.querySelector('#stage').textContent.includes('ReplicaSet') && document.querySelector('[data-act=demo-rollout]')`)
	p.Click("demo-rollout")
	p.Wait(`/events a second: at most [1-9]/.test(document.querySelector('#scrub').textContent)`)
	has(p, "[data-role=headline]", "is rolling out")
	p.Emulate(Options{Width: 640, Height: 360})
	p.Wait(`document.querySelector('#scrub svg').getBoundingClientRect().width > 600`)
	p.Emulate(Options{Width: 1366, Height: 768})
	p.Click("share")
	Eval[bool](p, `(document.querySelector('[data-act=file-trace]').click(), true)`)
	_, saved := file(p, 1)

	site := Serve(t)
	site.File("/live.jsonl", 200, "application/x-ndjson", saved)
	p = Open(t, site.URL+"/#p=trace&src=live.jsonl&trace.show=graph&t=1h", Options{Width: 1366, Height: 768})
	p.Wait(`['Deployment', 'ReplicaSet', 'Pod'].every(kind => document.querySelector('#trace-stage')?.textContent.includes(kind))`)
	has(p, "[data-role=headline]", "is rolling out")
}

func TestAReplayWaitsForTheLiveView(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "pods.json")
	if err := os.WriteFile(name, []byte(ownedWatch()), 0o600); err != nil {
		t.Fatal(err)
	}
	// At this speed, the changes would be over before the app has loaded.
	url := startServer(t, "--replay", name, "--speed", "1000")
	p := Open(t, url+"&p=live", Options{Width: 1366, Height: 768, ReducedMotion: true}).Ready()
	p.Wait(`document.querySelectorAll('#live-changes li').length == 3`)
}
