//go:build browser

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

// tutorial is Getting started in one language, and the tab in which a test follows it.
type tutorial struct {
	*Page
	lang, text string
}

// find returns the first group of a pattern in the tutorial.
func (g tutorial) find(pattern string) string {
	g.T.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(g.text)
	if m == nil {
		g.T.Fatalf("Getting started has no %s", pattern)
	}
	return m[1]
}

// choose clicks a button, which the tutorial must name by its label.
func (g tutorial) choose(act string) {
	g.T.Helper()
	button := fmt.Sprintf(`document.querySelector("[data-act=%s]")`, act)
	g.Wait(button)
	label := strings.Trim(Eval[string](g.Page, button+".innerText"), " \u00a0\n↓")
	g.find(`(\*\*|“)` + regexp.QuoteMeta(label) + `(\*\*|”)`)
	g.Click(act)
	g.Settle()
}

func TestDocsTutorialEndsWithAWorkingFigure(t *testing.T) {
	t.Parallel()
	for _, lang := range scenarios.Languages {
		t.Run(lang, func(t *testing.T) {
			text, err := os.ReadFile(docsFile(t, lang, "getting-started.md"))
			if err != nil {
				t.Fatal(err)
			}
			window := docsWindow
			window.Before = taken
			g := tutorial{openHome(t, Serve(t).URL+"/#p=home&lang="+lang, window), lang, string(text)}
			docsPicture(g.Page, lang, "home.png", ".top", ".front-screen")
			g.followThePod()
			g.readTheSource()
			g.openThePost(g.download())
		})
	}
}

func (g tutorial) followThePod() {
	g.Follow(g.find(`\(http://127.0.0.1:8350/#(.*?)\)`))
	for _, part := range []string{"FIFO", "store", "key p1"} {
		g.choose("step")
		has(g.Page, "[data-role=headline]", part)
	}
	docsPicture(g.Page, g.lang, "pod.webp", "[data-role=headline]", "#stage")
}

func (g tutorial) readTheSource() {
	g.Wait(`document.querySelector(".source-lines")?.ariaLabel === "Typed.Add"`)
	g.choose("next-line")
	for _, item := range []struct {
		number, presses int
		note            string
	}{{2, 4, "dirty = {p1}"}, {3, 2, "queue = [p1]"}} {
		for range item.presses {
			g.choose("next-line")
		}
		g.Wait(lineInView(g.find(fmt.Sprintf(`(?m)^%d\. .*(?:line|第) (\d{3})`, item.number))))
		has(g.Page, ".source .current", item.note)
	}
	docsPicture(g.Page, g.lang, "source.webp")
}

// download returns the file from Share, and its snippet.
func (g tutorial) download() (name, figure, snippet string) {
	g.choose("share")
	g.Wait(`document.querySelector("#share-post")?.value.includes("<iframe")`)
	docsPicture(g.Page, g.lang, "share.webp", ".share h2", "#share-post", "#share-post + *")
	snippet = Eval[string](g.Page, `document.querySelector("#share-post").value`)
	g.choose("file-html")
	name, figure = file(g.Page, 1)
	return name, figure, snippet
}

func (g tutorial) openThePost(name, figure, snippet string) {
	dir := g.T.TempDir()
	for name, content := range map[string]string{
		name:        reporting(figure) + "<style>" + hideUpstreamCode + "</style>",
		"post.html": g.find("(?s)```html\n(.*?)```") + snippet,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			g.T.Fatal(err)
		}
	}
	post := Open(g.T, "file://"+dir+"/post.html", Options{Width: 800, Height: 580, ReducedMotion: true, Before: hearsPosition})
	post.Wait(`window.position?.includes(" 3 ")`)
	docsPicture(post, g.lang, "post.webp")
	// Step must be in the window without scrolling.
	clickStepInFrame(post)
	post.Wait(`window.position.includes(" 4 ")`)
}
