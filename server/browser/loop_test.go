//go:build browser

package browser

import "testing"

func TestControlLoopIsExploredAndFixed(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#program=sample&z=run+write%3Brun+handled&lang=en", Options{Width: 1280, Height: 800, ReducedMotion: true}).Ready()
	has(p, ".loop-why", "Owns(Pod)")
	has(p, "#loop-code .lit", "r.Create(")
	Eval[bool](p, axeSource(t)+";true")
	accessible := func() {
		t.Helper()
		for _, v := range p.violations() {
			t.Error(v)
		}
	}
	accessible()

	Eval[bool](p, `(document.querySelector('[aria-label="Open Pod informer"]').click(), true)`)
	p.Wait(`location.hash.includes('informer=Pod') && document.activeElement.id === 'loop-close'`)
	has(p, "table.state", "web-1")
	p.Click("loop-close")
	p.Wait(`document.activeElement.id === 'loop-why'`)

	Eval[bool](p, `(location.hash = 'ex=stop-the-loop&lang=en') !== ''`)
	p.Wait(`document.querySelector('#loop-editor')?.value.includes('For Widget') && document.querySelector('loop-editor .failed')`)
	Eval[bool](p, `(e => (e.value = e.value.replace('For Widget', 'For Wigdet'), e.dispatchEvent(new Event('input'))))(document.querySelector('#loop-editor'))`)
	p.Click("loop-apply")
	has(p, "loop-editor .failed", "Wigdet")
	accessible()
	p.Click("solve")
	p.Wait(`!document.querySelector('#loop-editor').value.includes('Wigdet') && !document.querySelector('loop-editor .failed')`)
}
