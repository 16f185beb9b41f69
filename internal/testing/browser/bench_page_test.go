//go:build browser && bench

package browser

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/evanw/esbuild/pkg/api"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/site"
	"github.com/informerscope/informerscope/internal/testing/docsection"
	"github.com/informerscope/informerscope/internal/testing/hardware"
)

// entrant is a page whose weight and start are measured.
type entrant struct {
	name, at string
	picture  string        // true once its picture is there
	ready    string        // and once a reader can do something with it
	press    string        // what is measured begins with this, once the page is ready
	act      func(p *Page) // does something
	done     string        // and this is true then
	height   int64         // of the window, if it is not the usual one
}

const (
	facade  = `document.querySelector("informer-scope img")?.naturalWidth > 0`
	pressed = `document.querySelector("iframe")?.contentWindow`
)

var entrants = []entrant{
	{"Informerscope: a lesson in the full app", "site/v1/#s=dirty-and-processing&step=4&predict=0",
		`document.querySelector("#boot-still img")?.naturalWidth > 0 || meter.triangles > 0`, `informerscope.running > 0 && meter.triangles > 0`, "",
		func(p *Page) { p.Key(kb.ArrowRight) }, `document.querySelector("[data-role=position]").innerText.includes("5 of")`, 0},
	{"Informerscope: the web component before it is started", "element.html",
		facade, `document.querySelector("informer-scope button")`, "",
		func(p *Page) { Eval[bool](p, `(document.querySelector("informer-scope button").click(), true)`) }, pressed, 0},
	{"Informerscope: the web component, from the click that starts it", "element.html",
		facade, pressed + `?.informerscope?.running > 0 && ` + pressed + `.meter.triangles > 0`, `document.querySelector("informer-scope button")`,
		func(p *Page) {
			Eval[bool](p, `document.querySelector("informer-scope").client.step().then(() => true)`)
		},
		pressed + `.document.querySelector("[data-role=position]").innerText.includes("5 of")`, 0},
	{"reveal.js: the lesson's diagrams as slides", "deck.html",
		`deck.getCurrentSlide().querySelector("img").naturalWidth > 0`, `deck.isReady()`, "",
		func(p *Page) { p.Key(kb.ArrowRight) }, `deck.getIndices().h === 1 && deck.getCurrentSlide().querySelector("img").naturalWidth > 0`, 0},
	{"Mermaid: a state diagram of a key", "mermaid.html",
		`document.querySelector(".mermaid svg .node")`, `window.diagram`, "",
		func(p *Page) {
			Eval[bool](p, `document.querySelector(".mermaid .node .nodeLabel, .mermaid .node text").dispatchEvent(new MouseEvent("click", { bubbles: true }))`)
		},
		`document.querySelector("#said").textContent.trim() !== ""`, 0},
	{"Excalidraw: the diagram in a drawing editor", "drawing.html",
		`document.querySelector("canvas.static")?.width > 300 && window.drawing?.getSceneElements().length > 5`, `document.querySelector("[data-testid=toolbar-rectangle]")`, "",
		func(p *Page) { p.ClickAt(640, 600); p.Key("r") }, `document.querySelector("[data-testid=toolbar-rectangle]").checked`, 0},
}

// probe notes when the picture is there and when the page is ready, ms since it was asked for, in the frame
// of the picture or the next.
const probe = `if (self === top) {
	const ask = requestAnimationFrame.bind(window);
	window.noted = { picture: 0, ready: 0 };
	window.note = (from, picture, ready) => {
		const is = (of) => { try { return !!of(); } catch { return false; } };
		const look = () => {
			if (!noted.picture && is(picture)) noted.picture = performance.now() - from;
			if (noted.picture && is(ready)) noted.ready = performance.now() - from;
			else ask(look);
		};
		ask(look);
	};
};`

// reading is what one load of an entrant came to.
type reading struct {
	requests, bytes int // until it was ready
	later           int // bytes after that, until it had been at rest
	picture, ready  float64
	busy            time.Duration // until it was ready
	rest            time.Duration // busy in ten seconds of rest
	frames          int           // animation frames in them
}

// uncompressedSite has the app's files uncompressed, so that shelf sends them with Brotli, as it does the peers' files.
var uncompressedSite = sync.OnceValues(func() (*site.Tree, error) {
	o := siteOptions(informerscope.IndexHTML)
	o.Copies = site.Uncompressed
	return site.Make(context.Background(), o)
})

// shelf serves everything from this machine, packed as hard as brotli does, and counts what it sends.
type shelf struct {
	tree     *site.Tree
	bundled  map[string][]byte
	packing  sync.Mutex
	kept     map[string][]byte // packed
	mu       sync.Mutex
	requests int
	bytes    int
	slow     bool      // 10 Mbit/s, and 40 ms until an answer begins
	free     time.Time // when the line is
}

