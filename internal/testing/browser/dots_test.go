//go:build browser

package browser

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// backlog returns the link to a playground whose queue holds the keys k1 to kN, followed by more commands.
func backlog(n int, more ...string) string {
	var commands []string
	for i := range n {
		commands = append(commands, fmt.Sprint("Add k", i+1))
	}
	return "p=play&z=" + url.QueryEscape(strings.Join(append(commands, more...), ";"))
}

func TestAxeFindsNothingAmongDots(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=first-light", Options{DPR: 1, ReducedMotion: true, Before: axeSource(t)}).Ready()
	for _, c := range []struct {
		w, h int64
		link string
	}{
		{1366, 768, "s=everyone-waits&view=heap&predict=0&step=6"},
		{640, 360, "s=everyone-waits&predict=0&step=2&embed"},
		{390, 844, backlog(14) + "&lang=zh"},
	} {
		p.Emulate(Options{Width: c.w, Height: c.h, DPR: 1, ReducedMotion: true})
		p.Follow(c.link)
		p.Wait(`document.querySelector('#tokens button')`)
		const sides = `[...document.querySelectorAll('#tokens button')].flatMap(b => [b.offsetWidth, b.offsetHeight])`
		if side := Eval[int](p, `Math.min(...`+sides+`)`); side < 24 {
			t.Errorf("%s: a key's button has a side of %d px", c.link, side)
		}
		if found := p.violations(); len(found) > 0 {
			t.Errorf("%s: axe found %q", c.link, found)
		}
	}
}

func TestTheKeyboardReachesEveryDot(t *testing.T) {
	t.Parallel()
	const keys, firstDot = 30, 14 // the keys before it are tokens
	p := Open(t, Serve(t).URL+"/#"+backlog(keys, "W1 Get"), Options{Width: 390, Height: 844, ReducedMotion: true}).Ready()
	says := func(key, position int) {
		t.Helper()
		want := fmt.Sprintf("k%d · position %d in the queue", key, position)
		has(p, "#card", want)
		p.Wait(fmt.Sprintf(`document.activeElement.ariaLabel.startsWith(%q)`, want))
		p.Wait(`Math.abs(document.querySelector('#card').getBoundingClientRect().top - document.activeElement.getBoundingClientRect().bottom) < 20`)
	}
	p.Wait(`document.querySelector('[data-token=cursor]')`)
	Eval[bool](p, `(document.querySelector('[data-token=cursor]').focus(), true)`)
	for key := firstDot; key <= keys; key++ {
		says(key, key-1)
		p.Key(kb.ArrowDown)
	}
	says(firstDot, firstDot-1)

	// The focus stays on the key, and its text stays true, while the dots become tokens.
	for range keys - firstDot {
		p.Key(kb.ArrowLeft)
		p.Settle()
		says(firstDot, firstDot)
	}
	// So does a token's focus while the tokens become dots.
	Eval[bool](p, `(document.querySelector('[data-token="key:k15"]').focus(), true)`)
	for range keys - 15 {
		p.Key(kb.ArrowRight)
		p.Settle()
		says(15, 15)
	}
	p.Wait(`document.activeElement.dataset.token === "cursor"`)

	p.Key(kb.ArrowDown)
	says(16, 16)
	p.Key(kb.Enter)
	has(p, ".inspect h2", "k16")
	p.Wait(`document.querySelector('[data-token="key:k16"]')`) // it has become a token
}

func TestTheCardFollowsAFocusedDot(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=everyone-waits&view=heap&predict=0&step=4", Options{Width: 1366, Height: 768}).Ready()
	p.Wait(`document.querySelector('h1 [data-mention=k150]') && document.querySelector('[data-token=cursor]')`)
	Eval[bool](p, `(document.querySelector('[data-token=cursor]').focus(), true)`)
	p.Key(kb.ArrowDown)
	has(p, "#card", "k2 · due in")
	p.Key(kb.ArrowRight)
	has(p, "#card", "k2 · position 2 in the queue")
	p.Settle()
	p.Wait(`Math.abs(document.querySelector('#card').getBoundingClientRect().left - document.activeElement.getBoundingClientRect().left) < 20`)
}

func TestTheFocusStaysOnALiveKeyThatLeavesTheWorkqueue(t *testing.T) {
	t.Parallel()
	p := quiet(t, 3, Options{Width: 1366, Height: 768, ReducedMotion: true})
	knob(p, "duration", "10 s")
	openDetails(p)
	Eval[bool](p, `(document.querySelector("[data-view=workqueue]").click(), true)`) // only a close-up gives each key a button
	// The page takes the focus itself, because the reconcile could end before a slow test sees the button.
	Eval[bool](p, `new Promise(done => {
		new MutationObserver((_, observer) => {
			const button = document.querySelector('[data-token="key:ns-1/pod-0001"]');
			if (!button) return;
			observer.disconnect();
			button.focus();
			document.querySelector("[data-view=all]").click();
			done(true);
		}).observe(document.body, {childList: true, subtree: true});
		quiet.tell('MODIFIED', 1);
	})`)
	p.Skip(time.Minute)
	p.Wait(`document.activeElement.dataset.token === 'cursor'`)
	has(p, "#card", "ns-1/pod-0001")
}
