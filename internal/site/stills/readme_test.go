package stills

import (
	"encoding/xml"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
)

var update = flag.Bool("update", false, "redraw the pictures of the READMEs")

// readmePicture returns the home page's graph in motion, above its sentence. GitHub shows it 830 px wide.
func readmePicture(t *testing.T, lang string) string {
	const width, graphHeight, sentenceHeight, margin = 940, 400, 44, 5
	d, err := demo.New(nil, demo.Defaults)
	if err != nil {
		t.Fatal(err)
	}
	say := text.For(lang).Text
	view := running.View{W: width, H: graphHeight, Lang: lang, Text: say, Source: say("front.pods", "n", strconv.Itoa(len(d.Keys())))}
	clip := animation.Sample(homeMs, func(ms int) diagram.Frame {
		d.AdvanceTo(time.Duration(ms) * time.Millisecond)
		s := d.Sentence()
		var line draw.Canvas
		token := d.Graph().Legend().Token(s.Key)
		token.IsKey = true
		at := layout.Point{X: 12 + token.Width(28)/2, Y: 24}
		token.PaintOutline(&line, at, 28, 2.5, draw.Text)
		token.Paint(&line, at, 28)
		fact := draw.Run{Text: say(s.ID, s.Args...), Bold: true}
		consequence := draw.Run{Text: say("play.between") + say(s.ID+".so", s.Args...)}
		x := 30 + token.Width(28)
		line.Prose(x, 30, 19, width-x, draw.Start, draw.Text, fact, consequence)

		view.Marked = s.Key
		f := d.Graph().Frame(view)
		f.Shapes = slices.Concat(f.Shapes, line.Out)
		f.Passing = append(slices.Clip(f.Passing), diagram.Passing{Shapes: line.Out, DY: graphHeight, ID: -1})
		return f
	})
	return clip.SVG(svgwriter.Options{W: width, H: graphHeight + sentenceHeight, Margin: margin, Title: say("front.title"), Theme: "auto", Bg: true}) + "\n"
}

func TestDocsAreCurrent(t *testing.T) {
	const maxBytes = 600_000
	for lang, name := range map[string]string{"en": "readme.svg", "zh": "readme.zh.svg"} {
		file, want := filepath.Join("../../../web/pictures", name), readmePicture(t, lang)
		if err := xml.Unmarshal([]byte(want), new(struct{})); err != nil || len(want) > maxBytes {
			t.Errorf("%s has %d bytes, want valid XML of at most %d: %v", name, len(want), maxBytes, err)
		}
		if *update {
			if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, _ := os.ReadFile(file); string(got) != want {
			t.Errorf("%s is missing or outdated; run make docs", name)
		}
	}
}
