//go:build browser

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const loadIsReady = `document.querySelector(".load-screen[data-state=ready] #load-stage > *")`

func openLoad(t *testing.T, params string, o Options) *Page {
	t.Helper()
	p := Open(t, Serve(t).URL+"/#p=load&"+params, o)
	p.Wait(loadIsReady)
	return p
}

func enterLoad(p *Page, field, value string) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf(`(e => (e.focus(), e.select(), true))(document.querySelector("#load-%s"))`, field))
	p.Key(value + kb.Enter)
}

func TestLoadLeadsFromAQuestionToItsFix(t *testing.T) {
	t.Parallel()
	p := openLoad(t, "load.question=restart", Options{Width: 1366, Height: 768, ReducedMotion: true, Before: axeSource(t)})
	p.Click("question-client-limit")
	has(p, "#load-answer", "QPS is the limit")
	enterLoad(p, "objects", "0")
	has(p, "#load-answer", "Objects must be a whole number")
	enterLoad(p, "objects", "10,000")
	has(p, "#load-answer", "waits 33 min")
	has(p, "[data-effect=none]", "16 workers")
	p.Click("question-restart")
	p.Wait(`location.hash.includes("question=restart") && document.querySelector("#load-objects").value === "10000"`)
	p.Click("question-client-limit")
	has(p, "#load-answer", "waits 33 min")
	p.Wait(loadIsReady)

	focusHomeControl(p, "[name=load-fix]")
	p.Key(kb.ArrowDown)
	p.Wait(`document.querySelector("#load-code")?.value.includes("cfg.QPS = 50")`)
	has(p, ".load-titles", "QPS 50")
	p.Click("apply")
	has(p, "#load-answer", "waits 3.3 min")
	p.Click("show-settings")
	p.Wait(loadIsReady)
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}

	// Each mode keeps its work.
	p.Click("queue")
	p.Click("update-web")
	work := Eval[string](p, "location.hash")
	p.Click("load")
	has(p, "#load-answer", "waits 3.3 min")
	p.Click("queue")
	p.Wait(fmt.Sprintf("location.hash === %q", work))
}

func TestLoadPlaysOnTheCanvasAndThenRests(t *testing.T) {
	p := openLoad(t, "embed&load.question=slow-keys&load.speed=1000&load.try=workers", Options{WebGL: true, Width: 640, Height: 360})
	p.Wait(`meter.triangles > 0 && document.querySelector("#load-stage > canvas:only-child")`)
	p.Wait(`(e => e.scrollHeight <= e.clientHeight)(document.querySelector("main.load"))`)
	p.Click("load-play")
	has(p, ".load-bar", "0:03:00 / 0:03:00")
	rests(p, "at the end of the run")
	p.Follow("embed&p=home")
	p.Wait(`document.querySelector("#front-stage > canvas:only-child")`)
}
