//go:build browser

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
)

// walkToTheEnd steps through the lesson that is open, and answers its questions.
func walkToTheEnd(p *Page) {
	p.T.Helper()
	p.Ready()
	for step := 1; step <= 20; step++ {
		if Eval[bool](p, "document.querySelector('[data-act=step]').disabled") {
			return
		}
		p.Click("step")
		arrived := fmt.Sprintf("document.querySelector('[data-role=position]').textContent.includes('step %d of ')", step)
		p.Wait(arrived + " || document.querySelector('#question')")
		if !Eval[bool](p, arrived) {
			p.Key("1")
			p.Wait(arrived)
		}
	}
	p.T.Error("the lesson does not end after 20 steps")
}

func TestALessonLeadsToTheNextAndTheCourseRemembersIt(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/#s=three-adds-one-job&lang=en", Options{ReducedMotion: true})
	walkToTheEnd(p)
	if text := Eval[string](p, "document.querySelector('.end:not([hidden])').innerText + document.querySelector('[data-act=next]').innerText"); !strings.Contains(text, "1 of ") || !strings.Contains(text, "One key, ") {
		t.Errorf("at the end stands %q, want how many are done, and the next title", text)
	}
	p.Wait("document.activeElement.dataset.act === 'next'")
	p.Click("next")
	p.Wait("location.hash.includes('s=dirty-and-processing')")

	Eval[bool](p, "(location.hash = 'p=course&lang=en') !== ''")
	p.Wait("document.querySelector('[data-role=progress]')?.innerText.startsWith('1 of ')")
	if n := Eval[int](p, "document.querySelectorAll('.course li .tick[role=img]').length"); n != 1 {
		t.Errorf("%d lessons are ticked, want 1", n)
	}

	// A search finds in any case; what finds nothing says so.
	search := func(q string) {
		Eval[bool](p, "(() => { const f = document.getElementById('find'); f.value = '"+q+"'; return f.dispatchEvent(new Event('input')) })()")
	}
	search("WATCH CLOSE")
	p.Wait("document.querySelector('.course .hits') && !document.querySelector('.course section')")
	if id := Eval[string](p, "document.querySelector('.course li a').dataset.lesson"); id != "watch-ends" {
		t.Errorf("the search found %s, want watch-ends", id)
	}
	search("<i>pizza</i>")
	p.Wait("document.querySelectorAll('.course li').length === 0 && document.querySelector('.course [role=status]').innerText.includes('<i>pizza</i>')")
	search("")

	p.Click("forget")
	p.Wait("document.querySelector('[data-role=progress]').innerText.startsWith('0 of ')")
	if kept := Eval[string](p, "localStorage.getItem('informerscope.done') ?? 'none'"); kept != "none" {
		t.Errorf("after the reset the browser keeps %q", kept)
	}
	p.Click("undo-reset")
	p.Wait("document.querySelector('[data-role=progress]').innerText.startsWith('1 of ') && localStorage.getItem('informerscope.done').includes('three-adds-one-job:')")
}

func TestHeaderSearchOpensTheMatchingStep(t *testing.T) {
	t.Parallel()
	o := Options{Width: 1280, Height: 800, ReducedMotion: true}
	p := Open(t, Serve(t).URL+"/#s=three-adds-one-job&lang=en", o).Ready()
	p.Wait("document.title.startsWith('Three adds, ')")
	p.Shot("first-step")
	const focused, closed = "document.activeElement.id === 'search'", "document.querySelector('#lookup').matches(':empty:not([open])')"
	p.Shortcut('/')
	p.Wait(focused)
	p.Key("CreateOrUpdate")
	p.Wait("document.querySelector('#lookup .hits [data-topic]')?.innerText.startsWith('What do CreateOrUpdate')")
	p.Click("lookup-close")
	p.Wait(closed)

	p.Click("search")
	p.Wait(focused)
	p.Key("409") // replaces the selected query
	p.Wait("document.querySelector('#lookup .hits a').href.includes('s=conflict&step=3') && document.activeElement.value === '409'")
	has(p, "#lookup .hits mark", "409")
	p.Shot("search-results")
	Eval[bool](p, "(document.querySelector('#lookup .hits a').click(), true)")
	p.Wait(closed + " && location.hash.includes('s=conflict&step=3') && document.title.includes('The object has been modified')")

	p.Click("glossary")
	p.Wait(fmt.Sprintf("document.querySelectorAll('#lookup[open] dt').length === %d", len(scenarios.Glossary())))
	p.Shot("glossary")
	p.Key(kb.Escape)
	p.Wait(closed + " && document.activeElement.dataset.act === 'glossary'")

	p.Shortcut('/')
	p.Wait(focused)
	p.Key("1.2")
	p.Shortcut('\r') // the Glossary button gets the focus back, and must not be pressed
	p.Wait(closed + " && document.title.startsWith('One key, ')")
}

