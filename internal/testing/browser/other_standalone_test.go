//go:build browser && others

package browser

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestFirefoxPlaysAStandaloneFile(t *testing.T) {
	path, content, _ := standaloneFile(t, "dirty-and-processing")
	w := &window{t, firefox(t, quietFirefox("webgl.disabled", true), "MOZ_HEADLESS=1"), "firefox"}
	w.open("file://" + path)
	w.click("#next")
	w.key(arrowRight)
	w.wait(shownStep(2) + ` && document.querySelector(".shown svg.wide").getBoundingClientRect().height > 200`)
	w.key(arrowRight)
	w.key("1")
	w.wait(`/^(Correct|Incorrect)\./.test(document.querySelector("#said").textContent)`)
	w.picture("standalone")

	blog := Serve(t)
	blog.Page("/lesson.html", reporting(content))
	w.open(blog.Page("/post", `<!doctype html><title>Post</title><script>`+hearsPosition+`</script><body style="margin:0">
<iframe src="lesson.html" sandbox="allow-scripts" width="640" height="400"></iframe><p id="step" style="position:absolute;left:90px;margin:0;width:2px;height:2px;pointer-events:none">`))
	w.wait(`window.position?.startsWith("step 0 ") && (document.querySelector("#step").style.top = stepY + "px")`)
	w.click("#step") // through it, on the iframe's button
	w.wait(`window.position.startsWith("step 1 ")`)
}

func TestFirefoxPlaysAnAnimatedSVG(t *testing.T) {
	w := &window{t, firefox(t, quietFirefox("webgl.disabled", true), "MOZ_HEADLESS=1"), "firefox"}
	for _, id := range animatedLessons {
		checkAnimatedSVG(t, id, w.open, func(js string) string {
			diff, err := w.eval(js)
			if err != nil {
				t.Fatal(err)
			}
			return diff
		})
	}
}

func TestOtherBrowsersPlayTheFiguresOfAPost(t *testing.T) {
	page := figurePage(t, "Add web\nW1 Get\nAdd web", "figure: indexer\nlang: zh\nplayable: false")
	for _, o := range others[1:] { // a figure needs no WebGL
		t.Run(o.name, func(t *testing.T) {
			w := &window{t, o.start(t), o.name}
			do := func(statements string) { w.wait(`(() => { ` + statements + `; return true; })()`) }
			w.open("file://" + page)
			do(figureProbes)
			w.wait(figuresPlay)
			for _, width := range []string{"328", "680"} {
				do(`document.querySelector("main").style.width = "` + width + `px"`)
				w.wait(`figures().every((figure, n) => Math.abs(figure.offsetHeight - parseFloat(getComputedStyle(part(n, ".main")).minHeight)) < 1)`)
			}
			do(`document.body.style.cssText += "color: #ddd; background: #222"; part(0, "#dots").children[1].click(); part(0, "#try").click(); part(1, "#code").click()`)
			w.wait(`part(0, "[data-theme=dark].trying .shown")?.dataset.step === "2" && part(1, "#source .current")?.offsetHeight > 0`)
			w.picture("post")
		})
	}
}

// withoutMotion starts the other browsers for a reader who has asked for reduced motion.
var withoutMotion = map[string]func(t *testing.T) driver{
	"firefox": func(t *testing.T) driver {
		return firefox(t, quietFirefox("ui.prefersReducedMotion", 1), "MOZ_HEADLESS=1")
	},
	"webkit": func(t *testing.T) driver {
		settings := filepath.Join(t.TempDir(), "gtk-3.0")
		if err := errors.Join(os.Mkdir(settings, 0o755), os.WriteFile(settings+"/settings.ini", []byte("[Settings]\ngtk-enable-animations=0\n"), 0o644)); err != nil {
			t.Fatal(err)
		}
		return webkit(t, screenFor(t), "LIBGL_ALWAYS_SOFTWARE=1", "XDG_CONFIG_HOME="+filepath.Dir(settings))
	},
}

func TestOtherBrowsersScrollThroughTheExamplePost(t *testing.T) {
	blocks := exampleBlocks(t)
	page := figurePage(t, blocks...)
	scroll := func(t *testing.T, w *window, moves bool) {
		do := func(statements string) { w.wait(`(() => { ` + statements + `; return true; })()`) }
		for _, width := range []string{"680", "342"} {
			blog := hostBlog(t, page)
			w.open(blog.URL)
			do(playProbes + spreadFigures(0) + `document.querySelector("main").style.width = "` + width + `px"`)
			w.wait(allFiguresPlay + fmt.Sprintf(` && matchMedia("(prefers-reduced-motion)").matches === %v`, !moves))
			for n := range blocks {
				do(fmt.Sprintf(`see(%d)`, n))
				if moves {
					w.wait(fmt.Sprintf(`part(%d, "#play.playing") && state().split("+").length === 2`, n))
				} else {
					w.wait(fmt.Sprintf(`part(%d, ".shown") === part(%[1]d, "ol").children[part(%[1]d, ".main").dataset.rest] && !state().includes("+")`, n))
				}
				w.picture(fmt.Sprintf("example-%s-%v-%d", width, moves, n))
			}
			for _, n := range []int{0, 6} { // the running graph, and the workqueue
				do(fmt.Sprintf(`see(%d)`, n))
				w.wait(fmt.Sprintf(`%s(%d)`, tryFigure, n))
				w.picture(fmt.Sprintf("example-%s-%v-tried-%d", width, moves, n))
			}
			if n := blog.downloads.Load(); n != 2 {
				t.Errorf("got %d downloads, want one for the screen and one for the calls", n)
			}
		}
	}
	for _, o := range others {
		if calm := withoutMotion[o.name]; calm != nil {
			t.Run(o.name, func(t *testing.T) { scroll(t, &window{t, o.start(t), o.name}, true) })
			t.Run(o.name+" without motion", func(t *testing.T) { scroll(t, &window{t, calm(t), o.name}, false) })
		}
	}
}
