//go:build browser

package browser

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"github.com/informerscope/informerscope/scenarios"
)

var redrawPictures = flag.Bool("pictures", false, "redraw the screenshots of the READMEs and the manual")

// docsWindow is the window of the screenshots. Reduced motion makes them repeatable, and draws each trip as a track.
var docsWindow = Options{Width: 1366, Height: 768, ReducedMotion: true}

// hideUpstreamCode replaces the text of a listing with bars, because the repository holds none of client-go's source.
const hideUpstreamCode = `:is(.source-lines, #source .lines) code { text-decoration: line-through 7px #c3c9d4; -webkit-text-fill-color: transparent }`

// docsFile returns the path of a file in one language's manual.
func docsFile(t testing.TB, lang, name string) string {
	if lang == scenarios.Languages[0] {
		lang = ""
	}
	return filepath.Join(Root(t), "docs", lang, name)
}

// docsPicture saves a screenshot if -pictures is set. With selectors, it saves only the area around those elements.
func docsPicture(p *Page, lang, name string, selectors ...string) {
	p.T.Helper()
	if !*redrawPictures {
		return
	}
	Eval[bool](p, fmt.Sprintf(`{ const sheet = new CSSStyleSheet(); sheet.replaceSync(%q); document.adoptedStyleSheets = [sheet]; true }`, hideUpstreamCode))
	p.Move(0, 0)
	p.Settle()
	params := page.CaptureScreenshotParams{Format: page.CaptureScreenshotFormat(filepath.Ext(name)[1:]), Quality: new(int64(90))}
	if len(selectors) > 0 {
		params.Clip = Eval[*page.Viewport](p, fmt.Sprintf(`{
			const boxes = [...document.querySelectorAll(%q)].map((e) => e.getBoundingClientRect());
			const edges = (side) => boxes.map((box) => Math.round(box[side]));
			const x = Math.max(0, Math.min(...edges("left")) - 8), right = Math.min(innerWidth, Math.max(...edges("right")) + 8);
			const y = Math.max(0, Math.min(...edges("top")) - 2), bottom = Math.max(...edges("bottom")) + 4;
			({ x, y, width: right - x, height: bottom - y, scale: 1 })
		}`, strings.Join(selectors, ",")))
	}
	if err := os.WriteFile(docsFile(p.T, lang, "pictures/"+name), p.capture(name, params), 0o644); err != nil {
		p.T.Fatal(err)
	}
}

// The screens must show what the READMEs' alternative texts describe.
func TestDocsPicturesOfALessonAndAClass(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=control-loop", docsWindow).Ready()
	for _, lang := range scenarios.Languages {
		p.Follow("s=control-loop&step=10&lang=" + lang)
		has(p, "[data-role=headline]", "dirty")
		has(p, ".side", "r.Status().Update")
		docsPicture(p, lang, "lesson.webp")

		p.Follow("s=dirty-and-processing&step=2&present=1&lang=" + lang)
		p.Click("step")
		has(p, ".head.asking", "client-go")
		docsPicture(p, lang, "class.webp")
	}
}

func TestDocsPictureOfTheTour(t *testing.T) {
	t.Parallel()
	for _, lang := range scenarios.Languages {
		p := openTour(t, "p=tour&step=dirty&lang="+lang, docsWindow)
		p.Wait(tourSwitch + `.ariaChecked === "false"`)
		has(p, "#tour-notice", "dirty")
		docsPicture(p, lang, "tour.webp")
	}
}

func TestDocsPictureOfARollout(t *testing.T) {
	t.Parallel()
	for _, lang := range scenarios.Languages {
		url, cluster := serveDemo(t, nil)
		window := docsWindow
		window.Allow = []string{"WebSocket", "Failed to load resource"}
		p := Open(t, url+"/#p=live&ns=shop&res="+deploymentChain+"&lang="+lang, window)
		p.Wait(stageSays("ReplicaSet"))
		p.Click("demo-bad-image")
		has(p, "[data-role=acted]", "set image")
		cluster.Skip(5 * time.Second)
		has(p, "h1", "ImagePullBackOff")
		p.Wait(stageSays("ImagePullBackOff"))
		docsPicture(p, lang, "rollout.webp")
	}
}
