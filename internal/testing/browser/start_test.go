//go:build browser

package browser

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	starthere "github.com/informerscope/informerscope/internal/screen/start"
)

const startNext = `(({x, y, width, height}) => [x + width / 2, y + height / 2])(document.querySelector(".start-next").getBoundingClientRect())`

func TestStartHereWorksBeforeAndAfterTheAppArrives(t *testing.T) {
	site := Serve(t)
	for _, o := range []Options{{Width: 1366, Height: 650}, {Width: 390, Height: 844}} {
		t.Run(fmt.Sprint(o.Width), func(t *testing.T) {
			o.Before = holdWasm
			p := Open(t, site.URL+"/#p=start&lang=en", o)
			has(p, ".start h2", "there are two")
			Eval[bool](p, "document.fonts.ready.then(() => true)")
			next := Eval[[]float64](p, startNext)
			if next[1] > float64(o.Height) {
				t.Errorf("Next is below the first screen, at %v", next)
			}
			p.ClickAt(next[0], next[1])
			has(p, ".start h2", "makes what exists match")
			p.Shot(fmt.Sprint("start-before-", o.Width))

			Eval[bool](p, "releaseWasm(), true")
			p.Wait(`!document.getElementById("boot") && document.activeElement.dataset.act === "start-next"`)
			has(p, ".start h2", "makes what exists match")
			if after := Eval[[]float64](p, startNext); !slices.EqualFunc(next, after, func(a, b float64) bool { return max(a-b, b-a) < 8 }) {
				t.Errorf("Next moves from %v to %v when the app takes over", next, after)
			}
			p.Click("start-delete")
			has(p, ".start-facts", "wants 3, found 3")
			p.Wait(`!document.querySelector(".start-pod[aria-disabled]") && document.activeElement.dataset.act === "start-delete"`)
			p.Shot(fmt.Sprint("start-after-", o.Width))
			for range starthere.Steps() {
				p.Key(kb.ArrowRight)
			}
			has(p, ".start h2", "level-triggered")
			p.Click("start-onward")
			p.Wait(`document.title.startsWith("Tour")`)
		})
	}
}

func TestStartHereFitsAtEverySize(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#p=start", Options{ReducedMotion: true, Before: layoutScript})
	p.Wait(`!document.getElementById("boot")`)
	for _, c := range []struct {
		link          string
		width, height int64
	}{{"lang=en", 1366, 650}, {"lang=en", 390, 844}, {"lang=zh&theme=dark", 390, 844}, {"lang=en", 640, 360}, {"lang=en&embed", 640, 360}} {
		p.Emulate(Options{Width: c.width, Height: c.height, DPR: 2, ReducedMotion: true})
		for n := range starthere.Steps() {
			name := fmt.Sprintf("start-%d-%s-%d", c.width, c.link[5:7], n)
			Eval[bool](p, fmt.Sprintf(`(location.hash = "p=start&step=%d&%s", true)`, n, c.link))
			p.Wait(fmt.Sprintf(`parseInt(document.querySelector(".start-controls > span").textContent) === %d`, n+1))
			if next := Eval[float64](p, `document.querySelector(".start-next").getBoundingClientRect().bottom`); next > float64(c.height) {
				t.Errorf("%s: Next is cut off, at %v", name, next)
			}
			for _, fault := range Eval[[]string](p, "layoutFaults()") {
				t.Errorf("%s: %s", name, fault)
			}
			p.Shot(name)
		}
	}
}
