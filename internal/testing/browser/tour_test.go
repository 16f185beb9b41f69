//go:build browser

package browser

import (
	"bytes"
	"fmt"
	"image/gif"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/screen/tour"
)

const (
	tourSwitch  = `document.querySelector(".tour [role=switch]")`
	tourPicture = `document.querySelector("#tour-stage").textContent`
)

var tourStops = []string{"informer", "queue", "dirty", "processing", "heap", "index", "all"}

func openTour(t *testing.T, link string, o Options) *Page {
	t.Helper()
	p := Open(t, Serve(t).URL+"/#"+link, o)
	p.Wait(`document.querySelector(".app #tour-stage > *")`)
	return p
}

func TestTheTourWorksByKeyboard(t *testing.T) {
	t.Parallel()
	p := openHome(t, Serve(t).URL+"/#p=home", Options{Width: 1366, Height: 768, ReducedMotion: true, Before: axeSource(t)})
	p.Click("continue")
	has(p, ".tour h1", "Why not poll")
	has(p, "#tour-stage", "does not know yet")
	focusHomeControl(p, "[data-act=next]")
	p.Key(kb.Enter)
	has(p, "#tour-stage", "The watch sent")
	p.Key(kb.Enter)
	has(p, ".tour > [role=status]", "need a queue")
	p.Key(kb.ArrowRight + kb.ArrowRight)
	has(p, "#tour-stage", "keys ahead")
	has(p, "#tour-notice", "client-go's workqueue always has a dirty set")
	rests(p, "a still")

	focusHomeControl(p, "[role=switch]")
	p.Key(" ")
	p.Wait(tourSwitch + `.ariaChecked === "true" && document.activeElement === ` + tourSwitch)
	has(p, "#tour-stage", "share one reconcile")
	has(p, ".tour-figure > [role=status]", "Measured with it: reconciles")
	p.Key(kb.Tab + kb.Enter)
	has(p, ".tour-numbers", "The same 10 changes")
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}

	p.Click("source")
	has(p, ".source", "q.dirty.Has(item)")
	Eval[bool](p, "history.back(), true")
	p.Wait(tourSwitch + `?.ariaChecked === "true" && location.hash.includes("step=dirty")`)
	p.Key(strings.Repeat(kb.ArrowRight, 7))
	p.Wait(`document.querySelector(".tour #front-stage > *") && document.querySelector(".tour [name=workers]")`)
	p.Key(kb.ArrowLeft)
	has(p, "#tour-stage", "visited 2, found 2")
}

func TestTheTourRunsOnlyWhileSomebodyWatches(t *testing.T) {
	runs := func(p *Page) { p.Wait(fmt.Sprintf("meter.triangles > %d", Eval[int](p, "meter.triangles")+1000)) }
	p := openTour(t, "p=tour&step=dirty", Options{WebGL: true, Width: 700, Height: 560})
	p.Wait(`document.querySelector("#tour-stage > canvas:only-child")`)
	runs(p)
	messages := Eval[int](p, "informerscope.settled()")
	runs(p)
	if n := Eval[int](p, "informerscope.settled()") - messages; n != 0 {
		t.Errorf("frames sent %d messages to the page", n)
	}
	p.Click("share")
	rests(p, "behind a dialog")
	p.Key(kb.Escape)
	runs(p)
	show := p.Hide()
	p.Skip(2 * time.Minute)
	show()
	runs(p)
	p.Skip(time.Minute)
	rests(p, "after a minute without input")
	p.Click("resume")
	runs(p)

	Eval[bool](p, `location.hash = "p=tour&step=all", true`) // Follow would wait until the graph stops
	p.Wait(`document.querySelector("#front-stage > canvas:only-child")`)
	homeRuns(p)
	p.Click("back")
	p.Wait(`document.querySelector("#tour-stage > canvas:only-child")`)
	p.Click("pause")
	rests(p, "paused")
}

// tourFaults lists what does not fit. Its argument selects the parts that must be on the first screen.
const tourFaults = `((parts) => {
	const faults = [...document.querySelectorAll(parts)].filter(e => e.getBoundingClientRect().bottom > innerHeight + 1).map(e => e.className + " is below the window");
	if (document.documentElement.scrollWidth > innerWidth) faults.push("the page is too wide");
	const svg = document.querySelector(".tour .stage > svg");
	if (svg.clientWidth < 0.96 * svg.viewBox.baseVal.width) faults.push("the graph is scaled down to " + svg.clientWidth);
	return faults;
})(%q)`

