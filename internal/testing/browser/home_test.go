//go:build browser

package browser

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

const (
	homeIsUp    = `window.informerscope?.running > 0 && !informerscope.home && document.querySelector(".app #front-stage > *")`
	homeCounter = `document.querySelector(".front-counter").textContent`
	homeStatus  = `document.querySelector("#front [role=status]").textContent`
)

func openHome(t *testing.T, url string, o Options) *Page {
	t.Helper()
	p := Open(t, url, o)
	p.Wait(homeIsUp)
	return p
}

// homeRuns waits until the counter below the graph changes.
func homeRuns(p *Page) {
	p.T.Helper()
	p.Wait(homeCounter + " !== " + strconv.Quote(Eval[string](p, homeCounter)))
}

func focusHomeControl(p *Page, selector string) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf("document.querySelector(%q).focus(), true", selector))
}

func TestHomeRunsOnlyWhileSomebodyWatches(t *testing.T) {
	p := openHome(t, Serve(t).URL+"/#p=home", Options{WebGL: true, Width: 700, Height: 560})
	p.Wait(`meter.triangles > 0 && document.querySelector("#front-stage > canvas:only-child")`)
	homeRuns(p)
	messages := Eval[int](p, "informerscope.settled()")
	homeRuns(p)
	if n := Eval[int](p, "informerscope.settled()") - messages; n != 0 {
		t.Errorf("frames sent %d messages to the page", n)
	}

	Eval[bool](p, "scrollTo(0, 900), true")
	rests(p, "scrolled away")
	Eval[bool](p, "scrollTo(0, 0), true")
	homeRuns(p)
	show := p.Hide()
	p.Skip(2 * time.Minute)
	show()
	homeRuns(p)

	p.Skip(time.Minute)
	rests(p, "after a minute without input")
	p.Shot("home-idle")
	p.Click("resume")
	homeRuns(p)

	p.Follow("s=dirty-and-processing&step=5&predict=0")
	p.Picture()
	rests(p, "a lesson after the home page")
	Eval[bool](p, "history.back(), true")
	p.Wait(`document.querySelector("#front-stage > canvas:only-child")`)
	Eval[bool](p, `document.querySelector("#front-stage > canvas").getContext("webgl2").getExtension("WEBGL_lose_context").loseContext(), true`)
	p.Wait(`document.querySelector("#front-stage > svg")`)
	homeRuns(p)
	p.Click("pause")
	rests(p, "paused")
}

func TestHomeWorksByKeyboardAndPointer(t *testing.T) {
	p := openHome(t, Serve(t).URL+"/#p=home&workers=99", Options{Width: 1366, Height: 768, Before: axeSource(t)})
	has(p, ".notice", "nearest valid value is 6")
	p.Key("k")
	p.Wait(`document.querySelector("[data-act=pause]").title === "Play"`)
	focusHomeControl(p, "[data-act=why]")
	p.Key(kb.Tab + kb.Tab + kb.Enter)
	has(p, ".front-name", "cart")
	p.Wait(homeStatus + `.startsWith("cart")`)
	clicked := Eval[string](p, homeStatus)
	p.Key(kb.ArrowRight)
	p.Wait(homeStatus + " !== " + strconv.Quote(clicked))

	focusHomeControl(p, "[name=workers]")
	p.Key(kb.ArrowLeft)
	has(p, "label:has([name=workers]) b", "5")
	p.Key(strings.Repeat(kb.Tab, 5) + kb.ArrowDown)
	has(p, ".front-counter", "api is ")

	// The rightmost token of a key is not in the API server.
	at := Eval[[]float64](p, `[...document.querySelectorAll("#front-stage > :first-child text")].filter(e => e.textContent === "shop")
		.map(e => e.getBoundingClientRect()).map(r => [r.x + r.width / 2, r.y + r.height / 2]).sort((a, b) => b[0] - a[0])[0]`)
	p.ClickAt(at[0], at[1])
	has(p, ".front-counter", "shop is ")
	p.Move(at[0]+1, at[1])
	has(p, ".front-name", "shop")
	p.Shot("home-follow")
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}
	p.Key(kb.Escape)
	has(p, ".front-counter", "So far")
}

