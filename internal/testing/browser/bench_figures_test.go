//go:build browser && bench

package browser

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const benchFigures = 6

func readText(t *testing.T, name string) string {
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

const benchProbes = "<script>" + figureProbes + "</script>"

// benchFigureFiles returns figures.html, which has some blocks, and the files that it loads.
func benchFigureFiles(t *testing.T, blocks ...string) map[string][]byte {
	page := figurePage(t, blocks...)
	files := map[string][]byte{"figures.html": []byte(readText(t, page) + benchProbes)}
	assets, _ := filepath.Glob(filepath.Join(filepath.Dir(page), "informerscope-figures/[^.]*"))
	for _, name := range assets {
		files["informerscope-figures/"+filepath.Base(name)] = []byte(readText(t, name))
	}
	return files
}

// mermaidPage returns the same page as benchFigureFiles, with a body that has Mermaid diagrams.
func mermaidPage(t *testing.T, body string) []byte {
	_, script, _ := strings.Cut(readText(t, "testdata/peers/mermaid.html"), "</pre>")
	return []byte(articleHead + body + benchProbes + script)
}

// postPages returns the files of a page with the first figures of the example post, and of the same page with
// Mermaid diagrams.
func postPages(t *testing.T) map[string][]byte {
	files := benchFigureFiles(t, exampleBlocks(t)[:benchFigures]...)
	diagram := regexp.MustCompile(`(?s)<pre.*</pre>`).FindString(readText(t, "testdata/peers/mermaid.html"))
	files["diagrams.html"] = mermaidPage(t, strings.Repeat(diagram+"<p>Text.</p>", benchFigures))
	return files
}

// TestBenchPagePost compares a post with six figures to one with six Mermaid diagrams, at 10 Mbit/s.
func TestBenchPagePost(t *testing.T) {
	s := &shelf{bundled: postPages(t), kept: map[string][]byte{}, slow: true}
	srv := httptest.NewServer(s)
	t.Cleanup(srv.Close)
	// In a window of this height, the page loads all its figures at once.
	const tall = 2000
	const firstWindowPlays = `figures().length > 0 && figures().every((figure, n) => figure.getBoundingClientRect().top >= innerHeight || part(n, ".player .shown"))`
	pages := [...]entrant{
		{name: "Six interactive figures, all loaded", at: "figures.html", ready: figuresPlay, height: tall},
		{name: "Six Mermaid diagrams", at: "diagrams.html", ready: "window.diagram", height: tall},
		{name: "Six interactive figures, first window only", at: "figures.html", ready: firstWindowPlays},
	}
	const rounds, mermaid = 5, 1
	var idle [len(pages)]reading
	var ready [len(pages)][]float64
	var shift [len(pages)]float64
	for round := range rounds + 1 { // the first round compresses the files, and measures the idle page
		for i, e := range pages {
			e.picture, e.done = e.ready, e.ready
			e.act = func(p *Page) { shift[i] = max(shift[i], Eval[float64](p, "shift")) }
			t.Run(e.name, func(t *testing.T) {
				if r := s.load(t, srv.URL, e, round == 0); round == 0 {
					idle[i] = r
				} else {
					ready[i] = append(ready[i], r.ready)
				}
			})
		}
	}
	if t.Failed() {
		return
	}
	var kB, median [len(pages)]float64
	for i := range pages {
		slices.Sort(ready[i])
		kB[i], median[i] = float64(idle[i].bytes+idle[i].later)/1000, ready[i][rounds/2]
	}
	table := "| Page | Download | Ratio | Ready, median of 5 | Ratio | Largest layout shift | Frames in 10 s idle |\n|---|---|---|---|---|---|---|\n"
	for i, e := range pages {
		table += fmt.Sprintf("| %s | %.0f kB | %.2f | %.0f ms | %.2f | %.3f | %d |\n",
			e.name, kB[i], kB[i]/kB[mermaid], median[i], median[i]/median[mermaid], shift[i], idle[i].frames)
	}
	writeBenchTable(t, "post", table)
}
