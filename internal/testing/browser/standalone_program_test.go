//go:build browser

package browser

import (
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestAProgramsFigureLeadsIntoClientGoAndBack(t *testing.T) {
	t.Parallel()
	const (
		ownLine   = `document.querySelector(".shown .code .focus")`
		showsOwn  = ownLine + `.checkVisibility() && !document.querySelector("#source").checkVisibility()`
		showsGet  = `document.querySelector("#source").checkVisibility() && document.querySelector("#source .lines").textContent.includes(") Get() (")`
		fitsWidth = `document.documentElement.scrollWidth <= innerWidth`
	)
	path, _, _ := standaloneFile(t, filepath.Join(Root(t), "internal/cli/render/testdata/programs-v1/queue"))
	for _, width := range []int64{390, 1000} {
		p := Open(t, "file://"+path+"#step=3", Options{Width: width, Height: 820, Before: axeSource(t)})
		p.Wait(shownStep(3) + ` && !document.querySelector(".shown .code > button")`) // Len has no listing
		p.Key(kb.ArrowRight)
		p.Wait(shownStep(4) + ` && ` + showsOwn + ` && ` + ownLine + `.textContent.endsWith("q.Get()returns shop/cart") && ` + fitsWidth)
		if found := p.violations(); len(found) > 0 {
			t.Errorf("axe-core finds %q", found)
		}
		press(p, ".shown .code > button")
		p.Wait(showsGet)
		press(p, "#source .bar > :last-child")
		p.Wait(showsOwn)
		press(p, ".shown .code > button")
		p.Key(kb.ArrowRight)
		p.Wait(shownStep(5) + ` && ` + showsOwn)
	}
}

func TestAProgramsListingScrollsOnlyToReachTheCurrentLine(t *testing.T) {
	t.Parallel()
	const (
		top       = `document.querySelector(".shown .lines").scrollTop`
		isVisible = `(([box, line]) => line.top >= box.top - 1 && line.bottom <= box.bottom + 1)(
			[".shown .lines", ".shown .focus"].map((s) => document.querySelector(s).getBoundingClientRect()))`
	)
	path, _, _ := standaloneFile(t, filepath.Join(Root(t), "internal/cli/render/testdata/programs-v1/fake"))
	p := Open(t, "file://"+path+"#step=1", Options{Width: 1366, Height: 500})
	moves, before := 0, 0.0
	const steps = 20
	for n := 1; n <= steps; n++ {
		p.Wait(shownStep(n) + ` && ` + isVisible)
		if now := Eval[float64](p, top); now != before {
			moves, before = moves+1, now
		}
		p.Key(kb.ArrowRight)
	}
	if moves < 2 || moves > steps/2 {
		t.Errorf("the listing moved in %d of %d steps", moves, steps)
	}
}
