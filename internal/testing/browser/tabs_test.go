//go:build browser

package browser

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// chooseDraft opens the draft whose row has a text.
func chooseDraft(p *Page, text string) {
	p.T.Helper()
	p.Click("drafts")
	row := `[...document.querySelectorAll('#drafts:popover-open [data-act=draft-open]')].find(b => b.textContent.includes(` + strconv.Quote(text) + `))`
	p.Wait(row)
	at := Eval[[]float64](p, `(r => [r.x + r.width / 2, r.y + r.height / 2])(`+row+`.getBoundingClientRect())`)
	p.ClickAt(at[0], at[1])
	p.Wait(editText + `.includes(` + strconv.Quote(text) + `) && !document.querySelector('#drafts:popover-open')`)
}

func TestTwoTabsKeepProgressAndDrafts(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	finish := func(p *Page, lesson string) {
		p.Follow("lang=en&s=" + lesson)
		walkToTheEnd(p)
		has(p, ".end:not([hidden])", "Completed.")
	}
	const progress = "[data-role=progress]"
	a := Open(t, site.URL+"/#p=course&lang=en", Options{ReducedMotion: true})
	has(a, progress, "0 of ")
	b, closeB := a.OpenTab(site.URL + "/#s=first-light&lang=en")
	finish(b.Ready(), "three-adds-one-job")
	has(a, progress, "1 of ")
	finish(a, "dirty-and-processing")
	b.Follow("p=course&lang=en")
	has(b, progress, "2 of ")

	b.Click("forget")
	a.Wait(`!localStorage['informerscope.done']`)
	finish(a, "first-light")
	has(b, progress, "1 of ")

	// The second tab opens the draft of the first, and both go on typing.
	a.Follow("p=edit")
	focusAfter(a, "")
	a.Key("Add payments/")
	b.Wait(`Object.values(localStorage).some(text => text.includes('Add payments/'))`)
	b.Follow("p=edit")
	b.Wait(inRich + `?.innerText === 'Add payments/'`)
	Eval[bool](b, `(`+inRich+`.focus(), true)`)
	b.Settle()
	b.Key(kb.End)
	for _, keys := range [][2]string{{"check", "ref"}, {"out", "unds"}} {
		a.Key(keys[0])
		b.Key(keys[1])
	}
	a.Wait(`document.querySelector("#drafts").textContent.includes("payments/refunds")`)
	closeB()
	wantEditorText(a, "Add payments/checkout")

	c, _ := a.OpenTab(site.URL + "/#p=edit")
	c.Wait(editText + `.startsWith('Add payments/')`)
	chooseDraft(c, "payments/checkout")
	chooseDraft(c, "payments/refunds")
	wantEditorText(c, "Add payments/refunds")
}

func TestTheEditorSaysThatItsDraftIsNotSaved(t *testing.T) {
	t.Parallel()
	const unsaved = `document.querySelector('.editor .unsaved').checkVisibility()`
	const refusesLocal = `{ const set = Storage.prototype.setItem;
		Storage.prototype.setItem = function (...all) { if (this === localStorage) throw new DOMException("full", "QuotaExceededError"); set.apply(this, all); } }
		if (!sessionStorage.seeded) Object.assign(sessionStorage, {seeded: 1, "informerscope.draft": "Add old", "informerscope.draft.earlier": "Add older"});`
	p := editor(t, "&lang=en", Options{Before: refusesLocal})
	wantEditorText(p, "Add old")
	p.Wait(unsaved)
	p.Reload()
	p.Wait(unsaved)
	wantEditorText(p, "Add old")
	chooseDraft(p, "older")

	p.Follow("predict=0&s=first-light&lang=en")
	p.Key(kb.ArrowRight)
	has(p, ".notice", "Your latest work is not saved")
}
