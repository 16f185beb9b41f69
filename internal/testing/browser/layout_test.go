//go:build browser

package browser

import (
	"cmp"
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

//go:embed layout.js
var layoutScript string

// panelSizes are the windows in which panels must not overlap, and textSizes those in which every text must fit.
var (
	panelSizes = [][2]int64{{390, 844}, {1280, 800}, {1366, 650}, {1536, 730}}
	textSizes  = [][2]int64{{1280, 800}, {1024, 768}, {900, 700}, {760, 700}, {390, 844}, {360, 740}}
	embedSize  = [2]int64{640, 360}
)

// checkAt resizes the window and reports what the JavaScript function check of layout.js finds.
func checkAt(p *Page, name string, o Options, check string) {
	p.T.Helper()
	o.DPR, o.ReducedMotion = 1, true
	p.Emulate(o)
	p.Wait(fmt.Sprintf("innerWidth === %d && innerHeight === %d", o.Width, o.Height))
	p.Settle()
	name = fmt.Sprintf("%s-%dx%d", name, o.Width, o.Height)
	for _, fault := range Eval[[]string](p, check+"()") {
		p.T.Errorf("%s: %s", name, fault)
	}
	if os.Getenv("SHOTS") != "" {
		p.Shot("layout-" + name)
	}
}

// longestText returns the link to the step for which text returns the longest string.
func longestText(text func(l *scenarios.Lesson, step int) string) (link string) {
	longest := 0
	for _, l := range scenarios.List() {
		for step := range l.Items {
			if n := len(text(l, step)); n > longest {
				longest, link = n, fmt.Sprintf("s=%s&step=%d", l.ID, step)
			}
		}
	}
	return link
}

func TestPanelsDoNotOverlapOrClip(t *testing.T) {
	t.Parallel()
	caption := func(lang string) string {
		return "lang=" + lang + "&" + longestText(func(l *scenarios.Lesson, step int) string {
			return l.Said(lang, l.Items[step].Beat, l.Engines[len(l.Engines)-1])
		})
	}
	question := longestText(func(l *scenarios.Lesson, step int) string {
		if step+1 == len(l.Items) || l.Items[step+1].Gate == nil {
			return ""
		}
		return fmt.Sprint(l.Items[step+1].Gate.Question, l.Items[step+1].Gate.Options)
	})
	const step, answer = "[data-act=step]", "[data-answer='1']"
	// A screen without a link continues from the previous one.
	screens := []struct{ name, link, click, shows string }{
		{"home", "p=home", "", "#front-stage > svg"},
		{"home-zh", "p=home&lang=zh&theme=dark", "", "#front:lang(zh)"},
		{"search", "", "[data-act=search]", ".lookup[open] .hits"},
		{"course", "p=course", "", ".course ol"},
		{"question-and-code", "s=dirty-and-processing&step=2&code=own", step, answer},
		{"quiz", "p=quiz&of=queue&seed=3", "", "#quiz-still svg"},
		{"longest-question", question, step, answer},
		{"answer", "", answer, ".ask.done"},
		{"compare", "s=half-replaced&step=3&compare=all", "", ".app.compare"},
		{"longest-caption", caption("en") + "&code=0", "", ".app:not(.compare) .tabbar"},
		{"turn", "s=dirty-and-processing&step=turn", "", ".turn.open"},
		{"about", "s=first-light&step=2", "[data-act=about]", ".about .engines"},
		{"playground", "p=play&z=Add+a&key=a", "", ".inspect"},
		{"end", "s=requeue-after&step=99&lang=zh&theme=dark", "", "[data-act=next]"},
		{"two-switches", "s=requeue-after&step=4&queue=priority", "", ".engines + .engines"},
		{"exercise", "ex=owed-while-held", "", ".exercise"},
		{"editor", "p=edit", "", ".editor"},
		{"projector", question + "&present=1", step, answer},
		{"live", "p=live", "", "[data-page=live] #live-changes"},
		{"embed", "embed&" + caption("en"), "", ".app.embed"},
		{"embed-zh", "embed&" + caption("zh"), "", ".app.embed:lang(zh)"},
	}
	p, _ := liveDemo(t, "", Options{ReducedMotion: true, Before: layoutScript})
	for _, s := range screens {
		if s.link != "" {
			p.Follow(s.link)
		}
		if s.click != "" {
			Eval[bool](p, fmt.Sprintf("(document.querySelector(%q).click(), true)", s.click))
		}
		p.Wait(fmt.Sprintf("document.querySelector(%q)", s.shows))
		sizes := panelSizes
		if strings.HasPrefix(s.link, "embed") {
			sizes = append(slices.Clone(sizes), embedSize)
		}
		for _, size := range sizes {
			checkAt(p, s.name, Options{Width: size[0], Height: size[1]}, "layoutFaults")
			p.Wait(fmt.Sprintf("document.querySelector(innerWidth < 760 ? '.app:not(.wide)' : '.app:not(.phone)') && document.querySelector(%q)", s.shows))
		}
	}

	// The check itself must notice both kinds of fault.
	for _, style := range []string{"margin-bottom: -40px", "min-height: 0; height: 10px; overflow: hidden"} {
		if len(Eval[[]string](p, fmt.Sprintf("(document.querySelector('.head').style.cssText = %q, layoutFaults())", style))) == 0 {
			t.Errorf("no fault is reported for a caption with %q", style)
		}
	}
}

// Every text fits: nothing is clipped, nothing sticks out of the window, and every control is at
// least 24 px each way. Each screen is opened once in each language, and then resized.
func TestEveryTextFitsAtEveryWidth(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=home", Options{ReducedMotion: true, Before: layoutScript, Allow: []string{"informerscope/v1/info"}})
	p.Wait("window.informerscope.running > 0")
	for _, lang := range []string{"en", "zh"} {
		for _, s := range screens {
			sizes := textSizes
			switch s.name {
			case "embed":
				sizes = [][2]int64{embedSize}
			case "projector":
				sizes = append(slices.Clone(sizes), embedSize)
			}
			p.visit(s, "&lang="+lang)
			for _, size := range sizes {
				checkAt(p, s.name+"-"+lang, Options{Width: size[0], Height: size[1], Touch: size[0] < 500}, "textFaults")
				p.Wait(cmp.Or(s.done, s.ready)) // Resizing has not closed it.
			}
		}
	}
	const squeeze = `Object.assign(document.querySelector('[data-act=step]').style, {minWidth: 0, minHeight: 0, width: '9px', height: '9px', padding: 0})`
	p.visit(screenCase{hash: "s=dirty-and-processing", ready: onStage, js: squeeze}, "")
	if len(Eval[[]string](p, "textFaults()")) == 0 {
		t.Error("no fault is reported for a button of 9 px")
	}
}
