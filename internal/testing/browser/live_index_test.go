//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// typeIndex adds an index with the keyboard.
func typeIndex(p *Page, path, name string) {
	p.T.Helper()
	openDetails(p)
	Eval[bool](p, `(document.querySelectorAll('.own-indexes input').forEach(field => field.value = ''), true)`)
	if !Eval[bool](p, `document.querySelector('.own-indexes details').open`) {
		p.Click("index-form")
	}
	p.Click("index-path")
	p.Key(path + kb.Tab + name + kb.Enter)
}

// wantIndex waits until the panel lists exactly these rows, each a value and its number of keys.
func wantIndex(p *Page, name string, rows ...string) {
	p.T.Helper()
	p.Wait(fmt.Sprintf(`[...document.querySelector('[data-index=%s]').querySelectorAll('li')]
		.map(row => row.firstChild.textContent + ' ' + row.lastChild.textContent).join() === %q`, name, strings.Join(rows, ",")))
}

func TestLiveAddsCorrectsAndRemovesAnIndex(t *testing.T) {
	t.Parallel()
	const image = "registry.k8s.io/coredns/coredns:1.12.0 2"
	p, _ := liveDemo(t, "&res=pods&ns=kube-system", Options{})
	typeIndex(p, ".spec.containers[].image", "")
	has(p, "#index-problem", `did you mean ".spec.containers[*].image"?`)
	typeIndex(p, ".spec.containers.image", "images")
	p.Click("index-correct")
	wantIndex(p, "images", image)
	p.Wait(`document.querySelector('[data-act=index-path]').value === '' && !document.querySelector('#index-problem').textContent`)

	typeIndex(p, ".metadata.labels", "")
	has(p, "[data-index=byLabels]", "pod-template-hash")
	Eval[bool](p, axeSource(t)+";true")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe found %q", found)
	}
	p.Click("index-key")
	wantIndex(p, "byLabels", "coredns 2")
	p.Click("index-byAppName")
	wantIndex(p, "byAppName", "coredns 2")
	p.Click("index-byOwner")
	has(p, "[data-index=byOwner] li", "coredns-")

	p.Wait(`location.hash.includes('byOwner')`)
	p.Reload()
	wantIndex(p, "images", image)
	p.Click("index-remove")
	p.Wait(`!document.querySelector('[data-index=images]') && !location.hash.includes('images')`)
	wantIndex(p, "byLabels", "coredns 2")

	choose(p, "resource", "apps/v1/deployments")
	p.Wait(`!document.querySelector('[data-index]')`)
	p.Click("index-form")
	p.Click("index-byImage")
	wantIndex(p, "byImage", "registry.k8s.io/coredns/coredns:1.12.0 1")
}

func TestLiveIndexesAReplayAndKeepsValuesAsText(t *testing.T) {
	t.Parallel()
	const note = "<img src=x> **a** `b` {name} c=d"
	file := filepath.Join(t.TempDir(), "pods.json")
	list := `{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod",
		"metadata":{"namespace":"shop","name":"web","uid":"1","resourceVersion":"5","annotations":{"note":"` + note + `"}}}]}`
	if err := os.WriteFile(file, []byte(list), 0o600); err != nil {
		t.Fatal(err)
	}
	page, token, _ := strings.Cut(startServer(t, "--replay", file), "#")
	p := Open(t, page+"#"+token+"&p=live&view=store&index=byNote=.metadata.annotations.note", Options{ReducedMotion: true}).Ready()
	wantIndex(p, "byNote", note+" 1")
	p.Wait(`document.querySelector('#stage').textContent.includes('<img') && !document.querySelector('img[src=x]')`)
}
