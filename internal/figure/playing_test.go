package figure_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"image/gif"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

// markupOf returns the markup in one of a figure's scripts, such as "f.js".
func markupOf(t *testing.T, d *figure.Drawing, name string) (markup string) {
	t.Helper()
	i := slices.IndexFunc(d.Files, func(f figure.File) bool { return f.Name == name })
	if i < 0 {
		t.Fatalf("there is no file %s", name)
	}
	_, quoted, _ := bytes.Cut(d.Files[i].Data, []byte(" = "))
	if err := json.Unmarshal(quoted, &markup); err != nil {
		t.Fatal(err)
	}
	return markup
}

func attribute(markup, name string) string {
	if m := regexp.MustCompile(" " + name + `="([^"]*)"`).FindStringSubmatch(markup); m != nil {
		return m[1]
	}
	return ""
}

func TestAFigureRestsOnItsImageAndPlaysUpToIt(t *testing.T) {
	const three = "playable: false\ncode: false\n\nAdd a\nAdd b\n@two Two keys.\nW1 Get\n"
	long := "playable: false\ncode: false\n\n" + strings.Repeat("Add a\nW1 Get\nW1 Done\n", 8)
	for _, c := range []struct {
		text, opening, rest string
		plays               bool
	}{
		{three, "1", "3", true},
		{"autoplay: false\n" + three, "1", "3", false},
		{"to: two\n" + three, "1", "2", true},
		{"step: two\n" + three, "1", "2", false},
		{"step: last\n" + three, "1", "3", false},
		{"step: last\nto: 2\n" + three, "1", "2", false},
		{"step: two\nautoplay: true\n" + three, "1", "2", true},
		{"step: last\n" + strings.Replace(three, "@two", "@last", 1), "1", "2", false},
		{long, "1", "24", true},
		{"create soup", "1", "1", true},
		{"figure: listeners\nplayable: false", "0", "1", true},               // its steps start at 1, and its main step is the second
		{"lesson: dirty-and-processing\nto: 4\ncode: false", "0", "4", true}, // up to its question
		{"screen: home", "0", "0", true},
		{"screen: tour\nstep: heap", "0", "1", true},
		{"screen: tour\nautoplay: false", "0", "1", false},
	} {
		markup := markupOf(t, mustDraw(t, c.text), "f.js")
		opening, rest, plays := attribute(markup, "data-opening"), attribute(markup, "data-rest"), attribute(markup, "data-autoplay") == "true"
		if opening != c.opening || rest != c.rest || plays != c.plays {
			t.Errorf("%.60q: opens at %s, rests at %s, plays: %v", c.text, opening, rest, plays)
		}
	}
}

func TestTheLastStepIsTheSameInAnImage(t *testing.T) {
	const steps = "format: svg\nplain: true\nAdd a\nAdd b\nAdd c"
	for last, number := range map[string]string{"step: last\n": "step: 3\n", "step: last\nto: 2\n": "step: 2\n", "to: last\n": "step: 3\n"} {
		if !bytes.Equal(mustDraw(t, last+steps).Files[0].Data, mustDraw(t, number+steps).Files[0].Data) {
			t.Errorf("%q differs from %q", last, number)
		}
	}
}

func framesOf(t *testing.T, text string) int {
	t.Helper()
	decoded, err := gif.DecodeAll(bytes.NewReader(mustDraw(t, "format: gif\nplain: true\nwidth: 160\n"+text).Files[0].Data))
	if err != nil {
		t.Fatal(err)
	}
	return len(decoded.Image)
}

func TestAnAnimationShowsTheTripOfItsFirstStep(t *testing.T) {
	if n := framesOf(t, "create soup"); n < 10 {
		t.Errorf("the GIF has %d frames", n)
	}
	if n := framesOf(t, "from: 1\ncreate soup"); n != 1 {
		t.Errorf("the GIF that starts at the step has %d frames", n)
	}
}

func TestScreensAreShortClipsAsImages(t *testing.T) {
	for _, screen := range []string{"screen: home", "screen: tour\nstep: index"} {
		if n := framesOf(t, screen); n < 100 || n > figure.MaxUploadFrames {
			t.Errorf("%q: the GIF has %d frames", screen, n)
		}
		moving, still := mustDraw(t, "format: svg\nplain: true\n"+screen), mustDraw(t, "format: png\nplain: true\nscale: 0.5\n"+screen)
		if !bytes.Contains(moving.Files[0].Data, []byte("<animate")) || moving.Alt == "" || moving.Alt != still.Alt {
			t.Errorf("%q: the SVG does not move, or has the text %q instead of %q", screen, moving.Alt, still.Alt)
		}
	}
}

func TestALoadHasAPhoneLayout(t *testing.T) {
	images := mustDraw(t, "format: png\nscale: 0.5\nload: polling\nobjects: 100").Images
	if phone := images[0]; !phone.Phone || phone.W > 380 || images[len(images)-1].W != 960 {
		t.Errorf("the images are %+v", images)
	}
}