// A link may open a lesson at its last step: that says so, and calls nothing done that the reader
// has not been through.
func TestALinkToTheLastStepDoesNotSayDone(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&lang=en&predict=0&step=99", Options{ReducedMotion: true}).Ready()
	end := "document.querySelector('.end:not([hidden]) p').innerText"
	p.Wait("document.querySelector('.end:not([hidden]) p')")
	if text := Eval[string](p, end); !strings.HasPrefix(text, "This is the last step. 0 of ") {
		t.Errorf("a link to the last step is met with %q, want that it is the last one, and 0 done", text)
	}
	p.Click("back")
	p.Wait("document.querySelector('.end').hidden")
	p.Click("step")
	p.Wait("document.querySelector('.end:not([hidden]) p')")
	has(p, ".end:not([hidden])", "take every step and answer every question")
	p.Click("resume")
	p.Wait("document.querySelector('[data-role=position]').textContent.includes('step 0 of ')")
	walkToTheEnd(p)
	p.Wait("document.querySelector('.end:not([hidden]) p')")
	if text := Eval[string](p, end); !strings.HasPrefix(text, "✓ Completed. 1 of ") {
		t.Errorf("after every step, the end says %q, want done, and 1 done", text)
	}
}

func TestSourcesAreLinksThatGiveNothingAway(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=touching-the-cache&lang=en", Options{ReducedMotion: true})
	p.Ready()
	p.Click("about")
	p.Wait("document.querySelector('.about')")
	got := Eval[string](p, "[...document.querySelectorAll('.about .links a[target=_blank]')].map(a => a.rel + ' ' + a.href).join('\\n')")
	if want := "noopener noreferrer https://github.com/kubernetes/kubernetes/issues/27784"; !strings.Contains(got, want) || strings.Count(got, "noopener") != 4 {
		t.Errorf("the sources are\n%s\nwant 4 of them, with %q", got, want)
	}
	proof, _ := scenarios.Find("touching-the-cache").Verified(sim.Newest())
	const is = "document.querySelector('.about .badge')"
	if badge, want := Eval[string](p, is+".innerText"), "verified on "+proof.On(); badge != want || !strings.Contains(want, " … ") {
		t.Errorf("the badge says %q, want %q, a range", badge, want)
	}
	if to := Eval[string](p, is+".rel+' '+"+is+".href"); !strings.HasPrefix(to, "noopener noreferrer https://") || !strings.HasSuffix(to, "docs/versions.md") {
		t.Errorf("the badge leads to %q, want the table of versions", to)
	}
}

func TestTheGalleryDrawsEveryLesson(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=gallery&lang=zh", Options{})
	p.Wait("document.querySelectorAll('.cards a').length > 35 && [...document.querySelectorAll('.cards .still')].every(e => e.querySelector('svg *'))")
	// On a phone the gallery is higher than any screen that WebGL gives: the hidden stage must
	// not take its size.
	narrow := Open(t, Serve(t).URL+"/#p=gallery&lang=en", Options{WebGL: true, Width: 390, Height: 844, DPR: 2})
	narrow.Wait("document.documentElement.scrollHeight > 9000 && [...document.querySelectorAll('.cards .still')].every(e => e.querySelector('svg *'))")
	narrow.Wait("document.body.clientHeight < 100")
	if wide := Eval[bool](p, "document.documentElement.scrollWidth > innerWidth"); wide {
		t.Error("the gallery is wider than the window")
	}
}

func TestAnAnswerIsExplained(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=watch-ends&step=2&lang=en", Options{ReducedMotion: true})
	p.Ready()
	p.Click("step")
	p.Wait("document.querySelectorAll('.ask:not([hidden]) [data-answer]').length === 3")
	Eval[bool](p, "[...document.querySelectorAll('.ask:not([hidden]) [data-answer]')].find(b => b.innerText.includes('in case it missed')).click() ?? true")
	p.Wait("document.querySelectorAll('.ask.done:not([hidden]) .why').length === 2")
	// In another language it is the same answer.
	p.Click("lang")
	p.Wait("document.querySelector('.ask.done:not([hidden])').innerText.includes('rv 20') && document.querySelector('.ask.done .why em').innerText.includes('LIST')")
	p.Wait("document.documentElement.lang === 'zh-Hans' && document.querySelector('[data-act=lang]').lang === 'en'")
	p.Click("lang") // and there is a way back
	p.Wait("document.documentElement.lang === 'en'")
}
