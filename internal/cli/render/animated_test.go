package render

import (
	"encoding/xml"
	"fmt"
	"image/color"
	"image/gif"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

func animatedSVG(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	code, svg, stderr := command(t, stdin, append([]string{"render", "--animate", "-o", "-"}, args...)...)
	if err := xml.Unmarshal([]byte(svg), new(struct{})); code != 0 || err != nil {
		t.Fatalf("render %s: exit code %d, %s, %v", args, code, stderr, err)
	}
	return svg
}

func TestEveryLessonHasAnAnimatedSVG(t *testing.T) {
	lessons := scenarios.List()
	if testing.Short() {
		lessons = []*scenarios.Lesson{scenarios.Find("two-fifos"), scenarios.Find("status-loop")}
	}
	var sizes []int
	for _, l := range lessons {
		svg := animatedSVG(t, "", l.ID, "--to", strconv.Itoa(min(10, len(l.Items)-1)))
		if !strings.Contains(svg, "<animateMotion") {
			t.Errorf("%s: no token moves", l.ID)
		}
		sizes = append(sizes, gzipped(svg))
	}
	slices.Sort(sizes)
	t.Logf("%d lessons, gzipped: median %d bytes, largest %d", len(sizes), sizes[len(sizes)/2], slices.Max(sizes))
}

func TestAnAnimatedSVGFollowsItsFlags(t *testing.T) {
	svg := animatedSVG(t, "", strings.Fields("S02 --from 2 --to 4 --seconds 2 --cut --theme auto")...)
	if !strings.Contains(svg, `t.end" dur="6000ms"`) || strings.Contains(svg, "<animateMotion") || !strings.Contains(svg, "prefers-color-scheme") {
		t.Error("want three steps of 2 s in both themes, without motion")
	}
	if key := `<tspan fill="var(--i-` + draw.TokenInk(0).String(); !strings.Contains(svg, key) {
		t.Error("no key in a caption has its token's colour")
	}
	for args, want := range map[string]string{
		"S02 --format gif":            "applies only to SVG",
		"S02 --step 2":                "cannot be used with --animate",
		"S02 --width 500":             "scales to any size",
		"sample --finding 1 --step 2": "a clip plays a stretch of time",
		"sample --from 5":             "the last step that fits is 204",
	} {
		if code, _, stderr := command(t, "", strings.Fields("render --animate -o - "+args)...); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d %s, want %q", args, code, stderr, want)
		}
	}
}

func TestMarkupInAnAnimatedSVGStaysText(t *testing.T) {
	svg := animatedSVG(t, "id: mine\ntitle: </title><script>\n\nAdd \"<script>\"\n@said ]]></text><script>\n\nAdd b\n", "-")
	if strings.Contains(svg, "<script") || !strings.Contains(svg, "&lt;script&gt;") {
		t.Errorf("the scenario's text became markup: %s", svg)
	}
}

// addSteps returns a scenario whose steps each add some keys.
func addSteps(steps, keys int) string {
	scenario := "id: many\n\n"
	for range steps {
		scenario += "step Add {\n"
		for key := range keys {
			scenario += fmt.Sprintf("Add %c\n", 'a'+key)
		}
		scenario += "}\n"
	}
	return scenario
}

func TestALargeAnimationIsRefusedWithTheLastStepThatFits(t *testing.T) {
	scenario, advice := addSteps(199, 20), regexp.MustCompile(`last step that fits is \d+; use --to (\d+)`)
	for _, args := range []string{"--animate", "--format gif --width 3840", "--format webm --width 3840"} {
		code, out, stderr := command(t, scenario, strings.Fields("render - -o - "+args)...)
		found := advice.FindStringSubmatch(stderr)
		if code != 2 || out != "" || found == nil {
			t.Fatalf("%s: got %d %s", args, code, stderr)
		}
		if args == "--animate" {
			animatedSVG(t, scenario, "-", "--to", found[1])
		}
	}
}

func TestAGIFHasTheExactColoursOfTokens(t *testing.T) {
	_, out, _ := command(t, addSteps(1, draw.TokenColours), "render", "-", "-o", "-", "--format", "gif")
	config, err := gif.DecodeConfig(strings.NewReader(out))
	if err != nil {
		t.Fatal(err)
	}
	for n := range draw.TokenColours {
		want := draw.Light().Color(draw.TokenInk(n))
		if got := config.ColorModel.Convert(want); got != color.Color(want) {
			t.Errorf("%v becomes %v", want, got)
		}
	}
}

func TestRepaintedFramesLookLikeWholeOnes(t *testing.T) {
	const antialiasing = 24 // the rasterizer rounds an edge differently in a smaller area
	fonts, err := raster.LoadFonts(os.DirFS("../../../web"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, id := range []string{"two-fifos", "status-loop"} {
		l := scenarios.Find(id)
		f, err := film.Record(l, l.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		reel := f.Reel(1, 3, film.Look{Layout: "embed"})
		reel.Tick = 240 * time.Millisecond
		repaint := raster.Frames(reel.W, reel.H, 1, draw.Light(), fonts)
		for p, _, ok := reel.Next(); ok; p, _, ok = reel.Next() {
			got, _ := repaint(p.Shapes)
			want, _ := raster.Paint(p.Shapes, p.W, p.H, 1, draw.Light(), fonts)
			for i, v := range want.Pix {
				if max(v, got.Pix[i])-min(v, got.Pix[i]) > antialiasing {
					t.Fatalf("%s: pixel %d, %d has %d, want %d", id, i%want.Stride/4, i/want.Stride, got.Pix[i], v)
				}
			}
		}
	}
}

func TestAnimationSkipsASilentStepZero(t *testing.T) {
	const initial = "Initial state"
	if strings.Contains(wantIn(t, "Add a\nGet", "--animate", 0, "Add(a)"), initial) {
		t.Error("the animation starts at step 0")
	}
	wantIn(t, "Add a\nGet", "--animate --from 0", 0, initial)
	wantIn(t, "@intro Empty.\nAdd a", "--animate", 0, initial, "Empty.")
}