// homeFaults lists what does not fit. Its argument selects the part that must be on the first screen.
const homeFaults = `(async (part) => {
	const box = (selector) => document.querySelector(selector).getBoundingClientRect(), faults = new Set();
	if (box(part).bottom > innerHeight + 0.5) faults.add(part + " ends at " + box(part).bottom);
	if (document.documentElement.scrollWidth > innerWidth) faults.add("the page is too wide");
	if (box(".top").height > 66) faults.add("the top bar has three rows");
	for (let i = 0; i < 12; i++) {
		if (box(".front-sentence > :last-child").height > box(".front-sentence").height) faults.add(document.querySelector(".front-sentence").innerText);
		document.querySelector("#front [data-act=step]").click();
		await informerscope.settled();
	}
	return [...faults];
})(%q)`

func TestHomeFitsTheFirstScreen(t *testing.T) {
	p := openHome(t, Serve(t).URL+"/#p=home", Options{ReducedMotion: true, Before: axeSource(t)})
	for i, c := range []struct {
		link, part    string
		width, height int64
	}{
		{"lang=en", "#front", 1366, 650},
		{"lang=zh&theme=dark", "#front", 1024, 768},
		{"lang=en", "#front", 760, 768},
		{"lang=zh&theme=dark", ".front-graph", 390, 844},
		{"lang=en", ".front-graph", 390, 844},
		{"theme=hc", ".front-graph", 360, 800},
		{"lang=en", ".front-graph", 640, 360},
		{"embed", "#front", 640, 360},
	} {
		p.Emulate(Options{Width: c.width, Height: c.height, ReducedMotion: true})
		p.Follow("p=home&" + c.link)
		p.Settle()
		p.Shot(fmt.Sprint("home-fit-", i))
		for _, fault := range Eval[[]string](p, fmt.Sprintf(homeFaults, c.part)) {
			t.Errorf("%s at %d×%d: %s", c.link, c.width, c.height, fault)
		}
	}
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}
}

func TestHomeSnippetsShowTheAuthorsGraph(t *testing.T) {
	const snippet = `document.querySelector("#share-snippet").value`
	site := Serve(t)
	p := openHome(t, site.URL+"/#p=home", Options{Width: 1366, Height: 768, Before: axeSource(t)})
	p.Click("post")
	p.Click("show-takes")
	focusHomeControl(p, "#share [name=fail]")
	p.Key(kb.End)
	focusHomeControl(p, "#share-names")
	p.Key("<b>, shop/")
	p.Wait(`document.querySelector("#share-names[aria-invalid=true]")`)
	p.Key("db-0")
	p.Wait(snippet + `.includes("db-0")`)
	p.Shot("home-share")
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}
	frame := Eval[string](p, snippet)
	focusHomeControl(p, "#share-way")
	p.Key(kb.ArrowDown)
	p.Wait(snippet + `.includes("<informer-scope")`)
	element := strings.Replace(Eval[string](p, snippet), "<informer-scope", `<informer-scope loading="eager"`, 1)

	for name, html := range map[string]string{"iframe": frame, "element": element} {
		url := site.Page("/"+name+".html", `<!doctype html><title>A post</title><body style="margin:16px">`+html)
		post := Open(t, url, Options{Allow: []string{"404", "sandbox"}}) // the author has not uploaded the picture
		post.Wait(`(window.find = (s) => frames[0].document.querySelector(".app " + s))("[data-key='<b>-1']")`)
		post.Wait(`find("[name=fail]").value === "100" && !find("[name=takes]").checkVisibility()`)
		for size, width := range map[string]int64{"medium": 1000, "compact": 732, "tall": 390} {
			post.Emulate(Options{Width: width, Height: 844})
			post.Wait(`(spare => spare >= 0 && spare < 40)(frames[0].innerHeight - find("[data-size=` + size + `]").getBoundingClientRect().bottom)`)
			post.Shot("home-" + name + "-" + size)
		}
		if name == "element" {
			Eval[any](post, `document.querySelector("informer-scope").client.step()`)
			post.Wait(`find("[data-act=pause]").title === "Play"`)
		}
	}
}
