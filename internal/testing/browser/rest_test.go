//go:build browser

package browser

import (
	"strconv"
	"testing"
	"time"
)

// windDown lets the page finish what it has started: it returns when nothing ran for 700 ms of the page's clock.
func windDown(p *Page) {
	p.T.Helper()
	const maxRounds = 20
	p.Settle()
	for range maxRounds {
		// A round includes the one wake-up of Go's scavenger. If the wake-up repeats, no round is quiet.
		untilGoWakes := time.Duration(Eval[int](p, `Math.ceil(meter.goWakesAt - performance.now()) + 1`)) * time.Millisecond
		was, now := meterWhileSkipping(p, max(700*time.Millisecond, untilGoWakes))
		if now.Frames == was.Frames && now.Timers == was.Timers {
			return
		}
	}
	p.T.Fatalf("something keeps running: %+v", p.Meter())
}

// meterWhileSkipping returns the counts before and after d has passed and the browser has shown two frames.
func meterWhileSkipping(p *Page, d time.Duration) (from, to Meter) {
	p.T.Helper()
	from = p.Meter()
	p.Skip(d)
	Eval[bool](p, "actions.twoFrames().then(() => true)")
	return from, p.Meter()
}

// rests fails when anything runs in a page that nobody touches.
func rests(p *Page, where string) {
	p.T.Helper()
	windDown(p)
	from, to := meterWhileSkipping(p, time.Minute)
	if to.Frames != from.Frames || to.Timers != from.Timers || to.Draws != from.Draws || to.Pending > 0 {
		p.T.Errorf("%s, in an idle minute: %d animation frames, %d timers, %d pictures, %d frames asked for, want 0",
			where, to.Frames-from.Frames, to.Timers-from.Timers, to.Draws-from.Draws, to.Pending)
	}
	if n := Eval[int](p, `document.getAnimations().filter(a => a.playState === 'running').length`); n != 0 {
		p.T.Errorf("%s, at rest %d animations of the style sheet run, want 0", where, n)
	}
}

// A page that nobody touches asks for no animation frame and no timer, wherever it stands and
// whatever was done before; and what is done next is painted as ever.
func TestAtRestNothingRuns(t *testing.T) {
	site := Serve(t)
	p := Open(t, site.URL+"/#s=dirty-and-processing&predict=0&step=5", Options{WebGL: true}).Ready()
	rests(p, "a lesson")

	was, fifth := p.Meter(), p.Picture()
	p.Click("step")
	at(p, 6, 10, "en")
	windDown(p)
	if n := p.Meter().Draws - was.Draws; n < 3 {
		t.Fatalf("a step painted %d pictures, want it to move", n)
	}
	rests(p, "a lesson after a step")
	p.PictureAfter(fifth)

	draws := p.Meter().Draws
	p.Emulate(Options{Width: 1000, Height: 700, DPR: 2})
	p.Wait("meter.draws > " + strconv.Itoa(draws))
	rests(p, "a lesson in a window of another size")

	for hash, where := range map[string]string{"#p=home&motion=none": "a still home page", "#p=start&step=4": "Start here", "#p=course": "the course", "#p=play": "a playground",
		"#embed&s=dirty-and-processing&step=4": "an embed", "#s=half-replaced&compare=all&step=3": "a comparison"} {
		p := Open(t, site.URL+"/"+hash, Options{WebGL: true, Width: 960, Height: 540})
		p.Wait("informerscope.running > 0")
		rests(p, where)
	}
}

// A step without motion is one picture.
func TestOneStepIsOnePicture(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&predict=0&step=5", Options{WebGL: true, Width: 1280, Height: 800, ReducedMotion: true}).Ready()
	windDown(p)
	draws := p.Meter().Draws
	p.Click("step")
	at(p, 6, 10, "en")
	windDown(p)
	if now := p.Meter().Draws; now != draws+1 {
		t.Errorf("a step without motion painted %d pictures, want 1", now-draws)
	}
}

// A tab that is not seen is not painted, and shows what it missed once it is seen again.
func TestAHiddenTabRests(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&predict=0&step=5", Options{WebGL: true, Width: 1280, Height: 800}).Ready()
	windDown(p)
	fifth := p.Picture()
	show := p.Hide()
	draws := p.Meter().Draws
	Eval[bool](p, `(location.hash = '#s=dirty-and-processing&predict=0&step=8', true)`)
	p.Wait(`document.querySelector('[data-role=position]').textContent === 'step 8 of 10'`)
	windDown(p)
	if now := p.Meter().Draws; now != draws {
		t.Errorf("a hidden tab painted %d pictures, want 0", now-draws)
	}
	show()
	at(p, 8, 10, "en")
	p.Wait("meter.draws > " + strconv.Itoa(draws))
	rests(p, "a lesson that is seen again")
	p.PictureAfter(fifth)
}
