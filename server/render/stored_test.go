package render

import (
	"image"
	_ "image/gif"
	"regexp"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/host"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/server/cli/clitest"
)

// subject is what render can show of a fixture, with the flags for each of its formats.
type subject struct {
	name  string
	flags []string // the first are the cheapest
	// absent matches the errors for a fixture that lacks the subject.
	absent *regexp.Regexp
}

// Painting is slow, so the animations of pixels are small and short. The animated SVG has every move.
var subjects = []subject{
	{"steps", []string{
		"--format svg", "--format png --scale 0.25", "--format svg --sheet", "--format html --playable=false", "--format svg --animate",
		"--format gif --width 160 --from last --seconds 0.1", "--format webm --width 160 --from last --seconds 0.1 --cut",
	}, regexp.MustCompile(`is a recording\. To see it|is a directory: specify a file`)},
	{"clip", []string{
		"--format gif --clip .. --speed 10000 --width 160", "--format svg --clip ..", "--format html --clip .. --theme hc --layout phone",
		"--format webm --clip .. --speed 10000 --width 160",
	}, regexp.MustCompile(`no time passes`)},
	{"finding", []string{
		"--format svg --finding 1", "--format png --finding 1 --scale 0.25", "--format html --finding 1", "--format svg --finding 1 --animate",
	}, regexp.MustCompile(`there are no findings|a finding of a watch has no workqueue`)},
}

// advice matches the flag that an error recommends for a fixture that is too long.
var advice = regexp.MustCompile(`the last step that fits is (\d+)|that fits: (--clip \S+)`)

// With -short, a sample of the fixtures gets one format of each subject.
func TestEveryStoredFixtureDrawsInEveryFormat(t *testing.T) {
	const sampleEvery = 23
	_, noFFmpeg := host.FindFFmpeg()
	var drawn atomic.Int64
	t.Cleanup(func() { t.Logf("drew %d figures", drawn.Load()) })
	for i, f := range storedFixtures(t) {
		if testing.Short() && i%sampleEvery != 0 {
			continue
		}
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			shown, applicable := 0, subjects
			if isSavedFigure := isFile(f.path) && program.IsRecording(f.path); isSavedFigure {
				applicable = subjects[:1]
			}
			for _, s := range applicable {
				for _, flags := range append(s.flags[:1:1], sweep.InTurn(s.flags[1:], i/sampleEvery)...) {
					if noFFmpeg != nil && strings.Contains(flags, figure.WebM) {
						continue
					}
					failure := drawFixture(t, f, flags)
					if failure == "" {
						shown++
					} else if s.absent.MatchString(failure) {
						break
					} else {
						t.Errorf("%s: %s", flags, failure)
						break
					}
				}
			}
			if drawn.Add(int64(shown)); shown == 0 {
				t.Error("no format applies")
			}
		})
	}
}

func TestTheSweepHasEveryFormat(t *testing.T) {
	for _, format := range figure.FormatNames(false) {
		if !strings.Contains(strings.Join(subjects[0].flags, " "), "--format "+format) {
			t.Errorf("add --format %s to subjects", format)
		}
	}
}

// drawFixture checks the file that render writes. If render fails, it returns the error.
func drawFixture(t *testing.T, f fixture, flags string) (failure string) {
	defer func() { // one panic must not hide the other fixtures
		if cause := recover(); cause != nil {
			t.Errorf("%s: panic: %v\n%s", flags, cause, debug.Stack())
		}
	}()
	args := append([]string{"render", f.path, "-o", "-"}, strings.Fields(flags)...)
	code, file, stderr := command(t, "", args...)
	if fits := advice.FindStringSubmatch(stderr); code != 0 && fits != nil {
		shorter := strings.Fields(fits[2])
		if fits[1] != "" {
			shorter = []string{"--to", fits[1]}
		}
		code, file, stderr = command(t, "", append(args, shorter...)...)
	}
	if code != 0 {
		return stderr
	}
	isWhole := false
	switch format := strings.Fields(flags)[1]; format {
	case figure.SVG:
		isWhole = strings.TrimSpace(clitest.WellFormed(t, file)) != ""
	case figure.HTML:
		isWhole = strings.HasPrefix(file, "<!doctype html>") && strings.HasSuffix(file, "</html>\n")
	case figure.WebM:
		isWhole = strings.Contains(file, "V_VP9")
	default:
		_, decoded, err := image.Decode(strings.NewReader(file))
		isWhole = err == nil && decoded == format
	}
	if !isWhole {
		t.Errorf("%s wrote %.100q", flags, file)
	}
	return ""
}
