//go:build browser

package browser

import (
	"encoding/json"
	"fmt"
	"image/color"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

// compareFrames defines difference(svg, markup), which returns the first visible shape that differs, or "".
const compareFrames = `
function visibleShapes(svg) {
	return [...svg.querySelectorAll(":is(rect, circle, path, text):not(defs *)")].flatMap((e) => {
		let opacity = 1;
		for (let g = e; g !== svg; g = g.parentNode) opacity *= getComputedStyle(g).display === "none" ? 0 : getComputedStyle(g).opacity;
		if (opacity === 0 || getComputedStyle(e).visibility === "hidden" || e.textContent.endsWith("›")) return [];
		const isText = e.tagName === "text", box = isText ? { x: +e.getAttribute("x"), y: +e.getAttribute("y"), width: 0, height: 0 } : e.getBBox();
		const shift = svg.getScreenCTM().inverse().multiply(e.getScreenCTM());
		return [{ look: isText ? e.textContent : [e.tagName, getComputedStyle(e).fill.replace(/url.*/, "hatch"), getComputedStyle(e).stroke].join(), numbers: [box.x + shift.e, box.y + shift.f, box.width, box.height, opacity * 100] }];
	});
}
function difference(svg, markup) {
	const reference = document.body.appendChild(document.createElement("div"));
	reference.innerHTML = markup;
	const got = visibleShapes(svg), want = visibleShapes(reference.firstChild);
	reference.remove();
	const tolerance = 4; // px: times are rounded to ms, and a token covers several px in one
	const i = want.findIndex((w, i) => w.look !== got[i]?.look || w.numbers.some((n, j) => Math.abs(n - got[i].numbers[j]) > tolerance));
	return i < 0 && got.length === want.length ? "" : JSON.stringify({ counts: [got.length, want.length], got: got[i], want: want[i] });
}`

// animatedLessons have a workqueue, an informer and a control loop.
var animatedLessons = []string{"dirty-and-processing", "two-fifos", "status-loop"}

func recordLesson(t *testing.T, id string) *film.Film {
	t.Helper()
	l := scenarios.Find(id)
	f, err := film.Record(l, l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// differenceFrom returns JavaScript that compares an svg element with shapes.
func differenceFrom(selector string, shapes []draw.Shape, o svgwriter.Options) string {
	markup, _ := json.Marshal(svgwriter.SVG(shapes, o))
	return fmt.Sprintf(`difference(document.querySelector(%q), %s)`, selector, markup)
}

func svgPage(t *testing.T, svg string) string {
	return Serve(t).Page("/post", `<!doctype html><meta charset="utf-8"><title>Post</title><script>`+compareFrames+`</script>`+svg)
}

// checkAnimatedSVG compares a lesson's SVG with the frames of its GIF. It returns the check of the still.
func checkAnimatedSVG(t *testing.T, id string, open func(url string), eval func(js string) string) (stillCheck string) {
	f := recordLesson(t, id)
	frames := f.Reel(1, 4, film.Look{})
	frames.Tick, frames.Stay = 173*time.Millisecond, time.Second
	svg, err := frames.SVG("light")
	if err != nil {
		t.Fatal(err)
	}
	open(svgPage(t, svg))
	var at time.Duration
	moving := 0
	for pic, stays, ok := frames.Next(); ok; pic, stays, ok = frames.Next() {
		at += frames.Tick
		stillCheck = differenceFrom("svg", pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Fixed: true, Bg: true})
		seek := fmt.Sprintf(`((svg) => { svg.pauseAnimations(); svg.setCurrentTime(%f); })(document.querySelector("svg"))`, at.Seconds())
		if diff := eval("(" + seek + ", " + stillCheck + ")"); diff != "" {
			t.Errorf("%s at %v: %s", id, at, diff)
		}
		if stays == frames.Tick {
			moving++
		} else {
			at = svgLength(t, f, frames.Drawn())
		}
	}
	if moving < 3 {
		t.Errorf("%s has only %d frames in motion", id, moving)
	}
	return stillCheck
}

// svgLength returns the length of an SVG that starts at step 1, with rests of a second.
func svgLength(t *testing.T, f *film.Film, last int) time.Duration {
	r := f.Reel(1, last, film.Look{})
	r.Stay = time.Second
	svg, _ := r.SVG("light")
	_, rest, _ := strings.Cut(svg, `t.end" dur="`)
	value, _, _ := strings.Cut(rest, `"`)
	length, err := time.ParseDuration(value)
	if err != nil {
		t.Fatal(err)
	}
	return length
}

func TestAnAnimatedSVGHasTheFramesOfTheDiagram(t *testing.T) {
	t.Parallel()
	for _, id := range animatedLessons {
		var p *Page
		stillCheck := checkAnimatedSVG(t, id, func(url string) { p = Open(t, url, Options{}) }, func(js string) string { return Eval[string](p, js) })
		p.Emulate(Options{Width: 1280, Height: 800, DPR: 1, ReducedMotion: true})
		if diff := Eval[string](p, `(document.querySelector("svg").setCurrentTime(1.2), `+stillCheck+`)`); diff != "" {
			t.Errorf("%s under reduced motion: %s", id, diff)
		}
	}
}

// blinkingImage returns a page with an image that alternates between two colours.
func blinkingImage(t *testing.T) string {
	var a animation.Animation
	for n := range 2 {
		a.Rest([]draw.Shape{{W: 100, H: 100, Fill: draw.TokenInk(n)}}, 170)
	}
	site := Serve(t)
	site.File("/a.svg", 200, "image/svg+xml", a.SVG(svgwriter.Options{Fixed: true}))
	return site.Page("/readme", `<!doctype html><title>README</title><img src="a.svg">`)
}

func TestAnAnimatedSVGLoopsInAnImage(t *testing.T) {
	t.Parallel()
	p := Open(t, blinkingImage(t), Options{Width: 200, Height: 200})
	end := time.Now().Add(patience)
	for changes := 0; changes < 4; {
		if time.Now().After(end) {
			t.Fatalf("the image changed %d times, want 4", changes)
		}
		if color.RGBAModel.Convert(p.Shot("animated-svg").At(50, 50)) == draw.Light().Color(draw.TokenInk(changes%2)) {
			changes++
		}
	}
}

func TestShareSavesAnAnimatedSVG(t *testing.T) {
	t.Parallel()
	p := filming(t, Serve(t).URL, Options{Width: 1280, Height: 800, ReducedMotion: true}, 2, 4)
	p.Click("film-svg")
	name, got := file(p, 1)
	want, err := recordLesson(t, "dirty-and-processing").Reel(2, 4, film.Look{Lang: "en"}).SVG("light")
	if err != nil || got != want || name != "informerscope-dirty-and-processing-2-4.svg" {
		t.Errorf("Share saves %d bytes as %s; render writes %d bytes, %v", len(got), name, len(want), err)
	}
}

// frozenTime stops the clock of motions. pass(ms) moves it, and waits for the next frame.
const frozenTime = `let now = 0; performance.now = () => now; window.pass = (ms) => (now += ms, new Promise(requestAnimationFrame));`

// openFrozen opens steps 1 to 4 of a lesson as one file with one layout, no questions and short rests.
func openFrozen(t *testing.T, id string, o Options) (*Page, *standalone.Doc) {
	doc := export.Standalone(recordLesson(t, id), 1, 4, route.Hash{Lang: "en"}, "", nil, false)
	for i := range doc.Steps {
		doc.Steps[i].Question, doc.Steps[i].Dwell = nil, 0
	}
	assets, err := standalone.ReadAssets(os.DirFS(filepath.Join(Root(t), "web")))
	if err != nil {
		t.Fatal(err)
	}
	o.Width, o.Height = 700, 600
	p := Open(t, Serve(t).Page("/lesson", doc.HTML(assets)+"<script>"+frozenTime+compareFrames+"</script>"), o)
	p.Wait(shownStep(1) + ` && window.pass`)
	return p, doc
}

// showsAfter lets time pass in a frozen file, and compares a diagram with shapes.
func showsAfter(p *Page, ms float64, within string, shapes []draw.Shape) {
	p.T.Helper()
	check := differenceFrom(within+" svg.wide", shapes, svgwriter.Options{Inherit: true, Prefix: "reference"})
	if diff := Eval[string](p, fmt.Sprintf(`pass(%v).then(() => %s)`, ms, check)); diff != "" {
		p.T.Errorf("%s: %s", Eval[string](p, `document.title + " at " + now`), diff)
	}
}

func TestAStandaloneFileHasTheFramesOfTheDiagram(t *testing.T) {
	t.Parallel()
	const tick = 173.0
	for _, id := range animatedLessons {
		p, doc := openFrozen(t, id, Options{})
		for _, step := range doc.Steps[1:] {
			p.Key(kb.ArrowRight)
			for ms := tick; ms < diagram.Total(step.Wide.Moves); ms += tick {
				showsAfter(p, tick, ".shown", diagram.At(step.Wide.Shapes, step.Wide.Moves, ms))
			}
		}
		for _, step := range slices.Backward(doc.Steps[1:]) {
			p.Key(kb.ArrowLeft)
			if ms := diagram.Total(step.Wide.Moves) - tick; ms > 0 {
				showsAfter(p, tick/2, ".rewinding", diagram.At(step.Wide.Shapes, step.Wide.Moves, ms))
			}
		}
	}
}

func TestAStandaloneFileFinishesItsMotion(t *testing.T) {
	t.Parallel()
	p, doc := openFrozen(t, "dirty-and-processing", Options{})
	second, third := doc.Steps[1].Wide, doc.Steps[2].Wide
	press(p, "#next")
	press(p, "#next")
	showsAfter(p, 0, ".shown", diagram.MarkLastTrip(second.Shapes, second.Moves))
	press(p, "#play")
	showsAfter(p, 50, ".shown", diagram.At(third.Shapes, third.Moves, 50))
	Eval[float64](p, `pass(5000)`)
	p.Wait(shownStep(4))

	p, _ = openFrozen(t, "dirty-and-processing", Options{ReducedMotion: true})
	press(p, "#next")
	showsAfter(p, 0, ".shown", diagram.MarkLastTrip(second.Shapes, second.Moves))
}

func TestAStandaloneFileMarksTheKeyOfAToken(t *testing.T) {
	t.Parallel()
	p, _ := openFrozen(t, "dirty-and-processing", Options{})
	const token, word = `document.querySelector(".shown svg.wide [data-key=a]")`, `document.querySelector(".shown .caption [data-key=a]")`
	at := Eval[[]float64](p, `document.fonts.ready.then(() => `+token+`.getBoundingClientRect()).then((r) => [r.x + r.width / 2, r.y + r.height / 2])`)
	p.Move(at[0], at[1])
	p.Wait(`tip.textContent === "a" && ` + word + `.matches(".marked") && getComputedStyle(` + word + `).color === getComputedStyle(` + token + `).fill`)
	p.Shot("standalone-key")
	p.Move(1, 1)
	p.Wait(`!tip.checkVisibility() && !document.querySelector(".marked")`)
}
