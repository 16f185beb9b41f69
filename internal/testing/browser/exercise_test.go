//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/scenarios"
)

// From the course to the goal and back to the core path, by what a reader presses.
func TestAnExerciseIsReachedAndTickedInTheCourse(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=course&lang=en", Options{ReducedMotion: true})
	p.Wait(`document.querySelector('[data-exercise=owed-while-held]')`)
	Eval[bool](p, `(document.querySelector('[data-exercise=owed-while-held]').click(), true)`)
	p.Wait(`location.hash.includes('ex=owed-while-held')`)
	p.Ready()
	has(p, "[data-role=goal]", "mark a dirty again")
	p.Wait(`!document.querySelector('[data-act=shutdown], [data-act=more-queue]') && document.querySelector('[data-act=anew]').disabled`)
	p.Click("hint")
	has(p, ".exercise ol", "The processing set holds")
	has(p, "[data-act=hint]", "Hint 2 of 3")
	p.Click("add")
	at(p, 1, 1, "en")
	p.Click("get-W1")
	at(p, 2, 2, "en")
	has(p, "[data-role=used]", "Calls: 2")
	p.Click("add")
	has(p, "[data-role=reached]", "Solved. Calls: 3.")
	has(p, "[role=status]", "Solved. Calls: 3.")
	has(p, ".explanation", "so the change is not lost")
	p.Click("anew")
	at(p, 0, 0, "en")
	p.Click("solve")
	at(p, 3, 3, "en")
	has(p, "[data-role=reached]", "This is one solution.")
	p.Key(kb.ArrowLeft)
	at(p, 2, 3, "en")
	Eval[bool](p, `(document.querySelector('[data-act=next-exercise]').click(), true)`)
	p.Wait(`location.hash.includes('s=` + corepath.Next(scenarios.Find("dirty-and-processing")).ID + `')`)
	Eval[bool](p, "(location.hash = 'p=course&lang=en') !== ''")
	p.Wait(`document.querySelectorAll('.exercises .tick[role=img]').length === 1 && document.querySelector('[data-exercise=owed-while-held] .tick').innerText === '✓'`)
	p.Click("forget")
	p.Wait(`document.querySelectorAll('.exercises .tick[role=img]').length === 0`)
}
