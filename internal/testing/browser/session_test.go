//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestSkipLinkEscapeScrollAndLanguage(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&step=3", Options{ReducedMotion: true}).Ready()
	p.Key(kb.Tab)
	p.Wait(`document.activeElement.dataset.act === 'skip' && document.activeElement.getBoundingClientRect().top >= 0`)
	p.Key(kb.Enter)
	p.Wait(`document.activeElement.matches('main.player')`)

	p.Click("about")
	p.Click("lesson-menu")
	p.Click("menu-orders")
	p.Wait(`document.querySelector('.orders').open`)
	p.Key(kb.Escape)
	p.Wait(`!document.querySelector('.orders').open`)

	p.Wait(`(document.querySelector('.rest').scrollTop = 100, document.querySelector('.rest').scrollTop > 0)`)
	Eval[bool](p, `(location.hash = 's=forget-and-done&step=3') !== ''`)
	has(p, ".kick", "Forget is not Done")
	p.Wait(`document.querySelector('.rest').scrollTop === 0`)

	p.Click("lang")
	p.Wait(`location.hash.includes('lang=zh')`)
	Eval[bool](p, `(history.replaceState(null, '', '#s=forget-and-done'), true)`)
	p.Do(chromedp.Reload())
	p.Ready().Wait(`document.documentElement.lang === 'zh-Hans' && !location.hash.includes('lang')`)
}
