//go:build browser

package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// followChange clicks the newest listed change that has a text, as a user would: the pointer holds the list first.
func followChange(p *Page, text string) {
	p.T.Helper()
	centre := func(element string) []float64 {
		return Eval[[]float64](p, `(e => { e.scrollIntoView({block: 'nearest'}); const r = e.getBoundingClientRect(); return [r.x + r.width / 2, r.y + r.height / 2] })(`+element+`)`)
	}
	row := fmt.Sprintf(`[...document.querySelectorAll('#live-changes button')].find(b => b.textContent.includes(%q))`, text)
	p.Wait(row)
	list := centre(`document.querySelector('#live-changes')`)
	p.Move(list[0], list[1])
	has(p, "#live-changes p", "held")
	at := centre(row)
	p.ClickAt(at[0], at[1])
	has(p, "[data-role=position]", "following one change: 1 of")
}

// stepTo presses Step until the caption has a text.
func stepTo(p *Page, caption string) {
	p.T.Helper()
	for !strings.Contains(Eval[string](p, `document.querySelector('`+headline+`').innerText`), caption) {
		p.Wait(`!document.querySelector('[data-act=step]').disabled`)
		before := Eval[string](p, `document.querySelector('[data-act=scrub]').value`)
		p.Click("step")
		p.Wait(`document.querySelector('[data-act=scrub]').value > ` + before)
	}
}

func TestLiveFollowsAndSavesAChangeOfTheDemoCluster(t *testing.T) {
	t.Parallel()
	url, cluster := serveDemo(t, nil)
	p := openLiveURL(t, url+"/#p=live&res=pods&ns=shop", Options{Width: 1366, Height: 768})
	knob(p, "duration", "0 ms")
	p.Click("demo-scale")
	has(p, "[data-role=acted]", "kubectl -n shop scale deployment/")
	cluster.Skip(3 * time.Second)
	has(p, headline, "gained 2 Pods")
	p.Wait(`document.querySelector('#stage').clientWidth > 1300`)

	followChange(p, "nodeName: node-")
	stepTo(p, "The index byNode now lists the Pod under node-")
	Eval[bool](p, axeSource(t)+";true")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe found %q", found)
	}
	stepTo(p, "takes the key")

	// Downloads are kept in the page.
	Eval[bool](p, `(() => { const create = URL.createObjectURL; window.files = {}; URL.createObjectURL = b => (files[b.type.split(';')[0]] = b, create(b)); return true })()`)
	p.Click("save")
	p.Click("anonymise")
	p.Click("save-html")
	has(p, "[data-role=saved]", "informerscope-change.html")
	Eval[bool](p, `(files['text/html'].text().then(text => window.saved = text), true)`)
	p.Wait(`window.saved`)
	if saved := Eval[string](p, `saved`); !strings.Contains(saved, "pod-1") || strings.Contains(saved, "shop") || strings.Contains(saved, "frontend") {
		t.Error("the saved file lacks the pseudonyms, or has real names")
	}
	p.Click("save-gif")
	p.Wait(`files['image/gif']?.size > 20000`)

	p.Click("resume")
	has(p, "[data-role=position]", "live")
}

func TestLiveFollowsAChangeOnAPhoneByKeyboard(t *testing.T) {
	t.Parallel()
	p, cluster := liveDemo(t, "&res=pods&ns=shop", Options{Width: 390, Height: 844})
	knob(p, "duration", "0 ms")
	churn(p, cluster)
	p.Wait(`document.querySelector('#live-changes button')`)
	Eval[bool](p, `(document.querySelector('#live-changes button').focus(), true)`)
	p.Key(kb.Enter)
	has(p, headline, "The API server sends the event")
	p.Wait(`document.querySelector('` + headline + `').getBoundingClientRect().top >= 0 && document.documentElement.scrollWidth <= innerWidth`)
	p.Key(kb.ArrowRight)
	has(p, headline, "FIFO")
	p.Key(kb.Escape)
	has(p, "[data-role=position]", "live")
}
