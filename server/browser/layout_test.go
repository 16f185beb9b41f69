//go:build browser

package browser

import (
	_ "embed"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

//go:embed layout.js
var layoutScript string

// Without WebGL the diagram is an SVG in the same box, which is much quicker to resize.
const noWebGL = `{ const get = HTMLCanvasElement.prototype.getContext;
	HTMLCanvasElement.prototype.getContext = function (kind, ...rest) { return kind.includes('webgl') ? null : get.call(this, kind, ...rest) } }`

const settled = "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))"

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
		{"home", "p=home", "", "#hero .start"},
		{"home-zh", "p=home&lang=zh&theme=dark", "", "#hero:lang(zh)"},
		{"search", "", "[data-act=search]", ".lookup[open] .hits"},
		{"course", "p=course", "", ".course ol"},
		{"question-and-code", "s=dirty-and-processing&step=2&code=own", step, answer},
		{"quiz", "p=quiz&of=queue&seed=3", "", "#quiz-still svg"},
		{"longest-question", question, step, answer},
		{"answer", "", answer, ".ask.done"},
		{"compare", "s=half-replaced&step=3&compare=all", "", ".app.compare"},
		{"longest-caption", caption("en"), "", ".app:not(.compare) table.state"},
		{"playground", "p=play&z=Add+a&key=a", "", ".inspect"},
		{"end", "s=requeue-after&step=99&lang=zh&theme=dark", "", ".end .go"},
		{"two-switches", "s=requeue-after&step=4&queue=priority", "", ".engines + .engines"},
		{"exercise", "ex=owed-while-held", "", ".exercise"},
		{"editor", "p=edit", "", ".editor"},
		{"projector", question + "&present=1", step, answer},
		{"live", "p=live", "", "[data-page=live] table.state"},
		{"embed", "embed&" + caption("en"), "", ".app.embed"},
		{"embed-zh", "embed&" + caption("zh"), "", ".app.embed:lang(zh)"},
	}
	p := live(t, "", Options{ReducedMotion: true, Before: layoutScript + noWebGL})
	for _, s := range screens {
		if s.link != "" {
			Eval[bool](p, fmt.Sprintf("new Promise(done => { addEventListener('hashchange', done, {once: true}); location.hash = %q }).then(() => %s)", s.link, settled))
		}
		if s.click != "" {
			Eval[bool](p, fmt.Sprintf("(document.querySelector(%q).click(), true)", s.click))
		}
		sizes := [][2]int64{{390, 844}, {1280, 800}, {1366, 650}, {1536, 730}}
		if strings.HasPrefix(s.link, "embed") {
			sizes = append(sizes, [2]int64{640, 360})
		}
		for _, size := range sizes {
			p.Emulate(Options{Width: size[0], Height: size[1], DPR: 1, ReducedMotion: true})
			p.Wait(fmt.Sprintf("innerWidth === %d && !!document.querySelector(innerWidth < 760 ? '.app:not(.wide)' : '.app:not(.phone)') && !!document.querySelector(%q)", size[0], s.shows))
			name := fmt.Sprintf("%s-%dx%d", s.name, size[0], size[1])
			for _, fault := range Eval[[]string](p, settled+".then(layoutFaults)") {
				t.Errorf("%s: %s", name, fault)
			}
			if os.Getenv("SHOTS") != "" {
				p.Shot("layout-" + name)
			}
		}
	}

	// The check itself must notice both kinds of fault.
	for _, style := range []string{"margin-bottom: -40px", "min-height: 0; height: 10px; overflow: hidden"} {
		if len(Eval[[]string](p, fmt.Sprintf("(document.querySelector('.head').style.cssText = %q, layoutFaults())", style))) == 0 {
			t.Errorf("no fault is reported for a caption with %q", style)
		}
	}
}
