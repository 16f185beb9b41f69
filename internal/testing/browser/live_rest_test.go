//go:build browser

package browser

import (
	_ "embed"
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

//go:embed quiet.js
var quietScript string

// quiet opens live mode on a cluster of n pods in which nothing happens by itself, and waits until
// all of them were worked on.
func quiet(t *testing.T, n int, o Options) *Page {
	t.Helper()
	o.Before = quietScript + fmt.Sprintf("quiet.pods = %d;", n)
	p := Open(t, Serve(t).URL+"/#p=live", o).Ready()
	knob(p, "duration", "0 ms")
	knob(p, "failure", "0%")
	has(p, ".kick", fmt.Sprintf("%d objects", n))
	has(p, headline, "waits for a change")
	p.Wait(`document.querySelector('#live-settings [data-act=skip]').hidden`)
	p.Skip(5*time.Second + running.Lag) // the reconciles and retries that began before the settings changed
	return p
}

// knob drags a slider until it shows a value, and lets go.
func knob(p *Page, act, shown string) {
	p.T.Helper()
	p.Wait(`document.querySelector('[data-act=` + act + `]')`)
	found := Eval[bool](p, `(() => { const s = document.querySelector('[data-act=`+act+`]');
		for (let i = 0; i <= s.max; i++) {
			s.value = i;
			s.dispatchEvent(new Event('input', {bubbles: true}));
			if (s.previousElementSibling.textContent === "`+shown+`") return s.dispatchEvent(new Event('change', {bubbles: true}));
		}
		return false })()`)
	if !found {
		p.T.Fatalf("the slider %s does not offer %s", act, shown)
	}
}

// scrub drags the scrubber to a value, which is JavaScript in terms of the input s, and lets go.
func scrub(p *Page, value string) {
	p.T.Helper()
	p.Wait(`document.querySelector('[data-act=scrub]')`)
	Eval[bool](p, `(() => { const s = document.querySelector('[data-act=scrub]'); s.value = `+value+`; `+
		`return ['input', 'change'].every((type) => s.dispatchEvent(new Event(type, {bubbles: true}))) })()`)
}

// knobShows waits until a slider has a value.
func knobShows(p *Page, act, shown string) {
	p.T.Helper()
	p.Wait(`document.querySelector('[data-act=` + act + `]').ariaValueText === "` + shown + `"`)
}

// Each stop of the history is something that happened.
func TestLiveStepsBackToWhatHappened(t *testing.T) {
	p := quiet(t, 5, Options{})
	Eval[bool](p, `(quiet.tell('MODIFIED', 3), true)`)
	p.Skip(time.Second)
	p.Click("play")
	for range 6 {
		p.Wait(`/^paused at step \d+: ./.test(document.querySelector('.sr[role=status]').innerText)`)
		t.Log(Eval[string](p, `document.querySelector('.sr[role=status]').innerText`))
		p.Click("back")
		p.Settle()
	}
}

// A tab that is not seen draws nothing and sets no timer, reads on, and is up to date once it is
// seen again.
func TestLiveRestsInAHiddenTab(t *testing.T) {
	p := quiet(t, 20, Options{WebGL: true})
	before := p.Picture()
	show := p.Hide()
	p.Settle()
	p.Skip(time.Second)
	from, now := meterWhileSkipping(p, 10*time.Second) // longer than the poll that was stopped
	if now.Draws != from.Draws || now.Timers != from.Timers || now.Frames != from.Frames {
		t.Errorf("hidden, in 10 s: %d pictures, %d timers, %d frames, want 0", now.Draws-from.Draws, now.Timers-from.Timers, now.Frames-from.Frames)
	}
	for i := range 5 {
		Eval[bool](p, fmt.Sprintf(`(quiet.tell('ADDED', %d), true)`, 20+i))
		p.Skip(200 * time.Millisecond)
	}
	if now := p.Meter(); now.Draws != from.Draws || now.Frames != from.Frames {
		t.Errorf("hidden, five events made %d pictures, %d frames, want 0", now.Draws-from.Draws, now.Frames-from.Frames)
	}
	show()
	has(p, ".kick", "25 objects")
	p.PictureAfter(before)
}

// A tick renders only some parts of the page, so each of them has to follow the cluster by itself.
func TestLivePartsFollowTheCluster(t *testing.T) {
	t.Parallel()
	p := quiet(t, 5, Options{})
	openDetails(p)
	steps := Eval[string](p, `document.querySelector('[data-act=scrub]').max`)
	Eval[bool](p, `(window.fetch = () => new Promise(() => {}), true)`) // an answer to the poll would render the whole page
	p.Settle()
	Eval[bool](p, `(quiet.tell('ADDED', 5), true)`)
	has(p, ".kick", "6 objects")
	p.Wait(`document.querySelectorAll('table.state [data-row]').length === 6 && document.querySelectorAll('.busiest li').length === 1`)
	has(p, headline, "was added")
	has(p, "#live-changes li", "Added")
	p.Skip(2 * time.Second)
	p.Wait(`/([2-9]|\d\d)s ago/.test(document.querySelector('[data-role=freshness]').textContent) && document.querySelector('[data-act=scrub]').max > ` + steps)

	// The table is out of sight, where it is rendered rarely. In sight, it is never behind the headline.
	const rows = `document.querySelectorAll('table.state [data-row]').length`
	Eval[bool](p, `(quiet.tell('ADDED', 6), true)`)
	has(p, ".kick", "7 objects")
	Eval[bool](p, `(document.querySelector('table.state').scrollIntoView(), true)`)
	p.Wait(rows + ` === 7`)
	Eval[bool](p, `(quiet.tell('ADDED', 7), true)`)
	has(p, ".kick", "8 objects")
	if got := Eval[int](p, rows); got != 8 {
		t.Errorf("the visible table has %d rows, want 8", got)
	}
}
