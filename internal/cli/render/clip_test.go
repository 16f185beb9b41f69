package render

import (
	"image/gif"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const password = "hunter2hunter2"

// failingKey returns a recording of about 100 seconds. All its private words contain "acme".
func failingKey(t *testing.T) string {
	t.Helper()
	p := synthetic.New()
	informer, c := p.Informer("Acmekind", ""), p.Controller("acmectl")
	c.Watch("For", informer)
	const key = "acmens/acmeobj"
	informer.Deliver(informer.Put(key))
	for range 6 {
		r := c.Start(key)
		r.Reject(informer, synthetic.Request{Verb: trace.VerbUpdate, Key: key}, 403, "acmedenied")
		p.Sleep(200 * time.Millisecond)
		r.Fail("acmeerr https://u:" + password + "@db.example")
		c.Fire(key)
	}
	c.Start(key).Succeed()
	p.Sleep(100 * time.Second)
	p.Controller("acmeidle").Add("acmens/late")
	var file strings.Builder
	w := trace.NewWriter(&file, p.Rec, trace.Source{})
	w.KeepCredentials() // as older releases did
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func clipOf(t *testing.T, stdin, args string) (file, notes string) {
	t.Helper()
	code, file, notes := command(t, stdin, strings.Fields("render -o - "+args)...)
	if code != 0 {
		t.Fatalf("%s: exit %d: %s", args, code, notes)
	}
	return file, notes
}

func TestReadStretch(t *testing.T) {
	const s = time.Second
	for want, values := range map[[2]time.Duration][]string{
		{2 * s, 8 * s}:       {"2s..8s", "2..8", "2..8s", "2 s .. 8 s", "2s...8s", "2s…8s", "2s-8s", "2s to 8s", "2秒到8秒", "2000ms..8s"},
		{2 * s, 8*s + s/2}:   {"0:02..0:08.5", "0:02.000..0:08.500", "2..8.5", "0：02..0：08.5"},
		{90 * s, openEnd}:    {"1m30s..", "1:30..", "0:01:30.000.."},
		{0, 120 * s}:         {"..2m", "0..2m"},
		{0, openEnd}:         {"..", "0s.."},
		{3723 * s, 3724 * s}: {"1:02:03.000..1:02:04"},
	} {
		for _, value := range values {
			if from, to, err := readStretch(value); err != nil || [2]time.Duration{from, to} != want {
				t.Errorf("%q: got %v..%v, %v; want %v", value, from, to, err, want)
			}
		}
	}
	for value, want := range map[string]string{
		"": "expected a start", "a..b": "expected a start", "1..2..3": "expected a start", "-5s": "expected a start", "0:75..": "expected a start",
		"1m30s": "--clip ..1m30s", "8s..2s": "must come before", "-5s..": "negative", "1..2m": "a unit too", "1,500s..": "1.5",
	} {
		if _, _, err := readStretch(value); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", value, err, want)
		}
	}
}

func TestAClipRejectsBadFlags(t *testing.T) {
	recording := failingKey(t)
	for args, want := range map[string]string{
		"--clip 5m..":                                      "the recording runs from",
		"--clip .. --from 2":                               "--from selects steps",
		"--clip .. --seconds 2":                            "use --speed",
		"--clip .. --code":                                 "--code does not apply",
		"--clip .. --width 500":                            "only to a GIF",
		"--clip .. --format gif --theme auto":              "cannot switch themes",
		"--clip .. --speed 0":                              "expected auto, or a factor",
		"--clip .. --narrate no":                           "expected auto or off",
		"--clip .. --controller other":                     "acmectl",
		"--clip .. --informer Pod":                         "expected Acmekind",
		"--clip .. --process other":                        "the recording has",
		"--clip ..50s --speed 1 --format gif --width 3840": "the width that fits",
		"--speed 2":                                        "only to a clip",
	} {
		if code, file, stderr := command(t, recording, strings.Fields("render - -o - "+args)...); code != 2 || file != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d %s, want %q", args, code, stderr, want)
		}
	}
}

func TestALongClipNamesTheFlagThatFits(t *testing.T) {
	recording := failingKey(t)
	code, _, stderr := command(t, recording, strings.Fields("render - -o - --speed 1 --clip 2s..")...)
	flag := regexp.MustCompile(`--clip 2s\.\.\w+`).FindString(stderr)
	if code != 2 || flag == "" {
		t.Fatalf("got %d %s", code, stderr)
	}
	clipOf(t, recording, "- --speed 1 "+flag)
	for stretch, want := range map[string]bool{"100s..5m": true, "100s..": false} {
		if _, notes := clipOf(t, recording, "- --clip "+stretch); strings.Contains(notes, "stops there") != want {
			t.Errorf("%s: got the notes %q", stretch, notes)
		}
	}
}

