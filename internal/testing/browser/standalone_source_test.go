//go:build browser

package browser

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
)

const (
	fileLine = `(document.querySelector("#source .bar a").hash.split("line=")[1] ?? "")`
	fileRows = `[...document.querySelectorAll("#source .lines p")].map((p) => [p.matches(".current"), p.matches(".r"), p.textContent].join(" ") + "\n").join("")`
)

// rowsAsText returns the value of fileRows for a listing.
func rowsAsText(l listing.Listing) (rows string) {
	for _, row := range l.Rows {
		code := strconv.Itoa(row.Number) + row.Text
		if row.State == listing.Fold {
			code = "…"
		}
		rows += fmt.Sprintln(row.State == listing.Current, row.State == listing.Ran, code+row.Note+row.Author)
	}
	return rows
}

func TestAStandaloneFileHasTheListingAndTheDiagramOfEachLine(t *testing.T) {
	t.Parallel()
	lib := extract.Library(t.Context(), nil, io.Discard)
	assets, err := standalone.ReadAssets(os.DirFS(filepath.Join(Root(t), "web")))
	if err != nil {
		t.Fatal(err)
	}
	for id, n := range map[string]int{"dirty-and-processing": 2, "first-light": 3, "status-loop": 4} {
		f := recordLesson(t, id)
		source := f.Source(n, film.Look{Lang: "en", Code: &codefigure.Options{Library: lib, Author: f.Run.Author}})
		doc := export.Standalone(f, n-1, n, route.Hash{Lang: "en"}, "", lib, false)
		url := Serve(t).Page("/lesson", doc.HTML(assets)+"<script>"+frozenTime+compareFrames+"</script>")
		p := Open(t, fmt.Sprintf("%s#step=%d&line=%s", url, n, source.Link(source.Positions(source.Main)[0])), Options{Width: 700, Height: 800})
		p.Wait(`window.pass && ` + fileLine)
		Eval[bool](p, `(() => { while (!document.querySelector("#source .bar a").text.startsWith("1/")) document.querySelector("#source button").click(); return true; })()`)
		var data struct{ Steps [][]struct{ Mark int } }
		if err := json.Unmarshal([]byte(doc.Source.Data), &data); err != nil {
			t.Fatal(err)
		}
		figure, marks := doc.Steps[1].Wide, 0
		all := slices.Collect(figure.Marks)
		previous := 0
		for _, stop := range data.Steps[1][1:] {
			link, rows, _ := strings.Cut(Eval[string](p, fileLine+` + "\n" + `+fileRows), "\n")
			position := source.Find(link)
			if position != previous+1 {
				t.Fatalf("%s: Next line leads from position %d to %q", id, previous, link)
			}
			if want := rowsAsText(source.At(position, listing.Options{Lang: "en"})); rows != want {
				t.Fatalf("%s at %s shows\n%swant\n%s", id, link, rows, want)
			}
			if stop.Mark > marks {
				mark := all[marks]
				if mark.Shapes == nil {
					mark.Shapes = diagram.At(diagram.MarkLastTrip(figure.Shapes, figure.Moves), figure.Moves, mark.At)
				}
				showsAfter(p, diagram.MaxStepMs+1, ".shown", mark.Shapes)
				marks++
			}
			previous = position
			press(p, "#next-line")
		}
		if marks < 3 || marks != len(all) {
			t.Errorf("%s: Next line visits %d of %d marks", id, marks, len(all))
		}
	}
}

func TestAStandaloneFilesSourcePanel(t *testing.T) {
	t.Parallel()
	const isBelow = `(([d, s, c]) => d.bottom <= c.top && c.bottom <= s.top && s.height > 150 && s.bottom <= innerHeight && s.right <= innerWidth)(
		[".shown figure", "#source", ".controls"].map((s) => document.querySelector(s).getBoundingClientRect()))`
	path, _, _ := standaloneFile(t, "dirty-and-processing")
	asListed := Open(t, "file://"+path+"#step=3&line=Typed.Add:264@"+upstream.ClientGoVersion, Options{Width: 700, Height: 800})
	asListed.Wait(shownStep(3) + ` && ` + fileLine + ` === "Typed.Add:245"`)
	p := Open(t, "file://"+path+"#step=3&line=Typed.Add:245", Options{Width: 390, Height: 820, Dark: true, Before: axeSource(t)})
	p.Wait(shownStep(3) + ` && ` + fileLine + ` === "Typed.Add:245" && ` + isBelow)
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe-core finds %q", found)
	}
	p.Key("N")
	p.Wait(fileLine + ` === "Typed.Add:244"`)
	p.Key(kb.ArrowRight) // it finishes the step
	p.Wait(shownStep(3) + ` && !` + fileLine)
	p.Key("Nn")
	p.Wait(shownStep(4) + ` && ` + fileLine + ` === "Typed.Add:228"`)
	press(p, "#source .lines button")
	p.Wait(`document.querySelector("#source .lines").textContent.includes("//") && !document.querySelector("#source .lines button")`)
	press(p, "#source .bar > :last-child")
	p.Wait(`document.querySelector(".shown .code").checkVisibility() && !document.querySelector("#source").checkVisibility()`)
	press(p, ".shown .code > button")
	p.Wait(isBelow)
}
