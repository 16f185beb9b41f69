//go:build browser

package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// loopInSight is true in JavaScript if the page shows the second finding of synthetic.Watch.
const loopInSight = `document.querySelector('h1').textContent.includes('keeps changing status.lastSync')`

// exportWatch exports kubectl's output to a file with a name, and returns its path.
func exportWatch(t *testing.T, name string, flags ...string) string {
	watch, name := filepath.Join(t.TempDir(), "watch.json"), filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(watch, []byte(synthetic.Watch(false)), 0o600); err != nil {
		t.Fatal(err)
	}
	informerscopeCommand(t, append([]string{"export", watch, "-o", name}, flags...)...)
	return name
}

// exportWatchReport returns the URL of an HTML file with one finding.
func exportWatchReport(t *testing.T) string {
	return "file://" + exportWatch(t, "report.html", "--finding", "2")
}

// staticPost serves the app, a watch and a page that embeds it, as plain files without special headers.
func staticPost(t *testing.T, embed string) string {
	files := http.NewServeMux()
	files.Handle("/web/", http.FileServer(http.Dir(Root(t))))
	for name, content := range map[string]string{
		"/{$}":         string(informerscope.IndexHTML),
		"/watch.jsonl": synthetic.Watch(true),
		"/post.html":   `<!doctype html><title>Post</title><body style="margin:0;width:640px">` + embed + `<script type="module" src="/web/embed.js"></script>`,
	} {
		files.HandleFunc(name, func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte(content)) })
	}
	server := httptest.NewServer(files)
	t.Cleanup(server.Close)
	return server.URL + "/post.html"
}

const watchElement = `<informer-scope loading="eager" rec="watch.jsonl" finding="2"></informer-scope>`

func TestAReportOfAWatchOpensFromDisk(t *testing.T) {
	t.Parallel()
	url := exportWatchReport(t)
	p := Open(t, url, Options{Width: 1366, Height: 768})
	p.Wait(`document.querySelector('.c-graph') && !document.querySelector('.v-report') && ` + loopInSight)
	p.Shot("watch-report")
	if requests := Eval[[]string](p, `performance.getEntriesByType('resource').map(e => e.name).filter(n => !/^(data|blob):/.test(n))`); len(requests) > 0 {
		t.Errorf("the file requests %q", requests)
	}
	p.Do(chromedp.Navigate("about:blank"), withoutScripts, chromedp.Navigate(url))
	p.Wait(`!window.informerscope && document.querySelector('.v-report .v-sequence svg') && ` + loopInSight)
	p.Shot("watch-report-plain")
}

var withoutScripts = chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
	_, err := cdp.Call(ctx, t, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	return err
})

func TestAnEmbedShowsOneFindingOfAWatch(t *testing.T) {
	t.Parallel()
	p := Open(t, staticPost(t, watchElement), Options{})
	p.Wait(inFrame(`innerWidth === 640 && innerHeight === 360 && document.documentElement.scrollHeight === 360 && document.querySelector('.v-embed .v-sequence svg') && ` + loopInSight))
	Eval[bool](p, `(document.querySelector('informer-scope').setAttribute('finding', 'fight'), true)`)
	p.Wait(inFrame(`document.querySelector('.v-embed h1').textContent.includes('keep overwriting')`))

	// The default export of kubectl's output is a trace that carries the watch.
	trace, err := os.ReadFile(exportWatch(t, "watch.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	site := Serve(t)
	site.File("/watch.jsonl", http.StatusOK, "text/plain", string(trace))
	p.Do(chromedp.Navigate(site.URL + "/#embed&rec=watch.jsonl&finding=2"))
	p.Wait(`document.querySelector('.v-embed') && ` + loopInSight)
}

func TestShareSavesAFindingOfAWatch(t *testing.T) {
	t.Parallel()
	app := strings.TrimSuffix(staticPost(t, ""), "post.html")
	p := Open(t, app+"#p=changes&rec=watch.jsonl&finding=2", Options{Before: taken + ";" + axeSource(t)})
	p.Wait(`document.querySelector('.c-graph') && ` + loopInSight)
	p.Click("share")
	p.Wait(`[...document.querySelectorAll('textarea')].some(e => /#p=changes&.*rec=watch.jsonl&finding=2$/.test(e.value))`)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	p.Click("save-image")
	if name, svg := file(p, 1); name != "finding.svg" || !strings.Contains(svg, "How to fix it") {
		t.Errorf("%s is %.200q", name, svg)
	}
	p.Click("save-cut")
	file(p, 2)
	Eval[bool](p, dropFile+`(files[1].blob, files[1].name)`)
	p.waitForText(".c-notices", "cut of a longer watch")
	p.Wait(`document.querySelectorAll('.v-finding').length === 1 && ` + loopInSight)
}