const (
	mbit  = 10
	delay = 40 * time.Millisecond
)

var packs = regexp.MustCompile(`\.(html|css|m?js|json|svg|wasm|iq|md|txt|ts)$`)

func (s *shelf) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == "site/" || strings.HasPrefix(name, "site/") && strings.HasSuffix(name, "/") {
		name += "index.html"
	}
	body := s.packed(name)
	if r.Method == http.MethodHead {
		body = body[:0]
	}
	s.mu.Lock()
	if body != nil {
		s.requests++
		s.bytes += len(body)
	}
	slow := s.slow
	s.mu.Unlock()
	if body == nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", cmp.Or(map[string]string{".mjs": "text/javascript", ".woff2": "font/woff2", ".iq": "text/plain; charset=utf-8"}[path.Ext(name)], mime.TypeByExtension(path.Ext(name))))
	w.Header().Set("Cache-Control", "no-cache")
	if strings.HasPrefix(name, "site/v1/web-") || strings.HasPrefix(name, "site/assets/") {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	if packs.MatchString(name) {
		w.Header().Set("Content-Encoding", "br")
	}
	if !slow {
		w.Write(body)
		return
	}
	time.Sleep(delay)
	for part := range slices.Chunk(body, 16<<10) { // one line for all
		s.mu.Lock()
		if now := time.Now(); s.free.Before(now) {
			s.free = now
		}
		s.free = s.free.Add(time.Duration(len(part)) * 8 * time.Second / (mbit * 1e6))
		through := s.free
		s.mu.Unlock()
		time.Sleep(time.Until(through))
		if _, err := w.Write(part); err != nil {
			return
		}
		w.(http.Flusher).Flush()
	}
}

// packed is a file as it is sent.
func (s *shelf) packed(name string) []byte {
	s.packing.Lock()
	defer s.packing.Unlock()
	body, known := s.kept[name]
	if !known {
		if body = s.read(name); body != nil && packs.MatchString(name) {
			var b bytes.Buffer
			z := brotli.NewWriterLevel(&b, brotli.BestCompression)
			z.Write(body)
			z.Close()
			body = b.Bytes()
		}
		s.kept[name] = body
	}
	return body
}

// read finds a file: ours, a peer's page, what was bundled of it, or a file of its package.
func (s *shelf) read(name string) []byte {
	if of, ok := strings.CutPrefix(name, "site/"); ok {
		return s.tree.Get(of)
	}
	if body := s.bundled[name]; body != nil {
		return body
	}
	file := filepath.Join("testdata", "peers", name)
	if of, ok := strings.CutPrefix(name, "npm/"); ok {
		file = filepath.Join(peers(), of)
	}
	body, _ := os.ReadFile(file)
	return body
}

func (s *shelf) count() (requests, bytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requests, s.bytes
}

// peers is where their packages lie.
func peers() string {
	cache, err := os.UserCacheDir()
	if err != nil {
		panic(err)
	}
	return filepath.Join(cache, "informerscope", "peers", "node_modules")
}

// bundled makes the script of the one peer that has to be bundled, in parts that are fetched when they are needed.
func bundled(t *testing.T) map[string][]byte {
	t.Helper()
	built := api.Build(api.BuildOptions{
		EntryPoints: []string{"testdata/peers/drawing.js"}, NodePaths: []string{peers()}, Outdir: "out",
		Bundle: true, Splitting: true, Format: api.FormatESModule, Target: api.ES2022, Conditions: []string{"production"},
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
		Define: map[string]string{"process.env.NODE_ENV": `"production"`, "process.env.IS_PREACT": `"false"`},
		Loader: map[string]api.Loader{".woff2": api.LoaderFile},
	})
	if len(built.Errors) > 0 {
		t.Fatalf("esbuild: %s; tools/need peers installs the packages", built.Errors[0].Text)
	}
	root, err := filepath.Abs("out")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]byte{}
	for _, f := range built.OutputFiles {
		name, err := filepath.Rel(root, f.Path)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = f.Contents
	}
	return all
}