func TestEveryStopOfTheTourFits(t *testing.T) {
	t.Parallel()
	p := openTour(t, "p=tour", Options{ReducedMotion: true})
	for _, c := range []struct {
		link, parts   string
		width, height int
	}{
		{"", ".tour", 1366, 768},
		{"", ".tour-turn, .tour-switch, .tour-numbers, .tour-figure > .front-graph", 390, 844},
		{"", ".tour-turn, .tour-switch, .tour-numbers", 390, 664}, // less the browser's bars
		{"", ".tour-turn, .tour-switch, .tour-numbers", 640, 360},
		{"embed&", ".tour:not([data-stop=all])", 640, 360},
		{"embed&", ".tour", 374, tour.EmbedHeight(374)},
		{"embed&", ".tour", 599, tour.EmbedHeight(599)},
		{"embed&", ".tour", 600, tour.EmbedHeight(600)},
		{"embed&", ".tour", 640, tour.EmbedHeight(640)},
		{"embed&", ".tour", 939, tour.EmbedHeight(939)},
		{"embed&", ".tour", 940, tour.EmbedHeight(940)},
		{"embed&", ".tour", 1279, tour.EmbedHeight(1279)},
		{"embed&", ".tour", 1340, tour.EmbedHeight(1340)},
	} {
		p.Emulate(Options{Width: int64(c.width), Height: int64(c.height), ReducedMotion: true})
		for _, lang := range []string{"en", "zh"} {
			for _, stop := range tourStops {
				p.Follow(c.link + "p=tour&step=" + stop + "&lang=" + lang)
				p.Wait(`document.querySelector(".tour[data-stop=` + stop + `] .stage > svg")`)
				if faults := Eval[[]string](p, fmt.Sprintf(tourFaults, c.parts)); len(faults) > 0 {
					t.Errorf("%s%s in %s at %d×%d: %q", c.link, stop, lang, c.width, c.height, faults)
				}
			}
		}
	}
}

func TestAHostPageShowsAStopOfTheTour(t *testing.T) {
	t.Parallel()
	p := article(t, "", `<informer-scope id="stop" p="tour" step="heap" motion="none" loading="eager"></informer-scope>`)
	const client = `document.getElementById("stop").client`
	Eval[bool](p, `document.getElementById("stop").scrollIntoView(), true`)
	p.Wait(client)
	if got := Eval[string](p, client+".getState().then(s => s.narration)"); !strings.Contains(got, "db: 8 failures") {
		t.Errorf("the state is %q", got)
	}
	if got := Eval[string](p, client+".step().then(() => "+client+".getState()).then(s => s.narration)"); !strings.Contains(got, "db: 9 failures") {
		t.Errorf("after a step, the state is %q", got)
	}
}

func TestAStopOfTheTourIsSavedAsAClip(t *testing.T) {
	t.Parallel()
	p := openTour(t, "p=tour&step=queue", Options{ReducedMotion: true, Before: taken})
	p.Click("share")
	p.Click("film-svg")
	name, svg := bytesOf(p, 1)
	if name != "informerscope-tour-queue-clip.svg" || !bytes.Contains(svg, []byte("<animateTransform")) || !bytes.Contains(svg, []byte("For comparison only")) {
		t.Errorf("%s has %d bytes", name, len(svg))
	}
	p.Click("film-html")
	_, html := bytesOf(p, 2)
	path := filepath.Join(t.TempDir(), "clip.html")
	if err := os.WriteFile(path, html, 0o644); err != nil {
		t.Fatal(err)
	}
	phone := Open(t, "file://"+path, Options{Width: 390, Height: 844, ReducedMotion: true})
	has(phone, "#stage", "3 notifications")
	phone.Wait(`stage.clientWidth < stage.clientHeight`)

	p.Click("film-gif")
	_, data := bytesOf(p, 3)
	if film, err := gif.DecodeAll(bytes.NewReader(data)); err != nil || len(film.Image) < 100 {
		t.Errorf("the GIF has %d bytes: %v", len(data), err)
	}
}
