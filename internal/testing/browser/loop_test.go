//go:build browser

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestControlLoopIsExploredAndFixed(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#program=sample&z=run+write%3Brun+handled&lang=en", Options{Width: 1280, Height: 800, ReducedMotion: true}).Ready()
	p.Click("show-code")
	has(p, "#loop-code .lit", "r.Create(")
	Eval[bool](p, axeSource(t)+";true")
	accessible := func() {
		t.Helper()
		for _, v := range p.violations() {
			t.Error(v)
		}
	}
	accessible()
	Eval[bool](p, `(document.querySelector('#loop-tab-code').focus(), true)`)
	p.Key(kb.ArrowRight)
	p.Wait(`document.activeElement.id === 'loop-tab-source' && !!document.querySelector('[data-act=next-line]')`)
	accessible()
	p.Key(kb.ArrowRight)
	has(p, ".loop-why", "Owns(Pod)")
	p.Wait(`document.activeElement.id === 'loop-tab-why' && informerscope.where('badge:1')`)
	accessible()
	p.Key(kb.End)
	has(p, ".loop-state", "Pod informer")
	accessible()

	Eval[bool](p, `(document.querySelector('[aria-label="Open Pod informer"]').click(), true)`)
	p.Wait(`location.hash.includes('informer=Pod') && document.activeElement.id === 'loop-close'`)
	has(p, "table.state", "web-1")
	p.Click("loop-close")
	p.Wait(`document.activeElement.id === 'loop-panel'`)

	Eval[bool](p, `(location.hash = 'ex=stop-the-loop&lang=en') !== ''`)
	p.Wait(`document.querySelector('#loop-editor')?.value.includes('For Widget') && document.querySelector('loop-editor .failed')`)
	Eval[bool](p, `(e => (e.value = e.value.replace('For Widget', 'For Wigdet'), e.dispatchEvent(new Event('input'))))(document.querySelector('#loop-editor'))`)
	p.Click("loop-apply")
	has(p, "loop-editor .failed", "Wigdet")
	accessible()
	p.Click("solve")
	p.Wait(`!document.querySelector('#loop-editor').value.includes('Wigdet') && !document.querySelector('loop-editor .failed')`)
}

// The shapes of every step's subject are checked in package loop. This test checks that the page covers
// neither them nor the caption, and that the caption has the subject's colour.
func TestNothingCoversTheDiagramOrTheCaption(t *testing.T) {
	t.Parallel()
	const covered = `actions.settle().then(() => ['#stage', 'h1[data-role=headline]'].filter(q => {
		const e = document.querySelector(q), r = e.getBoundingClientRect();
		return [r.left + 9, r.left + r.width / 2, r.right - 9].some(x => [r.top + 9, r.top + r.height / 2, r.bottom - 9].some(y => !e.contains(document.elementFromPoint(x, y))));
	}).concat(layoutFaults()))`
	p := Open(t, Serve(t).URL+"/#s=owns", Options{ReducedMotion: true, Before: layoutScript}).Ready()
	for _, c := range []struct {
		w, h int64
		link string
	}{{1366, 768, "lang=en"}, {1366, 650, "lang=zh&theme=dark"}, {390, 844, "lang=en"}, {640, 360, "embed&lang=en"}} {
		check := func(what string) {
			t.Helper()
			name := fmt.Sprintf("subject-%dx%d-%s", c.w, c.h, what)
			if faults := Eval[[]string](p, covered); len(faults) > 0 {
				t.Errorf("%s: covered or clipped: %q", name, faults)
			}
			p.Shot(name)
		}
		p.Emulate(Options{Width: c.w, Height: c.h, DPR: 1, ReducedMotion: true})
		Eval[bool](p, `(location.hash = 's=owns&`+c.link+`') !== ''`)
		p.Wait(`document.querySelector('.app.loop:not([class*=tone-])')`)
		p.Follow("s=duplicate-children&step=0&" + c.link) // a new visit forgets the last answer
		Eval[bool](p, `(location.hash = 's=duplicate-children&step=3&`+c.link+`') !== ''`)
		p.Wait(`document.querySelector('.app.tone-dirty')`)
		check("step")
		p.Click("step")
		if c.w == 640 {
			p.Click("more")
			p.Click("show-code")
			p.Wait(`document.querySelector('.app.why-open')`)
		} else {
			p.Wait(`document.querySelector('.ask [data-answer]')`)
			check("question")
			Eval[bool](p, `(document.querySelector('.ask [data-answer]').click(), true)`)
		}
		p.Wait(`document.querySelector('.app.tone-err') && getComputedStyle(document.querySelector('h1 b')).color === getComputedStyle(document.querySelector('.lines .bug')).color`)
		check("answer")
	}
}
