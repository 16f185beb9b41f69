//go:build browser

package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

func TestLiveRequestsFramesOnlyWhileAVisibleGraphMoves(t *testing.T) {
	t.Parallel()
	p := quiet(t, 5, Options{WebGL: true, Width: 640, Height: 360, DPR: .5})
	wantNoFrames := func(when, script string) {
		t.Helper()
		p.Settle()
		from := p.Meter()
		Eval[bool](p, "("+script+", true)")
		if _, to := meterWhileSkipping(p, 6*time.Second); to.Frames != from.Frames || to.Pending > 0 {
			t.Errorf("%s: %d frames ran and %d are requested", when, to.Frames-from.Frames, to.Pending)
		}
	}
	wantFrames := func() { p.Wait(fmt.Sprint("meter.draws > ", p.Meter().Draws+3)) }
	wantNoFrames("on a quiet cluster", "quiet.bookmark(), quiet.end()")

	knob(p, "failure", "100%") // the key never rests
	Eval[bool](p, `(quiet.tell('MODIFIED', 1), true)`)
	wantFrames()
	Eval[bool](p, `(document.querySelector('.side').style.height = '200vh', scrollTo(0, innerHeight), true)`)
	wantNoFrames("scrolled away", "quiet.tell('MODIFIED', 2)")
	Eval[bool](p, `(scrollTo(0, 0), true)`)
	wantFrames()
	p.Click("play")
	wantNoFrames("paused", "quiet.tell('MODIFIED', 3)")
}

func TestLiveNamesTheKeysOfAMovingGraph(t *testing.T) {
	t.Parallel()
	p := quiet(t, 5, Options{})
	knob(p, "failure", "100%")
	Eval[bool](p, `(quiet.tell('MODIFIED', 1), true)`)
	p.Skip(4 * time.Second)
	at := Eval[[]float64](p, `((box, [x, y]) => [box.x + x, box.y + y])(stage.getBoundingClientRect(), informerscope.where('obj:store:ns-1/pod-0001'))`)
	p.Move(at[0], at[1])
	has(p, "#card", "ns-1/pod-0001 · in the cache · in the delay heap")
	Eval[bool](p, axeSource(t)+";true")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe found %q", found)
	}
	for zone, keys := range map[string]int{"store": 5, "index|byNode": 5, "heap": 1} {
		Eval[bool](p, `(document.querySelector('#zones [data-token="`+zone+`"]').click(), true)`)
		has(p, ".zone-list", "pod-0001")
		p.Wait(fmt.Sprint(`document.querySelectorAll('.zone-list li > b').length === `, keys))
		p.Click("explain-close")
	}
	Eval[bool](p, `(document.querySelector('#tokens [data-token=cursor]:only-child').focus(), true)`)
	p.Key(kb.ArrowDown + kb.ArrowDown)
	has(p, "#card", "pod-0002 · in the cache")
	p.Key(kb.Enter)
	has(p, ".inspect", "pod-0002")
}

// liveLayoutFaults puts long texts in the headline, the demo's result and the notice, and returns what goes wrong.
const liveLayoutFaults = `(() => {
	const find = (selector) => document.querySelector(selector);
	const box = (selector) => find(selector).getBoundingClientRect();
	const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
	const faults = [], stage = box('#stage'), notice = find('.app > .notice');
	const scale = find('#stage > svg').getScreenCTM().a;
	if (Math.abs(scale - 1) > .01) faults.push('the scale is ' + scale);
	if (stage.bottom - 4 > box('.buttons').top || box('.buttons').bottom > innerHeight) faults.push('the graph does not fit');
	if (document.documentElement.scrollWidth > innerWidth) faults.push('the page scrolls sideways');

	const texts = ['.live-head h1', '[data-role=acted]', '.titled', '.app > .notice'].map((selector) =>
		find(selector).appendChild(new Text('kubectl set image '.repeat(20))));
	notice.hidden = false;
	if (JSON.stringify(box('#stage')) !== JSON.stringify(stage)) faults.push('long texts move the stage');
	const result = new Range();
	result.selectNodeContents(find('[data-role=acted]'));
	if (overlap(result.getBoundingClientRect(), box('.live-head h1'))) faults.push('the command runs into the headline');
	notice.hidden = true;
	texts.forEach((text) => text.remove());
	return faults;
})()`

func TestLiveGraphFitsAndNoTextMovesIt(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "&res=pods", Options{})
	check := func(name string, sizes ...[2]int64) {
		for _, size := range sizes {
			p.Emulate(Options{Width: size[0], Height: size[1], DPR: 1, ReducedMotion: true})
			p.Settle()
			if faults := Eval[[]string](p, liveLayoutFaults); len(faults) > 0 {
				t.Errorf("%s at %v: %q", name, size, faults)
			}
			p.Wait(`document.querySelector('#zones [data-token=queue]') && document.querySelector('#zones [data-token=store]')`)
			p.Wait(`document.querySelector('.embed') || document.querySelector('#live-settings').checkVisibility()`)
		}
	}
	low, tall := [2]int64{640, 360}, [2]int64{390, 844}
	p.Click("play") // so that the page settles
	check("the page", low, tall, [2]int64{900, 768}, [2]int64{1366, 768})
	openDetails(p)
	check("with details", low, tall, [2]int64{1120, 700})
	p.Follow("p=live&res=pods&embed=1")
	check("an embed", low, tall)
}
