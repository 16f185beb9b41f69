//go:build browser

package browser

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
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
	Eval[bool](p, `(document.querySelector('.c-object.loop').click(), true)`)
	p.waitForText(".c-change", "probably by cache-operator")

	sample, err := os.ReadFile(filepath.Join(Root(t), "web", "samples", "changes.rec"))
	if err != nil {
		t.Fatal(err)
	}
	url := site.File("/watch", http.StatusOK, "application/octet-stream", string(sample))
	Eval[bool](p, `fetch(`+strconv.Quote(url)+`).then(r => r.blob()).then(b => `+dropFile+`(b, 'shop.jsonl.gz'))`)
	p.waitForText(".where", "shop.jsonl.gz")
	p.waitForText(".c-root h1", "keep overwriting")
	Eval[bool](p, `(document.querySelector('.c-tabs a').click(), true)`)
	p.waitForText(".changes-tab", "2 warnings")
}
