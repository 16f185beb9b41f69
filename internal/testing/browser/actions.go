//go:build browser

package browser

import (
	"context"
	_ "embed"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/chromedp/chromedp"
)

//go:embed actions.js
var actionsScript string

//go:embed clock.js
var clockScript string

// pollInterval is the pause between two checks of a condition.
const pollInterval = 20 * time.Millisecond

// poll evaluates js until it is true or resolves to true. It tries again after an error, because a
// page that is reloading cannot answer.
func (p *Page) poll(js string) (ok bool, lastErr error) {
	ctx, cancel := context.WithTimeout(p.Ctx, patience)
	defer cancel()
	for ctx.Err() == nil {
		ok, lastErr = chromedp.Run(ctx, chromedp.Evaluate[bool](js, chromedp.EvalAwaitPromise))
		if ok && lastErr == nil {
			return true, nil
		}
		time.Sleep(pollInterval)
	}
	return false, lastErr
}

// Wait waits until a JavaScript expression is truthy. An exception counts as false.
func (p *Page) Wait(js string) {
	p.T.Helper()
	if ok, err := p.poll("(()=>{try{return !!(" + js + ")}catch{return false}})()"); !ok {
		p.T.Fatalf("browser: after %v still not true: %s (%v)\nfound: %.400q\n%s", patience, js, err, p.subject(js), strings.Join(p.Log(), "\n"))
	}
}

var firstQuery = regexp.MustCompile(`document\.querySelector\((".*?"|'.*?')\)`)

// subject returns the text of the first element that js queries, or else the URL fragment.
func (p *Page) subject(js string) string {
	if query := firstQuery.FindString(js); query != "" {
		return Eval[string](p, query+`?.textContent ?? "no such element"`)
	}
	return Eval[string](p, "location.hash")
}

// Ready waits until the app runs and has painted its first diagram.
func (p *Page) Ready() *Page {
	p.T.Helper()
	painted := "document.querySelector('#stage > svg, #trace-stage > svg, edit-post > img')"
	if p.webGL {
		painted = "meter.triangles > 0"
	}
	p.Wait("window.informerscope.running > 0 && " + painted)
	p.await("actions.rendered().then(() => true)")
	return p
}

// Settle waits until the page has rendered all input so far, and its fonts, layout, animation and CSS
// transitions have finished. It does not wait for a timer or a request; use Wait for their results.
func (p *Page) Settle() {
	p.T.Helper()
	p.await("actions.settle()")
}

func (p *Page) await(promise string) {
	p.T.Helper()
	if ok, err := p.poll(promise); !ok {
		p.T.Fatalf("browser: after %v the page has not settled: %s (%v)\n%s", patience, promise, err, strings.Join(p.Log(), "\n"))
	}
}

// Skip moves the page's monotonic clock forward by d at once, and runs the timers that become due.
// The date and the clocks of iframes and workers do not move.
func (p *Page) Skip(d time.Duration) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf("skipTime(%d)", d.Milliseconds()))
}

// Follow goes to another link of the same page, and waits until it has settled. link is the URL
// fragment without "#", and must differ from the current one.
func (p *Page) Follow(link string) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf("new Promise(done => { addEventListener('hashchange', () => done(true), {once: true}); location.hash = %q })", link))
	p.Settle()
}

// Reload loads the page again and waits until it is Ready.
func (p *Page) Reload() {
	p.T.Helper()
	p.do(chromedp.Reload())
	p.Ready()
}

// Click clicks the element with data-act=act, with the mouse. It waits until the app has rendered
// its earlier input and the element is visible, enabled and not covered. No other element gets the click.
func (p *Page) Click(act string) {
	p.T.Helper()
	aim := fmt.Sprintf("actions.aim('[data-act=%q]')", act)
	for end := time.Now().Add(patience); ; time.Sleep(pollInterval) {
		target := Eval[struct {
			X, Y     float64
			Obstacle string
		}](p, aim)
		if target.Obstacle == "" {
			p.ClickAt(target.X, target.Y)
			// A page that is being left, because of the click, cannot answer.
			if missed, _ := p.try("actions.missed()"); !missed {
				return
			}
			target.Obstacle = "it keeps moving"
		}
		if time.Now().After(end) {
			p.T.Fatalf("browser: cannot click %q after %v: %s\n%s", act, patience, target.Obstacle, strings.Join(p.Log(), "\n"))
		}
	}
}

// try evaluates js once.
func (p *Page) try(js string) (bool, error) {
	ctx, cancel := context.WithTimeout(p.Ctx, patience)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[bool](js))
}