// load opens an entrant for the first time, and lets it rest if that is asked.
func (s *shelf) load(t *testing.T, url string, e entrant, rest bool) (r reading) {
	noting := func(from string) string {
		return fmt.Sprintf(`note(%s, () => %s, () => %s);`, from, e.picture, e.ready)
	}
	before := probe
	if e.press == "" {
		before += `if (self === top) ` + noting("0")
	}
	p := Open(t, url+"/blank.html", Options{Before: before, Width: 1280, Height: cmp.Or(e.height, 800)})
	requests, sent := s.count()
	busy := p.Busy() // which is counted from here on
	p.Do(chromedp.Navigate(url + "/" + e.at))
	if e.press != "" {
		p.Wait(e.press)
		settle(p)
		requests, sent = s.count()
		busy = p.Busy()
		Eval[bool](p, `(() => { const from = performance.now(); `+e.press+`.click(); `+noting("from")+` return true; })()`)
	}
	p.Wait("noted.ready > 0")
	r.busy = p.Busy() - busy
	r.requests, r.bytes = s.count()
	r.requests, r.bytes = r.requests-requests, r.bytes-sent
	r.picture, r.ready = Eval[float64](p, "noted.picture"), Eval[float64](p, "noted.ready")
	if rest {
		const frames = `[self, ...Array.from({ length: frames.length }, (_, i) => frames[i])].reduce((n, of) => n + of.meter.frames, 0)`
		time.Sleep(3 * time.Second)
		// The figures of a post play once, and the page is idle after that.
		const plays = `[...document.querySelectorAll("informerscope-figure")].some((f) => f.shadowRoot?.querySelector("#play.playing"))`
		// The next figure waits before it starts, so one look can fall between two of them.
		for played := time.Now(); time.Since(played) < 3*time.Second; time.Sleep(200 * time.Millisecond) {
			if Eval[bool](p, plays) {
				played = time.Now()
			}
		}
		busy, was := p.Busy(), Eval[int](p, frames)
		time.Sleep(10 * time.Second)
		r.rest, r.frames = p.Busy()-busy, Eval[int](p, frames)-was
		_, all := s.count()
		r.later = all - sent - r.bytes
	}
	e.act(p)
	p.Wait(e.done)
	p.Shot("bench-" + regexp.MustCompile(`\W+`).ReplaceAllString(e.name, "-"))
	return r
}

// TestBenchPage measures the page, the element and three peers, served from this machine in one run, and prints
// the result.
func TestBenchPage(t *testing.T) {
	tree, err := uncompressedSite()
	if err != nil {
		t.Fatal(err)
	}
	s := &shelf{tree: tree, bundled: bundled(t), kept: map[string][]byte{}}
	srv := httptest.NewServer(s)
	t.Cleanup(srv.Close)
	for _, name := range tree.Names() {
		if isApp, _ := path.Match("app.*wasm", path.Base(name)); isApp { // the binary or its parts
			s.packed("site/" + name) // takes longer than a page waits
		}
	}
	const rounds = 3
	best := make([]reading, len(entrants))
	for round := range rounds + 1 { // of the first, which packs the files, only what a page does at rest counts
		for i, e := range entrants {
			t.Run(fmt.Sprintf("%d %s", round, e.name), func(t *testing.T) {
				r := s.load(t, srv.URL, e, round == 0)
				switch b := &best[i]; {
				case round == 0:
					*b = r
				case round == 1:
					r.rest, r.frames, r.later = b.rest, b.frames, b.later
					*b = r
				default:
					b.picture, b.ready, b.busy = min(b.picture, r.picture), min(b.ready, r.ready), min(b.busy, r.busy)
				}
			})
		}
	}
	s.slow = true
	far := make([]reading, len(entrants))
	for i, e := range entrants {
		t.Run("slow "+e.name, func(t *testing.T) { far[i] = s.load(t, srv.URL, e, false) })
	}
	if t.Failed() {
		return
	}
	var out bytes.Buffer
	fmt.Fprintln(&out, "| Page | Requests | kB | Later kB | First image | Ready | Busy | First image, 10 Mbit/s | Ready, 10 Mbit/s | Busy in 10 s idle | Frames in 10 s idle |")
	fmt.Fprintln(&out, "|---|---|---|---|---|---|---|---|---|---|---|")
	for i, e := range entrants {
		b := best[i]
		fmt.Fprintf(&out, "| %s | %d | %d | %d | %.0f ms | %.0f ms | %d ms | %.0f ms | %.0f ms | %d ms | %d |\n", e.name, b.requests, b.bytes/1000, b.later/1000,
			b.picture, b.ready, b.busy.Milliseconds(), far[i].picture, far[i].ready, b.rest.Milliseconds(), b.frames)
	}
	fmt.Printf("Measured on %s.\n\n%s", hardware.Describe(), &out)
}

// writeBenchTable prints a table and writes it between its markers in docs/benchmarks.md.
func writeBenchTable(t *testing.T, marker, table string) {
	t.Helper()
	load := "unknown"
	if averages, err := os.ReadFile("/proc/loadavg"); err == nil {
		load = strings.Fields(string(averages))[1] // over five minutes
	}
	text := fmt.Sprintf("Measured with `make bench-page` on %s, headless Chromium with software WebGL, load average %s.\n\n%s", hardware.Describe(), load, table)
	fmt.Print(text)
	if err := docsection.Write(filepath.Join(Root(t), "docs/benchmarks.md"), marker, text); err != nil {
		t.Error(err)
	}
}
