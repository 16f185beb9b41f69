package render

import (
	"image"
	_ "image/gif"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/site/figurehost"
	"github.com/informerscope/informerscope/internal/testing/sweep"
)

// subject is what render can show of a fixture, with the flags for each of its formats.
type subject struct {
	flags []string // the first are the cheapest
	// absent matches the errors for a fixture that lacks the subject. It is nil if every fixture has it.
	absent *regexp.Regexp
}

// Painting is slow, so the animations of pixels are small and short. The animated SVG has every move.
var (
	stillFormats = []string{"--format svg", "--format png --scale 0.25"}
	stepFormats  = slices.Concat(stillFormats, []string{
		"--format svg --sheet", "--format svg --animate",
		"--format gif --width 160 --from last --seconds 0.1", "--format webm --width 160 --from last --seconds 0.1 --cut",
	})

	stepsOfScenario = subject{slices.Concat(stepFormats, []string{"--format html --playable=false"}), regexp.MustCompile(`is a recording\. To see it|is a directory: specify a file`)}
	stepsOfProgram  = subject{flags: slices.Concat(stepFormats, []string{"--format html"})}
	runOfLoad       = subject{flags: slices.Concat(stillFormats, []string{"--format gif --width 160", "--format webm --width 160"})}
	clipOfTrace     = subject{[]string{
		"--format gif --clip .. --speed 10000 --width 160", "--format svg --clip ..", "--format html --clip .. --theme hc --layout phone",
		"--format webm --clip .. --speed 10000 --width 160",
	}, regexp.MustCompile(`no time passes`)}
	firstFinding = subject{[]string{
		"--format svg --finding 1", "--format png --finding 1 --scale 0.25", "--format html --finding 1", "--format svg --finding 1 --animate",
	}, regexp.MustCompile(`there are no findings|a finding of a watch has no workqueue|no time passes`)}
)

func (f fixture) subjects() []subject {
	content, _ := os.ReadFile(f.path) // a folder has none
	switch {
	case program.IsRecording(f.path):
		return []subject{stepsOfProgram}
	case filepath.Ext(f.path) == cli.Extension && loadfile.Is(string(content)):
		return []subject{runOfLoad}
	}
	return []subject{stepsOfScenario, clipOfTrace, firstFinding}
}

// brokenOnPurpose matches the fixtures for error messages.
var brokenOnPurpose = regexp.MustCompile(`/(load-invalid|check/syntax|check/refused|check/translated)\.iq$`)

// advice matches the flag that an error recommends for a fixture that is too long.
var advice = regexp.MustCompile(`the last step that fits is (\d+)|that fits: (--clip \S+)`)

// With -short, a sample of the fixtures gets one format of each subject.
func TestEveryStoredFixtureDrawsInEveryFormat(t *testing.T) {
	const sampleEvery = 23
	_, noFFmpeg := figurehost.FindFFmpeg()
	var drawn atomic.Int64
	t.Cleanup(func() { t.Logf("drew %d figures", drawn.Load()) })
	for i, f := range storedFixtures(t) {
		if testing.Short() && i%sampleEvery != 0 {
			continue
		}
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			if brokenOnPurpose.MatchString(f.name) {
				if drawFixture(t, f, stillFormats[0]) == "" {
					t.Error("it draws: remove it from brokenOnPurpose")
				}
				return
			}
			shown := 0
			for _, s := range f.subjects() {
				for _, flags := range append(s.flags[:1:1], sweep.InTurn(s.flags[1:], i/sampleEvery)...) {
					if noFFmpeg != nil && strings.Contains(flags, figure.WebM) {
						continue
					}
					failure := drawFixture(t, f, flags)
					if failure == "" {
						shown++
						continue
					}
					if isAbsent := s.absent != nil && s.absent.MatchString(failure); !isAbsent {
						t.Errorf("%s: %s", flags, failure)
					}
					break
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
		if !strings.Contains(strings.Join(stepsOfScenario.flags, " "), "--format "+format) {
			t.Errorf("add --format %s to stepFormats", format)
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