func TestScreensTakeTheParametersOfTheirLinks(t *testing.T) {
	markup := markupOf(t, mustDraw(t, "Screen：Home\nnames: invoice，shop/db-0\nsliders: workers, fail\nworkers: 3\nfail: 50%"), "f.js")
	link := attribute(markup, "data-app-link")
	for _, want := range []string{"names=invoice", "db-0", "workers=3", "fail=50"} {
		if !strings.Contains(link, want) {
			t.Errorf("the link %s lacks %s", link, want)
		}
	}
	if !strings.Contains(markup, "invoice-1") || strings.Count(markup, `type="range"`) != 2 || !strings.Contains(markup, `aria-valuetext="50%"`) {
		t.Error("the preview lacks the author's Pods or sliders")
	}
	for text, want := range map[string]string{
		"screen: hom":                 `p.md:11: screen "hom": expected home, tour, start, live, quiz (did you mean "home"?)`,
		"screen: tour\nstep: drity":   `p.md:12: step "drity": expected informer, queue, dirty`,
		"screen: tour\nnames: web":    `p.md:12: names applies only to "screen: home"`,
		"screen: home\nstep: 2":       `p.md:12: step applies only to "screen: tour"`,
		"screen: home\nworkers: 60":   "p.md:12: workers 60: the nearest valid value is 6",
		"screen: home\nfail: often":   "p.md:12: fail often: expected 0 … 100%",
		"screen: home\nnames: a/b/c":  "p.md:12: names a/b/c: ",
		"screen: home\nAdd a":         "p.md:12: a block that names",
		"figure: indexer\nnames: web": `p.md:12: names applies only to "screen: home"`,
		"id: two words\nAdd a":        `p.md:11: id "two words": expected`,
	} {
		if _, err := draw(t, text, "en"); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestWhichFiguresGetTheApp(t *testing.T) {
	const load = "load: polling\nobjects: 100\n"
	for text, want := range map[string]string{
		"Add a": "own", "screen: tour": "own", load: "own", "base: https://a.example/\napp: true\nAdd a": "own",
		"base: https://a.example/\nAdd a": "https://a.example/v1/", "base: https://a.example/\nscreen: tour": "https://a.example/v1/",
		"app: false\nAdd a": "", "playable: false\nAdd a": "", "playable: false\n" + load: "", "app: false\nscreen: tour": "", "lesson: get-hangs": "",
	} {
		d := mustDraw(t, text)
		got := d.App
		if _, hasPage := d.Sizes[d.App]; hasPage {
			got = "own"
		}
		markup := markupOf(t, d, "f.js")
		if needsApp := strings.Contains(markup, `id="inputs"`) || strings.Contains(markup, "<form"); got != want || needsApp != (want != "") {
			t.Errorf("%q: the app is %q, want %q; its controls are there: %v", text, got, want, needsApp)
		}
	}
}

func TestOnlyAScreenGetsTheWholeApp(t *testing.T) {
	for text, want := range map[string]string{
		"Add a": "figure", "figure: indexer": "figure", "lesson: owns\nplayable: true\nto: 1": "figure",
		"screen: tour": "app", "screen: home": "app", "load: polling\nobjects: 100\n": "app",
	} {
		var programs []string
		for name := range mustDraw(t, text).Sizes {
			if name, isProgram := strings.CutSuffix(name, ".wasm.gz"); isProgram {
				programs = append(programs, name[strings.LastIndex(name, "-")+1:])
			}
		}
		if len(programs) != 1 || programs[0] != want {
			t.Errorf("%q gets the programs %q, want %s", text, programs, want)
		}
	}
}

func TestAFigureDoesWithoutAnAppThatCannotBeBuilt(t *testing.T) {
	job, _ := jobOf("Add a", "en")
	broken := figurehost.New(t.Context(), os.DirFS("../../web"))
	broken.App = func(figure.AppKind) (figure.App, error) { return figure.App{}, errors.New("no Go") }
	d, err := figure.Draw(t.Context(), job, broken)
	if err != nil {
		t.Fatal(err)
	}
	if markupOf(t, d, "f-calls.js") != markupOf(t, mustDraw(t, "app: false\nAdd a"), "f-calls.js") || !d.IsProvisional {
		t.Errorf("the figure lacks its stored calls, or will not be drawn again: %+v", d.Figure)
	}
}

func TestAnIDDoesNotChangeTheFigure(t *testing.T) {
	for _, text := range []string{"create soup\nupdate soup", "Add a\nW1 Get", "figure: indexer"} {
		const options = "playable: false\ncode: false\n"
		if markupOf(t, mustDraw(t, "id: mine\n"+options+text), "f.js") != markupOf(t, mustDraw(t, options+text), "f.js") {
			t.Errorf("%q differs with an id", text)
		}
	}
	for _, text := range []string{"id: mine\ntitle: Mine\n\nAdd a\n", "id: mine\n\nstart\nrun until idle\n"} {
		if b := figure.ReadBlock(text); b.Scenario != text || b.Settings["id"] != "mine" {
			t.Errorf("%q has the scenario %q and the options %v", text, b.Scenario, b.Settings)
		}
	}
	if b := figure.ReadLinkedBlock("id: mine\ntitle: Mine\n\nstart\n"); b.Scenario != "title: Mine\n\nstart\n" {
		t.Errorf("a linked block has the scenario %q", b.Scenario)
	}
}
