//go:build browser && bench

package browser

import (
	"bytes"
	"fmt"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
)

// firstStep returns an entrant that opens step 4 in a window. It is ready when the preview's Step
// button has been clicked and the next diagram has loaded. The app must then take over at step 5.
func firstStep(name, at, window, press string) entrant {
	doc := window + ".document"
	image := doc + `.querySelector("#boot-still img")`
	loaded := image + ".complete && " + image + ".naturalWidth > 0"
	return entrant{
		name: name, at: at, press: press, picture: loaded, act: func(*Page) {},
		ready: window + `.location.hash.endsWith("step=5") ? ` + loaded + " : " + doc + `.getElementById("boot-next").click()`,
		done:  doc + `.querySelector("[data-role=position]")?.textContent.includes("5 of")`,
	}
}

// firstMotion is ready when the home page's tokens differ from those of an earlier frame.
var firstMotion = entrant{
	name: "First motion on the home page", at: "site/v1/", act: func(*Page) {},
	picture: `(window.firstFrame = document.querySelector("#boot svg + svg").innerHTML)`,
	ready:   `document.querySelector("#boot svg + svg").innerHTML !== firstFrame`,
	done:    `informerscope.running > 0 && !informerscope.home`,
}

// TestBenchPageFirstStep measures how soon a user can take a step at 10 Mbit/s, next to the time
// that reveal.js needs to become ready. It needs no packages beyond those of "make wasm":
//
//	go test -tags 'browser bench' -count=1 -v -run BenchPageFirstStep ./internal/testing/browser
func TestBenchPageFirstStep(t *testing.T) {
	s := slowShelf(t)
	compareWithReveal(t, s, "first-step", 5,
		standaloneEntrant(t, s),
		firstStep("First step in an iframe, from opening the host page", "iframe.html", pressed, ""),
		firstStep("First step in the web component, from the click that starts it", "element.html", pressed, `document.querySelector("informer-scope button")`),
		firstStep("First step in the full app", "site/v1/#s=dirty-and-processing&step=4&predict=0", "self", ""),
	)
}

// TestBenchPageFirstMotion measures how soon the home page's graph moves.
func TestBenchPageFirstMotion(t *testing.T) {
	compareWithReveal(t, slowShelf(t), "first-motion", 9, firstMotion)
}

func slowShelf(t *testing.T) *shelf {
	tree, err := uncompressedSite()
	if err != nil {
		t.Fatal(err)
	}
	s := &shelf{tree: tree, kept: map[string][]byte{}, slow: true}
	for _, name := range tree.Names() {
		if path.Ext(name) == ".wasm" { // It only has to fill the connection, so any quality will do.
			var packed bytes.Buffer
			w := brotli.NewWriterLevel(&packed, 5)
			w.Write(tree.Get(name))
			w.Close()
			s.kept["site/"+name] = packed.Bytes()
		}
	}
	return s
}

// compareWithReveal loads the entrants and reveal.js in turn, and writes a table of docs/benchmarks.md.
func compareWithReveal(t *testing.T, s *shelf, marker string, rounds int, rows ...entrant) {
	srv := httptest.NewServer(s)
	t.Cleanup(srv.Close)
	reveal := entrants[slices.IndexFunc(entrants, func(e entrant) bool { return e.at == "deck.html" })]
	reveal.name = "reveal.js ready"
	rows = append([]entrant{reveal}, rows...)
	times := make([][]float64, len(rows))
	for round := range rounds + 1 {
		for i, e := range rows {
			t.Run(fmt.Sprintf("%d %s", round, e.name), func(t *testing.T) {
				if r := s.load(t, srv.URL, e, false); round > 0 { // Round 0 compresses the files.
					times[i] = append(times[i], r.ready)
				}
			})
		}
	}
	if slices.ContainsFunc(times, func(ms []float64) bool { return len(ms) < rounds }) {
		return // A round failed or was filtered out.
	}
	var out strings.Builder
	fmt.Fprintf(&out, "| At 10 Mbit/s | Median of %d | Range | Relative to reveal.js |\n|---|---|---|---|\n", rounds)
	for i, ms := range times {
		slices.Sort(ms)
		fmt.Fprintf(&out, "| %s | %.0f ms | %.0f to %.0f ms | %.2f |\n", rows[i].name, ms[rounds/2], ms[0], ms[rounds-1], ms[rounds/2]/times[0][rounds/2])
	}
	writeBenchTable(t, marker, out.String())
}
