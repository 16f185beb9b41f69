//go:build browser

package browser

import (
	"archive/zip"
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/viewserver"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func syntheticRecording(t *testing.T, events int) []byte {
	t.Helper()
	var data bytes.Buffer
	if err := synthetic.Write(&data, events); err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

// dropFile is a JavaScript function that drops a blob on the page.
const dropFile = `((blob, name) => { const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([blob], name));
	return document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true})) })`

func (p *Page) waitForText(selector, text string) {
	p.T.Helper()
	p.Wait(fmt.Sprintf(`document.querySelector(%q).textContent.includes(%q)`, selector, text))
}

func TestViewerOpensADroppedRecording(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	url := site.File("/rec", http.StatusOK, "text/plain", string(syntheticRecording(t, 20000)))
	p := Open(t, site.URL+"/", Options{Before: axeSource(t)})
	p.Wait("informerscope.running > 0")
	Eval[bool](p, `fetch(`+strconv.Quote(url)+`).then(r => new Response(r.body.pipeThrough(new CompressionStream('gzip'))).blob()).then(b => `+dropFile+`(b, 'bug.jsonl.gz'))`)
	p.waitForText(".v-root h1", synthetic.HotKey)
	p.waitForText(".where", "no events dropped")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	const title = `document.querySelector('#v-why-title').textContent`
	first := strconv.Quote(Eval[string](p, title))
	p.Click("follow")
	p.Wait(title + ` !== ` + first + ` && location.hash.includes('reconcile=')`)
	Eval[bool](p, `(history.back(), true)`)
	p.Wait(title + ` === ` + first + ` && !location.hash.includes('reconcile=')`)
	p.Key(kb.ArrowLeft)
	p.Wait(title + ` !== ` + first)
	p.Click("moment")
	p.Wait(`document.querySelector('.v-diagram svg text') && location.hash.includes('tab=loop')`)
	p.Click("lang")
	p.waitForText(".v-tab[aria-pressed=true]", "控制循环")
}

func TestViewerOpensAnArchiveWithDamageAndStrayFiles(t *testing.T) {
	t.Parallel()
	data := syntheticRecording(t, 20000)
	data[len(data)/2] = 0
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for name, content := range map[string][]byte{"a/rec/m-7/000001 (1).jsonl": data, "a/rec/m-7/._000001.jsonl": {0, 5}, "logs/1.jsonl": []byte("{}\n")} {
		w, _ := z.Create(name)
		w.Write(content)
	}
	z.Close()
	site := Serve(t)
	url := site.File("/rec", http.StatusOK, "application/zip", archive.String())
	p := Open(t, site.URL+"/", Options{})
	p.Wait("informerscope.running > 0")
	Eval[bool](p, `fetch(`+strconv.Quote(url)+`).then(r => r.blob()).then(b => `+dropFile+`(b, 'rec.zip'))`)
	p.waitForText(".v-root h1", synthetic.HotKey)
	p.waitForText(".v-root", "m-7 is damaged in one place")
	p.waitForText(".v-root", "Skipped rec.zip/logs/1.jsonl")
}

func TestViewerFollowsAGrowingRecording(t *testing.T) {
	t.Parallel()
	dir, data := t.TempDir(), syntheticRecording(t, 20000)
	server, err := viewserver.Start(viewserver.Config{Path: dir, Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web"))})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	p := Open(t, server.URL, Options{Width: 390, Height: 844, Dark: true, Before: axeSource(t)})
	p.waitForText(".v-root h1", "Waiting for your controller")
	segment, err := os.Create(filepath.Join(dir, "000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	defer segment.Close()
	segment.Truncate(int64(2 * len(data)))
	segment.Write(data[:len(data)/2])
	p.waitForText(".where", "· live ·")
	const counts = `document.querySelector('.v-controllers').textContent`
	p.Wait(counts)
	half := strconv.Quote(Eval[string](p, counts))
	segment.Write(data[len(data)/2:])
	p.Wait(counts + ` !== ` + half + ` && document.documentElement.scrollWidth === innerWidth`)
	server.Close()
	p.waitForText(".where", "· recording ·")
	p.waitForText(".v-root h1", synthetic.HotKey)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	rests(p, "the viewer")
}
