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

// postPages returns the files of a page with the first figures of the example post, and of the same page with
// Mermaid diagrams.
func postPages(t *testing.T) map[string][]byte {
	read := func(name string) string {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	page, probes := figurePage(t, exampleBlocks(t)[:benchFigures]...), "<script>"+figureProbes+"</script>"
	files := map[string][]byte{"figures.html": []byte(read(page) + probes)}
	assets, _ := filepath.Glob(filepath.Join(filepath.Dir(page), "informerscope-figures/[^.]*"))
	for _, name := range assets {
		files["informerscope-figures/"+filepath.Base(name)] = []byte(read(name))
	}
	mermaid := regexp.MustCompile(`(?s)(<pre.*</pre>)(.*)`).FindStringSubmatch(read("testdata/peers/mermaid.html"))
	files["diagrams.html"] = []byte(articleHead + strings.Repeat(mermaid[1]+"<p>Text.</p>", benchFigures) + probes + mermaid[2])
	return files
}

// TestBenchPagePost compares a post with six figures to one with six Mermaid diagrams, at 10 Mbit/s.
func TestBenchPagePost(t *testing.T) {
	s := &shelf{bundled: postPages(t), kept: map[string][]byte{}, slow: true}
	srv := httptest.NewServer(s)
	t.Cleanup(srv.Close)
	pages := []entrant{
		{name: "Six interactive figures", at: "figures.html", ready: figuresPlay},
		{name: "Six Mermaid diagrams", at: "diagrams.html", ready: "window.diagram"},
	}
	const rounds = 5
	var idle [2]reading
	var ready [2][]float64
	var shift [2]float64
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
	table := "| Page | Download | Ready, median of 5 | Largest layout shift | Frames in 10 s idle |\n|---|---|---|---|---|\n"
	for i, e := range pages {
		slices.Sort(ready[i])
		table += fmt.Sprintf("| %s | %d kB | %.0f ms | %.3f | %d |\n", e.name, (idle[i].bytes+idle[i].later)/1000, ready[i][rounds/2], shift[i], idle[i].frames)
	}
	writeBenchTable(t, "post", table)
}