func TestAClipHidesPrivateText(t *testing.T) {
	recording := failingKey(t)
	if !strings.Contains(recording, password) {
		t.Fatal("the recording has no credential")
	}
	for _, format := range []string{"svg", "html"} {
		args := "- --clip ..2s --controller acmectl --format " + format
		plain, _ := clipOf(t, recording, args)
		for _, want := range []string{"Acmekind", "acmeobj", "acmeerr", "acmectl_controller.go", "db.example"} {
			if !strings.Contains(plain, want) {
				t.Errorf("the plain %s lacks %q", format, want)
			}
		}
		if strings.Contains(plain, password[:5]) {
			t.Errorf("the %s has the password", format)
		}
		masked, _ := clipOf(t, recording, args+" --anonymise")
		if left := regexp.MustCompile(`(?i).{0,20}(acme|hunter|db\.example|/src/).{0,20}`).FindString(masked); left != "" {
			t.Errorf("the anonymised %s has %q", format, left)
		}
	}
}

func TestAClipOfAFolderIsAGIF(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "0001.jsonl"), []byte(failingKey(t)), 0o644); err != nil {
		t.Fatal(err)
	}
	file, _ := clipOf(t, "", folder+" --clip ..1s --speed 1 --format gif --layout phone --width 200")
	decoded, err := gif.DecodeAll(strings.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	if size := decoded.Config; size.Width != 200 || size.Height < size.Width || len(decoded.Image) < 10 {
		t.Errorf("got %d frames of %d×%d", len(decoded.Image), size.Width, size.Height)
	}
}

func TestAFindingPicksTheStretch(t *testing.T) {
	for narrate, want := range map[string]bool{"auto": true, "off": false} {
		svg, notes := clipOf(t, "", "sample --finding 1 --animate --narrate "+narrate)
		words := clitest.WellFormed(t, svg)
		if strings.Contains(words, "its own") != want || !strings.Contains(words, "website_controller.go:61") || !strings.Contains(notes, "--clip ") {
			t.Errorf("--narrate %s: %s%.600s", narrate, notes, words)
		}
	}
}

func TestTheNoteOfAFindingSelectsItsController(t *testing.T) {
	_, notes := clipOf(t, "", "sample --finding 2 --animate")
	_, flags, _ := strings.Cut(notes, "stretch is ")
	svg, _ := clipOf(t, "", "sample "+strings.TrimSpace(flags))
	if !strings.Contains(svg, "pool, from ") {
		t.Errorf("%q gives %.300s", flags, svg)
	}
}

func TestAClipSaysWhatIsNotReal(t *testing.T) {
	recording, watch := failingKey(t), synthetic.PagedWatch("json", 3)
	for _, c := range []struct {
		name, input           string
		isSimulated, isCutOff bool
	}{
		{"recording", recording, false, false},
		{"cut recording", recording[:len(recording)-9], false, true},
		{"watch", watch, true, false},
		{"cut watch", watch + `{"type":"ADDED","obj`, true, true},
	} {
		svg, _ := clipOf(t, c.input, "- --clip .. --narrate off")
		if strings.Contains(svg, "simulated controller and clock") != c.isSimulated || strings.Contains(svg, "cut off") != c.isCutOff {
			t.Errorf("%s: %.900s", c.name, clitest.WellFormed(t, svg))
		}
	}
}

func TestTheStepsOfAWholeTracePointToClips(t *testing.T) {
	for args, want := range map[string]bool{"- --animate": true, "- --animate --to 1": false, "-": false, "S02 --animate": false} {
		if _, notes := clipOf(t, synthetic.PagedWatch("json", 2), args); strings.Contains(notes, "--clip") != want {
			t.Errorf("%s: got the notes %q", args, notes)
		}
	}
}

func TestTheAdviceForALongClipWorks(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	draw := func(more ...string) (frames int, stderr string) {
		code, out, stderr := command(t, "", append(strings.Fields("render sample --clip 2s..8s --width 160 --format gif -o -"), more...)...)
		g, err := gif.DecodeAll(strings.NewReader(out))
		if code != 0 || err != nil {
			t.Fatal(code, stderr, err)
		}
		return len(g.Image), stderr
	}
	frames, warning := draw()
	advice := regexp.MustCompile(`has (\d+) frames.*add (--speed [\d.]+),`).FindStringSubmatch(warning)
	if advice == nil || advice[1] != strconv.Itoa(frames) {
		t.Fatalf("%d frames give the warning %q", frames, warning)
	}
	if frames, stderr := draw(strings.Fields(advice[2])...); frames > 300 || strings.Contains(stderr, "WeChat") {
		t.Errorf("with %s, it has %d frames: %s", advice[2], frames, stderr)
	}
}
