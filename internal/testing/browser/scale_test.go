//go:build browser

package browser

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/core/sim"
)

// crowd is a recorded run of n keys in the queue, with workers at work on some.
func crowd(t *testing.T, n int) string {
	t.Helper()
	w, err := sim.New(sim.Config{Workers: []string{"W1", "W2", "W3", "W4"}})
	if err != nil {
		t.Fatal(err)
	}
	do := func(c sim.Command) {
		t.Helper()
		if err := w.Do(c); err != nil {
			t.Fatal(err)
		}
	}
	for i := range n {
		do(sim.Command{Verb: "Add", Key: fmt.Sprintf("shop/pod-%05d", i)})
	}
	for i := range 12 {
		worker := fmt.Sprintf("W%d", i%4+1)
		if i >= 4 {
			do(sim.Command{Verb: "fail", Actor: worker})
		}
		do(sim.Command{Verb: "Get", Actor: worker})
	}
	var b bytes.Buffer
	if err := w.Recorder().WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// tenThousandKeys opens a trace of 10,000 keys at its last step.
func tenThousandKeys(t *testing.T) *Page {
	t.Helper()
	p := Open(t, Serve(t).URL+"/#p=play", Options{WebGL: true}).Ready()
	open(p, "crowd.json", crowd(t, 10_000), true)
	p.Wait(`location.hash.includes("trace")`)
	p.Key(kb.End)
	p.Wait(`+document.querySelector('table.state').getAttribute('aria-rowcount') > 10000`)
	p.Settle()
	return p
}

// stepBackAndForth plays four steps to their end.
func stepBackAndForth(p *Page) {
	p.T.Helper()
	for _, act := range []string{"back", "step", "back", "step"} {
		p.Click(act)
		p.Settle()
	}
}

// Ten thousand keys stay usable: steps move, a picture that stands costs nothing, and the table has
// the rows that are seen and no others.
func TestTenThousandKeysStayUsable(t *testing.T) {
	p := tenThousandKeys(t)
	for _, lang := range []string{"zh", "en"} { // numbers of five digits leave room for the speed
		p.Click("lang")
		p.Wait(`document.documentElement.lang.startsWith('` + lang + `') && document.querySelector('[data-act=lang]').lang !== '` + lang + `'`)
		if out := Eval[[]string](p, `[...document.querySelectorAll('.under > *')].filter(e => e.getBoundingClientRect().height > 28 || e.getBoundingClientRect().right > document.querySelector('.buttons').getBoundingClientRect().right + 1).map(e => e.innerText)`); len(out) > 0 {
			t.Errorf("%s: under the buttons %q do not fit one line", lang, out)
		}
	}
	p.Shot("many-steps")

	if n := Eval[int](p, `document.querySelectorAll('table.state tr[data-row]').length`); n == 0 || n > 60 {
		t.Errorf("the table of 10,000 keys has %d rows, want those that are seen", n)
	}
	Eval[bool](p, `(document.querySelector('table.state tr[data-row]').mine = true)`)
	Eval[bool](p, `(window.changes = 0, new MutationObserver(l => changes += l.length).observe(document.querySelector('table.state'), {subtree: true, childList: true}), true)`)

	rests(p, "10,000 keys")

	draws := p.Meter().Draws
	stepBackAndForth(p)
	if frames := p.Meter().Draws - draws; frames < 4 {
		t.Fatalf("four steps drew %d frames, want motion", frames)
	}

	if !Eval[bool](p, `[...document.querySelectorAll('table.state tr[data-row]')].some(r => r.mine)`) {
		t.Error("the table's rows were built anew by a step")
	}
	if n := Eval[int](p, `changes`); n > 600 {
		t.Errorf("four steps changed the table's elements %d times, want a few", n)
	}
	Eval[bool](p, `(document.querySelector('.rows').scrollTop = 5000 * 32, true)`)
	p.Wait(`+document.querySelector('table.state tr[data-row]').getAttribute('aria-rowindex') > 4000`)
	if n := Eval[int](p, `document.querySelectorAll('table.state tr[data-row]').length`); n > 60 {
		t.Errorf("scrolled, the table has %d rows", n)
	}
	p.Move(560, 520)
	scrub(p, "s.max / 2")
	p.Wait(`+document.querySelector('table.state').getAttribute('aria-rowcount') < 6000`)
}
