//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/viewserver"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const (
	graphTokens = `document.querySelector('[data-slot=passing]').innerHTML`
	graphClock  = `document.querySelector('.g-footer').textContent`
	// countReplies counts the worker's replies, and those of them that have a view.
	countReplies = `window.replies = {all: 0, views: 0}; window.Worker = class extends Worker {
		constructor(...args) { super(...args); this.addEventListener('message', ({data}) => { replies.all++; if (data.view) replies.views++; }); }
	};`
)

func (p *Page) waitForGraphToMove() {
	p.T.Helper()
	p.waitForText(".g-stage", "Workqueue")
	p.Wait(graphTokens + ` !== ` + strconv.Quote(Eval[string](p, graphTokens)))
}

func (p *Page) typeInto(input, value string) {
	p.T.Helper()
	p.Wait(fmt.Sprintf(`(e => (e.value = %q, e.dispatchEvent(new Event('input', {bubbles: true}))))(document.querySelector('[data-input=%s]'))`, value, input))
}

func TestGraphTabPlaysPausesAndSeeks(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=sample&tab=graph", Options{Width: 1366, Height: 768, Before: countReplies + axeSource(t)})
	p.waitForGraphToMove()
	p.Wait(`replies.all > 40 && (replies = {all: 0, views: 0})`)
	p.Wait(`replies.all > 30`)
	if n := Eval[int](p, `replies.views`); n != 0 {
		t.Errorf("playing rebuilt the view %d times", n)
	}
	Eval[bool](p, `(document.querySelector('#diagnosis .app').style.paddingTop = '300vh', true)`)
	rests(p, "a graph that is out of view")
	Eval[bool](p, `(document.querySelector('#diagnosis .app').style.paddingTop = '', true)`)
	p.waitForGraphToMove()

	p.Key(" ")
	p.Wait(`document.querySelector("[data-act=graph-play]")?.title === "Play"`)
	p.clickNth(".g-timeline", 0)
	p.Wait(graphClock + `.startsWith('0:12.') && location.hash.includes('time=12.')`)
	rests(p, "a paused graph")
	clock := strconv.Quote(Eval[string](p, graphClock))
	p = Open(t, Eval[string](p, `location.href`), Options{Before: axeSource(t)})
	p.Wait(graphClock + ` === ` + clock)
	p.Key("[" + strings.Repeat(kb.ArrowRight, 12) + "]")
	p.Wait(graphClock + ` !== ` + clock + ` && /range=12\.\d+-1\d\./.test(location.hash)`)

	for _, o := range []Options{{Width: 1366, Height: 768}, {Width: 640, Height: 360}, {Width: 390, Height: 844, Dark: true}} {
		p.Emulate(o)
		p.Wait(`(scrollTo(0, 0), document.documentElement.scrollWidth <= innerWidth) &&
			['.g-stage', '.g-controls'].every(s => document.querySelector(s).getBoundingClientRect().bottom <= innerHeight)`)
		p.Settle()
		if found := p.violations(); len(found) > 0 {
			t.Errorf("axe at %d px: %q", o.Width, found)
		}
	}
}

func TestGraphTabPlaysAFindingAndSaysWhy(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=sample", Options{Width: 1366, Height: 768})
	p.Click("play-finding")
	p.waitForGraphToMove()
	p.waitForText(".g-sentence", "its own status update")
	p.waitForText(".g-selection", "selected")
	p.Click("graph-why")
	p.waitForText(".v-why", "shop/web")
	Eval[bool](p, `(history.back(), true)`)
	p.waitForText(".g-stage", "Workqueue")
	p.Wait(`([...document.querySelectorAll('.g-stage text')].find(e => e.textContent === 'blog').id = 'blog')`)
	p.clickNth("#blog", 0)
	p.waitForText(".v-why", "shop/blog")
}

func TestGraphTabInAnEmbedWaitsWithReducedMotion(t *testing.T) {
	t.Parallel()
	p := Open(t, embedPage(t, `tab="graph" finding="1"`), Options{ReducedMotion: true})
	p.Wait(inFrame(`document.querySelector('.g-stage text') && document.querySelector('[data-act=graph-play]').title === 'Play' &&
		document.querySelector('.g-foot').getBoundingClientRect().bottom <= innerHeight`))
}

// watchProgram opens the viewer of a running program. apply makes it reconcile a new object, and waits for its token.
func watchProgram(t *testing.T) (p *Page, apply func(name string)) {
	dir, program := t.TempDir(), synthetic.New()
	segment, err := os.Create(filepath.Join(dir, "000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { segment.Close() })
	server, err := viewserver.Start(viewserver.Config{Path: dir, Transient: true, Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join(Root(t), "web"))})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	p = Open(t, server.URL, Options{Width: 1366, Height: 768, Before: countReplies})
	p.waitForText(".v-root h1", "Waiting for your controller")

	w, widgets, c := trace.NewWriter(segment, program.Rec, trace.Source{}), program.Informer("Widget", ""), program.Controller("widget")
	c.Watch("For", widgets)
	return p, func(name string) {
		program.Sleep(time.Minute)
		widgets.Deliver(widgets.Put("shop/" + name))
		c.Start("shop/" + name).Succeed()
		if err := w.Flush(); err != nil {
			t.Fatal(err)
		}
		p.waitForText("[data-slot=passing]", name)
	}
}

// workerIsQuiet is true when the worker has not replied for a while.
const workerIsQuiet = `(replies.seen === replies.all || Object.assign(replies, {seen: replies.all, at: Date.now()})) && Date.now() - replies.at > 1500`

func TestGraphTabFollowsARunningProgramAndRests(t *testing.T) {
	t.Parallel()
	p, apply := watchProgram(t)
	for _, name := range []string{"web", "blog"} {
		apply(name)
		p.Wait(`document.querySelector('[data-act=graph-follow]').ariaPressed === 'true'`)
		p.Wait(workerIsQuiet)
		rests(p, "the graph of a quiet controller")
	}
}

func TestGraphTabSavesClips(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=controller&rec=sample&tab=graph&range=5-20&time=5", Options{Before: taken + axeSource(t)})
	p.typeInto("graph-speed", "0.1")
	p.Click("clip-open")
	p.waitForText(".g-plan", "of the recording fits")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe: %q", found)
	}
	p.typeInto("clip-to", "5020ms")
	p.waitForText(".g-plan", "plays for about")
	for i, c := range [][2]string{{"svg", "<svg"}, {"html", "<script"}, {"gif", "GIF89a"}, {"webm", "webm"}} {
		p.clickNth(".g-format[data-value="+c[0]+"]", 0)
		if name, content := file(p, i+1); filepath.Ext(name) != "."+c[0] || !strings.Contains(content, c[1]) {
			t.Errorf("%s has %d bytes, and is no %s", name, len(content), c[0])
		}
		p.waitForText(".g-clip .said", "Downloading")
	}
}

func TestGraphTabPlaysAndSavesInAReport(t *testing.T) {
	t.Parallel()
	p := Open(t, exportReport(t), Options{Width: 1366, Height: 768, Before: taken})
	p.Click("play-finding")
	p.waitForGraphToMove()
	p.Click("clip-open")
	p.Click("clip-anonymise")
	p.Click("clip-save")
	if name, svg := file(p, 1); !strings.Contains(svg, "Workqueue") || strings.Contains(strings.ToLower(name+svg), "website") {
		t.Errorf("%s is no graph, or has a real name", name)
	}
}
