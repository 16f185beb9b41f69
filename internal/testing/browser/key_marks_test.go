//go:build browser

package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	ringsInStage = `[...document.querySelectorAll('#stage .key-marks rect')]`
	noKeyMarks   = `!document.querySelector('.key-marks, [data-marked]') && document.querySelector('#card').innerText === ''`
)

func centreOfElement(p *Page, js string) (x, y float64) {
	p.T.Helper()
	at := Eval[[]float64](p, `(r => [r.left + r.width / 2, r.top + r.height / 2])(`+js+`.getBoundingClientRect())`)
	return at[0], at[1]
}

func tapAt(p *Page, x, y float64) {
	p.T.Helper()
	for _, event := range []input.DispatchTouchEventParams{
		{Type: input.DispatchTouchEventTypeTouchStart, TouchPoints: []*input.TouchPoint{{X: x, Y: y}}},
		{Type: input.DispatchTouchEventTypeTouchEnd, TouchPoints: []*input.TouchPoint{}},
	} {
		p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
			_, err := cdp.Call(ctx, t, input.DispatchTouchEvent, event)
			return err
		}))
	}
}

func TestPointingAtAKeyMarksItEverywhere(t *testing.T) {
	site := Serve(t)
	for name, o := range map[string]Options{
		"WebGL": {Width: 1366, Height: 768, WebGL: true, ReducedMotion: true},
		"SVG":   {Width: 1280, Height: 800, Dark: true, Touch: true, ReducedMotion: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := Open(t, site.URL+"/#p=play&z=create+shop/p1%3B+step%3B+step%3B+step%3B+create+shop/p2%3B+update+shop/p1", o).Ready()
			const mention = `document.querySelector('h1 [data-mention="shop/p1"]')`
			named := func(key string) {
				t.Helper()
				p.Wait(fmt.Sprintf(`document.querySelector('#card').innerText.startsWith(%q) && %s.length > 0`, key, ringsInStage))
			}
			marked := func() {
				t.Helper()
				named("shop/p1")
				p.Wait(mention + `.hasAttribute('data-marked') && ` + ringsInStage + `.length >= 2`)
				p.Wait(`[...document.querySelectorAll('.key-marks rect')].every(r => getComputedStyle(r).stroke === getComputedStyle(` + mention + `).backgroundColor)`)
			}
			p.Wait(mention)
			p.Settle()
			p.Move(centreOfElement(p, mention))
			marked()
			p.Wait(`document.querySelector('#scrub .key-marks rect')`)
			x, y := centreOfElement(p, ringsInStage+`.at(-1)`)
			p.Move(1, 1)
			p.Wait(noKeyMarks)

			p.Move(x, y)
			marked()
			rests(p, "a marked key")
			p.Key(kb.Escape)
			p.Wait(noKeyMarks)

			p.Move(1, 1)
			Eval[bool](p, `(document.querySelector('[data-token=cursor]').focus(), true)`)
			marked()
			p.Key(kb.ArrowDown)
			named("shop/p2")
			p.Key("\t")
			p.Wait(noKeyMarks)

			tapAt(p, x, y)
			marked()
			p.Follow("#s=control-loop&predict=0&step=2")
			const inLoop = `document.querySelector('.app.loop h1 [data-mention="web"]')`
			p.Wait(noKeyMarks + ` && ` + inLoop)
			p.Settle()
			p.Move(centreOfElement(p, inLoop))
			p.Wait(ringsInStage + `.length >= 2`)
			x, y = centreOfElement(p, ringsInStage+`[0]`)
			p.Move(1, 1)
			p.Wait(noKeyMarks)
			p.Move(x, y)
			named("Widget web")
			p.Wait(inLoop + `.hasAttribute('data-marked')`)
		})
	}
}
