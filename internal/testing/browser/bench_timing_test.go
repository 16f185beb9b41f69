//go:build browser && bench

package browser

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// Targets for the script time of the app. With 10,000 keys a check fails at slack times its target.
const (
	lessonFrameBar = 40 * time.Millisecond
	frameBar       = 8 * time.Millisecond
	stepBar        = 16 * time.Millisecond // a step without motion, or a seek
	hoverBar       = 3 * time.Millisecond / 2
	slack          = 3
)

// medianFrame returns the median script time of the frames that act causes.
func medianFrame(p *Page, act func()) time.Duration {
	p.T.Helper()
	before := len(p.Meter().FrameMs)
	act()
	took := slices.Sorted(slices.Values(p.Meter().FrameMs[before:]))
	if len(took) == 0 {
		p.T.Fatal("no frame was painted")
	}
	p.T.Logf("%d frames: median %.1f ms of script, slowest %.1f ms", len(took), took[len(took)/2], took[len(took)-1])
	return time.Duration(took[len(took)/2] * float64(time.Millisecond))
}

// settle waits until nothing has run for 700 ms of real time, so that no measurement includes leftover work.
func settle(p *Page) {
	p.T.Helper()
	for end, was := time.Now().Add(patience), (Meter{}); ; {
		time.Sleep(700 * time.Millisecond)
		now := p.Meter()
		if now.Pending == 0 && now.Frames == was.Frames && now.Timers == was.Timers {
			return
		}
		if time.Now().After(end) {
			p.T.Fatalf("after %v something still runs: %+v", patience, now)
		}
		was = now
	}
}

// pace returns the share of two idle seconds that is script time.
func pace(p *Page) float64 {
	p.T.Helper()
	from, start := p.Script(), time.Now()
	time.Sleep(2 * time.Second)
	return float64(p.Script()-from) / float64(time.Since(start))
}

// cost returns the script time of act until painting stops, without the idle share.
func cost(p *Page, idle float64, act func()) time.Duration {
	p.T.Helper()
	from, start := p.Script(), time.Now()
	act()
	for was := -1; ; {
		time.Sleep(150 * time.Millisecond)
		now := p.Meter().Draws
		if now == was {
			return max(0, p.Script()-from-time.Duration(idle*float64(time.Since(start))))
		}
		was = now
	}
}

func TestTimingOfALesson(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#s=dirty-and-processing&predict=0&step=5", Options{}).Ready()
	settle(p)
	part := min(pace(p), pace(p))
	t.Logf("an idle lesson: %.2f %% of a core is script", part*100)
	if part > .001 {
		t.Errorf("an idle lesson uses %.2f %% of a core, want none", part*100)
	}
	if took := medianFrame(p, func() { p.Click("step"); p.Settle() }); took > lessonFrameBar {
		t.Errorf("a frame of a step takes %v of script, want at most %v", took, lessonFrameBar)
	}
}

func TestTimingOfTenThousandKeys(t *testing.T) {
	p := tenThousandKeys(t)
	if took := medianFrame(p, func() { stepBackAndForth(p) }); took > slack*frameBar {
		t.Errorf("a frame takes %v of script, want %v", took, frameBar)
	}
	p.Emulate(Options{Width: 1280, Height: 800, DPR: 1, ReducedMotion: true}) // a step is one picture
	p.Settle()
	idle := pace(p)
	const runs = 9
	report := func(what string, bar time.Duration, act func(i int)) {
		t.Helper()
		var took []time.Duration
		for i := range runs {
			took = append(took, cost(p, idle, func() { act(i) }))
		}
		slices.Sort(took)
		median, worst := took[runs/2], took[runs-1]
		t.Logf("10,000 keys: %s takes %.1f ms of script, %.1f ms the slowest, target %v", what, median.Seconds()*1e3, worst.Seconds()*1e3, bar)
		if median > slack*bar {
			t.Errorf("%s takes %v of script, want %v", what, median, bar)
		}
	}
	report("a step back", stepBar, func(int) { p.Key(kb.ArrowLeft) })
	report("a step forward", stepBar, func(int) { p.Key(kb.ArrowRight) })
	report("a seek", stepBar, func(i int) { scrub(p, fmt.Sprintf("s.max * %d / %d", i*4%runs, runs)) })
	p.Key(kb.End)
	report("a move of the mouse over the diagram", hoverBar, func(i int) { p.Move(560+float64(i)*20, 520+float64(i%2)*30) })
}

func TestTimingOfTheEditor(t *testing.T) {
	p := editor(t, "&s=first-light", Options{})
	at(p, 0, 8, "en")
	// enter types a text, and returns the time until its result and the longest time that the page was blocked.
	enter := func(text string) (result, blocked float64) {
		took := Eval[[]float64](p, `(async (text) => {
			const e = document.querySelector('#edit-text'), now = () => performance.now();
			let worst = 0, last = now(), on = true;
			const tick = () => { worst = Math.max(worst, now() - last); last = now(); on && setTimeout(tick, 0); };
			const was = `+editorResult+`, begun = now();
			e.value = text;
			e.dispatchEvent(new Event('input', {bubbles: true}));
			tick();
			while (`+editorResult+` === was) await new Promise(r => setTimeout(r, 5));
			on = false;
			return [now() - begun, worst];
		})(`+strconv.Quote(text)+`)`)
		t.Logf("%d bytes: a result after %.0f ms, the page was blocked for %.0f ms", len(text), took[0], took[1])
		return took[0], took[1]
	}
	var results []float64
	for range 3 { // At first the page has other work.
		result, _ := enter(retitled(p))
		results = append(results, result)
	}
	if best := slices.Min(results); best > 1000 { // 150 ms of it are the wait for the next key
		t.Errorf("the edited lesson was shown after %.0f ms", best)
	}
	for _, text := range excessiveScenarios {
		if result, blocked := enter(text); result >= 20000 || blocked > 2000 {
			t.Errorf("the result took %.0f ms, and the page was blocked for %.0f ms", result, blocked)
		}
	}
}

func TestTimingOfExploring(t *testing.T) {
	p := twoWorkersAndThreeKeys(t)
	began := time.Now()
	exploreAll(p)
	took := time.Since(began)
	t.Logf("two workers and three keys are explored in %s, target 2 s", took.Round(time.Millisecond))
	if took > 5*time.Second {
		t.Errorf("exploring took %s", took)
	}
}
