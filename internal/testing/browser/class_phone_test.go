//go:build browser

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// attendeeFaults returns an expression that lists what is wrong with an attendee's phone. Each part must be in the
// window and clear of the controls. The options of a vote, and buttons that are part of a graph, are not controls.
func attendeeFaults(parts ...string) string {
	list := ""
	for _, part := range parts {
		list += fmt.Sprintf("%q,", part)
	}
	return `(() => {
		const faults = [], shown = selector => [...document.querySelectorAll(selector)].filter(e => e.checkVisibility());
		const bar = document.querySelector('.classbar').getBoundingClientRect();
		for (const part of [` + list + `]) {
			if (shown(part).length === 0) faults.push(part + ' is missing');
			for (const e of shown(part)) {
				const r = e.getBoundingClientRect();
				const isInside = r.top >= 0 && r.left >= 0 && r.right <= innerWidth + 1 && r.bottom <= innerHeight + 1;
				const isCovered = !e.closest('.classbar') && r.bottom > bar.top + 1 && r.right > bar.left + 1;
				if (!isInside || isCovered) faults.push(part + ' is not in view');
			}
		}
		const rows = [];
		for (const e of shown('.app :is(button, select, input, nav a):not(.skip, [data-answer], .over *, .front-pods *, .start-picture *)')) {
			const r = e.getBoundingClientRect();
			if (!rows.some(row => r.top < row.bottom && row.top < r.bottom)) rows.push(r);
			if (Math.min(r.width, r.height) < 40) faults.push(e.dataset.act + ' is too small');
		}
		if (rows.length !== 1) faults.push(rows.length + ' rows of controls');
		for (const label of shown('main svg text')) {
			const size = parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a;
			if (size < 12.95) faults.push(label.textContent + ' has ' + size + ' px');
		}
		return faults;
	})()`
}

func TestAnAttendeesPhoneHasOneRowOfControls(t *testing.T) {
	t.Parallel()
	url, _ := classServer(t)
	o := Options{Width: 1280, Height: 800, ReducedMotion: true, Allow: []string{"WebSocket connection"}}
	presenter := Open(t, url+"/#class=ABC234&lead=the-secret-of-the-presenter&s=dirty-and-processing&step=2&lang=en", o).Ready()
	o.Width, o.Height = 360, 740
	phone := Open(t, url+"/#class=ABC234&lang=en", o)
	resize := func(width, height int64) {
		o.Width, o.Height = width, height
		phone.Emulate(o)
		phone.Settle()
	}
	check := func(screen string, parts ...string) {
		t.Helper()
		phone.Wait(fmt.Sprintf("document.querySelector(%q)", parts[len(parts)-1]))
		for _, size := range [][2]int64{{844, 390}, {390, 844}, {360, 740}} {
			resize(size[0], size[1])
			if faults := Eval[[]string](phone, attendeeFaults(parts...)); len(faults) > 0 {
				t.Errorf("%s at %v: %q", screen, size, faults)
			}
		}
		phone.Shot("attendee-" + screen)
	}
	const graph, sentence = "#player .stage", "[data-role=headline]"
	const graphPlace = `JSON.stringify(document.querySelector('#player .stage').getBoundingClientRect())`

	check("step", graph, sentence, ".attendee [data-act=class-lost]")
	before := Eval[string](phone, graphPlace)
	keepsPlace := func(when string) {
		t.Helper()
		if got := Eval[string](phone, graphPlace); got != before {
			t.Errorf("%s moved the graph from %s to %s", when, before, got)
		}
	}
	presenter.Key(kb.PageDown)
	check("vote", graph, sentence, ".ask.voting > p", "[data-answer]")
	keepsPlace("the vote")
	Eval[bool](phone, `(document.querySelector('[data-answer]').click(), true)`)
	has(presenter, ".ask .hint", "1 of 1")
	presenter.Click("class-reveal")
	check("tally", graph, sentence, "[data-answer]", ".votes")
	presenter.Click("step")
	check("answer", graph, sentence, ".ask.done")
	keepsPlace("the answer")

	phone.Click("class-more")
	phone.Click("class-around")
	phone.Wait(`document.querySelector('.top').checkVisibility() && document.querySelector('[data-act=step]').checkVisibility()`)
	phone.Click("class-return")

	Eval[bool](presenter, `(location.hash = '#p=play&ex=owed-while-held&of=queue', true)`)
	check("exercise", graph, sentence, ".task", ".classbar .slot")
	phone.Click("class-more")
	phone.Click("hint")
	has(phone, ".exercise li", "The processing set")

	Eval[bool](presenter, `(location.hash = '#p=controller&rec=sample&tab=graph', true)`)
	check("recording", ".g-sentence", ".g-stage", ".g-stage text")

	Eval[bool](presenter, `(location.hash = '#p=quiz&of=class-queue&seed=1', true)`)
	check("quiz", "#quiz-still svg", "#quiz-so", "#quiz-question", ".quiz [data-answer]")
	phone.Click("lang")
	has(phone, "[data-act=lang]", "English")
}
