package router_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/ui/link"
)

func TestTheComponentReservesTheHeightsOfTheSnippets(t *testing.T) {
	script, err := os.ReadFile("../../../web/embed.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, height := range []link.Height{link.DefaultHeight(), home.FluidHeight(), tour.FluidHeight(), sourcepanel.FluidHeight()} {
		if !strings.Contains(string(script), `"`+string(height)+`"`) {
			t.Errorf("embed.js lacks the height %s", height)
		}
	}
}

func TestAFigureFitsTheHeightThatItsSnippetReserves(t *testing.T) {
	const smallestText, drawnText = 11.9, 13 // px
	hiddenListeners := regexp.MustCompile(`\+\d+ listener`)
	for _, id := range []string{"listeners", "slow-handler", "handler-leaves", "late-handler", "factory", "indexer", "deltafifo", "delaying-queue", "first-light", "owns"} {
		p := opened("#embed&motion=none&s=" + id)
		figure := p.Figure
		for _, size := range [][2]int{
			{stage.PhoneColumn, link.NarrowHeight}, {stage.PhoneColumn, figure.NarrowHeight()}, {stage.LaptopColumn, figure.HeightAt(stage.LaptopColumn)},
		} {
			w, h := float64(size[0]), float64(size[1])
			stageH := h - figure.Around(w)
			p.Update(noon, router.Resized{W: w, H: h, BoxW: w, BoxH: stageH})
			for n := range p.Head().Lesson.Items {
				p.Update(noon, stage.Seek{N: n})
				pic, _ := p.Canvas.Picture()
				if px := drawnText * min(w/(pic.W+2*scene.Margin), stageH/(pic.H+2*scene.Margin)); px < smallestText {
					t.Errorf("%s, step %d at %v: the text is %.1f px", id, n, size, px)
				}
				for _, shape := range pic.Shapes {
					if note := hiddenListeners.FindString(shape.String()); note != "" {
						t.Errorf("%s, step %d at %v: the diagram says %q", id, n, size, note)
					}
				}
			}
		}
	}
}

func TestALowFigureShrinksBeforeItHidesAListener(t *testing.T) {
	for link, hides := range map[string]bool{"#embed&s=listeners&step=2": false, "#embed&s=listeners&step=2&present=1": true} {
		pic, _ := opened(link, router.Resized{W: 328, H: 360, BoxW: 328, BoxH: 250}).Canvas.Picture()
		if got := strings.Contains(fmt.Sprint(pic.Shapes), "+1 listener"); got != hides {
			t.Errorf("%s hides a listener: %t, want %t", link, got, hides)
		}
	}
}
