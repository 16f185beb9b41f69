//go:build browser

package browser

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestChangesOpensTheSampleAndADroppedWatch(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/#p=changes&rec=sample", Options{Before: axeSource(t)})
	p.Wait("informerscope.running > 0")
	p.waitForText(".c-root h1", "keep overwriting spec.replicas of Deployment shop/web")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	p.Key(kb.ArrowLeft)
	p.waitForText(".c-change h2", "An earlier change")
	p.Key(kb.ArrowDown)
	p.waitForText(".c-change", "probably by cache-operator")
	p.Wait(`location.hash.endsWith('rec=sample&finding=2') && document.querySelector('.top nav [aria-current]')`)
	p.Key("?")
	p.waitForText("dialog.help[open]", "Previous or next change")
	p.Key(kb.Escape)

	sample, err := os.ReadFile(filepath.Join(Root(t), "web", "samples", "changes.rec"))
	if err != nil {
		t.Fatal(err)
	}
	url := site.File("/watch", http.StatusOK, "application/octet-stream", string(sample))
	Eval[bool](p, `fetch(`+strconv.Quote(url)+`).then(r => r.blob()).then(b => `+dropFile+`(b, 'shop.jsonl.gz'))`)
	p.waitForText(".where", "shop.jsonl.gz")
	p.waitForText(".c-root h1", "keep overwriting")
	p.Click("open-diagram")
	p.waitForText(".changes-tab", "3 warnings")
	p.Click("changes")
	p.waitForText(".c-root h1", "keep overwriting")

	t.Run("from the Live view", changesFromLive)
}

// changesFromLive opens the screen after the server has watched only the Pods for a while.
func changesFromLive(t *testing.T) {
	p, cluster := liveDemo(t, "&res=pods&ns=shop", Options{Before: axeSource(t)})
	if _, err := cluster.Act("rollout", "shop"); err != nil {
		t.Fatal(err)
	}
	churn(p, cluster)
	time.Sleep(1500 * time.Millisecond) // watches that start within a second count as simultaneous
	p.Click("changes")
	p.waitForText(".c-scope", "Showing only namespace shop.")
	p.waitForText(".v-left", "ReplicaSet")
	p.Wait(`[...document.querySelectorAll('.c-object.unchanged')].some(e => /^ReplicaSet.*0 since \d\d:/.test(e.textContent))`)
	p.Shot("changes-from-live")
	p.Wait(`document.querySelector('.c-root h1').getBoundingClientRect().top >= 0`)
	if others := Eval[int](p, `[...document.querySelectorAll('.c-object')].filter(e => !e.title.includes(' shop/')).length`); others > 0 {
		t.Errorf("%d rows are outside the namespace", others)
	}
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}

	Eval[bool](p, `document.querySelector('.c-scope a').click(), true`)
	p.Wait(`location.hash === '#p=changes' && document.querySelector('.c-object') && !document.querySelector('.c-scope')`)
	Eval[bool](p, `history.back(), true`)
	p.waitForText(".c-scope", "Showing only namespace shop.")
	Eval[bool](p, `document.querySelector('.c-root a.v-tab').click(), true`)
	p.Wait(`location.hash.startsWith('#p=live') && document.querySelector('[data-act=namespace]')?.value === 'shop'`)
}

func TestKubectlOutputThatIsDroppedGetsADiagnosis(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	url := site.File("/watch", http.StatusOK, "application/octet-stream", synthetic.Watch(false))
	p := Open(t, site.URL+"/", Options{})
	p.Wait("informerscope.running > 0")
	Eval[bool](p, `fetch(`+strconv.Quote(url)+`).then(r => r.blob()).then(b => `+dropFile+`(b, 'watch.json'))`)
	p.waitForText(".where", "watch.json")
	p.waitForText(".c-root h1", "keep")
	p.Shot("dropped-kubectl")
}

// quietChanges answers the requests for a summary with one that never changes, and counts them.
const quietChanges = `{
	const real = fetch;
	window.polls = 0;
	window.fetch = (url, ...rest) => !String(url).includes('v1/changes/') ? real(url, ...rest) : (polls++, Promise.resolve(new Response(JSON.stringify({
		changes: 1, objects: 1, findings: [], origin: {live: true}, rows: [{id: 1, object: {kind: 'Pod', name: 'web'}, changes: 1, writers: [{name: 'kubelet', count: 1}]}]}))));
}`

func TestChangesDrawsNoFramesForAQuietCluster(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=changes", Options{Before: quietChanges})
	p.Wait(`document.querySelector('.c-object') && polls > 2 && meter.pending === 0`)
	frames, polls := p.Meter().Frames, Eval[int](p, `polls`)
	p.Wait(`polls > ` + strconv.Itoa(polls+2))
	if n := p.Meter().Frames - frames; n > 0 || Eval[int](p, `document.getAnimations().length`) > 0 {
		t.Errorf("%d frames or an animation during three requests", n)
	}
}
