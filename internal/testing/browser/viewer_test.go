//go:build browser

package browser

import (
	"archive/zip"
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/spf13/cobra"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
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
	p.Click("explain")
	const title = `document.querySelector('#v-why-title').textContent`
	p.Wait(title + ` && location.hash.includes('reconcile=')`)
	start := strconv.Quote(Eval[string](p, `location.hash`))
	first := strconv.Quote(Eval[string](p, title))
	p.Click("follow")
	p.Wait(title + ` !== ` + first + ` && location.hash !== ` + start)
	Eval[bool](p, `(history.back(), true)`)
	p.Wait(title + ` === ` + first + ` && location.hash === ` + start)
	p.Key(kb.ArrowLeft)
	p.Wait(title + ` !== ` + first)
	p.Click("moment")
	p.Wait(`document.querySelector('.v-diagram svg text') && location.hash.includes('tab=loop')`)
	const drawing = `document.querySelector('.v-diagram svg')`
	p.Wait(`(window.before ??= ` + drawing + `, ` + drawing + `.querySelector('animateMotion') || document.querySelector('[data-act=next-event][data-value="1"]').click())`)
	if Eval[bool](p, `before.isConnected`) {
		t.Error("a step reuses the drawing, so its motion does not start")
	}
	p.Click("lang")
	p.waitForText(".v-tab[aria-pressed=true]", "运行图")
}

