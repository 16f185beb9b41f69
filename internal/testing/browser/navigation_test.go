//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestTheReaderActsAndGoesOnAlongTheCorePath(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=control-loop&step=2", Options{Width: 1366, Height: 650, ReducedMotion: true}).Ready()
	has(p, ".top .where", "Core path · 3 of 16 · Next: Three adds")
	p.Click("turn-delay")
	has(p, headline, "the cache stays empty")
	p.Wait(`document.querySelector('#loop-tab-source').checkVisibility()`)
	p.Click("step")
	at(p, 2, 13, "en")
	p.Key(kb.End)
	p.Click("next")
	has(p, ".top .where", "Core path · 4 of 16")
}

// The order in which the slider gets its maximum and its value is random, so this test repeats.
func TestTheSliderKeepsAStepBeyondItsPreviousMaximum(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=play", Options{ReducedMotion: true}).Ready()
	const slider = `document.querySelector('[data-act=scrub]')`
	for range 8 {
		Eval[string](p, `location.hash = '#s=first-light&step=1'`)
		p.Wait(slider + `.max === '8' && ` + slider + `.value === '1'`)
		Eval[string](p, `location.hash = '#s=dirty-and-processing&step=9'`)
		p.Wait(slider + `.value === '9'`)
	}
}

// The stage has no size while the course is shown, and both lessons give it the same size.
func TestALessonOpenedFromTheCourseShowsItsOwnDiagram(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=control-loop", Options{Width: 1366, Height: 768, ReducedMotion: true})
	const diagram = `document.querySelector('#stage svg')?.textContent`
	p.Wait(diagram + `.includes('Widget')`)
	Eval[bool](p, `(location.hash = '#p=course', true)`)
	p.Wait(`document.querySelector('.course ol')`)
	p.Settle()
	p.Follow("s=forgotten-done")
	p.Wait(diagram + `.includes('needs a reconcile') && !` + diagram + `.includes('Widget')`)
}
