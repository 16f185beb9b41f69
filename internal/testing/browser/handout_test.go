//go:build browser

package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	informerscope "github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/site"
	"github.com/informerscope/informerscope/scenarios"
)

const handoutIsDrawn = `document.querySelector('.handout [data-act=print]:enabled')`

// papers have their sizes in inches.
var papers = map[string][2]float64{"A4": {8.27, 11.69}, "Letter": {8.5, 11}}

var pdfPage = regexp.MustCompile(`/Type /Page\b`)

// printedPages prints the page, and counts the pages of the PDF.
func printedPages(p *Page, paper [2]float64) (n int) {
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		pdf, err := cdp.Call(ctx, t, page.PrintToPDF, page.PrintToPDFParams{PaperWidth: paper[0], PaperHeight: paper[1]})
		n = len(pdfPage.FindAll(pdf.Data, -1))
		return err
	}))
	return n
}

func TestAHandoutIsLegibleAndHasOnePageOfAnswers(t *testing.T) {
	t.Parallel()
	const a4Width, letterHeight = 703, 965 // px, inside the margins of handout.css
	const smallestLabel = `Math.min(...[...document.querySelectorAll('.sheet svg text')].map(
		(e) => parseFloat(getComputedStyle(e).fontSize) * e.getScreenCTM().a))`
	const tallestBlock = `Math.max(...[...document.querySelectorAll('.together, .block')].map((e) => e.offsetHeight))`
	const colours = `[document.body, document.querySelector('.sheet')].map((e) => getComputedStyle(e).backgroundColor) + ' ' +
		getComputedStyle(document.querySelector('.asked')).color + ' ' + getComputedStyle(document.querySelector('.sheet svg text')).fill`
	showAnswers := func(p *Page, shown bool) {
		Eval[bool](p, `(document.querySelector('.answers').hidden = `+strconv.FormatBool(!shown)+`, true)`)
	}
	p := Open(t, Serve(t).URL+"/#p=handout", Options{Dark: true})
	p.Wait(`document.querySelector('.handout .lead')?.innerText.includes('names no plan')`)
	p.Emulate(Options{Width: a4Width, Height: letterHeight, DPR: 1, Dark: true, Print: true})
	for _, lang := range scenarios.Languages {
		for _, path := range scenarios.Paths() {
			link := "p=handout&of=" + path.ID + "&lang=" + lang
			p.Follow(link)
			p.Wait(handoutIsDrawn + ` && document.documentElement.lang.startsWith('` + lang + `') && document.querySelector('[data-act=teach]').hash.includes('of=` + path.ID + `')`)
			if size := Eval[float64](p, smallestLabel); size < 11.95 || size > 13 {
				t.Errorf("%s: the smallest label has %.2f px", link, size)
			}
			if height := Eval[int](p, tallestBlock); height > letterHeight {
				t.Errorf("%s: a question with its figure is %d px high", link, height)
			}
			if got, want := Eval[string](p, colours), "rgb(255, 255, 255),rgb(255, 255, 255) rgb(0, 0, 0) rgb(0, 0, 0)"; got != want {
				t.Errorf("%s: the colours are %s, want %s", link, got, want)
			}
			for name, paper := range papers {
				all := printedPages(p, paper)
				showAnswers(p, false)
				if front := printedPages(p, paper); front == 0 || all != front+1 {
					t.Errorf("%s on %s: %d pages with the answers, and %d without", link, name, all, front)
				}
				showAnswers(p, true)
			}
		}
	}
}

func TestTheSitesHandoutsOpenInTheApp(t *testing.T) {
	t.Parallel()
	own := t.TempDir()
	for name, content := range map[string]string{
		"mine.iq":    "id: mine\ntitle: A key is queued once\n\nAdd apple\n\n? length How long is the queue? => one key | two keys\n\nAdd apple\n",
		"mine.zh.md": "# length\n队列有多长？ => 一个 key | 两个 key\n",
	} {
		if err := os.WriteFile(filepath.Join(own, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	tree, err := site.Make(context.Background(), site.Options{
		Index: informerscope.IndexHTML, Web: os.DirFS(filepath.Join("..", "..", "..", "web")), Docs: informerscope.Docs,
		Copies: site.Uncompressed, Scale: .3, Scenarios: own, Only: []string{"three-adds-one-job", "mine"},
	})
	server := httptest.NewServer(http.FileServer(http.Dir(writtenTo(t, tree, err))))
	t.Cleanup(server.Close)
	for folder, question := range map[string]string{
		"/s/three-adds-one-job/": "How many keys are in the queue", "/s/mine/": "How long is the queue?", "/zh/s/mine/": "队列有多长？",
	} {
		p := Open(t, server.URL+folder+"handout.html", Options{})
		p.Wait(handoutIsDrawn + ` && document.querySelector('.block:has(svg)').innerText.includes(` + strconv.Quote(question) + `)`)
		if Eval[bool](p, `/queued once|fewer reconciles/.test(document.title + document.querySelector('.sheet').innerText)`) {
			t.Errorf("%s: the handout has the lesson's title", folder)
		}
		p.Click("teach")
		p.Wait(`!document.querySelector('.handout') && document.querySelector('.teach .stop, .stage')`)
	}
}