func TestViewerChangesItsLanguageWhileItFollowsALink(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller", Options{})
	p.waitForText("#diagnosis", "Open a recording")
	// The event arrives before the program has answered the click.
	Eval[bool](p, `(document.querySelector('#diagnosis [data-act=lang]').click(), dispatchEvent(new HashChangeEvent('hashchange')))`)
	p.waitForText("#diagnosis [data-act=lang]", "English")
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

// clickNth clicks the element with an index among those that match a selector, without scrolling.
func (p *Page) clickNth(selector string, i int) {
	p.T.Helper()
	p.Settle()
	at := Eval[[]float64](p, fmt.Sprintf(`(r => [r.x + r.width/2, r.y + r.height/2])(document.querySelectorAll(%q)[%d].getBoundingClientRect())`, selector, i))
	p.ClickAt(at[0], at[1])
}

// bugInSight is true if a marked line with a BUG comment is wholly in the window, and nothing covers it.
const bugInSight = `[...document.querySelectorAll('.v-code mark')].some(m => {
	const r = m.getBoundingClientRect();
	return m.textContent.includes('// BUG') && r.height > 0 && r.top >= 0 && r.bottom <= innerHeight && r.right <= innerWidth && m.contains(document.elementFromPoint(r.x + r.width/2, r.bottom - 2));
})`

func TestEachFindingOfTheSampleShowsItsLineWithOneClick(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=sample", Options{Width: 1366, Height: 768, Before: axeSource(t)})
	p.Wait(bugInSight)
	const cards = `document.querySelectorAll('.v-found .v-finding')`
	for i := 0; i < Eval[int](p, cards+`.length`); i++ {
		p.clickNth(".v-found .v-finding", i)
		p.Wait(fmt.Sprintf(`%s[%d].ariaCurrent === 'true' && scrollY === 0`, cards, i))
		if Eval[bool](p, fmt.Sprintf(`%s[%d].matches('.warning')`, cards, i)) {
			p.Wait(bugInSight)
		} else {
			p.Wait(`document.querySelector('.v-code mark').getBoundingClientRect().bottom < innerHeight`)
		}
		if Eval[bool](p, `!!document.querySelector('.v-notes') && `+strconv.Itoa(i+1)+` === `+cards+`.length`) {
			p.Click("notes")
			p.Wait(`!document.querySelector('.v-notes')`)
		}
	}
	p.clickNth(".v-found .v-finding", 0)
	p.Click("share")
	p.Wait(`document.querySelector('dialog.share[open] #share-snippet').value.endsWith('rec=sample&finding=1')`)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	p.Key(kb.Escape)
	p.Wait(`!document.querySelector('dialog.share .inner') && document.activeElement.dataset.act === 'share' && (scrollTo(0, 0), scrollY === 0)`) // axe scrolls

	const tabs = `JSON.stringify([...document.querySelectorAll('.v-tab, .v-finding')].map(e => e.getBoundingClientRect()))`
	places := strconv.Quote(Eval[string](p, tabs))
	for i := range 5 {
		if i == 0 { // the graph has no left column
			p.clickNth(".v-tab", 0)
			p.Wait(`document.querySelector('.g-stage') && ` + places + `.startsWith(` + tabs + `.slice(0, -1))`)
			continue
		}
		p.clickNth(".v-tab", i)
		p.Wait(fmt.Sprintf(`document.querySelectorAll('.v-tab')[%d].ariaPressed === 'true' && %s === %s`, i, tabs, places))
	}
	p.Key("?")
	p.waitForText("dialog.help[open]", "Previous or next occurrence")
	p.Key(kb.Escape)
	p.Wait(`!document.querySelector('dialog[open]')`)
	p.Key("/")
	// chromedp types the character even if the page has prevented that.
	p.Wait(`document.activeElement.matches('.v-search input') && (document.activeElement.select(), true)`)
	p.Key("lastSyncTime")
	p.waitForText(".v-matches", "reconciles match “lastSyncTime”")
	row := Eval[[]float64](p, `(r => [r.x + r.width/2, r.bottom - 16])(document.querySelector('[data-hover]').getBoundingClientRect())`)
	p.Move(row[0], row[1])
	p.waitForText(".v-tip", "#")

	p.clickNth(".v-found .v-finding", 0)
	p.Emulate(Options{Width: 390, Height: 844})
	p.Wait(bugInSight + ` && document.documentElement.scrollWidth === innerWidth`)
}

func TestAnUnfinishedObjectOfTheSampleShowsItsLineWithOneClick(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=sample", Options{Width: 1366, Height: 650, Before: axeSource(t)})
	p.Wait(`document.querySelector('.v-object')`)
	p.clickNth(".v-object", 0)
	p.Wait(`document.querySelector('[data-mark=return]')?.getBoundingClientRect().bottom < innerHeight && location.hash.includes('object=')`)
	for _, o := range []Options{{Width: 1366, Height: 650, DPR: 1}, {Width: 390, Height: 844, DPR: 1, Dark: true}} {
		p.Emulate(o)
		p.Wait(`document.documentElement.scrollWidth <= innerWidth`)
		p.Settle()
		if found := p.violations(); len(found) > 0 {
			t.Errorf("axe at %d px: %q", o.Width, found)
		}
	}
}

func TestViewerGetsSourceFromOpen(t *testing.T) {
	t.Parallel()
	plain := filepath.Join(t.TempDir(), "plain.jsonl")
	export := informerscopeCommand(t, "export", filepath.Join(Root(t), "web/samples/operator.rec"), "-o", plain)
	if data, err := os.ReadFile(plain); err != nil || bytes.Contains(data, []byte("// BUG")) {
		t.Fatalf("want an export without source, got %v: %s", err, export)
	}
	server, err := viewserver.Start(viewserver.Config{Path: plain, Source: Root(t), Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web"))})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	Open(t, server.URL+"&finding=stale-read.duplicate", Options{Width: 1366, Height: 768}).Wait(bugInSight)
}

// informerscopeCommand runs analyze, why or export in this process and returns its output.
func informerscopeCommand(t *testing.T, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	root := &cobra.Command{}
	root.AddCommand(analyze.Commands(htmlreport.App{Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web"))})...)
	root.SetArgs(args)
	root.SetOut(&out)
	root.SetErr(&out)
	if err := root.ExecuteContext(t.Context()); err != nil {
		t.Fatalf("%q: %v", args, err)
	}
	return out.String()
}

// exportReport writes the first finding of the sample as an HTML file and returns its URL.
func exportReport(t *testing.T) string {
	name := filepath.Join(t.TempDir(), "report.html")
	informerscopeCommand(t, "export", filepath.Join(Root(t), "web/samples/operator.rec"), "--finding", "1", "--source", Root(t), "-o", name)
	if info, err := os.Stat(name); err != nil || info.Size() == 0 {
		t.Errorf("want a file with content, got %+v, %v", info, err)
	}
	return "file://" + name
}

func TestAReportOpensFromDiskWithoutANetwork(t *testing.T) {
	t.Parallel()
	url := exportReport(t)
	p := Open(t, url, Options{Width: 1366, Height: 768, Before: countWorkers})
	p.Wait(`workers === 1 && document.querySelector('.v-columns') && !document.querySelector('.v-report') && ` + bugInSight)
	p.clickNth(".v-tab", 0)
	p.Click("graph-steps")
	p.Wait(`document.querySelector('.v-diagram svg text')`)
	if requests := Eval[[]string](p, `performance.getEntriesByType('resource').map(e => e.name).filter(n => !/^(data|blob):/.test(n))`); len(requests) > 0 {
		t.Errorf("the file requests %q", requests)
	}
	p = Open(t, url, Options{Width: 1366, Height: 768, Before: `delete window.WebAssembly`})
	p.Wait(`document.querySelector('.v-report .v-sequence svg') && ` + bugInSight)
}

// embedPage serves a page whose web component shows the sample from a URL.
func embedPage(t *testing.T, attributes string) string {
	site := Serve(t)
	return site.Page("/post.html", `<!doctype html><title>Post</title><body style="margin:0;width:640px"><informer-scope loading="eager" rec="web/samples/operator.rec" `+
		attributes+`></informer-scope><script type="module" src="/web/embed.js"></script>`)
}

// inFrame returns JavaScript that evaluates an expression in the page's first frame.
func inFrame(js string) string {
	return `(({document, innerWidth, innerHeight}) => ` + js + `)(document.querySelector('iframe').contentWindow)`
}

func TestAnEmbedShowsOneFindingOrOneReconcile(t *testing.T) {
	t.Parallel()
	p := Open(t, embedPage(t, `finding="stale-read.duplicate"`), Options{})
	p.Wait(inFrame(`innerWidth === 640 && innerHeight === 360 && document.querySelector('.v-embed .v-sequence svg') && ` + bugInSight))
	p = Open(t, embedPage(t, `item="shop/web"`), Options{})
	p.Wait(inFrame(`document.querySelector('.v-embed h1').textContent.includes('Why did reconcile') && document.documentElement.scrollHeight === innerHeight`))
}

func TestARecordingFromAnotherSite(t *testing.T) {
	t.Parallel()
	app, other, data := Serve(t), Serve(t), string(syntheticRecording(t, 20000))
	index := app.Page("/plain.html", string(informerscope.IndexHTML)) // a static server sends no policy
	large := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Access-Control-Allow-Origin", "*")
		w.Header().Set("Content-Length", strconv.Itoa(1<<30))
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}))
	t.Cleanup(large.Close)
	p := Open(t, index, Options{Allow: []string{"CORS", "ERR_FAILED", "404"}})
	for address, want := range map[string]string{
		other.Shared("/shared.jsonl", "text/plain", data):               synthetic.HotKey,
		other.File("/private.jsonl", http.StatusOK, "text/plain", data): "Access-Control-Allow-Origin",
		large.URL + "/large.jsonl":                                      "larger than the viewer's limit",
	} {
		p.Wait("informerscope.running > 0")
		Eval[string](p, `location.hash = "#p=controller&rec=" + encodeURIComponent(`+strconv.Quote(address)+`)`)
		p.waitForText(".v-root", "from another site")
		p.Click("agree-recording")
		p.waitForText(".v-root", want)
	}
}

func TestTheBrowserSavesAReportThatOpensFromDisk(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#rec=sample&finding=stale-read.duplicate&lang=zh", Options{Width: 1366, Height: 768, Before: taken})
	p.Click("share")
	p.Click("share-source")
	p.Click("save-report")
	name, page := file(p, 1)
	if name != "report.html" {
		t.Errorf("the file is called %s, want report.html", name)
	}
	name = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(name, []byte(page), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Do(chromedp.Navigate("file://" + name))
	p.Wait(`!document.querySelector('.v-report') && document.querySelectorAll('.v-finding.warning').length === 1 && ` + bugInSight)
	p.waitForText(".v-tab[aria-pressed=true]", "问题")
}

func TestACaseTakesNumberKeysAndCanBeTriedAgain(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=case-1", Options{})
	p.Wait(`document.querySelector('.v-choices')`)
	p.Key("1")
	p.waitForText(".v-verdict", "Incorrect.")
	p.Click("ask-again")
	p.Wait(`document.querySelector('.v-choices') && !document.querySelector('.v-finding')`)
	p.Key("3")
	p.waitForText(".v-verdict", "Correct.")
}
