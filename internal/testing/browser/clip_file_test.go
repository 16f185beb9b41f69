//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestAClipFilePlaysFromDisk(t *testing.T) {
	t.Parallel()
	const slider, button, stage = `document.querySelector("#position")`, `document.querySelector("#play")`, `document.querySelector("#stage")`
	path, _, _ := standaloneFile(t, "sample", "--finding", "1", "--animate")
	p := Open(t, "file://"+path, Options{Width: 1000, Height: 700, Before: axeSource(t)})
	p.Wait(button + `.textContent === "Pause" && ` + slider + `.valueAsNumber > 100 && ` + stage + `.clientWidth > ` + stage + `.clientHeight`)
	has(p, "#stage", "Workqueue")
	Eval[bool](p, `(window.before = `+stage+`.innerHTML, `+slider+`.focus(), true)`)
	p.Key(kb.End)
	p.Wait(button + `.textContent === "Play" && ` + stage + `.innerHTML !== before`)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe-core finds %q", found)
	}
	press(p, "#play")
	p.Wait(slider + `.valueAsNumber < ` + slider + `.max`)
	if requests := Eval[int](p, `performance.getEntriesByType("resource").length`); requests != 0 {
		t.Errorf("the file made %d requests", requests)
	}

	p = Open(t, "file://"+path, Options{Width: 390, Height: 844, Dark: true, ReducedMotion: true})
	p.Wait(button + `.textContent === "Play" && ` + stage + `.ariaLabel.startsWith("web ") && ` + stage + `.clientWidth < ` + stage + `.clientHeight`)
	p.Wait(`getComputedStyle(document.body).backgroundColor === "rgb(16, 21, 28)" && document.documentElement.scrollWidth <= innerWidth`)
	p.Emulate(Options{Width: 640, Height: 360, ReducedMotion: true})
	p.Wait(stage + `.clientWidth === 640 && document.documentElement.scrollHeight <= innerHeight`)
}

func TestAReportEncodesAGIFWithItsOwnFonts(t *testing.T) {
	t.Parallel()
	p := Open(t, exportReport(t), Options{Width: 800, Height: 600})
	p.Wait(`window.informerscope?.running > 0`)
	got := Eval[string](p, `(async () => {
		const frames = [{ svg: '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><style></style><text y="15">web</text></svg>', ms: 50 }];
		const create = URL.createObjectURL;
		let drawn;
		URL.createObjectURL = (blob) => create(drawn = blob);
		const file = await informerscope.film({ kind: "gif", width: 40, height: 20, next: async () => frames.pop() });
		return await file.slice(0, 6).text() + " " + (await drawn.text()).includes("data:font/woff2");
	})()`)
	if got != "GIF89a true" {
		t.Errorf("got %q, want a GIF that was drawn with the fonts", got)
	}
}
