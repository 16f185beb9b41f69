//go:build browser

package browser

import "testing"

// lineInView is true if the highlighted line has a number, and nothing covers it or scrolls it away.
func lineInView(number string) string {
	return `(() => { const n = document.querySelector('.source .current small'); if (n?.textContent !== '` + number + `') return false;
		const r = n.getBoundingClientRect(); return document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2) === n })()`
}

func TestNextLineKeepsTheLineAndTheDiagramInView(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	for _, c := range []struct {
		link          string
		width, height int64
		isBelow       bool
	}{{"", 1366, 768, false}, {"&lang=zh", 390, 844, true}, {"&embed&code=client-go", 700, 760, true}} {
		p := Open(t, site.URL+"/#s=dirty-and-processing&step=3"+c.link, Options{Width: c.width, Height: c.height, ReducedMotion: true}).Ready()
		p.Wait(`document.querySelector('.source .current')?.innerText.includes('W1') === true`)
		Eval[bool](p, `(document.querySelector('[data-act=next-line]').scrollIntoView({block: 'center'}), true)`)
		p.Click("next-line")
		p.Wait(lineInView("247"))
		p.Settle()
		processingX, processingY := tokenAt(p, "a")
		p.Key("nnnn")
		p.Wait(lineInView("263"))
		p.Settle()
		if bothX, bothY := tokenAt(p, "a"); bothX >= processingX || bothY < 0 {
			t.Errorf("%d px: the key went from %.0f,%.0f to %.0f,%.0f, want it in view and in the dirty set at its left", c.width, processingX, processingY, bothX, bothY)
		}
		isBelow := Eval[bool](p, `document.querySelector('.source-lines').getBoundingClientRect().top >= stage.getBoundingClientRect().bottom`)
		if isBelow != c.isBelow || Eval[bool](p, `document.documentElement.scrollWidth > innerWidth`) {
			t.Errorf("%d px: the listing is below the diagram: %v, or the page scrolls sideways", c.width, isBelow)
		}
		p.Click("previous-line")
		p.Wait(`location.hash.includes('line=Typed.Add%3A233')`)
		p.Click("unfold-source")
		p.Wait(`document.querySelector('.source-lines').children.length === 25`)
	}
}
