//go:build browser

package browser

import (
	"fmt"
	"image"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// slides lists the presented screens that are not lessons. Each has a selector for its graph, its sentence, and the
// controls that a teacher uses.
var slides = []struct{ link, graph, sentence, controls string }{
	{"p=home", "#front-stage", ".front-sentence", "[name=workers], .front-bar"},
	{"p=tour&step=heap", "#tour-stage", ".tour-sentences", ".tour-stops, .tour > h1, [role=switch], .tour-numbers, [data-act=next]"},
	{"p=tour&step=all", "#front-stage", ".front-sentence", ".tour-stops, [name=workers], [data-act=next]"},
	{"p=load", "#load-stage", "#load-answer", ".load-controls, [data-act=fix], [data-act=load-play]"},
	{"p=trace&src=pods.json", "#trace-stage", ".replayer-sentence", "[data-act=play], #replayer-timeline"},
	{"p=controller&rec=sample&tab=graph", ".g-stage", ".g-sentence", ".g-controls, [data-act=tab][data-value=evidence]"},
	{"p=controller&rec=sample", ".v-sequence", ".v-main > h1", ".v-found .v-finding, [data-act=play-finding]"},
	{"p=controller&rec=case-1", ".v-middle", ".v-main > h1", ".v-choices"},
	{"p=changes&rec=sample", ".c-scroll", ".v-main > h1", ".v-finding"},
	{"p=live", "#stage", "h1[data-role=headline]", "[data-act=step]"},
}

// measureSlide returns the size on the screen of the smallest text in the graph and in the sentence, and what does not fit.
const measureSlide = `((graph, sentence, controls) => {
	const smallest = (selector) => Math.min(...[...document.querySelectorAll(selector + ',' + selector + ' *')]
		.filter((el) => el.checkVisibility() && [...el.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && /[\p{L}\d]/u.test(node.data)))
		.map((el) => {
			const main = el.closest('main');
			const scale = el instanceof SVGElement ? Math.hypot(el.getScreenCTM().a, el.getScreenCTM().b) : main.getBoundingClientRect().width / main.offsetWidth;
			return parseFloat(getComputedStyle(el).fontSize) * scale;
		}), 1000);
	const faults = [];
	for (const el of [document.documentElement, ...document.querySelectorAll('main:not([hidden])')]) {
		if (el.scrollHeight > el.clientHeight + 1 || el.scrollWidth > el.clientWidth + 1) faults.push(el.localName + ' scrolls');
	}
	for (const selector of [graph, sentence, ...controls.split(', ')]) {
		const box = document.querySelector(selector)?.getBoundingClientRect();
		if (!box?.height || box.top < 0 || box.left < 0 || box.bottom > innerHeight + 1 || box.right > innerWidth + 1) faults.push(selector + ' is not on the screen');
	}
	return {Label: smallest(graph), Sentence: smallest(sentence), Faults: faults};
})(%q, %q, %q)`

func TestEveryPresentedScreenFitsAndIsLegible(t *testing.T) {
	t.Parallel()
	const legible, noText = 24, 1000
	type measures struct {
		Label, Sentence float64
		Faults          []string
	}
	site := Serve(t)
	site.File("/pods.json", 200, "application/json", ownedWatch())
	p := Open(t, site.URL+"/#p=course", Options{ReducedMotion: true, Before: quietScript + "quiet.pods = 5;"})
	for _, s := range slides {
		Eval[bool](p, fmt.Sprintf(`(location.hash = %q) !== ''`, s.link+"&present=1"))
		p.Wait(fmt.Sprintf(`document.querySelector('.slide, .present') && document.querySelector(%q)?.textContent && document.querySelector(%q)?.textContent`, s.graph, s.sentence))
		p.Wait(fmt.Sprintf(`document.querySelector(%q)`, s.controls)) // the previous screen can have the same graph
		for _, window := range [][2]int64{{1024, 768}, {1280, 720}, {1366, 768}, {1920, 1080}} {
			p.Emulate(Options{Width: window[0], Height: window[1], DPR: 1, ReducedMotion: true})
			p.Wait(fmt.Sprintf(`innerWidth === %d`, window[0]))
			p.Settle()
			got := Eval[measures](p, fmt.Sprintf(measureSlide, s.graph, s.sentence, s.controls))
			if len(got.Faults) > 0 {
				t.Errorf("%s at %v: %s", s.link, window, strings.Join(got.Faults, "; "))
			}
			if window[0] < 1920 {
				continue
			}
			t.Logf("%s: labels from %.1f px, sentence from %.1f px", s.link, got.Label, got.Sentence)
			if min(got.Label, got.Sentence) < legible || max(got.Label, got.Sentence) == noText {
				t.Errorf("%s: want text of at least %d px", s.link, legible)
			}
		}
	}
}

// The lessons program and the diagnosis program each have the keys.
func TestSlidesHaveThePresentersKeys(t *testing.T) {
	t.Parallel()
	for _, s := range []struct{ link, slider, play string }{
		{"p=home", "[name=workers]", "[data-act=pause]"},
		{"p=load", "[name=workers]", "[data-act=load-play]"},
		{"p=controller&rec=sample&tab=graph", ".g-playhead", "[data-act=graph-play]"},
	} {
		t.Run(s.link, func(t *testing.T) {
			p := Open(t, Serve(t).URL+"/#"+s.link, Options{Width: 1280, Height: 720})
			const isOff = `!location.hash.includes('present') && !document.querySelector('.slide') && !document.fullscreenElement`
			present := func() {
				p.Key("p")
				p.Wait(`location.hash.includes('present=1') && document.querySelector('.slide') && document.fullscreenElement`)
			}
			p.Wait(`!document.querySelector('#boot-still')`)
			p.Wait(`document.querySelector("` + s.play + `")?.title === "Pause"`)
			present()
			Eval[bool](p, fmt.Sprintf(`(document.querySelector(%q).focus(), true)`, s.slider))
			p.Key(kb.PageDown)
			p.Wait(`document.querySelector("` + s.play + `").title === "Play"`)
			const showsKey = `document.querySelector('.hud').checkVisibility({visibilityProperty: true})`
			if Eval[bool](p, showsKey) {
				t.Error("the name of the remote's key covers the graph")
			}

			p.Key("b")
			p.Wait(`document.querySelector('.blank').offsetWidth === innerWidth`)
			p.Key("x")
			p.Wait(`document.querySelector('.blank').hidden`)
			p.Key("s")
			p.Wait(`!spotlight.hidden && ` + showsKey)
			p.Wait(`!` + showsKey)
			p.Move(300, 200)
			p.Wait(`parseFloat(spotlight.style.getPropertyValue('--x')) === 300`)
			p.Key("s")
			p.Wait(`spotlight.hidden`)
			p.Key(kb.Escape)
			p.Wait(isOff)
			p.Wait(`document.querySelector("` + s.play + `").title === "Play"`) // a restart would play

			present()
			Eval[bool](p, `document.exitFullscreen().then(() => true)`)
			p.Wait(isOff)

			// In full screen the browser keeps Escape for itself. A link presents without full screen.
			Eval[bool](p, `(location.hash += '&present=1') !== ''`)
			p.Wait(`document.querySelector('.slide')`)
			p.Key("s")
			p.Wait(`!spotlight.hidden`)
			p.Key(kb.Escape)
			p.Wait(`spotlight.hidden && document.querySelector('.slide')`)
			p.Key(kb.Escape)
			p.Wait(isOff)
		})
	}
}

func TestAPresentedGraphRunsWithoutInputUnlessItIsHidden(t *testing.T) {
	t.Parallel()
	for _, page := range []string{"home", "tour"} {
		t.Run(page, func(t *testing.T) {
			p := Open(t, Serve(t).URL+"/#present=1&p="+page, Options{Width: 1280, Height: 720})
			const tokens = `document.querySelector('.slide .front-graph svg + svg')?.innerHTML`
			p.Wait(`!document.querySelector('#boot-still') && ` + tokens)
			for range 2 {
				p.Skip(2 * time.Minute)
				p.Wait(fmt.Sprintf(`%s !== %q`, tokens, Eval[string](p, tokens)))
			}
			if !Eval[bool](p, `document.querySelector('.front-resume').hidden`) {
				t.Error("the graph has stopped")
			}
			defer p.Hide()()
			// The browser holds back the frame that the graph has asked for.
			if from, to := meterWhileSkipping(p, time.Minute); to.Frames != from.Frames || to.Timers != from.Timers {
				t.Errorf("a hidden tab has had %d frames and %d timers", to.Frames-from.Frames, to.Timers-from.Timers)
			}
		})
	}
}

func TestASlidePaintsEveryPixelAndFollowsThePointer(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#present=1", Options{Width: 1280, Height: 720, WebGL: true, ReducedMotion: true})
	p.Wait(`!document.querySelector('#boot-still') && document.querySelector('#front-stage > canvas')`)
	p.Emulate(Options{Width: 1920, Height: 1080, DPR: 1, ReducedMotion: true})
	p.Wait(`(canvas => canvas.width > 1700 && Math.abs(canvas.width - canvas.getBoundingClientRect().width) < 2)(document.querySelector('#front-stage > canvas'))`)
	p.Settle()
	box := Eval[[]int](p, `(r => [r.right - 200, r.top, r.right, r.bottom].map(Math.round))(document.querySelector('#front-stage').getBoundingClientRect())`)
	p.Picture()
	if n := Colours(p.Shot("slide"), image.Rect(box[0], box[1], box[2], box[3])); n < 3 {
		t.Errorf("the right end of the stage has %d colours, so the graph does not fill it", n)
	}
	// Without the Pods' buttons, the stage itself finds the token under the pointer.
	at := Eval[[]float64](p, `(r => (document.querySelector('.front-pods').style.pointerEvents = 'none', [r.x + r.width / 2, r.y + r.height / 2]))(document.querySelector('.front-pods > :last-child').getBoundingClientRect())`)
	p.Move(at[0], at[1])
	p.Wait(`document.querySelector('.front-name').textContent === document.querySelector('.front-pods > :last-child').dataset.key`)
}
