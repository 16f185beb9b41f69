//go:build browser

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestProjectedCodeIsLargeAndItsFoldsOpen(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=duplicate-children&step=0&present=1&code=1&predict=0&lang=en", Options{Width: 1366, Height: 768, ReducedMotion: true})
	p.Ready()
	const (
		pane     = `document.getElementById('loop-code')`
		isOpen   = pane + `.innerText.includes('IgnoreNotFound')`
		hasFocus = `document.activeElement.dataset.act === 'error-check'`
	)
	p.Wait(pane + `.querySelector('.row').getBoundingClientRect().height >= innerHeight / 24`)
	p.Click("error-check")
	p.Wait(isOpen + ` && ` + hasFocus)
	p.Key(kb.Enter)
	p.Wait(`!` + isOpen + ` && ` + hasFocus)
}

func TestAFoldOpensInAStandaloneFile(t *testing.T) {
	t.Parallel()
	path, _, _ := standaloneFile(t, "duplicate-children", "--from", "1", "--to", "3", "--code")
	p := Open(t, "file://"+path, Options{Width: 1100, Height: 600})
	const isOpen = `document.querySelector('.shown .lines').innerText.includes('IgnoreNotFound')`
	p.Wait(shownStep(1) + ` && !` + isOpen)
	Eval[bool](p, `(document.querySelector('.shown .lines button').focus(), true)`)
	p.Key(kb.Enter)
	p.Wait(isOpen + ` && document.activeElement.innerText.includes('r.Get(')`)
}
