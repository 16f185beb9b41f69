//go:build browser

package browser

import (
	"fmt"
	"image"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

func clickInPreview(p *Page, selector string) {
	p.T.Helper()
	at := Eval[[]float64](p, `(({x, y, width, height}) => [x + width / 2, y + height / 2])(document.querySelector("#boot `+selector+`").getBoundingClientRect())`)
	p.ClickAt(at[0], at[1])
}

func letTheAppTakeOver(p *Page) {
	p.T.Helper()
	Eval[bool](p, "releaseWasm(), true")
	p.Wait(`!document.getElementById("boot")`)
}

// changedBlocks counts the squares of an area whose mean brightness differs by more than antialiasing explains.
func changedBlocks(a, b image.Image, area image.Rectangle) (n int) {
	const side, threshold = 12, 0xffff / 5
	area = area.Intersect(a.Bounds())
	for y := area.Min.Y; y+side <= area.Max.Y; y += side {
		for x := area.Min.X; x+side <= area.Max.X; x += side {
			sum := 0
			for i := range side * side {
				_, before, _, _ := a.At(x+i%side, y+i/side).RGBA()
				_, after, _, _ := b.At(x+i%side, y+i/side).RGBA()
				sum += int(before) - int(after)
			}
			if max(sum, -sum) > threshold*side*side {
				n++
			}
		}
	}
	return n
}

func TestHomePreviewAndTheAppShowTheSameFrame(t *testing.T) {
	t.Parallel()
	const text = `["sentence", "counter"].map((name) => document.querySelector(".front-" + name).textContent).join()`
	const bounds = `(({left, top, right, bottom}) => [left, top, right, bottom].map(Math.round))(document.querySelector(".front-body").getBoundingClientRect())`
	site := Serve(t)
	for _, c := range []struct {
		name, link string
		o          Options
	}{
		{"wide", "", Options{Width: 1366, Height: 768, WebGL: true}},
		{"phone", "lang=zh", Options{Width: 390, Height: 844, Dark: true, ReducedMotion: true}},
		{"embed", "embed&p=home&theme=hc&sliders=workers,fail", Options{Width: 640, Height: 360}},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.o.Before = holdWasm
			p := Open(t, site.URL+"/#"+c.link, c.o)
			p.Wait(`informerscope.home && document.fonts.status === "loaded"`)
			if !c.o.ReducedMotion {
				p.Wait("informerscope.home.time() > 0")
				clickInPreview(p, "[data-act=pause]")
				Eval[bool](p, "informerscope.home.ms = 9240, informerscope.home.render(), true")
			}
			p.Wait("meter.pending === 0")
			before, said, box := p.Shot("takeover-"+c.name+"-before"), Eval[string](p, text), Eval[[4]int](p, bounds)
			letTheAppTakeOver(p)
			p.Settle()
			if got := Eval[string](p, text); got != said {
				t.Errorf("the app says %q, and the preview said %q", got, said)
			}
			if got := Eval[[4]int](p, bounds); got != box {
				t.Errorf("the graph moved from %v to %v", box, got)
			}
			if n := changedBlocks(before, p.Shot("takeover-"+c.name+"-after"), image.Rect(box[0], box[1], box[2], box[3])); n > 0 {
				t.Errorf("the picture changed in %d places", n)
			}
		})
	}
}

func TestHomePreviewKeepsInputs(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL, Options{Width: 1366, Height: 768, Before: holdWasm})
	p.Wait("informerscope.home?.time() > 0")
	clickInPreview(p, "[data-act=pause]")
	clickInPreview(p, "[name=fail]")
	chosen := Eval[string](p, `document.querySelector("[name=fail]").value`) + "%"
	clickInPreview(p, "[data-key=cart]")
	has(p, "label:has([name=fail])", chosen)
	has(p, ".front-counter", "when the app has loaded")
	p.Shot("takeover-inputs")

	letTheAppTakeOver(p)
	has(p, ".front-sentence", "because you clicked it")
	has(p, ".front-token", "cart")
	has(p, "label:has([name=fail])", chosen)
	p.Wait(`document.activeElement.dataset.key === "cart"`)
}

func TestHomePreviewWithoutTheApp(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#theme=dark", Options{Width: 1366, Height: 768, Before: holdWasm})
	p.Wait("informerscope.home?.time() > 0")
	show := p.Hide()
	p.Wait("meter.pending === 0")
	show()
	Eval[bool](p, "informerscope.home.ms = informerscope.home.recording.ms - 50, true")
	p.Wait(`meter.pending === 0 && document.querySelectorAll("#boot svg + svg > g").length > 5`) // the last frame stays

	windows := [][2]float64{{480, 479}, {479, 479}, {1366, 480}, {1366, 479}}
	for _, size := range demo.Sizes[:len(demo.Sizes)-1] {
		windows = append(windows, [2]float64{size.From, 800}, [2]float64{size.From - 1, 800})
	}
	for _, w := range windows {
		p.Emulate(Options{Width: int64(w[0]), Height: int64(w[1])})
		p.Wait(fmt.Sprintf(`innerWidth === %v && front.dataset.size === %q`, w[0], home.SizeFor(w[0], w[1]).Name))
	}

	clickInPreview(p, "[data-act=why]")
	p.Wait(`document.getElementById("boot-next") && !informerscope.home && location.hash.includes("theme=dark")`)
	Eval[bool](p, "history.back(), true")
	p.Wait(`informerscope.home && !document.getElementById("boot-next")`)
	clickInPreview(p, "[data-act=continue]")
	p.Wait(`document.querySelector("#boot-still[data-page=tour] > img")?.naturalWidth > 0`)
	Eval[bool](p, `location.hash = "p=start", true`)
	has(p, ".start h2", "there are two")

	Eval[bool](p, `location.hash = "names=web", true`) // the recording is of another run
	p.Wait(`informerscope.home?.time() === 0 && !document.querySelector("#boot svg:not(.icon)") && meter.pending === 0`)
	p.Shot("takeover-other-names")
}
